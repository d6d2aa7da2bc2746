job "a" {
  task "call" {
    driver       = "http"
    url          = "https://example.com/"
    idle_timeout = "1m"
  }
  task "ask" {
    driver       = "approval"
    timeout      = "1h"
    idle_timeout = "1m"
  }
  task "short" {
    command      = "/bin/true"
    idle_timeout = "10ms"
  }
  task "long" {
    command      = "/bin/true"
    timeout      = "5m"
    idle_timeout = "10m"
  }
  task "alone" {
    command = "/bin/true"
    on_idle = "stop"
  }
}

job "b" {
  notify "webhook" {
    on  = ["slow"]
    url = "https://example.com/"
  }
  task "misspelled" {
    command      = "/bin/true"
    idle_timeout = "10m"
    on_idle      = "alart"
  }
}
