---
# Gives a host the shape that kolla-ansible deploys: a systemd unit for each daemon, whose database is in a volume and whose program does not belong to a
# package. There is no container engine: the units have the mounts of the containers.
- name: Stop the daemons of the packages, and move their databases to volumes
  ansible.builtin.shell:
    cmd: |
      set -e
      mkdir -p /opt/kolla /var/log/kolla
      cp "$(realpath "$(command -v {{ item.program }})")" /opt/kolla/{{ item.program }}
      systemctl disable --now {{ item.own }}
      {% if item.file is defined %}
      mkdir -p {{ lab_kolla_volumes }}/{{ item.name }}/_data
      mv "$(realpath {{ item.file }})" {{ lab_kolla_volumes }}/{{ item.name }}/_data/{{ item.inner | basename }}
      {% endif %}
  changed_when: true
  loop: "{{ lab_kolla | reverse }}"
  loop_control:
    label: "{{ item.name }}"

- name: Remove the packages, if the host can install them again
  ansible.builtin.apt:
    name: [ovn-central, ovn-host, ovn-common, openvswitch-switch, openvswitch-common]
    state: absent
    purge: true
    autoremove: true
    allow_change_held_packages: true
  when: inventory_hostname in groups['ovn_central']

- name: Stop the watcher, which kolla-ansible does not have
  ansible.builtin.systemd_service:
    name: ovn-watcher
    state: stopped
    enabled: false
  when: inventory_hostname in groups['ovn_central']

- name: Remove the files of the roles
  ansible.builtin.shell: rm -rf /var/lib/ovn /etc/systemd/system/ovn-*
  changed_when: true
  when: inventory_hostname in groups['ovn_central']

- name: Write the units of kolla-ansible
  ansible.builtin.copy:
    dest: /etc/systemd/system/kolla-{{ item.name }}-container.service
    content: |
      [Service]
      ExecStart=/opt/kolla/{{ item.program }} {{ item.options }}
      Restart=always
      RestartSec=11
      SuccessExitStatus=143
      RuntimeDirectory=ovn openvswitch
      RuntimeDirectoryPreserve=yes
      {% if item.inner is defined %}
      BindPaths={{ lab_kolla_volumes }}/{{ item.name }}/_data:{{ item.inner | dirname }}
      {% endif %}
      [Install]
      WantedBy=multi-user.target
    mode: "0644"
  loop: "{{ lab_kolla }}"
  loop_control:
    label: "{{ item.name }}"

- name: Start them
  ansible.builtin.systemd_service:
    name: kolla-{{ item.name }}-container
    state: started
    enabled: true
    daemon_reload: true
  loop: "{{ lab_kolla }}"
  loop_control:
    label: "{{ item.name }}"
