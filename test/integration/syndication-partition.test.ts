/**
 * Three sites in two data centres. During a partition, both sides edit, syndicate and withdraw posts. Afterwards, all
 * pages and feeds must match and show no withdrawn post.
 */

import { expect, onTestFinished, test } from 'vitest'
import type { PostInput } from '../../src/store/blog/blog.ts'
import { severalSites, addFromLibrary, type SeveralSites } from '../support/several-sites.ts'
import { namedRiak } from '../support/open-blog.ts'
import { converge } from '../support/partitioned-blogs.ts'

const names = ['blog', 'garden', 'kitchen'] as const
const pages = ['/', '/tags/green', '/archive', '/feed.atom', '/feed.rss', '/feed.json'] as const

async function openBoth() {
  const [northRiak, southRiak] = [namedRiak('north@127.0.0.1'), namedRiak('south@127.0.0.1')]
  const open = async (riak: typeof northRiak, seed: number): Promise<SeveralSites> => {
    const sites = await severalSites(riak, ['garden', 'kitchen'], { seed })
    onTestFinished(() => sites.close())
    return sites
  }
  const sides = [await open(northRiak, 1), await open(southRiak, 2)] as const
  const blogs = sides.flatMap((side) => names.map((name) => side.site(name).blog))
  const heal = () => converge(northRiak, southRiak, blogs)
  return { north: sides[0], south: sides[1], heal }
}

function publish(side: SeveralSites, title: string) {
  const post = { title, body: `Words of ${title}.`, tags: ['green'], status: 'published' as const }
  return side.site('blog').blog.posts.create(post, { by: 'ada' })
}

const change = (side: SeveralSites, id: string, input: PostInput, site = 'blog') =>
  side.site(site).blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ada' })

const withdrawn = (): PostInput => ({ status: 'deleted', withdrawn: new Date().toISOString() })

/** Returns all public pages without their server-specific form tickets. */
async function readPublicPages(side: SeveralSites): Promise<Record<string, string>> {
  const all: Record<string, string> = {}
  for (const name of names) {
    const fresh = await side.restarted(name)
    for (const path of [...pages, '/posts/herbs', '/posts/roses', '/posts/tulips']) {
      const { status, text } = await fresh.read(path)
      const normalised = text.replace(/name="ticket" value="[^"]*"/g, '')
      all[`${name}${path}`] = `${status} ${normalised}`
    }
  }
  return all
}

test('syndicated posts converge after edits and withdrawals on both sides of a partition', async () => {
  const { north, south, heal } = await openBoth()
  const { post: roses } = await publish(north, 'Roses')
  const { post: herbs } = await publish(north, 'Herbs')
  const { post: tulips } = await publish(north, 'Tulips')
  const inGarden = await addFromLibrary(north, 'garden', { site: 'blog', post: roses.id })
  await addFromLibrary(north, 'kitchen', { site: 'blog', post: roses.id })
  await addFromLibrary(north, 'garden', { site: 'blog', post: tulips.id })
  await heal()

  // Both sides edit the post, and one overrides its title on another site.
  await change(north, roses.id, { title: 'Old roses' })
  await change(south, roses.id, { body: 'Red ones.' })
  await change(south, inGarden, { title: 'Our roses' }, 'garden')
  // One side withdraws a post while the other edits it.
  await change(north, tulips.id, withdrawn())
  await change(south, tulips.id, { title: 'Tulips, corrected' })
  // Both sides syndicate a post, and one removes it again.
  for (const side of [north, south]) {
    await addFromLibrary(side, 'garden', { site: 'blog', post: herbs.id })
  }
  const herbsInKitchen = await addFromLibrary(north, 'kitchen', { site: 'blog', post: herbs.id })
  await change(north, herbsInKitchen, { status: 'deleted' }, 'kitchen')
  await addFromLibrary(south, 'kitchen', { site: 'blog', post: herbs.id })
  await heal()

  const [one, other] = [await readPublicPages(north), await readPublicPages(south)]
  expect(one).toEqual(other)
  expect(one['garden/posts/roses']).toContain('Red ones.')
  expect(one['garden/posts/roses']).toContain('Our roses')
  expect(one['kitchen/posts/roses']).toContain('Old roses')
  expect(one['garden/posts/herbs']).toContain('Words of Herbs.')
  for (const name of names) {
    expect(one[`${name}/posts/tulips`]).toMatch(name === 'kitchen' ? /^404/ : /^410/)
    for (const path of pages) expect(one[name + path]).not.toContain('ulips')
  }
  expect(one['kitchen/posts/herbs']).toMatch(/^410/)
  for (const path of pages) expect(one[`kitchen${path}`]).not.toContain('Herbs')
  for (const side of [north, south]) {
    for (const name of names) {
      const { blog } = side.site(name)
      expect(await blog.jobs.verify()).toEqual([])
      expect((await blog.adminPosts.page({ statusFilter: 'conflict', limit: 5 })).posts).toEqual([])
    }
  }
})
