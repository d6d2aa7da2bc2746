# Two maintenance jobs. jitter delays each job by its own fixed amount, so that
# jobs with the same schedule do not start together.
job "clean-tmp" {
  description = "remove files that have not been read for a week"

  schedule {
    cron           = "@daily"
    jitter         = "30m"
    misfire        = "skip"
    start_deadline = "10m"
  }

  task "find" {
    command = "find"
    args    = ["/var/tmp", "-xdev", "-type", "f", "-atime", "+7", "-print", "-delete"]
    timeout = "15m"
  }
}

job "rotate-keys" {
  description = "on the first day of each month"

  schedule {
    cron = "@monthly"
  }

  task "rotate" {
    command    = "/usr/local/bin/rotate-keys"
    kill_grace = "30s"
    timeout    = "5m"
  }
}
