# What could not be read may be what puts a time within the bounds.
job "report" {
  schedule {
    cron       = "0 3 1 1 *"
    zone       = "Asia/Shanghai"
    not_before = "2027-01-01T00:00:00+08:00"
    not_after  = "2027-01-01T06:00:00+08:00"
  }
  schedule {
    at         = ["2027-01-01T00:00:00Z", "2027-07-01"]
    not_before = "2027-06-01T00:00:00Z"
  }
  task "main" { command = "true" }
}
