# Call another job with a parameter, and use its result.
#
#   rota run release
job "test-suite" {
  output_from = "test"

  param "image" {
    required = true
    pattern  = "[a-z0-9:.]+"
  }

  task "test" {
    driver  = "shell"
    command = "sleep 1; echo \"{\\\"image\\\": \\\"$ROTA_PARAM_IMAGE\\\", \\\"passed\\\": 128}\""
  }
}

job "release" {
  task "build" {
    command = "echo"
    args    = ["shop:1.4"]
  }

  task "qa" {
    depends_on = ["build"]
    driver     = "job"
    job        = "test-suite"
    params     = { image = tasks.build.output }
    timeout    = "1h"
  }

  task "announce" {
    depends_on = ["qa"]
    command    = "echo"
    args       = ["${jsondecode(tasks.qa.output).image} passed ${jsondecode(tasks.qa.output).passed} tests"]
  }
}
