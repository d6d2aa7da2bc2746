# A secured rota cluster on one machine: three servers and a worker. To start it:
#
#   docker compose run --rm keygen
#   docker compose up --detach --wait server1 server2 server3
#   docker compose exec -T server1 rota token create workers --role worker --namespace '*' --expires 1h |
#     docker compose run --rm -T join-token
#   docker compose up --detach
#
# docs/cluster/container-image.md explains the settings, and how to use the cluster.
name: rota

x-container: &container
  image: ${ROTA_IMAGE:-ghcr.io/rota-scheduler/rota:latest}
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges]

x-node: &node
  <<: *container
  restart: unless-stopped
  # A node needs up to 75 s to stop its jobs and hand over the leadership.
  stop_grace_period: 75s
  tmpfs: ["/tmp:exec,mode=1777"]

x-server: &server
  <<: *node
  # Servers run no jobs, because a job could read the key file. A server that lacks the key file does not start.
  entrypoint:
    - rota
    - agent
    - --data-dir=/var/lib/rota
    - --key-file=/etc/rota/cluster.key
    - --no-jobs
    - --bind=0.0.0.0
    - --bootstrap-expect=3
    - --join=172.28.77.11,172.28.77.12,172.28.77.13
  healthcheck:
    test: [CMD, rota, leader]
    interval: 10s
    timeout: 5s
    start_period: 1m

services:
  server1:
    <<: *server
    hostname: server1
    command: [--advertise=172.28.77.11]
    networks: { cluster: { ipv4_address: 172.28.77.11 } }
    volumes: ["server1:/var/lib/rota", "key:/etc/rota:ro"]
    # The API and the web UI, for this machine only.
    ports: ["127.0.0.1:7700:7700"]

  server2:
    <<: *server
    hostname: server2
    command: [--advertise=172.28.77.12]
    networks: { cluster: { ipv4_address: 172.28.77.12 } }
    volumes: ["server2:/var/lib/rota", "key:/etc/rota:ro"]

  server3:
    <<: *server
    hostname: server3
    command: [--advertise=172.28.77.13]
    networks: { cluster: { ipv4_address: 172.28.77.13 } }
    volumes: ["server3:/var/lib/rota", "key:/etc/rota:ro"]

  # Jobs run in this container, so its image must have their programs. Choose another base image, or add RUN lines.
  worker:
    <<: *node
    image: rota-worker
    pull_policy: build
    build:
      dockerfile_inline: |
        FROM ${ROTA_IMAGE:-ghcr.io/rota-scheduler/rota:latest} AS rota
        FROM ${ROTA_WORKER_BASE:-docker.io/library/debian:stable-slim}
        COPY --from=rota /usr/bin/rota /usr/bin/rota
        COPY --from=rota /usr/share/zoneinfo/ /usr/share/zoneinfo/
        COPY --from=rota /etc/ssl/certs/ /etc/ssl/certs/
        COPY --from=rota --chown=65532:65532 /var/lib/rota /var/lib/rota
        USER 65532:65532
        ENTRYPOINT ["/usr/bin/rota"]
    hostname: worker1
    command:
      - agent
      - --worker
      - --data-dir=/var/lib/rota
      - --token-file=/etc/rota/token
      - --join=172.28.77.11,172.28.77.12,172.28.77.13
    networks: { cluster: { ipv4_address: 172.28.77.21 } }
    volumes: ["worker1:/var/lib/rota", "join-token:/etc/rota:ro"]

  # Creates the cluster's key in the volume "key". It never replaces a key.
  keygen:
    <<: *container
    profiles: [setup]
    network_mode: none
    command: [keygen]
    volumes: ["key:/etc/rota"]

  # Stores the join token from standard input in the volume "join-token".
  join-token:
    <<: *container
    profiles: [setup]
    network_mode: none
    command: [init, --worker, --force, --name=worker1, --join=172.28.77.11, --token-file=-]
    volumes: ["join-token:/etc/rota"]

networks:
  # Servers need fixed addresses. If your machine already uses this subnet, replace 172.28.77 in the whole file.
  cluster:
    ipam:
      config:
        - subnet: 172.28.77.0/24

volumes:
  key:
  join-token:
  server1:
  server2:
  server3:
  worker1:
