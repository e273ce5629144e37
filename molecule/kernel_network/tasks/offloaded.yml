---
# Open vSwitch removes a flow after ten idle seconds, so one task makes the connections and reads the flows.
- name: Read the flows in TC while the container sends through the tunnel
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -eo pipefail
      echo '{{ lab_connections | to_json }}' | python3 {{ lab_files }}/connect.py >&2 &
      while kill -0 $! 2>/dev/null; do
        ovs-appctl dpctl/dump-flows --names type=tc
        sleep 1
      done
      wait $!
  register: lab_tc
  changed_when: false # it only connects and reads
  vars:
    lab_connections:
      - {client: store-2, to: "{{ lab_store_1.addresses }}", servers: [store-1], size: "{{ 10 * lab_bulk }}"}
