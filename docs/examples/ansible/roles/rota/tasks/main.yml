---
- name: Check that this machine is one of the cluster's
  ansible.builtin.assert:
    that: inventory_hostname in groups[rota_group] | default([])
    fail_msg: >-
      {{ inventory_hostname }} is not in the group {{ rota_group }} of the inventory: put it there, or set
      rota_group to the group whose machines are the cluster.
    quiet: true
  when: not rota_is_worker

- name: Check that this worker has servers, and is not one of them
  ansible.builtin.assert:
    that:
      - groups[rota_group] | default([]) | length > 0
      - inventory_hostname not in groups[rota_group]
    fail_msg: >-
      {{ inventory_hostname }} is in the group {{ rota_worker_group }}, so the group {{ rota_group }} must list its
      servers and must not contain {{ inventory_hostname }}.
    quiet: true
  when: rota_is_worker

- name: Look for the program
  ansible.builtin.stat:
    path: /usr/bin/rota
    get_checksum: false
  register: rota_program

- name: Install the package
  ansible.builtin.include_tasks: "{{ ansible_facts.os_family | lower }}.yml"

# With --check, a new machine has nothing yet that the rest could be compared with.
- name: Set the node up
  when: rota_program.stat.exists or not ansible_check_mode
  block:
    - name: Share the cluster's key
      ansible.builtin.import_tasks: key.yml
      when: not rota_is_worker

    - name: Give the worker its join token
      ansible.builtin.include_tasks: token.yml
      when: rota_is_worker

    - name: Write the settings
      ansible.builtin.template:
        src: agent.hcl.j2
        dest: /etc/rota/agent.hcl
        owner: root
        group: root
        mode: "0644"
      notify: Reload rota

    - name: Give the service time to drain when it stops
      ansible.builtin.include_tasks: drain.yml
      when: rota_all_settings.drain | default(none) is not none

    - name: Start the service, now and at every boot
      ansible.builtin.systemd:
        name: rota
        state: started
        enabled: true
        daemon_reload: "{{ rota_unit.changed | default(false) }}"
      register: rota_start

- name: Reload the service if something has changed
  ansible.builtin.meta: flush_handlers

- name: Wait for the node
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
