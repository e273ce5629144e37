---
- name: Start the workloads
  hosts: ovn_chassis
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Connect the network namespaces
      northbound.ovn.vif:
        port: "{{ item }}"
        timeout: 300
      loop: "{{ lab_clients | difference(lab_containers) }}"

    - name: Start their servers
      ansible.builtin.shell:
        executable: /bin/bash
        cmd: |
          set -eo pipefail
          for name in {{ lab_clients | difference(lab_containers) | join(' ') }}; do
            systemd-run --unit=serve-$name ip netns exec $name python3 {{ lab_files }}/serve.py $name
            timeout 300 sh -c "until ss --net $name --no-header --listening --udp 'sport = 5432' | grep -q .; do sleep 1; done"
          done
      changed_when: true

    # The container shares /usr with its host, so it needs no image.
    - name: Start the containers with Podman
      ansible.builtin.shell:
        executable: /bin/bash
        cmd: |
          set -eo pipefail
          mkdir -p /srv/{{ item }}/usr
          cp --no-dereference --remove-destination /bin /lib /lib64 /srv/{{ item }}
          podman network create --driver ovn --ignore ovn
          podman run --detach --replace --name {{ item }} --network ovn --volume /usr:/usr:ro --rootfs /srv/{{ item }} \
            python3 {{ lab_files }}/serve.py {{ item }}
          ip netns attach {{ item }} "$(podman inspect --format '{{ '{{.State.Pid}}' }}' {{ item }})"
          timeout 300 sh -c "until ss --net {{ item }} --no-header --listening --udp 'sport = 5432' | grep -q .; do sleep 1; done"
          ip netns exec {{ item }} ethtool --show-features eth0
      register: lab_container
      until: "'did not install the flows' not in lab_container.stderr" # an emulated host can need longer than the driver waits
      retries: 5
      delay: 5
      changed_when: true
      loop: "{{ lab_containers }}"

    - name: Check that the containers have offloads
      ansible.builtin.assert:
        that:
          - "'tx-checksumming: on' in item.stdout_lines"
          - "'tcp-segmentation-offload: on' in item.stdout_lines"
        fail_msg: "{{ item.stdout }}"
        quiet: true
      loop: "{{ lab_container.results }}"
      loop_control:
        label: "{{ item.item }}"
