# Jobs for which something goes wrong, each at the same time.
variable "at" {}
variable "hook" {}

pool "db" { limit = 1 }

# It is started by hand, and takes the pool and all of n1.
job "hog" {
  constraint {
    attribute = "name"
    value     = "n1"
  }
  task "main" {
    command = "sleep"
    args    = ["300"]
    weight  = 100
    pool    = "db"
  }
}

job "no-room" {
  schedule {
    at             = [var.at]
    start_deadline = "2s"
  }
  constraint {
    attribute = "name"
    value     = "n1"
  }
  task "main" { command = "true" }
}

job "no-pool" {
  labels = { team = "data" }
  schedule {
    at             = [var.at]
    start_deadline = "2s"
  }
  task "main" {
    command = "true"
    pool    = "db"
  }
}

job "waits" {
  schedule { at = [var.at] }
  task "main" {
    command = "true"
    pool    = "db"
  }
}

job "second-waits" {
  schedule { at = [var.at] }
  task "first" { command = "true" }
  task "second" {
    command    = "true"
    depends_on = ["first"]
    pool       = "db"
  }
}

job "no-gpu" {
  schedule {
    at             = [var.at]
    start_deadline = "2s"
  }
  constraint {
    attribute = "label.gpu"
    value     = "yes"
  }
  task "main" { command = "true" }
}

job "no-region" {
  schedule { at = [var.at] }
  region        = "mars"
  region_policy = "require"
  task "main" { command = "true" }
}

job "too-heavy" {
  schedule { at = [var.at] }
  task "main" {
    command = "true"
    weight  = 500
  }
}

job "on-drained" {
  schedule { at = [var.at] }
  constraint {
    attribute = "name"
    value     = "n3"
  }
  task "main" { command = "true" }
}

job "dark" {
  schedule {
    at = [var.at]
    blackout {
      from = "2020-01-01T00:00:00Z"
      to   = "2100-01-01T00:00:00Z"
    }
  }
  task "main" { command = "true" }
}

job "paused" {
  schedule { at = [var.at] }
  task "main" { command = "true" }
}

job "frozen" {
  labels = { team = "web" }
  schedule { at = [var.at] }
  task "main" { command = "true" }
}

job "overlaps" {
  schedule { every = "2s" }
  task "main" {
    command = "sleep"
    args    = ["300"]
  }
}

job "fails" {
  schedule { at = [var.at] }
  task "main" {
    driver  = "shell"
    command = "printf 'no such \\033[31mtable\\n' >&2; exit 3"
  }
}

job "follows" {
  after = ["fails"]
  task "main" { command = "true" }
}

job "no-program" {
  schedule { at = [var.at] }
  task "main" { command = "/no/such/program" }
}

job "times-out" {
  schedule { at = [var.at] }
  task "main" {
    command = "sleep"
    args    = ["300"]
    timeout = "1s"
  }
}

job "retries" {
  schedule { at = [var.at] }
  task "main" {
    command = "false"
    retry {
      attempts = 2
      backoff  = "10m"
    }
  }
}

job "greedy" {
  schedule { at = [var.at] }
  task "main" {
    command = "tail"
    args    = ["/dev/zero"]
    memory  = "32MiB"
  }
}

job "slow" {
  schedule { at = [var.at] }
  expected_duration = "1s"
  task "main" {
    command = "sleep"
    args    = ["300"]
  }
}

job "unheard" {
  schedule { at = [var.at] }
  task "main" { command = "true" }
  notify "webhook" {
    on  = ["success"]
    url = var.hook
  }
}

job "in-utc" {
  schedule { cron = "0 2 1 1 *" }
  task "main" { command = "true" }
}

job "expired" {
  schedule {
    every     = "1s"
    not_after = "2020-01-01T00:00:00Z"
  }
  task "main" { command = "true" }
}

job "polls" {
  task "main" {
    command = "false"
    poll {
      every   = "1h"
      timeout = "2h"
    }
  }
}

job "asks" {
  task "main" {
    driver  = "approval"
    message = "ship it?"
    timeout = "1h"
  }
}

job "calls" {
  task "main" {
    driver = "job"
    job    = "asks"
  }
}

job "undecided" {
  param "config" { default = "{}" }
  task "main" {
    when    = jsondecode(params.config).enabled
    command = "true"
  }
}

job "later" {
  task "main" { command = "true" }
}
