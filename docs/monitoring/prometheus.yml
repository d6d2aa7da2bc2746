# Prometheus for a secured cluster. README.md has the commands that create the certificate and token files.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - rules.yml

scrape_configs:
  # Add one entry for each cluster. The rules and the dashboard require a name that begins with "rota".
  - job_name: rota
    # An open cluster needs none of these three settings.
    scheme: https
    tls_config:
      ca_file: rota.pem
      server_name: localhost # selects the cluster's certificate if http_cert is set
    authorization:
      credentials_file: rota.token
    # List the address of each server, not a load balancer.
    static_configs:
      - targets: ["192.0.2.11:7700", "192.0.2.12:7700", "192.0.2.13:7700"]
