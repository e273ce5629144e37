---
galaxy_info:
  author: The northbound.ovn authors
  description: Prepare a chassis to encrypt its tunnels
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, sid]
    - name: Ubuntu
      versions: [jammy, noble]
  galaxy_tags: [networking, ovn, ipsec]
dependencies:
  - role: northbound.ovn.ovn_names
