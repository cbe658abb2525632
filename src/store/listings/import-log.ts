/**
 * Records each import's time range. The importer's revisions and logged steps (`buckets/imports/bucket.ts`) within that
 * range belong to it.
 *
 * Each import is an entry in an internal catalog, with the start as its sort key and the end as its clock. Overlapping
 * imports are indistinguishable and count as one.
 */

import type { CatalogRow } from '../../../buckets/indexes/bucket.ts'
import type { Entry } from '../../../buckets/listings/listing-schema.ts'
import { sortKey, sortTime } from '../../../buckets/listings/listing.ts'
import {
  importFilesKey,
  importLogKey,
  importSteps,
  importStepsPrefix,
  isCreation,
} from '../../../buckets/imports/bucket.ts'
import { toBatches, mapConcurrent } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import { freshId } from '../../common/encoding/ids.ts'
import { compareText } from '../../common/encoding/text.ts'
import { packageVersion } from '../../common/package-version.ts'
import type {
  ImportLog,
  ImportStep,
  LoggedImport,
  RecordImportSteps,
} from '../blog/backup-operations.ts'
import type { ListingAccess } from './listing-writer.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey } from '../objects/keys.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'

type LogEntry = Entry<CatalogRow>

/** Older imports can no longer be undone. */
const listedImportsMax = 20
/** About 100 kB. */
const stepsPerObject = 1_000
const recordsPerWrite = 500
/** The version of an entry whose import runs, or was interrupted. */
const open = 'open'

export function openImportLog(
  core: StoreCore,
  { reader, writer }: ListingAccess<CatalogRow>,
): ImportLog {
  const { clock, random, objects } = core
  const stepKeys = async (sinceMs: number, untilMs: number): Promise<readonly string[]> =>
    (await keysUnder(core, importSteps.type, importStepsPrefix)).toSorted().filter((key) => {
      const atMs = sortTime(idOfKey(key))
      return atMs >= sinceMs && atMs <= untilMs
    })
  const removeSteps = async (sinceMs: number, untilMs: number): Promise<void> =>
    removeObjects(core, importSteps.type, await stepKeys(sinceMs, untilMs))
  const newest = async (): Promise<readonly LogEntry[]> => {
    const request = { order: 'descending', limit: listedImportsMax } as const
    return (await reader.page(importLogKey, request, { r: 'quorum' }, 'expectAbsent')).page.entries
  }
  const end = async (entry: LogEntry, atMs: number): Promise<void> => {
    const ended = { ...entry, version: 'ended', clock: Math.max(atMs, entry.clock) }
    await writer.put(importLogKey, ended, 'fresh')
  }
  /** An import that is still running records its real end later. */
  const endOpen = async (entries: readonly LogEntry[], atMs: number): Promise<void> => {
    for (const entry of entries) if (entry.version === open) await end(entry, atMs)
  }
  return {
    async begin(name, sinceMs, id = freshId(clock, random), timeZone) {
      const entries = await newest()
      const [last] = entries
      // Importing the same file resumes the interrupted entry.
      if (last?.version === open && last.data?.name === name) return () => end(last, clock.nowMs())
      await endOpen(entries, sinceMs - 1)
      const oldest = entries[listedImportsMax - 1]
      if (oldest !== undefined) await removeSteps(0, oldest.clock)
      const sort = sortKey(sinceMs, id)
      const data = { count: 0, name, release: packageVersion, ...(timeZone && { timeZone }) }
      const entry = { id, sort, clock: sinceMs, version: open, present: true, data }
      await writer.put(importLogKey, entry, 'fresh')
      return () => end(entry, clock.nowMs())
    },

    note: stepWriter(core),

    async steps({ sinceMs, untilMs }) {
      const keys = await stepKeys(sinceMs, untilMs)
      const found = await mapConcurrent(keys, limits.storeConcurrency, (key) =>
        objects.read(importSteps, key, 'edit'),
      )
      return found.flatMap((object) => [
        ...(object?.value?.steps ?? []),
        ...(object?.value?.tables ?? []),
      ])
    },

    list: async () => mergeOverlapping(await newest(), clock.nowMs()),

    history: async () =>
      (await reader.all(importLogKey, 'edit')).map((entry) => toLoggedImport(entry, clock.nowMs())),

    fileRecords: async () =>
      (await reader.all(importFilesKey, 'edit')).map(({ id, data, version, clock: atMs }) => ({
        id,
        postId: data?.name ?? '',
        source: version,
        atMs,
      })),

    async addFileRecords(records) {
      const atMs = clock.nowMs()
      // In key order, each batch changes few segments.
      const sorted = records.toSorted((a, b) => compareText(a.id, b.id))
      await mapConcurrent(sorted, recordsPerWrite, ({ id, postId, source: version }) => {
        const data = { count: 0, name: postId }
        const entry = { id, sort: sortKey(atMs, id), clock: atMs, version, present: true, data }
        return writer.put(importFilesKey, entry, 'fresh')
      })
    },

    close: async () => endOpen(await newest(), clock.nowMs()),

    async remove({ sinceMs, untilMs }) {
      for (const entry of await newest()) {
        const atMs = sortTime(entry.sort)
        if (atMs < sinceMs || atMs > untilMs) continue
        const removed = { ...entry, clock: untilMs + 1, present: false, data: null }
        await writer.put(importLogKey, removed, 'fresh')
      }
      await removeSteps(sinceMs, untilMs)
    },
  }
}

/** Group commit: steps that arrive during a put share the next one. */
function stepWriter({ clock, random, objects, cluster }: StoreCore): RecordImportSteps {
  let waiting: ImportStep[] = []
  let last: Promise<void> = Promise.resolve()
  const put = async (): Promise<void> => {
    const all = waiting
    waiting = []
    const canTrustAbsence = await cluster.verifySettled()
    const reliable = all.filter((step) => canTrustAbsence || !isCreation(step))
    for (const batch of toBatches(reliable, stepsPerObject)) {
      const steps = batch.filter((step) => step.kind !== 'table')
      const tables = batch.filter((step) => step.kind === 'table')
      const key = `${importStepsPrefix}/${sortKey(clock.nowMs(), freshId(clock, random))}`
      await objects.putUnion(
        importSteps,
        key,
        { schema: 1, steps, ...(tables.length > 0 && { tables }) },
        undefined,
      )
    }
  }
  return async (steps) => {
    if (waiting.length === 0) last = last.then(put, put)
    waiting.push(...steps)
    await last
  }
}

function toLoggedImport({ id, sort, clock, version, data }: LogEntry, nowMs: number): LoggedImport {
  const untilMs = version === open ? Math.max(nowMs, clock) : clock
  return {
    id,
    name: data?.name ?? '',
    sinceMs: sortTime(sort),
    untilMs,
    ...(data?.release && { release: data.release }),
    ...(data?.timeZone && { timeZone: data.timeZone }),
  }
}

/** @param entries - newest first. */
function mergeOverlapping(entries: readonly LogEntry[], nowMs: number): readonly LoggedImport[] {
  const imports: LoggedImport[] = []
  for (const entry of entries.toReversed()) {
    const { id, name, sinceMs, untilMs } = toLoggedImport(entry, nowMs)
    const [before] = imports
    if (before === undefined || before.untilMs < sinceMs) {
      imports.unshift({ id, name, sinceMs, untilMs })
    } else {
      const both = `${before.name}, ${name}`
      imports[0] = { ...before, name: both, untilMs: Math.max(before.untilMs, untilMs) }
    }
  }
  return imports
}
