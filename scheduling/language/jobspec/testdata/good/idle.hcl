job "import" {
  notify "webhook" {
    on  = ["slow"]
    url = "https://example.com/"
  }
  task "fetch" {
    command      = "/usr/local/bin/fetch"
    idle_timeout = "5m"
  }
  task "load" {
    command      = "/usr/local/bin/load"
    idle_timeout = "1h"
    on_idle      = "alert"
  }
}
