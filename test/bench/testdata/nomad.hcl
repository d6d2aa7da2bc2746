# The settings that the three Nomad agents of TestPeers share. Each agent is a server and a client.

# Nothing may contact a service outside the benchmark.
disable_update_check = true

consul {
  auto_advertise   = false
  server_auto_join = false
  client_auto_join = false
}

vault {
  enabled = false
}

plugin "docker" {
  config {
    endpoint = "unix:///nonexistent/docker.sock"
  }
}

plugin "raw_exec" {
  config {
    enabled = true
  }
}

log_level = "WARN"

server {
  enabled          = true
  bootstrap_expect = 3

  server_join {
    retry_join     = ["127.0.1.1", "127.0.1.2", "127.0.1.3"]
    retry_interval = "1s"
  }

  # The default, bin packing, would put all work on one client.
  default_scheduler_config {
    scheduler_algorithm = "spread"
  }
}

client {
  enabled           = true
  network_interface = "lo"
  servers           = ["127.0.1.1", "127.0.1.2", "127.0.1.3"]

  # These lists turn off the fingerprinters of all clouds, Consul and Vault, and all other drivers.
  options = {
    "fingerprint.allowlist" = "arch,cpu,host,memory,network,nomad,signal,storage"
    "driver.allowlist"      = "raw_exec"
  }

  # No run waits for capacity, or for the removal of earlier allocations.
  cpu_total_compute        = 100000
  memory_total_mb          = 100000
  gc_max_allocs            = 100000
  gc_disk_usage_threshold  = 99
  gc_inode_usage_threshold = 99
}
