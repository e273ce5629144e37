---
# unattended-upgrades leaves out OVN, and needrestart leaves its daemons running. Without the role's files, both do what they do at night on many servers.
- name: Verify the nightly upgrades
  when: inventory_hostname == 'h1'
  block:
    - name: Restart services automatically, as on Ubuntu
      ansible.builtin.copy:
        dest: /etc/needrestart/conf.d/zz-lab.conf
        content: "$nrconf{restart} = 'a';\n"
        mode: "0644"
      changed_when: false

    - name: Allow unattended upgrades from the package source of updates.yml
      ansible.builtin.copy:
        dest: /etc/apt/apt.conf.d/60lab
        content: "Unattended-Upgrade::Origins-Pattern { \"origin=*\"; };\n"
        mode: "0644"
      changed_when: false # this prepares the lab, the deployment stays the same

    - name: Try a night with and without the role's files
      ansible.builtin.include_tasks: night.yml
      loop: [false, true]
      loop_control:
        loop_var: lab_hold
