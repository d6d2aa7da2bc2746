job "expressions" {
  param "n" {
    type    = number
    default = 1
  }
  param "s" { default = "" }

  task "unit" { command = dateadd(run.time, -1, "hour") }
  task "layout" { command = formatdate("YYYY-QQ", run.time) }
  task "duration" { command = timeadd(run.time, "1 day") }
  task "arguments" { command = datefloor(run.time) }
  task "list" { command = split(",", params.s) }
  task "types" {
    command = "/bin/true"
    when    = params.n == "1"
  }
  task "number" {
    command = "/bin/true"
    when    = params.n + 1
  }
}

job "references" {
  task "first" { command = "/bin/true" }
  task "misspelt" { command = upper(params.z) }
  task "unrelated" { command = upper(tasks.first.output) }
  task "node" {
    command = "/bin/true"
    when    = node.name == "a"
  }
  task "workspace" { command = "${run.workspace}/x" }
}

job "forbidden" {
  param "s" { default = "" }
  task "loop" {
    command = "/bin/true"
    args    = [for x in split(",", params.s) : upper(x)]
  }
  task "format" { command = format("%s", params.s) }
  task "secret" {
    command = "/bin/true"
    env     = { A = upper(secret("a")), B = secret("a") == "x" ? 1 : 2 }
  }
  task "shards" {
    command = "/bin/true"
    shards { count = tonumber(params.s) }
  }
  task "file" {
    command = "/bin/true"
    file "f" { content = params.s }
  }
}
