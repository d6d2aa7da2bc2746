# Additional settings for the measurements with faults. The other measurements keep the defaults, which cost less when
# the cluster is idle and cannot expire when it is overloaded.

# By default, a new leader keeps placing work on a lost client for five minutes.
server {
  failover_heartbeat_ttl = "10s"
  min_heartbeat_ttl      = "3s"
}

# By default, a request that was forwarded to a frozen leader waits for up to 40 seconds. The heartbeats of healthy
# clients would expire meanwhile.
rpc {
  keep_alive_interval      = "1s"
  connection_write_timeout = "2s"
}
