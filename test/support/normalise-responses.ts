/** Makes errors from real Riak and the embedded node comparable by removing Erlang stack traces. */

/** Matches the first stack frame in a printed term (`[{module,function,…`), also inside JSON. */
const stack =
  /\[\{(?:base64|dict|erlang|lists|mochijson2|mochinum|proplists|riak_\w+|undefined|webmachine_\w+|no_such\w*|nope),/
/** Matches where Riak's JSON parser details begin. The embedded node reports a line and column instead. */
const parserError = /(?<=fromtheparserwas:|invalid_json,)/
const stackMember = /(?<="stack":")/

/**
 * Returns the comparable part of two responses. Errors lose their whitespace and are truncated at Riak's stack trace or
 * JSON parser state. The `stack` field is omitted.
 */
export function normaliseResponses(
  theirs: unknown,
  ours: unknown,
): { readonly theirs: unknown; readonly ours: unknown } {
  if (typeof theirs === 'string' && typeof ours === 'string') {
    const [their, our] = [theirs, ours].map((text) => text.replace(/\\*n(?=\s)|\s/g, ''))
    const ends = [stack, parserError, stackMember]
      .map((end) => their!.search(end))
      .filter((at) => at !== -1)
    if (ends.length === 0) return { theirs, ours }
    const end = Math.min(...ends)
    return { theirs: their!.slice(0, end), ours: our!.slice(0, end) }
  }
  const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
  if (!isObject(theirs) || !isObject(ours)) return { theirs, ours }
  const names = [...new Set([...Object.keys(theirs), ...Object.keys(ours)])]
  const pairs = names
    .filter((name) => name !== 'stack')
    .map((name) => [name, normaliseResponses(theirs[name], ours[name])] as const)
  return {
    theirs: Object.fromEntries(pairs.map(([name, pair]) => [name, pair.theirs])),
    ours: Object.fromEntries(pairs.map(([name, pair]) => [name, pair.ours])),
  }
}
