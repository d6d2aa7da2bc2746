job "payroll" {
  copy_output = false

  task "inherits" {
    command = "/bin/true"
    shards {
      items_command = "echo a"
    }
  }

  task "overrides" {
    command     = "/bin/true"
    copy_output = true
  }

  task "request" {
    driver = "http"
    url    = "https://example.com/"
  }
}
