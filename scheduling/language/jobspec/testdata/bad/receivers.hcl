receiver "dingtalc" "a" { url = "https://host/token" }
receiver "slack" "no-url" {}
receiver "slack" "other-kind" {
  url         = "hooks.slack.com/token"
  routing_key = "key"
  on          = ["failed"]
}
receiver "dingtalk" "fast" {
  url       = "https://host/"
  secret    = ""
  group_for = "1s"
}
receiver "pagerduty" "good-news" {
  routing_key = "key"
  on          = ["success"]
}
receiver "wecom" "hours" {
  url = "https://host/"
  quiet {
    from = "10pm"
    to   = "07:00"
    days = ["Saturday", "weekend"]
  }
}
receiver "wecom" "zone" {
  url = "https://host/"
  quiet {
    from     = "22:00"
    to       = "07:00"
    timezone = "Asia/Beijing"
  }
}
receiver "command" "hours" {
  command = "/bin/page"
  args    = [secret("token")]
}
receiver "webhook" "heartbeat" {
  namespace = "other"
  url       = "https://host/"
}
heartbeat "slack" { url = "https://host/" }
heartbeat "healthchecks" {
  url = "https://host/"
  on  = ["failure"]
}

job "j" {
  task "t" { command = "/bin/true" }
  receiver "a" {}
  receiver "b" {
    add  = ["slow", "failure"]
    mute = ["failure"]
  }
  receiver "b" { add = ["node_lost"] }
  notify "slack" { on = ["recovered"] }
}
