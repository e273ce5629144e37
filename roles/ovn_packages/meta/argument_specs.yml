---
# This entry point is only for ansible-doc. A specification for a real one would cost a task in each call.
argument_specs:
  internal:
    short_description: "Internal: Install packages"
    description:
      - Installs the packages of the other roles. Do not use this role in your own playbooks.
    author: [The northbound.ovn authors (@northbound)]
