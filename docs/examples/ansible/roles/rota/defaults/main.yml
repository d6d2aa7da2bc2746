---
# Required: the version to install, as it appears in the name of the deb package. Raise it to upgrade; jobs keep running.
# rota_version: 0.7.0

# The directory on the controller that has the packages: rota_VERSION_amd64.deb, rota-VERSION-1.x86_64.rpm,
# or those of arm64 and aarch64. "make packages" builds them.
rota_packages: "{{ playbook_dir }}/packages"

# The group of the inventory whose machines are the cluster.
rota_group: rota

# The group whose machines are workers of that cluster. They only run jobs, get no key and listen on no port.
rota_worker_group: rota_workers

# The join token for new workers, from "rota token create NAME --role worker". Keep it in a vault. Workers with
# different labels or namespaces need different tokens.
rota_worker_token: ""

# Where the other machines reach this one: an IP address, or a name that they all know. Set it for a
# machine if it is not how Ansible reaches it.
rota_address: "{{ ansible_host | default(inventory_hostname) }}"

# Settings of the agent, by their names in /etc/rota/agent.hcl; /usr/share/rota/agent.hcl explains each.
# They override the settings that the role generates: bind, advertise, join, bootstrap_expect, data_dir, job_user,
# and on workers also worker and token_file.
# null omits a setting.
rota_settings: {}
#  capacity: auto
#  drain: 10m
#  backup: {every: 1h, keep: 48, dir: /var/backups/rota}

# Settings for one machine or group. They override rota_settings.
rota_host_settings: {}
#  region: eu-west
#  labels: {rack: a4, disk: ssd}

# How many seconds a node may take to join the cluster.
rota_timeout: 120
