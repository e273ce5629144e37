---
# To repeat some checks:  tools/lab lists pytest molecule/lists/test_lists.py -k damage
- name: Verify that deploy and remove follow the lists of the roles
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Test the lists with pytest
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, pytest, --exitfirst, --verbose, --tb=short, "{{ playbook_dir }}/test_lists.py"]
      changed_when: true
