job "report" {
  schedule {
    cron = "0 25 * * *"
    corn = "0 2 * * *"
  }
  task "main" { command = "true" }
}
