#!/bin/sh
# Repairs a stopped node that was restored from a backup made by Ringpost 0.7.0 or earlier. Riak 3.4.1 and later lose
# the data of such a node: the first start hides it, the second makes it unreadable, and the third overwrites it.
#
#   cluster/repair-restore.sh /var/lib/riak
#   cluster/repair-restore.sh --apply [--from BACKUP_FOLDER] /var/lib/riak
#
# Run it on the node's machine, as root or as Riak's user, with the node's platform_data_dir. Without --apply, this is a
# dry run. The script corrects the paths in leveled's manifests, and puts back the journals that Riak has hidden. Writes
# since the restore are kept. If Riak has overwritten journals, --from copies them from the node's extracted backup.
# A node that needs no repair is not changed. If interrupted, the script must be run again before the node is started.
#
#   RIAK_ERL   the Erlang runtime that comes with Riak (/usr/lib*/riak/erts-*/bin/erl)
#
# Exit code: 0 success or dry run, 1 failure or missing journals, 2 invalid arguments.
set -eu
. "$(dirname "$0")/ask.sh"

from=
previous=
for argument; do
  shift
  case $previous/$argument in
    --from/?*) from=$argument ;;
    */--from) ;;
    *) set -- "$@" "$argument" ;;
  esac
  previous=$argument
done
[ "$previous" != --from ] || usage_error
read_arguments 1 "$@"
data=$name

# A journal is a CDB file: 256 pairs that locate its hash tables, then the records, then those tables. Each record's key
# starts with its sequence number (SQN). The file is NAME.pnd while it is written, and then the immutable NAME.cdb.
journal_expression='
  Tables = fun(File) ->
    case file:open(File, [read, raw, binary]) of
      {ok, Fd} ->
        Read = file:read(Fd, 2048),
        ok = file:close(Fd),
        [{At, At + 8 * Slots} || {ok, Header} <- [Read], <<At:32/little, Slots:32/little>> <= Header, Slots > 0];
      {error, enoent} -> []
    end
  end,
  IsComplete = fun(File) -> lists:keymember(filelib:file_size(File), 2, Tables(File)) end,
  Keys = fun(File) ->
    {ok, Fd} = file:open(File, [read, raw, binary]),
    {End, _} = lists:min(Tables(File)),
    Scan = fun Scan(At) when At >= End -> ok = file:close(Fd), [];
               Scan(At) ->
                 {ok, <<KeyBytes:32/little, ValueBytes:32/little>>} = file:pread(Fd, At, 8),
                 {ok, Key} = file:pread(Fd, At + 8, KeyBytes),
                 [binary_to_term(Key) | Scan(At + 8 + KeyBytes + ValueBytes)]
           end,
    Scan(2048)
  end,'

# What leveled does to a journal whose path in the manifest leads through the symlink (OpenRiak/leveled
# src/leveled_inker.erl, open_all_manifest/3):
#
#   first start    renames NAME.cdb to NAME.bak
#   second start   creates an empty NAME.cdb, whose last key in later manifests is `empty`
#   compaction     drops the empty journal from the manifest
#   third start    renames the empty NAME.cdb to NAME.bak, unless it was dropped
#
# Plan returns the new manifest, the files to put back and the journals that are missing. An unlisted journal is
# obsolete if a listed one has some of its SQNs, and is listed again if its SQNs fall between two journals. If a listed
# one spans them without having any, compaction may have joined its neighbours while it was empty: it counts as missing.
plan_expression='
  Plan = fun({_, []}) -> {[], [], []}; ({Manifest, Old}) ->
    Folder = filename:join(filename:dirname(filename:dirname(Manifest)), "journal_files"),
    Backup = filename:join([From | lists:nthtail(length(filename:split(Data)), filename:split(Folder))]),
    Local = fun(Path) -> filename:join(Folder, lists:last(string:split(Path, "/journal_files/", trailing))) end,
    Sources = fun(Path) ->
      Copies = [filename:join(Backup, filename:basename(Path) ++ ".cdb") || From =/= ""],
      lists:filter(IsComplete, [Local(Path) ++ ".cdb", Local(Path) ++ ".bak" | Copies])
    end,
    Direct = fun(Name, Path) -> lists:append(string:replace(Path, "/backup/" ++ Name ++ "/leveled/", "/leveled/", trailing)) end,
    [{ActiveSqn, ActivePath, _, _} = Active | Closed] = [setelement(2, J, lists:foldl(Direct, element(2, J), Names)) || J <- Old],
    Listed = [case {LastKey, Sources(Path)} of
                {empty, [File | _]} -> {Sqn, Path, Pid, lists:last(Keys(File))};
                _ -> J
              end || {Sqn, Path, Pid, LastKey} = J <- Closed],
    Found = [filename:rootname(F) || Dir <- [Folder | [Backup || From =/= ""]], F <- filelib:wildcard("*.{bak,cdb}", Dir)],
    Unlisted = [filename:join(filename:dirname(ActivePath), Name)
                || Name <- lists:usort(Found) -- [filename:basename(Path) || {_, Path, _, _} <- Old]],
    Relist = fun(Path, {Journals, Missing}) ->
      case Sources(Path) of
        [] -> {Journals, [Path | Missing]};
        [File | _] ->
          [{First, _, _} | _] = All = Keys(File),
          {Last, _, _} = LastKey = lists:last(All),
          Lacks = fun(Other) -> [] =:= [S || {S, _, _} <- Keys(Other), S >= First, S =< Last] end,
          case [{Low < First andalso High > Last, P} || {Low, P, _, {High, _, _}} <- Journals, Low =< Last, High >= First] of
            [] when Last < ActiveSqn -> {[{First, Path, "", LastKey} | Journals], Missing};
            Others -> {Journals, [Path || {true, P} <- Others, [Other | _] <- [Sources(P)], Lacks(Other)] ++ Missing}
          end
      end
    end,
    {Journals, Missing} = lists:foldl(Relist, {Listed, []}, Unlisted),
    Paths = [Path || {_, Path, _, _} <- Journals, filelib:file_size(Local(Path) ++ ".pnd") =< 2048],
    {[Active | lists:reverse(lists:sort(Journals))],
     [{File, To} || Path <- Paths, To <- [Local(Path) ++ ".cdb"], [File | _] <- [Sources(Path)], File =/= To],
     [Local(Path) || Path <- Missing ++ [P || P <- Paths, Sources(P) =:= []]]}
  end,'

# Each step is a rename, and the manifest comes last, so a rerun finds what is left. The ledger is an index that Riak
# rebuilds from the journals. It may lack the keys of a hidden one.
apply_expression='
  Apply = fun(Manifest, Old, New, PutBack) ->
    Partition = filename:dirname(filename:dirname(filename:dirname(Manifest))),
    {ok, OwnerAndMode} = file:read_file_info(Manifest),
    Create = fun(To, Fill) ->
      Temporary = filename:join([Partition, "journal", "repair.tmp"]),
      {ok, Fd} = file:open(Temporary, [write, raw, binary]),
      Fill(Fd),
      ok = file:sync(Fd),
      ok = file:close(Fd),
      ok = file:write_file_info(Temporary, OwnerAndMode),
      ok = file:rename(Temporary, To)
    end,
    Ledger = filename:join(Partition, "ledger"),
    [ok = file:rename(Ledger, Ledger ++ ".stale") || PutBack =/= [] orelse length(New) > length(Old), filelib:is_dir(Ledger)],
    [case filename:extension(File) of
       ".bak" -> ok = file:rename(File, To);
       ".cdb" -> Create(To, fun(Fd) -> {ok, _} = file:copy(File, Fd) end)
     end || {File, To} <- PutBack],
    Next = integer_to_list(list_to_integer(filename:basename(Manifest, ".man")) + 1) ++ ".man",
    [Create(filename:join(filename:dirname(Manifest), Next), fun(Fd) -> ok = file:write(Fd, term_to_binary(New, [compressed])) end)
     || New =/= Old]
  end,'

# A running vnode has its active journal open. Unlike a ping, this also finds a node that is starting or has hung.
main_expression='
  Inodes = fun(Files) -> [{element(10, Info), element(12, Info)} || F <- Files, {ok, Info} <- [file:read_file_info(F)]] end,
  Written = Inodes([filename:join(Data, F) || F <- filelib:wildcard("leveled/*/journal/journal_files/*.pnd", Data)]),
  Written =:= Written -- Inodes(filelib:wildcard("/proc/[0-9]*/fd/*")) orelse throw(running),
  [io:format("link ~ts~n", [filename:join([Data, "backup", Name, "leveled"])]) || Name <- Names],
  [throw(copied) || Name <- Names, {error, einval} <- [file:read_link(filename:join([Data, "backup", Name, "leveled"]))]],
  Plans = [{Manifest, Old, Plan(Read)} || Names =/= [] orelse From =/= "", {Manifest, Old} = Read <- ReadManifests(node(), Data)],
  [begin
     [io:format("manifest ~ts~n", [Manifest]) || New =/= Old],
     [io:format("journal ~ts~n", [File]) || {File, _} <- PutBack],
     [io:format("missing ~ts.cdb~n", [File]) || File <- Missing],
     os:getenv("APPLY") =:= "yes" andalso Apply(Manifest, Old, New, PutBack)
   end || {Manifest, Old, {New, PutBack, Missing}} <- Plans],
  io:format("done~n")'

[ -d "$data/leveled" ] || fail "$data has no folder leveled: give the node's platform_data_dir, such as /var/lib/riak"
[ -w "$data/leveled" ] || fail "$data/leveled is not writable: run this as root, or as the user that runs Riak"
[ -z "$from" ] || [ -d "$from/leveled" ] || fail "$from has no folder leveled: give the folder that tar extracted from the backup"
erl=${RIAK_ERL:-$(printf '%s\n' /usr/lib*/riak/erts-*/bin/erl | tail -n 1)}
command -v "$erl" >/dev/null 2>&1 || fail "there is no $erl: set RIAK_ERL to erts-VERSION/bin/erl in the folder where Riak is installed"
running='the node is running: stop it, and run this again'
! has_line "$(run_riak riak ping)" pong || fail "$running"

warn_unfinished() {
  echo "$script: the node is not repaired. Do not start it before you have run this again" >&2
}
delete_stale_ledgers() {
  [ "$apply" = no ] || rm -rf -- "$data"/leveled/*/ledger.stale
}
[ "$apply" = no ] || on_early_end warn_unfinished
delete_stale_ledgers
output=$(DATA=$data FROM=$from APPLY=$apply "$erl" +Bd -noinput -boot no_dot_erlang -eval "
  try
    Data = filename:absname(os:getenv(\"DATA\")), From = os:getenv(\"FROM\"),
    $restore_expression Names = FindOldRestores(node(), Data),
    $journal_expression $plan_expression $apply_expression $main_expression
  catch _:Why -> io:format(\"failed ~0tP~n\", [Why, 20])
  end,
  halt()." 2>&1) || true
rows() {
  printf '%s\n' "$output" | sed -n "s/^$1 //p"
}
has_line "$output" 'done' || case $(rows failed) in
  running) fail "$running" ;;
  copied) fail "$(rows link) is a folder instead of a symlink, so it may hold newer data than $data/leveled. If the node has not run since the restore, delete that folder and run this again. Otherwise replace the node (cluster/README.md)" ;;
  *eacces* | *eperm*) fail "permission was denied in $data${from:+ or $from}: run this as root" ;;
  *enospc*) fail "the disk of $data is full: free up space, but keep all .bak files, and run this again" ;;
  *) fail "a file is unreadable or the repair was stopped. Run this again, and if it still fails, replace the node (cluster/README.md): $(printf '%s\n' "$output" | tail -n 3)" ;;
esac
delete_stale_ledgers
trap - EXIT

changes="manifests to correct: $(rows manifest | grep -c .), journals to put back: $(rows journal | grep -c .)" || true
if [ "$output" = 'done' ]; then
  echo "$data needs no repair."
elif [ "$apply" = no ]; then
  echo "$data needs the repair ($changes). Run this with --apply before you start the node."
else
  sync
fi
missing=$(rows missing)
[ "$apply" = no ] || [ -z "$missing" ] || echo "$data is partly repaired ($changes)."
[ -z "$missing" ] || fail "these journals are empty or cannot be put back:
$missing
Extract the backup that this node was restored from into another folder, and run this again with --from and that folder. If some remain, see \"Repair a restored node\" in cluster/README.md"
if [ "$apply" = yes ] && [ "$output" != 'done' ]; then
  # health.sh and backup.sh report the node for as long as the symlink exists.
  rows link | while IFS= read -r link; do
    rm -f -- "$link"
    rmdir -- "${link%/*}" 2>/dev/null || true
  done
  echo "$data is repaired ($changes). Start the node."
fi
