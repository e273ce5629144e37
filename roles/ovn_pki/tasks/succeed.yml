---
# For playbooks/rotate_certificates.yml, after every host has a certificate of the next CA: that CA signs from now on. The files always exist, and
# tls_certificate finds the key of each certificate, so that an interruption at any point blocks no run, and the next one continues.
- name: Replace the CA with the next one
  ansible.builtin.shell:
    cmd: |
      set -e
      for file in ca-key.pem ca.pem; do
          if [ -e $file.new ]; then
              [ ! -e $file ] || ln -f $file $file.old
              mv $file.new $file
          fi
      done
    chdir: "{{ ovn_pki_ca_directory }}"
    removes: "{{ ovn_pki_ca_directory }}/ca.pem.new"
  delegate_to: "{{ __ovn_pki_signer }}"
  run_once: true
  when: ovn_pki_mode == 'authority'
