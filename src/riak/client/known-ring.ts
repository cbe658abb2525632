/** The file in which a server keeps the ring's members, so that a later process can start although its seeds are gone. */

import { z } from 'zod'

import type { AtomicFile } from '../../common/ports.ts'

export interface KnownRing {
  /** Each seed's address, and the name of the node that last responded there. */
  readonly seeds: Readonly<Record<string, string | null>>
  /** The Protocol Buffers port of the members. */
  readonly port: number
  /** The names of the nodes that own partitions. */
  readonly members: readonly string[]
}

const knownRingSchema: z.ZodType<KnownRing> = z.object({
  seeds: z.record(z.string(), z.string().nullable()),
  port: z.int().min(1).max(65_535),
  members: z.array(z.string()),
})

/** @returns undefined if the file is missing or unreadable, or has other seeds, which may lead to another cluster. */
export async function readKnownRing(
  file: AtomicFile,
  seeds: readonly string[],
): Promise<KnownRing | undefined> {
  const ring = await file
    .read()
    .then((bytes) => knownRingSchema.parse(JSON.parse(Buffer.from(bytes ?? []).toString())))
    .catch(() => undefined)
  const hasSameSeeds =
    new Set(seeds).symmetricDifference(new Set(Object.keys(ring?.seeds ?? {}))).size === 0
  return hasSameSeeds ? ring : undefined
}
