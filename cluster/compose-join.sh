#!/bin/sh
# Waits until the nodes of docker-compose.yml are one cluster. Its `setup` service runs this.
#
#   RIAK_ADMIN='riak admin' cluster/compose-join.sh COUNT      # the number of nodes
#
# The Riak image plans and commits a join only once. If Riak rejects that, the containers restart and the nodes stay
# `joining`. This script then commits the plan, but only if it contains nothing but joins.
#
#   RIAK_ADMIN         the command that runs riak-admin (see ask.sh)
#   RIAK_JOIN_WAIT_S   timeout (900)
#   RIAK_LOOK_S        polling interval (5)
#
# Exit code: 0 joined, 1 timeout or another change is staged, 2 invalid arguments.
set -eu
. "$(dirname "$0")/ask.sh"

wait_s=${RIAK_JOIN_WAIT_S:-900}
poll_s=${RIAK_LOOK_S:-5}
control_folder=${OPENRIAK_CLUSTER_CONTROL_DIR:-/var/lib/openriak-cluster-control}
case $* in
  -h | --help) usage_text && exit 0 ;;
  '' | *[!0-9]*) usage_error ;;
esac
node_count=$1
case $wait_s in *[!0-9]*)
  echo "RIAK_JOIN_WAIT_S must be a number of seconds, not '$wait_s'" >&2
  exit 2
  ;;
esac
need_command

# The image's start script has one of these files for each join in progress. It would stop the nodes if it found their
# joins already committed.
is_image_joining() {
  for file in "$control_folder"/*-approved "$control_folder"/*-joined; do
    [ ! -e "$file" ] || return 0
  done
  return 1
}

# The image creates this file once the first node runs. Before that, `riak admin` could read a partial configuration.
is_coordinator_starting() {
  set -- "$control_folder"/*-coordinator
  [ -d "$control_folder" ] && [ ! -e "$1" ]
}

# Prints Riak's response. Riak rejects the commit if the plan has changed since it was last printed.
commit_joins() {
  plan=$(admin cluster plan)
  # The rows between the two rules of the "Staged Changes" table.
  changes=$(printf '%s\n' "$plan" | awk '
    /= Staged Changes =/ { is_table = 1 }
    is_table && /^-+$/ { if (++rules == 2) printf "%s", rows; next }
    rules == 1 { rows = rows $0 "\n" }')
  if [ -z "$changes" ]; then
    printf 'cluster plan: %s\n' "$plan" | head -n 1
  elif others=$(printf '%s\n' "$changes" | grep -v '^join '); then
    fail "nothing was committed, because changes other than joins are staged:
$others
Review them with 'docker compose exec riak1 riak admin cluster plan', commit or clear the plan, then run 'docker compose up -d' again"
  else
    printf 'cluster commit: %s\n' "$(admin cluster commit)" | head -n 1
  fi
}

start=$(date +%s)
last=
while :; do
  if is_coordinator_starting; then output='the first node is starting'; else output=$(admin member-status); fi
  need_text "$output"
  valid=$(printf '%s\n' "$output" | grep -c '^valid ' || true)
  joining=$(printf '%s\n' "$output" | grep -c '^joining ' || true)
  [ "$valid" -lt "$node_count" ] || break
  if [ "$valid" = 0 ]; then
    status=$(printf 'member-status: %s\n' "$output" | head -n 1)
  elif [ $((valid + joining)) -lt "$node_count" ] || is_image_joining; then
    # The image plans again when a late node joins.
    status="waiting for $node_count nodes: $valid valid, $joining joining"
  else
    status=$(commit_joins)
  fi
  [ "$status" = "$last" ] || echo "$status"
  last=$status
  [ "$(($(date +%s) - start))" -lt "$wait_s" ] ||
    fail "the nodes did not join within $wait_s s ($status). Check that RIAK_NODE_COUNT is the number of nodes, or find the cause with 'docker compose logs | grep cluster:', then run 'docker compose up -d' again"
  sleep "$poll_s"
done
echo "the $valid nodes are one cluster"
