# Upgrade one host at a time in three steps, stop at the first failure, and resume there.
#
#   touch /tmp/broken-n2
#   rota run rolling-upgrade --follow    # upgrades n1, fails on n2, and leaves n3 alone
#   rm /tmp/broken-n2
#   rota retry RUN                       # checks n2 again, then upgrades n3
job "rolling-upgrade" {
  overlap = "forbid"

  param "flags" { default = "/tmp" }

  task "hosts" {
    driver = "job"
    job    = "upgrade-host"
    params = { flags = params.flags }
    shards {
      per_node     = true
      max_parallel = 1
      max_failures = 0
    }
  }
}

job "upgrade-host" {
  param "flags" { default = "/tmp" }

  task "stop" {
    command = "echo"
    args    = ["stopped the shop on ${node.name}"]
  }

  task "install" {
    depends_on = ["stop"]
    driver     = "shell"
    command    = "sleep 1; echo installed the shop on $ROTA_NODE"
  }

  task "check" {
    depends_on = ["install"]
    driver     = "shell"
    command    = "test ! -e \"$ROTA_PARAM_FLAGS/broken-$ROTA_NODE\" && echo the shop works on $ROTA_NODE"
  }
}
