---
ovn_scratch_state: present
ovn_scratch_dir: "~/.cache/northbound.ovn/scratch/{{ (playbook_dir | hash('sha256'))[:12] }}"
ovn_scratch_keep_running: true
