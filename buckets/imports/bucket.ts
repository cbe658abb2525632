/**
 * The undo log of an import. Restored values keep their original timestamps, so they do not show which import wrote
 * them.
 *
 *     sites/<site>/imports/<time>:<id>   ImportLogValue, written once, before the changes
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { clockSchema, hashSchema, jsonCodec, type Bucket } from '../bucket.ts'
import { largerJson } from '../lattice.ts'
import { siteSchema, type SiteValue } from '../sites/bucket.ts'

const statuses = ['approved', 'pending', 'spam', 'deleted'] as const

/** The post's heads before and after the import. `before` is empty for a new post. */
export interface PostStep {
  readonly kind: 'post'
  readonly id: string
  readonly before: readonly string[]
  readonly after: readonly string[]
}

export interface CommentStep {
  readonly kind: 'comment'
  /** `<post>/<comment>` */
  readonly key: string
  /** Null for a new comment. */
  readonly before: { readonly status: (typeof statuses)[number]; readonly clock: number } | null
  /** The comment's clock after the import. */
  readonly after: number
}

export interface SettingsStep {
  readonly kind: 'settings'
  readonly before: SiteValue
  readonly after: SiteValue
}

/** A new subscriber. Only a hash of the subscription is logged, so no personal data outlives an erasure. */
export interface SubscriberStep {
  readonly kind: 'subscriber'
  readonly hash: string
}

/** Cells of the profile or redirect table, as hashes of their writes. */
export interface TableStep {
  readonly kind: 'table'
  readonly added: readonly string[]
  /** The cells that the same entries had before. */
  readonly earlier: readonly string[]
}

export type ImportStep = PostStep | CommentStep | SettingsStep | SubscriberStep | TableStep

export interface ImportLogValue {
  readonly schema: 1
  readonly steps: readonly Exclude<ImportStep, TableStep>[]
  /** Separate, because schema 1 allows no further kind in `steps`. */
  readonly tables?: readonly TableStep[]
}

const heads = z.array(hashSchema)
const cells = z.array(z.string())
const decision = z.looseObject({ status: z.enum(statuses), clock: clockSchema })

const schema: z.ZodType<ImportLogValue> = z.looseObject({
  schema: z.literal(1),
  steps: z.array(
    z.discriminatedUnion('kind', [
      z.looseObject({ kind: z.literal('post'), id: z.string(), before: heads, after: heads }),
      z.looseObject({
        kind: z.literal('comment'),
        key: z.string(),
        before: decision.nullable(),
        after: clockSchema,
      }),
      z.looseObject({ kind: z.literal('settings'), before: siteSchema, after: siteSchema }),
      z.looseObject({ kind: z.literal('subscriber'), hash: hashSchema }),
    ]),
  ),
  tables: z
    .array(z.looseObject({ kind: z.literal('table'), added: cells, earlier: cells }))
    .exactOptional(),
})

export const importSteps: Bucket<ImportLogValue> = {
  ...siteType,
  ...jsonCodec('import log', schema),
  merge: largerJson,
  indexes: () => [],
}

export const importStepsPrefix = 'imports'
/** The key of the catalog that lists the imports. */
export const importLogKey = 'import/log'
/** The key of the catalog that records moved files, and facts that their posts do not store. */
export const importFilesKey = 'import/files'

/** Whether the step creates an object, and so depends on a "not found" read. */
export function isCreation(step: ImportStep): boolean {
  if (step.kind === 'post') return step.before.length === 0
  return step.kind === 'subscriber' || (step.kind === 'comment' && step.before === null)
}
