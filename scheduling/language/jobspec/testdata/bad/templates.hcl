locals { shared = 1 }

task_template "unused" {
  comand = "true"
  use    = "base"
}

task_template "base" {
  command = "true"
  args    = [params.absent]
  timeout = "soon"
  retry { atempts = 2 }
}

job "a" {
  locals {
    shared  = 2
    private = local.private
  }
  task_template "base" {}
  task_template "inner" { command = "true" }
  task "one" { use = "base" }
  task "two" { use = "base" }
  task "three" {
    use = "bsae"
    url = "http://127.0.0.1/"
  }
}

job "b" {
  description = local.private
  task "one" { use = "base" }
  task "two" { use = "inner" }
}
