---
# Not for you to set: what the role makes of the inventory.

# Names of architectures in those of deb packages.
rota_architectures: {x86_64: amd64, aarch64: arm64}

# Where the machines of the cluster reach each other.
rota_addresses: >-
  {%- set addresses = [] -%}
  {%- for machine in groups[rota_group] -%}
  {%- set its = hostvars[machine] -%}
  {%- set _ = addresses.append(its.rota_address | default(its.ansible_host) | default(machine)) -%}
  {%- endfor -%}
  {{ addresses }}

# The IP address of this machine among them.
rota_ip: "{{ rota_address if rota_address is search('^[0-9.]+$|:') else ansible_facts.default_ipv4.address }}"
rota_is_own_ip: "{{ rota_ip in ansible_facts.all_ipv4_addresses + ansible_facts.all_ipv6_addresses }}"

# A node that finds a cluster joins it, whatever bootstrap_expect says.
rota_founders: "{{ groups[rota_group][:5] }}"
rota_made_settings: >-
  {{ {
    'data_dir': '/var/lib/rota',
    'bind': rota_ip if rota_is_own_ip else '0.0.0.0',
    'advertise': none if rota_is_own_ip else rota_ip,
    'join': rota_addresses,
    'bootstrap_expect': rota_founders | length if inventory_hostname in rota_founders else none,
    'job_user': 'rota',
  } }}

rota_is_worker: "{{ inventory_hostname in groups[rota_worker_group] | default([]) }}"

# The addresses of the servers, each with its HTTP port if that is set.
rota_server_addresses: >-
  {%- set addresses = [] -%}
  {%- for machine in groups[rota_group] -%}
  {%- set its = hostvars[machine] -%}
  {%- set port = (its.rota_settings | default({}) | combine(its.rota_host_settings | default({}))).http_port | default(none) -%}
  {%- set host = rota_addresses[loop.index0] -%}
  {%- set _ = addresses.append(host if port is none else ('[' ~ host ~ ']' if ':' in host else host) ~ ':' ~ port) -%}
  {%- endfor -%}
  {{ addresses }}

rota_worker_settings: >-
  {{ {
    'worker': true,
    'data_dir': '/var/lib/rota',
    'join': rota_server_addresses,
    'token_file': '/etc/rota/token',
    'job_user': 'rota',
  } }}

# The lookup evaluates only the settings of this machine's role: a worker needs no address of its own.
rota_all_settings: >-
  {{ lookup('ansible.builtin.vars', 'rota_worker_settings' if rota_is_worker else 'rota_made_settings')
     | combine(rota_settings, rota_host_settings) }}

# The other machines that were found to have the key.
rota_key_holders: "{{ rota_other_keys.results | default([]) | selectattr('stat', 'defined') | selectattr('stat.exists') | map(attribute='item') }}"
