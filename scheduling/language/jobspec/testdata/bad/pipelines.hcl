job "zones" {
  schedule {
    cron     = "@daily"
    timezone = "Asia/Tokyo"
  }
  schedule { cron = "@hourly" }
  task "t" { command = "/bin/${run.time}" }
}

job "waits" {
  output_from = "ask"
  task "ask" { driver = "approval" }
  task "self" {
    driver = "job"
    job    = "waits"
  }
  task "now" {
    driver  = "wait"
    job     = "waits"
    timeout = "1h"
  }
  task "codes" {
    command = "/bin/true"
    poll {
      every   = "1s"
      timeout = "1h"
    }
    exit_codes { skip = [1] }
  }
}

job "workspace" {
  workspace = true
  task "a" { command = "/bin/true" }
  task "b" {
    command = "/bin/true"
    user    = "other"
    file "../up" { content = "" }
  }
}

job "server" {
  task "a" {
    command = "/bin/true"
    file "f" { content = file("f") }
  }
}

job "files" {
  workspace = true
  task "a" {
    command = "./main"
    file "main" { content = "a" }
  }
  task "b" {
    command = "./main"
    file "main" { content = "b" }
  }
}

job "retried-wait" {
  task "t" {
    driver  = "approval"
    timeout = "1h"
    retry { attempts = 2 }
  }
}

job "dollar" {
  task "t" {
    command = "/bin/echo"
    args    = ["table${"$"}${run.id}"]
  }
}
