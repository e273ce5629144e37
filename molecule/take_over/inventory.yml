---
# Debian 13 (OVN 25.03): a site of the shape that kolla-ansible deploys, with plain TCP. The chassis h1 has the kernel datapath.
all:
  vars:
    lab_prefix: ovn-taken
    lab_suite: trixie
    lab_net: "10.181"
    lab_kolla_volumes: /var/lib/docker/volumes

    ovn_tls: false

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
  vars:
    lab_daemons: [ovn-ovsdb-server-nb, ovn-ovsdb-server-sb, ovn-northd]
ovn_chassis:
  hosts:
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
  children:
    virtual:
      hosts:
        h1: {ansible_host: "{{ lab_prefix }}-h1"}
  vars:
    lab_daemons: [ovsdb-server, ovs-vswitchd, ovn-controller]

lab:
  vars:
    # The kernel forwards all packets meanwhile. The emulated host is slow, so writes can wait.
    lab_price: {packets: {lost: 0, still: 2}, conversation: {cuts: 0, still: 5}, writes: {still: 60}}

virtual:
  vars:
    lab_kolla:
      - name: openvswitch_db
        own: ovsdb-server
        program: ovsdb-server
        file: /etc/openvswitch/conf.db
        inner: /var/lib/openvswitch/conf.db
        options: >-
          /var/lib/openvswitch/conf.db --remote=punix:/run/openvswitch/db.sock --remote=ptcp:6640:127.0.0.1
          --remote=db:Open_vSwitch,Open_vSwitch,manager_options --pidfile
      - name: openvswitch_vswitchd
        own: ovs-vswitchd
        program: ovs-vswitchd
        options: unix:/run/openvswitch/db.sock --mlockall --pidfile
      - name: ovn_controller
        own: ovn-controller
        program: ovn-controller
        options: --pidfile=/run/ovn/ovn-controller.pid tcp:127.0.0.1:6640
