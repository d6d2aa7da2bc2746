# The configuration of this machine's rota agent. "rota init" fills in the basic settings. A
# commented-out setting shows its default or an example. After a change, run "systemctl reload
# rota"; running jobs continue. If the file has an error, the agent keeps its previous settings, and
# "journalctl -u rota" shows the reason.

# --- This node and its cluster

# The name of this node, which must be unique in the cluster. Default: the host name.
# name = "n1"

# The directory for this node's Raft log, its identity and the output of jobs. Use a local disk on
# which an fsync takes well under 20 ms. Changing this setting requires a restart.
data_dir = "/var/lib/rota"

# The directory for the workspaces of runs and the files of jobs. It belongs to this node alone, and
# the users of tasks must be able to pass through its parents. Default: data_dir with "-workspaces"
# appended, or "workspaces" in data_dir if the agent does not run as root.
# workspace_dir = "/var/lib/rota-workspaces"

# The address that the agent listens on. Other machines cannot reach 127.0.0.1, so use that address
# only for a trial.
# bind = "127.0.0.1"

# The address at which other nodes reach this one, if it differs from "bind". It is required if
# "bind" is 0.0.0.0.
# advertise = "192.0.2.11"

# The addresses or DNS names of the servers through which this node finds its cluster. The list can
# include this node, so it can be the same on all machines.
# join = ["192.0.2.11", "192.0.2.12", "192.0.2.13"]

# The number of servers that form a new cluster: 3 or 5, or 1 for a single machine. Use the same
# number on each of them, and omit it on nodes that join later. A node that already has state
# ignores it.
# bootstrap_expect = 3

# The ports for the API and the web UI, for Raft, and for gossip. Gossip uses both TCP and UDP.
# http_port   = 7700
# rpc_port    = 7701
# gossip_port = 7702

# The proxy through which this machine reaches other services: receivers of alerts (except email),
# the heartbeat, webhooks of notify blocks, registries of images, the output store, and the OpenID
# Connect provider. The scheme is http, https or socks5, and the URL may contain USER:PASSWORD@.
# Jobs and traffic between nodes do not use this proxy. Without the setting, only requests to the
# OpenID Connect provider follow HTTP_PROXY and HTTPS_PROXY.
# proxy = "http://proxy.example.com:3128"

# Hosts, domains and networks to reach without the proxy. Loopback addresses never use it.
# no_proxy = [".example.com", "192.0.2.0/24"]

# --- Workers

# A worker only runs jobs. It holds no copy of the cluster's state and no key file, and listens on
# no port. Its "join" names servers, with their HTTP port if that is not 7700. Its region, zone and
# labels come from its join token.
# worker = false

# The file with a worker's join token, such as "/etc/rota/token". It is needed only to enroll.
# token_file = ""

# Set this on a server to keep jobs off it, for example in a cluster that has workers.
# no_jobs = false

# The address on which XXL-JOB executors register with this server, such as "10.0.0.1:7780". It
# speaks plain HTTP, and accepts only the apps that an executor_app block declares. Empty means off.
# xxl_job_listen = ""

# --- Access

# The cluster's key file, which is the same on every server. With a key, all traffic is encrypted
# and every request needs a credential. Default: the path below, if that file exists. Without a key,
# the agent listens only on a loopback address. "none" lifts that limit, and then
# ANYONE WHO CAN REACH THE PORTS CAN RUN PROGRAMS ON THIS MACHINE.
# key_file = "/etc/rota/cluster.key"

# The certificate and private key, as PEM files, that are presented to browsers instead of the
# cluster's own certificate. Names that it does not cover still get the cluster's certificate.
# http_cert = "/etc/rota/http.pem"
# http_key  = "/etc/rota/http-key.pem"

# The host names at which browsers may open the web UI, in addition to IP addresses and localhost.
# This applies only to a cluster without a key.
# origins = ["rota.example.com"]

# How long a sign-in to the web UI or with "rota login" lasts, from 1m to 30d.
# session_lifetime = "12h"

# Reverse proxies whose X-Forwarded-For header names the client in the audit log: addresses or networks.
# trusted_proxies = ["192.0.2.10"]

# Sign-in with an OpenID Connect provider. A group block takes the rights of a token: role,
# namespaces, as, isolated and jobs. See docs/cluster/sign-in.md.
# oidc {
#   issuer       = "https://id.example.com"
#   client_id    = "rota"
#   redirect_url = "https://rota.example.com/login-callback"
#   group "platform" { role = "admin" }
# }

# --- Jobs on this node

# The user for tasks that do not specify one. An agent that runs as root needs this setting if it
# has a key or is a worker. "root" is allowed, but lets those tasks read the cluster's key.
job_user = "rota"

# The total weight of the work that can run on this node at once. A task has a weight of 1 by
# default. "auto" derives the capacity from the cores and the memory.
# capacity = "100"

# The location and labels of this node, by which jobs can select it. A job with a region runs in
# that region while it has free capacity.
# region = "eu-west"
# zone   = "a"
# labels = { rack = "a4", disk = "ssd" }

# The maximum age and disk space of the job output on this node. The oldest output is removed first,
# and the output of running jobs is never removed. Unless output_max_age is set, the output of each
# job's newest five runs stays regardless of its age.
# output_max_age  = "168h"
# output_max_size = "10GiB"

# A server keeps past runs in its archive, in the directory "history" below data_dir.
# Give all servers the same limits. The oldest runs are deleted first.
# history_max_age  = "400d"
# history_max_size = "10GiB"

# A server holds copies of other nodes' output, so that it can be read after such a node is lost.
# These settings limit the disk space of the copies, and how much is accepted per second.
# copies_max_size = "10GiB"
# copies_rate     = "16MiB"

# Move finished copies to an S3-compatible store. Give all servers the same block. The credentials
# file has the lines "aws_access_key_id = KEY" and "aws_secret_access_key = SECRET".
# If the bucket is part of the host name, as for Tencent COS, add "virtual_hosted = true".
# output_store {
#   url              = "https://s3.eu-west-1.amazonaws.com/my-bucket/rota"
#   credentials_file = "/etc/rota/output-store.credentials"
# }

# --- Stopping

# When the service is stopped, accept no new work and wait up to this long for running work to end.
# Set TimeoutStopSec in the systemd unit to this time plus 75 s.
# drain = "10m"

# Leave the cluster permanently whenever the service stops. Use this for short-lived machines.
# leave_on_stop = false

# --- Monitoring, backups and fencing

# The log level: debug, info, warn or error. The log goes to the journal.
# log_level = "info"

# Write each entry of the cluster's audit log to the agent's log as a line of JSON, so that a log
# collector can keep it.
# audit_log = false

# Each job has its own metrics if the cluster has at most this many jobs. Above that, jobs are
# grouped by namespace, or by namespace and the value of a label. Use the same values on every
# server.
# metrics_max_jobs    = 500
# metrics_group_label = "team"

# Periodic backups that this node writes. Put the block on every server; a worker refuses to start
# with it.
# backup {
#   every = "1h"
#   keep  = 48
#   dir   = "/var/backups/rota"
# }

# A command that powers off a lost machine, so that its work can start elsewhere immediately. The
# leader runs it, so put the block on every server. Exit code 0 must mean that the machine named in
# $ROTA_FENCE_NODE is off.
# fence {
#   command = ["/usr/local/sbin/power-off"]
#   timeout = "1m"
# }
