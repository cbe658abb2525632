/**
 * Records which saved revisions a working copy includes. Each step to newer revisions is a transaction with its own
 * Yjs client id, and is stored in the document, so it always travels together with its text.
 *
 *     steps   Y.Map: step → the previous step
 *     bases   Y.Map: step → `Base` as JSON, until it has a successor
 *
 * Two servers can take a step concurrently, and both insert the same outside edit. At each fork, the step with the
 * smallest id wins, and the text of the other branches is deleted. A step that has lost never wins later.
 */

import type * as Y from 'yjs'
import { z } from 'zod'

import { canonicalJson } from '../../../buckets/canonical-json.ts'
import { clockSchema, hashSchema } from '../../../buckets/bucket.ts'
import {
  defaultFields,
  normaliseText,
  pickPostFields,
  postFieldsSchema,
  type PostFields,
} from '../../../buckets/post-fields.ts'
import type { OpenConflict } from '../../../buckets/posts/schema.ts'
import { sha256 } from '../../kernel/ids.ts'
import { textNames } from '../../sync/document.ts'
import { toFormValues, type PostFormValues } from '../blog/form-values.ts'
import { deleteByClient } from './yjs-items.ts'

/** The merged content of a set of revisions. */
export interface SavedContent {
  readonly heads: readonly string[]
  readonly clock: number
  readonly fields: PostFields
  readonly conflicts?: readonly OpenConflict[]
}

/** Deleted characters of the body: the Yjs id of the first one, and whether a step had inserted them. */
export type HiddenText = readonly [client: number, clock: number, text: string, isImported: boolean]

/** The limit on `Base.hidden` as JSON. The oldest text is dropped first. */
const hiddenCharsMax = 32_000

/** `fields.body` is empty. */
export interface Base extends Omit<SavedContent, 'conflicts'> {
  readonly bodyHash: string
  /** The form value, which depends on the body. */
  readonly math: string
  /** The version of the working copy that was saved last. */
  readonly savedVersion: string
  /** What this step and earlier ones deleted because of conflicts (`hidden-text.ts`). Earlier releases drop it. */
  readonly hidden?: readonly HiddenText[]
}

const baseSchema: z.ZodType<Base> = z.object({
  heads: z.array(hashSchema),
  clock: clockSchema,
  fields: postFieldsSchema,
  bodyHash: z.string(),
  math: z.string(),
  savedVersion: z.string(),
  hidden: z.array(z.tuple([z.int(), z.int(), z.string(), z.boolean()])).exactOptional(),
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

export function withHiddenText(
  { hidden: _replaced, ...base }: Base,
  all: readonly HiddenText[],
): Base {
  let chars = 0
  const hidden = all.slice(
    all.findLastIndex((each) => (chars += JSON.stringify(each).length) > hiddenCharsMax) + 1,
  )
  return hidden.length === 0 ? base : { ...base, hidden }
}

export function formatBase({ fields, math }: Base, zone?: string): PostFormValues {
  return { ...toFormValues(fields, zone), math }
}

/** The winning steps, oldest first, starting with the root `''`. */
function listWinningSteps(doc: Y.Doc): readonly string[] {
  const successors = new Map<unknown, string>()
  for (const [step, previous] of doc.getMap('steps')) {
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
    return baseSchema.parse(JSON.parse(String(doc.getMap('bases').get(step))))
  } catch {
    // A faulty client has damaged the record. The saved post is then merged in from scratch.
    return toBase(emptyContent)
  }
}

/** Call inside the step's transaction. */
export function recordStep(doc: Y.Doc, base: Base): void {
  const [previous, step] = [findLastStep(doc), String(doc.clientID)]
  doc.getMap('steps').set(step, previous)
  doc.getMap('bases').delete(previous)
  doc.getMap('bases').set(step, canonicalJson(base))
}

export function revertLosingSteps(doc: Y.Doc): void {
  const winners = new Set(listWinningSteps(doc))
  const losers = new Set([...doc.getMap('steps').keys()].filter((step) => !winners.has(step)))
  if (losers.size === 0) return
  for (const name of textNames) {
    deleteByClient(doc.getText(name), (client) =>
      losers.has(String(client)) ? [0, Infinity] : undefined,
    )
  }
  for (const step of losers) {
    doc.getMap('steps').delete(step)
    if (readBase(doc, step).hidden === undefined) doc.getMap('bases').delete(step)
  }
}

/** The steps that have lost, and whose hidden text is not restored yet. */
export function listRevertedSteps(doc: Y.Doc): readonly string[] {
  return [...doc.getMap('bases').keys()].filter((step) => !doc.getMap('steps').has(step)).sort()
}
