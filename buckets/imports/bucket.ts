/**
 * What an import is about to write, where the value itself will not tell: a copy keeps the times of its own blog.
 *
 *     sites/<site>/imports/<time>:<id>   StepsValue, written once
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { clockSchema, hashSchema, jsonCodec, type Bucket } from '../bucket.ts'
import { largerJson } from '../lattice.ts'
import { siteSchema, type SiteValue } from '../sites/bucket.ts'

const statuses = ['approved', 'pending', 'spam', 'deleted'] as const

/** `before`, `after`: its heads. None: it was not there. */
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
  /** Null: it was not there. */
  readonly before: { readonly status: (typeof statuses)[number]; readonly clock: number } | null
  /** Its clock. */
  readonly after: number
}

export interface SettingsStep {
  readonly kind: 'settings'
  readonly before: SiteValue
  readonly after: SiteValue
}

/** One who was not there. `hash` is of the whole subscription, so nothing of an erased person stays here. */
export interface SubscriberStep {
  readonly kind: 'subscriber'
  readonly hash: string
}

export type ImportStep = PostStep | CommentStep | SettingsStep | SubscriberStep

export interface StepsValue {
  readonly schema: 1
  readonly steps: readonly ImportStep[]
}

const heads = z.array(hashSchema)
const decision = z.looseObject({ status: z.enum(statuses), clock: clockSchema })

const schema: z.ZodType<StepsValue> = z.looseObject({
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
})

export const importSteps: Bucket<StepsValue> = {
  ...siteType,
  ...jsonCodec('steps of an import', schema),
  merge: largerJson,
  tombstone: 'deletion',
  indexes: () => [],
}

export const importStepsPrefix = 'imports'

/** Whether it rests on a "not found". */
export function isCreation(step: ImportStep): boolean {
  if (step.kind === 'post') return step.before.length === 0
  return step.kind === 'subscriber' || step.before === null
}
