job "j" {
  param "ref" { required = true }

  trigger "reboot" {}
  trigger "path" {}
  trigger "path" { path = "inbox" }
  trigger "path" { path = "/srv/*/in" }
  trigger "path" { path = "/srv/[a" }
  trigger "boot" { path = "/x" }
  trigger "boot" { delay = "2d" }
  trigger "call" {
    params = ["branch"]
    delay  = "1s"
  }

  task "t" { command = "x" }
}
