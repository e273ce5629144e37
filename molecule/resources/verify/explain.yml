---
# The playbook explain with the kernel datapath of h1: as the sender's chassis, as the receiver's, and behind a firewall that drops the tunnel's packets.
- name: Explain healthy paths, and a port without a service
  ansible.builtin.include_tasks: ../tasks/explain.yml
  loop:
    - {from: web-1, to: web-2, port: 80}
    - {from: db-1, to: web-1, port: 80}
    - {from: web-1, to: db-1}
    - {from: db-1, to: web-1, port: 82, cause: refused}
  loop_control:
    loop_var: question

- name: Explain a healthy path from and to a workload with a stateful firewall
  block:
    - name: Admit only replies and port 80 to web-1
      ansible.builtin.command:
        cmd: ip netns exec web-1 nft -f -
        stdin: |
          add table inet lab
          add chain inet lab input { type filter hook input priority 0; policy drop; }
          add rule inet lab input ct state established,related accept
          add rule inet lab input tcp dport 80 accept
      changed_when: true
      delegate_to: h1

    - name: Explain both directions
      ansible.builtin.include_tasks: ../tasks/explain.yml
      loop:
        - {from: web-1, to: db-1, port: 80}
        - {from: db-1, to: web-1, port: 80}
      loop_control:
        loop_var: question
  always:
    - name: Remove the firewall of web-1
      ansible.builtin.command: ip netns exec web-1 nft flush ruleset
      changed_when: true
      delegate_to: h1

# Only with the kernel datapath do the packets of tunnels pass this hook.
- name: Explain a firewall that drops Geneve on the chassis of the receiver
  block:
    - name: Drop Geneve in the input chain of h1
      ansible.builtin.command:
        cmd: nft -f -
        stdin: |
          add table inet lab
          add chain inet lab input { type filter hook input priority 0; }
          add rule inet lab input udp dport {{ lab_tunnel.port }} drop
      changed_when: true
      delegate_to: h1

    - name: Check that the connection fails
      ansible.builtin.command: ip netns exec db-1 python3 /opt/lab/ask.py 10.1.0.11 80
      register: lab_answer
      changed_when: false # a question changes nothing
      failed_when: "'timed out' not in lab_answer.stderr"
      delegate_to: h2

    - name: Explain the lost packets
      ansible.builtin.include_tasks: ../tasks/explain.yml
      vars:
        question: {from: db-1, to: web-1, port: 80, cause: lost_between}
  always:
    - name: Remove the firewall of h1
      ansible.builtin.command: nft delete table inet lab
      changed_when: true
      delegate_to: h1

- name: Check that the connection works again
  ansible.builtin.command: ip netns exec db-1 python3 /opt/lab/ask.py 10.1.0.11 80
  register: lab_answer
  until: lab_answer is succeeded
  retries: 60
  delay: 1
  changed_when: false # a question changes nothing
  delegate_to: h2

- name: Check that health measures the tunnels
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars:
    run: {playbook: health, says: packets cross the tunnels between}
