/** What a Ghost import keeps besides the text of posts, and what it reports instead. */

import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'

import { systemActors } from '../../../../../src/common/blog/reserved-names.ts'
import { formatNote } from '../../../../../src/import-export/import/import-report.ts'
import { openImport } from '../../../../../src/import-export/import/open-import.ts'
import { undoImport } from '../../../../../src/import-export/import/run/import-run.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { png } from '../../../../support/files.ts'
import {
  emptyForEach,
  postAt,
  recordingListener,
  writeInto,
} from '../../../../support/import-into.ts'
import { createPost } from '../../../../support/save-post.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

let app: TestApp
let root: string
let blog: Blog
let emptyBlog: Blog
emptyForEach((...created) => ([root, emptyBlog] = created))
beforeEach(() => {
  app = openTestApp()
  blog = app.blog
})

const post = (slug: string, more: object = {}): object => ({
  id: slug,
  slug,
  title: slug,
  html: '<p>The water is high.</p>',
  status: 'published',
  published_at: '2020-05-05T10:00:00.000Z',
  ...more,
})
const posts = [post('tides'), post('paid', { visibility: 'members' })]
const ghost = (data: object = {}): string => JSON.stringify({ db: [{ data: { posts, ...data } }] })
const toSettings = (values: object): object[] =>
  Object.entries<unknown>({ ...values }).map(([key, value]) => ({ key, value }))
const pier = '__GHOST_URL__/content/images/pier.png'

/** @returns the notes, one on each line. */
async function importSite(
  data: object,
  files: Record<string, string> = {},
  {
    path = '',
    name = 'blog.ghost.2024.json',
    oldSite = '',
    isDryRun = false,
    hasImage = true,
  } = {},
): Promise<string> {
  writeInto(root, {
    [name]: ghost(data),
    ...(hasImage && { 'content/images/pier.png': png }),
    ...files,
  })
  const opened = await openImport(join(root, path), {
    format: undefined,
    html: 'markdown',
    media: undefined,
    oldSite: oldSite || undefined,
  })
  const lines: string[] = []
  const noted = (...note: Parameters<typeof formatNote>) => void lines.push(formatNote(...note))
  const { clock } = app
  await opened.run({ blog, clock, isDryRun, listener: { ...recordingListener(), noted } })
  await opened.close()
  await blog.settle()
  return lines.join('\n')
}

/** @returns each redirect's status, and the last URL with its status if that is local. */
async function follow(url: string): Promise<string> {
  if (!url.startsWith('/')) return url
  const { status, headers } = await app.get(url)
  const location = headers.get('location')
  return location === null ? `${url} ${status}` : `${status} ${await follow(location)}`
}

describe('redirects and routes', () => {
  const backup = 'content/data/content-from-v5.1.0-on-2024-05-01.json'
  test.each([
    ['the folder', {}],
    ['the export', { path: 'blog.ghost.2024.json' }],
    ['a folder with a backup', { name: backup }],
    ['the content folder', { name: backup, path: 'content' }],
    ['a backup', { name: backup, path: backup }],
  ])('are found under content/ when %s is named', async (_, options) => {
    const files = {
      'content/data/redirects.yaml': '301:\n  /old/: /journal/tides-story/',
      'content/settings/routes.yaml': 'collections:\n  /:\n    permalink: /journal/{slug}-story/',
      'content/themes/casper/README.md': '# Casper',
    }
    await importSite({}, files, options)
    expect(await follow('/old/')).toBe('301 /posts/tides 200')
  })

  test('keep their status, and only a permanent one to a post is an alias', async () => {
    const rules = [
      { from: '^\\/old\\.html$', to: '/older/', permanent: true },
      { from: 'older', to: 'tides/', permanent: true },
      { from: '/latest/', to: '/tides/' },
      { from: '^/blog/(.*)$', to: '/$1', permanent: true },
      { from: '^/news(/.*)?$', to: '/blog$1' },
      { from: '/shop/', to: 'https://shop.example/tides/', permanent: true },
    ]
    const report = await importSite({}, { 'redirects.json': JSON.stringify(rules) })
    expect(report).not.toContain('redirect rules')
    expect((await postAt(blog, 'tides')).aliases).toEqual(['old.html', 'older', 'tides'])
    expect(await follow('/latest/')).toBe('302 /posts/tides 200')
    expect(await follow('/blog/old.html')).toBe('301 301 /posts/tides 200')
    expect(await follow('/news/tides')).toBe('302 301 301 /posts/tides 200')
    expect(await follow('/shop/')).toBe('301 https://shop.example/tides/')
  })

  test('stop at a post that is below a redirected prefix', async () => {
    await importSite(
      {},
      {
        'routes.yaml': 'collections:\n  /:\n    permalink: /journal/{slug}/',
        'redirects.yaml': '301:\n  /old: /journal/tides/\n  ^/journal/(.*): https://shop.example/',
      },
    )
    expect(await follow('/old')).toBe('301 /posts/tides 200')
  })

  test('are relative to the path of the old site', async () => {
    const files = {
      'redirects.yaml': '301:\n  /a: https://sea.example/blog/tides\n302:\n  /b: /tides',
    }
    await importSite({}, files, { oldSite: 'sea.example/blog' })
    expect(await follow('/a')).toBe('301 /posts/tides 200')
    expect(await follow('/blog/b')).toBe('302 /posts/tides 200')
  })

  test.each([
    ['redirects.yaml', '301:\n  /a/: /paid/', 'its target is not published'],
    ['redirects.yaml', '301:\n  ^/(.*): https://new.example/$1', 'the whole site'],
    ['redirects.yaml', '301:\n  ^/\\d+/(.*): /$1', 'patterns'],
    ['redirects.yaml', '301:\n  /rss/: /latest/rss/', 'its target was not imported'],
    ['redirects.json', '[{"from": "/a"', 'cannot be read'],
    ['routes.yaml', 'routes:\n  /podcast/: podcast', '/podcast/: this page came from the theme'],
  ])('%s with %j is reported', async (name, text, reason) => {
    expect(await importSite({}, { [name]: text })).toMatch(new RegExp(`${name}: .*${reason}`))
    expect(await blog.redirects.list()).toEqual([])
  })

  test.each(['erased', 'unpublished'])(
    'do not name a post that was %s, or its author',
    async (how) => {
      const data = {
        users: [{ id: 'u1', name: 'Ana Lund', slug: 'al' }],
        posts_authors: [{ post_id: 'tides', author_id: 'u1' }],
      }
      const rules = [
        { from: '/a', to: '/tides/' },
        { from: '/b', to: '/a' },
        { from: '/c', to: '/former' },
        { from: '/former', to: '/tides/', permanent: true },
        { from: '/me', to: '/author/al/' },
      ]
      await importSite({})
      const { id } = await postAt(blog, 'tides')
      if (how === 'erased') await blog.erasures.erase({ kind: 'post', id }, 'ed')
      else
        await blog.posts.save(id, { status: 'draft' }, { ifMatch: '*', mode: 'change', by: 'ed' })
      const report = await importSite(data, { 'redirects.json': JSON.stringify(rules) })
      expect(await blog.redirects.list()).toEqual([])
      expect(report.match(/^redirect rules.*published/gm)).toHaveLength(5)
    },
  )

  test('lead to the imported post if its slug was taken, also when the import is repeated', async () => {
    await createPost(blog, { title: 'Mine', slug: 'tides', body: 'Mine.' })
    for (const from of ['/a', '/b']) {
      await importSite({}, { 'redirects.json': JSON.stringify([{ from, to: '/tides/?x=1' }]) })
      expect(await follow(from)).toBe('302 /posts/tides-2?x=1 200')
    }
  })

  test('lead to the tags and authors that the import or the blog has', async () => {
    await createPost(blog, { body: 'Mine.', tags: ['air'], author: 'Ben' })
    const targets = ['tag/air', 'tag/sea/rss', 'author/ben', 'author/al', 'tag/no', 'author/no']
    const rules = targets.map((to, at) => ({ from: `/r${at}`, to }))
    const data = {
      users: [{ id: 'u1', name: 'Ana Lund', slug: 'al' }],
      posts_authors: [{ post_id: 'tides', author_id: 'u1' }],
      tags: [{ id: 't1', name: 'Sea', slug: 'sea' }],
      posts_tags: [{ post_id: 'tides', tag_id: 't1' }],
    }
    const report = await importSite(data, { 'redirects.json': JSON.stringify(rules) })
    expect(report.match(/(?<=^redirect rules.*: )\/\w+/gm)).toEqual(['/r4', '/r5'])
    for (const { from } of rules.slice(0, 4)) expect(await follow(from)).toMatch(/ 200$/)
  })

  test('of a password-protected site are only reported, as are its settings', async () => {
    blog = emptyBlog
    const before = await blog.settings()
    const settings = toSettings({
      is_private: 'true',
      title: 'Sea',
      description: 'Salt',
      logo: pier,
    })
    const files = { 'redirects.yaml': '302:\n  /album: https://photos.test/share/key' }
    const report = await importSite({ settings }, files)
    expect([await blog.settings(), await blog.redirects.list()]).toEqual([before, []])
    expect(report).toContain('settings.title, settings.description, settings.logo')
    expect(report).toMatch(/album.*password-protected/)
  })

  test('malformed slugs and names do not stop the import', async () => {
    await importSite({
      posts: [post('tides'), post('../up')],
      users: [{ id: 'u1', name: 'Ana\ud800', slug: 'a\ud800' }],
      posts_authors: [{ post_id: 'tides', author_id: 'u1' }],
      tags: [{ id: 't1', name: 'Sea\ud800', slug: 's\ud800' }],
      posts_tags: [{ post_id: 'tides', tag_id: 't1' }],
    })
    expect(await follow('/tides/')).toBe('301 /posts/tides 200')
    expect((await postAt(blog, 'up')).aliases).toEqual([])
  })

  test("an author's old URLs lead to their page, also on a custom route or under another's name", async () => {
    const users = [
      { id: 'u1', name: 'Ana Lund', slug: 'ana' },
      { id: 'u2', name: 'Ana', slug: 'ana-2' },
    ]
    const posts_authors = users.map(({ id }) => ({ post_id: 'tides', author_id: id }))
    const routes = 'taxonomies:\n  author: /writer/{slug}/\n  tag: /tags/{slug}/'
    await importSite({ users, posts_authors }, { 'routes.yaml': routes })
    expect(await follow('/writer/ana/')).toMatch(/ \/authors\/ana-lund 200$/)
    expect(await follow('/author/ana/rss/')).toMatch(/ \/authors\/ana-lund\/feed.rss 200$/)
    expect(await follow('/author/ana-2/')).toMatch(/ \/authors\/ana 200$/)
  })
})

test('only the authors and public tags of published posts get profiles', async () => {
  const report = await importSite({
    users: [
      {
        id: 'u1',
        name: 'Ana',
        slug: 'ana',
        bio: '*Sails*',
        mastodon: '@ana@sea.example',
        website: 'ana@sea.example',
        profile_image: 'https://www.gravatar.com/avatar/0123',
      },
      { id: 'u2', name: 'Ben', slug: 'b', bio: 'Staff', profile_image: pier },
    ],
    posts_authors: [
      { post_id: 'tides', author_id: 'u1' },
      { post_id: 'paid', author_id: 'u2' },
    ],
    tags: [
      { id: 't1', name: '#todo', slug: 'hash-todo', description: 'Internal' },
      { id: 't2', name: 'Sea', slug: 'sea', description: 'Salt', feature_image: pier },
    ],
    posts_tags: ['t1', 't2'].map((tag_id) => ({ post_id: 'tides', tag_id })),
  })
  const { profiles } = blog
  expect(profiles.get('author/ana')).toMatchObject({
    description: '\\*Sails\\*',
    image: '',
    links: [{ name: 'Mastodon', url: 'https://sea.example/@ana' }],
  })
  expect(profiles.get('tag/sea').image).toMatch(/^\/media\/pier-/)
  expect(profiles.entries.size).toBe(2)
  expect(await blog.redirects.list()).toEqual([])
  expect((await postAt(blog, 'tides')).section ?? '').toBe('')
  expect(report).toContain('ana: users.website, users.profile_image')
  expect(report).toContain('b: users.bio, users.profile_image')
})

test.each(['https://[bad/x.png', `https://a.example/${'x'.repeat(3_000)}.png`])(
  'an invalid image, link or SEO field costs only itself (%#)',
  async (url) => {
    const long = `a\u0001${'İ'.repeat(600)}`
    const report = await importSite({
      posts: [post('tides', { og_image: url, meta_title: long, meta_description: long })],
      users: [{ id: 'u', name: 'Ana', bio: 'Sails', profile_image: url, website: url }],
      posts_authors: [{ post_id: 'tides', author_id: 'u' }],
      tags: [{ id: 't', name: long, slug: 't' }],
      posts_tags: [{ post_id: 'tides', tag_id: 't' }],
    })
    const { socialImage, section, tags, metaTitle } = await postAt(blog, 'tides')
    expect([socialImage, section, metaTitle]).toEqual([undefined, tags[0], `a${'İ'.repeat(298)}…`])
    expect(blog.profiles.get('author/ana')).toMatchObject({
      description: 'Sails',
      image: '',
      links: [],
    })
    expect(report.split(url.slice(0, 18))).toHaveLength(3)
    expect(report).toMatch(/website|links/)
  },
)

test.each([pier, 'https://old.example/content/images/pier.png'])(
  'the stored social image %s stays while its file is missing, until the source names another',
  async (url) => {
    const importImage = async (og_image: string, hasImage = false) => {
      const data = { posts: [post('tides', { og_image })] }
      await importSite(data, {}, { oldSite: 'old.example', hasImage })
      return (await postAt(blog, 'tides')).socialImage
    }
    const stored = await importImage(url, true)
    expect(stored).toMatch(/^\/media\/pier-/)
    rmSync(join(root, 'content'), { recursive: true })
    expect(await importImage(url)).toBe(stored)
    expect(await importImage('https://cdn.example/new.png')).toBe('https://cdn.example/new.png')
  },
)

test('keeps the primary tag and SEO fields, and names what is left without its values', async () => {
  const button = { type: 'button', buttonText: 'Buy', buttonUrl: 'https://shop.example' }
  const lexical = JSON.stringify({ root: { children: [button, { type: 'signup' }] } })
  const report = await importSite({
    posts: [post('tides', { lexical, plaintext: 'Buy', custom_template: 'wide', featured: 0 })],
    posts_meta: [
      {
        post_id: 'tides',
        meta_title: 'Find',
        og_title: 'Find',
        twitter_title: 'Other',
        og_image: pier,
      },
    ],
    tags: ['sea', 'air'].map((name) => ({ id: name, name, slug: name })),
    posts_tags: ['sea', 'air'].map((tag_id) => ({ post_id: 'tides', tag_id })),
    settings: toSettings({ icon: pier, mailgun_api_key: 'hunter2', ghost_head: '<i>hunter2</i>' }),
    snippets: [{ name: 'Footer' }],
    offers: [],
    roles: [{ name: 'Owner' }],
  })
  expect(await postAt(blog, 'tides')).toMatchObject({
    section: 'sea',
    metaTitle: 'Find',
    socialImage: expect.stringMatching(/^\/media\/pier-/) as string,
  })
  expect(report.match(/(?<=^unused fields: ).*/gm)).toEqual([
    'settings: settings.icon',
    'settings: tables.snippets',
    '"tides" (tides): twitter_title, custom_template',
  ])
  for (const kind of ['code injection: settings', 'button cards', 'sign-up cards'])
    expect(report).toContain(kind)
  expect(report).not.toContain('hunter2')
})

test.each([
  ['later in the text', `<p>First.</p><img src="${pier}">`, '', 2],
  ['first, without the credit', `<img src="${pier}">`, 'By Odile', 2],
  ['first', `<figure><img src="${pier}"></figure><p>Text.</p>`, '', 1],
])('a feature image that is also %s stays the cover', async (_, html, credit, count) => {
  await importSite({
    posts: [post('tides', { html, feature_image: pier })],
    posts_meta: [{ post_id: 'tides', feature_image_caption: credit }],
  })
  const { body } = await postAt(blog, 'tides')
  expect(body).toMatch(/^!\[.*\]\(\/media\/pier-/)
  expect(body).toContain(credit)
  expect(body.match(/\/media\/pier-/g)).toHaveLength(count)
})

describe('the title, tagline, logo and menu', () => {
  const links = {
    Tides: '/tides/',
    Paid: '/paid/',
    Join: '#/portal/',
    Shop: 'https://shop.example/',
  }
  const navigation = JSON.stringify(Object.entries(links).map(([label, url]) => ({ label, url })))
  const data = {
    settings: toSettings({ title: 'Sea', description: 'Salt', logo: pier, navigation }),
  }
  const taken = {
    title: 'Sea',
    tagline: 'Salt',
    look: { logo: expect.stringMatching(/^\/media\/pier-/) as string },
    menu: [
      { name: 'Tides', url: '/posts/tides' },
      { name: 'Shop', url: 'https://shop.example/' },
    ],
  }

  beforeEach(() => {
    blog = emptyBlog
  })

  test('go to a new blog, but not in a dry run, and an undo removes them', async () => {
    const { clock } = app
    const before = await blog.settings()
    await importSite(data, {}, { isDryRun: true })
    expect(await blog.settings()).toEqual(before)
    expect((await importSite(data)).match(/menu links/g)).toHaveLength(2)
    expect(await blog.settings()).toMatchObject(taken)
    expect(await importSite(data)).not.toContain('settings that were not imported')
    for (const logged of await blog.importLog.list())
      await undoImport(logged, { blog, clock, isDryRun: false, onPost: () => undefined })
    expect(await blog.settings()).toEqual(before)
    await importSite(data)
    expect(await blog.settings()).toMatchObject(taken)
  })

  test('leave what somebody chose', async () => {
    await blog.changeSettings({ title: 'Mine', tagline: '' }, systemActors.setUp)
    await blog.changeSettings({ look: { accent: '#112233' } }, 'ana', { lookKeys: ['accent'] })
    expect(await importSite(data)).toContain('settings that were not imported: title')
    const look = { ...taken.look, accent: '#112233' }
    expect(await blog.settings()).toMatchObject({ ...taken, title: 'Mine', look })
  })

  test('are only reported once a post is published', async () => {
    await createPost(blog, { body: 'Mine.' })
    const before = await blog.settings()
    expect((await importSite(data)).match(/settings that were not imported/g)).toHaveLength(4)
    expect(await blog.settings()).toEqual(before)
  })
})
