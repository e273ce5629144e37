---
# The command lines of kolla-ansible, without its logs.
lab_kolla:
  - name: ovn_nb_db
    own: ovn-ovsdb-server-nb
    program: ovsdb-server
    file: /var/lib/ovn/ovnnb_db.db
    inner: /var/lib/openvswitch/ovn-nb/ovnnb.db
    options: >-
      --remote=punix:/run/ovn/ovnnb_db.sock --remote=db:OVN_Northbound,NB_Global,connections --unixctl=/run/ovn/ovnnb_db.ctl
      --pidfile=/run/ovn/ovnnb_db.pid /var/lib/openvswitch/ovn-nb/ovnnb.db
  - name: ovn_sb_db
    own: ovn-ovsdb-server-sb
    program: ovsdb-server
    file: /var/lib/ovn/ovnsb_db.db
    inner: /var/lib/openvswitch/ovn-sb/ovnsb.db
    options: >-
      --remote=punix:/run/ovn/ovnsb_db.sock --remote=db:OVN_Southbound,SB_Global,connections --unixctl=/run/ovn/ovnsb_db.ctl
      --pidfile=/run/ovn/ovnsb_db.pid /var/lib/openvswitch/ovn-sb/ovnsb.db
  - name: ovn_northd
    own: ovn-northd
    program: ovn-northd
    options: >-
      --ovnnb-db={{ lab_remotes | map('regex_replace', '$', ':6641') | join(',') }}
      --ovnsb-db={{ lab_remotes | map('regex_replace', '$', ':6642') | join(',') }}
      --pidfile=/run/ovn/ovn-northd.pid --unixctl=/run/ovn/ovn-northd.ctl
