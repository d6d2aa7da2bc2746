# promtool test rules rules_test.yml
# Each alert is silent just before its delay ends, then fires, and then resolves. Samples are a minute apart.
rule_files:
  - rules.yml
evaluation_interval: 15s

tests:
  - name: no leader, but not during an election, nor for another cluster
    interval: 1m
    input_series:
      - { series: 'up{job="rota", instance="a"}', values: 1x20 }
      - { series: 'up{job="rota-lab", instance="z"}', values: 1x20 }
      - { series: 'up{job="other", instance="y"}', values: 1x20 }
      - { series: 'rota_leader{job="rota", instance="a"}', values: 1 1 0 0 0 0 0 0 1x12 }
      - { series: 'rota_leader{job="rota", instance="b"}', values: 0 0 0 1 1 stale }
      - { series: 'rota_leader{job="rota-lab", instance="z"}', values: 1x20 }
    promql_expr_test:
      - { eval_time: 5m45s, expr: &ever 'max_over_time(ALERTS{alertstate="firing"}[1d])' }
      - { eval_time: 8m, expr: &firing 'ALERTS{alertstate="firing"}' }
    alert_rule_test:
      - eval_time: 6m
        alertname: RotaNoLeader
        exp_alerts:
          - exp_labels: { job: rota, severity: critical }
            exp_annotations:
              summary: Prometheus finds no leader in rota. No job starts without a leader.
              runbook: Run rota health, and start the nodes that it names. If it shows a leader, fix the scrape of that server.

  - name: no leader, since all nodes are down
    interval: 1m
    input_series:
      - { series: 'up{job="rota", instance="a"}', values: 0x5 }
    promql_expr_test:
      - { eval_time: 45s, expr: *ever }
      - eval_time: 1m
        expr: &names 'count by (alertname) (ALERTS{alertstate="firing"})'
        exp_samples: [{ labels: '{alertname="RotaNoLeader"}', value: 1 }]

  - name: node lost, through a change of its status and of the leader
    interval: 1m
    input_series:
      - { series: 'rota_node_status{job="rota", instance="a", node="n3", status="suspect"}', values: _ 1 stale }
      - { series: 'rota_node_status{job="rota", instance="a", node="n3", status="down"}', values: _ _ 1 1 1 stale }
      - { series: 'rota_node_status{job="rota", instance="b", node="n3", status="down"}', values: _x6 1 1 stale }
      - { series: 'rota_node_status{job="rota", instance="a", node="n4", status="maintenance"}', values: 1x10 }
    promql_expr_test:
      - { eval_time: 2m45s, expr: *ever }
      - { eval_time: 6m, expr: *names, exp_samples: [{ labels: '{alertname="RotaNodeLost"}', value: 1 }] }
      - { eval_time: 9m, expr: *firing }
    alert_rule_test:
      - eval_time: 3m
        alertname: RotaNodeLost
        exp_alerts:
          - exp_labels: { job: rota, node: n3, severity: warning }
            exp_annotations:
              summary: The leader has no contact with node n3.
              runbook: "Run rota doctor on its machine. If the machine is permanently gone, run rota node remove NAME."

  - name: node faulty, through a change of the leader
    interval: 1m
    input_series:
      - { series: 'rota_node_starts_failing{job="rota", instance="a", node="n3"}', values: 0 1 1 stale }
      - { series: 'rota_node_starts_failing{job="rota", instance="b", node="n3"}', values: _x3 1 1 0x5 }
      - { series: 'rota_node_starts_failing{job="rota", instance="b", node="n4"}', values: 0 1 0x8 }
    promql_expr_test:
      - { eval_time: 2m45s, expr: *ever }
      - { eval_time: 9m, expr: *firing }
    alert_rule_test:
      - eval_time: 4m
        alertname: RotaNodeFaulty
        exp_alerts:
          - exp_labels: { job: rota, node: n3, severity: warning }
            exp_annotations:
              summary: Node n3 cannot start work.
              runbook: "rota nodes NAME shows the reason. Fix the machine, and the node returns to service by itself."

  - name: clock
    interval: 1m
    input_series:
      - { series: 'rota_clock_offset_seconds{job="rota", instance="a"}', values: 0 -2x6 0 }
      - { series: 'rota_clock_offset_seconds{job="rota", instance="b"}', values: 0.5x10 }
    promql_expr_test:
      - { eval_time: 5m45s, expr: *ever }
      - { eval_time: 9m, expr: *firing }
    alert_rule_test:
      - eval_time: 6m
        alertname: RotaClockOff
        exp_alerts:
          - exp_labels: { job: rota, instance: a, severity: warning }
            exp_annotations:
              summary: The clock of a is 2s from cluster time.
              runbook: &clock "Run rota clock. If one clock is wrong, fix its time synchronization. If all differ, run rota clock set."

  - name: disk, by bytes, by inodes, and of the output
    interval: 1m
    input_series:
      - { series: 'rota_disk_used_ratio{job="rota", instance="a"}', values: 0.85 0.86x6 0.5 }
      - { series: 'rota_disk_inodes_used_ratio{job="rota", instance="b"}', values: 0.85 0.86x6 0.5 }
      - { series: 'rota_output_cut{job="rota", instance="c"}', values: 0 1x6 0 }
    promql_expr_test:
      - { eval_time: 5m45s, expr: *ever }
      - { eval_time: 6m, expr: *names, exp_samples: [{ labels: '{alertname="RotaDiskNearlyFull"}', value: 3 }] }
      - { eval_time: 9m, expr: *firing }

  - name: the disk and the clock of workers, through a change of the leader
    interval: 1m
    input_series:
      - { series: 'rota_worker_problems_alerting{job="rota", instance="a", node="w1", kind="disk_full"}', values: _ 1x5 stale }
      - { series: 'rota_worker_problems_alerting{job="rota", instance="b", node="w1", kind="disk_full"}', values: _x7 1 1 stale }
      - { series: 'rota_worker_problems_alerting{job="rota", instance="a", node="w2", kind="clock_off"}', values: _ 1x7 stale }
      - { series: 'rota_problems_alerting{job="rota", instance="a", kind="disk_full"}', values: _ 1x7 stale }
      - { series: 'rota_problems_alerting{job="rota", instance="a", kind="clock_off"}', values: _ 1x7 stale }
    promql_expr_test:
      - { eval_time: 5m45s, expr: *ever }
      - eval_time: 8m
        expr: *names
        exp_samples: [{ labels: '{alertname="RotaDiskNearlyFull"}', value: 1 }, { labels: '{alertname="RotaClockOff"}', value: 1 }]
      - { eval_time: 10m, expr: *firing }
    alert_rule_test:
      - eval_time: 6m
        alertname: RotaDiskNearlyFull
        exp_alerts:
          - exp_labels: { job: rota, node: w1, severity: warning }
            exp_annotations:
              summary: The disk of w1 is nearly full. The node stops when it is full.
              runbook: "Run df and df -i on its data directory and on the subdirectory output. Free some space, or lower output_max_size."
      - eval_time: 6m
        alertname: RotaClockOff
        exp_alerts:
          - exp_labels: { job: rota, node: w2, severity: warning }
            exp_annotations:
              summary: The clock of w2 is out of sync.
              runbook: *clock

  - name: backup, every ten minutes and last at the first
    interval: 1m
    input_series:
      - { series: 'rota_backup_interval_seconds{job="rota", instance="a"}', values: 600x40 }
      - { series: 'rota_backup_last_success_timestamp_seconds{job="rota", instance="a"}', values: 0 60x28 1800x10 }
    promql_expr_test:
      - { eval_time: 26m, expr: *ever }
      - { eval_time: 26m15s, expr: *names, exp_samples: [{ labels: '{alertname="RotaBackupTooOld"}', value: 1 }] }
      - { eval_time: 30m, expr: *firing }

  - name: receiver
    interval: 1m
    input_series:
      - { series: 'rota_receiver_failing{job="rota", instance="a", namespace="web", receiver="ops", kind="slack"}', values: 0 1x6 0x3 }
      - { series: 'rota_notify_block_notifications_failing{job="rota", instance="a"}', values: 0x10 }
    promql_expr_test:
      - { eval_time: 5m45s, expr: *ever }
      - { eval_time: 9m, expr: *firing }
    alert_rule_test:
      - eval_time: 6m
        alertname: RotaReceiverFailing
        exp_alerts:
          - exp_labels: { job: rota, namespace: web, receiver: ops, severity: warning }
            exp_annotations:
              summary: Notifications do not reach ops.
              runbook: &receiver Run rota health for the error, and fix the service or its address. Pending notifications are then sent.

  - name: notify block
    interval: 1m
    input_series:
      - { series: 'rota_notify_block_notifications_failing{job="rota", instance="a"}', values: 0 1x6 0x3 }
    promql_expr_test:
      - { eval_time: 5m45s, expr: *ever }
      - { eval_time: 9m, expr: *firing }
    alert_rule_test:
      - eval_time: 6m
        alertname: RotaReceiverFailing
        exp_alerts:
          - exp_labels: { job: rota, severity: warning }
            exp_annotations:
              summary: Notifications do not reach the target of a notify block.
              runbook: *receiver

  - name: no success, of a job and of a group
    interval: 1m
    input_series:
      - { series: 'rota_job_success_overdue_seconds{job="rota", instance="a", namespace="web", rota_job="report"}', values: 0+60x7 0x3 }
      - { series: 'rota_job_success_overdue_seconds{job="rota-big", instance="z", namespace="web", group="shop"}', values: 0+60x7 0x3 }
    promql_expr_test:
      - { eval_time: 5m45s, expr: *ever }
      - { eval_time: 9m, expr: *firing }
    alert_rule_test:
      - eval_time: 6m
        alertname: RotaJobNoSuccess
        exp_alerts:
          - exp_labels: { job: rota, namespace: web, rota_job: report, severity: critical }
            exp_annotations:
              summary: report in web has had no success for two periods.
              runbook: &success Run rota why JOB and rota logs JOB. For a group, rota health and rota top name the jobs.
          - exp_labels: { job: rota-big, namespace: web, group: shop, severity: critical }
            exp_annotations:
              summary: A job in web has had no success for two periods.
              runbook: *success

  - name: failing despite recent successes, but not briefly, nor while silenced
    interval: 1m
    input_series:
      - { series: 'rota_job_failing{job="rota", instance="a", namespace="web", rota_job="backup"}', values: 0 1x5 0x3 }
      - { series: 'rota_job_success_overdue_seconds{job="rota", instance="a", namespace="web", rota_job="backup"}', values: 0x10 }
      - { series: 'rota_job_failing{job="rota", instance="a", namespace="web", rota_job="flaky"}', values: 0 1 0x8 }
      - { series: 'rota_problems_alerting{job="rota", instance="a", namespace="web", kind="job_failing"}', values: _ 2 1x4 stale }
      - { series: 'rota_job_failing{job="rota", instance="a", namespace="lab", rota_job="known"}', values: 1x10 }
      - { series: 'rota_problems_alerting{job="rota", instance="a", namespace="lab", kind="job_failing"}', values: 0x10 }
    promql_expr_test:
      - { eval_time: 2m45s, expr: *ever }
      - { eval_time: 6m, expr: *names, exp_samples: &failing [{ labels: '{alertname="RotaJobFailing"}', value: 1 }] }
      - { eval_time: 9m, expr: *firing }
    alert_rule_test:
      - eval_time: 3m
        alertname: RotaJobFailing
        exp_alerts:
          - exp_labels: { job: rota, namespace: web, rota_job: backup, severity: warning }
            exp_annotations:
              summary: backup in web is failing.
              runbook: Run rota why JOB and rota logs JOB. For a group, rota health names the jobs.

  - name: failing, until it has had no success for two periods
    interval: 1m
    input_series:
      - { series: 'rota_job_failing{job="rota", instance="a", namespace="web", rota_job="report"}', values: 1x10 }
      - { series: 'rota_job_success_overdue_seconds{job="rota", instance="a", namespace="web", rota_job="report"}', values: 0+60x10 }
      - { series: 'rota_problems_alerting{job="rota", instance="a", namespace="web", kind="job_failing"}', values: 1x10 }
    promql_expr_test:
      - { eval_time: 5m, expr: *names, exp_samples: *failing }
      - { eval_time: 10m, expr: *names, exp_samples: [{ labels: '{alertname="RotaJobNoSuccess"}', value: 1 }] }

  - name: missed, until the job succeeds again
    interval: 1m
    input_series:
      - { series: 'rota_job_missed{job="rota", instance="a", namespace="web", rota_job="report"}', values: 0 0 1x27 0x3 }
    promql_expr_test:
      - { eval_time: 1m45s, expr: *ever }
      - { eval_time: 2m, expr: *names, exp_samples: &missed [{ labels: '{alertname="RotaJobMissed"}', value: 1 }] }
      - { eval_time: 29m, expr: *names, exp_samples: *missed }
      - { eval_time: 31m, expr: *firing }

  - name: missed between two scrapes, in a group, but not by a restart or a replaced run
    interval: 1m
    input_series:
      - { series: 'rota_job_missed_times_total{job="rota", instance="a", namespace="web"}', values: 7 7 stale 0x20 }
      - { series: 'rota_job_missed_times_total{job="rota", instance="b", namespace="web"}', values: 0x4 1x20 }
      - { series: 'rota_job_fires_total{job="rota", instance="b", namespace="web", reason="overlap"}', values: 0+1x25 }
    promql_expr_test:
      - { eval_time: 4m45s, expr: *ever }
      - { eval_time: 5m, expr: *names, exp_samples: *missed }
      - { eval_time: 15m30s, expr: *firing }

  - name: slow, a job and a group
    interval: 1m
    input_series:
      - { series: 'rota_job_runs_slow{job="rota", instance="a", namespace="web", rota_job="report"}', values: 0 0 1 1 0x3 }
      - { series: 'rota_job_runs_slow{job="rota-big", instance="z", namespace="web"}', values: 0 0 3 1 0x3 }
    promql_expr_test:
      - { eval_time: 1m45s, expr: *ever }
      - { eval_time: 2m, expr: *names, exp_samples: [{ labels: '{alertname="RotaJobSlow"}', value: 2 }] }
      - { eval_time: 5m, expr: *firing }

  - name: a problem across a change of leader, but none that is intended
    interval: 1m
    input_series:
      - { series: 'rota_problems_alerting{job="rota", instance="a", namespace="web", kind="no_secret"}', values: 0 1x3 stale }
      - { series: 'rota_problems_alerting{job="rota", instance="b", namespace="web", kind="no_secret"}', values: _x5 1 1 0x3 }
      - { series: 'rota_problems_alerting{job="rota", instance="a", namespace="web", kind="approval"}', values: 0x10 }
    promql_expr_test:
      - { eval_time: 2m45s, expr: *ever }
      - { eval_time: 3m, expr: *names, exp_samples: &problem [{ labels: '{alertname="RotaProblem"}', value: 1 }] }
      - { eval_time: 6m, expr: *names, exp_samples: *problem }
      - { eval_time: 9m, expr: *firing }

  - name: a server that stays behind after its start
    interval: 1m
    input_series:
      - { series: 'rota_problems_alerting{job="rota", instance="b", kind="node_behind"}', values: _ 1x4 stale }
      - { series: 'rota_problems_alerting{job="rota", instance="c", kind="node_behind"}', values: _ 1 stale }
    promql_expr_test:
      - { eval_time: 2m45s, expr: *ever }
      - { eval_time: 8m, expr: *firing }
    alert_rule_test:
      - eval_time: 3m
        alertname: RotaProblem
        exp_alerts:
          - exp_labels: { job: rota, instance: b, kind: node_behind, severity: warning }
            exp_annotations:
              summary: rota has found a problem of the kind node_behind in b.
              runbook: Run rota health for its subject, its cause and a fix. If the alert names a server, pass its address with --addr.
