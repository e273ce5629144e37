---
# Shows how the Northbound differs from the documents, and fails if it does. It changes nothing, also without --check.
#
#   ansible-playbook northbound.ovn.drift
- name: Read the documents
  ansible.builtin.import_playbook: plays/documents.yml
  vars:
    __ovn_playbook: drift

- name: Detect drift
  hosts: "{{ __ovn_chosen_host }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/central_host.yml, vars/databases.yml, vars/documents.yml]
  vars:
    __ovn_timeout: "{{ __ovn_northbound.timeout | default(__ovn_repository.content.timeout) }}"
  tasks:
    - name: Detect drift
      block:
        - name: Compare the documents with the Northbound
          northbound.ovn.internal_repository:
            playbook: drift
            content: "{{ __ovn_repository.content }}"
            connection: "{{ __ovn_both }}"
          register: __ovn_outcome
          check_mode: true
          diff: true
          timeout: "{{ (__ovn_repository.content.documents | length + 1) * (__ovn_timeout | int + 30) }}"
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

    - name: End with the answer
      ansible.builtin.import_tasks: tasks/answer.yml
      vars:
        __ovn_answer:
          lines: "{{ __ovn_outcome.lines + __ovn_choice.lines }}"
          failure: "{{ __ovn_outcome.failure }}"
