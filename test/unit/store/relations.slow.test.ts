import { describe, expect, test } from 'vitest'
import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { derivedId } from '../../../src/common/encoding/ids.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import { fakeClock } from '../../support/fake-clock.ts'

const write = async (blog: Blog, title: string, input: PostInput = {}): Promise<PostView> =>
  (await blog.posts.create({ title, status: 'published', ...input }, { by: 'ann' })).post

const change = async (blog: Blog, { id }: PostView, input: PostInput): Promise<PostView> =>
  (await blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ann' }))!.post

async function incomingRelations(blog: Blog, post: PostView): Promise<readonly string[]> {
  await blog.settle()
  const { others } = await blog.relations.to(await blog.relations.namesOf(post), 10)
  return others.map(
    ({ title, relations }) => `${title}: ${relations.map(({ type }) => type).join()}`,
  )
}

const gets = (riak: MemoryRiakKv): number => riak.counts()['get'] ?? 0

describe('incoming relations', () => {
  test('are found by slug, id and former slug, and disappear when removed', async () => {
    const blog = await blogOn(memoryRiak())
    const early = await write(blog, 'Early', { body: 'Soon: [Target](/posts/target).' })
    const target = await write(blog, 'Target')
    await write(blog, 'By id', { relations: [{ type: 'Answers', to: `post:${target.id}` }] })
    const renamed = await change(blog, target, { slug: 'another' })
    await write(blog, 'Late', { body: '[New](/posts/another)' })
    await write(blog, 'Hidden', { body: '[New](/posts/another)', status: 'draft' })
    const all = ['Late: mentions', 'By id: answers', 'Early: mentions']
    expect((await incomingRelations(blog, renamed)).toSorted()).toEqual(all.toSorted())
    await change(blog, early, { body: 'Never mind.' })
    expect(await incomingRelations(blog, renamed)).not.toContain('Early: mentions')
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('are not shared between posts with the same title', async () => {
    const blog = await blogOn(memoryRiak())
    await write(blog, 'Hello')
    const second = await write(blog, 'Hello')
    await write(blog, 'Note', { body: '[first](/posts/hello)' })
    expect(second.slug).toBe('hello-2')
    expect(await incomingRelations(blog, second)).toEqual([])
  })

  test('cost a constant number of reads', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const target = await write(blog, 'Target')
    const costs: number[] = []
    for (let round = 0; round < 3; round++) {
      for (let n = round * 70; n < (round + 1) * 70; n++) {
        const input = {
          title: `Post ${n}`,
          body: '[t](/posts/target)',
          status: 'published',
          summary: 'Long. '.repeat(330),
        } as const
        const id = derivedId('test', 'post', String(n))
        await blog.posts.create(input, { by: 'import', id, isOneOfMany: true })
      }
      await blog.posts.flushListings()
      await blog.settle()
      const before = gets(riak)
      const names = await blog.relations.namesOf(target)
      expect((await blog.relations.to(names, 10)).total).toBe((round + 1) * 70)
      costs.push(gets(riak) - before)
    }
    expect(Math.max(...costs)).toBeLessThanOrEqual(10)
    expect(costs[2]).toBe(costs[1])
  })
})

describe('a series', () => {
  test('is ordered by position, then by date, and links each part to its neighbours', async () => {
    const blog = await blogOn(memoryRiak())
    const part = (title: string, place?: number, publishedAt = '2020-01-01T00:00:00Z') =>
      write(blog, title, {
        publishedAt,
        relations: [
          {
            type: 'part of',
            to: 'series',
            ...(place === undefined ? {} : { properties: { place } }),
          },
        ],
      })
    await part('Third', undefined, '2019-01-01T00:00:00Z')
    await part('Fourth', undefined, '2021-01-01T00:00:00Z')
    const second = await part('Second', 10)
    await part('First', 2)
    await part('Not yet', 5, '2999-01-01T00:00:00Z')
    await blog.settle()
    const { parts, others } = await blog.relations.to(['post:series'], 10)
    expect(parts.map(({ title }) => title)).toEqual(['First', 'Second', 'Third', 'Fourth'])
    expect(others).toEqual([])
    const beside = await blog.relations.beside(['post:series'], {
      ...second,
      relations: second.relations ?? [],
    })
    expect([beside.before?.title, beside.after?.title]).toEqual(['First', 'Third'])
  })
})

describe.each([
  ['with MapReduce', 'registered'],
  ['with direct reads', 'none'],
] as const)('the reverse relation index, %s', (_how, modules) => {
  test('is verified and rebuilt', async () => {
    const riak = memoryRiak(realClock(), 1, modules)
    const blog = await blogOn(riak)
    await write(blog, 'Source', { body: '[t](/posts/target)', tags: ['x'] })
    await write(blog, 'Other', { relations: [{ type: 'cites', to: 'https://example.org/x' }] })
    await blog.settle()
    expect(await blog.jobs.verify()).toEqual([])
    const at = { type: 'indexes', bucket: 'blog', key: 'in/post:target' }
    await riak.delete(at, { context: (await riak.get(at))!.context })
    // A separate server with empty caches.
    const other = await blogOn(riak)
    expect(await other.jobs.verify()).toMatchObject([
      { kind: 'missing', object: 'indexes/blog/in/post:target' },
    ])
    await other.jobs.rebuild()
    expect(await other.jobs.verify()).toEqual([])
    expect((await other.relations.to(['post:target'], 5)).total).toBe(1)
  })
})

const link = '[t](/posts/target)'

test.each([
  ['missed a link', '', 'Text', link, 0],
  ['removed a backlink', link, 'Text', link, 0],
  ['counted a link in code', '', link, `\`${link}\``, 1],
] as const)(
  'verify accepts a release that %s, and the next save corrects it',
  async (_name, first, readAs, body, count) => {
    const riak = memoryRiak()
    const before = await blogOn(riak)
    const target = await write(before, 'Target')
    const post = await write(before, 'Old', {
      body: first,
      relations: [{ type: 'cites', to: 'post:other' }],
    })
    await change(before, post, { body: readAs })
    await before.settle()
    // The listings now look as if another release had read `body` that way.
    const at = { type: 'posts', bucket: 'blog', key: post.id }
    const { context, siblings } = (await riak.get(at))!
    const json = new TextDecoder().decode(siblings[0]!.value).replace(`"${readAs}"`, `"${body}"`)
    await riak.put(at, { ...siblings[0]!, value: new TextEncoder().encode(json) }, { context })

    const blog = await blogOn(riak)
    expect(await blog.jobs.verify()).toEqual([])
    expect(await incomingRelations(blog, target)).toHaveLength(count)
    await change(blog, post, { title: 'New' })
    expect(await incomingRelations(blog, target)).toHaveLength(1 - count)
  },
)

test('relation and author listings are backfilled for legacy posts at startup', async () => {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const before = await blogOn(riak, { clock })
  const { id } = await write(before, 'Old', { body: '[t](/posts/target)', author: 'Ana' })
  await before.settle()
  const post = { type: 'posts', bucket: 'blog', key: id }
  const stored = (await riak.get(post))!
  const [sibling] = stored.siblings
  const value = JSON.parse(new TextDecoder().decode(sibling!.value)) as {
    places: { index: string }[]
  }
  value.places = value.places.filter(({ index }) => !/^(?:in|author)\//.test(index))
  const bytes = new TextEncoder().encode(JSON.stringify(value))
  await riak.put(post, { ...sibling!, value: bytes }, { context: stored.context })
  for (const key of ['in/post:target', 'author/ana']) {
    const listing = { ...post, type: 'indexes', key }
    await riak.delete(listing, { context: (await riak.get(listing))!.context })
  }
  clock.advance(7 * 86_400_000)

  const blog = await blogOn(riak, { clock })
  blog.sweeper.start()
  const found = async (): Promise<number> => (await blog.relations.to(['post:target'], 5)).total
  for (let s = 0; s < 30 && (await found()) === 0; s++) {
    clock.advance(1_000)
    for (let turn = 0; turn < 20; turn++) await new Promise((next) => setImmediate(next))
  }
  expect(await found()).toBe(1)
  await blog.settle()
  expect((await blog.listings.page({ kind: 'author', author: 'ana' }, { limit: 5 })).total).toBe(1)
  void blog.sweeper.stop()
})
