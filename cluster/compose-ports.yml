# Opens the nodes of docker-compose.yml to the host, for `ringpost chaos` and `npm run test:live`. Every local user can
# then read and change all data, so do not use it for a real blog. See docs/compose.md#open-the-nodes-for-tests.
services:
  riak1:
    ports: ['127.0.0.1:10017:8087', '127.0.0.1:10018:8098']
  riak2:
    ports: ['127.0.0.1:10027:8087', '127.0.0.1:10028:8098']
  riak3:
    ports: ['127.0.0.1:10037:8087', '127.0.0.1:10038:8098']
  riak4:
    ports: ['127.0.0.1:10047:8087', '127.0.0.1:10048:8098']
  riak5:
    ports: ['127.0.0.1:10057:8087', '127.0.0.1:10058:8098']

# Docker publishes no ports from an internal network, and accepts `isolated` only for one.
networks:
  riak:
    internal: false
    driver_opts: { com.docker.network.bridge.gateway_mode_ipv4: nat }
