import { expect, test } from 'vitest'

import { OpenSearchError, type Send } from '../../../src/search/opensearch/connection.ts'
import { copyChanges } from '../../../src/search/opensearch/copy-posts.ts'
import { SiteIndexes } from '../../../src/search/opensearch/site-indexes.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'

const hourMs = 3_600_000

/**
 * Saves one post for each body, and an hour later copies them to a mock index that rejects the word "poison" with this status.
 * @param indexedMs - the clock of another version that the index has of each post.
 */
async function copy(bodies: readonly string[], status: number, indexedMs?: number) {
  let behindMs = hourMs
  const clock = { ...realClock(), nowMs: () => Date.now() - behindMs }
  const blog = await blogOn(memoryRiak(clock), { clock })
  const ids: string[] = []
  for (const body of bodies) {
    const input = {
      title: body,
      body,
      status: 'published',
      publishedAt: '2020-01-01T00:00:00Z',
    } as const
    ids.push((await blog.posts.create(input, { by: 'ada' })).post.id)
  }
  behindMs = 0
  const _source = indexedMs && { changedMs: indexedMs, version: 1 }
  const written: string[] = []
  const isBad = (value: object): boolean => JSON.stringify(value).includes('poison')
  const send: Send = async ({ lines, response }) => {
    if (lines === undefined) return response.parse({ docs: ids.map((_id) => ({ _id, _source })) })
    if (status === 413 && isBad(lines)) throw new OpenSearchError('too large', status)
    const documents = lines.filter((line): line is { id: string } => 'id' in line)
    written.push(...documents.filter((each) => !isBad(each)).map(({ id }) => id))
    const items = documents.map((each) => ({
      create: { _id: each.id, status: isBad(each) ? status : 201 },
    }))
    return response.parse({ items })
  }
  const index = { name: 'index', generation: 1, signature: '', isLive: true }
  const result = await copyChanges(
    {
      blog,
      clock,
      index,
      indexes: new SiteIndexes('alias', send),
      siteLanguage: 'en',
    },
    { changes: ids.map((key) => ({ key, changedMs: 0 })), isRecheck: true },
  )
  return { ids, written, result, failed: blog.jobRunner.failedItems('sync-search-index').list() }
}

test.each([
  [400, ['poison']],
  [400, ['poison', 'otter']],
  [413, ['poison', 'otter']],
])('OpenSearch status %i fails only the first of the posts %j', async (status, bodies) => {
  const { ids, written, result, failed } = await copy(bodies, status)
  expect(result).toEqual({ failedKeys: [ids[0]] })
  expect(failed).toMatchObject([{ key: ids[0] }])
  expect(written).toEqual(ids.slice(1))
})

test('a post replaces an OpenSearch document with a later clock, unless the read may have missed that save', async () => {
  const { ids, written } = await copy(['otter'], 201, Date.now() - hourMs / 2)
  expect(written).toEqual(ids)
  expect((await copy(['otter'], 201, Date.now() + 1_000)).written).toEqual([])
})

test('an OpenSearch write block fails the pass instead of a post', async () => {
  await expect(copy(['poison'], 403)).rejects.toThrow('rejected a write')
})
