#!/bin/sh
# Shared functions for querying Riak. The other scripts source this file; do not run it directly.
#
#   RIAK_ADMIN              the command that runs riak-admin on one cluster node. Defaults to the local
#                           riak-admin or `riak admin`. Examples:
#                           'riak admin' · riak-admin · '/opt/riak/bin/riak admin' ·
#                           'docker exec riak1 riak admin' · 'ssh riak1 riak-admin' · 'sudo riak admin' ·
#                           'docker compose exec -T riak1 riak admin' · 'npx ringpost riak admin' (embedded nodes)
#   RIAK_ADMIN_SECOND_SHELL yes if another shell parses the arguments again, as with ssh; otherwise no.
#                           Defaults to yes if the command starts with ssh.
#   RIAK_TIMEOUT_S          timeout for each command (120)
#
# Riak 3.2's riak-admin exits with 0 even on errors, so success is determined from its output. Empty output and
# timeouts are converted to error messages.
#
# The node's scripts must use nodetool, because erl_call discards output and cannot parse JSON. This file therefore
# sets USE_NODETOOL=true (3.2 and 3.4 accept no other value), through `env` when using ssh, docker or sudo.

# Some 3.x packages install only `riak`.
if [ -z "${RIAK_ADMIN:-}" ]; then
  RIAK_ADMIN='riak-admin'
  if ! command -v riak-admin >/dev/null 2>&1 && command -v riak >/dev/null 2>&1; then RIAK_ADMIN='riak admin'; fi
fi
riak_timeout_s=${RIAK_TIMEOUT_S:-120}
case $riak_timeout_s in '' | *[!0-9]*)
  echo "RIAK_TIMEOUT_S must be a number of seconds, not '$riak_timeout_s'" >&2
  exit 2
  ;;
esac
script=${0##*/}

# Prints the script's header comment.
usage_text() {
  sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$0"
}

usage_error() {
  usage_text >&2
  exit 2
}

# only_help ARGUMENT…: handles --help and rejects any other argument.
only_help() {
  case ${1:-} in
    '') ;;
    -h | --help) usage_text && exit 0 ;;
    *) usage_error ;;
  esac
}

# read_arguments COUNT ARGUMENT…: sets $apply to yes if --apply is given, and $name to the positional argument. COUNT
# is the required number of positional arguments (0 or 1).
# shellcheck disable=SC2034 # Used by the sourcing scripts.
read_arguments() {
  apply=no
  name=
  wanted=$1
  shift
  for argument; do
    case $argument in
      --apply) apply=yes ;;
      -h | --help) usage_text && exit 0 ;;
      '' | -*) usage_error ;;
      *) name=$argument && wanted=$((wanted - 1)) ;;
    esac
  done
  [ "$wanted" -eq 0 ] || usage_error
}

fail() {
  printf '%s: %s\n' "$script" "$1" >&2
  exit 1
}

# on_early_end COMMAND: runs COMMAND if the script exits before `trap - EXIT`, after an error or a signal.
on_early_end() {
  # shellcheck disable=SC2064 # Expand now, not when the trap fires.
  trap "$1" EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 131' QUIT
  trap 'exit 141' PIPE
  trap 'exit 143' TERM
}

# Quotes one argument for a POSIX shell.
quoted() {
  case $1 in
    '' | *[!A-Za-z0-9_./:@=-]*)
      printf "'%s'" "$(printf '%s' "$1" | sed "s/'/'\\\\''/g")"
      ;;
    *) printf '%s' "$1" ;;
  esac
}

# Sets $admin_command, and $riak_command to the matching `riak` command (empty if unknown).
parse_admin_command() {
  admin_command=$RIAK_ADMIN
  riak_command=
  set -f
  # shellcheck disable=SC2086 # Word splitting is intended.
  set -- $RIAK_ADMIN
  set +f
  [ $# -gt 0 ] || fail 'RIAK_ADMIN is empty'
  case ${1##*/} in ssh) second_shell=yes ;; *) second_shell=no ;; esac
  second_shell=${RIAK_ADMIN_SECOND_SHELL:-$second_shell}

  before=
  while [ $# -gt 2 ]; do
    before="$before$1 "
    shift
  done
  case $* in
    riak' admin' | */riak' admin') riak=$1 admin=' admin' ;;
    *' riak-admin' | *' '*/riak-admin) before="$before$1 " riak=${2%-admin} admin=-admin ;;
    riak-admin | */riak-admin) riak=${1%-admin} admin=-admin ;;
    *) return 0 ;;
  esac
  case " $before" in
    # These would take `env` for a script or a package.
    ' ' | ' node '* | *'/bin/node '* | *[\ /]npx' '* | *' npm '* | *' pnpm '* | *' yarn '*) export USE_NODETOOL=true ;;
    *' USE_NODETOOL='*) ;;
    *) before="${before}env USE_NODETOOL=true " ;;
  esac
  admin_command=$before$riak$admin
  riak_command=$before$riak
}

# run_riak COMMAND ARGUMENT…: prints stdout and stderr. Always succeeds and always prints something.
run_riak() {
  words=$1
  shift
  if [ "$second_shell" = yes ]; then
    for argument; do
      shift
      set -- "$@" "$(quoted "$argument")"
    done
  fi
  set -f
  # shellcheck disable=SC2086 # Word splitting is intended.
  set -- $words "$@"
  set +f
  # Standard input may be the list of types: riak-admin must not read from it.
  if command -v timeout >/dev/null 2>&1; then
    output=$(timeout "$riak_timeout_s" "$@" </dev/null 2>&1) && code=0 || code=$?
  elif command -v perl >/dev/null 2>&1; then
    output=$(perl -e 'alarm shift; exec @ARGV; exit 127' "$riak_timeout_s" "$@" </dev/null 2>&1) &&
      code=0 || code=$?
  else
    output=$("$@" </dev/null 2>&1) && code=0 || code=$?
  fi
  case $code in
    # Exit codes of timeout and SIGALRM. Any output so far is incomplete.
    124 | 142) printf 'no response within %s s\n' "$riak_timeout_s" ;;
    *) if [ -n "$output" ]; then printf '%s\n' "$output"; else printf 'no output, exit code %s\n' "$code"; fi ;;
  esac
}

admin() {
  admin_output=$(run_riak "$admin_command" "$@")
  case $admin_output in
    # In `… ringpost riak admin`, only the response shows whether ringpost is the CLI, or a host or container.
    *"unknown command 'env'"*) run_riak "$RIAK_ADMIN" "$@" ;;
    *) printf '%s\n' "$admin_output" ;;
  esac
}

# riak_eval EXPRESSION: evaluates an Erlang expression, ending in a dot, on one Riak 3.x node.
riak_eval() {
  run_riak "$riak_command" eval "$1"
}

# Prints a riak-admin command line that can be pasted into a shell.
command_line() {
  printf '%s' "$RIAK_ADMIN"
  for argument; do
    [ "$second_shell" = no ] || argument=$(quoted "$argument")
    printf ' %s' "$(quoted "$argument")"
  done
  printf '\n'
}

# node_value NODE KEY: prints VALUE from the first 'node NODE KEY VALUE' line in $lines.
# shellcheck disable=SC2154 # The scripts set lines.
node_value() {
  printf '%s\n' "$lines" | sed -n "s/^node $1 $2 //p" | head -n 1
}

# has_line TEXT LINE: succeeds if a line of TEXT equals LINE.
has_line() {
  printf '%s\n' "$1" | grep -Fqx -- "$2"
}

# Prints 'node status availability pending' for each member in the output of `cluster status`.
member_rows() {
  printf '%s\n' "$1" | awk -F'|' 'NF >= 7 && $2 ~ /@/ {
    node = $2; gsub(/\([^)]*\)/, "", node); gsub(/ /, "", node)
    for (i = 3; i <= 6; i++) gsub(/ /, "", $i)
    print node, $3, $4, $6
  }'
}

# need_text OUTPUT: exits if the node's scripts discarded Riak's output.
need_text() {
  [ "$1" != ok ] ||
    fail "riak-admin returned no output: the scripts of this node use erl_call. Set USE_NODETOOL=true for them, as in RIAK_ADMIN='env USE_NODETOOL=true riak admin'"
}

# Exits if the command in RIAK_ADMIN is not installed.
need_command() {
  set -f
  # shellcheck disable=SC2086 # Word splitting is intended.
  set -- $RIAK_ADMIN
  set +f
  command -v "$1" >/dev/null 2>&1 ||
    fail "there is no command '$1' here: set RIAK_ADMIN to the command that runs riak admin on a node of the cluster, such as 'ssh riak1 sudo riak admin', or 'docker compose exec -T riak1 riak admin' with Compose"
}

# Exits with an explanation if riak-admin does not work.
check_admin() {
  need_command
  output=$(admin bucket-type list)
  need_text "$output"
  case $output in
    *'default (active)'*) return 0 ;;
    *'not running'* | *'not responding'*)
      fail "the node of RIAK_ADMIN='$RIAK_ADMIN' is not running: start it, or use another node"
      ;;
  esac
  fail "RIAK_ADMIN='$RIAK_ADMIN' failed to run 'bucket-type list': $output"
}

# Exits if $riak_command is unknown.
need_riak_command() {
  [ -n "$riak_command" ] ||
    fail "RIAK_ADMIN='$RIAK_ADMIN' does not end in 'riak admin' or 'riak-admin', so the 'riak eval' command cannot be derived from it"
}

# need_eval CODE: exits with CODE if `riak eval` is unavailable, as on Riak 2.x and embedded nodes.
need_eval() {
  check_admin
  case $(admin status) in
    *sys_system_version*Ringpost* | *sys_system_version*'Erlang R1'*)
      echo 'Riak 2.x and embedded nodes do not support "riak eval": nothing was done.'
      exit "$1"
      ;;
  esac
  need_riak_command
}

# Binds two Erlang functions of a node and its data folder. ReadManifests returns each partition's current manifest,
# with its journals from newest to oldest. FindOldRestores returns the names of the backups that need repair-restore.sh:
# up to Ringpost 0.7.0, a backup's manifests named its journals through a symlink, backup/NAME/leveled.
# shellcheck disable=SC2034 # Used by the sourcing scripts.
restore_expression='
  ReadManifests = fun(At, DataDir) ->
    Glob = fun(Pattern, Dir) -> [filename:join(Dir, F) || F <- rpc:call(At, filelib, wildcard, [Pattern, Dir], 60000)] end,
    [begin
       {_, Newest} = lists:max([{length(F), F} || F <- Versions]),
       {ok, Bytes} = rpc:call(At, file, read_file, [Newest], 60000),
       {Newest, lists:reverse(lists:sort(binary_to_term(Bytes)))}
     end || Dir <- Glob("leveled/*/journal/journal_manifest", DataDir), [_ | _] = Versions <- [Glob("*.man", Dir)]]
  end,
  FindOldRestores = fun(At, DataDir) ->
    Linked = [filename:basename(filename:dirname(L)) || L <- rpc:call(At, filelib, wildcard, ["backup/*/leveled", DataDir], 60000),
              {ok, _} <- [rpc:call(At, file, read_link, [filename:join(DataDir, L)], 60000)]],
    lists:usort(Linked ++ [Backup || {_, Entries} <- ReadManifests(At, DataDir), {_, Journal, _, _} <- Entries,
      [_, "journal_files", "journal", _, "leveled", Backup, "backup" | _] <- [lists:reverse(filename:split(Journal))],
      not lists:suffix(["backup", Backup], filename:split(DataDir))])
  end,'

parse_admin_command
