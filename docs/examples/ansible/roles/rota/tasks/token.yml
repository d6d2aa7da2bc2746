---
- name: Look for the join token
  ansible.builtin.stat:
    path: /etc/rota/token
    get_checksum: false
  register: rota_token

- name: Look for the worker's identity
  ansible.builtin.stat:
    path: "{{ rota_all_settings.data_dir }}/worker.json"
    get_checksum: false
  register: rota_identity

- name: Check that a new worker has a join token
  ansible.builtin.assert:
    that: rota_worker_token | length > 0 or rota_token.stat.exists or rota_identity.stat.exists
    fail_msg: >-
      {{ inventory_hostname }} needs a join token. Run "rota token create NAME --role worker --namespace NAMESPACE"
      on a server, and set rota_worker_token to the result, preferably in a vault.
    quiet: true

- name: Write the join token
  ansible.builtin.copy:
    content: "{{ rota_worker_token | trim }}\n"
    dest: /etc/rota/token
    owner: root
    group: root
    mode: "0600"
  diff: false
  no_log: true
  when: rota_worker_token | length > 0
  notify: Reload rota
