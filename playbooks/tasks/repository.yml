---
# Needs __ovn_known, the result of topology_owner_info.
- name: Compare the directories with the owners in the Northbound
  northbound.ovn.plan:
    name: document_repository
    given:
      run: "{{ __ovn_run }}"
      repositories: "{{ __ovn_known.repositories }}"
      chosen: "{{ ovn_documents_repository | default('', true) }}"
  register: __ovn_repository
