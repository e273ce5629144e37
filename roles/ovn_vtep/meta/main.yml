---
galaxy_info:
  author: The northbound.ovn authors
  description: Connect a hardware VTEP gateway
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, sid]
    - name: Ubuntu
      versions: [jammy, noble]
  galaxy_tags: [networking, ovn, vtep, vxlan]
dependencies:
  - role: northbound.ovn.ovn_names
