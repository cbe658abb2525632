#!/bin/sh
# Checks the health of a Riak cluster and suggests fixes. Changes nothing.
#
#   RIAK_ADMIN='riak admin' cluster/health.sh
#   RIAK_ADMIN='ssh riak1 riak-admin' cluster/health.sh
#
# Queries one node for membership, ring, transfers and bucket types. On Riak 3.x, `riak eval` also checks each member's
# version, services, backend, disk, anti-entropy, siblings and clock, and whether it needs repair-restore.sh. Otherwise
# only the queried node is checked.
#
#   RIAK_ADMIN             the command that runs riak-admin (see ask.sh)
#   RIAK_DISK_PERCENT      warning threshold for disk usage (80)
#   RIAK_SIBLINGS          warning threshold for siblings per object (10)
#   RIAK_CLOCK_MS          warning threshold for clock skew (1000)
#   RIAK_QUEUE             warning threshold for the replication queue length (1000)
#
# Exit code: 0 healthy, 1 problems found, 2 invalid arguments.
set -eu
. "$(dirname "$0")/ask.sh"

disk_percent_max=${RIAK_DISK_PERCENT:-80}
siblings_max=${RIAK_SIBLINGS:-10}
clock_ms_max=${RIAK_CLOCK_MS:-1000}
queue_max=${RIAK_QUEUE:-1000}
object_bytes_max=2000000
only_help "$@"

findings=0
found() {
  findings=$((findings + 1))
  printf '! %s\n' "$1"
}

# The advice for anything that ends when handoff does. check_members changes it if a node is down.
wait_advice='wait (cluster/wait-settled.sh)'

# check_member NODE STATUS AVAILABILITY PENDING
check_member() {
  case $RIAK_ADMIN in
    *compose*' exec '*)
      # In docker-compose.yml, the service riak2 runs openriak-kv@riak2.internal.
      host=${1#*@}
      start="${RIAK_ADMIN%% exec *} start ${host%%.*}"
      replace='replace it ("Replace a lost disk" in docs/compose.md)'
      ;;
    *) start='systemctl start riak' replace='replace it (cluster/README.md)' ;;
  esac
  case $2 in
    valid | down) ;;
    joining) found "$1 has a staged join that is not committed: riak admin cluster plan, then commit; or clear, which stops it" ;;
    *) found "$1 is $2, which must finish before other changes; $wait_advice" ;;
  esac
  # member-status and the ring also report a dead node as "valid". Only this column shows availability.
  case $3 in
    up) ;;
    'down!') found "$1 is not responding. Start it ($start); if it or its disk is lost, $replace" ;;
    down) found "$1 is marked as down. Start it ($start) to clear the mark, or $replace" ;;
    'up!') found "$1 is responding but is marked as down: the mark clears within a minute" ;;
    *) found "$1 has the unexpected availability '$3'" ;;
  esac
  [ "$4" = -- ] || found "$1 will own $4 % of the ring: partitions are moving; $wait_advice"
}

check_members() {
  output=$(admin cluster status)
  rows=$(member_rows "$output")
  if [ -z "$rows" ]; then
    found "riak-admin cluster status returned: $output"
    return 0
  fi
  down=$(printf '%s\n' "$rows" | awk '$3 ~ /^down/ { printf "%s%s", separator, $1; separator = ", " }')
  [ -z "$down" ] || wait_advice="first start or replace $down, because a down node blocks this"
  has_line "$output" 'Ring ready: true' || found "the members do not agree on the ring yet (riak admin ring-status); $wait_advice"
  count=0
  while read -r node status available pending; do
    count=$((count + 1))
    check_member "$node" "$status" "$available" "$pending"
  done <<EOF
$rows
EOF
  echo "members: $count"
}

check_ring() {
  output=$(admin ringready)
  case $output in
    'TRUE '*) ;;
    # Down nodes were already reported.
    'FALSE '*' down.'*) ;;
    *) found "riak-admin ringready returned: $output" ;;
  esac
}

check_transfers() {
  output=$(admin transfers)
  waiting=$(printf '%s\n' "$output" | grep -e 'waiting to handoff' -e 'primary partitions running' || true)
  if [ -n "$waiting" ]; then
    found "handoff is pending, and reads may miss data until it completes; $wait_advice:"
    printf '%s\n' "$waiting" | sed 's/^/    /'
  else
    case $output in
      *'No transfers active'*) echo 'transfers: none' ;;
      *'are currently down'*) ;;
      *) found "riak-admin transfers returned: $output" ;;
    esac
  fi
}

# bucket-types.sh and `ringpost doctor` check their properties.
check_types() {
  output=$(admin bucket-type list)
  missing=
  for type in posts revisions drafts comments slugs threads indexes media authors tokens sites counters quarantine; do
    has_line "$output" "$type (active)" || missing="$missing $type"
  done
  [ -z "$missing" ] || found "bucket types are missing or inactive:$missing. Run npx ringpost riak bucket-types | cluster/bucket-types.sh"
}

nodes_expression='
  {ok, Ring} = riak_core_ring_manager:get_my_ring(),
  Ask = fun(Node) ->
    Call = fun(Mod, Fun, Args) ->
      case rpc:call(Node, Mod, Fun, Args, 20000) of {badrpc, Why} -> throw(Why); Value -> Value end
    end,
    Env = fun(App, Key, Default) ->
      case Call(application, get_env, [App, Key]) of {ok, Value} -> Value; undefined -> Default end
    end,
    IsAsked = riak_core_ring:get_member_meta(Ring, Node, participate_in_coverage) =/= false,
    {_, Version} = Call(init, script_id, []),
    Data = Call(filename, absname, [Env(riak_core, platform_data_dir, "/")]),
    Disk = [{length(Mount), Percent} || {Mount, _, Percent} <- Call(disksup, get_disk_data, []), lists:prefix(Mount, Data)],
    {_, Full} = lists:max([{0, 0} | Disk]),
    Classic = case Env(riak_kv, anti_entropy, {off, []}) of {on, _} -> on; _ -> off end,
    Aae = case {Env(riak_kv, tictacaae_active, passive), Classic} of
      {active, _} -> tictac; {_, on} -> classic; _ -> none
    end,
    Posts = case Call(riak_core_bucket_type, get, [<<"posts">>]) of Props when is_list(Props) -> Props; _ -> [{sync_on_write, none}] end,
    Synced = case {Env(leveled, sync_strategy, none), Env(eleveldb, sync, false)} of
      {none, false} -> proplists:get_value(sync_on_write, Posts, backend);
      _ -> all
    end,
    Stats = Call(riak_kv_status, get_stats, [console]),
    Stat = fun(Key) -> proplists:get_value(Key, Stats, 0) end,
    Sources = case Env(riak_kv, replrtq_enablesrc, false) of
      true -> string:tokens(Env(riak_kv, replrtq_srcqueue, ""), "|");
      _ -> []
    end,
    Lengths = [Call(riak_kv_replrtq_src, length_rtq, [list_to_atom(hd(string:tokens(Source, ":")))]) || Source <- Sources],
    Replicated = case Sources of
      [] -> [];
      _ -> [
        {queued, lists:sum([A + B + C || {_, {A, B, C}} <- Lengths])},
        {unfetched, Stat(ngrrepl_error)},
        {dropped, Stat(ngrrepl_srcdiscard_total)},
        {compares, Env(riak_kv, ttaaefs_scope, disabled)},
        {deletes, Env(riak_kv, delete_mode, 3000)}
      ]
    end,
    Before = os:system_time(millisecond),
    There = Call(os, system_time, [millisecond]),
    After = os:system_time(millisecond),
    io:format("node ~s version ~s~n", [Node, Version]),
    io:format("node ~s otp ~s~n", [Node, Call(erlang, system_info, [otp_release])]),
    io:format("node ~s backend ~s~n", [Node, Env(riak_kv, storage_backend, none)]),
    io:format("node ~s services ~0p~n", [Node, riak_core_node_watcher:services(Node)]),
    io:format("node ~s disk ~b~n", [Node, Full]),
    io:format("node ~s aae ~s~n", [Node, Aae]),
    io:format("node ~s suspended ~s~n", [Node, Env(riak_kv, tictacaae_suspend, false)]),
    io:format("node ~s queried ~s~n", [Node, IsAsked]),
    io:format("node ~s synced ~s~n", [Node, Synced]),
    [io:format("node ~s unrepaired ~ts~n", [Node, Data]) || FindOldRestores(Node, Data) =/= []],
    io:format("node ~s siblings ~p~n", [Node, Stat(node_get_fsm_siblings_100)]),
    io:format("node ~s object ~p~n", [Node, Stat(node_get_fsm_objsize_100)]),
    [io:format("node ~s ~s ~p~n", [Node, Key, Value]) || {Key, Value} <- Replicated],
    io:format("node ~s clock ~b~n", [Node, There - (Before + After) div 2])
  end,
  Owners = [N || {_, N} <- riak_core_ring:all_owners(Ring)],
  Threes = [lists:sublist(Owners ++ Owners, First, 3) || First <- lists:seq(1, length(Owners))],
  io:format("together ~b~n", [100 * length([T || T <- Threes, length(lists:usort(T)) < 3]) div length(Owners)]),
  [io:format("node_confirms ~p~n", [Confirms])
   || Type <- [riak_core_bucket_type:get(<<"posts">>)], is_list(Type), {node_confirms, Confirms} <- Type],
  [case N =:= node() orelse net_adm:ping(N) =:= pong of
     true -> case (catch Ask(N)) of ok -> ok; Why -> io:format("node ~s failed ~0P~n", [N, Why, 9]) end;
     false -> ok
   end || {N, _} <- riak_core_ring:all_member_status(Ring)],
  done
end.'

# Fallback for Riak 2.x and embedded nodes: reports on the queried node only, from `status` and `services`.
node_lines() {
  output=$(admin status)
  node=$(printf '%s\n' "$output" | sed -n "s/^nodename : '\{0,1\}\([^']*\)'\{0,1\}$/\1/p")
  if [ -z "$node" ]; then
    echo "node ? failed $(printf '%s' "$output" | head -n 3 | tr '\n' ' ')"
    return 0
  fi
  # {"/data",264212084,26}: mount, KiB, percent. The first entry follows "disk : [".
  full=$(printf '%s\n' "$output" | sed -n 's/^disk : \[/ /; s/^ *{"\(\/[^"]*\)",[0-9]*,\([0-9]*\)}.*/\1 \2/p' |
    awk '$1 !~ /^\/(dev|sys|proc|run|boot|snap)/ && $2 > most { most = $2 } END { print most }')
  printf '%s\n' "$output" | sed -n "
    s/^storage_backend : /node $node backend /p
    s/^sys_system_version : <<\"\(.*\)\">>$/node $node version \1/p
    s/^node_get_fsm_siblings_100 : /node $node siblings /p
    s/^node_get_fsm_objsize_100 : /node $node object /p"
  echo "node $node disk $full"
  echo "node $node services $(admin services)"
}

# reaches VALUE THRESHOLD: succeeds if VALUE is a number and at least THRESHOLD.
reaches() {
  case $1 in '' | *[!0-9]*) return 1 ;; esac
  [ "$1" -ge "$2" ]
}

check_node() {
  node=$1
  failed=$(node_value "$node" failed)
  if [ -n "$failed" ]; then
    found "$node could not be queried: $failed"
    return 0
  fi
  backend=$(node_value "$node" backend)
  disk=$(node_value "$node" disk)
  siblings=$(node_value "$node" siblings)
  clock=$(node_value "$node" clock)
  aae=$(node_value "$node" aae)
  echo "$node: $(node_value "$node" version), ${backend#riak_kv_}, disk ${disk:-?} % full, siblings at most ${siblings:-?} in a minute${aae:+, anti-entropy $aae}${clock:+, clock $clock ms from the queried node}"
  case $(node_value "$node" version) in
    3.2.3 | 3.2.3[!0-9]*) found "$node runs Riak 3.2.3, where a bug in leveled restarts vnodes under load: upgrade to 3.4.2, or at least 3.2.4, one node at a time (cluster/README.md)" ;;
  esac
  unrepaired=$(node_value "$node" unrepaired)
  [ -z "$unrepaired" ] || found "$node was restored from a backup of Ringpost 0.7.0 or earlier, whose data Riak 3.4.1 and later lose. Before any restart or upgrade, stop it and run this on its machine: cluster/repair-restore.sh --apply $(quoted "$unrepaired")"
  case $(node_value "$node" services) in
    *riak_kv*) ;;
    *) found "$node is not running riak_kv: wait for it to start, or check its log (riak admin wait-for-service riak_kv)" ;;
  esac
  case $backend in
    *bitcask*) found "$node uses bitcask, which has no secondary indexes: storage_backend = leveled (cluster/riak.conf), node by node (README, replace)" ;;
  esac
  ! reaches "$disk" "$disk_percent_max" || found "$node: its data disk is $disk % full: add a node or a larger disk before it is 90; a full disk stops the node"
  ! reaches "$siblings" "$siblings_max" || found "$node: an object with $siblings siblings was read: ringpost doctor identifies it; at 100 Riak rejects writes to it"
  ! reaches "$(node_value "$node" object)" "$object_bytes_max" || found "$node: an object of $(node_value "$node" object) bytes was read; Ringpost writes at most 1 MiB, siblings add up: ringpost doctor"
  ! reaches "${clock#-}" "$clock_ms_max" || found "$node: its clock is $clock ms off that of the queried node: is NTP running there?"
  [ "$(node_value "$node" synced)" != backend ] || found "$node acknowledges posts before syncing them to disk, and a cluster-wide power failure can lose them: npx ringpost riak bucket-types | cluster/bucket-types.sh --apply"
  [ "$(node_value "$node" queried)" != false ] || found "$node is excluded from index queries: backups fail, and so do queries when another node is down. Its repair is pending or was interrupted: cluster/refill-node.sh --apply $node"
  [ "$(node_value "$node" suspended)" != true ] || found "$node has anti-entropy suspended because its repair was interrupted: cluster/refill-node.sh --apply $node, or riak eval 'riak_client:tictacaae_resume_node().' there"
  [ "$aae" != none ] || found "$node has no anti-entropy, so unread data is never repaired: set tictacaae_active = active (cluster/riak.conf), then restart"
}

# check_replication NODE: checks replication to another data centre, if configured.
check_replication() {
  queued=$(node_value "$1" queued)
  [ -n "$queued" ] || return 0
  echo "$1: $queued objects are queued for the other data centre"
  ! reaches "$queued" "$queue_max" || found "$1: its writes are not reaching the other data centre: is the link down, or is this node missing from the remote replrtq_sinkpeers? Nothing is lost meanwhile"
  ! reaches "$(node_value "$1" unfetched)" 1 || found "$1: in the last minute it could not fetch from a node of the other data centre: is the link down, a node there down, or an address of replrtq_sinkpeers wrong? See its log"
  ! reaches "$(node_value "$1" dropped)" 1 || found "$1: its queue was full, and $(node_value "$1" dropped) objects must wait for the hourly full sync: cluster/send-all.sh is faster"
  [ "$(node_value "$1" compares)" != disabled ] || found "$1 has full sync disabled, so queue entries lost in a restart are never replicated: set ttaaefs_scope = all (cluster/replication.conf)"
  [ "$(node_value "$1" deletes)" = keep ] || found "$1: deleted objects can be resurrected by the other data centre: set {delete_mode, keep} for riak_kv in advanced.config (docs/data-centres.md)"
}

check_nodes() {
  output=
  [ -z "$riak_command" ] || output=$(riak_eval "begin $restore_expression $nodes_expression")
  together=$(printf '%s\n' "$output" | sed -n 's/^together //p')
  # The best ring of three nodes and 64 partitions has 3 %.
  remedy=
  ! reaches "$together" 13 || remedy=' ("Improve the ring" in cluster/README.md)'
  [ "${together:-0}" = 0 ] || echo "replicas: $together % of all keys have two of their three replicas on one node$remedy"
  # Protocol Buffers clients, including ringpost doctor, cannot read this property.
  confirms=$(printf '%s\n' "$output" | sed -n 's/^node_confirms //p')
  case $confirms in
    '' | 0 | 1 | one) ;;
    *) found "the bucket type posts has node_confirms = $confirms, so Riak rejects edits when too few nodes are reachable: $(command_line bucket-type update posts '{"props":{"node_confirms":0}}')" ;;
  esac
  lines=$(printf '%s\n' "$output" | grep '^node ' || true)
  [ -n "$lines" ] || lines=$(node_lines)
  for node in $(printf '%s\n' "$lines" | awk '!seen[$2]++ { print $2 }'); do
    check_node "$node"
    check_replication "$node"
  done
  versions=$(printf '%s\n' "$lines" | awk '$3 == "version" { $1 = $2 = $3 = ""; print }' | sort -u | wc -l)
  [ "$versions" -le 1 ] || found 'the members run different versions of Riak: finish the upgrade, one node at a time'
}

check_admin
check_members
check_ring
check_transfers
check_types
check_nodes
if [ "$findings" -gt 0 ]; then
  echo "not healthy: $findings found"
  exit 1
fi
echo healthy
