# A production-like setup on one machine: five OpenRiak KV nodes and a blog.
#
#   printf '\nRIAK_COOKIE=%s\n' "$(openssl rand -hex 32)" >> .env                  # once
#   docker compose up -d --build                      # takes a few minutes, then open http://127.0.0.1:3000
#   docker compose exec blog node bin/ringpost.js author add ada --role admin      # asks for a password
#   docker compose stop riak2                         # readers and writers notice nothing
#   RIAK_ADMIN='docker compose exec -T riak1 riak admin' cluster/health.sh
#
# Ringpost does not require this setup (`npm start` runs an embedded node). All five nodes share one
# disk, so this demonstrates failover but does not protect data. docs/compose.md explains
# how to scale, back up and upgrade it. It needs Docker Engine 28 or later.
#
# The image is TI Tokyo's build of OpenRiak for amd64 and arm64 (OpenRiak publishes none). RIAK_IMAGE selects
# another image of 3.2.4 or later that supports the same variables.

# `up` recreates all nodes at once if their definitions change, which takes the blog offline. Avoid changing them.
x-riak: &riak
  image: &riak-image ${RIAK_IMAGE:-tiotjp/openriak-kv:3.4.0-ubuntu-noble-otp26}
  # Riak recommends 100,000 open files. The limit cannot exceed the container engine's own hard limit.
  ulimits:
    nofile:
      soft: &nofile ${RIAK_NOFILE_LIMIT:-100000}
      hard: *nofile
  # Allow two minutes to flush data on shutdown.
  stop_grace_period: 120s
  restart: unless-stopped
  healthcheck:
    test: [CMD, riak, ping]
    interval: 60s
    timeout: 20s
    retries: 10
    start_period: 30s

x-riak-environment: &riak-environment
  OPENRIAK_CLUSTER_MODE: cluster
  # Anyone who has the cookie and reaches a node can run code on it. A node stores it on its first start.
  RIAK_DISTRIBUTED_COOKIE: >-
    ${RIAK_COOKIE:?to upgrade a cluster, follow docs/compose.md#upgrade. For a new one, run:
    printf '\nRIAK_COOKIE=%s\n' "$$(openssl rand -hex 32)" >> .env}
  # Fixed once the cluster has data. 64 is Riak's own default; the image's is 8.
  RIAK_RING_SIZE: ${RIAK_RING_SIZE:-64}
  RIAK_NOFILE_LIMIT: *nofile
  # Each poll by the image starts an Erlang VM. It handles a stop signal only between two polls.
  OPENRIAK_CLUSTER_POLL_SECONDS: '10'
  RIAK_MONITOR_INTERVAL_SECONDS: '20'
  RIAK_STARTUP_POLL_SECONDS: '5'
  # Secondary indexes need leveled (or leveldb): bitcask has none.
  RIAK_STORAGE_BACKEND: leveled
  RIAK_PB_LISTENER: 0.0.0.0:8087
  RIAK_HTTP_LISTENER: 0.0.0.0:8098
  # `riak admin` prints nothing without it.
  USE_NODETOOL: 'true'
  # Lets a restarted node find the MapReduce module: -pa extends the code path, and interactive mode loads modules on
  # demand. See cluster/advanced.config for prevent_overlapping_partitions, and cluster/riak.conf for the riak_core
  # settings, for which the image has no variables.
  ERL_FLAGS: >-
    -pa /var/lib/riak/ringpost -kernel prevent_overlapping_partitions false
    -riak_core choose_claim_fun choose_claim_v4 -riak_core full_rebalance_onleave true
  CODE_LOADING_MODE: interactive

# The nodes discover each other through this volume on first start. The image then generates /etc/riak from the
# variables above, but only if it is empty, hence nocopy. /etc/riak must persist: nodes that have data but no
# configuration wait for each other forever.
x-control: &control control:/var/lib/openriak-cluster-control
x-limits: &limits ./cluster/compose-limits.conf:/etc/security/limits.d/zz-ringpost.conf:ro

# The blog's seeds, through which it finds the other members. The host's own RIAK_NODES is not used, because its addresses are not valid in a container.
x-nodes: &nodes ${RINGPOST_RIAK_NODES:-riak1:8087,riak2:8087,riak3:8087,riak4:8087,riak5:8087}

services:
  # Nodes are named openriak-kv@HOST. Erlang requires a host name with a dot that the other nodes can resolve.
  riak1:
    <<: *riak
    hostname: riak1.internal
    networks: { riak: { aliases: [riak1.internal] } }
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak1.internal, role: coordinator }
    volumes: ['riak1:/var/lib/riak', 'riak1-etc:/etc/riak:nocopy', *control, *limits]
  riak2:
    <<: *riak
    hostname: riak2.internal
    networks: { riak: { aliases: [riak2.internal] } }
    depends_on: [riak1]
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak2.internal }
    volumes: ['riak2:/var/lib/riak', 'riak2-etc:/etc/riak:nocopy', *control, *limits]
  riak3:
    <<: *riak
    hostname: riak3.internal
    networks: { riak: { aliases: [riak3.internal] } }
    depends_on: [riak1]
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak3.internal }
    volumes: ['riak3:/var/lib/riak', 'riak3-etc:/etc/riak:nocopy', *control, *limits]
  riak4:
    <<: *riak
    hostname: riak4.internal
    networks: { riak: { aliases: [riak4.internal] } }
    depends_on: [riak1]
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak4.internal }
    volumes: ['riak4:/var/lib/riak', 'riak4-etc:/etc/riak:nocopy', *control, *limits]
  riak5:
    <<: *riak
    hostname: riak5.internal
    networks: { riak: { aliases: [riak5.internal] } }
    depends_on: [riak1]
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak5.internal }
    volumes: ['riak5:/var/lib/riak', 'riak5-etc:/etc/riak:nocopy', *control, *limits]

  # Writes the bucket type definitions for `setup`, and the session secret used if SESSION_SECRET is not set.
  # /data/setup-pending exists from the first `up` until `setup` succeeds. It is empty unless this attempt has failed.
  prepare:
    build: .
    image: ringpost
    network_mode: none
    entrypoint: [sh, -euc]
    command:
      - |
        umask 077
        [ -s /data/session-secret ] || node -p "require('crypto').randomBytes(32).toString('hex')" > /data/session-secret
        if [ ! -e /data/bucket-types ] || [ -e /data/setup-pending ]; then : > /data/setup-pending; fi
        node bin/ringpost.js riak bucket-types > /data/bucket-types.new
        mv /data/bucket-types.new /data/bucket-types
    volumes: ['blog:/data']

  # Completes the joins, then installs the bucket types and the MapReduce module. Runs idempotently on each `up`.
  setup:
    image: *riak-image
    depends_on:
      # With service_healthy, a failing riak1 would abort `up` before the blog starts.
      riak1: { condition: service_started }
      prepare: { condition: service_completed_successfully }
    # `riak admin` finds the node's name and cookie in these volumes. Do not use `network_mode: service:riak1`: riak1
    # restarts after a rejected plan, which would leave this container disconnected.
    volumes_from: [riak1]
    networks: [riak]
    volumes: ['./cluster:/ringpost/cluster:ro', './mapreduce:/ringpost/mapreduce:ro', 'blog:/data']
    working_dir: /ringpost/cluster
    environment:
      RIAK_ADMIN: riak admin
      RIAK_JOIN_WAIT_S: ${RIAK_JOIN_WAIT_S:-900}
      RIAK_NODES: *nodes
      # Unlike the seeds, this can change without restarting the blog.
      RIAK_NODE_COUNT: ${RIAK_NODE_COUNT:-}
      USE_NODETOOL: 'true'
    entrypoint: [sh, -euc]
    command:
      - |
        trap '[ ! -e /data/setup-pending ] || echo failed > /data/setup-pending' EXIT
        node_count=$${RIAK_NODE_COUNT:-$$(echo "$$RIAK_NODES" | tr , ' ' | wc -w)}
        ./compose-join.sh $$node_count
        ./wait-settled.sh
        ./bucket-types.sh < /data/bucket-types
        ./install-module.sh
        rm -f /data/setup-pending

  # Delays the blog until `setup` has succeeded once. Later runs need every node, so the blog does not wait for them.
  wait-for-setup:
    image: ringpost
    pull_policy: never
    init: true
    network_mode: none
    depends_on:
      prepare: { condition: service_completed_successfully }
    entrypoint: [sh, -euc]
    command:
      - |
        while [ -e /data/setup-pending ] && [ ! -s /data/setup-pending ]; do sleep 1; done
        [ ! -e /data/setup-pending ] || { echo 'setup failed: see docker compose logs setup' >&2; exit 1; }
    volumes: ['blog:/data:ro']

  blog: &blog
    image: ringpost
    # The `prepare` service builds this image.
    pull_policy: never
    # As PID 1, Node.js misses signals that arrive during startup.
    init: true
    depends_on:
      wait-for-setup: { condition: service_completed_successfully }
    networks: [default, riak, search]
    # See docs/configuration.md. An empty variable counts as unset. `env_file` would also pass the cookie, HOST and PORT.
    environment: &blog-environment
      RIAK_NODES: *nodes
      # Only printed, in the fixes that `doctor` suggests.
      RIAK_ADMIN: docker compose exec -T riak1 riak admin
      SESSION_SECRET: ${SESSION_SECRET:-}
      SESSION_SECRET_FILE: /data/session-secret
      RINGPOST_URL: ${RINGPOST_URL:-http://127.0.0.1:3000}
      RINGPOST_SITE: ${RINGPOST_SITE:-}
      # Without a proxy that forwards client IP addresses, all visitors share Docker's address and one rate limit.
      TRUST_PROXY: ${TRUST_PROXY:-}
      RINGPOST_TEMPLATES: ${RINGPOST_TEMPLATES:+/templates}
      RINGPOST_SHARED_CACHE_SECONDS: ${RINGPOST_SHARED_CACHE_SECONDS:-}
      RINGPOST_MEMORY_MB: ${RINGPOST_MEMORY_MB:-}
      RINGPOST_SEARCH_URL: ${RINGPOST_SEARCH_URL:-}
      RINGPOST_SEARCH_PREFIX: ${RINGPOST_SEARCH_PREFIX:-}
      RINGPOST_CENTRE: ${RINGPOST_CENTRE:-}
      RINGPOST_SENDING_CENTRE: ${RINGPOST_SENDING_CENTRE:-}
      RINGPOST_METRICS_TOKEN: ${RINGPOST_METRICS_TOKEN:-}
      RINGPOST_WEBHOOK_HOSTS: ${RINGPOST_WEBHOOK_HOSTS:-}
      AKISMET_KEY: ${AKISMET_KEY:-}
      AKISMET_MODE: ${AKISMET_MODE:-}
      AKISMET_URL: ${AKISMET_URL:-}
      SMTP_URL: ${SMTP_URL:-}
      MAIL_FROM: ${MAIL_FROM:-}
      MAIL_RATE: ${MAIL_RATE:-}
      LOG_LEVEL: ${LOG_LEVEL:-}
    ports: ['127.0.0.1:3000:3000']
    volumes:
      # Holds the search index and the pages cached for store outages. Both are rebuilt if lost.
      - blog:/data
      # A mount cannot be conditional. Without RINGPOST_TEMPLATES, the example is mounted but not read.
      - &templates
        type: bind
        source: ${RINGPOST_TEMPLATES:-./examples/theme}
        target: /templates
        read_only: true
        bind: { create_host_path: false }
    restart: unless-stopped

  # A second blog server, on http://127.0.0.1:3001: docker compose --profile failover up -d
  blog2:
    <<: *blog
    profiles: [failover]
    environment: { <<: *blog-environment, SESSION_SECRET_FILE: /first/session-secret }
    ports: ['127.0.0.1:3001:3000']
    volumes: ['blog2:/data', 'blog:/first:ro', *templates]

  # Search for large blogs: see docs/opensearch.md.
  opensearch:
    image: ${OPENSEARCH_IMAGE:-opensearchproject/opensearch:3.5.0}
    profiles: [search]
    networks: [search]
    environment:
      discovery.type: single-node
      OPENSEARCH_JAVA_OPTS: -Xms1g -Xmx1g
      # It has no password, so only the blog servers share its network.
      DISABLE_SECURITY_PLUGIN: 'true'
      DISABLE_INSTALL_DEMO_CONFIG: 'true'
    ulimits: { nofile: { soft: 65536, hard: 65536 } }
    volumes: ['opensearch:/usr/share/opensearch/data']
    restart: unless-stopped

# The blog servers reach the outside and publish their ports through `default`, which services that you add also join.
networks:
  # `internal` removes the route to the outside. `isolated` also leaves the host without an address in the network, from
  # which any local user could reach every port, published or not.
  riak: &isolated
    internal: true
    driver_opts: { com.docker.network.bridge.gateway_mode_ipv4: isolated }
  search: *isolated

volumes:
  blog:
  blog2:
  opensearch:
  riak1:
  riak1-etc:
  riak2:
  riak2-etc:
  riak3:
  riak3-etc:
  riak4:
  riak4-etc:
  riak5:
  riak5-etc:
  control:
