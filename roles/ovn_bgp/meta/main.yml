---
galaxy_info:
  author: The northbound.ovn authors
  description: Announce OVN addresses over BGP
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [trixie, sid]
    - name: EL
      versions: ["9"]
  galaxy_tags: [networking, ovn, bgp, bird]
dependencies:
  - role: northbound.ovn.ovn_names
