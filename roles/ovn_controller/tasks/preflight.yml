---
- name: Compare the chassis with its settings
  northbound.ovn.deployment_info:
    settings: "{{ __ovn_controller_settings }}"
    packages: "{{ __ovn_controller_packages if __ovn_controller_manages_packages else [] }}"
    units: "{{ __ovn_controller_units }}"
    files: "{{ __ovn_controller_checksums }}"
    drop_ins: "{{ {__ovn_controller_proxmox_drop_in: __ovn_controller_proxmox_text | hash('sha256')} }}"
    host_certificate: "{{ __ovn_controller_host_certificate | default(omit) }}"
    private_key: "{{ ovn_controller_tls_private_key if ovn_controller_tls | bool else omit }}"
    certificate: "{{ ovn_controller_tls_certificate if ovn_controller_tls | bool else omit }}"
    ca_cert: "{{ ovn_controller_tls_ca_cert if ovn_controller_tls | bool else omit }}"
  register: __ovn_controller_found

- name: Check that nothing uses the drivers that will be removed
  ansible.builtin.include_tasks:
    file: drivers_in_use.yml
    apply: {tags: [always]}
  when: ovn_controller_state == 'present' and __ovn_controller_removed | length > 0
