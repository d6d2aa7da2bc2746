# Load the rows that have changed since the last success every night, and all rows on Sunday.
#
#   rota backfill sync-customers --from 2026-03-06T00:00:00Z --to 2026-03-10T00:00:00Z
job "sync-customers" {
  param "mode" {
    default = "incremental"
    one_of  = ["incremental", "full"]
  }

  schedule { cron = "0 2 * * *" }

  schedule {
    cron   = "0 2 * * SUN"
    params = { mode = "full" }
  }

  task "load" {
    driver  = "shell"
    command = "sleep 1; echo loaded from $SINCE to $ROTA_RUN_TIME"
    env = {
      SINCE = params.mode == "full" || run.last_success == "" ? "1970-01-01" : formatdate("YYYY-MM-DD hh:mm:ss", run.last_success)
    }
  }
}
