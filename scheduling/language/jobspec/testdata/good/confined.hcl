job "confined" {
  task "build" {
    command      = "/usr/bin/make"
    user         = "builder"
    no_new_privs = true
    private_tmp  = true
  }
  task "plain" {
    driver       = "shell"
    command      = "true"
    no_new_privs = false
    private_tmp  = false
  }
}
