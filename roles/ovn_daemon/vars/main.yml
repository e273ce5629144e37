---
# Of ovn-northd and ovn-ic, one daemon is active, and the others are standby.
__ovn_daemon_active: "{{ (__ovn_daemon_before.daemons[ovn_daemon.name] | default({'status': ''})).status == 'active' }}"
