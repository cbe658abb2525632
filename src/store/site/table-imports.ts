/**
 * What an import adds to a table, and how that is undone.
 *
 * The import log has a hash of each added cell's write, so it holds no name or URL, and any later write is an edit.
 */

import { hashId } from '../../../buckets/canonical-json.ts'
import type { TableStep } from '../../../buckets/imports/bucket.ts'
import type { Register } from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import { isUndone, type Cell, type Entry } from '../../../buckets/sites/table.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { limits } from '../../common/limits.ts'
import type { RecordImportSteps } from '../blog/backup-operations.ts'
import type { TableImport } from '../blog/site-operations.ts'

type NamedCell = readonly [field: string, cell: Cell<unknown>, hash: string]

const listCells = (entry: Entry | undefined): readonly NamedCell[] =>
  Object.entries<unknown>({ ...entry }).flatMap(([field, value]) => {
    if (typeof value !== 'object' || value === null || !('causal' in value)) return []
    const cell = value as Cell<unknown>
    return [[field, cell, hashId([entry?.id, field, cell.causal?.id]).slice(0, 16)] as const]
  })

const byteLength = (value: unknown): number => Buffer.byteLength(JSON.stringify(value))

/** Logs the cells that are about to be added. @returns the entries that fit into the table. */
export async function admitImported<E extends Entry>(
  entries: readonly E[],
  stored: ReadonlyMap<string, E>,
  hasContent: (entry: E) => boolean,
  { recordSteps, onEntry }: TableImport,
): Promise<readonly E[]> {
  let bytes = byteLength([...stored.values()].filter(hasContent))
  const step = { kind: 'table' as const, added: [] as string[], earlier: [] as string[] }
  const fitting = entries.filter((entry) => {
    const old = stored.get(entry.id)
    const growth =
      byteLength({ ...old, ...entry }) - (old && hasContent(old) ? byteLength(old) : -1)
    const fits = bytes + growth <= limits.siteTableBytesMax
    onEntry(entry, fits)
    if (!fits) return false
    bytes += growth
    step.added.push(...listCells(entry).map(([, , hash]) => hash))
    step.earlier.push(...listCells(old).map(([, , hash]) => hash))
    return true
  })
  if (step.added.length > 0) await recordSteps?.([step])
  return fitting
}

/** Logs the cells that an export adds. @returns its entries, in which cells that were undone are written anew. */
export async function admitRestored<E extends Entry>(
  entries: readonly E[],
  stored: ReadonlyMap<string, E>,
  recordSteps: RecordImportSteps | undefined,
): Promise<readonly E[]> {
  const step = { kind: 'table' as const, added: [] as string[], earlier: [] as string[] }
  const admitted = entries.map((exported) => {
    const earlier = listCells(stored.get(exported.id))
    const old = new Map(earlier.map(([field, cell]) => [field, cell]))
    const renewed = listCells(exported).flatMap(([field, { value, by, clock }]) => {
      const cell = old.get(field)
      if (value === null || cell === undefined || !isUndone(cell)) return []
      old.delete(field)
      return [[field, writeRetractable<Register<unknown>>(cell, { value, by, clock }, '')]]
    })
    const entry = { ...exported, ...Object.fromEntries(renewed) } as E
    for (const [field, { value }, hash] of listCells(entry))
      step[value === null || old.has(field) ? 'earlier' : 'added'].push(hash)
    step.earlier.push(...earlier.map(([, , hash]) => hash))
    return entry
  })
  if (step.added.length > 0) await recordSteps?.([step])
  return admitted
}

/** Clears the cells that the steps added, except in entries that somebody has edited since. */
export function planUndo<E extends Entry>(
  stored: ReadonlyMap<string, E>,
  steps: readonly TableStep[],
): readonly E[] {
  const added = new Set(steps.flatMap((step) => step.added))
  const known = added.union(new Set(steps.flatMap((step) => step.earlier)))
  const by = systemActors.importer
  return [...stored.values()].flatMap((entry) => {
    const cells = listCells(entry)
    if (cells.some(([, cell, hash]) => cell.by !== by && !known.has(hash))) return []
    const cleared = cells
      .filter(([, , hash]) => added.has(hash))
      .map(([field, cell]) => [
        field,
        writeRetractable<Register<unknown>>(cell, { value: null, by, clock: 1 }, ''),
      ])
    return cleared.length === 0 ? [] : [{ ...entry, ...Object.fromEntries(cleared) } as E]
  })
}
