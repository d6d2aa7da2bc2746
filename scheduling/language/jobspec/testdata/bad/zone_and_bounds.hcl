# In the right time zone the schedule has an instant within its bounds.
job "report" {
  schedule {
    cron       = "0 3 1 1 *"
    timezone   = "Asia/Shangai"
    not_before = "2027-01-01T00:00:00+08:00"
    not_after  = "2027-01-01T06:00:00+08:00"
  }
  task "main" { command = "true" }
}
