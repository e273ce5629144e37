---
- name: Prepare the hosts as in all scenarios
  ansible.builtin.import_playbook: ../resources/playbooks/prepare.yml

- name: Check that the hosts reach nothing outside the lab
  hosts: lab
  gather_facts: false
  tasks:
    - name: Read the routes
      ansible.builtin.shell: ip -4 route show table all; ip -6 route show table all
      register: lab_routes
      changed_when: false # it only reads
      failed_when: lab_routes.stdout is search('default| via ')

    # A veth pair leaves them to hardware that does not exist, so the userspace datapath of the receiver would deliver wrong ones.
    - name: Compute checksums, as a real network card does
      ansible.builtin.command: python3 /opt/lab/checksums.py mgmt0
      changed_when: true

- name: Start a web server outside, which has no route to the logical network
  hosts: r1
  gather_facts: false
  tasks:
    - name: Start the server
      ansible.builtin.command: systemd-run --unit=lab-web python3 -m http.server --directory /srv 80
      changed_when: true

- name: Give the user a copy of the example
  hosts: h1
  gather_facts: false
  tasks:
    - name: Provide the image that Podman would download
      ansible.builtin.command: podman import /opt/guest/container.tar docker.io/library/debian:13
      changed_when: true

    - name: Keep the limits of builds below those of the lab's hosts
      ansible.builtin.lineinfile:
        path: /etc/containers/containers.conf
        line: default_ulimits = ["nofile=1024:1024", "nproc=4096:4096"]

    - name: Work on the controller
      delegate_to: localhost
      vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}
      block:
        # Some machines have /dev/kvm without a processor that supports it. With two emulated CPUs, the timer of the guest can stall.
        - name: Copy the example, with the addresses, the key and the cloud image of the lab
          ansible.builtin.shell:
            cmd: |
              set -e
              rm -rf {{ lab_copy | quote }}
              cp -r {{ lab_root | quote }}/examples/one-machine {{ lab_copy | quote }}
              cd {{ lab_copy | quote }}
              ssh-keygen -q -t ed25519 -N '' -f id_ed25519
              sed -i -e 's,203\.0\.113\.,{{ lab_net }}.0.,; s,9\.9\.9\.9,{{ lab_outside }},; s,^ssh: ,&-F ssh_config ,' \
                -e 's,~/.ssh/,,; s,https://.*,file:///opt/guest/debian.qcow2,; s,virt-install ,&--virt-type qemu --vcpus 1 ,' \
                -e 's,timeout: 900,timeout: 2400,' ./*.yml
          changed_when: true

        - name: Write the settings of the lab
          ansible.builtin.copy:
            dest: "{{ lab_copy }}/{{ item.key }}"
            content: "{{ item.value }}"
            mode: "0600"
          loop: "{{ lab_files | dict2items }}"
          loop_control:
            label: "{{ item.key }}"
          vars:
            lab_files:
              group_vars/ovn_chassis.yml: |
                ovn_controller_datapath: netdev
                ovn_controller_underlay_interface: mgmt0
              ansible.cfg: |
                [defaults]
                timeout = 60
                [ssh_connection]
                ssh_args = -F {{ lab_copy }}/ssh_config -o ControlMaster=auto -o ControlPersist=20s
                control_path_dir = {{ lab_cache }}/{{ lab_prefix }}-cp
                pipelining = true
              # Without a ProxyCommand of the inventory, ssh connects to nothing but the hosts of the lab.
              ssh_config: |
                {% for host in ['h1', 'h2', 'h3'] %}
                Host {{ hostvars[host].lab_mgmt_address }}
                  ProxyCommand podman exec -i {{ lab_prefix }}-{{ host }} /usr/sbin/sshd -i
                  StrictHostKeyChecking no
                {% endfor %}
                Host *
                  ProxyCommand false
                  IdentityFile {{ lab_copy }}/id_ed25519
                  UserKnownHostsFile {{ lab_copy }}/known_hosts
                  LogLevel ERROR
