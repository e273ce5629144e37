---
- name: Install the metrics collector, and start its timer
  northbound.ovn.internal_installation:
    list: "{{ __ovn_metrics_list }}"
