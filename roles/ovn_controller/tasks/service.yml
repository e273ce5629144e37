---
- name: Start ovn-controller and the other services
  northbound.ovn.internal_installation:
    list: "{{ __ovn_controller_list }}"
    # Check mode would predict the changes of the previous step again.
    steps: "{{ ['daemons'] if __ovn_controller_installed is defined else ['daemons', 'services'] }}"
    except_parts: [switch]
