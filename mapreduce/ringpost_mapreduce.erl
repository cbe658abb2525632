%%% @doc Ringpost's MapReduce functions. Install this module on every node of a Riak KV 3.x cluster.
%%%
%%%   map_posts      a post's listing entries and slug claims
%%%   map_tags       only entries in `tag/...'
%%%   map_months     only entries in `all' and `month/...'
%%%   map_threads    a comment's thread entries
%%%   map_slugs      the stored claims to a slug
%%%   reduce_rows    sorts and deduplicates
%%%   map_synced     whether a bucket type syncs writes before acknowledging them (`ringpost doctor')
%%%   map_unqueried  the members excluded from coverage queries (`ringpost doctor')
%%%
%%% `README.md' describes the rows. Golden tests compare this module with the reference implementation,
%%% `ringpost-mapreduce.ts'.
%%%
%%% Invariant: a map function never fails and never guesses. On any error it returns one `unresolved' row, and the store
%%% reads that object itself.
%%%
%%% Requires the node's `mochijson2', `riak_object' and `crypto' modules, and OTP 22 to 26.
-module(ringpost_mapreduce).

-export([map_posts/3, map_tags/3, map_months/3, map_threads/3, map_slugs/3, reduce_rows/2]).
-export([map_synced/3, map_unqueried/3]).

%% Times that a JavaScript Date can hold, ms.
-define(TIME_MS_MAX, 8640000000000000).
%% The largest integer that a double represents exactly.
-define(SAFE_MAX, 9007199254740991).
%% The latest time whose sort key is exact in doubles.
-define(SORTABLE_MS_MAX, (?SAFE_MAX - ?TIME_MS_MAX)).
%% The smallest integer that rounds to infinity as a double.
-define(BEYOND_DOUBLES, ((1 bsl 1024) - (1 bsl 970))).
%% Deeper values are left to the store: ours are 7 deep.
-define(DEPTH_MAX, 32).
-define(EPOCH_DAYS, 719528).

%% Map functions receive the object, the input's key data and the phase argument. Riak does not identify a missing
%% object, so jobs pass the key as key data and `[Type, Bucket]' as the argument.

map_posts(Found, KeyData, Arg) ->
    map(Found, KeyData, Arg, fun(Json) -> listing_rows(Json) ++ claim_rows(Json) end).

map_tags(Found, KeyData, Arg) ->
    map(Found, KeyData, Arg,
        fun(Json) -> [Row || [<<"tag/", _/binary>> | _] = Row <- listing_rows(Json)] end).

map_months(Found, KeyData, Arg) ->
    map(Found, KeyData, Arg,
        fun(Json) -> [Row || [Index | _] = Row <- listing_rows(Json), is_month(Index)] end).

map_threads(Found, KeyData, Arg) ->
    map(Found, KeyData, Arg, fun comment_rows/1).

map_slugs(Found, KeyData, Arg) ->
    map(Found, KeyData, Arg, fun(Json) -> stored_claim_rows(riak_object:key(Found), Json) end).

%% Returns [synced, type, all | one | backend, node], because the Protocol Buffers API does not expose `sync_on_write'.
%% The key data is the bucket type.
map_synced(_Found, Type, _Arg) when is_binary(Type) ->
    Config = case riak_core_bucket_type:get(Type) of
                 Props when is_list(Props) -> proplists:get_value(sync_on_write, Props, backend);
                 _ -> backend
             end,
    Synced = case {backend_syncs(), Config} of
                 {true, _} -> <<"all">>;
                 {false, Mode} when is_atom(Mode) -> atom_to_binary(Mode, utf8);
                 {false, Mode} -> Mode
             end,
    [[<<"synced">>, Type, Synced, atom_to_binary(node(), utf8)]].

%% Returns [unqueried, member, node] for each member whose refill (cluster/refill-node.sh) has not finished.
map_unqueried(_Found, _KeyData, _Arg) ->
    {ok, Ring} = riak_core_ring_manager:get_my_ring(),
    [[<<"unqueried">>, atom_to_binary(Member, utf8), atom_to_binary(node(), utf8)]
     || Member <- riak_core_ring:all_members(Ring),
        riak_core_ring:get_member_meta(Ring, Member, participate_in_coverage) =:= false].

%% Whether riak.conf has the backend sync each write.
backend_syncs() ->
    case application:get_env(riak_kv, storage_backend) of
        {ok, riak_kv_leveled_backend} ->
            lists:member(application:get_env(leveled, sync_strategy), [{ok, sync}, {ok, riak_sync}]);
        {ok, riak_kv_eleveldb_backend} ->
            application:get_env(eleveldb, sync) =:= {ok, true};
        _ ->
            false
    end.

is_month(<<"all">>) -> true;
is_month(<<"month/", _/binary>>) -> true;
is_month(_) -> false.

%% Any failure in Rows, usually a failed pattern match, leaves the object to the store.
map(Found, KeyData, Arg, Rows) ->
    try Rows(read_object(only_value(Found)))
    catch _:_ -> [[<<"unresolved">> | location(Found, KeyData, Arg)]]
    end.

location({error, _}, KeyData, Arg) ->
    {Type, Bucket} = case Arg of
                         [T, B] when is_binary(T), is_binary(B) -> {T, B};
                         _ -> {<<>>, <<>>}
                     end,
    Key = case is_binary(KeyData) of true -> KeyData; false -> <<>> end,
    [Type, Bucket, Key];
location(Object, _KeyData, _Arg) ->
    {Type, Bucket} = case riak_object:bucket(Object) of
                         {T, B} -> {T, B};
                         B -> {<<"default">>, B}
                     end,
    [Type, Bucket, riak_object:key(Object)].

%% Rejects siblings and tombstones, which cannot be resolved from one replica.
only_value(Object) ->
    [{Metadata, Value}] = riak_object:get_contents(Object),
    false = is_tombstone(Metadata),
    true = is_binary(Value),
    Value.

is_tombstone(Metadata) when is_map(Metadata) -> maps:is_key(<<"X-Riak-Deleted">>, Metadata);
is_tombstone(Metadata) -> dict:is_key(<<"X-Riak-Deleted">>, Metadata).

%% ---- JSON parsing, by the same rules as in TypeScript and JavaScript

read_object(Bytes) ->
    Bytes = unicode:characters_to_binary(Bytes, utf8, utf8),
    %% Escaped surrogates may be unpaired, and a replacement character may hide invalid UTF-8.
    nomatch = binary:match(Bytes, [<<"\\ud">>, <<"\\uD">>, <<16#fffd/utf8>>]),
    true = is_strict(Bytes),
    Decode = mochijson2:decoder([{object_hook, fun to_map/1}]),
    Json = Decode(Bytes),
    true = is_map(Json),
    true = is_plain(Json, ?DEPTH_MAX),
    Json.

%% The last duplicate key wins, as in JavaScript.
to_map({struct, Members}) ->
    true = lists:all(fun({Name, _}) -> is_binary(Name) end, Members),
    maps:from_list(Members).

%% mochijson2 accepts trailing commas, control characters and unknown escapes. Reject them, as the other languages do.
is_strict(<<$", Rest/binary>>) -> is_strict_text(Rest);
is_strict(<<$,, Rest/binary>>) -> is_strict_comma(Rest);
is_strict(<<_, Rest/binary>>) -> is_strict(Rest);
is_strict(<<>>) -> true.

is_strict_comma(<<C, Rest/binary>>) when C =:= $\s; C =:= $\t; C =:= $\r; C =:= $\n ->
    is_strict_comma(Rest);
is_strict_comma(<<C, _/binary>>) when C =:= $]; C =:= $} -> false;
is_strict_comma(Rest) -> is_strict(Rest).

is_strict_text(<<$", Rest/binary>>) -> is_strict(Rest);
is_strict_text(<<$\\, $u, A, B, C, D, Rest/binary>>) ->
    lists:all(fun is_hex_digit/1, [A, B, C, D]) andalso is_strict_text(Rest);
is_strict_text(<<$\\, C, Rest/binary>>) ->
    lists:member(C, "\"\\/bfnrt") andalso is_strict_text(Rest);
is_strict_text(<<C, Rest/binary>>) when C >= 32 -> is_strict_text(Rest);
is_strict_text(_) -> false.

is_hex_digit(C) when C >= $0, C =< $9; C >= $a, C =< $f; C >= $A, C =< $F -> true;
is_hex_digit(_) -> false.

%% Checks the nesting depth, and that every number fits in a double.
is_plain(Value, _Depth) when is_integer(Value) -> abs(Value) < ?BEYOND_DOUBLES;
is_plain(Value, 0) -> not is_map(Value) andalso not is_list(Value);
is_plain(Value, Depth) when is_map(Value) -> is_plain(maps:values(Value), Depth);
is_plain(Value, Depth) when is_list(Value) ->
    lists:all(fun(Element) -> is_plain(Element, Depth - 1) end, Value);
is_plain(_Value, _Depth) -> true.

%% ---- validators: each returns the value or fails

text(Value) when is_binary(Value) -> Value.

id(Value) when is_binary(Value), Value =/= <<>> -> Value.

hash(Value) when is_binary(Value), byte_size(Value) =:= 64 ->
    true = is_hex(Value),
    Value.

is_hex(<<C, Rest/binary>>) when C >= $0, C =< $9; C >= $a, C =< $f -> is_hex(Rest);
is_hex(Rest) -> Rest =:= <<>>.

texts(Values) -> [text(Value) || Value <- list(Values)].

hashes(Values) -> [hash(Value) || Value <- list(Values)].

list(Value) when is_list(Value) -> Value.

time(Value) -> int_in(Value, -?TIME_MS_MAX, ?TIME_MS_MAX).

sortable_time(Value) -> int_in(Value, -?TIME_MS_MAX, ?SORTABLE_MS_MAX).

clock(Value) -> int_in(Value, 0, ?TIME_MS_MAX).

%% 1000, 1000.0 and 1.0e3 are one number in JSON.
int_in(Value, Min, Max) when is_integer(Value), Value >= Min, Value =< Max -> Value;
int_in(Value, Min, Max) when is_float(Value), trunc(Value) == Value -> int_in(trunc(Value), Min, Max).

one_of(Value, Values) ->
    true = lists:member(Value, Values),
    Value.

null_or(_Shape, null) -> null;
null_or(Shape, Value) -> Shape(Value).

%% Validates an optional member.
maybe_member(Name, Map, Shape, Default) ->
    case Map of
        #{Name := Value} -> Shape(Value);
        #{} -> Default
    end.

%% Parses the toISOString format (years 0000 to 9999). Returns {Month, Ms}.
iso_time(<<Y:4/binary, $-, M:2/binary, $-, D:2/binary, $T, H:2/binary, $:, Min:2/binary, $:,
           S:2/binary, $., Ms:3/binary, $Z>>) ->
    Date = {digits(Y), digits(M), digits(D)},
    true = calendar:valid_date(Date),
    {Hour, Minute, Second} = {digits(H), digits(Min), digits(S)},
    true = Hour =< 23 andalso Minute =< 59 andalso Second =< 59,
    Days = calendar:date_to_gregorian_days(Date) - ?EPOCH_DAYS,
    Seconds = ((Days * 24 + Hour) * 60 + Minute) * 60 + Second,
    {<<Y/binary, $-, M/binary>>, Seconds * 1000 + digits(Ms)}.

digits(Text) ->
    true = lists:all(fun(C) -> C >= $0 andalso C =< $9 end, binary_to_list(Text)),
    binary_to_integer(Text).

%% ---- posts

%% Accepts only a post with a single inline head; any other needs the `revisions' bucket. Returns {Id, Head, Slugs,
%% Memberships}.
post(#{<<"schema">> := Schema, <<"id">> := Id, <<"heads">> := [Head],
       <<"ancestors">> := Ancestors, <<"slugs">> := Slugs, <<"places">> := Memberships}) ->
    1 = int_in(Schema, 1, 1),
    lists:foreach(fun ancestor/1, list(Ancestors)),
    {id(Id), head(Head), [slug(Slug) || Slug <- list(Slugs)],
     [membership(Membership) || Membership <- list(Memberships)]}.

head(#{<<"isReference">> := _}) ->
    error(reference);
head(#{<<"schema">> := Schema, <<"id">> := Id, <<"parents">> := Parents, <<"fields">> := Fields,
       <<"author">> := Author, <<"conflicts">> := Conflicts, <<"clock">> := Clock,
       <<"savedAtMs">> := SavedAtMs}) ->
    1 = int_in(Schema, 1, 1),
    hashes(Parents),
    text(Author),
    lists:foreach(fun conflict/1, list(Conflicts)),
    time(SavedAtMs),
    {hash(Id), clock(Clock), fields(Fields)}.

%% Returns {current listing memberships, aliases}.
fields(#{<<"title">> := Title, <<"body">> := Body, <<"summary">> := Summary, <<"slug">> := Slug,
         <<"author">> := Author, <<"tags">> := Tags, <<"aliases">> := Aliases,
         <<"status">> := Status, <<"kind">> := Kind, <<"publishedAt">> := PublishedAt} = Fields) ->
    texts([Title, Body, Summary, Slug, Author]),
    one_of(Status, [<<"draft">>, <<"published">>, <<"deleted">>]),
    one_of(Kind, [<<"post">>, <<"page">>]),
    Time = null_or(fun iso_time/1, PublishedAt),
    Pinned = flag(<<"pinned">>, Fields),
    Others = [<<"tag/", Tag/binary>> || Tag <- texts(Tags)]
        ++ [<<"author/", Key/binary>> || Key <- author_keys(Author)]
        ++ [<<"pinned">> || Pinned],
    Hidden = maybe_member(<<"carries">>, Fields, fun has_hidden_original/1, false),
    Omitted = flag(<<"unlisted">>, Fields) orelse Hidden,
    {current(Status, Kind, Omitted, Time, Others), texts(Aliases)}.

has_hidden_original(#{<<"site">> := Site, <<"post">> := Post, <<"title">> := Title} = Carries) ->
    texts([Site, Post, Title]),
    Reason = fun(Value) -> one_of(Value, [<<"post">>, <<"site">>]) end,
    maybe_member(<<"hiddenBy">>, Carries, Reason, false) =/= false.

flag(Name, Fields) ->
    maybe_member(Name, Fields, fun(Value) -> one_of(Value, [true, false]) end, false).

current(<<"published">>, <<"post">>, false, {Month, AtMs}, Others) ->
    [{Index, AtMs} || Index <- [<<"all">>, <<"month/", Month/binary>> | Others]];
current(_Status, _Kind, _Omitted, _Time, _Others) ->
    [].

%% Source: `buckets/names.ts'.
author_keys(Byline) ->
    Ignored = [<<>>, <<"jr">>, <<"sr">>, <<"phd">>, <<"ph-d">>, <<"md">>, <<"inc">>, <<"ltd">>],
    Names = case binary:split(Byline, <<"\"">>, [global]) of
                [<<>>, Quoted, <<>>] -> [Quoted];
                _ -> re:split(Byline, "(?:,? (?:and|&) |, )(?![^()]*[)])", [{return, binary}])
                         ++ binary:split(Byline, <<", ">>, [global])
            end,
    Keys = [author_key(Name) || Name <- Names],
    [Key || Key <- Keys, not lists:member(Key, Ignored)].

author_key(Name) ->
    Dashed = << <<(key_byte(Byte))>> || <<Byte>> <= Name >>,
    iolist_to_binary(lists:join($-, binary:split(Dashed, <<"-">>, [global, trim_all]))).

key_byte(Byte) when Byte >= $A, Byte =< $Z -> Byte + 32;
key_byte(Byte) when Byte >= $a, Byte =< $z; Byte >= $0, Byte =< $9; Byte >= 128 -> Byte;
key_byte(_) -> $-.

conflict(#{<<"id">> := Id, <<"field">> := Field, <<"base">> := Base, <<"hidden">> := Hidden,
           <<"shown">> := Shown} = Conflict) ->
    hashes([Id, Hidden, Shown]),
    null_or(fun hash/1, Base),
    one_of(Field, [<<"title">>, <<"body">>, <<"summary">>, <<"tags">>, <<"slug">>, <<"status">>,
                   <<"kind">>, <<"author">>, <<"publishedAt">>, <<"aliases">>,
                   <<"commentsClosed">>, <<"pinned">>, <<"unlisted">>]),
    maybe_member(<<"range">>, Conflict, fun range/1, none).

range(#{<<"base">> := Base, <<"hidden">> := Hidden, <<"shown">> := Shown}) ->
    [{int_in(From, 0, ?SAFE_MAX), int_in(To, 0, ?SAFE_MAX)}
     || [From, To] <- pairs([Base, Hidden, Shown])].

pairs(Lists) ->
    true = lists:all(fun([_, _]) -> true; (_) -> false end, Lists),
    Lists.

ancestor(#{<<"id">> := Id, <<"parents">> := Parents, <<"clock">> := Clock}) ->
    hashes([Id | list(Parents)]),
    clock(Clock).

slug(#{<<"slug">> := Slug, <<"sinceMs">> := SinceMs} = Held) ->
    {text(Slug), time(SinceMs), maybe_member(<<"untilMs">>, Held, fun time/1, null)}.

membership(#{<<"index">> := Index, <<"atMs">> := AtMs}) ->
    {text(Index), sortable_time(AtMs)}.

%% One row for each listing that contains or once contained the post.
listing_rows(Json) ->
    {Id, {Version, Clock, {Current, _Aliases}}, _Slugs, Memberships} = post(Json),
    [[Index, sort_key(AtMs, Id), Id, Clock, Version, present(lists:member(Membership, Current))]
     || {Index, AtMs} = Membership <- lists:usort(Memberships ++ Current)].

%% The latest period in which the post held each slug, and its aliases: claims that only redirect.
claim_rows(Json) ->
    {Id, {_Version, _Clock, {_Current, Aliases}}, Slugs, _Places} = post(Json),
    Latest = lists:foldl(fun later_claim/2, #{}, Slugs),
    [[<<"slug">>, Slug, Id, SinceMs, UntilMs] || {Slug, {SinceMs, UntilMs}} <- maps:to_list(Latest)]
        ++ [[<<"slug">>, <<"alias/", Path/binary>>, Id, 0, 0] || Path <- Aliases].

later_claim({Slug, SinceMs, UntilMs}, Latest) ->
    case Latest of
        #{Slug := {Other, _}} when Other > SinceMs -> Latest;
        %% Numbers sort before the atom null, so a period that has ended in either copy stays ended.
        #{Slug := {SinceMs, Until}} -> Latest#{Slug := {SinceMs, min(Until, UntilMs)}};
        #{} -> Latest#{Slug => {SinceMs, UntilMs}}
    end.

%% ---- slugs

stored_claim_rows(Key, #{<<"schema">> := Schema, <<"claims">> := Claims}) ->
    1 = int_in(Schema, 1, 1),
    [stored_claim_row(Key, Claim) || Claim <- list(Claims)].

stored_claim_row(Key, #{<<"postId">> := PostId, <<"sinceMs">> := SinceMs} = Claim) ->
    UntilMs = maybe_member(<<"untilMs">>, Claim, fun time/1, null),
    [<<"slug">>, Key, id(PostId), time(SinceMs), UntilMs].

%% ---- comments

comment_rows(#{<<"schema">> := Schema, <<"id">> := Id, <<"postId">> := PostId,
               <<"parent">> := Parent, <<"createdAtMs">> := CreatedAtMs, <<"text">> := Text,
               <<"moderation">> := Moderation} = Comment) ->
    1 = int_in(Schema, 1, 1),
    maybe_member(<<"decisions">>, Comment, fun single_decision/1, none),
    maybe_member(<<"edits">>, Comment, fun single_edit/1, none),
    null_or(fun text/1, Parent),
    {TextClock, TextHash, TextJson} = text_register(Text),
    {Decided, Judged, ModerationClock, ModerationJson} = moderation(Moderation),
    %% A decision about an earlier version of the text does not apply.
    Status = case Judged of TextHash -> Decided; _ -> <<"pending">> end,
    Clock = max(TextClock, ModerationClock),
    Content = sha256([$[, TextJson, $,, ModerationJson, $]]),
    Version = iolist_to_binary([padded(TextClock, 16), $., padded(ModerationClock, 16), $.,
                                binary:part(Content, 0, 16)]),
    Created = sortable_time(CreatedAtMs),
    Row = fun(Listing, Present) ->
                  [Listing, sort_key(Created, id(Id)), Id, Clock, Version, Present]
          end,
    Rows = [Row(id(PostId), present(Status =:= <<"approved">>)),
            Row(<<PostId/binary, "/held">>,
                present(Status =:= <<"pending">> orelse Status =:= <<"spam">>))],
    %% A comment that is unchanged since submission needs no tombstone in the other thread.
    case Clock =< Created + 1 of
        true -> [One || One <- Rows, lists:last(One) =:= 1];
        false -> Rows
    end.

%% {Clock, hash of the text, the whole register as RFC 8785 JSON}
text_register(#{<<"author">> := Author, <<"email">> := Email, <<"url">> := Url,
                <<"body">> := Body, <<"clock">> := Clock} = Register)
  when map_size(Register) =:= 5 ->
    texts([Author, Email, Url, Body]),
    At = clock(Clock),
    Before = [<<"{\"author\":">>, quote(Author), <<",\"body\":">>, quote(Body)],
    After = [<<",\"email\":">>, quote(Email), <<",\"url\":">>, quote(Url), $}],
    {At, sha256([Before, After]),
     [Before, <<",\"clock\":">>, integer_to_binary(At), After]}.

moderation(#{<<"status">> := Status, <<"judged">> := Judged, <<"by">> := By,
             <<"clock">> := Clock} = Register) when map_size(Register) =:= 4 ->
    comment_status(Status),
    At = clock(Clock),
    {Status, hash(Judged), At,
     [<<"{\"by\":">>, quote(text(By)), <<",\"clock\":">>, integer_to_binary(At),
      <<",\"judged\":">>, quote(Judged), <<",\"status\":">>, quote(Status), $}]}.

comment_status(Status) ->
    one_of(Status, [<<"approved">>, <<"pending">>, <<"spam">>, <<"deleted">>]).

%% A register with concurrent decisions, or one that undoes an import, is left to the store.
single_decision(#{<<"status">> := Status, <<"by">> := By, <<"clock">> := Clock,
                  <<"causal">> := Causal} = Register) ->
    false = maps:is_key(<<"returnsTo">>, Register),
    comment_status(Status),
    maybe_member(<<"judged">>, Register, fun hash/1, none),
    {text(By), clock(Clock), single_write(Causal)}.

%% A register with concurrent edits is left to the store too.
single_edit(#{<<"body">> := Body, <<"clock">> := Clock, <<"causal">> := Causal} = Register)
  when map_size(Register) =:= 3 ->
    {text(Body), clock(Clock), single_write(Causal)}.

single_write(#{<<"id">> := Id, <<"replaced">> := Replaced, <<"floor">> := Floor} = Causal)
  when map_size(Causal) =:= 3 ->
    {texts([Id | list(Replaced)]), clock(Floor)}.

%% ---- rows

present(true) -> 1;
present(false) -> 0.

sort_key(AtMs, Id) ->
    iolist_to_binary([padded(AtMs + ?TIME_MS_MAX, 17), $:, Id]).

padded(Number, Width) ->
    io_lib:format("~*..0B", [Width, Number]).

sha256(Data) ->
    <<Hash:256>> = crypto:hash(sha256, Data),
    list_to_binary(io_lib:format("~64.16.0b", [Hash])).

%% Encodes a string as RFC 8785 JSON.
quote(Text) ->
    <<$", (<< <<(quoted(C))/binary>> || <<C>> <= Text >>)/binary, $">>.

quoted($") -> <<"\\\"">>;
quoted($\\) -> <<"\\\\">>;
quoted($\b) -> <<"\\b">>;
quoted($\t) -> <<"\\t">>;
quoted($\n) -> <<"\\n">>;
quoted($\f) -> <<"\\f">>;
quoted($\r) -> <<"\\r">>;
quoted(C) when C < 32 -> list_to_binary(io_lib:format("\\u~4.16.0b", [C]));
quoted(C) -> <<C>>.

%% ---- reduce

%% Deduplicates rows and sorts them by JSON text in UTF-16 code units, as JavaScript does. Values that are not rows come
%% last.
reduce_rows(Values, _Arg) ->
    [Value || {_Key, Value} <- lists:usort([{order(Value), Value} || Value <- Values])].

order(Value) ->
    try {0, unicode:characters_to_binary(row_json(Value), utf8, {utf16, big})}
    catch _:_ -> {1, Value}
    end.

row_json(Row) when is_list(Row) ->
    iolist_to_binary([$[, join([element_json(Element) || Element <- Row]), $]]).

element_json(Element) when is_binary(Element) -> quote(Element);
element_json(Element) when is_integer(Element) ->
    integer_to_binary(int_in(Element, -?SAFE_MAX, ?SAFE_MAX));
element_json(Element) when Element =:= null; Element =:= true; Element =:= false ->
    atom_to_binary(Element, latin1).

join([]) -> [];
join([First | Rest]) -> [First | [[$,, Element] || Element <- Rest]].
