/**
 * Saves whose base revision is unavailable. A response names only the revisions that it shows, and no unseen change is
 * overwritten.
 */
import { beforeEach, describe, expect, test } from 'vitest'

import type { Fetched } from '../../../src/riak/riak-kv.ts'
import type { Blog, PostInput, PostView, SaveResult } from '../../../src/store/blog/blog.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

/**
 * Anna's server reads everything. Ben's cannot read revisions matching `isUnreachable`, and gets the `stale` post if
 * set.
 */
let anna: Blog
let ben: Blog
let isUnreachable: (revision: string) => boolean
let stale: Fetched | undefined
let riak: MemoryRiakKv

beforeEach(async () => {
  isUnreachable = () => false
  stale = undefined
  riak = memoryRiak()
  anna = await blogOn(riak, { isSingleNode: false })
  ben = await blogOn(
    interceptRiak(riak, {
      beforeGet: ({ type, key }) => {
        if (type === 'revisions' && isUnreachable(key.split('/')[1] ?? '')) throw lost()
      },
      get: (next, { type }) => (type === 'posts' && stale ? stale : next()),
    }),
    { isSingleNode: false },
  )
})

const lines = (...texts: string[]): string => texts.join('\n\n')

async function start(): Promise<PostView> {
  const body = lines('one', 'two', 'three')
  return (await anna.posts.create({ title: 'Kept', body, status: 'published' }, { by: 'anna' }))
    .post
}

async function save(
  blog: Blog,
  by: string,
  base: PostView | '*',
  input: PostInput,
  id = base === '*' ? '' : base.id,
): Promise<SaveResult> {
  const ifMatch = base === '*' ? base : base.revision.split('.')
  const saved = await blog.posts.save(id, input, { by, ifMatch, mode: 'change' })
  if (saved === undefined) throw new Error('expected the post to exist')
  return saved
}

describe('a concurrent save whose merge base is unavailable', () => {
  let first: PostView
  let annas: PostView
  let result: SaveResult

  beforeEach(async () => {
    first = await start()
    annas = (await save(anna, 'anna', first, { body: lines('from Anna', 'one', 'two', 'three') }))
      .post
    await anna.settle()
    isUnreachable = (revision) => revision === first.revision
    result = await save(ben, 'ben', first, { body: lines('one', 'two', 'three', 'from Ben') })
  })

  test('returns only its own content and revision', async () => {
    expect(result.merge).toBe('pending')
    expect(result.post.body).not.toContain('from Anna')
    expect(result.post.revision).toBe(result.own.join('.'))
    expect(await ben.posts.read(first.id)).toMatchObject({
      body: result.post.body,
      revision: result.post.revision,
      isPending: true,
    })
  })

  test.each(['while the base is unavailable', 'after the base recovers'])(
    'preserves both edits when saved again %s',
    async (when) => {
      if (when === 'after the base recovers') isUnreachable = () => false
      const body = result.post.body.replace('two', 'two, changed')
      await save(ben, 'ben', result.post, { body })
      isUnreachable = () => false
      const now = (await ben.posts.read(first.id))!
      expect(now.body).toBe(lines('from Anna', 'one', 'two, changed', 'three', 'from Ben'))
      expect(now.conflicts).toEqual([])
      expect((await anna.posts.read(first.id))?.revision).toBe(now.revision)
    },
  )

  test('preserves both edits after an If-Match: * save of another field', async () => {
    await save(ben, 'ben', '*', { summary: 'In short.' }, first.id)
    isUnreachable = () => false
    expect(await anna.posts.read(first.id)).toMatchObject({
      body: lines('from Anna', 'one', 'two', 'three', 'from Ben'),
      summary: 'In short.',
      conflicts: [],
    })
  })

  test('preserves both edits after a partial save based on the hidden head', async () => {
    await save(ben, 'anna', annas, { title: 'Better' })
    isUnreachable = () => false
    expect(await anna.posts.read(first.id)).toMatchObject({
      title: 'Better',
      body: lines('from Anna', 'one', 'two', 'three', 'from Ben'),
      conflicts: [],
    })
  })
})

test('a partial save preserves the body of a base revision that is completely unreachable', async () => {
  const first = await start()
  stale = await riak.get({ type: 'posts', bucket: 'blog', key: first.id })
  const body = lines('from Anna', 'one', 'two', 'three')
  const { post } = await save(anna, 'anna', first, { body })
  await anna.settle()
  isUnreachable = (revision) => revision === post.revision
  await save(ben, 'anna', post, { title: 'Better' })
  stale = undefined
  isUnreachable = () => false
  expect(await ben.posts.read(first.id)).toMatchObject({ title: 'Better', body, conflicts: [] })
})

test('a save based on several since-merged revisions keeps the changes of each', async () => {
  const first = await start()
  const one = await save(anna, 'anna', first, { title: 'By Anna' })
  const two = await save(ben, 'ben', first, { summary: 'By Ben.' })
  const both = { ...first, revision: [...one.own, ...two.own].join('.') }
  await save(ben, 'ben', both, { body: 'new' })
  expect(await anna.posts.read(first.id)).toMatchObject({
    title: 'By Anna',
    summary: 'By Ben.',
    body: 'new',
  })
})

test('a create that merges with an existing post returns the revision of its own content', async () => {
  const by = { by: 'ben', id: '01HZ0000000000000000000000' }
  await anna.posts.create({ title: 'There', body: 'first' }, by)
  riak.faults.inject({ call: 'get', type: 'posts' }, { kind: 'not-found' })
  const { post, own } = await ben.posts.create({ title: 'There', body: 'second' }, by)
  expect(post.revision.split('.')).toHaveLength(2)
  expect(own).toHaveLength(1)
  expect(await ben.posts.revision(post.id, own[0]!)).toMatchObject({ body: 'second' })
})

test('two independent first revisions conflict, and the original creator keeps ownership', async () => {
  const first = await start()
  const text = { title: 'Kept', body: 'begun apart' }
  const both = await ben.posts.save(first.id, text, { by: 'a-ben', ifMatch: [], mode: 'change' })
  expect(both).toMatchObject({ merge: 'conflict', post: { startedBy: 'anna' } })
})
