---
# The last step of the apply playbook, whose module_defaults it uses. No sandbox knows the physical network.
- name: Probe the old and the new next hops from the chassis
  northbound.ovn.internal_host_info:
    observe: [{name: uplinks, arguments: {queries: "{{ item.queries }}"}}]
    private_key: "{{ hostvars[item.host].ovn_tls_private_key | default('/etc/ovn/tls/key.pem') }}"
    certificate: "{{ hostvars[item.host].ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') }}"
    ca_cert: "{{ hostvars[item.host].ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"
  delegate_to: "{{ item.host }}"
  loop: "{{ __ovn_outcome.probes }}"
  loop_control:
    label: "{{ item.host }}"
  register: __ovn_probes
  timeout: "{{ __ovn_repository.content.timeout }}"
  ignore_errors: true # the answer names a next hop that could not be tested
  ignore_unreachable: true

- name: Apply the documents unless an uplink would go dead
  northbound.ovn.internal_repository:
    probed:
      reviewed: "{{ __ovn_outcome.pending }}"
      lines: "{{ __ovn_outcome.lines }}"
      results: "{{ __ovn_probes.results | default([]) | selectattr('observed', 'defined') | list }}"
  register: __ovn_outcome
  diff: true
