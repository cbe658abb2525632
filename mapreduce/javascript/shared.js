/**
 * Helpers for all JavaScript phases. They validate stored JSON by the same rules as the TypeScript and Erlang versions.
 *
 * These functions are never called directly. Riak 2.x receives source code with each job, so `job.ts` inlines them into
 * one function. They must import nothing and use only the ES5 that SpiderMonkey 1.8 supports (no Object.keys,
 * Array.isArray or ISO dates).
 *
 * Invariant: a map function never fails and never guesses. For unexpected input it returns one `unresolved` row, and
 * the store reads that object itself.
 *
 * Source: `stored-values.ts`, the reference.
 */

export const pieces = [
  unresolved,
  onlyValue,
  must,
  readObject,
  isPlain,
  isPlainMember,
  isList,
  isObject,
  isText,
  isId,
  isHash,
  isIntegerIn,
  isTime,
  isSortableTime,
  isClock,
  isListOf,
  isOneOf,
  sortKey,
  padded
]

/**
 * Identifies the object. Where Riak omits the location, it comes from the key data and the `[type, bucket]` argument.
 */
function unresolved(value, keyData, arg) {
  var at = value || {}
  var args = isList(arg) ? arg : []
  var type = at.bucket_type || args[0] || 'default'
  return ['unresolved', type, at.bucket || args[1] || '', at.key || keyData || '']
}

/** Rejects siblings and tombstones, which cannot be resolved from one replica. */
function onlyValue(value) {
  must(value.values.length === 1)
  var only = value.values[0]
  must(only.metadata['X-Riak-Deleted'] === undefined)
  return only.data
}

function must(condition) {
  if (!condition) throw new Error('left to the store')
}

/** Rejects escaped surrogates, which may be unpaired, and replacement characters, which may hide invalid UTF-8. */
function readObject(text) {
  must(typeof text === 'string' && text.indexOf('\ufffd') < 0)
  must(text.indexOf('\\u') < 0 || (text.indexOf('\\ud') < 0 && text.indexOf('\\uD') < 0))
  var json = JSON.parse(text)
  must(isObject(json) && isPlain(json, 32))
  return json
}

/** Whether an object or array is within the depth limit and has only finite numbers. This is a hot path. */
function isPlain(value, depth) {
  if (depth === 0) return false
  if (isList(value)) {
    for (var i = 0; i < value.length; i++) if (!isPlainMember(value[i], depth)) return false
    return true
  }
  for (var name in value) {
    var type = typeof value[name]
    if (type !== 'string' && !isPlainMember(value[name], depth)) return false
  }
  return true
}

function isPlainMember(member, depth) {
  // Infinity minus itself is NaN.
  if (typeof member === 'number') return member - member === 0
  return typeof member !== 'object' || member === null || isPlain(member, depth - 1)
}

function isList(value) {
  return value instanceof Array
}

function isObject(value) {
  return typeof value === 'object' && value !== null && !isList(value)
}

function isText(value) {
  return typeof value === 'string'
}

function isId(value) {
  return typeof value === 'string' && value !== ''
}

/** SHA-256, hex. */
function isHash(value) {
  return typeof value === 'string' && value.length === 64 && /^[0-9a-f]+$/.test(value)
}

function isIntegerIn(value, min, max) {
  return typeof value === 'number' && value >= min && value <= max && value === Math.floor(value)
}

/** Times that a Date can hold, ms. */
function isTime(value) {
  return isIntegerIn(value, -8640000000000000, 8640000000000000)
}

/** Times whose sort key is exact in doubles, ms. */
function isSortableTime(value) {
  return isIntegerIn(value, -8640000000000000, 367199254740991)
}

function isClock(value) {
  return isIntegerIn(value, 0, 8640000000000000)
}

function isListOf(value, isElement) {
  if (!isList(value)) return false
  for (var i = 0; i < value.length; i++) if (!isElement(value[i])) return false
  return true
}

function isOneOf(value, values) {
  for (var i = 0; i < values.length; i++) if (value === values[i]) return true
  return false
}

function sortKey(atMs, id) {
  return padded(atMs + 8640000000000000, 17) + ':' + id
}

function padded(number, width) {
  var text = String(number)
  return '00000000000000000'.slice(0, width - text.length) + text
}
