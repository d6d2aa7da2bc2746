---
- name: Copy the package
  ansible.builtin.copy:
    src: "{{ rota_packages }}/rota-{{ rota_version | replace('-', '_') }}-1.{{ ansible_facts.architecture }}.rpm"
    dest: /var/cache/rota.rpm
    mode: "0644"
  register: rota_copy

# Its scripts reload a service that runs.
- name: Install the package
  ansible.builtin.dnf:
    name: /var/cache/rota.rpm
    state: present
    disable_gpg_check: true # it came from the controller, and has no signature
  when: not (ansible_check_mode and rota_copy is changed) # the file is not there yet
