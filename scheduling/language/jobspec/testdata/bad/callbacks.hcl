job "a" {
  task "first" {
    command = "x"
    notify "exec" {
      on      = ["missed"]
      command = "y"
    }
    notify "job" {
      on     = ["success"]
      job    = "b"
      params = { p = "${tasks.second.output}" }
    }
    notify "job" {
      on          = ["retry"]
      job         = "b"
      params_from = "first"
    }
  }
  task "second" { command = "x" }
  notify "job" {
    on     = ["failure"]
    params = { p = "${shard.index}" }
  }
  notify "job" {
    on     = ["failure"]
    job    = "b"
    params = { p = secret("key") }
  }
  notify "webhook" {
    on  = ["failure"]
    url = "http://127.0.0.1/"
    job = "b"
  }
}
