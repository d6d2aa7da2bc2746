# Attributes that neither the parser's tests nor the manual use. Every secret is "hunter2".

namespace "ops" {
  defaults {
    timezone   = "Asia/Shanghai"
    stop_after = "45s"
    timeout    = "6h"
    env        = { LANG = "C.UTF-8", KEY = secret("key"), TEXT = "$${HOME}" }
    retry { attempts = 2 }
    history {
      age     = "90d"
      archive = false
    }
    notify "webhook" {
      on     = ["failure"]
      url    = "https://hooks.example.com/${secret("path")}/$${secrets.text}"
      secret = "hunter2"
    }
  }
}

calendar "gulf" {
  weekend  = ["fri", "sat"]
  holidays = ["12-31..01-02 New Year", "2027-03-09..2027-03-11", "05-01"]
}

calendar "always" {
  weekend = []
}

receiver "webhook" "hook" {
  url            = "https://hooks.example.com/hunter2"
  headers        = { Authorization = "Bearer hunter2", X-Key = secret("key") }
  template       = "{\"a\": 1}"
  on             = []
  after_failures = 2
  group_for      = "1m"
  link           = "https://rota.example.com"
  no_output      = true
  timeout        = "5s"
  quiet {
    from = "22:00"
    to   = "06:00"
    days = ["sat"]
  }
}

receiver "alertmanager" "am" {
  url    = "https://am.example.com"
  labels = { team = "ops" }
}

receiver "pagerduty" "pd" {
  all_namespaces = true
  routing_key    = "hunter2"
}

receiver "feishu" "chat" {
  url    = secret("chat")
  except = ["approval"]
  plain  = true
}

receiver "email" "mail" {
  server   = "mail.example.com:465"
  tls      = "implicit"
  from     = "rota@example.com"
  to       = ["ops@example.com"]
  username = "rota"
  password = "hunter2"
}

receiver "command" "page" {
  command = "/usr/bin/page"
  args    = ["$${x}"]
  env     = { KEY = "hunter2" }
  user    = "nobody"
}

job "rare" {
  shared_with    = ["billing"]
  paused         = true
  late_after     = "2m"
  workspace      = true
  make_up        = "keep"
  after          = ["a", "b"]
  after_when     = "same_day"
  after_timezone = "Europe/Paris"
  timezone       = "Europe/Berlin"

  schedule {
    cron      = "0 0 13 * 5"
    day_match = "both"
  }
  schedule {
    every    = "14d"
    from     = "2026-12-21T09:00"
    timezone = "UTC"
  }
  file "a.txt" {
    content = "one\ntwo\n"
  }
  receiver "hook" {
    mute           = ["success"]
    after_failures = 3
  }
  notify "exec" {
    on      = ["failure"]
    command = "first"
  }
  task "poll" {
    driver  = "shell"
    shell   = "/bin/bash"
    command = "true"
    poll {
      every   = "1m"
      timeout = "1h"
      not_yet = [3]
    }
    notify "exec" {
      on      = ["failure"]
      command = "second"
    }
  }
  notify "job" {
    on          = ["success"]
    job         = "other"
    params_from = "poll"
  }
  task "box" {
    driver         = "podman"
    image          = "example.com/box:1"
    pull           = "never"
    network        = "none"
    container_user = "1000"
    workspace      = false
    shards {
      per_node     = true
      absent_nodes = "fail"
    }
  }
}

receiver "healthchecks" "checks" {
  url     = secret("checks")
  per_job = true
}

executor_app "billing" {
  token    = secret("billing-token")
  networks = ["10.0.3.0/24", "10.0.4.7"]
}

job "handlers" {
  task "one" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "settle"
    params  = "time=${run.time}"
    routing = "least_busy"
  }
  task "all" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "refresh"
    routing = "broadcast"
  }
  task "few" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "refresh"
    routing = "broadcast"
    shards { max_parallel = 2 }
  }
}

job "measured" {
  placement = "least_loaded"
  history {
    outcomes = "400d"
    archive  = true
  }
  task "main" { command = "/bin/true" }
}

job "login" {
  task "t" {
    command   = "login"
    sensitive = true
  }
}

job "search" {
  param "words" {
    default   = ""
    free_text = true
  }
  task "t" {
    driver = "http"
    url    = "https://example.com/${urlencode(run.job)}"
    query  = { "team[]" = "R&D", limit = 10, since = run.time, key = secret("key") }

    expected_body = "^\\{\"ok\": *true|\\$${x}"
  }
}

job "controls" {
  overlap_by = ["mode"]
  param "mode" { default = "quick" }
  schedule {
    cron   = "@weekly"
    params = { mode = "$${full}" }
  }
  trigger "repeat" { delay = "2d" }
  trigger "call" {
    events = ["push", "release"]
    secret = secret("hook")
  }
  task "each" {
    driver = "job"
    job    = "steps"
    params = { host = node.name, since = run.last_success }
    shards {
      per_node     = true
      max_parallel = 1
      max_failures = 0
    }
  }
  task "next" {
    depends_on     = ["each"]
    run_if         = "all_done"
    run_if_stopped = false
    command        = "rm"
    args           = [literal("*.log"), "-${literal("$HOME")}-${run.id}"]
  }
}

job "stored-script" {
  task "t" {
    driver            = "shell"
    shell             = "/bin/sh"
    script_references = "pasted"
    command           = "echo ${run.id}"
  }
}
