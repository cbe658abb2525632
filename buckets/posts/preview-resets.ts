/**
 * The resets of a post's preview links. A link names a preview version, and works only while the post has that version.
 *
 * The resets form a multi-value register in the post's value, outside its revisions. Each lists those that it replaces,
 * and the version is a hash of the rest. Concurrent resets therefore merge to a version that neither side has issued.
 *
 *     "previewReset:c1": ["a7"], "previewReset:f3": ["a7"]      version: hash of c1 and f3
 *
 * Merging with a very old copy (`../field-register.ts`) changes the version once more, but never restores an earlier one.
 */

import { limits } from '../../src/common/limits.ts'
import { hashId } from '../canonical-json.ts'
import { readFieldRegister, writeFieldRegister } from '../field-register.ts'
import type { PostValue } from './schema.ts'

const prefix = 'previewReset:'

/** @returns undefined until the first reset. */
export function getPreviewVersion(value: PostValue): string | undefined {
  const { heads } = readFieldRegister(value, prefix)
  return heads.length === 0 ? undefined : hashId(heads).slice(0, 16)
}

/** @param id - must be unique. */
export function addPreviewReset(value: PostValue, id: string): PostValue {
  return writeFieldRegister(value, prefix, { id, replacedMax: limits.previewResetsMax })
}
