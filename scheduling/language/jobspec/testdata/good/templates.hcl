task_template "load" {
  command = "load"
  args    = [task.value, local.day]
}

dynamic "job" {
  for_each = { daily = "DD", monthly = "MM" }
  labels   = [job.key]
  content {
    locals {
      day    = formatdate(job.value, run.time)
      tables = [job.key]
    }
    dynamic "task" {
      for_each = local.tables
      labels   = [task.value]
      content { use = "load" }
    }
  }
}
