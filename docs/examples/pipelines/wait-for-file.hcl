# Wait up to six hours for a partner's file. Between two polls the task holds no
# capacity and no pool. The directory must be on storage that all nodes share.
#
#   rota run import-prices --time 2026-03-01
#   touch /tmp/prices-20260301.csv
locals {
  prices = "${params.inbox}/prices-${formatdate("YYYYMMDD", run.time)}.csv"
}

job "import-prices" {
  param "inbox" { default = "/tmp" }

  task "arrived" {
    command = "test"
    args    = ["-e", local.prices]
    poll {
      every   = "10s"
      timeout = "6h"
    }
  }

  task "import" {
    depends_on = ["arrived"]
    command    = "echo"
    args       = ["imported", local.prices]
  }
}
