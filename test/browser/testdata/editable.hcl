# Objects that use every attribute. TestEditChangesOnlyWhatWasChanged fails if one is missing.

namespace "default" {
  defaults { timeout = "6h" }
}

pool "db" { limit = 4 }

calendar "office" {
  country  = "DE"
  weekend  = ["sun", "fri"]
  holidays = ["12-31..01-02 New Year", "2031-03-09..2031-03-11", "05-01"]
  workdays = ["2031-03-10 Inventory"]
}

executor_app "billing" {
  token    = secret("billing")
  networks = ["127.0.0.1"]
}

receiver "webhook" "hook" {
  url             = "http://127.0.0.1:1/hook"
  secret          = "hunter2"
  headers         = { Authorization = "Bearer hunter2" }
  template        = "{\"a\": 1}"
  after_failures  = 2
  group_for       = "1m"
  repeat_interval = "4h"
  link            = "https://rota.example.com"
  no_output       = true
  timeout         = "5s"
  timezone        = "Asia/Shanghai"
  all_namespaces  = true
  quiet {
    from     = "22:00"
    to       = "06:00"
    days     = ["sat"]
    timezone = "Asia/Shanghai"
  }
}

receiver "email" "mail" {
  server   = "127.0.0.1:1"
  tls      = "implicit"
  from     = "rota@example.com"
  to       = ["ops@example.com", "\"Lovelace, Ada\" <ada@example.com>"]
  username = "rota"
  password = "hunter2"
  language = "zh"
  except   = ["approval"]
}

receiver "feishu" "chat" {
  url     = secret("chat")
  on      = []
  plain   = true
  mention = ["all"]
}

receiver "pagerduty" "pager" {
  url         = "http://127.0.0.1:1/pager"
  routing_key = "hunter2"
  on          = ["late", "failure"]
}

receiver "alertmanager" "manager" {
  url    = "http://127.0.0.1:1/manager"
  labels = { team = "ops" }
}

receiver "healthchecks" "checks" {
  url     = "http://127.0.0.1:1/checks"
  per_job = true
}

receiver "command" "program" {
  command = "/bin/true"
  args    = ["$${x}"]
  env     = { KEY = "hunter2" }
  user    = "nobody"
}

heartbeat "webhook" {
  url   = "http://127.0.0.1:1/alive"
  every = "1d"
}

job "timed" {
  description       = "Two\r\nlines"
  labels            = { team = "ops" }
  shared_with       = ["billing", "audit"]
  paused            = true
  priority          = 70
  timeout           = "36h"
  expected_duration = "90m"
  late_after        = "2m"
  overlap           = "queue"
  overlap_by        = ["mode"]
  make_up           = "keep"
  region            = "eu"
  region_policy     = "prefer"
  placement         = "least_loaded"
  output_from       = "script"

  schedule {
    cron           = "00 09 * * FRI,MON"
    only_on        = "office.workdays"
    otherwise      = "skip"
    jitter         = "5m"
    not_before     = "2031-01-01T00:00:00Z"
    not_after      = "2040-01-01T00:00:00Z"
    misfire        = "all"
    misfire_limit  = 3
    start_deadline = "1h"
    params         = { mode = "full" }
  }
  schedule {
    cron       = "30 2 13 * 5"
    day_match  = "both"
    timezone   = "Europe/Berlin"
    dst_gap    = "skip"
    dst_repeat = "both"
    overlap    = "allow"
    blackout {
      from = "2031-12-01T00:00:00Z"
      to   = "2031-12-31T00:00:00Z"
    }
    blackout {
      cron     = "0 0 1 * *"
      duration = "1d"
    }
  }
  schedule {
    every = "14d"
    from  = "2031-12-21T09:00"
  }
  schedule { at = ["2031-06-01T12:00:00Z"] }
  schedule { cron = "5 4 3 * *" }

  param "mode" {
    default     = "quick"
    one_of      = ["quick", "full"]
    description = "How much\nto load"
  }
  param "limit" {
    type    = "number"
    default = "10"
  }
  param "words" {
    default   = ""
    free_text = true
  }

  constraint {
    attribute = "label.disk"
    operator  = "in"
    values    = ["ssd"]
  }
  constraint {
    attribute = "name"
    value     = "db1"
  }
  affinity {
    attribute = "label.rack"
    value     = "a"
    weight    = 20
  }
  spread {
    attribute = "label.rack"
    weight    = 10
  }
  file "notes.txt" { content = "one\ntwo\n" }
  history {
    runs     = 30
    age      = "90d"
    outcomes = "400d"
    archive  = true
  }
  receiver "hook" {
    add            = ["success", "failure"]
    mute           = ["late"]
    after_failures = 3
  }
  notify "webhook" {
    on      = ["failure"]
    url     = "http://127.0.0.1:1/"
    secret  = "hunter2"
    timeout = "3s"
  }

  task "script" {
    driver            = "shell"
    shell             = "/bin/sh"
    script_references = "pasted"
    command           = "echo ${upper(run.id)} $${HOME}\necho '[1]'"
    env               = { KEY = secret("key"), DAY = "${lower(params.mode)} day" }
    user              = "nobody"
    dir               = "/tmp/${lower(run.id)}"
    umask             = "027"
    timeout           = "90s"
    kill_grace        = "20s"
    idle_timeout      = "1m"
    on_idle           = "alert"
    output_limit      = "1MiB"
    copy_output       = false
    no_new_privs      = true
    private_tmp       = true
    isolation         = "pidns"
    idempotent        = true
    cpu               = 1.5
    memory            = "64MiB"
    pids              = 100
    weight            = 2
    max_per_node      = 3
    pools             = { db = 2 }
    retry {
      attempts    = 3
      backoff     = "45s"
      max_backoff = "10m"
    }
    exit_codes {
      success  = [0, 1]
      skip     = [2]
      no_retry = [3]
    }
  }
  task "program" {
    depends_on   = ["script"]
    when         = params.mode != "full"
    command      = "/bin/echo"
    args         = ["a, b", "${shard.item}"]
    on_node_loss = "wait"
    shards {
      items_from   = "script"
      items_format = "json"
      max_parallel = 2
      max_failures = 1
    }
  }
  task "none" {
    command = "/bin/true"
    shards { items = [] }
  }
  task "cleanup" {
    depends_on     = ["program", "script"]
    run_if         = "all_done"
    run_if_stopped = true
    command        = "/bin/true"
    stop_after     = "45s"
    placement      = "least_loaded"
    timeout        = "5m"
    shards {
      range = [1, 100]
      count = 4
    }
  }
}

job "follower" {
  after          = ["timed", "called"]
  after_when     = "same_day"
  timezone       = "Europe/Berlin"
  after_timezone = "Europe/Paris"
  workspace      = true

  notify "exec" {
    on      = ["failure"]
    command = "/bin/true"
    args    = ["-v"]
    env     = { A = "b" }
    user    = "nobody"
  }
  task "poll" {
    driver  = "shell"
    command = "true"
    poll {
      every   = "1m"
      timeout = "1h"
      not_yet = [3]
    }
    file "input.txt" { content = "text" }
    notify "webhook" {
      on          = ["failure"]
      url         = "http://127.0.0.1:1/"
      secret_file = "/etc/hook.key"
    }
  }
  notify "job" {
    on          = ["success"]
    job         = "watching"
    params      = { path = "main" }
    params_from = "poll"
  }
  task "box" {
    driver         = "podman"
    image          = "example.com/box:1"
    pull           = "never"
    network        = "none"
    container_user = "1000"
    volumes        = ["/srv:/srv:ro"]
    workspace      = false
    shards {
      per_node     = true
      absent_nodes = "fail"
    }
  }
  task "request" {
    driver          = "http"
    method          = "POST"
    url             = "http://127.0.0.1:1/${urlencode(run.job)}"
    query           = { since = run.time }
    headers         = { Accept = "text/plain" }
    body            = jsonencode({ id = run.id })
    expected_status = [200, 202]
    expected_body   = "^ok"
    sensitive       = true
  }
  task "gate" {
    driver          = "approval"
    message         = "Ship it?"
    approvers       = ["group:release", "oidc:ada@example.com"]
    exclude_starter = true
    timeout         = "12h"
  }
  task "await" {
    depends_on     = ["gate"]
    run_if         = "all_done"
    run_if_stopped = false
    driver         = "wait"
    job            = "timed"
    task           = "script"
    time           = run.time
    timeout        = "1h"
  }
}

job "called" {
  param "ref" {
    required = true
    pattern  = "[a-z]+"
  }
  param "token" { sensitive = true }
  trigger "call" {
    secret = secret("hook")
    params = ["ref", "token"]
  }
  task "one" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "settle"
    params  = "time=${run.time}"
  }
  task "all" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "refresh"
    routing = "broadcast"
    shards { max_parallel = 2 }
  }
  task "each" {
    driver = "job"
    job    = "watching"
    params = { path = shard.item }
    shards {
      items = ["a", "b"]
      names = ["small", "large"]
    }
  }
}

job "watching" {
  param "path" { default = "none" }
  trigger "path" {
    path  = "/nowhere/*.csv"
    delay = "10s"
  }
  task "main" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "load"
    routing = "least_busy"
  }
}
