---
all:
  vars:
    rota_version: 0.7.0

rota:
  hosts:
    n1: {ansible_host: 192.0.2.11}
    n2: {ansible_host: 192.0.2.12}
    n3:
      ansible_host: 192.0.2.13
      rota_host_settings:
        labels: {disk: ssd}
  vars:
    rota_settings:
      region: eu-west
      backup: {every: 1h, keep: 48, dir: /var/backups/rota}

# Optional machines that only run jobs; see "Workers" in README.md.
rota_workers:
  hosts: {}
  #   w1: {ansible_host: 192.0.2.21}
  # vars:
  #   rota_worker_token: "{{ vault_rota_worker_token }}"
  #   rota_settings: {capacity: auto}
