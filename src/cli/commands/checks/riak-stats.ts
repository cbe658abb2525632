/**
 * Reads a node's counters and its view of the ring from `/stats` on Riak's HTTP port.
 *
 * Riak lists the members and their current partition counts there, but not their status, the planned ownership or the
 * transfers in progress.
 */

import { z } from 'zod'

import type { ReportedMember, ReportedNodeStats } from '../../../web/http/app.tsx'

const statsTimeoutMs = 1_000

const statsSchema = z.object({
  nodename: z.string().optional(),
  node_gets: z.number(),
  node_puts: z.number(),
  read_repairs: z.number().catch(0),
  ring_members: z.array(z.string()).catch([]),
  connected_nodes: z.array(z.string()).catch([]),
  ring_ownership: z.string().catch(''),
})

interface RiakStats {
  readonly counters: ReportedNodeStats
  readonly members: readonly ReportedMember[]
}

/** Parses an Erlang term such as `[{'riak@10.0.0.1',32},{riak@db2,32}]`, which omits members without partitions. */
function parseOwnership(term: string): ReadonlyMap<string, number> {
  const pairs = [...term.matchAll(/\{'?([^'{},]+)'?,\s*(\d+)\}/g)]
  return new Map(pairs.map(([, name = '', count]) => [name, Number(count)]))
}

/** @returns undefined unless these are the statistics of `node`. A port may belong to another node on the machine. */
export function parseStats(json: unknown, node: string): RiakStats | undefined {
  const { data } = statsSchema.safeParse(json)
  if (data === undefined || (data.nodename ?? node) !== node) return undefined
  const owned = parseOwnership(data.ring_ownership)
  return {
    counters: { gets: data.node_gets, puts: data.node_puts, readRepairs: data.read_repairs },
    members: (owned.size === 0 ? [] : data.ring_members).map((name) => ({
      name,
      partitions: owned.get(name) ?? 0,
      isConnected: name === node || data.connected_nodes.includes(name),
    })),
  }
}

/** @param httpPort - if undefined, the port after the Protocol Buffers port is tried, and then Riak's default. */
export async function fetchStats(
  { address, node }: { readonly address: string; readonly node: string },
  httpPort: number | undefined,
): Promise<RiakStats | undefined> {
  const colon = address.lastIndexOf(':')
  const ports = httpPort === undefined ? [Number(address.slice(colon + 1)) + 1, 8098] : [httpPort]
  for (const port of new Set(ports)) {
    const stats = parseStats(
      await fetchJson(`http://${address.slice(0, colon)}:${port}/stats`),
      node,
    )
    if (stats !== undefined) return stats
  }
  return undefined
}

async function fetchJson(url: string): Promise<unknown> {
  try {
    const response = await fetch(url, {
      headers: { accept: 'application/json' },
      redirect: 'error',
      signal: AbortSignal.timeout(statsTimeoutMs),
    })
    return await response.json()
  } catch {
    // The port is closed, or something else listens there.
    return undefined
  }
}
