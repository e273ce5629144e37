---
# RBAC limits what a chassis can write to the Southbound. The common name of its certificate identifies it.
- name: Write to the row of h1 from h1
  ansible.builtin.command:
    argv: "{{ lab_sbctl + ['set', 'Chassis', 'h1', 'external_ids:lab=h1'] }}"
  changed_when: false
  delegate_to: h1

- name: Check the written value
  ansible.builtin.command:
    argv: "{{ lab_sbctl + ['get', 'Chassis', 'h1', 'external_ids:lab'] }}"
  register: lab_row
  changed_when: false
  failed_when: lab_row.stdout != 'h1'
  delegate_to: h1

- name: Remove the value
  ansible.builtin.command:
    argv: "{{ lab_sbctl + ['remove', 'Chassis', 'h1', 'external_ids', 'lab'] }}"
  changed_when: false
  delegate_to: h1

- name: Check that h1 cannot write to rows of h2
  ansible.builtin.command:
    argv: "{{ lab_sbctl + item }}"
  register: lab_refusal
  changed_when: false
  failed_when: lab_refusal.rc == 0 or lab_refusal.stderr is not search('RBAC rules for client .*h1.* prohibit')
  loop:
    - [set, Chassis, h2, "external_ids:lab=h1"]
    - [set, Chassis_Private, h2, "external_ids:lab=h1"]
    - [destroy, Chassis_Private, h2]
    - [chassis-del, h2]
  loop_control:
    label: "{{ item | join(' ') }}"
  delegate_to: h1

- name: Check that h1 cannot write to SB_Global
  ansible.builtin.command:
    argv: "{{ lab_sbctl + ['set', 'SB_Global', '.', 'external_ids:lab=h1'] }}"
  register: lab_refusal
  changed_when: false
  failed_when: lab_refusal.rc == 0 or 'RBAC rules' not in lab_refusal.stderr
  delegate_to: h1
