# Five OpenRiak KV nodes and a blog on them: to try on one machine what production does on several.
#
#   docker compose up -d --build                      # some minutes, then http://127.0.0.1:3000
#   docker compose exec blog node bin/ringpost.js author add ada --role admin      # asks for a password
#   docker compose stop riak2                         # readers and writers notice nothing
#   RIAK_ADMIN='docker compose exec -T riak1 riak admin' cluster/health.sh
#
# The program itself needs none of this (`npm start` runs a node of its own). All five nodes are on this
# machine's one disk: this shows failover, it does not protect data. See cluster/README.md.
#
# The image is TI Tokyo's build of OpenRiak (no image is published by OpenRiak itself). RIAK_IMAGE takes
# another one with the same variables.

x-riak: &riak
  image: &riak-image ${RIAK_IMAGE:-tiotjp/openriak-kv:3.4.0-debian-12-otp26}
  # 100,000 files, as Riak asks for; two minutes to hand its data to the disk.
  ulimits: { nofile: { soft: 100000, hard: 100000 } }
  stop_grace_period: 120s
  restart: unless-stopped
  healthcheck:
    test: [CMD, riak, ping]
    interval: 20s
    timeout: 20s
    retries: 30
    start_period: 30s

x-riak-environment: &riak-environment
  OPENRIAK_CLUSTER_MODE: cluster
  # Whoever knows the cookie may run code on the nodes; they are reachable in this network alone.
  RIAK_DISTRIBUTED_COOKIE: ${RIAK_COOKIE:-ringpost}
  # Fixed once the cluster has data. 64 is Riak's own default; the image's is 8.
  RIAK_RING_SIZE: '64'
  # Secondary indexes need leveled (or leveldb): bitcask has none.
  RIAK_STORAGE_BACKEND: leveled
  RIAK_PB_LISTENER: 0.0.0.0:8087
  RIAK_HTTP_LISTENER: 0.0.0.0:8098
  # `riak admin` prints nothing without it.
  USE_NODETOOL: 'true'
  # A node that is started again finds the MapReduce module there: Erlang looks in this folder, and whenever
  # something is called, not only at the start. cluster/advanced.config says what the other setting is for.
  ERL_FLAGS: -pa /var/lib/riak/ringpost -kernel prevent_overlapping_partitions false
  CODE_LOADING_MODE: interactive

# The nodes find each other through it when they start for the first time. The image then writes /etc/riak out of the
# variables above, but only where it is empty: Docker must not copy the package's own files there (nocopy). It needs
# what it wrote at each later start: with data but without it, the nodes wait for each other for ever.
x-control: &control control:/var/lib/openriak-cluster-control

services:
  # A node's name is openriak-kv@ and its host. Erlang takes only hosts with a dot, which the others must resolve.
  riak1:
    <<: *riak
    hostname: riak1.internal
    networks: { default: { aliases: [riak1.internal] } }
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak1.internal, role: coordinator }
    ports: ['127.0.0.1:10017:8087', '127.0.0.1:10018:8098']
    volumes: ['riak1:/var/lib/riak', 'riak1-etc:/etc/riak:nocopy', *control]
  riak2:
    <<: *riak
    hostname: riak2.internal
    networks: { default: { aliases: [riak2.internal] } }
    depends_on: [riak1]
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak2.internal }
    ports: ['127.0.0.1:10027:8087', '127.0.0.1:10028:8098']
    volumes: ['riak2:/var/lib/riak', 'riak2-etc:/etc/riak:nocopy', *control]
  riak3:
    <<: *riak
    hostname: riak3.internal
    networks: { default: { aliases: [riak3.internal] } }
    depends_on: [riak1]
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak3.internal }
    ports: ['127.0.0.1:10037:8087', '127.0.0.1:10038:8098']
    volumes: ['riak3:/var/lib/riak', 'riak3-etc:/etc/riak:nocopy', *control]
  riak4:
    <<: *riak
    hostname: riak4.internal
    networks: { default: { aliases: [riak4.internal] } }
    depends_on: [riak1]
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak4.internal }
    ports: ['127.0.0.1:10047:8087', '127.0.0.1:10048:8098']
    volumes: ['riak4:/var/lib/riak', 'riak4-etc:/etc/riak:nocopy', *control]
  riak5:
    <<: *riak
    hostname: riak5.internal
    networks: { default: { aliases: [riak5.internal] } }
    depends_on: [riak1]
    environment: { <<: *riak-environment, RIAK_NODE_HOST: riak5.internal }
    ports: ['127.0.0.1:10057:8087', '127.0.0.1:10058:8098']
    volumes: ['riak5:/var/lib/riak', 'riak5-etc:/etc/riak:nocopy', *control]

  # What the next one needs of the program, and a secret for sessions unless SESSION_SECRET is set.
  prepare:
    build: .
    image: ringpost
    entrypoint: [sh, -euc]
    command:
      - |
        umask 077
        [ -s /data/session-secret ] || node -p "require('crypto').randomBytes(32).toString('hex')" > /data/session-secret
        node bin/ringpost.js riak bucket-types > /data/bucket-types
    volumes: ['blog:/data']

  # When the five are one cluster: the bucket types, and the MapReduce module. Each `up` looks whether they are there.
  setup:
    image: *riak-image
    depends_on:
      riak1: { condition: service_healthy }
      prepare: { condition: service_completed_successfully }
    # `riak admin` speaks to the node whose network and files it has.
    network_mode: service:riak1
    volumes_from: [riak1]
    volumes:
      ['./cluster:/ringpost/cluster:ro', './mapreduce:/ringpost/mapreduce:ro', 'blog:/data:ro']
    working_dir: /ringpost/cluster
    environment: { RIAK_ADMIN: riak admin, USE_NODETOOL: 'true' }
    entrypoint: [sh, -euc]
    command:
      - |
        until [ "$$(riak admin member-status | grep -c ^valid)" = 5 ]; do
          echo 'waiting until the five nodes are one cluster'
          sleep 5
        done
        ./wait-settled.sh
        ./bucket-types.sh < /data/bucket-types
        ./install-module.sh

  blog: &blog
    image: ringpost
    # It was built for the service above.
    pull_policy: never
    # Node loses a signal in its first moments as process 1.
    init: true
    depends_on:
      setup: { condition: service_completed_successfully }
    entrypoint: [sh, -euc]
    command:
      - |
        export SESSION_SECRET="$${SESSION_SECRET:-$$(cat /data/session-secret)}"
        exec node bin/ringpost.js serve
    environment:
      RIAK_NODES: riak1:8087,riak2:8087,riak3:8087,riak4:8087,riak5:8087
      SESSION_SECRET: ${SESSION_SECRET:-}
      RINGPOST_URL: ${RINGPOST_URL:-http://127.0.0.1:3000}
      RINGPOST_SITE: ${RINGPOST_SITE:-blog}
      # Without a proxy that says who asks, all visitors seem to be Docker's own address, with one rate limit.
      TRUST_PROXY: ${TRUST_PROXY:-0}
      # Without a key every comment waits for a moderator (http://127.0.0.1:3000/admin/comments).
      AKISMET_KEY: ${AKISMET_KEY:-}
      AKISMET_MODE: ${AKISMET_MODE:-act}
      # Mail to moderators about new comments.
      SMTP_URL: ${SMTP_URL:-}
      MAIL_FROM: ${MAIL_FROM:-}
      MAIL_RATE: ${MAIL_RATE:-}
      LOG_LEVEL: ${LOG_LEVEL:-}
    ports: ['127.0.0.1:3000:3000']
    # What is searched, and pages for the time without a store: both are made again where it is lost.
    volumes: ['blog:/data']
    restart: unless-stopped

  # A second blog server, on http://127.0.0.1:3001: docker compose --profile failover up -d
  blog2:
    <<: *blog
    profiles: [failover]
    command:
      - |
        export SESSION_SECRET="$${SESSION_SECRET:-$$(cat /first/session-secret)}"
        exec node bin/ringpost.js serve
    ports: ['127.0.0.1:3001:3000']
    volumes: ['blog2:/data', 'blog:/first:ro']

volumes:
  blog:
  blog2:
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
