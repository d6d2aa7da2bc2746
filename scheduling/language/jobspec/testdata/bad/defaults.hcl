defaults {
  timezone = "Asia/Shangai"
  user     = "two words"
  retry {}
  retry { attempts = 2 }
  notify "webhook" {
    on  = ["failure"]
    url = "host"
  }
}

defaults {}

namespace "web" {
  timezone = "UTC"
}

namespace "web" {}

job "j" {
  task "t" { command = "x" }
}
