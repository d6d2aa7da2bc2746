---
argument_specs:
  main:
    short_description: Make the machines of a group a cluster of rota
    description:
      - Installs the package, shares the cluster's key, writes the settings, and starts the service.
      - Play it with C(serial) of 1, so that upgrades and changes reach one node after the other.
      - Play it on the workers after the servers. Workers can be played in batches.
    options:
      rota_version:
        description: The version to install, as in the names of the packages.
        type: str
        required: true
      rota_packages:
        description: The folder on the controller that has the packages.
        type: path
      rota_group:
        description: The group of the inventory whose machines are the cluster.
        type: str
        default: rota
      rota_worker_group:
        description: The group of the inventory whose machines are workers.
        type: str
        default: rota_workers
      rota_worker_token:
        description: The join token for new workers.
        type: str
        no_log: true
      rota_address:
        description: Where the other machines reach this one.
        type: str
      rota_settings:
        description: Settings of the agent on all machines, by their names in its configuration file.
        type: dict
        default: {}
      rota_host_settings:
        description: Settings of the agent on this machine, which win over O(rota_settings).
        type: dict
        default: {}
      rota_timeout:
        description: How many seconds a node may take until it is part of the cluster.
        type: int
        default: 120
