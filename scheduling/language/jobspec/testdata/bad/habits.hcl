# One call reports the mistakes behind other mistakes too.
job "nomad" {
  periodic {
    cron             = "@daily"
    prohibit_overlap = true
  }
  group "g" {
    restart { delay = "15" }
    task "t" {
      driver = "raw_exec"
      env { DAY = "${NOMAD_META_day}" }
      config {
        command = "rm"
        args    = ["/tmp/*.log"]
      }
    }
  }
}

job "cron" {
  user = "root"
  task "t" { command = "dump | gzip > $(date +\%Y\%m).gz" }
}

job "actions" {
  task "a" { run = "echo a=b >> $GITHUB_OUTPUT" }
  task "b" {
    needs           = ["a"]
    timeout-minutes = 10
    run             = "echo ${{ needs.a.outputs.a }} ${timestamp()}"
  }
}

job "kubernetes" {
  task "t" { command = ["sh", "-c", "purge $(DB_NAME)"] }
}

job "dkron" {
  task "t" {
    executor        = "http"
    executor_config = { url = "http://127.0.0.1/", expectCode = "200" }
  }
}
