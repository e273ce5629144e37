---
galaxy_info:
  author: The northbound.ovn authors
  description: Run Southbound relays
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, sid]
    - name: Ubuntu
      versions: [jammy, noble]
  galaxy_tags: [networking, ovn, ovsdb]
dependencies:
  - role: northbound.ovn.ovn_names
