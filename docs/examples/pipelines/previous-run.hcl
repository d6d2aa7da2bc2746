# Each day's balance builds on that of the day before. Days may be extracted in
# parallel, but a run updates the balance only after yesterday's run has done so.
# The first day does not wait, because its yesterday is before not_before.
#
#   rota backfill running-balance --from 2026-03-01T00:00:00Z --to 2026-03-04T00:00:00Z --parallel 3
job "running-balance" {
  overlap = "allow"
  schedule {
    cron       = "0 3 * * *"
    not_before = "2026-03-01T00:00:00Z"
  }

  task "extract" {
    command = "sleep"
    args    = [1]
  }

  task "yesterday" {
    driver  = "wait"
    job     = "running-balance"
    task    = "update"
    time    = dateadd(run.time, -1, "day")
    timeout = "12h"
  }

  task "update" {
    depends_on = ["extract", "yesterday"]
    command    = "echo"
    args       = ["updated the balance of", formatdate("YYYY-MM-DD", run.time)]
  }
}
