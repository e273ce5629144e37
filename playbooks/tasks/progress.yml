---
# Shows how far a play that runs in batches is.
- name: Show the progress
  northbound.ovn.internal_answer:
    lines:
      - >-
        Chassis {{ [__ovn_batch_first, __ovn_batch_first + ansible_play_batch | length - 1] | unique | join(' to ') }}
        of {{ ansible_play_hosts_all | length }}
  vars:
    __ovn_batch_first: "{{ ansible_play_hosts_all.index(ansible_play_batch | first) + 1 }}"
  run_once: true
