---
# A load balancer distributes connections to two web servers. After one is removed, only the other one responds.
- name: Create a load balancer for both web servers
  northbound.ovn.load_balancer:
    name: www
    protocol: tcp
    vips: {"10.9.0.1:80": "10.1.0.11:80,10.1.0.12:80"}
    switches: [db]
    wait: hv

- name: Connect forty times
  ansible.builtin.command: ip netns exec db-1 python3 /opt/lab/ask.py 10.9.0.1 80 40
  register: lab_answer
  until: lab_answer is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: h2

- name: Check that both web servers responded
  ansible.builtin.assert:
    that: (lab_answer.stdout | from_json | map(attribute='name') | unique | sort) == ['web-1', 'web-2']

- name: Check that another port does not respond
  ansible.builtin.command: ip netns exec db-1 python3 /opt/lab/ask.py 10.9.0.1 81
  register: lab_answer
  changed_when: false
  failed_when: lab_answer.rc == 0
  delegate_to: h2

- name: Remove one web server
  northbound.ovn.load_balancer:
    name: www
    vips: {"10.9.0.1:80": "10.1.0.12:80"}
    wait: hv

- name: Connect forty times again
  ansible.builtin.command: ip netns exec db-1 python3 /opt/lab/ask.py --wait 10.9.0.1 80 40
  register: lab_answer
  changed_when: false
  delegate_to: h2

- name: Check that only the other web server responded
  ansible.builtin.assert:
    that: (lab_answer.stdout | from_json | map(attribute='name') | unique) == ['web-2']
