---
# An inventory beside that of the scenario: h3 is unreachable.
ovn_chassis:
  hosts:
    h3: {ansible_host: "{{ lab_prefix }}-h9"}
