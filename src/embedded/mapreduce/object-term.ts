/**
 * A stored object as Riak's own record: `map_identity` returns it, and errors print it. Pure.
 *
 *     {r_object, Bucket, Key, [{r_content, Metadata, Value}], Clock, {dict, clean}, undefined}
 *
 * Metadata is a `dict` of 16 slots; an entry is `[Name | Value]` in the slot of its name's hash.
 *
 * Source: basho/riak_kv src/riak_object.erl (records); Erlang/OTP stdlib dict.erl.
 */

import { linkTerm, metaTerm } from '../objects/object-codec.ts'
import { atom, chars, integer, isList, tuple, type Term } from '../terms/external-term.ts'
import { vclockToTerm, dotTerm } from '../objects/vclock.ts'
import { parseIntTerm } from '../objects/index-entries.ts'
import type { ObjectValue, RiakObject } from '../objects/riak-object.ts'
import { bucketTerm, undefinedTerm, type InputKey } from './job.ts'

const dictSlotCount = 16
/** `erlang:phash(Name, 16)` of every name that Riak uses. */
const slotByName = {
  Links: 3,
  'content-encoding': 4,
  dot: 5,
  'content-type': 11,
  'X-Riak-VTag': 11,
  index: 12,
  'X-Riak-Deleted': 13,
  'X-Riak-Last-Modified': 14,
  clean: 15,
  'X-Riak-Meta': 16,
  charset: 16,
} as const

type Name = keyof typeof slotByName

/** Builds `[Name | Value]`, which is a proper list if the value is itself a list. */
function entry(name: Term, value: Term): Term {
  return isList(value) ? [name, ...value] : { head: [name], tail: value }
}

function dict(entries: readonly (readonly [name: Name, key: Term, value: Term])[]): Term {
  const slots: Term[][] = Array.from({ length: dictSlotCount }, () => [])
  for (const [name, key, value] of entries) slots[slotByName[name] - 1]?.push(entry(key, value))
  const empty: Term = { tuple: slots.map(() => []) }
  const sizes = [entries.length, dictSlotCount, dictSlotCount, 8, 80, 48]
  return { tuple: [atom('dict'), ...sizes, empty, tuple({ tuple: slots })] }
}

/** Fields ending in `_int` hold integers. */
function indexTerm({ field, value }: { field: string; value: Uint8Array }): Term {
  const number = field.endsWith('_int') ? parseIntTerm(value) : undefined
  return tuple(Buffer.from(field), number === undefined ? value : integer(number))
}

function metadataTerm(value: ObjectValue): Term {
  const entries: [Name, Term, Term][] = []
  const add = (name: Name, field: Term | undefined): void => {
    if (field !== undefined) entries.push([name, Buffer.from(name), field])
  }
  const text = (field: string | undefined): Term | undefined =>
    field === undefined ? field : chars(field)
  const { isTombstone, dot, links = [], userMeta = [], indexes = [] } = value
  if (!isTombstone) {
    add('Links', links.map(linkTerm))
    add('content-encoding', text(value.contentEncoding))
  }
  if (dot !== undefined) add('dot', dotTerm(dot))
  if (!isTombstone) add('content-type', text(value.contentType ?? 'application/octet-stream'))
  add('X-Riak-VTag', chars(value.vtag))
  add('index', indexes.map(indexTerm))
  if (isTombstone) add('X-Riak-Deleted', chars('true'))
  const { seconds, micros } = value.lastModified
  add('X-Riak-Last-Modified', tuple(Math.floor(seconds / 1e6), seconds % 1e6, micros))
  if (!isTombstone) {
    add('charset', text(value.charset))
    add('X-Riak-Meta', userMeta.map(metaTerm))
  }
  return dict(entries)
}

/** Each value, as `riak_object:get_contents/1` returns it. */
export function contentTerms(object: RiakObject): readonly Term[] {
  return object.values.map((value) => tuple(metadataTerm(value), value.value))
}

export function objectTerm(at: InputKey, object: RiakObject): Term {
  return tuple(
    atom('r_object'),
    bucketTerm(at),
    at.key,
    object.values.map((value) => tuple(atom('r_content'), metadataTerm(value), value.value)),
    vclockToTerm(object.vclock),
    dict([['clean', atom('clean'), atom('true')]]),
    undefinedTerm,
  )
}
