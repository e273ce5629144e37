---
# The playbooks report obstacles before they change anything, and check mode changes nothing.
- name: Record packages, daemons and files
  ansible.builtin.shell: &state
    cmd: |
      set -e
      rpm --query --all
      cat /run/ovn/*.pid /run/openvswitch/*.pid
      find /var/backups /etc/systemd -printf '%p %i\n'
  register: lab_before
  changed_when: false # it only reads
  delegate_to: "{{ item }}"
  loop: [h1, h2]

- name: Exclude OVN from dnf on one host
  ansible.builtin.lineinfile:
    path: /etc/yum.repos.d/nfv.repo
    line: excludepkgs=ovn*

- name: Install a package that needs the old release on the other host
  ansible.builtin.dnf:
    name: old-agent
  delegate_to: h2

- name: Check that the upgrade names both obstacles
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: upgrade
      options: "{{ lab_new }}"
      refuses: "h1: dnf excludes ovn{{ lab_sid_release }}, ovn{{ lab_sid_release }}-central, ovn{{ lab_sid_release }}-host.*h2: dnf would remove old-agent"

- name: Check that the module refuses to remove the package, to skip the scriptlets of a dependency, and to install an unknown package
  northbound.ovn.internal_package_swap:
    packages: "{{ item.packages }}"
  register: lab_swap
  failed_when: item.says not in lab_swap.msg | default('')
  delegate_to: h2
  loop:
    - {says: would also remove old-agent, packages: {ovn25.03-host: new-dependency-1-1}}
    - {says: need new-dependency-1-1, packages: {openvswitch3.5: openvswitch3.6-3.6.0-1, python3-openvswitch3.5: python3-openvswitch3.6-3.6.0-1}}
    - {says: do not have this package, packages: {ovn25.03-host: ovn27.03-host-27.03.0-1}}

- name: Require signatures, which the packages lack
  ansible.builtin.replace:
    path: /etc/yum.repos.d/nfv.repo
    regexp: gpgcheck=0
    replace: gpgcheck=1
  delegate_to: h2

- name: Check that the module refuses an unsigned package
  northbound.ovn.internal_package_swap:
    packages: {old-agent: new-dependency-1-1}
  register: lab_swap
  failed_when: "'is not signed' not in lab_swap.msg | default('')"
  delegate_to: h2

- name: Remove the obstacles
  ansible.builtin.shell: cp /srv/nfv.repo /etc/yum.repos.d && { ! rpm --query old-agent || rpm --erase old-agent; }
  changed_when: true
  delegate_to: "{{ item }}"
  loop: [h1, h2]

- name: Check the refusals of wrong releases, and the plan in check mode
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  loop:
    - {playbook: upgrade, options: ["--extra-vars=ovn_upgrade_release={{ lab_sid_release }}"], refuses: set ovn_release in the inventory}
    - {playbook: deploy, options: "{{ lab_new }}", refuses: has openvswitch3.5 and ovn25.03.* run northbound.ovn.upgrade}
    - playbook: upgrade
      options: "{{ lab_new + ['--check'] }}"
      says: "From OVN 25.03.* to {{ lab_sid_release }}.*, rolling: chassis h1, h2, then central h1"
  loop_control:
    loop_var: run

- name: Read packages, daemons and files again
  ansible.builtin.shell: *state
  register: lab_after
  changed_when: false # it only reads
  delegate_to: "{{ item }}"
  loop: [h1, h2]

- name: Check that nothing has changed
  ansible.builtin.assert:
    that: lab_after.results | map(attribute='stdout_lines') | flatten | sort == lab_before.results | map(attribute='stdout_lines') | flatten | sort
    fail_msg: "{{ lab_before.results | map(attribute='stdout') | join('\n') }}\n---\n{{ lab_after.results | map(attribute='stdout') | join('\n') }}"
