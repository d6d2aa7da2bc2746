# Everything that is wrong is reported, and once.
job "report" {
  schedule {
    cron     = "0 25 * * *"
    timezone = "Europe/Berlim"
    deadline = "1h"
  }
  task "main" {
    comand  = "true"
    retries = 3
  }
}
