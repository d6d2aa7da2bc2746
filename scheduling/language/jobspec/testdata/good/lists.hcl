job "lists" {
  param "day" { default = "today" }
  task "first" { command = "/bin/true" }
  task "file" {
    run_if_stopped = false

    depends_on = ["first"]
    run_if     = "all_done"
    command    = "/bin/work"
    args       = ["${shard.item}", "${tasks.first.output}"]
    env        = { KEPT = "${tasks.first.output}", OWN = "${shard.name}" }
    user       = "etl"
    dir        = "/srv"
    weight     = 5
    constraint {
      attribute = "label.nfs"
      value     = "yes"
    }
    shards { items_file = "lists/${params.day}.txt" }
  }
  task "command" {
    driver = "http"
    url    = "http://127.0.0.1/"
    body   = "${shard.items}"
    shards {
      count         = 2
      items_command = "ls /srv"
      items_format  = "lines"
    }
  }
  task "none" {
    command = "/bin/work"
    shards { items = [] }
  }
  task "nothing" {
    command = "/bin/work"
    shards { range = [0, 0] }
  }
  task "named" {
    command = "/bin/work"
    shards { names = ["eu", "us"] }
  }
}
