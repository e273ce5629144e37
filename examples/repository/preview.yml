---
# Show which connections the documents open and close. This playbook writes nothing.
#
#   ansible-playbook preview.yml [-e ovn_owner=shop]
- name: Show what the documents open and close
  hosts: ovn_central[0]
  become: true
  gather_facts: false
  vars:
    all_owners: "{{ ovn_owners | default(found.files | map(attribute='path') | map('basename') | sort) }}"
    owners: "{{ ovn_owner.split(',') if ovn_owner | default('') else all_owners }}"
    directories: "{{ ['documents/'] | product(owners) | map('join') | list }}"
    documents: "{{ dict(owners | zip(query('northbound.ovn.document', *directories))) | dict2items('owner', 'document') }}"
    changing: "{{ documents | selectattr('owner', 'in', compared.changing) | list }}"
  module_defaults:
    group/northbound.ovn.nb: "{{ ovn_northbound | default({}) }}"
  tasks:
    - name: Find the directory of each owner
      ansible.builtin.find:
        paths: "{{ playbook_dir }}/documents"
        file_type: directory
      register: found
      delegate_to: localhost
      vars:
        ansible_become: false
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: Refuse templates, as apply does
      ansible.builtin.assert:
        that: templates | length == 0
        fail_msg: "Templates can run commands on the control node: {{ templates | join(', ') }}. To allow them, add: -e ovn_documents_refuse_templates=false"
        quiet: true
      vars:
        templates: "{{ query('ansible.builtin.fileglob', *(directories | product(['/*.j2']) | map('join') | list)) }}"
      when: ovn_documents_refuse_templates | default(true) | bool

    - name: Find the owners that change
      northbound.ovn.topology_owner_info:
        documents: "{{ documents }}"
        sb_remotes: "{{ ovn_southbound.remotes | default(omit) }}"
        managed_elsewhere: "{{ ovn_managed_elsewhere | default(omit) }}"
      register: compared

    - name: Compare the document of each of them with the Northbound
      northbound.ovn.topology_preview:
        owner: "{{ item.owner }}"
        document: "{{ item.document }}"
        with_earlier: "{{ changing[:index] }}" # a link between two peers opens with the second one
        sb_remotes: "{{ ovn_southbound.remotes | default(omit) }}"
        exact: true
        managed_elsewhere: "{{ ovn_managed_elsewhere | default(omit) }}"
      loop: "{{ changing }}"
      loop_control: {index_var: index, label: "{{ item.owner }}"}
      register: previews

    - name: Show the connections
      ansible.builtin.debug:
        msg: "{{ previews.results | map(attribute='summary') | flatten | default(['No connection opens or closes.'], true) }}"
