# Sum up each calendar day in New York. dateadd follows the local calendar, so
# the interval has 23 hours on the day when daylight saving time begins.
#
#   rota backfill daily-totals --from 2026-03-05T00:00:00-05:00 --to 2026-03-12T00:00:00-04:00 --parallel 4
locals {
  day_end   = datefloor(run.time, "day")
  day_start = dateadd(local.day_end, -1, "day")
}

job "daily-totals" {
  timezone = "America/New_York"
  overlap  = "allow"
  schedule { cron = "15 0 * * *" }

  task "sum" {
    driver = "shell"
    env = {
      DAY   = formatdate("YYYY-MM-DD", local.day_start)
      HOURS = (unixtime(local.day_end) - unixtime(local.day_start)) / 3600
    }
    command = "sleep 1; echo \"$DAY has $HOURS hours\""
  }
}
