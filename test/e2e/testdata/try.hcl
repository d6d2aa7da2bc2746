# The jobs of try_test.go. They use every feature that "rota try" turns off or replaces.
variable "greeting" { default = "hello" }

namespace "default" {
  defaults { user = "no-such-user" }
}

pool "declared" { limit = 1 }

job "release" {
  paused        = true
  after         = ["absent"]
  after_when    = "any"
  region        = "mars"
  region_policy = "require"
  workspace     = true
  param "stage" { default = "test" }
  schedule {
    cron     = "* * * * *"
    timezone = "Asia/Tokyo"
    only_on  = "absent.workdays"
    params   = { stage = "live" }
  }
  constraint {
    attribute = "name"
    value     = "absent"
  }
  notify "job" {
    on  = ["success"]
    job = "absent"
  }

  task "greet" {
    driver      = "shell"
    command     = "echo \"${var.greeting} $ROTA_PARAM_STAGE $ROTA_RUN_TIME $PASSWORD, $${#PASSWORD} characters\""
    env         = { PASSWORD = secret("db-password") }
    pools       = { declared = 1, absent = 1 }
    weight      = 500
    memory      = "256MiB"
    private_tmp = true
  }
  task "environment" {
    driver  = "shell"
    command = "! grep -a -e ROTA_SECRET -e ROTA_ADDR -e ROTA_TOKEN /proc/self/environ /proc/$PPID/environ"
  }
  task "confirm" {
    driver  = "approval"
    timeout = "1h"
  }
  task "hosts" {
    driver = "http"
    url    = "http://127.0.0.1:1/hosts"
    retry {
      attempts = 3
      backoff  = "1h"
    }
  }
  task "qa" {
    depends_on = ["confirm", "hosts"]
    driver     = "job"
    job        = "suite"
    params     = { host = jsondecode(tasks.hosts.body)[0] }
    retry {
      attempts = 2
      backoff  = "1h"
    }
  }
  task "deploy" {
    depends_on = ["qa"]
    when       = params.stage == "live"
    command    = "echo"
    args       = ["deploying", shard.item, tasks.qa.output]
    shards { items_from = "hosts" }
  }
  task "verify" {
    depends_on = ["deploy"]
    run_if     = "all_success"
    driver     = "job"
    job        = "suite"
    params     = { host = "deployed-${shard.item}" }
    shards {
      items_from   = "hosts"
      max_failures = 0
      max_parallel = 1
    }
  }
  task "rollback" {
    depends_on = ["deploy"]
    run_if     = "any_failed"
    command    = "echo"
    args       = ["rolling", "back"]
  }
}

job "suite" {
  output_from = "test"
  overlap     = "forbid"
  overlap_by  = ["host"]
  param "host" { default = "none" }
  trigger "repeat" { delay = "10m" }
  task "test" {
    command = "echo"
    args    = ["tested-${params.host}"]
  }
}
