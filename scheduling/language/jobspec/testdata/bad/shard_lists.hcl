job "lists" {
  task "both" {
    command = "x"
    shards {
      items      = ["a"]
      items_file = "/list"
    }
  }
  task "own" {
    command = "x"
    shards { items_command = "echo ${shard.index}" }
  }
  task "unknown" {
    depends_on = ["gone"]
    command    = "x"
    user       = "a b"
    shards { items_file = "/${params.day}" }
  }
  task "several" {
    command = "x"
    args    = ["${shard.item}"]
    shards {
      count = 2
      items = ["a", "b", "c"]
      names = ["one"]
    }
  }
  task "numbers" {
    command      = "x"
    on_node_loss = "skip"
    shards {
      names        = ["a", "7"]
      absent_nodes = "wait"
    }
  }
}

job "relative" {
  task "t" {
    command = "x"
    shards { items_file = "list.txt" }
  }
}

job "days" {
  after          = ["lists"]
  after_when     = "same_day"
  after_timezone = "Europe/Berln"
  task "t" { command = "x" }
}

job "alone" {
  after_when = "any"
  task "t" { command = "x" }
}
