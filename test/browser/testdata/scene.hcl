# A small company's jobs: something of every state that the page shows.

pool "warehouse" { limit = 4 }
pool "mail" { limit = 10 }

job "heartbeat" {
  description = "tell the monitoring that we are alive"
  labels      = { team = "ops" }
  schedule {
    every   = "2s"
    misfire = "skip"
  }
  task "ping" { command = "/bin/true" }
}

job "reindex" {
  description = "rebuild the search index; slower than its schedule"
  labels      = { team = "web" }
  schedule { every = "3s" }
  task "rebuild" {
    driver  = "shell"
    command = "echo rebuilding; sleep 4; echo done"
    pools   = { warehouse = 3 }
  }
}

job "backup" {
  description = "dump the database and copy it off site"
  labels      = { team = "ops" }
  schedule {
    cron           = "30 2 * * *"
    timezone       = "Europe/Berlin"
    start_deadline = "3h"
    blackout {
      cron     = "0 0 * * SUN"
      duration = "6h"
    }
  }
  task "dump" { command = "/bin/true" }
}

job "train" {
  description = "needs a machine that the cluster does not have"
  labels      = { team = "data" }
  schedule {
    every          = "5s"
    start_deadline = "1s"
  }
  constraint {
    attribute = "label.gpu"
    value     = "yes"
  }
  task "fit" { command = "/bin/true" }
}

job "daily-report" {
  namespace   = "data"
  description = "extract, build the report, publish it"
  labels      = { team = "data" }
  schedule {
    cron     = "0 6 * * *"
    timezone = "Asia/Shanghai"
  }
  param "day" {
    default     = "yesterday"
    description = "the day to report on"
  }
  task "orders" {
    driver  = "shell"
    command = "echo reading the orders of $ROTA_PARAM_DAY; sleep 0.3"
  }
  task "customers" {
    driver  = "shell"
    command = "echo reading customers"
  }
  task "crunch" {
    depends_on = ["orders", "customers"]
    driver     = "shell"
    command    = <<-EOT
      for i in $(seq 1 40); do printf '\033[32mok\033[0m   batch %d of shard %d: 2,500 rows\n' $i $ROTA_SHARD_INDEX; done
      sleep 0.2
      if [ $ROTA_SHARD_INDEX = 1 ]; then printf '\033[1;31merror\033[0m: column "price" is missing in batch 41\n' >&2; exit 3; fi
    EOT
    shards { count = 2 }
    retry {
      attempts = 2
      backoff  = "100ms"
    }
  }
  task "publish" {
    depends_on = ["crunch"]
    command    = "/bin/true"
  }
  task "alarm" {
    depends_on = ["orders", "publish"]
    run_if     = "any_failed"
    command    = "/bin/true"
  }
}

job "账单汇总" {
  namespace   = "data"
  description = "每小时汇总账单"
  labels      = { team = "data" }
  schedule {
    cron     = "15 * * * *"
    timezone = "Asia/Shanghai"
  }
  task "汇总" { command = "/bin/true" }
}

job "newsletter" {
  namespace = "web"
  labels    = { team = "web" }
  schedule {
    cron     = "*/20 * * * *"
    timezone = "America/New_York"
  }
  task "send" {
    command = "/bin/true"
    pool    = "mail"
  }
}
