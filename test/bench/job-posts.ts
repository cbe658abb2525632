/** Test data for `mapreduce.tags.*` and its baseline: 10,000 stored posts of 2 KB with three tags each. */

import { makeRevision } from '../../buckets/posts/schema.ts'
import {
  addMemberships,
  holdSlug,
  newPost,
  posts as postBucket,
} from '../../buckets/posts/bucket.ts'
import { deriveMemberships } from '../../mapreduce/rows.ts'
import { makeText, seeded } from './blog-data.ts'
import { defaultFields } from '../../buckets/posts/fields/post-fields.ts'

export const jobPostCount = 10_000
export const tagsPerPost = 3
/** The page size that the product's jobs also use (`limits.sweepPageKeys`). */
export const jobPageKeys = 1_000

/** Gives about 2 KB together with the head revision, slug and memberships. */
const bodyCharsMin = 700
const bodies = Array.from({ length: 50 }, (_, n) => makeText(bodyCharsMin, seeded(n)))
const firstMs = Date.UTC(2005, 0, 1)
const hourMs = 3_600_000

export function jobKey(n: number): string {
  return `01HZ${String(n).padStart(22, '0')}`
}

/** Bytes of the nth post. */
export function jobPost(n: number): Uint8Array {
  const atMs = firstMs + n * 7 * hourMs
  const slug = `post-${n}`
  const fields = {
    ...defaultFields,
    title: `The post number ${n} of this blog`,
    body: (bodies[n % bodies.length] ?? '').slice(0, 1_100),
    slug,
    status: 'published' as const,
    author: 'ann',
    publishedAt: new Date(atMs).toISOString(),
    tags: [0, 1, 2].map((at) => `tag-${(n * (at + 3)) % 199}-${at}`),
  }
  const revision = makeRevision({
    parents: [],
    fields,
    author: 'ann',
    conflicts: [],
    clock: atMs,
    savedAtMs: atMs,
  })
  const value = addMemberships(newPost(jobKey(n), revision), deriveMemberships(revision.fields))
  return postBucket.encode({ ...value, slugs: holdSlug([], slug, atMs) })
}
