---
# Show which connections the documents open and close. This playbook writes nothing.
#
#   ansible-playbook -i inventory preview.yml [-e ovn_owner=shop]
- name: Show what the documents open and close
  hosts: ovn_central[0]
  gather_facts: false
  vars:
    owners: "{{ ovn_owner.split(',') if ovn_owner | default('') else ovn_owners }}"
    directories: "{{ ['documents/'] | product(owners) | map('join') | list }}"
    documents: "{{ dict(owners | zip(query('northbound.ovn.document', *directories))) | dict2items('owner', 'document') }}"
  module_defaults:
    group/northbound.ovn.nb: "{{ ovn_northbound }}"
  tasks:
    - name: Compare the document of each owner with the Northbound
      northbound.ovn.topology_preview:
        owner: "{{ item.owner }}"
        document: "{{ item.document }}"
        with_earlier: "{{ documents[:index] }}" # a link between two peers opens with the second one
        exact: true
        managed_elsewhere: "{{ ovn_managed_elsewhere | default(omit) }}"
      loop: "{{ documents }}"
      loop_control: {index_var: index, label: "{{ item.owner }}"}
      register: previews

    - name: Show the connections
      ansible.builtin.debug:
        msg: "{{ previews.results | map(attribute='summary') | flatten | default(['No connection opens or closes.'], true) }}"
