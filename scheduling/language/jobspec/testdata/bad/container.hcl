job "a" {
  task "docker" {
    driver = "docker"
    image  = "alpine"
  }
  task "none" {
    driver = "podman"
  }
  task "process" {
    command = "true"
    image   = "alpine"
  }
  task "forms" {
    driver         = "podman"
    image          = "--privileged"
    volumes        = ["./here:/there"]
    network        = "container:other"
    container_user = "a b"
    dir            = "~"
    env            = { "A*" = "b" }
  }
  task "limits" {
    driver      = "podman"
    image       = "app:${node.zone}"
    isolation   = "pidns"
    private_tmp = true
    memory      = "8MiB"
    pids        = 5
  }
}
