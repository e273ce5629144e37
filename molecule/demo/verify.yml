---
- name: Verify that the demo tells its story in two screens
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Start the demo
      ansible.builtin.command:
        cmd: make demo
        chdir: &checkout "{{ playbook_dir }}/../.."
      register: lab_demo
      changed_when: true

    - name: Check its output and its page
      ansible.builtin.assert:
        that:
          - lab_demo.stdout_lines | length <= 120
          - lab_demo.stdout is search("No rule of sql-1's security groups")
          - lookup('ansible.builtin.file', '../../.cache/demo/overview.html') is search('www-1')
        fail_msg: "{{ lab_demo.stdout }}"

- name: Verify that the tutorial runs on the demo as it is written
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Follow the tutorial
      ansible.builtin.command:
        cmd: tools/demo tutorial python tests/support/guides/tutorial.py docs/guides/tutorial.md molecule/demo/mistakes.md
        chdir: *checkout
      register: lab_tutorial
      changed_when: true

    - name: Check that the drain has lost the pings of at most two seconds
      ansible.builtin.assert:
        that:
          - lab_sent | int > 10
          - lab_sent | int - lab_received | int <= 10
        fail_msg: "{{ lab_received }} of {{ lab_sent }} pings were answered"
      vars:
        lab_sent: "{{ lab_tutorial.stdout | regex_findall('([0-9]+) packets transmitted') | map('int') | max }}"
        lab_received: "{{ lab_tutorial.stdout | regex_findall('transmitted, ([0-9]+) received') | map('int') | max }}"
