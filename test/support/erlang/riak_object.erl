%%% @doc A mock of Riak's riak_object with the three accessors that jobs use. Contents are pairs of a metadata dict and a
%%%   value, as in Riak.
-module(riak_object).
-export([new/3, bucket/1, key/1, get_contents/1]).

%% Bucket: a binary, or {Type, Name}.
new(Bucket, Key, Contents) -> {stored, Bucket, Key, Contents}.

bucket({stored, Bucket, _Key, _Contents}) -> Bucket.

key({stored, _Bucket, Key, _Contents}) -> Key.

get_contents({stored, _Bucket, _Key, Contents}) -> Contents.
