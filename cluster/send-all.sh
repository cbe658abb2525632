#!/bin/sh
# Seeds a new data centre with the data of all sites. Requires Riak 3.0.7 or later.
#
#   npx ringpost riak bucket-types | cluster/send-all.sh [--apply]
#
# Without --apply, this is a dry run. The script adds every key to the replication queues (cluster/replication.conf),
# where new writes take priority. Objects are merged with existing ones, so it is safe to run again.
#
# Standard input: the bucket types, one per line, starting with the name.
#
#   RIAK_ADMIN      the command that runs riak-admin on any cluster node (see ask.sh)
#   RIAK_TIMEOUT_S  timeout for listing all keys (3600)
#
# Exit code: 0 success or dry run, 1 failure, 2 invalid arguments.
set -eu
RIAK_TIMEOUT_S=${RIAK_TIMEOUT_S:-3600}
. "$(dirname "$0")/ask.sh"

read_arguments 0 "$@"

types=
while read -r type _; do
  case $type in
    '') ;;
    *[!a-z_-]*) fail "invalid bucket type name: $type" ;;
    *) types="$types${types:+, }<<\"$type\">>" ;;
  esac
done
[ -n "$types" ] || fail 'no types on standard input: npx ringpost riak bucket-types | cluster/send-all.sh'
if [ "$apply" = yes ]; then fold='{repl_keys_range, Bucket, all, all, Queue}'; else fold='{object_stats, Bucket, all, all}'; fi

need_eval 1
output=$(riak_eval "
  begin
    Send = fun(Queue, Bucket) ->
      _ = Queue,
      case riak_client:aae_fold($fold) of
        {ok, [{total_count, Count} | _]} -> Count;
        {ok, {_, Count, _, _}} -> Count;
        Other -> Other
      end
    end,
    case application:get_env(riak_kv, replrtq_enablesrc) of
      {ok, true} ->
        {ok, Queues} = application:get_env(riak_kv, replrtq_srcqueue),
        Queue = list_to_atom(hd(string:tokens(Queues, \":|\"))),
        {ok, Buckets} = riak_client:aae_fold({list_buckets, 3}),
        [io:format(\"sent ~s ~0P~n\", [Type, Send(Queue, {Type, Site}), 9]) ||
          {Type, Site} <- Buckets, lists:member(Type, [$types])];
      _ -> io:format(\"sent nothing~n\")
    end,
    done
  end.")
lines=$(printf '%s\n' "$output" | sed -n 's/^sent //p')
[ "$lines" != nothing ] ||
  fail 'replication is not enabled: cluster/replication.conf is not in riak.conf of the queried node'
failed=$(printf '%s\n' "$lines" | grep -v ' [0-9][0-9]*$') || true
if [ -n "$failed" ] || ! has_line "$output" 'done'; then
  fail "the key scan did not complete: run this again. '$riak_command eval' returned: $output"
fi
total=$(printf '%s\n' "$lines" | awk '{ sum += $NF } END { print sum + 0 }')
if [ "$apply" = no ]; then
  echo "With --apply, $total objects of all sites are sent to the other data centre, which merges them with its own data."
else
  echo "$total objects were queued; cluster/health.sh shows the queue length"
fi
