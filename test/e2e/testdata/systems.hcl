job "least-loaded" {
  placement = "least_loaded"
  task "t" { command = "/bin/true" }
}

job "backup" {
  schedule { cron = "0 2 * * *" }
  task "t" { command = "/bin/true" }
}

job "report" {
  schedule { cron = "0 6 * * SUN" }
  task "t" { command = "/bin/true" }
}

job "near-data" {
  region = "us"
  task "t" {
    command = "/bin/echo"
    args    = ["${node.name}"]
  }
}

job "near-lost-data" {
  region = "cn"
  task "t" { command = "/bin/true" }
}

job "five" {
  task "crunch" {
    driver  = "shell"
    command = "echo \"$ROTA_SHARD_ITEMS\" | tr , '\\n' | wc -l"
    shards {
      count         = 5
      items_command = "seq 10000"
    }
  }
}

job "nothing" {
  task "items" {
    command = "/bin/false"
    shards { items = [] }
  }
  task "range" {
    command = "/bin/false"
    shards { range = [0, 0] }
  }
}

job "each" {
  task "t" {
    command = "/bin/true"
    shards {
      per_node     = true
      absent_nodes = "skip"
    }
  }
}

job "some-fail" {
  task "t" {
    driver  = "shell"
    env     = { FLAG = "/nonexistent" }
    command = "case $ROTA_SHARD_ITEM in *7) [ -e \"$FLAG\" ] || exit 3;; esac"
    shards { items = [for n in range(1, 31) : "c${n}"] }
  }
}

job "diamond" {
  task "b" { command = "/bin/true" }
  task "c" { command = "/bin/true" }
  task "d" {
    depends_on = ["b", "c"]
    command    = "/bin/echo"
    args       = ["from-d"]
    notify "job" {
      on     = ["success"]
      job    = "called"
      params = { word = "${tasks.d.output}" }
    }
  }
}

job "called" {
  param "word" { required = true }
  task "t" {
    command = "/bin/echo"
    args    = ["got", "${params.word}"]
  }
}

job "daily" {
  after          = ["diamond", "backup"]
  after_when     = "same_day"
  after_timezone = "UTC"
  task "t" {
    command = "/bin/echo"
    args    = ["day", "${run.upstream_day}"]
  }
}

job "stuck" {
  task "first" {
    driver = "noop"
    constraint {
      attribute = "label.gpu"
      value     = "yes"
    }
  }
  task "second" {
    driver     = "noop"
    depends_on = ["first"]
  }
}
