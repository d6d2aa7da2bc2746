variable "url" {}

receiver "webhook" "hook" {
  url       = "${var.url}/alerts"
  no_output = true
  group_for = "1s"
}

calendar "office" { country = "US" }

job "close" {
  schedule {
    cron      = "0 18 L * *"
    only_on   = "office.workdays"
    otherwise = "next"
  }
  task "t" {
    command = "echo"
    args    = [formatdate("YYYY-MM", run.original_time), formatdate("YYYY-MM", run.time)]
  }
}

job "after-close" {
  after = ["close"]
  task "t" {
    command = "printenv"
    args    = ["ROTA_RUN_ORIGINAL_TIME"]
  }
}

job "hung" {
  task "t" {
    command = "sleep"
    args    = ["300"]
    retry { attempts = 3 }
    poll {
      every   = "10s"
      timeout = "10s"
    }
  }
}

job "sync" {
  task "login" {
    driver    = "http"
    url       = "${var.url}/login"
    sensitive = true
  }
  task "derive" {
    depends_on = ["login"]
    driver     = "shell"
    env        = { TOKEN = jsondecode(tasks.login.body).token }
    command    = "echo \"$TOKEN\" | tr 1 2 >&2; echo \"$TOKEN\" | tr 1 2"
    sensitive  = true
  }
  task "each" {
    depends_on = ["derive"]
    driver     = "http"
    url        = "${var.url}/echo"
    query      = { text = shard.item }
    shards {
      items_from   = "derive"
      items_format = "lines"
    }
  }
  task "print" {
    depends_on = ["derive"]
    command    = "echo"
    args       = [upper(tasks.derive.output), run.attempt > 0 ? [jsondecode(tasks.login.body).pin, "visible"] : []]
  }
  task "read" {
    command = "printenv"
    args    = ["S"]
    env     = { S = secret("login") }
    notify "job" {
      on          = ["success"]
      job         = "notified"
      params_from = "read"
    }
  }
  task "call" {
    depends_on = ["read"]
    driver     = "job"
    job        = "called"
    params     = { password = jsondecode(tasks.read.output).password }
  }
}

dynamic "job" {
  for_each = ["called", "notified"]
  labels   = [job.value]
  content {
    param "password" { required = true }
    task "t" {
      command = "printenv"
      args    = ["ROTA_PARAM_PASSWORD"]
    }
  }
}

job "forwarding" {
  task "redirected" {
    driver          = "http"
    url             = "${var.url}/redirect"
    expected_status = [204]
    sensitive       = true
  }
  task "login" {
    driver    = "http"
    url       = "${var.url}/login"
    sensitive = true
  }
  task "call" {
    depends_on = ["login"]
    driver     = "job"
    job        = "forwarded"
    params     = { token = tasks.login.output, path = "../echo" }
  }
}

job "forwarded" {
  param "token" {}
  param "path" {}
  task "t" {
    driver = "http"
    url    = "${var.url}/items/${params.path}"
    query  = { text = params.token }
  }
}

job "quoting" {
  task "login" {
    driver = "http"
    url    = "${var.url}/login"
  }
  task "use" {
    depends_on = ["login"]
    command    = "echo"
    args       = [jsondecode(tasks.login.body).missing]
  }
}

# An operator without users can apply this job.
job "version" {
  output_from = "t"
  param "path" { one_of = ["name", "command"] }
  task "t" {
    driver = "http"
    url    = "${var.url}/${params.path}"
  }
}

job "install" {
  param "path" { one_of = ["name", "command"] }
  task "call" {
    driver = "job"
    job    = "version"
    params = { path = params.path }
  }
  task "relay" {
    depends_on = ["call"]
    driver     = "shell"
    env        = { V = tasks.call.output }
    command    = "echo \"version $V\""
  }
  task "line" {
    depends_on = ["relay"]
    driver     = "shell"
    command    = "echo ${tasks.relay.output}"
  }
  task "item" {
    depends_on = ["relay"]
    driver     = "shell"
    command    = "echo ${shard.item}"
    shards {
      items_from   = "relay"
      items_format = "lines"
    }
  }
}

job "titled" {
  param "title" { free_text = true }
  param "data" {}
  task "whole" {
    command = "printf"
    args    = ["[%s]\n", upper(params.title), length(params.data)]
  }
  task "split" {
    depends_on = ["whole"]
    command    = "echo"
    args       = split(" ", params.title)
  }
}

job "titling" {
  task "make" {
    command = "printf"
    args    = ["%0100000d", 1]
  }
  task "call" {
    depends_on = ["make"]
    driver     = "job"
    job        = "titled"
    params     = { title = "two --words", data = tasks.make.output }
  }
}
