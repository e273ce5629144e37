---
# This entry point is only for ansible-doc. A specification for a real one would cost a task in each call.
argument_specs:
  internal:
    short_description: "Internal: Provide names and facts"
    description:
      - Defines the names in each distribution, and gathers the facts that the other roles need. Do not use this role in your own playbooks.
    author: [The northbound.ovn authors (@northbound)]
