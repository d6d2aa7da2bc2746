# Job file features that the first release lacks, for the upgrade tests. As in
# everything.hcl, schedules are far in the future so that nothing changes by itself.

calendar "office" {
  country  = "DE-BY"
  holidays = ["12-24 Christmas Eve", "2150-08-03..2150-08-14 Summer break"]
  workdays = ["2150-01-10 Stocktaking"]
}

receiver "webhook" "ops" {
  url = secret("hook")
  on  = ["slow"]
}

namespace "team-b" {
  defaults {
    timezone = "Asia/Shanghai"
    retry { attempts = 3 }
  }
}

job "payroll" {
  labels = { team = "finance" }
  schedule {
    cron       = "0 9 25 * *"
    only_on    = "office.workdays"
    otherwise  = "previous"
    not_before = "2150-01-01T00:00:00Z"
  }
  task "pay" { driver = "noop" }
}

job "deploy" {
  namespace = "team-b"
  param "ref" { default = "main" }
  trigger "call" { params = ["ref"] }
  task "deploy" { driver = "noop" }
}

# Succeeds only if the node can still decrypt the secret.
job "unseal" {
  task "compare" {
    driver  = "shell"
    command = "test \"$DB\" = released-secret-value"
    env     = { DB = secret("db") }
  }
}
