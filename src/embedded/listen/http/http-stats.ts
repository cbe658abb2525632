/**
 * `/ping` and `/stats`.
 * Source: basho/riak_kv src/riak_kv_wm_ping.erl, riak_kv_wm_stats.erl, riak_kv_http_cache.erl.
 */

import { toBytes } from '../../../common/encoding/bytes.ts'
import type { Clock } from '../../../common/ports.ts'
import { sortedEntries } from '../../../common/encoding/text.ts'
import type { RiakNode } from '../../node/node.ts'
import { prettyJson, riakJson } from './http-json.ts'
import type { HttpResource } from './http-decisions.ts'
import type { ParsedRequest } from './http-request.ts'
import names from './stat-names.json' with { type: 'json' }

/** `/stats` is cached for this long. */
const riakHttpStatsMs = 1_000

export const ping: HttpResource = { render: () => toBytes('OK') }

/** Returns a function that renders the node's statistics as JSON, cached for one second. */
export function statsJson(node: RiakNode, clock: Clock): () => string {
  let json = ''
  let cachedAtMs = -Infinity
  return () => {
    const nowMs = clock.monotonicMs()
    if (nowMs - cachedAtMs < riakHttpStatsMs) return json
    const all = { ...unmeasuredStats(node.version), ...node.stats() }
    const byName = sortedEntries(Object.entries(all))
    json = riakJson(Object.fromEntries(byName))
    cachedAtMs = nowMs
    return json
  }
}

export function stats(getJson: () => string, request: ParsedRequest): HttpResource {
  return {
    types: () => ['application/json', 'text/plain'],
    encodings: () => (request.method === 'GET' ? ['identity', 'gzip'] : ['identity']),
    render: (type) => toBytes(type === 'text/plain' ? prettyJson(getJson()) : getJson()),
  }
}

const withSuffixes = (stems: readonly string[], suffixes: readonly string[]): readonly string[] =>
  stems.flatMap((name) => suffixes.map((suffix) => `${name}${suffix}`))

/**
 * Supplies every statistic name that Riak has. Unmeasured ones are 0, or `undefined` if not numeric.
 * @param version - the Riak version, which clients use for feature detection.
 */
function unmeasuredStats(
  version: string,
): Readonly<Record<string, number | string | boolean | readonly string[]>> {
  const zeros = [
    ...withSuffixes(names.summaries, ['_100', '_95', '_99', '_mean', '_median']),
    ...withSuffixes(names.counts, ['', '_total']),
    ...names.numbers,
    ...withSuffixes(
      names.workers.map((name) => `worker_${name}`),
      ['_queuetime_100', '_queuetime_mean', '_total', '_worktime_100', '_worktime_mean'],
    ),
  ]
  return {
    ...Object.fromEntries(zeros.map((name) => [name, 0])),
    ...Object.fromEntries(names.words.map((name) => [name, 'undefined'])),
    ...Object.fromEntries(names.libraries.map((name) => [`${name}_version`, version])),
    connected_nodes: [],
    disk: [],
    ring_members: [],
    sys_smp_support: false,
    sys_threads_enabled: false,
  }
}
