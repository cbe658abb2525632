#!/bin/sh
# Waits until a Riak cluster has settled: all members are up, the ring has converged and no handoff is pending. Run it
# between the steps of a rolling operation, before stopping the next node.
#
#   RIAK_ADMIN='riak admin' cluster/wait-settled.sh
#   RIAK_ADMIN='riak admin' cluster/wait-settled.sh https://blog.example.net
#
# Given the URLs of Ringpost servers, it also waits until /readyz of each reports "isSettled":true, which takes about
# five minutes after a node's restart. This needs curl.
#
# Three consecutive checks must pass, because a restarted node shows no pending handoff until its vnodes have started.
# The reason for waiting is printed whenever it changes.
#
#   RIAK_ADMIN     the command that runs riak-admin (see ask.sh)
#   RIAK_WAIT_S    timeout (3600)
#   RIAK_LOOK_S    polling interval (5)
#
# Exit code: 0 settled, 1 timeout, 2 invalid arguments.
set -eu
. "$(dirname "$0")/ask.sh"

wait_s=${RIAK_WAIT_S:-3600}
poll_s=${RIAK_LOOK_S:-5}
for url; do
  case $url in
    http://?* | https://?*) command -v curl >/dev/null 2>&1 || fail "install curl, which is needed to query $url" ;;
    -h | --help) usage_text && exit 0 ;;
    *) usage_error ;;
  esac
done
need_command

# Prints why Riak has not settled, or nothing if it has.
check_riak() {
  output=$(admin cluster status)
  need_text "$output"
  case $output in *'unknown command'*) fail "RIAK_ADMIN='$RIAK_ADMIN' failed to run 'cluster status': $output" ;; esac
  rows=$(member_rows "$output")
  [ -n "$rows" ] || { printf 'cluster status: %s\n' "$output" | head -n 1; return 0; }
  unavailable=$(printf '%s\n' "$rows" | awk '$2 != "valid" || $3 != "up" {
    state = $3 ~ /^down/ ? "down" : $3 == "up!" ? "still marked as down" : $3 == "up" ? $2 : $3
    printf "%s%s is %s", separator, $1, state; separator = "; "
  }')
  [ -z "$unavailable" ] || { echo "$unavailable"; return 0; }
  moving=$(printf '%s\n' "$rows" | awk '$4 != "--" { printf "%s%s will own %s %%", separator, $1, $4; separator = "; " }')
  [ -z "$moving" ] || { echo "$moving"; return 0; }
  output=$(admin ringready)
  case $output in 'TRUE '*) ;; *) printf '%s\n' "$output" | head -n 1; return 0 ;; esac
  output=$(admin transfers)
  waiting=$(printf '%s\n' "$output" | grep -e 'waiting to handoff' -e 'primary partitions running' || true)
  [ -z "$waiting" ] || { printf '%s\n' "$waiting" | paste -s -d ';' -; return 0; }
  case $output in *'No transfers active'*) ;; *) printf 'transfers: %s\n' "$output" | head -n 1 ;; esac
}

# check_servers URL…: prints why a Ringpost server has not settled, or nothing if all have.
check_servers() {
  for url; do
    url=${url%/}
    url=${url%/readyz}/readyz
    response=$(curl --silent --globoff --location --max-time "$riak_timeout_s" --write-out ' %{http_code}' "$url") ||
      { echo "the request to $url failed with curl's exit code $?: check the URL and the server"; return 0; }
    case $response in
      *'"isSettled":true'*' 200') continue ;;
      *'"isSettled":'*) echo "$url reports ${response% *}" ;;
      *) echo "$url responded with HTTP ${response##* } and no isSettled: check the URL and the server" ;;
    esac
    return 0
  done
}

start=$(date +%s)
quiet=0
last=
while :; do
  what=$(check_riak)
  [ -n "$what" ] || what=$(check_servers "$@")
  if [ -z "$what" ]; then
    quiet=$((quiet + 1))
    if [ "$quiet" -ge 3 ]; then
      echo "settled after $(($(date +%s) - start)) s"
      exit 0
    fi
  else
    quiet=0
    [ "$what" = "$last" ] || echo "waiting: $what"
    last=$what
  fi
  [ "$(($(date +%s) - start))" -lt "$wait_s" ] || fail "not settled after $wait_s s: ${what:-too few consecutive checks have passed}"
  sleep "$poll_s"
done
