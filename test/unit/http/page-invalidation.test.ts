/** Which cached pages a change to a post invalidates. */

import { describe, expect, test } from 'vitest'

import { limits } from '../../../src/kernel/limits.ts'
import type { PostInput } from '../../../src/store/blog/blog.ts'
import { day, openQueryBlog } from '../../support/query-blog.ts'

async function openSite() {
  const site = await openQueryBlog()
  const other = await openQueryBlog(site)
  const read = async (path: string): Promise<string> => (await site.request(path)).text()
  /** Lets the listings settle, and keeps the change watcher current. */
  async function advance(ms: number): Promise<void> {
    site.clock.advance(ms)
    await site.blog.changes.poll?.()
  }
  async function warm(paths: readonly string[]): Promise<string> {
    for (const ms of [0, 5_000, limits.listingLagMs]) await advance(ms)
    return (await Promise.all(paths.map(read))).join()
  }
  const countMisses = async (): Promise<string | undefined> =>
    /result="miss"} (\d+)/.exec(await read('/metrics'))?.[1]
  const publish = (slug: string, n: number, fields: PostInput = {}) =>
    site.publish(slug, { publishedAt: day(n), ...fields })
  return { ...site, other, read, advance, warm, countMisses, publish }
}

describe.each(['this', 'another'])('on %s server', (server) => {
  test('saving a draft that was never public invalidates no page or API list', async () => {
    const site = await openSite()
    const writer = server === 'this' ? site : site.other
    await site.publish('a', 1, { tags: ['t'] })
    const paths = ['/', '/posts/a', '/tags', '/tags/t', '/archive', '/sitemap.xml', '/api/posts']
    await site.warm(paths)
    const misses = await site.countMisses()
    const input = { title: 'Draft', tags: ['t'] }
    const { post } = await writer.blog.posts.create(input, { by: 'ann' })
    await writer.edit(post.id, { body: 'More', status: 'draft' })
    await site.advance(0)
    for (const path of paths) await site.read(path)
    expect(await site.countMisses()).toBe(misses)
    expect(Number(misses)).toBeGreaterThanOrEqual(paths.length)
  })

  test('unpublishing a static page removes it from the menu, sitemap, series and API', async () => {
    const site = await openSite()
    const { id } = await site.publish('guide', 1, { kind: 'page', title: 'Secret' })
    const inMenu = await site.publish('imprint', 1, { kind: 'page' })
    await site.publish('a', 2, { relations: [{ type: 'part-of', to: 'post:guide' }] })
    await site.blog.changeSettings({ menu: [{ name: 'Legal', url: '/pages/imprint' }] }, 'ann')
    const paths = ['/posts/a', '/sitemap-site.xml', '/api/posts?slug=guide']
    await site.warm(paths)
    for (const path of paths) expect(await site.read(path)).toContain('/pages/guide')
    const writer = server === 'this' ? site : site.other
    await writer.edit(id, { status: 'draft' })
    await site.advance(0)
    for (const path of paths) expect(await site.read(path), path).not.toContain('/pages/guide')

    expect(await site.warm(['/'])).toContain('/pages/imprint')
    await writer.edit(inMenu.id, { status: 'draft' })
    await site.advance(0)
    expect(await site.read('/')).not.toContain('/pages/imprint')
  })
})
