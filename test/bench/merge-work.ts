/**
 * Worker that decodes and merges two siblings of a post with the built code, as the store does. Each sibling has a
 * different edit of a 10 KB body.
 */

import type * as bucketModule from '../../buckets/posts/bucket.ts'
import type * as revisionModule from '../../buckets/posts/schema.ts'
import type * as viewModule from '../../buckets/posts/view.ts'
import type * as siblingsModule from '../../buckets/bucket.ts'
import type { Revision } from '../../buckets/posts/schema.ts'
import { defaultFields } from '../../buckets/posts/fields/post-fields.ts'
import { makeText, seeded } from './blog-data.ts'
import { importBuilt } from './built.ts'
import { type Round, summariseRound } from './statistics.ts'
import { exposeToParent } from './worker.ts'

export type MergeWork = {
  prepare: (none: object) => Promise<void>
  /** Runs one round of merges or of the baseline. */
  round: (of: { readonly seconds: number; readonly isFloor: boolean }) => Round
}

interface Pair {
  readonly siblings: readonly { readonly value: Uint8Array; readonly isTombstone: boolean }[]
  readonly bases: ReadonlyMap<string, Revision>
}

interface Modules {
  readonly bucket: typeof bucketModule
  readonly revision: typeof revisionModule
  readonly view: typeof viewModule
  readonly siblings: typeof siblingsModule
}

const bodyCharsMin = 10_000
const pairCount = 20
const decoder = new TextDecoder()
const encoder = new TextEncoder()
let modules: Modules | undefined
let pairs: readonly Pair[] = []

function loaded(): Modules {
  if (modules === undefined) throw new Error('prepare() has not been called')
  return modules
}

/** One author changes a paragraph early on and the title, another one a later paragraph and the tags. */
function makePair(n: number): Pair {
  const { revision, bucket } = loaded()
  const blocks = makeText(bodyCharsMin, seeded(n)).split('\n\n')
  const edited = (share: number, replacement: string): string =>
    blocks
      .map((text, at) => (at === Math.floor(blocks.length * share) ? replacement : text))
      .join('\n\n')
  const save = (parents: readonly string[], by: string, fields: object): Revision =>
    revision.makeRevision({
      parents,
      fields: { ...defaultFields, slug: 'a-post', tags: ['riak'], ...fields },
      author: by,
      conflicts: [],
      clock: 1_000 * (parents.length + 1) + by.length,
      savedAtMs: 1_000,
    })
  const base = save([], 'ann', { title: 'A post', body: blocks.join('\n\n') })
  const left = save([base.id], 'ann', { title: 'The post', body: edited(0.3, 'Ann wrote this.') })
  const right = save([base.id], 'bob', {
    title: 'A post',
    tags: ['erlang', 'riak'],
    body: edited(0.7, 'Bob wrote that.'),
  })
  const first = bucket.newPost('01HZZZZZZZ0000000000000001', base)
  const siblings = [left, right].map((head) => ({
    value: bucket.posts.encode(bucket.addRevision(first, head)),
    isTombstone: false,
  }))
  return { siblings, bases: new Map([[base.id, base]]) }
}

function mergedText({ siblings, bases }: Pair): string {
  const { bucket, view, siblings: read } = loaded()
  const { value } = read.resolveSiblings(bucket.posts, siblings)
  if (value === undefined) throw new Error('no sibling could be decoded')
  if (view.neededBases(value, bases).length > 0) throw new Error('a base is missing')
  return view.view(value, bases)?.fields.body ?? ''
}

/** The baseline: parses and serialises the same bytes with native JSON. */
function roundTripJson({ siblings }: Pair): number {
  let bytes = 0
  for (const { value } of siblings) {
    bytes += encoder.encode(JSON.stringify(JSON.parse(decoder.decode(value)))).length
  }
  return bytes
}

exposeToParent({
  async prepare() {
    modules = {
      bucket: await importBuilt('buckets/posts/bucket'),
      revision: await importBuilt('buckets/posts/schema'),
      view: await importBuilt('buckets/posts/view'),
      siblings: await importBuilt('buckets/bucket'),
    }
    pairs = Array.from({ length: pairCount }, (_, n) => makePair(n))
    for (const pair of pairs) {
      const text = mergedText(pair)
      const isMerged = text.includes('Ann wrote this.') && text.includes('Bob wrote that.')
      if (!isMerged) throw new Error('a merge lost an edit')
    }
  },

  round({ seconds, isFloor }) {
    const latencies: number[] = []
    const beganMs = performance.now()
    let now = beganMs
    for (let n = 0; now < beganMs + seconds * 1_000; n++) {
      const pair = pairs[n % pairs.length]
      if (pair === undefined) throw new Error('prepare() has not been called')
      if (isFloor) roundTripJson(pair)
      else mergedText(pair)
      const then = now
      now = performance.now()
      latencies.push(now - then)
    }
    return summariseRound(Float64Array.from(latencies), (now - beganMs) / 1_000)
  },
} satisfies MergeWork)
