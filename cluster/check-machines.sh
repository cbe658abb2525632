#!/bin/sh
# Checks the operating system settings of a Riak cluster's machines and suggests fixes. Changes nothing.
#
#   RIAK_ADMIN='riak admin' cluster/check-machines.sh
#
# Uses `riak eval` to read each member's open file limit, swap, huge pages, cookie and ports. Requires Riak 3.x on
# Linux. To check the cluster itself, use health.sh.
#
#   RIAK_ADMIN        the command that runs riak-admin on any cluster node (see ask.sh)
#   RIAK_OPEN_FILES   minimum open file limit (65536)
#
# Exit code: 0 ready, 1 problems found, 2 invalid arguments.
set -eu
. "$(dirname "$0")/ask.sh"

open_files_min=${RIAK_OPEN_FILES:-65536}
only_help "$@"

# The public cookies are Riak's default, that of docker-compose.yml up to 0.6.0, and the placeholder in riak.conf.
machines_expression='
begin
  {ok, Ring} = riak_core_ring_manager:get_my_ring(),
  Look = fun(N) ->
    Call = fun(M, F, A) -> case rpc:call(N, M, F, A, 20000) of {badrpc, Why} -> throw(Why); Value -> Value end end,
    Env = fun(App, Key) -> case Call(application, get_env, [App, Key]) of {ok, Value} -> Value; _ -> none end end,
    Read = fun(File) -> case Call(file, read_file, [File]) of {ok, Text} -> Text; _ -> <<>> end end,
    Find = fun(Text, Pattern) ->
      case re:run(Text, Pattern, [{capture, all_but_first, list}]) of {match, [Found | _]} -> Found; _ -> "unknown" end
    end,
    Say = fun(Key, Value) -> io:format("node ~s ~s ~s~n", [N, Key, Value]) end,
    Listen = fun(All) -> string:join([io_lib:format("~s:~b", [Ip, Port]) || {Ip, Port} <- All], " ") end,
    Swaps = [L || L <- string:split(Read("/proc/swaps"), "\n", all), binary:match(L, <<"/">>) =/= nomatch],
    Say("files", Find(Read("/proc/self/limits"), "Max open files +([0-9]+|unlimited)")),
    Say("swap", integer_to_list(length(Swaps))),
    Say("pages", Find(Read("/sys/kernel/mm/transparent_hugepage/enabled"), "\\[([a-z]+)\\]")),
    IsPublic = lists:member(atom_to_list(Call(erlang, get_cookie, [])), ["riak", "ringpost", "change-me"]),
    Say("cookie", case IsPublic of true -> known; false -> own end),
    Say("range", io_lib:format("~p-~p", [Env(kernel, inet_dist_listen_min), Env(kernel, inet_dist_listen_max)])),
    Say("handoff", io_lib:format("~p", [Env(riak_core, handoff_port)])),
    Say("clients", Listen(Env(riak_api, pb)))
  end,
  [case catch Look(N) of ok -> ok; Why -> io:format("node ~s failed ~0P~n", [N, Why, 9]) end
   || {N, _} <- riak_core_ring:all_member_status(Ring)],
  done
end.'

few_files='' swapping='' huge_pages='' known_cookie='' any_port=''
check_machine() {
  failed=$(node_value "$1" failed)
  [ -z "$failed" ] || { found "$1" "could not be queried: $failed"; return 0; }
  files=$(node_value "$1" files)
  range=$(node_value "$1" range)
  echo "$1: $files open files; for clients $(node_value "$1" clients); for other nodes 4369, $(node_value "$1" handoff), $range"
  case $files in
    *[!0-9]*) ;;
    *) [ "$files" -ge "$open_files_min" ] || few_files="$few_files $1" ;;
  esac
  [ "$(node_value "$1" swap)" = 0 ] || swapping="$swapping $1"
  [ "$(node_value "$1" pages)" != always ] || huge_pages="$huge_pages $1"
  [ "$(node_value "$1" cookie)" = own ] || known_cookie="$known_cookie $1"
  case $range in *none*) any_port="$any_port $1" ;; esac
}

findings=0
# found NODES MESSAGE: reports a problem unless NODES is empty.
found() {
  [ -n "$1" ] || return 0
  findings=$((findings + 1))
  printf '! %s: %s\n' "${1# }" "$2"
}

need_eval 0
lines=$(riak_eval "$machines_expression")
nodes=$(printf '%s\n' "$lines" | sed -n 's/^node \([^ ]*\) .*/\1/p' | sort -u)
[ -n "$nodes" ] || fail "'$riak_command eval' returned: $lines"
for node in $nodes; do check_machine "$node"; done
found "$few_files" 'the open file limit is too low, and Riak stops when it is reached. Set LimitNOFILE=524288 in [Service] (systemctl edit riak)'
found "$swapping" 'swap is enabled, so a node slows down instead of failing. Run swapoff -a and remove swap from /etc/fstab'
found "$huge_pages" 'transparent huge pages cause intermittent pauses. Run echo madvise > /sys/kernel/mm/transparent_hugepage/enabled, at each boot'
found "$known_cookie" 'the Erlang cookie is a published default, which lets anyone run code on the node. Stop all nodes, and set the same secret distributed_cookie (openssl rand -hex 32) in riak.conf on each'
found "$any_port" 'Erlang distribution uses arbitrary ports, which prevents firewall rules. Set erlang.distribution.port_range.minimum and maximum in riak.conf'

if [ "$findings" -gt 0 ]; then
  echo "not ready: $findings found"
  exit 1
fi
echo 'ready'
