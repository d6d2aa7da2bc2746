job "a" {
  task "b" {
    driver  = "shell"
    command = <<-EOT
      curl -s -w "%{http_code}" http://127.0.0.1/
    EOT
  }
}
