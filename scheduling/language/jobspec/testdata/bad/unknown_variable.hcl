job "a" {
  schedule {
    cron    = "@daily"
    overlap = forbid
  }
  task "t" {
    driver  = "shell"
    command = "echo ${HOME}"
  }
  task "u" {
    driver  = "shell"
    command = "echo ${env.HOME}"
  }
}
