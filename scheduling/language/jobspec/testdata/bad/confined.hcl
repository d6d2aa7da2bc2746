job "a" {
  task "call" {
    driver       = "http"
    url          = "http://127.0.0.1/"
    no_new_privs = true
    private_tmp  = true
  }
  task "nothing" {
    driver      = "noop"
    private_tmp = "yes"
  }
}
