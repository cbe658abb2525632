%%% @doc Mocks the parts of `riak eval' that the scripts in cluster/ use. Each call starts a new VM with the code path
%%%   that the node would have.
%%%
%%% Environment: EXPRESSION; NODE_FOLDER, which contains `etc' and `data'; MEMBERS, other nodes that are all down;
%%%   SECURITY, `on' if Riak security is enabled.
-module(fake_riak).

-export([main/0]).
%% Mocks of the modules that fake-riak-eval.ts lists.
-export([get_my_ring/0, all_member_status/1, all_owners/1, all_preflists/2, get_member_meta/3, pending_changes/1,
         nodes/1, is_enabled/0, mapred/3, local_client/0, hotbackup/4]).
-compile({no_auto_import, [nodes/1]}).

main() ->
    Folder = os:getenv("NODE_FOLDER"),
    Etc = filename:join(Folder, "etc"),
    ok = application:set_env(riak_core, platform_etc_dir, Etc),
    ok = application:set_env(riak_core, platform_data_dir, filename:join(Folder, "data")),
    ok = application:set_env(riak_kv, storage_backend, riak_kv_leveled_backend),
    ok = application:set_env(leveled, data_root, filename:join([Folder, "data", "leveled"])),
    Paths = case file:consult(filename:join(Etc, "advanced.config")) of
                {ok, [Config]} -> proplists:get_value(add_paths, proplists:get_value(riak_kv, Config));
                {error, enoent} -> []
            end,
    ok = application:set_env(riak_kv, add_paths, Paths),
    %% Until it restarts, a node keeps paths that were added manually.
    ok = code:add_paths(Paths ++ [filename:join([Folder, "data", "ringpost"])]),
    {ok, Tokens, _} = erl_scan:string(os:getenv("EXPRESSION")),
    {ok, Expressions} = erl_parse:parse_exprs(Tokens),
    {value, Value, _} = erl_eval:exprs(Expressions, []),
    io:format("~p~n", [Value]),
    halt().

get_my_ring() ->
    {ok, [node() | [list_to_atom(Name) || Name <- string:tokens(os:getenv("MEMBERS", ""), " ")]]}.

all_member_status(Members) ->
    [{Member, valid} || Member <- Members].

all_owners([Member | _]) -> [{0, Member}].
all_preflists(_Ring, _Replicas) -> [].
get_member_meta(_Ring, _Member, _Key) -> undefined.
pending_changes(_Ring) -> [].
nodes(riak_kv) -> [node()].
local_client() -> {ok, client}.

%% The test prepares leveled's output in the folder `hotbackup'.
hotbackup(Path, _Replicas, _Coverage, client) ->
    ok = filelib:ensure_dir(Path),
    {ok, file:rename(filename:join(os:getenv("NODE_FOLDER"), "hotbackup"), Path) =:= ok}.

is_enabled() ->
    os:getenv("SECURITY") =:= "on".

mapred(Inputs, [{map, {modfun, Module, Function}, Arg, true}], _TimeoutMs) ->
    {ok, lists:append([Module:Function({error, notfound}, KeyData, Arg)
                       || {{_Bucket, _Key}, KeyData} <- Inputs])}.
