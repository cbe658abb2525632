#!/bin/sh
# Injects a fault into the cluster of docker-compose.yml, for `ringpost chaos` or by hand.
#
#   cluster/compose-fault.sh stop|start|partition|heal NODE      # NODE is 2 for riak2
#
# A partition adds blackhole routes to the other running nodes, from a temporary container that shares the node's
# network namespace. Clients can still reach the node. `start` and `heal` are safe to repeat.
#
# Exit code: 0 on success, 2 for invalid arguments, otherwise Docker's.
set -eu

usage() {
  echo "usage: $0 stop|start|partition|heal NODE (2 for riak2)" >&2
  exit 2
}

case ${2:-} in [1-9] | [1-9][0-9]) node=riak$2 ;; *) usage ;; esac
cd "$(dirname "$0")/.."

in_namespace() {
  container=$(docker compose ps -q "$node")
  docker run --rm --network "container:$container" --cap-add NET_ADMIN busybox:1.37 sh -euc "$1"
}

case $1 in
  stop) docker compose stop --timeout 0 "$node" ;;
  start) docker compose start "$node" ;;
  partition)
    routes=
    for peer in $(docker compose ps --services | grep '^riak[0-9]'); do
      [ "$peer" != "$node" ] || continue
      address=$(docker inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$(docker compose ps -q "$peer")")
      routes="$routes ip route replace blackhole $address;"
    done
    in_namespace "$routes"
    ;;
  heal) in_namespace "ip route | awk '/^blackhole/ { print \$2 }' | xargs -r -n 1 ip route del blackhole" ;;
  *) usage ;;
esac
