import { describe, expect, test } from 'vitest'

import { UnseenRetractionError } from '../../../src/common/errors.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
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
