/**
 * The resets of a post's preview links. A link names a preview version, and works only while the post has that version.
 *
 * The resets form a multi-value register in the post's value, outside its revisions. Each lists those that it replaces,
 * and the version is a hash of the rest. Concurrent resets therefore merge to a version that neither side has issued.
 *
 *     "previewReset:c1": ["a7"], "previewReset:f3": ["a7"]      version: hash of c1 and f3
 *
 * Compatibility: each reset is a field of its own, because every release merges unknown fields by union (`withUnknown`).
 * Of two values of a single field, an older server would keep only one.
 * Size: a reset removes the fields that it has read, and lists a limited number of ids. Merging with a copy older than
 * those changes the version once more, but never restores an earlier one.
 */

import { z } from 'zod'

import { limits } from '../../src/common/limits.ts'
import { hashId } from '../canonical-json.ts'
import { sortedUnique } from '../lattice.ts'
import type { PostValue } from './schema.ts'

const prefix = 'previewReset:'

/** A reset with a damaged list still counts. */
const replacedSchema = z.array(z.string()).catch([])

/** @returns undefined until the first reset. */
export function getPreviewVersion(value: PostValue): string | undefined {
  const { heads } = readResets(value)
  return heads.length === 0 ? undefined : hashId(heads).slice(0, 16)
}

/** @param id - must be unique. */
export function addPreviewReset(value: PostValue, id: string): PostValue {
  const { heads, replaced } = readResets(value)
  const next = {
    ...value,
    [prefix + id]: [...heads, ...replaced].slice(0, limits.previewResetsMax),
  }
  for (const earlier of [...heads, ...replaced]) Reflect.deleteProperty(next, prefix + earlier)
  return next
}

function readResets(value: PostValue): Record<'heads' | 'replaced', readonly string[]> {
  const resets = Object.entries(value).filter(([name]) => name.startsWith(prefix))
  const replaced = new Set(resets.flatMap(([, ids]) => replacedSchema.parse(ids)))
  const ids = sortedUnique(resets.map(([name]) => name.slice(prefix.length)))
  return { heads: ids.filter((id) => !replaced.has(id)), replaced: [...replaced] }
}
