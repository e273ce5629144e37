---
# The files of an AWX job disappear with it, so a capture or an archive moves to the first central host that has room. Registers __ovn_kept.
#
#   __ovn_evidence          the result of the plan capture_settings or collect_settings
#   __ovn_evidence_hosts    the central hosts that respond
- name: Keep the file of an AWX job on a central host
  northbound.ovn.internal_evidence:
    keep:
      src: "{{ __ovn_evidence.dest }}"
      directory: "{{ __ovn_evidence_directory }}"
  loop: "{{ __ovn_evidence_hosts if __ovn_evidence.moves_to_host else [] }}"
  delegate_to: "{{ item | default(inventory_hostname) }}"
  register: __ovn_kept
  timeout: "{{ __ovn_evidence.transfer_seconds }}"
  ignore_errors: true # the next host is tried, and the answer fails if none is left
  run_once: true
  vars:
    __ovn_evidence_directory: /var/lib/ovn-evidence
