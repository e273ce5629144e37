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

    # strongSwan reads the certificate only when it starts. During a restart, the tunnels exchange no packets for some seconds.
    - name: monitor
      packages: [openvswitch-ipsec]
      watches: ["{{ __ovn_ipsec_files.certificate }}"]
      services:
        - {name: openvswitch-ipsec}

# Whether check mode runs on a host without the packages, which some modules need.
__ovn_ipsec_fresh: "{{ ansible_check_mode and __ovn_packages_installed | default({}) is changed }}"

# AppArmor lets strongSwan read keys and certificates only below /etc/ipsec.d. It loads the CA certificates in cacerts, but not the one in the configuration
# that Open vSwitch writes.
__ovn_ipsec_files:
  private_key: /etc/ipsec.d/ovn/key.pem
  certificate: /etc/ipsec.d/ovn/cert.pem
  ca_cert: /etc/ipsec.d/cacerts/ovn.pem

# The hosts that can change the encryption, and the chassis that this run has not prepared for it. Without the ovn_chassis group, the chassis are unknown.
__ovn_ipsec_writers: >-
  {{ groups['ovn_central'] | default([]) | reject('in', groups['ovn_unreachable'] | default([])) if groups['ovn_chassis'] | default([]) else [] }}
__ovn_ipsec_unprepared: >-
  {{ groups['ovn_chassis'] | default([]) | map('extract', hostvars) | rejectattr('__ovn_ipsec_tunnels', 'defined') | map(attribute='inventory_hostname')
     if ovn_ipsec | bool else [] }}
