# A nightly backup: it runs at 02:30 Berlin time, one run at a time. If the
# cluster is down then, it starts late, but no later than three hours.
job "backup" {
  description = "copy the database to the backup host"
  labels = {
    team     = "storage"
    critical = "yes"
  }

  schedule {
    cron           = "30 2 * * *"
    timezone       = "Europe/Berlin"
    overlap        = "forbid"
    misfire        = "last"
    start_deadline = "3h"
  }

  task "dump" {
    command = "/usr/local/bin/backup-database"
    args    = ["--to", "/var/backups/database"]
    dir     = "/var/backups"
    env = {
      PGHOST       = "db.internal"
      BACKUP_LEVEL = "full"
    }
    timeout      = "2h"
    kill_grace   = "1m"
    weight       = 20
    output_limit = 1048576
  }
}
