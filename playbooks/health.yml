---
# Checks the whole deployment, and fails if it finds a problem. It changes no configuration, and reports a host that is down as a problem.
#
#   ansible-playbook northbound.ovn.health
#   ansible-playbook northbound.ovn.health --limit ovn_central     checks what the databases know, without contacting each chassis
#   ansible-playbook northbound.ovn.health -e ovn_archive=FILE     shows the report in an archive of collect, without a site
#
# docs/guides/check-health.md lists the checks, and shows how to run it every night.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_only_reads: true
    __ovn_run_on: ["ovn_central:ovn_chassis{{ __ovn_others }}"]
    __ovn_without_site: &from_archive "{{ ovn_archive | default('', true) | string | length > 0 }}"

- name: Check the deployment
  ansible.builtin.import_playbook: plays/health.yml
  vars:
    __ovn_without_site: *from_archive

- name: Report the health of the deployment
  hosts: "{{ __ovn_any_host if __ovn_without_site else 'ovn_central:ovn_chassis' ~ __ovn_others }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: false
  gather_facts: false
  vars:
    __ovn_without_site: *from_archive
    __ovn_any_host: "{{ 'all' if ansible_limit is defined else 'localhost' }}" # --limit would skip a play on localhost
    __ovn_answer: >-
      {{ ovn_archive | northbound.ovn.internal_plan('archived_health_answer') if __ovn_without_site
         else __ovn_health | northbound.ovn.internal_plan('health_answer') }}
  tasks:
    - name: Write the report
      ansible.builtin.copy:
        dest: "{{ ovn_health_file | expanduser | realpath }}"
        content: "{{ __ovn_answer.artifacts.ovn_health | to_nice_json }}\n"
        mode: "0600"
      diff: false
      delegate_to: localhost
      run_once: true
      when: ovn_health_file is defined and 'ovn_health' in __ovn_answer.artifacts
      vars:
        ansible_become: false
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"

    - name: End with the answer
      ansible.builtin.import_tasks: tasks/answer.yml
