# Deploy to production after a person has agreed.
#
#   rota run deploy --param version=1.4.2
#   rota approve RUN confirm
job "deploy" {
  param "version" {
    required = true
    pattern  = "[0-9]+(\\.[0-9]+)*"
  }

  task "staging" {
    command = "echo"
    args    = ["deployed ${params.version} to staging"]
  }

  task "confirm" {
    depends_on = ["staging"]
    driver     = "approval"
    message    = "Deploy ${params.version} to production?"
    timeout    = "4h"
  }

  task "production" {
    depends_on = ["confirm"]
    command    = "echo"
    args       = ["deployed ${params.version} to production"]
  }
}
