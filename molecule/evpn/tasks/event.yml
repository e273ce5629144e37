---
- name: Start the pings
  ansible.builtin.shell:
    cmd: |
      set -e
      systemctl stop lab-machine 2>/dev/null || true
      rm -f /tmp/machine-pings
      systemd-run --quiet --collect --unit=lab-machine --property=KillSignal=SIGINT --property=StandardOutput=truncate:/tmp/machine-pings \
        ip netns exec machine ping -D -n -i 0.02 10.0.0.11
      until grep -qs 'bytes from' /tmp/machine-pings; do sleep 0.1; done
  timeout: 300
  changed_when: false # a ping changes nothing
  delegate_to: t1

- name: "Begin: {{ event.name }}"
  ansible.builtin.shell: "set -e; {{ event.first.cause }}"
  changed_when: true
  delegate_to: "{{ (event.first | default(event)).host }}"
  when: event.first is defined

- name: "{{ event.name | capitalize }}"
  ansible.builtin.shell: "set -e; {{ event.cause }}"
  changed_when: true
  delegate_to: "{{ event.host }}"

- name: Measure the traffic after the event
  ansible.builtin.wait_for:
    timeout: 8

- name: Stop the pings
  ansible.builtin.shell:
    cmd: |
      set -e
      end=$(date +%s.%N)
      systemctl stop lab-machine
      python3 /opt/lab/streams.py $end /tmp/machine-pings
  register: lab_ended
  changed_when: false # a ping changes nothing
  delegate_to: t1

- name: Record the interruption
  ansible.builtin.set_fact:
    lab_interruptions: "{{ lab_interruptions | default({}) | combine({event.name: (lab_ended.stdout | from_json).packets.still}) }}"

- name: Undo it
  ansible.builtin.shell: "set -e; {{ event.repair }}"
  changed_when: true
  delegate_to: "{{ event.host }}"
  when: event.repair is defined

- name: Undo its beginning
  ansible.builtin.shell: "set -e; {{ event.first.repair }}"
  changed_when: true
  delegate_to: "{{ (event.first | default(event)).host }}"
  when: event.first is defined

- name: Check the longest time without an answer
  ansible.builtin.assert:
    that: lab_interruptions[event.name] <= event.still
    fail_msg: "{{ lab_ended.stdout }}"

- name: Wait until the workload responds
  ansible.builtin.command: ip netns exec machine ping -n -c 1 -W 1 10.0.0.11
  register: lab_reached
  until: lab_reached is succeeded
  retries: 20
  delay: 1
  changed_when: false # a ping changes nothing
  delegate_to: t1

- name: Check BFD
  ansible.builtin.include_tasks: bfd.yml
