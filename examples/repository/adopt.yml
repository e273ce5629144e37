---
# Export existing rows as a document, and record its owner on them. In AWX, the document is in the job's artifacts.
#
#   ansible-playbook adopt.yml -e ovn_owner=legacy [-e '{"roots": {"logical_switches": ["web"]}}']
- name: Adopt existing rows
  hosts: ovn_central[0]
  become: true
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ ovn_northbound | default({}) }}"
  tasks:
    - name: Export the rows as a document
      northbound.ovn.topology_info:
        roots: "{{ roots | default(omit) }}"
      register: exported

    - name: Store the document as an artifact of the AWX job
      ansible.builtin.set_stats:
        data:
          adopted: "{{ exported.document }}"
      when: awx_job_id is defined

    - name: Create the directory of the owner
      ansible.builtin.file:
        path: "{{ playbook_dir }}/documents/{{ ovn_owner }}"
        state: directory
        mode: "0755"
      delegate_to: localhost
      become: false
      when: awx_job_id is not defined

    - name: Write the document
      ansible.builtin.copy:
        dest: "{{ playbook_dir }}/documents/{{ ovn_owner }}/adopted.yml"
        content: "{{ exported.document | to_nice_yaml(indent=2, explicit_start=true) }}"
        mode: "0644"
      delegate_to: localhost
      become: false
      when: awx_job_id is not defined

    - name: Mark rows without an owner as the owner's, and change nothing else
      northbound.ovn.topology:
        owner: "{{ ovn_owner }}"
        adopt: true
        prune: false
        document: "{{ exported.document }}"
