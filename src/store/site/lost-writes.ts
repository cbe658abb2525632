/** Detects a restore from backup: a settled cluster lacks a write that a server has seen in it. */

import { z } from 'zod'

import { classifyRevision, posts } from '../../../buckets/posts/bucket.ts'
import { sites, siteSchema, storedSettings, type SiteValue } from '../../../buckets/sites/bucket.ts'
import { limits } from '../../common/limits.ts'
import type { ReadTuning } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { settingsKey } from './sites.ts'

export interface KnownSave {
  readonly id: string
  /** The ids of the heads, joined by dots. */
  readonly revision: string
  readonly atMs: number
}

export interface KnownWrites {
  readonly settings: SiteValue
  /** Recent saves, oldest first. */
  readonly saves: readonly KnownSave[]
  /** Time of the last cache reset in epoch ms, or 0 if there was none. Absent until it is read. */
  readonly resetAtMs?: number | undefined
}

export const knownWritesSchema: z.ZodType<KnownWrites> = z.object({
  settings: siteSchema,
  saves: z
    .array(z.object({ id: z.string().min(1), revision: z.string(), atMs: z.number() }))
    .default([]),
  resetAtMs: z.number().optional(),
})

/**
 * @returns a description of the first write that no replica has.
 * @throws StoreError; `BLOG_UNSETTLED` if one is missing while nodes are down or recently back.
 */
export async function findLostWrite(
  core: StoreCore,
  knownWrites: KnownWrites,
): Promise<string | undefined> {
  const suspect = await findMissing(core, knownWrites)
  if (suspect === undefined) return undefined
  await core.cluster.assertSettled(suspect)
  return findMissing(core, knownWrites, { r: 'all' })
}

async function findMissing(
  core: StoreCore,
  knownWrites: KnownWrites,
  tuning?: ReadTuning,
): Promise<string | undefined> {
  const stored = listClocks((await core.objects.read(sites, settingsKey, 'merge', tuning))?.value)
  for (const [name, clock] of listClocks(knownWrites.settings)) {
    if (clock > (stored.get(name) ?? 0)) return `a change of ${name}`
  }
  for (const save of knownWrites.saves) {
    if (!(await isStored(core, save, tuning))) return `a revision of post ${save.id}`
  }
  return undefined
}

/** Also true if the post's history is no longer complete enough to tell. */
export async function isStored(
  { objects }: StoreCore,
  { id, revision }: KnownSave,
  tuning?: ReadTuning,
): Promise<boolean> {
  const post = (await objects.read(posts, id, 'merge', tuning))?.value
  if (post === undefined) return false
  if (post.erased !== undefined || post.ancestors.length >= limits.postAncestorsMax) return true
  return revision.split('.').every((head) => classifyRevision(post, head) !== undefined)
}

function listClocks(value: SiteValue | undefined): ReadonlyMap<string, number> {
  return new Map([
    ...storedSettings.map((name) => [`the setting "${name}"`, value?.[name]?.clock ?? 0] as const),
    ...(value?.kinds ?? []).map(
      ({ name, schema }) => [`the content type "${name}"`, schema.clock] as const,
    ),
    ['the setting "commentOrigins"', Number(value?.commentOrigins?.clock ?? 0)],
  ])
}
