---
galaxy_info:
  author: The northbound.ovn authors
  description: Use OVN as a Kubernetes pod network
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [trixie]
  galaxy_tags: [networking, ovn, kubernetes]
dependencies:
  - role: northbound.ovn.ovn_names
