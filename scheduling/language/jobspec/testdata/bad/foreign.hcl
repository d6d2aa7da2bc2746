job "a" {
  schedule {
    CRON = "0 2 * * *"
  }
  datacenters = ["dc1"]
  periodic {
    cron = "0 2 * * *"
  }
  Task "x" {
    command = "true"
  }
  task "b" {
    driver  = "shell"
    command = "true"
    config {
      command = "true"
    }
  }
  parameterized {
    meta_required = ["day"]
  }
  meta {
    owner = "data"
  }
  restart {
    attempts = 2
  }
  task "c" {
    command = "/bin/true"
    memory  = 256
    template {
      data = "x"
    }
    artifact {
      source = "http://127.0.0.1/x"
    }
    logs {
      max_files = 2
    }
    resources {
      cpu = 500
    }
    meta {}
    restart {}
    kill_timeout = "5s"
    env {
      A = "b"
    }
  }
}
