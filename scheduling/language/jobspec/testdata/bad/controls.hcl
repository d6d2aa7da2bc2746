job "a" {
  overlap_by = ["mode", "custmer"]
  param "customer" { default = "all" }
  param "mode" {
    default = "quick"
    one_of  = ["quick", "full"]
  }
  schedule {
    cron   = "@weekly"
    params = { mode = "ful" }
  }
  schedule {
    cron   = "@daily"
    params = { mod = "full" }
  }
  trigger "repeat" {}
  task "each" {
    driver = "job"
    job    = "b"
    params = { host = node.name }
    shards { count = 2 }
  }
}

job "b" {
  overlap_by = ["host"]
  param "host" {}
  task "roll" {
    command = "/bin/true"
    shards {
      count        = 2
      max_failures = -1
    }
  }
}
