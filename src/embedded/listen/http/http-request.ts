/**
 * A parsed request, with header names normalised as in MochiWeb.
 *
 * Erlang's packet decoder capitalises each word in header names of up to 50 characters, and leaves longer names
 * unchanged (OTP 25). `X-Riak-Meta-Author` is therefore stored regardless of the case that the client used.
 *
 * Source: OTP erts/emulator/beam/packet_parser.c; mochi/mochiweb src/mochiweb_headers.erl.
 */

import type { HttpRequest } from '../../../common/ports.ts'
import { sortedEntries, unquote } from '../../../common/encoding/text.ts'
import { latin1, toBytes } from '../../../common/encoding/bytes.ts'

export interface ParsedRequest {
  readonly method: string
  readonly target: Target
  readonly body: Uint8Array
  /** One entry per name, sorted by lower-case name. Repeated values are joined with commas. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  /** @param name - in lower case. */
  header(name: string): string | undefined
  segment(index: number): Uint8Array
  /** Returns a decoded query parameter as a Latin-1 string. */
  parameter(name: string): string | undefined
  readonly onAbort: HttpRequest['onAbort']
  readonly raw: HttpRequest
}

const capitalisedMax = 50

/** The name as Riak spells it. */
export function headerName(name: string): string {
  if (name.length > capitalisedMax) return name
  return name.toLowerCase().replace(/(^|-)([a-z])/g, (all) => all.toUpperCase())
}

export function parseRequest(raw: HttpRequest): ParsedRequest {
  const byName = new Map<string, readonly [string, string]>()
  for (const [name, value] of raw.headers) {
    const key = name.toLowerCase()
    const before = byName.get(key)
    if (before === undefined) byName.set(key, [headerName(name), value])
    else byName.set(key, [before[0], `${before[1]}, ${value}`])
  }
  const target = parseTarget(raw.target)
  const isTwiceDecoded = byName.get('x-riak-url-encoding')?.[1] === 'on'
  return {
    method: raw.method,
    target,
    body: raw.body,
    headers: sortedEntries(byName).map(([, field]) => field),
    header: (name) => byName.get(name)?.[1],
    segment: (index) => {
      const once = unquote(target.segments[index] ?? '')
      return Buffer.from(isTwiceDecoded ? unquote(once) : once, 'latin1')
    },
    parameter: (name) => target.query.get(name),
    onAbort: (aborted) => raw.onAbort(aborted),
    raw,
  }
}

/*
 * A request's target: path and query as WebMachine's dispatcher sees them.
 *
 * Pure. Names are byte strings: each character of a string here stands for one byte (latin1).
 * Empty segments are ignored, `+` means a space even in the path, and each name is decoded once.
 *
 * Source: basho/webmachine src/webmachine_dispatcher.erl; mochi/mochiweb src/mochiweb_util.erl
 * `unquote/1`, `parse_qs/1`, `quote_plus/1`.
 */

interface Target {
  /** Segments, still encoded. */
  readonly segments: readonly string[]
  /** The first value of each query parameter. */
  readonly query: ReadonlyMap<string, string>
}

export function quotePlus(bytes: Uint8Array): string {
  return latin1(bytes).replace(/[^\w.~-]/g, (char) =>
    char === ' ' ? '+' : `%${toBytes(char).toString('hex').toUpperCase()}`,
  )
}

export function parseTarget(target: string): Target {
  const [pathAndQuery = ''] = target.replace(/^https?:\/\/[^/?#]*/i, '').split('#', 1)
  const queryStart = pathAndQuery.indexOf('?')
  const path = queryStart === -1 ? pathAndQuery : pathAndQuery.slice(0, queryStart)
  const segments = path.split('/').filter((segment) => segment !== '')
  return {
    segments,
    query: parseQuery(queryStart === -1 ? '' : pathAndQuery.slice(queryStart + 1)),
  }
}

function parseQuery(text: string): ReadonlyMap<string, string> {
  const query = new Map<string, string>()
  for (const pair of text.split(/[&;]/)) {
    if (pair === '') continue
    const equals = pair.indexOf('=')
    const name = unquote(equals === -1 ? pair : pair.slice(0, equals))
    if (!query.has(name)) query.set(name, equals === -1 ? '' : unquote(pair.slice(equals + 1)))
  }
  return query
}
