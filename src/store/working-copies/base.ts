/**
 * Records the base of a working copy: the saved revisions that it includes.
 *
 * When the post is saved, a server advances the base, and applies any outside edit to the text. That is a step: one
 * transaction, named after its Yjs client id. It is stored in the document, so it always travels together with its
 * text.
 *
 * Two servers can take a step concurrently, and both insert the same outside edit. At each fork, the step with the
 * smallest id wins, and the losing steps are reverted: their insertions here, their deletions in `deleted-text.ts`. A
 * step that has lost never wins later.
 */

import * as Y from 'yjs'
import { z } from 'zod'

import { isAddedField } from '../../../buckets/posts/fields/optional-fields.ts'
import { canonicalJson } from '../../../buckets/canonical-json.ts'
import { clockSchema, hashSchema } from '../../../buckets/bucket.ts'
import {
  defaultFields,
  normaliseText,
  pickPostFields,
  postFieldsSchema,
  type PostFields,
} from '../../../buckets/posts/fields/post-fields.ts'
import type { OpenConflict } from '../../../buckets/posts/schema.ts'
import type { Heads } from '../../common/blog/heads.ts'
import { sha256 } from '../../common/encoding/ids.ts'
import { getBases, getSteps, textNames } from '../../common/collaboration/document.ts'
import { toFormValues, type PostFormValues } from '../blog/input/form-values.ts'
import type { Vector } from './versions.ts'
import { isDeletedEntry, revertInsertions } from './yjs-items.ts'

/** The merged content of a set of revisions. */
export interface SavedContent {
  readonly heads: Heads
  readonly clock: number
  readonly fields: PostFields
  readonly conflicts?: readonly OpenConflict[]
}

/** `fields.body` is empty. */
export interface Base extends Omit<SavedContent, 'conflicts'> {
  readonly bodyHash: string
  /** The form value, which depends on the body. */
  readonly math: string
  /** The version of the working copy that was saved last. */
  readonly savedVersion: string
}

const baseSchema: z.ZodType<Base> = z.object({
  heads: z.array(hashSchema),
  clock: clockSchema,
  fields: postFieldsSchema,
  bodyHash: z.string(),
  math: z.string(),
  savedVersion: z.string(),
})

export const emptyContent: SavedContent = { heads: [], clock: 0, fields: defaultFields }

export const hashBody = (body: string): string => sha256(normaliseText(body))

export function toBase({ heads, clock, fields }: SavedContent, savedVersion = ''): Base {
  return {
    heads,
    clock,
    fields: { ...pickPostFields(fields), body: '' },
    bodyHash: hashBody(fields.body),
    math: toFormValues(fields).math,
    savedVersion,
  }
}

/** Omits the added fields that the base lacks, because their values are unknown, not empty. */
export function formatBase({ fields, math }: Base, zone?: string): PostFormValues {
  const values = Object.entries({ ...toFormValues(fields, zone), math })
  const known = values.filter(([name]) => name in fields || !isAddedField(name))
  return Object.fromEntries(known) as PostFormValues
}

/** The winning steps, oldest first, starting with the root `''`. */
export function listWinningSteps(doc: Y.Doc): readonly string[] {
  const successors = new Map<unknown, string>()
  for (const [step, previous] of getSteps(doc)) {
    if (step !== '' && step <= (successors.get(previous) ?? step)) successors.set(previous, step)
  }
  const steps = []
  for (let step: string | undefined = ''; step !== undefined; step = successors.get(step))
    steps.push(step)
  return steps
}

const findLastStep = (doc: Y.Doc): string => listWinningSteps(doc).at(-1) ?? ''

export function readBase(doc: Y.Doc, step: string = findLastStep(doc)): Base {
  try {
    return baseSchema.parse(JSON.parse(String(getBases(doc).get(step))))
  } catch {
    // A faulty client has damaged the record. The saved post is then merged in from scratch.
    return toBase(emptyContent)
  }
}

/** The base that a join has added to the state `vector`, or else the current one. Call before reverting losing steps. */
export function readAddedBase(doc: Y.Doc, vector: Vector): Base {
  return readBase(
    doc,
    [...getBases(doc).keys()].find((step) => !vector.has(Number(step))),
  )
}

/** Call inside the step's transaction. */
export function recordStep(doc: Y.Doc, base: Base): void {
  const previous = findLastStep(doc)
  const step = String(doc.clientID)
  getSteps(doc).set(step, previous)
  getBases(doc).delete(previous)
  getBases(doc).set(step, canonicalJson(base))
}

export function revertLosingSteps(doc: Y.Doc): void {
  const winners = new Set(listWinningSteps(doc))
  const losers = new Set([...getSteps(doc).keys()].filter((step) => !winners.has(step)))
  if (losers.size === 0) return
  for (const name of textNames)
    revertInsertions(doc.getText(name), (client) => losers.has(String(client)))
  for (const step of losers) {
    getSteps(doc).delete(step)
    getBases(doc).delete(step)
  }
}

/** Whether a state may still have shown text that a losing step inserted. */
export function isOnLosingBranch(doc: Y.Doc, vector: Vector): boolean {
  if (vector.has(Number(findLastStep(doc)))) return false
  return Y.getTypeChildren(doc.getText('body')).some(
    ({ id }) => vector.has(id.client) && isDeletedEntry(getSteps(doc), String(id.client)),
  )
}
