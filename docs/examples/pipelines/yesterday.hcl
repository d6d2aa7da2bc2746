# Load yesterday's partition every morning in Tokyo. The day is computed from
# run.time, so a late run, a retry and a backfill all load the right day.
#
#   rota run load-orders --time 2026-03-01
job "load-orders" {
  timezone = "Asia/Tokyo"
  schedule { cron = "30 7 * * *" }

  task "load" {
    driver  = "shell"
    env     = { DAY = formatdate("YYYY-MM-DD", dateadd(run.time, -1, "day")) }
    command = "sleep 1; echo \"loaded orders/day=$DAY\""
  }
}
