---
# For playbooks/rotate_certificates.yml: stages new files beside those in use on the hosts __ovn_pki_hosts, and refuses files that would cut
# a host off. It reads its progress from the hosts, so an interrupted run continues where it stopped.
- name: Check the settings and certificates
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/preflight.yml"

- name: Check that the CA can be read
  ansible.builtin.assert:
    that: __ovn_pki_authorities | length > 0
    fail_msg: >-
      Nothing was changed. The CA in {{ ovn_pki_ca_directory }} on {{ ovn_pki_ca_host }} cannot be read. Start that host, restore the
      directory, or set ovn_pki_ca_host to the host that has the CA. {{ __ovn_pki_authority.msg | default('') }}
    quiet: true
  run_once: true
  when: ovn_pki_mode == 'authority'

- name: Plan the new certificates
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"

- name: Check that a new CA reaches all hosts
  ansible.builtin.assert:
    that: __ovn_pki_absent | length == 0
    fail_msg: >-
      Nothing was changed. The CA must be replaced on all hosts, and this run leaves out {{ __ovn_pki_absent | length }}
      ({{ __ovn_pki_absent[:5] | join(', ') }}). Omit ovn_host, and start unreachable hosts. To leave lost hosts behind, set
      ovn_rotate_certificates_lost=HOST,HOST; deploy issues their certificates when they return.
    quiet: true
  run_once: true
  when: __ovn_pki_plan.authority or __ovn_pki_plan.replaces

- name: Report the certificates that would be issued
  ansible.builtin.debug:
    msg: "{{ 'A new CA and a certificate signed by it' if __ovn_pki_plan.authority else 'A new certificate' }} would be issued"
  changed_when: true
  when:
    - ansible_check_mode
    - __ovn_pki_plan.authority or inventory_hostname in __ovn_pki_plan.certificates

- name: Check that the control node can issue certificates
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/controller.yml"
  when: __ovn_pki_incomplete

- name: Extend the CA if necessary
  ansible.builtin.include_tasks: update_ca.yml
  when:
    - not ansible_check_mode
    - __ovn_pki_authority.is_outdated | default(false)

- name: Update the trusted CA certificate
  ansible.builtin.include_tasks: refresh.yml
  when:
    - not ansible_check_mode
    - ovn_pki_mode == 'authority'
    - __ovn_pki_found.problems | length > 0

- name: Stage the new certificates
  ansible.builtin.include_tasks: stage.yml
  when:
    - not ansible_check_mode
    - __ovn_pki_incomplete

- name: Check that every host will accept the new certificates
  ansible.builtin.assert:
    that: __ovn_pki_plan.problems | length == 0
    fail_msg: "No certificate was activated.\n{{ __ovn_pki_plan.problems | join('\n') }}"
    quiet: true
  run_once: true
  when: not (ansible_check_mode and __ovn_pki_incomplete)
