import { expect, test } from 'vitest'

import {
  collectExpectations,
  createIndexRun,
  type SourceReader,
} from '../../../src/store/maintenance/expectations.ts'
import { sortKey } from '../../../buckets/listings/listing.ts'
import type { PostRow } from '../../../mapreduce/rows.ts'

test('collectExpectations shares one entry object across all listings of a post', async () => {
  const sort = sortKey(1_000, 'p1')
  const buildRow = (listing: string, version: string): PostRow => [
    listing,
    sort,
    'p1',
    5,
    version,
    1,
  ]
  const names = ['all', 'tag/a', 'tag/b', 'month/1970-01']
  // Like real job output, the rows are equal but share no references.
  const rows = JSON.parse(JSON.stringify(names.map((name) => buildRow(name, 'v1')))) as PostRow[]
  const reader = {
    site: 'blog',
    rowJobs: {
      page: () => Promise.resolve({ rows: [...rows, buildRow('tag/c', 'v2')], unread: [] }),
    },
  } as unknown as SourceReader
  const { listings } = await collectExpectations(reader, 'posts', ['p1'], createIndexRun())
  const entries = names.flatMap((name) => [...(listings.get(name)?.values() ?? [])])
  expect(entries).toHaveLength(4)
  expect(new Set(entries).size).toBe(1)
  expect([...(listings.get('tag/c')?.values() ?? [])]).toMatchObject([{ version: 'v2' }])
})
