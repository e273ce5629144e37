---
# Without a new ovn_release, the upgrade installs updates within the release, whose packages keep their names.
- name: Offer an update of OVN 25.03
  ansible.builtin.copy:
    src: /srv/updates.repo
    dest: /etc/yum.repos.d/
    remote_src: true
    mode: "0644"
  delegate_to: "{{ item }}"
  loop: [h1, h2]

- name: Check that dnf does not install the update
  ansible.builtin.shell: set -e; dnf --assumeyes upgrade >&2; rpm --query --all --queryformat='%{RELEASE}\n' 'ovn*'
  register: lab_builds
  changed_when: false # the hold prevents it
  failed_when: lab_builds.stdout_lines | unique != ['1']
  delegate_to: "{{ item }}"
  loop: [h1, h2]

- name: Install the update
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: upgrade, says: "All hosts run OVN 25.03.* The package sources also have {{ lab_sid_release }}", changes: true}

- name: Check that all packages of OVN have the new build
  ansible.builtin.shell: set -e; rpm --query --all --queryformat='%{RELEASE}\n' 'ovn*'
  register: lab_builds
  changed_when: false # it only reads
  failed_when: lab_builds.stdout_lines | unique != ['2']
  delegate_to: "{{ item }}"
  loop: [h1, h2]
