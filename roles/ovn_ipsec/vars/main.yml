---
# What the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_ipsec_list:
  role: ovn_ipsec
  parts:
    # The IPsec daemon of Open vSwitch starts strongSwan itself, with its own configuration.
    - name: strongswan
      removal: never
      packages: [strongswan-charon, strongswan-starter]
      services:
        - {name: strongswan-starter, running: false, enabled: false}

    # A reload activates a new certificate, and keeps the security associations. During a restart, the tunnels exchange no packets for some seconds.
    - name: monitor
      packages: [openvswitch-ipsec]
      files:
        - {path: /etc/systemd/system/openvswitch-ipsec.service.d/northbound.conf, src: openvswitch-ipsec.conf, restart: false}
      watches: ["{{ __ovn_ipsec_files.certificate }}", "{{ __ovn_ipsec_files.ca_cert }}"]
      services:
        - {name: openvswitch-ipsec, on_change: "{{ 'restart' if __ovn_ipsec_ends_associations | default(false) else 'reload' }}"}

# A list of its own, because a chassis needs the policy before it has tunnels, and loses it with ovn_ipsec: false.
__ovn_ipsec_policy_list:
  role: ovn_ipsec
  name: ovn_ipsec_policy
  parts:
    - name: policy
      files:
        - {path: /etc/systemd/system/ovn-ipsec-policy.service, template: ovn-ipsec-policy.service.j2}
        - {path: /etc/systemd/system/ovn-controller.service.d/northbound-ipsec.conf, template: ovn-controller.conf.j2, restart: false}
      services:
        - {name: ovn-ipsec-policy, running: "{{ __ovn_ipsec_blocks }}", enabled: "{{ __ovn_ipsec_blocks }}", on_change: reload}
__ovn_ipsec_blocks: "{{ none if __ovn_ipsec_policy.waits | default(false) else true }}"

# The lowest number wins, so strongSwan's policies come first. The number also identifies the role's policies.
__ovn_ipsec_block: action block priority 2000006081

# Whether check mode runs on a host without the packages, which some modules need.
__ovn_ipsec_fresh: "{{ ansible_check_mode and __ovn_packages_installed | default({}) is changed }}"

# AppArmor lets strongSwan read keys and certificates only below /etc/ipsec.d. It loads the CA certificates in cacerts, but not the one in the configuration
# that Open vSwitch writes.
__ovn_ipsec_files:
  private_key: /etc/ipsec.d/ovn/key.pem
  certificate: /etc/ipsec.d/ovn/cert.pem
  ca_cert: /etc/ipsec.d/cacerts/ovn.pem

# The central hosts that can read the encryption of the site, and the state of its chassis.
__ovn_ipsec_central: "{{ groups['ovn_central'] | default([]) | reject('in', groups['ovn_unreachable'] | default([])) }}"
__ovn_ipsec_chassis: "{{ (groups['ovn_chassis'] | default([]) or ansible_play_hosts) | northbound.ovn.internal_plan('chassis_encryption', hostvars) }}"
