---
minor_changes:
  - ovn_northd role - ``ovn_northd_test_programs`` installs ``ovn-controller`` and ``ovs-vswitchd`` on central hosts without starting them, so that tests there
    send real packets.
bugfixes:
  - ovn_controller role - check mode no longer fails on a host where Open vSwitch is installed, but not running.
