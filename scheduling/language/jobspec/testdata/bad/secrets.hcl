locals {
  db = secret("db")
}

job "a" {
  task "b" {
    command = "/bin/true"
    args    = ["--password=${secret("db")}"]
    env     = { A = upper(secret("db")) }
    dir     = secret("db")
  }

  task "no_name" {
    command = "/bin/true"
    env     = { B = secret() }
  }

  task "bad_name" {
    command = "/bin/true"
    env     = { C = secret("a/b") }
  }

  task "as_stored" {
    command = "/bin/true"
    env     = { D = "$${secrets.db}${secrets.db}" }
  }

  task "computed" {
    command = "/bin/true"
    env     = { E = secret(run.id) }
  }

  task "dollar" {
    command = "/bin/true"
    env     = { F = "${"$"}${secret("db")}" }
  }

  notify "exec" {
    on      = ["failure"]
    command = "/bin/true"
    args    = [secret("db")]
    env     = { A = run.id }
  }
}
