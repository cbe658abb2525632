/** Finds stored posts and comments that lack an index entry for the admin post list or moderation queue. */

import { comments as commentBucket, queueField } from '../../../buckets/comments/bucket.ts'
import { posts as postBucket, adminListField } from '../../../buckets/posts/bucket.ts'
import { mapPaced, type Pace } from '../../common/jobs/background-pace.ts'
import { formatLocation } from '../../common/cluster/location.ts'
import { unindexedKeys } from '../../riak/index-pages.ts'
import type { IndexDifference } from '../blog/blog.ts'
import { idOfKey } from '../objects/keys.ts'
import type { SourceReader } from './expectations.ts'
import type { SourceType } from './rederiver.ts'

type Access = Pick<SourceReader, 'riak' | 'site'>

const indexes = {
  // The range skips the per-author terms (`by/…`), because every post is also indexed by status.
  posts: {
    type: postBucket.type,
    field: adminListField,
    range: { from: 'c', to: 'z' },
    detail: 'missing from the admin post list index',
  },
  comments: {
    type: commentBucket.type,
    field: queueField,
    range: { from: 'a', to: 'z' },
    detail: 'missing from the moderation queue index',
  },
} as const

/** @returns the keys of unindexed objects, possibly including tombstones. */
export function unindexedSources(
  { riak, site }: Access,
  source: SourceType,
  pace: Pace,
): Promise<readonly string[]> {
  const { type, field, range } = indexes[source]
  return unindexedKeys(riak, { type, bucket: site }, [{ field, ...range }], { pace })
}

/** Reports unindexed objects for `index verify`, excluding tombstones. */
export async function unindexedDifferences(
  reader: Access & Pick<SourceReader, 'source' | 'commentSource'>,
  pace: Pace,
): Promise<readonly IndexDifference[]> {
  const found: IndexDifference[] = []
  for (const source of ['posts', 'comments'] as const) {
    const { type, detail } = indexes[source]
    const from = source === 'posts' ? reader.source : reader.commentSource
    const keys = await unindexedSources(reader, source, pace)
    await mapPaced(pace, keys, async (key) => {
      if (!(await from.exists(key))) return
      const object = formatLocation({ type, bucket: reader.site, key })
      found.push({ kind: 'missing', object, id: idOfKey(key), detail })
    })
  }
  return found
}
