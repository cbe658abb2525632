import { describe, expect, test, vi } from 'vitest'

import { redirects as redirectsBucket } from '../../../buckets/sites/redirects.ts'
import { UnseenRetractionError } from '../../../src/common/errors.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { limits } from '../../../src/common/limits.ts'
import { overrideLimits } from '../../support/limits.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { patientClock } from '../../support/patient-clock.ts'
import { addAccount } from '../../support/test-app.ts'

const by = 'ed'
const ana = 'author/ana'
const rule = (from: string, to = '/new') => ({ from, to, status: 301 }) as const

async function withAna(blog: Blog): Promise<Blog> {
  await addAccount(blog, 'ana', 'author')
  await blog.profiles.change([[ana, { description: 'Old', image: '/a.png', account: 'ana' }]], {
    by,
  })
  return blog
}

describe('a stale form', () => {
  test('changes only the fields that its user edited', async () => {
    const { profiles } = await withAna(await blogOn(memoryRiak()))
    const [form, seen] = [profiles.get(ana), profiles.version(ana)]
    const links = [{ name: 'Home', url: '/' }]
    await profiles.change([[ana, { image: '', links }]], { by })
    await profiles.change([[ana, { ...form, description: 'New' }]], { by, seen })
    expect(profiles.get(ana)).toEqual({ description: 'New', image: '', links, account: 'ana' })
  })

  test.for(['cleared', 'erased'])('does not fill a field that was %s', async (how) => {
    const { profiles } = await withAna(await blogOn(memoryRiak()))
    const seen = profiles.version(ana)
    if (how === 'erased') await profiles.erase((account) => account === 'ana')
    else await profiles.change([[ana, { description: '' }]], { by })
    const save = (version: string) =>
      profiles.change([[ana, { description: 'New' }]], { by, seen: version })
    await expect(save(seen)).rejects.toThrow(UnseenRetractionError)
    await save(profiles.version(ana))
    expect(profiles.get(ana).description).toBe('New')
  })

  test('neither restores a removed rule nor reverts a changed one', async () => {
    const { redirects } = await blogOn(memoryRiak())
    await redirects.set([rule('/a'), rule('/b')], { by })
    const seen = redirects.version(await redirects.list())
    await redirects.remove('/a', by)
    await redirects.set([rule('/b', '/newer')], { by })
    await redirects.set([rule('/a'), rule('/b'), rule('/c')], { by, seen })
    await expect(redirects.set([rule('/a', '/x')], { by, seen })).rejects.toThrow(
      UnseenRetractionError,
    )
    expect(await redirects.list()).toEqual([rule('/b', '/newer'), rule('/c')])
    await redirects.set([rule('/a')], { by, seen: redirects.version() })
    expect(await redirects.list()).toHaveLength(3)
  })
})

test('a user who saw a field cleared can fill it on a server that has not', async () => {
  const { a, b, heal } = await partitionedBlogs()
  await withAna(a)
  await heal()
  await a.profiles.change([[ana, { description: '' }]], { by })
  await b.profiles.change([[ana, { description: 'New' }]], { by, seen: a.profiles.version(ana) })
  await heal()
  await a.profiles.load(true)
  expect(a.profiles.get(ana).description).toBe('New')
})

test.for([
  ['ana', 'author', { description: 'New' }, true],
  ['ana', 'contributor', { description: 'New' }, false],
  ['ben', 'author', { description: 'New' }, false],
  ['ben', 'editor', { image: '' }, true],
  ['ana', 'editor', { account: '' }, false],
  ['ben', 'admin', { account: '' }, true],
  ['ben', 'admin', { account: 'nobody' }, false],
] as const)('%s as %s changes %o: %s', async ([user, role, change, isAllowed]) => {
  const { profiles } = await withAna(await blogOn(memoryRiak()))
  const before = profiles.get(ana)
  const error = await profiles.change([[ana, change]], { by: user, role }).catch(String)
  expect(error === undefined).toBe(isAllowed)
  expect(profiles.get(ana)).toEqual({ ...before, ...(isAllowed && change) })
})

describe('a renamed profile', () => {
  test.for([
    ['an edit and a cleared field', { description: 'New', image: '', account: 'ana' }],
    ['an erasure', { description: '', image: '', account: '' }],
  ] as const)('receives %s from the other side of a partition', async ([, expected]) => {
    const { a, b, heal } = await partitionedBlogs()
    await withAna(a)
    await heal()
    await a.profiles.move(ana, 'author/anna', by)
    if (expected.account === '') await b.profiles.erase((account) => account === 'ana')
    else await b.profiles.change([[ana, { description: 'New', image: '' }]], { by })
    await heal()
    await a.profiles.load(true)
    expect(a.profiles.get('author/anna')).toMatchObject(expected)
  })

  test('receives a form from before the rename, and frees its old name', async () => {
    const { profiles } = await withAna(await blogOn(memoryRiak()))
    const seen = profiles.version(ana)
    await profiles.move(ana, 'author/anna', by)
    await profiles.change([[ana, { description: 'New' }]], { by, seen })
    await profiles.change([[ana, { description: 'Somebody else' }]], { by })
    expect(profiles.get('author/anna')).toMatchObject({ description: 'New', image: '/a.png' })
    expect(profiles.get(ana)).toMatchObject({ description: 'Somebody else', image: '' })
    expect(profiles.linkedTo('ana')).toEqual(['author/anna'])
  })
})

test('a full table accepts rules after a removal, and drops only old removals', async () => {
  overrideLimits({ siteTableBytesMax: 700 })
  let nowMs = Date.parse('2026-03-10')
  const clock = { ...patientClock(), nowMs: () => nowMs }
  const riak = memoryRiak(clock)
  const [{ redirects }, idle] = [await blogOn(riak, { clock }), await blogOn(riak, { clock })]
  const add = (n: number) => redirects.set([rule(`/${n}`)], { by })
  for (const n of [0, 1, 2]) await add(n)
  await idle.redirects.list()
  await expect(add(3)).rejects.toThrow('the list is full')
  let next = 3
  const churn = async (): Promise<void> => {
    for (; next < 20; next++) {
      await redirects.remove(`/${next - 1}`, by)
      await add(next)
    }
  }
  await expect(churn()).rejects.toThrow('the list is full')
  expect(next).toBeGreaterThan(4)
  nowMs += limits.siteTableRemovalMs + 1_000
  await add(next)
  const expected = [rule('/0'), rule('/1'), rule(`/${next}`)]
  expect(await idle.redirects.list()).toEqual(expected)
})

test('rules are stored without the base path, and can be sent back as listed', async () => {
  const { redirects } = await blogOn(memoryRiak(), { url: 'https://blog.example/blog' })
  const rules = [rule('/blog/a%2520b', 'http://blog.example/blog/posts/b'), rule('/c%3F', '/c%3F')]
  await redirects.set(rules, { by })
  await redirects.set(await redirects.list(), { by })
  expect(await redirects.list()).toEqual([rule('/a%2520b', '/posts/b'), rule('/c%3F', '/c%3F')])
  await expect(redirects.set([rule('/d', '/blog/d')], { by })).rejects.toThrow('loop')
  await expect(redirects.set([rule('/blog/*')], { by })).rejects.toThrow('cannot')
})

test('a server can remove a rule that a command stored with the base path', async () => {
  const riak = memoryRiak()
  await (await blogOn(riak)).redirects.set([rule('/blog/old'), rule('/blog/*')], { by })
  const { redirects } = await blogOn(riak, { url: 'https://blog.example/blog' })
  expect(await redirects.follow('/missing', '/blog')).toEqual([])
  for (const { from } of await redirects.list()) await redirects.remove(from, by)
  expect(await redirects.list()).toEqual([])
})

test('an unchanged table is not parsed again, however small the cache is', async () => {
  const blog = await blogOn(memoryRiak(), { cacheBytes: 8_000 })
  await blog.redirects.set(
    Array.from({ length: 50 }, (_, at) => rule(`/old/${at}`)),
    { by },
  )
  await blog.redirects.list()
  using parse = vi.spyOn(redirectsBucket, 'parse')
  expect(await blog.redirects.list()).toHaveLength(50)
  expect(parse).not.toHaveBeenCalled()
})
