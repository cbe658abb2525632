/** The file in which a server keeps the ring's members, so that a later process can start although its seeds are gone. */

import { z } from 'zod'

import type { AtomicFile } from '../../common/ports.ts'

export interface KnownSeed {
  /** The node that last responded there. */
  node?: string | undefined
  /** Its node was a member, and no longer is. The address may since have gone to another cluster. */
  hasLeft?: boolean | undefined
}

export interface KnownRing {
  /** By address. */
  readonly seeds: Readonly<Record<string, KnownSeed>>
  /** The Protocol Buffers port of the members. */
  readonly port: number
  /** The names of the nodes that own partitions. */
  readonly members: readonly string[]
}

const knownRingSchema: z.ZodType<KnownRing> = z.object({
  seeds: z.record(
    z.string(),
    z.object({ node: z.string().optional(), hasLeft: z.boolean().optional() }),
  ),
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
