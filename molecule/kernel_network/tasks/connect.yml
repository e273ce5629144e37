---
# Each host makes those of `connections` whose client it has. ../files/connect.py describes their keys.
- name: Connect {{ how }}
  ansible.builtin.command:
    cmd: python3 {{ lab_files }}/connect.py
    stdin: "{{ lab_own_connections | to_json }}"
  changed_when: false # it only connects
  when: lab_own_connections | length > 0
  vars:
    lab_own_connections: "{{ connections | selectattr('client', 'in', lab_clients) }}"
