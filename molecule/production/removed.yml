---
# Verifies that northbound.ovn.remove leaves the hosts as they were before the deployment, that bridges of the host stay, and that a new deployment works.
- name: Remove OVN from all hosts
  hosts: ovn_central[0]
  gather_facts: false
  vars: &confirmed
    lab_confirmed: ["--extra-vars=ovn_remove_confirm=3@{{ ovn_address }}"]
  tasks:
    - name: Use br-ex on h2 for the host itself
      ansible.builtin.command: ip address replace 203.0.113.2/24 dev br-ex
      changed_when: false # this prepares the lab, the deployment stays the same
      delegate_to: h2

    - name: Check what the playbook refuses, and that it changes nothing
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      loop:
        - {playbook: remove, refuses: "run the same command again with -e ovn_remove_confirm=3@{{ ovn_address }}"}
        - {playbook: remove, options: ["--extra-vars=ovn_remove_confirm=5@192.0.2.1"], refuses: is not the name of the deployment in this inventory}
        - {playbook: remove, options: [--limit=h1], refuses: run northbound.ovn.remove_chassis}
      loop_control:
        loop_var: run
        label: "{{ run.refuses }}"

    - name: Remove OVN, and check that a second run finds nothing to remove
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      loop:
        - {playbook: remove, options: "{{ lab_confirmed }}", says: "br-ex: has the address 203.0.113.2/24", changes: true}
        - {playbook: remove, changes: false}
      loop_control:
        loop_var: run
        label: "{{ run.changes }}"

    - name: Check that the bridge still has its address
      ansible.builtin.command: ip -oneline address show dev br-ex to 203.0.113.2
      register: lab_kept
      changed_when: false # it only reads
      failed_when: lab_kept.stdout | length == 0
      delegate_to: h2

    - name: Remove the bridge
      ansible.builtin.command: ovs-vsctl del-br br-ex
      changed_when: false # this prepares the lab, the deployment stays the same
      delegate_to: h2

    - name: Remove the data and the packages as well
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run:
          playbook: remove
          options: "{{ lab_confirmed + ['--extra-vars=ovn_remove_data=true', '--extra-vars=ovn_remove_packages=true'] }}"
          changes: true

- name: Compare the hosts with their state before the deployment
  hosts: lab
  gather_facts: false
  tasks:
    - name: Compare the lists of everything on the host
      ansible.builtin.shell: python3 /opt/lab/belongings.py /run/lab-after && diff /run/lab-before /run/lab-after
      changed_when: false # it only reads

- name: Deploy OVN again
  hosts: ovn_central[0]
  gather_facts: false
  tasks:
    - name: Deploy OVN again
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: deploy, changes: true}}
