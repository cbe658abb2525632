/** Reads a post's siblings as Riak stores them, without writing their merge back. */

import { resolveSiblings } from '../../../buckets/bucket.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { ignoreUnsettled } from '../../common/errors.ts'
import { isId } from '../../common/encoding/ids.ts'
import { isJsonObject } from '../../common/encoding/json.ts'
import type { Sibling } from '../../riak/riak-kv.ts'
import type { PostSiblings, ReadTuning, SiblingView } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { requireKnown } from '../objects/replica-reader.ts'
import type { PostAbsence } from './post-absence.ts'
import type { PostSource } from './post-source.ts'

/** Values beyond this total size are omitted. */
const valueBytesMax = 8_388_608

export async function readSiblings(
  {
    objects,
    source,
    absence,
  }: StoreCore & { readonly source: PostSource; readonly absence: PostAbsence },
  id: string,
  tuning: ReadTuning | undefined,
): Promise<PostSiblings | undefined> {
  if (!isId(id)) return undefined
  const lookup = await objects.lookUpSiblings(objects.at(postBucket.type, id), 'edit', tuning)
  const fetched = requireKnown(lookup, `post ${id}`)
  if (fetched === undefined) {
    await absence.assertFinal(id)
    return undefined
  }
  const { value, unreadable } = resolveSiblings(postBucket, fetched.siblings)
  // A sibling that is concurrent with an erasure still holds the erased content.
  if (value?.erased !== undefined) return undefined
  let bytes = 0
  const siblings = fetched.siblings.map((sibling, at) => {
    bytes += sibling.value.length
    const error = unreadable.find(({ index }) => index === at)?.reason
    if (error !== undefined) return { ...toSiblingView(sibling, false), error }
    return toSiblingView(sibling, !sibling.isTombstone && bytes <= valueBytesMax)
  })
  const merged = value && (await source.merged(value).catch(ignoreUnsettled))
  return {
    vclock: Buffer.from(fetched.context).toString('base64'),
    siblings,
    merged: merged === undefined || merged.isBlank ? null : merged.forAuthors,
  }
}

function toSiblingView(sibling: Sibling, includesValue: boolean): SiblingView {
  const value: unknown = includesValue && JSON.parse(new TextDecoder().decode(sibling.value))
  return {
    vtag: sibling.vtag,
    lastModified: new Date(sibling.lastModifiedMs).toISOString(),
    byteLength: sibling.value.length,
    isTombstone: sibling.isTombstone,
    value: isJsonObject(value) ? value : null,
  }
}
