/**
 * Reverts the deletions of a step that has lost (`base.ts`). Yjs cannot, so each step records what it deletes from the
 * body, by Yjs id. The body then matches the winning base again, and the loser's revisions are merged like any others.
 */

import * as Y from 'yjs'
import { z } from 'zod'

import { wordPatches, type Patch } from '../../../buckets/text/patches.ts'
import { getStepDeletions, getSteps } from '../../common/collaboration/document.ts'
import { listWinningSteps } from './base.ts'

/** Successive characters, with the Yjs id of the first one and whether a step had inserted them. */
type DeletedText = readonly [client: number, clock: number, text: string, isImported: boolean]

type Runs = readonly (readonly [client: number, clock: number, text: string, ...unknown[]])[]

/** What a step or one request has deleted. */
export interface Deletion {
  /** The deleting clients, each with a clock that proves that a state has the deletion. */
  readonly by: readonly (readonly [client: number, clock: number])[]
  /** Their clocks before the request. Absent for a new client. */
  readonly since?: readonly number[] | undefined
  readonly runs: Runs
}

const deletedTextSchema = z.array(z.tuple([z.int(), z.int(), z.string(), z.boolean()]))

/** The limit on all records except the newest. The oldest are dropped first. */
const recordCharsMax = 32_000

function readDeletedText(doc: Y.Doc, step: string): readonly DeletedText[] | undefined {
  try {
    return deletedTextSchema.parse(JSON.parse(String(getStepDeletions(doc).get(step))))
  } catch {
    return undefined
  }
}

/** The characters that the patches would delete. */
export function listDeletedText(doc: Y.Doc, patches: readonly Patch[]): readonly DeletedText[] {
  const body = doc.getText('body')
  const text = body.toJSON()
  const deletions: DeletedText[] = []
  let start = 0
  let next = 0
  for (const { id, length, deleted } of Y.getTypeChildren(body)) {
    if (deleted) continue
    const end = start + length
    const isImported = getSteps(doc).has(String(id.client))
    for (let patch = patches[next]; patch && patch[0] < end; patch = patches[++next]) {
      const from = Math.max(patch[0], start)
      const to = Math.min(patch[1], end)
      if (from < to)
        deletions.push([id.client, id.clock + from - start, text.slice(from, to), isImported])
      if (patch[1] > end) break
    }
    start = end
  }
  return deletions
}

/** Records the deletions of the latest step. */
export function recordDeletedText(doc: Y.Doc, deleted: readonly DeletedText[]): void {
  if (deleted.length === 0) return
  dropRecords(doc, recordCharsMax)
  getStepDeletions(doc).set(listWinningSteps(doc).at(-1) ?? '', JSON.stringify(deleted))
}

export function dropRecords(doc: Y.Doc, charsMax: number): void {
  const records = getStepDeletions(doc)
  let chars = 0
  for (const step of [...listWinningSteps(doc), ...listUnrevertedSteps(doc)].reverse()) {
    const record = records.get(step)
    if (typeof record === 'string' && record !== '' && (chars += record.length) > charsMax)
      records.set(step, '')
  }
}

export const listUnrevertedSteps = (doc: Y.Doc): readonly string[] =>
  [...getStepDeletions(doc).keys()].filter((step) => !getSteps(doc).has(step)).sort()

export function markReverted(doc: Y.Doc): void {
  for (const step of listUnrevertedSteps(doc)) getStepDeletions(doc).delete(step)
}

/** The characters of each client, by clock. */
function indexById(all: Runs): Map<number, Map<number, string>> {
  const toEntries = ([, clock, text]: Runs[number]) =>
    text.split('').map((char, at) => [clock + at, char] as const)
  const groups = [...Map.groupBy(all, ([client]) => client)]
  return new Map(groups.map(([client, runs]) => [client, new Map(runs.flatMap(toEntries))]))
}

/** What the matching steps have deleted, as far as their records are kept. */
export function listStepDeletions(
  doc: Y.Doc,
  matches: (step: number) => boolean = () => true,
): readonly Deletion[] {
  return [...getStepDeletions(doc).keys()]
    .filter((step) => matches(Number(step)))
    .map((step) => ({ by: [[Number(step), 1]], runs: readDeletedText(doc, step) ?? [] }))
}

export const indexDeletions = (all: readonly Deletion[]): ReturnType<typeof indexById> =>
  indexById(all.flatMap(({ runs }) => runs))

/**
 * @param saved - the body of the winning base.
 * @param getSavedEnd - returns the clock at which a client's unsaved insertions begin.
 * @param typed - the authors' deletions.
 * @returns the losers' deletions and the patches that revert them, or undefined if a record has been dropped.
 */
export function planRevert(
  doc: Y.Doc,
  saved: string,
  getSavedEnd: (client: number) => number,
  typed: readonly Deletion[],
): { readonly deleted: readonly DeletedText[]; readonly patches: readonly Patch[] } | undefined {
  const records = listUnrevertedSteps(doc).map((step) => readDeletedText(doc, step))
  if (records.includes(undefined)) return undefined
  const steps = getSteps(doc)
  // What a loser inserted stays deleted, and so does what a winner or an author deleted as well.
  const deleted = records
    .flatMap((record) => record ?? [])
    .filter(([client, , , isImported]) => !isImported || steps.has(String(client)))
  const winners = listStepDeletions(doc, (step) => steps.has(String(step)))
  const byLosers = indexById(deleted)
  const byOthers = indexDeletions([...winners, ...typed])

  const body = doc.getText('body').toJSON()
  /** `offset` is a position in `reverted`, which omits unsaved text. */
  const restored: { index: number; char: string; offset: number | undefined }[] = []
  let index = 0
  let reverted = ''
  for (const { id, length, deleted: isDeleted } of Y.getTypeChildren(doc.getText('body'))) {
    const savedEnd = getSavedEnd(id.client)
    if (!isDeleted)
      reverted += body.slice(index, (index += length)).slice(0, Math.max(0, savedEnd - id.clock))
    const chars = isDeleted ? byLosers.get(id.client) : undefined
    for (let clock = id.clock; chars && clock < id.clock + length; clock++) {
      const char = chars.get(clock)
      if (char === undefined || byOthers.get(id.client)?.has(clock)) continue
      restored.push({ index, char, offset: clock < savedEnd ? reverted.length : undefined })
      if (clock < savedEnd) reverted += char
    }
  }

  // A save from the editor may have deleted the same text, and its record may have left the log.
  const isRemoved = new Uint8Array(reverted.length)
  for (const [from, to] of wordPatches(reverted, saved)) isRemoved.fill(1, from, to)
  const kept = restored.filter(({ offset }) => offset === undefined || isRemoved[offset] === 0)
  const patches = [...Map.groupBy(kept, (each) => each.index)].map(([at, run]): Patch => [
    at,
    at,
    run.map(({ char }) => char).join(''),
  ])
  return { deleted, patches }
}
