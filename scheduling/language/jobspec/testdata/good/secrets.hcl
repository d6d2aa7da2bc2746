variable "env" {
  default = "prod"
}

job "report" {
  task "load" {
    command = "/usr/local/bin/load"
    env = {
      DB_PASSWORD = secret("db")
      DB_URL      = "postgres://app:${secret("${var.env}-db")}@db/${run.id}"
      MAYBE       = var.env == "prod" ? secret("key") : ""
      PLAIN       = "$${secrets.db}"
    }
  }

  task "publish" {
    driver  = "http"
    url     = "https://example.com/${secret("path")}"
    headers = { Authorization = "Bearer ${secret("api")}" }
    body    = jsonencode({ a = 1 })
  }

  notify "webhook" {
    on     = ["failure"]
    url    = secret("hook")
    secret = secret("sign")
  }

  notify "exec" {
    on      = ["failure"]
    command = "/usr/local/bin/page"
    env     = { KEY = secret("pager"), TEXT = "$${secrets.x} $${run.id}" }
  }
}
