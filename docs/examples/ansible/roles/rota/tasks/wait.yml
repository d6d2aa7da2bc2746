---
- name: Wait until the service has read its settings
  ansible.builtin.systemd:
    name: rota
  register: rota_service
  until: rota_service.status.ActiveState != 'reloading'
  retries: "{{ rota_timeout }}"
  delay: 1

- name: Check that the settings can be used
  ansible.builtin.assert:
    that: "'refused' not in rota_service.status.StatusText | default('')"
    fail_msg: >-
      Correct rota_settings or rota_host_settings, and play this again. The node goes on with the settings of
      before: {{ rota_service.status.StatusText | default('') }}
    quiet: true

- name: Ask for the cluster
  ansible.builtin.command:
    cmd: rota nodes
  environment:
    ROTA_ADDR: "{{ rota_addresses | join(',') }}"
  register: rota_cluster
  changed_when: false
  failed_when: false
  when: not rota_is_worker

# Machines that make a new cluster one after the other are ready together with the last.
- name: Wait until the node is part of the cluster
  ansible.builtin.uri:
    url: http://{{ '[' ~ rota_ip ~ ']' if ':' in rota_ip else rota_ip }}:{{ rota_all_settings.http_port | default(7700) }}/readyz
  register: rota_ready
  until: rota_ready.status == 200
  retries: "{{ rota_timeout }}"
  delay: 1
  when:
    - not rota_is_worker
    - rota_cluster.rc == 0 or inventory_hostname == groups[rota_group] | last

# A worker has no port to ask, so the first server is asked about it.
- name: Wait until the worker is connected and runs the installed version
  when: rota_is_worker
  block:
    - name: Read the installed version
      ansible.builtin.command:
        cmd: rota version -o json
      register: rota_installed
      changed_when: false

    - name: Ask a server about the worker
      ansible.builtin.command:
        argv: [rota, nodes, "{{ rota_all_settings.name | default(ansible_facts.nodename, true) }}", -o, json]
      delegate_to: "{{ groups[rota_group][0] }}"
      register: rota_worker
      changed_when: false
      until: >-
        rota_worker.rc == 0
        and (rota_worker.stdout | from_json).node.health == 'ok'
        and (rota_worker.stdout | from_json).node.version == (rota_installed.stdout | from_json).version
      retries: "{{ rota_timeout }}"
      delay: 1
