# Find the tables to compact, and work on each in a shard of its own. The tool
# exits with 3 for a table that needs no work, and --full is an optional argument.
#
#   rota run compact --param full=true --in 5s
job "compact" {
  env = { DATABASE = "shop" }

  param "full" {
    type    = bool
    default = false
  }

  task "list" {
    command = "echo"
    args    = [jsonencode(["orders", "archive", "customers"])]
  }

  task "compact" {
    depends_on = ["list"]
    command    = "sh"
    args       = ["compact.sh", shard.item, params.full ? ["--full"] : []]
    shards { items_from = "list" }
    exit_codes { skip = [3] }

    file "compact.sh" {
      content = <<-EOT
        [ "$1" != archive ] || exit 3
        sleep 1
        echo "compacted $DATABASE.$*"
      EOT
    }
  }
}
