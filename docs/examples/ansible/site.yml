---
- name: A cluster of rota
  hosts: rota
  become: true
  serial: 1 # upgrades and changes reach one node after the other, and stop at the first that fails
  roles:
    - rota

# Servers must be upgraded before their workers. If a server has failed, this play does not start.
- name: The workers of the cluster
  hosts: rota_workers
  become: true
  serial: [1, 20%] # one worker first, and then batches
  max_fail_percentage: 0 # stop after a batch in which a worker has failed
  roles:
    - rota
