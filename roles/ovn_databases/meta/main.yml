---
galaxy_info:
  author: The northbound.ovn authors
  description: Run the Northbound and Southbound databases
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie, sid]
    - name: Ubuntu
      versions: [jammy, noble]
    - name: EL
      versions: ["9"]
  galaxy_tags: [networking, ovn, raft]
dependencies:
  - role: northbound.ovn.ovn_names
