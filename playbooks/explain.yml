---
# Finds where the packets of one host to another end, and why if an observation shows it. It changes no configuration.
#
#   ansible-playbook northbound.ovn.explain -e ovn_explain_from=web-1 -e ovn_explain_to=198.51.100.7 -e ovn_explain_port=443
#
# It reads the databases, checks only the chassis on the path, and sends test packets, except in check mode. docs/explain.md lists the causes.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central]

- name: Find the ports of containers
  ansible.builtin.import_playbook: plays/containers.yml

- name: Find the path between the hosts
  hosts: ovn_central[0]
  become: true
  gather_facts: false
  ignore_unreachable: true
  vars_files: &files [vars/databases.yml, vars/containers.yml, vars/explain.yml]
  module_defaults: &databases
    group/northbound.ovn.sb: "{{ __ovn_names_southbound | combine({'nb_remotes': __ovn_names_northbound.remotes}) }}"
  tasks:
    - &question
      name: Check the source, destination and protocol
      northbound.ovn.plan:
        name: explain_question
        given: {question: "{{ __ovn_question }}"}
        refusal: Nothing was checked.
      register: __ovn_explain_checked
      run_once: true

    - name: Read the path from the databases
      northbound.ovn.path_info: &way
        from: "{{ __ovn_question.from }}"
        to: "{{ __ovn_question.to }}"
        containers: "{{ __ovn_containers }}"
        destination_port: "{{ __ovn_question.port or omit }}"
        protocol: "{{ __ovn_question.protocol or omit }}"
        gateway: "{{ __ovn_question.gateway or omit }}"
        without_quorum: true
        answer_by: "{{ 'auto' if __ovn_without_packets else 'drops' }}"
      register: __ovn_explain_first
      failed_when: __ovn_explain_first.option | default('') in ['from', 'to', 'gateway'] # the question is wrong; with other errors, another host can answer

- name: Use the other central hosts if the first has failed
  hosts: "{{ [] if __ovn_way else groups['ovn_central'] | default([]) }}"
  become: true
  gather_facts: false
  ignore_unreachable: true
  vars_files: *files
  module_defaults: *databases
  tasks:
    - *question # --limit can exclude the first host

    - name: Read the path from the databases
      northbound.ovn.path_info: *way
      register: __ovn_explain_other
      failed_when: false # one answer is enough
      when: __ovn_explain_first is not defined

    - name: Check that a central host has read the databases
      ansible.builtin.assert:
        that: __ovn_way | length > 0
        fail_msg: >-
          No central host can read the databases. Run northbound.ovn.health.
          {{ __ovn_ways | selectattr('msg', 'defined') | map(attribute='msg') | unique | join(' ') }}
        quiet: true
      run_once: true

- name: Test the chassis on the path
  hosts: "{{ __ovn_way | northbound.ovn.hosts_on_path(groups['ovn_chassis'] | default([]), hostvars | default({})) }}"
  become: true
  gather_facts: false
  ignore_unreachable: true
  vars_files: *files
  vars:
    __ovn_can_test: >-
      {{ not __ovn_without_packets and __ovn_explain_controller.findings is defined
         and __ovn_explain_controller.findings | map(attribute='code') | intersect(['vswitchd_off', 'ovsdb_off']) | length == 0 }}
  module_defaults:
    northbound.ovn.controller_info: "{{ __ovn_names_identity | combine(__ovn_part.needs) }}"
    northbound.ovn.packet_test: "{{ __ovn_part.test | combine({'number': __ovn_checked.number}) }}"
  tasks:
    - name: Check the chassis
      northbound.ovn.controller_info:
        timeout: 10
      register: __ovn_explain_controller
      failed_when: false # the explanation tells it

    - name: Listen for the test packets
      northbound.ovn.packet_test: # noqa: args[module] - module_defaults has the others
        step: listen
      register: __ovn_explain_listening
      failed_when: false # the explanation tells it
      when: __ovn_can_test and __ovn_part.role == 'observes'

    - name: Send the test packets
      northbound.ovn.packet_test: # noqa: args[module] - module_defaults has the others
        count: "{{ __ovn_question.count }}"
        watch: "{{ __ovn_question.watch }}"
      register: __ovn_explain_sent
      failed_when: false # the explanation tells it
      when: __ovn_can_test and __ovn_part.role == 'sends'

    - name: Read where the test packets were seen
      northbound.ovn.packet_test: # noqa: args[module] - module_defaults has the others
        step: report
      register: __ovn_explain_observed
      failed_when: false # the explanation tells it
      when: __ovn_explain_listening.number is defined

- name: Explain the result
  hosts: ovn_central
  become: false
  gather_facts: false
  vars_files: *files
  tasks:
    - name: Store the explanation as an artifact of the AWX job
      ansible.builtin.set_stats:
        data:
          ovn_explanation: "{{ __ovn_explanation }}"
        per_host: false
      register: __ovn_explain_stored
      run_once: true

    - name: Show the explanation
      ansible.builtin.debug:
        msg: "{{ __ovn_answer.summary }}"
      failed_when: ovn_explain_fail | default(false) | bool and not __ovn_answer.connects
      run_once: true
      vars:
        __ovn_answer: "{{ __ovn_explain_stored.ansible_stats.data.ovn_explanation }}"
