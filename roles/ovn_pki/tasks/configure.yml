---
- name: Check that the CA host is reachable
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} needs a certificate ({{ __ovn_pki_found.problems | first }}), but the CA host {{ ovn_pki_ca_host }} is unreachable.
      Start it, or set ovn_pki_ca_host to the host that has the CA.
  when: __ovn_pki_authority.unreachable | default(false)

- name: Look for certificates on some hosts outside this run
  ansible.builtin.stat:
    path: "{{ ovn_pki_certificate }}"
  register: __ovn_pki_outside
  loop: "{{ ((groups['ovn_chassis'] | default([]) + groups['ovn_central'] | default([])) | reject('in', ansible_play_hosts_all) | list)[:3] }}"
  delegate_to: "{{ item }}"
  run_once: true
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play
  when: __ovn_pki_authorities | length == 0

# Hosts with certificates of a second CA could not connect to hosts with certificates of the first one.
- name: Check that no second CA would be created
  ansible.builtin.fail:
    msg: >-
      {{ ovn_pki_ca_host }} has no CA in {{ ovn_pki_ca_directory }}, but {{ __ovn_pki_certified | join(', ') }} already have certificates.
      Restore that directory, or set ovn_pki_ca_host to the host that has it. To start over with a new CA, first move the certificates
      ({{ ovn_pki_certificate }}) away on all hosts.
  run_once: true # reads the results of all hosts
  when:
    - not (__ovn_pki_authority.unreachable | default(false))
    - __ovn_pki_authorities | length == 0
    - __ovn_pki_certified | length > 0

- name: Report the certificate that would be issued
  ansible.builtin.debug:
    msg: "A certificate would be issued: {{ __ovn_pki_found.problems | join(' ') }}"
  changed_when: true
  when: ansible_check_mode

- name: Create the CA
  ansible.builtin.include_tasks: ca.yml
  when:
    - not ansible_check_mode
    - __ovn_pki_authorities | length == 0

- name: Issue the host certificate
  ansible.builtin.import_tasks: certificate.yml
  when: not ansible_check_mode
