# The jobs of "rota dev --demo": the background work of an online shop. They only print and sleep.
# Their schedules are much faster than real ones, so that the timeline fills within two minutes.

defaults {
  overlap = "forbid"
}

pool "warehouse" {
  limit = 3
}

job "sales-report" {
  description = "Load yesterday's sales, sum them up for each region, and publish the report."
  labels      = { team = "data" }
  schedule { cron = "*/30 * * * * *" }

  task "orders" {
    driver  = "shell"
    env     = { DAY = formatdate("YYYY-MM-DD", dateadd(run.time, -1, "day")) }
    command = "echo \"reading the orders of $DAY\" >&2; sleep 3; echo 18204"
  }

  task "refunds" {
    driver  = "shell"
    command = "echo 'reading the refunds' >&2; sleep 2; echo 311"
  }

  task "summarize" {
    depends_on = ["orders", "refunds"]
    driver     = "shell"
    pool       = "warehouse"
    env        = { REGION = shard.item }
    shards { items = ["americas", "asia", "europe", "oceania"] }
    command = <<-EOT
      for percent in 25 50 75 100; do
        sleep 1
        echo "::progress $percent $REGION" >&2
        echo "$REGION: summed up $percent% of the rows"
      done
    EOT
  }

  task "publish" {
    depends_on = ["summarize"]
    command    = "echo"
    args       = ["published a report of ${tasks.orders.output} orders and ${tasks.refunds.output} refunds"]
  }
}

job "refresh-dashboards" {
  description = "Runs after each successful sales report."
  labels      = { team = "data" }
  after       = ["sales-report"]

  task "refresh" {
    driver  = "shell"
    command = "sleep 4; echo 'refreshed 12 dashboards'"
  }
}

job "charge-subscriptions" {
  description = "The first attempt always fails, and the retry succeeds."
  labels      = { team = "billing" }
  schedule { cron = "5/20 * * * * *" }

  task "charge" {
    driver = "shell"
    retry { attempts = 3 }
    command = <<-EOT
      sleep 2
      if [ "$ROTA_ATTEMPT" = 1 ]; then
        echo 'the payment provider responded with 503 Service Unavailable' >&2
        exit 1
      fi
      echo 'charged 87 subscriptions'
    EOT
  }
}

job "import-invoices" {
  description = "Fails once a minute. Ask for the cause with: rota why import-invoices"
  labels      = { team = "billing" }
  schedule { cron = "10/20 * * * * *" }

  task "import" {
    driver  = "shell"
    env     = { SECOND = formatdate("ss", run.time) }
    command = <<-EOT
      echo 'reading invoices.csv'
      sleep 4
      if [ "$SECOND" = 30 ]; then
        echo 'invoices.csv, line 212: the column "amount" is empty' >&2
        exit 3
      fi
      echo 'imported 640 invoices'
    EOT
  }
}

job "reindex-search" {
  description = "Takes longer than its interval, so every other scheduled time is skipped."
  labels      = { team = "shop" }
  schedule { every = "12s" }

  task "index" {
    driver  = "shell"
    command = "echo 'indexing 52,000 products'; sleep 17; echo done"
  }
}

job "send-emails" {
  description = "Send the emails that are waiting in the outbox."
  labels      = { team = "shop" }
  schedule { every = "5s" }

  task "send" {
    driver  = "shell"
    command = "sleep 1; echo \"sent 23 emails from $ROTA_NODE\""
  }
}

job "rotate-logs" {
  description = "Runs once on every node."
  labels      = { team = "ops" }
  schedule { cron = "7/15 * * * * *" }

  task "rotate" {
    driver  = "shell"
    command = "sleep 2; echo \"compressed 9 files on $ROTA_NODE\""
    shards { per_node = true }
  }
}

job "backup-database" {
  description       = "Dump the database, and upload the dump."
  labels            = { team = "ops" }
  expected_duration = "30s"
  schedule { cron = "15 * * * * *" }

  task "dump" {
    driver  = "shell"
    command = "echo 'dumping 41 tables'; sleep 11"
    timeout = "1m"
  }

  task "upload" {
    depends_on = ["dump"]
    driver     = "shell"
    command    = "sleep 6; echo 'uploaded 2.4 GiB'"
  }
}

job "renew-certificates" {
  description = "Runs every night, in the time zone of the office."
  labels      = { team = "ops" }
  schedule {
    cron     = "30 3 * * *"
    timezone = "Europe/Berlin"
  }

  task "renew" {
    command = "echo"
    args    = ["no certificate expires within 30 days"]
  }
}

job "deploy" {
  description = "Waits for an approval. Start it with: rota run deploy"
  labels      = { team = "shop" }
  param "version" { default = "1.4.2" }

  task "staging" {
    command = "echo"
    args    = ["deployed ${params.version} to staging"]
  }

  task "confirm" {
    depends_on = ["staging"]
    driver     = "approval"
    message    = "Deploy ${params.version} to production?"
    timeout    = "4h"
  }

  task "production" {
    depends_on = ["confirm"]
    command    = "echo"
    args       = ["deployed ${params.version} to production"]
  }
}
