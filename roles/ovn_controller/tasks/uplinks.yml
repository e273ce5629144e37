---
- name: Install the ovn-uplinks service, which connects bridges to a Linux bridge or to the host
  northbound.ovn.internal_installation:
    list: "{{ __ovn_controller_list }}"
    parts: [uplinks]
    steps: [files]

- name: Write the uplinks
  ansible.builtin.copy:
    dest: /usr/local/lib/ovn-uplinks/uplinks.json
    content: "\n{{ __ovn_controller_plan.uplinks | to_nice_json }}\n" # ansible-core 2.18 and earlier turn a text that begins with [ into a list
    owner: root
    group: root
    mode: "0644"

# When the service has started, the uplinks are connected.
- name: Start the ovn-uplinks service
  northbound.ovn.internal_installation:
    list: "{{ __ovn_controller_list }}"
    parts: [uplinks]
    steps: [services]
    restart: "{{ __ovn_controller_found.faulty_services }}"
