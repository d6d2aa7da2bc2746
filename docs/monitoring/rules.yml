# Alerts for rota, for Prometheus 2.42 or later. The label "job" is Prometheus' own, and names the cluster.
# keep_firing_for bridges a change of leader, during which no node exports the state of the cluster.
groups:
  - name: rota-cluster
    rules:
      - alert: RotaNoLeader
        expr: count by (job) (up{job=~"rota.*"}) unless count by (job) (rota_leader == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No node that Prometheus reaches leads {{ $labels.job }}. Without a leader no job starts."
          runbook: "Run rota health, and start the nodes that it names. If it shows a leader, mend the scrape of that node."

      - alert: RotaNodeLost
        expr: max by (job, node) (rota_node_status{status=~"suspect|down"}) > 0
        for: 2m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The leader has no contact with node {{ $labels.node }}."
          runbook: "Run rota doctor on its machine. If that is gone for good: rota node remove NAME."

      - alert: RotaNodeFaulty
        expr: max by (job, node) (rota_node_starts_failing) > 0
        for: 2m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} cannot start work."
          runbook: "rota nodes NAME shows the reason. Mend its machine, and a probe brings it back."

      - alert: RotaClockOff
        expr: abs(rota_clock_offset_seconds) > 0.5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} from cluster time."
          runbook: "Run rota clock. If one node is off, mend its time synchronisation. If all are: rota clock set."

      - alert: RotaDiskNearlyFull
        expr: rota_disk_used_ratio > 0.85 or rota_disk_inodes_used_ratio > 0.85 or rota_output_cut == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full. The node stops when it is full."
          runbook: "Look at df and df -i of its data dir, and of the folder output in it. Make room, or lower output_max_size."

      - alert: RotaBackupTooOld
        expr: time() - rota_backup_last_success_timestamp_seconds > 2 * rota_backup_interval_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has no backup of the last two intervals."
          runbook: "Run rota health for the error, and mend the folder of the backup block. The node tries again by itself."

      # Notify blocks have no name, so the second part has no label of a receiver.
      - alert: RotaReceiverFailing
        expr: |
          max by (job, namespace, receiver) (rota_receiver_failing) > 0
            or
          max by (job) (rota_notify_block_notifications_failing) > 0
        for: 5m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Notifications do not reach {{ or $labels.receiver \"the target of a notify block\" }}."
          runbook: "Run rota health for the error, and mend the service or its address. What waits is then sent."

  # With many jobs a series stands for a group, and has no label rota_job.
  - name: rota-jobs
    rules:
      - alert: RotaJobNoSuccess
        expr: max by (job, namespace, group, rota_job) (rota_job_success_overdue_seconds) > 5 * 60
        keep_firing_for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.rota_job \"A job\" }} in {{ $labels.namespace }} has had no success for two periods."
          runbook: "Run rota why JOB and rota logs JOB. For a group, rota health and rota top name the jobs."

      # The counter has the misses that a later start has cleared between two scrapes.
      - alert: RotaJobMissed
        expr: |
          max by (job, namespace, group, rota_job) (rota_job_missed) > 0
            or
          sum by (job, namespace, group, rota_job) (increase(rota_job_fires_total{reason="missed"}[10m])) > 0
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.rota_job \"A job\" }} in {{ $labels.namespace }} has missed a fire time."
          runbook: "Run rota why JOB for the cause, and rota heal to run what was missed. For a group, rota account names the jobs."

      - alert: RotaJobSlow
        expr: max by (job, namespace, group, rota_job) (rota_job_runs_slow) > 0
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.rota_job \"A job\" }} in {{ $labels.namespace }} runs for longer than its expected_duration."
          runbook: "Run rota top and rota logs JOB. If it hangs: rota cancel. If it needs the time, raise expected_duration."
