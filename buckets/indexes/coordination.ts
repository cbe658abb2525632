/**
 * Leases, heartbeats and watermarks, and how each is stored as an entry of an internal catalog.
 *
 *     record       id           clock        version        data.count
 *     lease        `lease`      LWW clock    holder         expiry, or 0 if released
 *     claim        `claim/<id>` LWW clock    `ended`, empty expiry, or 0 if ended
 *     completion   `verified`   LWW clock    writer         completion time
 *     heartbeat    server name  LWW clock    release        time of writing
 *     watermark    its name     the value    empty          0
 *
 * The merge of catalogs keeps the entry with the higher clock. A stored lease may have no claims.
 */

import type { Directory, Entry, Listing } from '../listings/listing-schema.ts'
import { emptyDirectory, putEntries } from '../listings/listing.ts'
import type { CatalogRow } from './bucket.ts'

type Catalog = Listing<CatalogRow>

export interface LeaseRecord {
  readonly holder: string
  /** Epoch ms. 0 if the lease was released. */
  readonly expiresAtMs: number
  readonly clock: number
}

/** When a leased job last completed. Unlike a watermark, it can move back. */
export interface CompletionRecord {
  readonly writer: string
  readonly doneMs: number
  readonly clock: number
}

export interface HeartbeatRecord {
  readonly name: string
  readonly version: string
  /** False once the server has shut down. */
  readonly isRunning: boolean
  /** Stored apart from `clock`, which stays ahead after the system clock is set back. */
  readonly writtenAtMs: number
  readonly clock: number
}

/** Numbers by name. Each can only increase. */
export type WatermarkValues = ReadonlyMap<string, number>

function buildEntry(id: string, clock: number, version: string, count: number): Entry<CatalogRow> {
  return { id, sort: '', clock, version, present: true, data: { count } }
}

function buildCatalog(entries: readonly Entry<CatalogRow>[]): Directory<CatalogRow> {
  return putEntries<Directory<CatalogRow>, CatalogRow>(emptyDirectory(), entries)
}

export function parseLease(stored: Catalog | undefined): LeaseRecord | undefined {
  const entry = stored?.entries.find(({ id }) => id === 'lease')
  return entry && { holder: entry.version, expiresAtMs: entry.data?.count ?? 0, clock: entry.clock }
}

export function encodeLease({ holder, expiresAtMs, clock }: LeaseRecord): Catalog {
  return buildCatalog([buildEntry('lease', clock, holder, expiresAtMs)])
}

const claimPrefix = 'claim/'

/** Ended claims stop a sibling or a stale replica from restoring them. This many of the newest are kept. */
const endedClaimsMax = 16

/** One record for each server that holds the lease, competes for it, or did so recently. */
export function parseClaims(stored: Catalog | undefined): readonly LeaseRecord[] {
  return (stored?.entries ?? [])
    .filter(({ id }) => id.startsWith(claimPrefix))
    .map(({ id, data, clock }) => ({
      holder: id.slice(claimPrefix.length),
      expiresAtMs: data?.count ?? 0,
      clock,
    }))
}

/** Replaces all claims. At equal clocks an ended claim wins the merge, so ending one never overrides its renewal. */
export function replaceClaims(
  stored: Catalog | undefined,
  claims: readonly LeaseRecord[],
): Catalog {
  const catalog: Catalog = stored ?? emptyDirectory()
  const entries = catalog.entries.filter(({ id }) => !id.startsWith(claimPrefix))
  const open = claims.filter(({ expiresAtMs }) => expiresAtMs > 0)
  const ended = claims
    .filter(({ expiresAtMs }) => expiresAtMs === 0)
    .sort((a, b) => b.clock - a.clock)
  return putEntries(
    { ...catalog, entries },
    [...open, ...ended.slice(0, endedClaimsMax)].map(({ holder, expiresAtMs, clock }) =>
      buildEntry(claimPrefix + holder, clock, expiresAtMs === 0 ? 'ended' : '', expiresAtMs),
    ),
  )
}

export function parseCompletion(stored: Catalog | undefined): CompletionRecord | undefined {
  const entry = stored?.entries.find(({ id }) => id === 'verified')
  return entry && { writer: entry.version, doneMs: entry.data?.count ?? 0, clock: entry.clock }
}

export function encodeCompletion({ writer, doneMs, clock }: CompletionRecord): Catalog {
  return buildCatalog([buildEntry('verified', clock, writer, doneMs)])
}

export function parseHeartbeats(stored: Catalog | undefined): readonly HeartbeatRecord[] {
  return (stored?.entries ?? []).map(({ id, version, present, data, clock }) => ({
    name: id,
    version,
    isRunning: present,
    writtenAtMs: data?.count ?? clock,
    clock,
  }))
}

/** @param retained - the names of the other servers whose heartbeats are kept. */
export function putHeartbeat(
  stored: Catalog | undefined,
  { name, version, isRunning, writtenAtMs, clock }: HeartbeatRecord,
  retained: ReadonlySet<string>,
): Catalog {
  const catalog: Catalog = stored ?? emptyDirectory()
  const entries = catalog.entries.filter(({ id }) => retained.has(id))
  const entry = buildEntry(name, clock, version, writtenAtMs)
  return putEntries({ ...catalog, entries }, [
    isRunning ? entry : { ...entry, present: false, data: null },
  ])
}

export function parseWatermarks(stored: Catalog | undefined): WatermarkValues {
  return new Map((stored?.entries ?? []).map(({ id, clock }) => [id, clock]))
}

export function encodeWatermarks(values: WatermarkValues): Catalog {
  return buildCatalog([...values].map(([name, value]) => buildEntry(name, value, '', 0)))
}
