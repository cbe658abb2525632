import { describe, expect, test } from 'vitest'

import { InvalidInputError } from '../../../src/common/errors.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

const garden = { name: 'garden', url: 'https://garden.example' }

describe('the site registry', () => {
  test('shares additions and removals between servers', async () => {
    const riak = memoryRiak()
    const [one, two] = [await blogOn(riak), await blogOn(riak)]
    expect(await one.otherSites.list()).toEqual([])
    expect(
      await one.otherSites.add({ name: ' garden', url: 'https://Garden.example/' }, 'ann'),
    ).toEqual(garden)
    expect(await two.otherSites.list()).toEqual([garden])
    expect(await two.otherSites.remove('garden', 'bob')).toBe(true)
    expect(await one.otherSites.list()).toEqual([])
    expect(await one.otherSites.remove('garden', 'ann')).toBe(false)
    await one.otherSites.add(garden, 'ann')
    expect(await two.otherSites.list()).toEqual([garden])
  })

  test('updates the URL when a site is added again', async () => {
    const blog = await blogOn(memoryRiak())
    await blog.otherSites.add(garden, 'ann')
    await blog.otherSites.add({ ...garden, url: 'https://flowers.example:8443' }, 'ann')
    expect(await blog.otherSites.list()).toEqual([
      { name: 'garden', url: 'https://flowers.example:8443' },
    ])
  })

  test('keeps the cached list after a "not found', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    await blog.otherSites.add(garden, 'ann')
    await riak.delete({ type: 'sites', bucket: 'blog', key: 'others' })
    expect(await blog.otherSites.list()).toEqual([garden])
  })

  test('throws BLOG_UNSETTLED if it is not found while nodes are down', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    expect(await blog.otherSites.list()).toEqual([])
    riak.hooks.health = () => ({ up: 1, of: 2, changedAtMs: 0 })
    await expect(blog.otherSites.list()).rejects.toMatchObject({ code: 'BLOG_UNSETTLED' })
  })

  test.each([
    ['an invalid name', { name: 'a/b', url: 'https://a.example' }, 'name'],
    ['the name of the primary site', { name: 'blog', url: 'https://a.example' }, 'name'],
    ['a URL with a path', { name: 'a', url: 'https://a.example/blog' }, 'url'],
    ['a non-HTTP URL', { name: 'a', url: 'ftp://a.example' }, 'url'],
    ['a loopback address', { name: 'a', url: 'http://127.0.0.1:3000' }, 'url'],
    ['the URL of the primary site', { name: 'a', url: 'https://first.example' }, 'url'],
    ['the host of another site, at another port', { name: 'a', url: `${garden.url}:81` }, 'url'],
  ])('rejects %s and names the field', async (_what, site, field) => {
    const blog = await blogOn(memoryRiak())
    await blog.otherSites.add(garden, 'ann')
    const rejection = await blog.otherSites.add(site, 'ann', 'http://first.example:3000').then(
      () => undefined,
      (error: unknown) => error,
    )
    expect(
      rejection instanceof InvalidInputError && rejection.issues.map((each) => each.field),
    ).toEqual([field])
    expect(await blog.otherSites.list()).toEqual([garden])
  })
})
