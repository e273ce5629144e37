---
- name: Install the metrics collector, and start its timer
  northbound.ovn.installation:
    list: "{{ __ovn_metrics_list }}"
