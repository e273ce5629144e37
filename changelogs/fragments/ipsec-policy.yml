---
security_fixes:
  - >-
    ovn_ipsec - with ``ovn_ipsec: true``, a chassis blocks unencrypted tunnel packets, also during boot and while the IPsec daemons are stopped. An encrypted
    site gets this protection from its next run, without a restart.
  - deploy - turn encryption on also if ``ovn_ipsec`` is set only for the chassis, or if ``--limit`` leaves out the central hosts.
breaking_changes:
  - >-
    ovn_ipsec, ovn_controller, deploy - with ``ovn_ipsec: true``, a run fails if it leaves the tunnels unencrypted. Turn encryption on in one play for all
    chassis, without ``--limit``. Later runs can be limited as before. Remove the ``encryption_not_enabled`` code from ``ovn_accept_warnings``.
  - >-
    ovn_ipsec - after a run with ``ovn_ipsec: true``, setting ``ipsec: false`` with the ``nb_global`` module takes the tunnels down. To turn encryption off,
    set ``ovn_ipsec: false`` for all hosts, and run ``deploy`` or the role while all chassis are reachable.
  - >-
    ovn_ipsec - refuse ``ovn_ipsec: true`` with STT, and with EVPN or another unencrypted Open vSwitch tunnel on the UDP port of OVN's tunnels. Change to Geneve
    with the ``migrate_encap`` playbook, or move the other tunnel to another port. The role also refuses to turn encryption on for a site with hardware VTEPs.
