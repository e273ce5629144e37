---
- name: Start or remove the scratch site
  ansible.builtin.import_tasks: service.yml
  tags: [ovn_scratch_service]

- name: Verify the connection variables
  ansible.builtin.import_tasks: verify.yml
  when: ovn_scratch_state == 'present' and __ovn_scratch_site is defined
  tags: [ovn_scratch_verify]
