# Alerts for rota, for Prometheus 2.42 or later. Prometheus sets the label "job", which names the cluster.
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
          summary: "Prometheus finds no leader in {{ $labels.job }}. No job starts without a leader."
          runbook: "Run rota health, and start the nodes that it names. If it shows a leader, fix the scrape of that server."

      - alert: RotaNodeLost
        expr: max by (job, node) (rota_node_status{status=~"suspect|down"}) > 0
        for: 2m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The leader has no contact with node {{ $labels.node }}."
          runbook: "Run rota doctor on its machine. If the machine is permanently gone, run rota node remove NAME."

      - alert: RotaNodeFaulty
        expr: max by (job, node) (rota_node_starts_failing) > 0
        for: 2m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} cannot start work."
          runbook: "rota nodes NAME shows the reason. Fix the machine, and the node returns to service by itself."

      # Workers serve no metrics, so the leader reports their clocks and disks under the label node.
      - alert: RotaClockOff
        expr: |
          abs(rota_clock_offset_seconds) > 0.5
            or
          max by (job, node) (rota_worker_problems_alerting{kind="clock_off"}) > 0
        for: 5m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The clock of {{ or $labels.node $labels.instance }} is
            {{ if $labels.node }}out of sync{{ else }}{{ $value | humanizeDuration }} from cluster time{{ end }}.
          runbook: "Run rota clock. If one clock is wrong, fix its time synchronization. If all differ, run rota clock set."

      - alert: RotaDiskNearlyFull
        expr: |
          rota_disk_used_ratio > 0.85 or rota_disk_inodes_used_ratio > 0.85 or rota_output_cut == 1
            or
          max by (job, node) (rota_worker_problems_alerting{kind="disk_full"}) > 0
        for: 5m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ or $labels.node $labels.instance }} is nearly full. The node stops when it is full."
          runbook: "Run df and df -i on its data directory and on the subdirectory output. Free some space, or lower output_max_size."

      - alert: RotaBackupTooOld
        expr: time() - rota_backup_last_success_timestamp_seconds > 2 * rota_backup_interval_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has written no backup in the last two intervals."
          runbook: "Run rota health for the error, and fix the directory of the backup block. The node tries again by itself."

      # Notify blocks have no name, so the second part has no receiver label.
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
          runbook: "Run rota health for the error, and fix the service or its address. Pending notifications are then sent."

      # Every kind of problem fires this rule, except while a more specific alert is pending or firing. Two kinds concern
      # the server that reports them, so they keep the label instance.
      - alert: RotaProblem
        expr: |
          (
            max by (job, namespace, kind) (rota_problems_alerting{kind!~"no_leader|node_behind"})
              or
            max by (job, instance, kind) (rota_problems_alerting{kind=~"no_leader|node_behind"})
          ) > 0
          unless on (job, kind) (
            rota_problems_alerting{kind=~"no_leader|node_behind|node_lost|voter_lost"} and on (job) ALERTS{alertname="RotaNodeLost"}
            or rota_problems_alerting{kind="node_faulty"} and on (job) ALERTS{alertname="RotaNodeFaulty"}
            or rota_problems_alerting{kind="clock_off"} and on (job) ALERTS{alertname="RotaClockOff"}
            or rota_problems_alerting{kind="disk_full"} and on (job) ALERTS{alertname="RotaDiskNearlyFull"}
            or rota_problems_alerting{kind="backup"} and on (job) ALERTS{alertname="RotaBackupTooOld"}
            or rota_problems_alerting{kind=~"receiver_failing|notify_failing"} and on (job) ALERTS{alertname="RotaReceiverFailing"}
            or rota_problems_alerting{kind="job_failing"} and on (job) ALERTS{alertname=~"RotaJobFailing|RotaJobNoSuccess"}
            or rota_problems_alerting{kind="job_missed"} and on (job) ALERTS{alertname="RotaJobMissed"}
            or rota_problems_alerting{kind="run_slow"} and on (job) ALERTS{alertname="RotaJobSlow"}
            # Without a leader, the specific alerts lose their series, and this rule must not take their place.
            or rota_problems_alerting{kind=~"no_leader|receiver_failing|notify_failing|job_failing|job_missed|run_slow"}
              and on (job) ALERTS{alertname="RotaNoLeader"}
          )
        for: 2m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "rota has found a problem of the kind {{ $labels.kind }} in {{ or $labels.namespace $labels.instance \"the cluster\" }}."
          runbook: "Run rota health for its subject, its cause and a fix. If the alert names a server, pass its address with --addr."

  # With many jobs, a series covers a group of jobs and has no label rota_job.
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

      # This also covers a job that has recent successes, or no schedule. RotaJobNoSuccess takes over from it. The last
      # part leaves out a namespace whose failing jobs are all silenced.
      - alert: RotaJobFailing
        expr: |
          max by (job, namespace, group, rota_job) (rota_job_failing) > 0
            unless on (job, namespace, group, rota_job)
          ALERTS{alertname="RotaJobNoSuccess"}
            unless on (job, namespace)
          max by (job, namespace) (rota_problems_alerting{kind="job_failing"}) == 0
        for: 2m
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.rota_job \"A job\" }} in {{ $labels.namespace }} is failing."
          runbook: "Run rota why JOB and rota logs JOB. For a group, rota health names the jobs."

      # The counter also catches a miss that a later success cleared between two scrapes.
      - alert: RotaJobMissed
        expr: |
          max by (job, namespace, group, rota_job) (rota_job_missed) > 0
            or
          sum by (job, namespace, group, rota_job) (increase(rota_job_missed_times_total[10m])) > 0
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.rota_job \"A job\" }} in {{ $labels.namespace }} has missed a scheduled time."
          runbook: "Run rota why JOB for the cause, and rota heal --undone to make up the work. For a group, rota account names the jobs."

      - alert: RotaJobSlow
        expr: max by (job, namespace, group, rota_job) (rota_job_runs_slow) > 0
        keep_firing_for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.rota_job \"A job\" }} in {{ $labels.namespace }} runs for longer than its expected_duration."
          runbook: "Run rota top and rota logs JOB. If the run hangs, use rota cancel. If it needs the time, raise expected_duration."
