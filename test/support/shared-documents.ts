/** Loads the recorded objects in `test/golden/shared-documents`. */

import { readFileSync } from 'node:fs'

import type { IndexEntry, RiakKv } from '../../src/riak/riak-kv.ts'

export const sharedPostId = '01HZZZZZZZ0000000000000000'
export const recordedAtMs = Date.UTC(2025, 0, 1)

interface RecordedSibling {
  readonly type: string
  readonly key: string
  readonly indexes: readonly IndexEntry[]
  readonly value: unknown
}

/** Writes without a causal context, so that lines with the same key become siblings. */
export async function loadSharedDocument(
  riak: RiakKv,
  name: string,
  isIncluded: (key: string) => boolean = () => true,
): Promise<void> {
  const lines = readFileSync(`test/golden/shared-documents/${name}.jsonl`, 'utf8').trim()
  for (const line of lines.split('\n')) {
    const { type, key, indexes, value } = JSON.parse(line) as RecordedSibling
    if (!isIncluded(key)) continue
    await riak.put(
      { type, bucket: 'blog', key },
      { value: Buffer.from(JSON.stringify(value)), contentType: 'application/json', indexes },
    )
  }
}
