/** Finding, creating, updating and withdrawing crossposts. */

import { readdirSync, readFileSync } from 'node:fs'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'

import { mediaPath } from '../../../../buckets/media/urls.ts'
import { overrideLimits } from '../../../support/limits.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import type { PostView } from '../../../../src/store/blog/blog.ts'
import { requests } from '../../../support/filled-blog.ts'
import { findHtmlErrors } from '../../../support/validate-html.ts'
import { interceptRiak, type Hooks } from '../../../support/intercept-riak.ts'
import { memoryRiak } from '../../../support/open-blog.ts'
import { runTestRestore, runTestExport, exportsFolder } from '../../../support/round-trip.ts'
import { sendAs, severalSites, signIn, addFromLibrary } from '../../../support/several-sites.ts'
import type { SeveralSites, TestSite } from '../../../support/several-sites.ts'
import { rounds } from '../../../support/rounds.ts'
import { fakeClock } from '../../../support/fake-clock.ts'

let server: SeveralSites
let home: TestSite
let garden: TestSite
let kitchen: TestSite

const save = (site: TestSite, id: string, input: Partial<PostView>) =>
  site.blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ada' })

beforeEach(async () => {
  server = await severalSites(memoryRiak(), ['garden', 'kitchen'])
  home = server.site('blog')
  garden = server.site('garden')
  kitchen = server.site('kitchen')
})

async function publish(title: string, body = `Words of ${title}.`): Promise<string> {
  const input = { title, body, tags: ['Rosa'], status: 'published' as const }
  const { post } = await home.blog.posts.create(input, { by: 'ada' })
  await home.blog.settle()
  return post.id
}

const crosspost = (name: string, post: string): Promise<string> =>
  addFromLibrary(server, name, { site: 'blog', post })

describe('a crosspost', () => {
  test('declares the canonical URL of its original, if that has one', async () => {
    const post = await publish('Roses')
    await save(home, post, { canonicalUrl: 'https://first.example/roses' })
    await crosspost('garden', post)
    const page = await garden.read('/posts/roses')
    expect(page.text).toContain('<link rel="canonical" href="https://first.example/roses">')
  })

  test('has the search fields of its original, except where the site has its own text', async () => {
    const post = await publish('Roses')
    await save(home, post, { metaTitle: 'Growing roses', socialImage: '/rose.png' })
    const id = await crosspost('garden', post)
    const { text } = await garden.read('/posts/roses')
    expect(text).toContain('<title>Growing roses')
    expect(text).toContain('property="og:image" content="https://blog.example/rose.png"')
    await save(garden, id, { title: 'Thorns' })
    await garden.blog.settle()
    expect((await garden.read('/posts/roses')).text).toContain('<title>Thorns')
  })

  test('follows its original’s former URL, and its upload under a former path', async () => {
    const upload = { bytes: Buffer.from('x'), name: 'a.pdf', contentType: 'application/pdf' }
    const file = mediaPath((await home.blog.media.put({ ...upload, by: 'ada' })).file)
    const post = await publish('Roses', `[Plan](/old${file})`)
    await crosspost('garden', post)
    await save(home, post, { canonicalUrl: 'https://blog.example/posts/roses', slug: 'red' })
    await home.blog.settle()
    const { text } = await garden.read('/posts/roses')
    expect(text).toContain('<link rel="canonical" href="https://blog.example/posts/red">')
    expect(text).toContain(`href="https://blog.example${file}"`)
  })

  test('omits the custom fields that the original’s site does not declare', async () => {
    const post = await publish('Roses')
    await save(home, post, { type: 'plant', data: { colour: 'red', phone: '555-0142' } })
    const schema = {
      type: 'object',
      title: 'P',
      properties: { colour: { type: 'string' } },
    } as const
    await home.blog.changeSettings({ kinds: [{ name: 'plant', schema }] }, 'ada')
    const { text } = await garden.read(`/api/posts/${await crosspost('garden', post)}`)
    expect(text).toContain('"data":{"colour":"red"}')
  })

  test('is created from the library and shows the original’s body', async () => {
    const post = await publish('Roses', 'Red ones.\n\n![A rose](/media/rose-0123456789ab.jpg)')
    await signIn(home, 'ada')
    const cookie = await signIn(garden, 'ada')
    expect((await garden.read('/admin', { cookie })).text).not.toContain('<small></small>')
    const library = await garden.read('/admin/library', { cookie })
    expect(library.text).toContain('href="https://blog.example/posts/roses"')
    expect(library.text).toContain('Cross-post')
    expect(await findHtmlErrors(library.text)).toEqual([])

    await crosspost('garden', post)
    const page = await garden.read('/posts/roses')
    expect(page.status).toBe(200)
    expect(page.text).toContain('Red ones.')
    expect(page.text).toContain('<link rel="canonical" href="https://blog.example/posts/roses">')
    expect(page.text).toContain('src="https://blog.example/media/rose-0123456789ab.jpg"')
    expect(await findHtmlErrors(page.text)).toEqual([])
    expect((await garden.read('/tags/rosa')).text).toContain('Roses')
    expect((await garden.read('/feed.atom')).text).toContain(
      '<link rel="via" type="text/html" href="https://blog.example/posts/roses"/>',
    )
    expect((await garden.read('/feed.json')).text).toContain(
      '"external_url":"https://blog.example/posts/roses"',
    )
    const year = new Date().getUTCFullYear()
    expect((await home.read(`/sitemap-${year}.xml`)).text).toContain('/posts/roses')
    expect((await garden.read(`/sitemap-${year}.xml`)).text).not.toContain('/posts/roses')
    expect((await garden.read('/sitemap.xml')).text).not.toContain(`sitemap-${year}`)
    const after = await garden.read('/admin/library', { cookie })
    expect(after.text).toContain('Edit cross-post')
    expect(await garden.blog.jobs.verify()).toEqual([])
  })

  test('follows edits to the original but keeps a local title, summary and tags', async () => {
    const post = await publish('Roses')
    const inGarden = await crosspost('garden', post)
    await crosspost('kitchen', post)
    const form = { title: 'Our roses', summary: 'Of ours.', tags: 'Flowers', do: 'keep' }
    const { revision: was } = (await garden.blog.posts.read(inGarden))!
    const saved = await sendAs('ada', garden, `/admin/library/${inGarden}`, { ...form, was })
    expect(saved.status).toBe(303)
    await garden.blog.settle()
    for (const site of [garden, kitchen]) await site.read('/posts/roses')

    await save(home, post, { title: 'Old roses', body: 'Corrected.' })
    const [one, other] = [await garden.read('/posts/roses'), await kitchen.read('/posts/roses')]
    expect(one.text).toContain('Corrected.')
    expect(one.text).toContain('<title>Our roses')
    expect(other.text).toContain('Corrected.')
    expect(other.text).toContain('<title>Old roses')
    expect((await garden.read('/tags/flowers')).text).toContain('Our roses')
    expect((await garden.read('/tags/rosa')).status).toBe(404)
    expect((await kitchen.read('/tags/rosa')).text).toContain('Old roses')
    expect((await kitchen.read('/')).text).toContain('Corrected.')
  })

  test.each([1_024, 65_536])(
    'is not counted in a total while its original is hidden (%i-byte segments)',
    async (segmentBytesMax) => {
      overrideLimits({ segmentBytesMax })
      const post = await publish('Roses')
      await crosspost('garden', post)
      await save(home, post, { status: 'draft' })
      for (let n = 0; n < 10; n++) {
        const tags = n < 2 ? ['own'] : []
        await garden.blog.posts.create({ title: `p${n}`, status: 'published', tags }, { by: 'ada' })
      }
      await garden.blog.settle()
      const list = async (query: string): Promise<unknown> =>
        JSON.parse((await garden.read(`/api/posts?total=true&${query}`)).text)
      expect(await list('limit=1')).not.toHaveProperty('total')
      expect(await list('slug=roses')).toEqual(await list('slug=unknown'))
      expect(await list('tag=own&limit=1')).toHaveProperty('total', 2)
    },
  )

  test('does not affect a total while it is scheduled', async () => {
    const id = await crosspost('garden', await publish('Roses'))
    for (const title of ['One', 'Two'])
      await garden.blog.posts.create({ title, status: 'published' }, { by: 'ada' })
    await save(garden, id, { publishedAt: '2099-01-01T00:00:00Z' })
    const { text } = await garden.read('/api/posts?total=true&limit=1')
    expect(JSON.parse(text)).toHaveProperty('total', 2)
  })

  test('keeps the form’s base revision after a validation error', async () => {
    const id = await crosspost('garden', await publish('Roses'))
    const { revision: was } = (await garden.blog.posts.read(id))!
    await save(garden, id, { summary: 'By somebody else.' })
    const form = { title: 'x'.repeat(301), summary: 'Of ours.', tags: '', do: 'keep', was }
    const rejected = await sendAs('ada', garden, `/admin/library/${id}`, form)
    expect(rejected.status).toBe(422)
    expect(await rejected.text()).toContain(`name="was" value="${was}"`)
  })

  test('shows custom fields even if the site lacks the content type', async () => {
    const properties = { makes: { type: 'string', title: 'Makes' } } as const
    const kind = {
      name: 'recipe',
      schema: { type: 'object', title: 'Recipe', properties },
    } as const
    await home.blog.changeSettings({ kinds: [kind] }, 'ada')
    const post = await publish('Soup')
    await save(home, post, { type: 'recipe', data: { makes: 'Four plates' } })
    await crosspost('garden', post)
    expect((await garden.read('/posts/soup')).text).toMatch(/Makes.*Four plates/)
    expect((await garden.read('/feed.atom')).text).toContain('Four plates')
  })

  test('disappears when the original is withdrawn and returns when it is republished', async () => {
    const post = await publish('Roses')
    await publish('Tulips')
    await crosspost('garden', post)
    const pages = ['/', '/tags/rosa', '/feed.atom', '/feed.rss', '/archive']
    for (const path of pages) await garden.read(path)
    await save(home, post, { status: 'deleted', withdrawn: new Date().toISOString() })
    expect((await home.read('/posts/roses')).status).toBe(410)
    expect((await garden.read('/posts/roses')).status).toBe(410)
    for (const path of pages) expect((await garden.read(path)).text).not.toContain('roses')
    await save(home, post, { status: 'draft' })
    expect((await garden.read('/posts/roses')).status).toBe(404)
    await save(home, post, { status: 'published' })
    expect((await garden.read('/posts/roses')).text).toContain('Words of Roses.')
    expect((await garden.read('/feed.atom')).text).toContain('Roses')
  })

  test('is a 410 if the original is erased and a 404 if its site is removed', async () => {
    const post = await publish('Roses')
    await crosspost('garden', post)
    await home.blog.erasures.erase({ kind: 'post', id: post }, 'ada')
    expect((await garden.read('/posts/roses')).status).toBe(410)

    const herbs = { title: 'Herbs', tags: ['green'], status: 'published' as const }
    const { post: ofGarden } = await garden.blog.posts.create(herbs, { by: 'ada' })
    await addFromLibrary(server, 'kitchen', { site: 'garden', post: ofGarden.id })
    expect((await kitchen.read('/posts/herbs')).status).toBe(200)
    server.remove('garden')
    kitchen = await server.restarted('kitchen')
    expect((await kitchen.read('/posts/herbs')).status).toBe(404)
    expect((await kitchen.read('/tags/green')).status).toBe(404)
  })

  test('requires a role on both sites and a published original', async () => {
    const post = await publish('Roses')
    const draft = await home.blog.posts.create({ title: 'Secret' }, { by: 'ada' })
    const tried = async (site: TestSite, of: string, id: string): Promise<number> =>
      (await sendAs('bob', site, '/admin/library', { site: of, post: id })).status
    expect(await tried(garden, 'blog', post)).toBe(404)
    await signIn(home, 'bob')
    expect(await tried(garden, 'blog', draft.post.id)).toBe(404)
    const carried = await crosspost('garden', post)
    await signIn(garden, 'bob')
    expect(await tried(kitchen, 'garden', carried)).toBe(404)
    // Looking up a crosspost's URL finds the original.
    const cookie = await signIn(kitchen, 'bob')
    const at = encodeURIComponent('https://garden.example/posts/roses')
    const found = await kitchen.read(`/admin/library?address=${at}`, { cookie })
    expect(found.text).toContain('href="https://blog.example/posts/roses"')
  })

  test('is a 503 and omitted from listings while the original is unreadable', async () => {
    const hooks: Hooks = {}
    server = await severalSites(interceptRiak(memoryRiak(), hooks), ['garden'])
    home = server.site('blog')
    const post = await publish('Roses')
    await crosspost('garden', post)
    const own = { title: 'Own', status: 'published' as const }
    await server.site('garden').blog.posts.create(own, { by: 'ada' })
    await server.site('garden').blog.settle()
    hooks.beforeGet = ({ type, bucket }) => {
      if (type === 'posts' && bucket === 'blog') throw new OperationError('BLOG_TIMEOUT', 'away')
    }
    garden = await server.restarted('garden')
    expect((await garden.read('/posts/roses')).status).toBe(503)
    expect((await garden.read('/tags/rosa')).status).toBe(503)
    const front = await garden.read('/')
    expect(front.status).toBe(200)
    expect(front.text).toContain('Own')
    expect(front.text).not.toContain('Roses')
    hooks.beforeGet = undefined
    expect((await garden.read('/posts/roses')).status).toBe(200)
  })

  test('can be found by searching one site or all sites', async () => {
    server = await severalSites(memoryRiak(), ['garden', 'kitchen'], { isSearched: true })
    home = server.site('blog')
    await publish('Roses', 'Red velvet.')
    for (const name of ['blog', 'kitchen']) await signIn(server.site(name), 'ada')
    const cookie = await signIn(server.site('garden'), 'ada')
    const find = async (query: string): Promise<string> =>
      (await server.site('garden').read(`/admin/library?${query}`, { cookie })).text
    await vi.waitFor(async () => {
      expect(await find('find=velvet')).toContain('/posts/roses')
    }, 5_000)
    expect(await find('find=velvet&site=kitchen')).toContain('No posts.')
    expect(await find('find=velvet&site=blog')).toContain('/posts/roses')
  })

  test('can be chosen from the last of 70 sites', async () => {
    const names = Array.from({ length: 70 }, (_, at) => `s${String(at).padStart(2, '0')}`)
    server = await severalSites(memoryRiak(), names)
    const last = server.site('s69')
    await last.blog.posts.create({ title: 'Late', status: 'published' }, { by: 'ada' })
    await last.blog.settle()
    await signIn(last, 'ada')
    const cookie = await signIn(server.site('s00'), 'ada')
    const library = await server.site('s00').read('/admin/library', { cookie })
    expect(library.text).toContain('href="https://s69.example/posts/late"')
  })

  test('survives export and import', async () => {
    const post = await publish('Roses')
    await crosspost('garden', post)
    const folder = exportsFolder()
    onTestFinished(folder.remove)
    const place = folder.at('garden')
    await runTestExport(garden.blog, place, { layout: 'markdown' })
    const [name = ''] = readdirSync(`${place}/posts`)
    const file = readFileSync(`${place}/posts/${name}/index.md`, 'utf8')
    expect(file).toContain(`home:\n    site: blog\n    post: ${post}`)
    // Import into another site of the same server, so that the original exists.
    expect((await runTestRestore(kitchen.blog, place)).failed).toEqual([])
    expect((await kitchen.read('/posts/roses')).text).toContain('Words of Roses.')
    expect(await kitchen.blog.jobs.verify()).toEqual([])
  })

  test('takes the same number of reads regardless of the number of sites', async () => {
    const costs: number[][] = []
    for (const count of [2, rounds(5, 12)]) {
      // The clock is frozen, so change feed polls are not counted.
      const clock = fakeClock()
      const riak = memoryRiak(clock)
      const names = Array.from({ length: count }, (_, at) => `s${at}`)
      server = await severalSites(riak, names, { clock })
      home = server.site('blog')
      const posts = [await publish('Roses'), await publish('Tulips')]
      for (const name of names) for (const post of posts) await crosspost(name, post)
      const ofPages: number[] = []
      for (const path of ['/posts/roses', '/', '/tags/rosa', '/feed.atom']) {
        const fresh = await server.restarted('s1')
        ofPages.push(await requests(riak, () => fresh.read(path)))
      }
      costs.push(ofPages)
    }
    expect(costs[1]).toEqual(costs[0])
    // Each crosspost adds one read, and a new server loads the profiles.
    expect(Math.max(...costs.flat())).toBeLessThan(17)
  })
})
