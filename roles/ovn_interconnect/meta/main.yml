---
galaxy_info:
  author: The northbound.ovn authors
  description: Connect the networks of several sites
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [trixie]
  galaxy_tags: [networking, ovn, interconnection]
dependencies:
  - role: northbound.ovn.ovn_names
