---
- name: Start the pings
  ansible.builtin.shell:
    cmd: |
      set -e
      systemctl stop lab-ipv4 lab-ipv6 2>/dev/null || true
      rm -f /tmp/ipv4-pings /tmp/ipv6-pings
      for family in ipv4:198.51.100.11 ipv6:fd00:100:1::11; do
        systemd-run --quiet --collect --unit=lab-${family%%:*} --property=KillSignal=SIGINT --property=StandardOutput=truncate:/tmp/${family%%:*}-pings \
          ip netns exec client ping -D -n -i 0.02 ${family#*:}
      done
      until grep -qs 'bytes from' /tmp/ipv4-pings && grep -qs 'bytes from' /tmp/ipv6-pings; do sleep 0.1; done
  timeout: 300
  changed_when: false
  delegate_to: t1

- name: "{{ event.name | capitalize }}"
  ansible.builtin.shell: "set -e; {{ event.cause }}"
  changed_when: true
  delegate_to: "{{ event.host | default('h1') }}"
  when: event.cause is defined

- name: Drain or undrain the gateway
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: "{{ event.run }}"}
  when: event.run is defined

- name: Measure the traffic after the event
  ansible.builtin.wait_for:
    timeout: "{{ event.seconds | default(6) }}"

- name: Stop the pings
  ansible.builtin.shell:
    cmd: |
      set -e
      end=$(date +%s.%N)
      systemctl stop lab-ipv4 lab-ipv6
      for family in ipv4 ipv6; do python3 /opt/lab/streams.py $end /tmp/$family-pings; done
  register: lab_ended
  changed_when: false
  delegate_to: t1

- name: Record the interruption
  ansible.builtin.set_fact:
    lab_interruptions: "{{ lab_interruptions | default({}) | combine({event.name: lab_packets}) }}"
  vars: {lab_packets: "{{ lab_ended.stdout_lines | map('from_json') | map(attribute='packets') | list }}"}

- name: Undo it
  ansible.builtin.shell: "set -e; {{ event.repair }}"
  changed_when: true
  delegate_to: "{{ event.host | default('h1') }}"
  when: event.repair is defined

- name: Check the longest time without an answer
  ansible.builtin.assert:
    that: lab_interruptions[event.name] | map(attribute='still') | max <= event.still
    fail_msg: "{{ lab_interruptions[event.name] | to_json }}"

- name: Wait until both gateways are ready
  ansible.builtin.command: birdc show protocols
  register: lab_established
  until: lab_established.stdout | regex_findall('Established') | length == 4
  retries: 30
  delay: 1
  changed_when: false
  delegate_to: t1

# A gateway that returns takes the router back. That loses packets, which must not count for the next event.
- name: Wait until the preferred gateway has the router
  northbound.ovn.port_binding_info:
    ports: [cr-edge-public]
  register: lab_bound
  until: lab_bound.ports[0].chassis == event.gateway | default('h1')
  retries: 60
  delay: 1

- name: Wait until no ping is lost
  ansible.builtin.command: ip netns exec client ping -n -q -c 100 -i 0.02 {{ item }}
  register: lab_steady
  until: "' 0% packet loss' in lab_steady.stdout"
  retries: 30
  delay: 1
  changed_when: false # it only sends packets
  delegate_to: t1
  loop: [198.51.100.11, "fd00:100:1::11"]
