# Build only if the sources have changed. The first task prints JSON, and later
# tasks use its fields. The report runs whether or not the build was skipped.
#
#   rota run build-site
#   rota run build-site --param published=ab12
locals {
  check = jsondecode(tasks.check.output)
}

job "build-site" {
  param "published" {
    default     = "none"
    description = "the digest of the published site"
  }

  task "check" {
    driver  = "shell"
    command = "sleep 1; echo '{\"digest\": \"ab12\", \"pages\": 42}'"
  }

  task "build" {
    depends_on = ["check"]
    when       = local.check.digest != params.published
    command    = "echo"
    args       = ["built", local.check.pages, "pages of", local.check.digest]
  }

  task "report" {
    depends_on = ["check", "build"]
    run_if     = "none_failed"
    command    = "echo"
    args       = ["the site is at", local.check.digest]
  }
}
