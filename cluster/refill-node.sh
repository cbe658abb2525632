#!/bin/sh
# Repairs a node that has lost its data from its neighbours' replicas. Requires Riak 3.0.13 or later.
#
#   RIAK_ADMIN='riak admin' cluster/refill-node.sh riak@riak6.example.net
#   RIAK_ADMIN='riak admin' cluster/refill-node.sh --apply riak@riak6.example.net
#
# Without --apply, this is a dry run. The script excludes the node from index queries, which would be incomplete,
# repairs every partition that it owns, and includes it again. If interrupted, it restores the node's settings and must
# be run again.
#
#   RIAK_ADMIN      the command that runs riak-admin on any cluster node (see ask.sh)
#   RIAK_WAIT_S     timeout for the repair (86400)
#   RIAK_LOOK_S     polling interval (5)
#
# Exit code: 0 success or dry run, 1 failure or timeout, 2 invalid arguments.
set -eu
. "$(dirname "$0")/ask.sh"

wait_s=${RIAK_WAIT_S:-86400}
poll_s=${RIAK_LOOK_S:-5}
read_arguments 1 "$@"
node=$name
case $node in
  *[!A-Za-z0-9@._-]*) usage_error ;;
  *@*) ;;
  *) usage_error ;;
esac

# Binds Own to the node's partitions, and Beside to those adjacent to another of its partitions.
state_expression="
  {ok, Ring} = riak_core_ring_manager:get_my_ring(),
  Owners = riak_core_ring:all_owners(Ring),
  Own = [P || {P, N} <- Owners, N =:= '$node'],
  Beside = lists:usort([P || {{A, N}, {B, N}} <- lists:zip(Owners, tl(Owners) ++ [hd(Owners)]), N =:= '$node', P <- [A, B]]),
  Call = fun(M, F, A) -> rpc:call('$node', M, F, A, 60000) end,"

# query EXPRESSIONS: evaluates them and prints the rest of the output line that starts with 'refill'.
query() {
  output=$(riak_eval "begin $state_expression $1, done end.")
  reply=$(printf '%s\n' "$output" | sed -n 's/^refill //p' | head -n 1)
  [ -n "$reply" ] || fail "'$riak_command eval' returned: $output"
  printf '%s\n' "$reply"
}

need_eval 1
found=$(query "
  Can = Call(riak_client, module_info, [exports]),
  Status = riak_core_ring:member_status(Ring, '$node'),
  IsAsked = riak_core_ring:get_member_meta(Ring, '$node', participate_in_coverage) =/= false,
  io:format(\"refill ~s ~b ~s ~b ~s~n\", [Status, length(Own), case Can of
    {badrpc, _} -> away;
    _ -> lists:member({repair_node, 0}, Can)
  end, length(Beside), IsAsked])") || exit 1
# shellcheck disable=SC2086 # Five words.
set -- $found
case $1 in
  valid) ;;
  invalid) fail "$node is not a member of this cluster: join it, plan and commit first (cluster/README.md)" ;;
  *) fail "$node is $1: commit the plan, and wait until it is valid (cluster/wait-settled.sh)" ;;
esac
case $3 in
  true) ;;
  away) fail "$node is not responding: start it" ;;
  *) fail "$node has no riak_client:repair_node: it exists only in Riak 3.0.13 and later" ;;
esac

beside=${4:-0}
was_in_coverage=${5:-true}

if [ "$apply" = no ]; then
  cat <<EOF
$node owns $2 partitions. With --apply:
1. it is excluded from index queries, and its anti-entropy is suspended
2. its neighbours send the missing replicas; existing data is kept, and newer values win
3. index queries and anti-entropy resume
Keep all other nodes running meanwhile: some objects have only two replicas.
EOF
  exit 0
fi

# Restores the node's participation in index queries and resumes anti-entropy.
restore_settings() {
  trap '' HUP INT QUIT PIPE TERM
  [ "$was_in_coverage" = true ] && reset='ok = Call(riak_client, reset_node_for_coverage, []),' || reset=
  if ! (query "ok = Call(riak_client, tictacaae_resume_node, []), $reset io:format(\"refill as before~n\")") >/dev/null; then
    echo "$script: $node is not repaired, and its settings could not be restored: it may still be excluded from index queries. Run this again" >&2
  elif [ "$was_in_coverage" = true ]; then
    echo "$script: $node is not repaired, and serves index queries as before: results may be incomplete. Run this again" >&2
  else
    echo "$script: $node is not repaired, and is excluded from index queries, as before. Run this again" >&2
  fi
}
on_early_end restore_settings

query '
  ok = Call(riak_client, remove_node_from_coverage, []),
  ok = Call(riak_client, tictacaae_suspend_node, []),
  io:format("refill out~n")' >/dev/null || exit 1
echo "$node is excluded from index queries until it is repaired"

start=$(date +%s)
run=

# fill PARTITIONS: repairs the partitions from their neighbours and waits for completion.
fill() {
  # riak_client:repair_node returns ok even if repair is rejected because a neighbour is down or partitions are moving.
  repair_errors=$(query "
    Answers = [Call(riak_kv_vnode, repair, [P]) || P <- $1],
    Refused = [A || A <- Answers, case A of {ok, _} -> false; _ -> true end],
    io:format(\"refill ~0P~n\", [lists:usort(Refused), 20])") || exit 1
  case $repair_errors in
    '[]') ;;
    *badrpc*) fail "$node is not responding: start it, and run this again ($repair_errors)" ;;
    *down*) fail "a neighbour of $node is down, and holds required replicas: start it, and run this again ($repair_errors)" ;;
    *) fail "partitions are moving: wait (cluster/wait-settled.sh), and run this again ($repair_errors)" ;;
  esac

  last=
  while :; do
    # A restart or ownership change silently aborts the repair.
    progress=$(query '
      Busy = [P || P <- Own, riak_kv_vnode:repair_status(P) =:= in_progress],
      Moving = riak_core_ring:pending_changes(Ring) =/= [],
      io:format("refill ~b ~s ~s~p~n", [length(Busy), Moving, Call(os, getpid, []), Call(erlang, whereis, [riak_core_vnode_manager])])') || exit 1
    left=${progress%% *}
    progress=${progress#* }
    run=${run:-$progress}
    if [ "$progress" != "$run" ] || [ "${progress%% *}" = true ]; then
      fail "$node was restarted, or partitions moved: it is not repaired. Wait (cluster/wait-settled.sh), and run this again"
    fi
    [ "$left" != 0 ] || break
    [ "$left" = "$last" ] || echo "partitions to repair: $left"
    last=$left
    [ "$(($(date +%s) - start))" -lt "$wait_s" ] ||
      fail "$left partitions are not repaired after $wait_s s; the repair continues, see riak admin handoff summary. Run this again later"
    sleep "$poll_s"
  done
}

fill Own
# Riak repairs only from adjacent partitions. Neighbours on this same node were empty during the first pass.
[ "$beside" = 0 ] || fill Beside

# Override any participate_in_coverage setting from before the join.
query "
  ok = Call(riak_client, tictacaae_resume_node, []),
  ok = Call(application, set_env, [riak_core, participate_in_coverage, true]),
  ok = Call(riak_client, reset_node_for_coverage, []),
  io:format(\"refill back~n\")" >/dev/null || exit 1
trap - EXIT
echo "$node was repaired in $(($(date +%s) - start)) s, and serves index queries again"
echo 'If its disk was empty, it also needs the MapReduce module: cluster/install-module.sh'
