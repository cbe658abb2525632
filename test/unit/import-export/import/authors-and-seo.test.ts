/** Bylines, profiles, sections and search fields from sources other than Ghost. */

import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

import { splitByline } from '../../../../buckets/names.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { png } from '../../../support/files.ts'
import { emptyForEach, postAt, recordingListener, writeInto } from '../../../support/import-into.ts'
import { createPost } from '../../../support/save-post.ts'
import { formatPostFile } from '../../../../src/import-export/export/post-file.ts'
import { openImport } from '../../../../src/import-export/import/open-import.ts'
import { realClock } from '../../../support/real-clock.ts'
import { table } from '../../../support/sql-table.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

/** @returns the notes, one on each line. */
async function load(files: Parameters<typeof writeInto>[1], path = ''): Promise<string> {
  writeInto(root, files)
  const opened = await openImport(join(root, path), {
    format: undefined,
    html: 'markdown',
    media: undefined,
  })
  const { noted, failed } = await opened.run({
    blog,
    clock: realClock(),
    listener: recordingListener(),
  })
  await opened.close()
  await blog.settle()
  expect(failed).toBe(0)
  return noted
    .flatMap(({ kind, examples }) => examples.map(({ text }) => `${kind}: ${text}`))
    .join('\n')
}

const post = (fields: string): string =>
  `---\ntitle: Pond\ndate: 2020-01-02\n${fields}\n---\nWet.\n`
const pond = () => postAt(blog, 'pond')
const names = async (): Promise<string[]> =>
  splitByline((await pond()).author).map(({ name }) => name)
const hugo = { 'hugo.toml': 'baseURL = "https://old.test/"' }

describe('front matter', () => {
  test.each([
    ['tags: [a]\ncategories: [Uncategorized, Sea Life, Boats]', 'sea-life'],
    ['taxonomies: {categories: [Sea, Boats]}', 'sea'],
    ['section: Boats\ncategories: [Sea, Boats]', 'boats'],
    ['section: top menu\ncategories: [Sea]', 'sea'],
    ['tags: [a]', ''],
  ])('%j has the section %j', async (fields, section) => {
    const notes = await load({ 'pond.md': post(fields) })
    expect((await pond()).section ?? '').toBe(section)
    expect(notes.includes('unused fields: section')).toBe(fields.includes('menu'))
  })

  test.each([
    ['seo: {title: Dig one, description: How}', 'Dig one', 'How'],
    ['params: {meta_title: Dig one}\nsummary: Short\ndescription: How', 'Dig one', 'How'],
    ['seoTitle: Pond\ndescription: How\nmetaDescription: How', '', ''],
    [`description: ${'word '.repeat(300)}`, '', ''],
  ])(
    'reads search fields that differ from the title and summary (%#)',
    async (fields, ...expected) => {
      expect(await load({ 'pond.md': post(fields) })).not.toContain('unused')
      const { metaTitle = '', metaDescription = '' } = await pond()
      expect([metaTitle, metaDescription]).toEqual(expected)
    },
  )

  test.each([
    ['cover: /a.png\nimages: [/b.png]', /^\/media\/b-/],
    ['image: /a.png\nog_image: https://cdn.test/c.png', /^https:\/\/cdn\.test\/c\.png$/],
    ['images: [/a.png]', /^$/],
    ['cover: a.png\nimage: /a.png', /^$/],
    ['cover: /a.png\nog_image: http://cdn.test/c.png', /^$/],
  ])('%j keeps its cover, and a social image that differs', async (fields, expected) => {
    const images = { 'static/a.png': png, 'static/b.png': Buffer.concat([png, png]) }
    const notes = await load({ ...hugo, ...images, 'content/posts/pond.md': post(fields) })
    const { body, socialImage = '' } = await pond()
    expect(body).toMatch(/^!\[\]\(<\/media\/a-/)
    expect(socialImage).toMatch(expected)
    expect(notes.includes('missing images: http://cdn.test/c.png')).toBe(fields.includes('http:'))
  })

  test("reads the fields of a file from Ringpost's own export", async () => {
    const fields = {
      author: 'Ann, Mia Roy,\\ MPH',
      section: 'sea',
      metaTitle: 'Dig one',
      metaDescription: 'How',
      body: 'Wet.\n',
    }
    const made = await createPost(blog, {
      ...fields,
      title: 'Lake',
      tags: ['boats', 'sea'],
      socialImage: '/media/b.png',
    })
    const file = formatPostFile({ ...made, title: 'Pond', slug: 'pond' })
    expect(await load({ 'posts/pond/index.md': file, 'media/b.png': png })).not.toContain('unused')
    expect(await pond()).toMatchObject({
      ...fields,
      body: made.body,
      socialImage: expect.stringMatching(/^\/media\/b-/),
    })
  })

  test('a new section does not move the modification date before the publication', async () => {
    await load({ 'pond.md': post('lastmod: 2019-01-01\ntags: [Sea]') })
    await load({ 'pond.md': post('lastmod: 2019-01-01\ncategories: [Sea]') })
    expect(await pond()).toMatchObject({ section: 'sea', updatedAt: '2020-01-02T00:00:00.000Z' })
  })

  test('control characters and excess length in search fields and sections lose no post', async () => {
    const long = `"a\\x01${'İ'.repeat(600)}"`
    await load({
      'pond.md': post(`meta_title: ${long}\nseo_description: "b\\0c"\ncategory: ${long}`),
    })
    const { metaTitle, metaDescription, section, tags } = await pond()
    expect([metaTitle, metaDescription, section]).toEqual([`a${'İ'.repeat(298)}…`, 'bc', tags[0]])
  })

  test('a stored social image stays while its file is missing', async () => {
    await load({ 'pond.md': post('cover: https://a.test/a.png\nog_image: b.png'), 'b.png': png })
    rmSync(join(root, 'b.png'))
    await load({})
    expect((await pond()).socialImage).toMatch(/^\/media\/b-/)
  })

  test('reads canonical_link', async () => {
    await load({ 'pond.md': post('extra: {canonical_link: "https://a.test/pond"}') })
    expect((await pond()).canonicalUrl).toBe('https://a.test/pond')
  })

  test.each([JSON.stringify, (list: string[]) => list.join(', ')])(
    'reports the authors who do not fit (%#)',
    async (format) => {
      const authors = ['A', 'B', 'C'].map((letter) => letter.repeat(90))
      expect(await load({ 'pond.md': post(`authors: ${format(authors)}`) })).toContain(
        `do not fit: ${authors[2]}`,
      )
      expect(await names()).toEqual(authors.slice(0, 2))
    },
  )
})

describe('profiles of a static site', () => {
  const ann = {
    name: 'Parks & Gardens',
    bio: 'We dig.',
    avatar: '/ann.png',
    twitter: '@dig',
    email: 'a@b.test',
    shoe: '38',
  }
  const toml = Object.entries(ann)
    .map(([name, value]) => `${name} = "${value}"`)
    .join('\n')
  const json = JSON.stringify

  test.each([
    { 'data/authors.toml': `[ann]\n${toml}` },
    { 'data/authors.toml': `[[authors]]\nid = "ann"\n${toml}` },
    { 'data/authors.yaml': `- ${json({ id: 'ann', ...ann })}` },
    { 'data/authors/ann.json': json(ann, null, '\t') },
    { 'content/authors/ann/_index.md': `---\n${json(ann)}\n---\n` },
    { '_config.yml': 'title: A', '_data/authors.yml': `ann: ${json(ann)}` },
    { '_config.yml': `authors: ${json({ ann })}` },
  ])(
    'resolves a key and imports its profile (%#)',
    async (files: Record<string, string | undefined>) => {
      const text = post('author: ann')
      const site =
        '_config.yml' in files
          ? { '_posts/2020-01-02-pond.md': text }
          : { ...hugo, 'content/posts/pond.md': text }
      const notes = await load({
        ...site,
        ...(files as Record<string, string>),
        'static/ann.png': png,
      })
      expect(await names()).toEqual(['Parks & Gardens'])
      expect(blog.profiles.get('author/parks-gardens')).toMatchObject({
        description: 'We dig.',
        image: expect.stringMatching(/^\/media\/ann-/),
        links: [{ url: 'https://twitter.com/dig' }],
      })
      expect(await blog.redirects.list()).toMatchObject([
        { from: '/authors/ann/*', to: '/authors/parks-gardens/*' },
      ])
      expect(notes).toMatch(/unused fields: authors\.shoe$/m)
    },
  )

  test('only reports the authors who have no published post', async () => {
    const notes = await load({
      '_config.yml': 'title: A',
      '_data/authors.yml': `ann: ${json(ann)}\nben: {name: Ben Roy, bio: Rows.}`,
      '_drafts/pond.md': post('author: ann'),
      'ann.png': png,
    })
    expect([blog.profiles.entries.size, await blog.redirects.list()]).toEqual([0, []])
    expect(notes.match(/^skipped: profiles/gm)).toHaveLength(2)
  })

  test('imports the pages of terms, but neither drafts nor the authors of a theme', async () => {
    await load({
      ...hugo,
      'content/posts/pond.md': post('author: ann\ntags: [Sea Life, boats, nets]'),
      'content/tags/sea-life/_index.md': '---\ntitle: Sea\n---\nAll *fish*.',
      'content/tags/boats/_index.md': '---\ndescription: Secret\ndraft: true\n---\n',
      'content/docs/tags/nets/_index.md': '---\ndescription: Unrelated\n---\n',
      'themes/a/data/authors.yml': 'ann: {name: Sample}',
    })
    const descriptions = ['sea-life', 'boats', 'nets'].map(
      (key) => blog.profiles.get(`tag/${key}`).description,
    )
    expect(descriptions).toEqual(['All *fish*.', '', ''])
    expect(await names()).toEqual(['ann'])
  })
})

test("Jekyll's redirect_to leads old URLs to a post, or elsewhere through the table", async () => {
  await load({
    '_config.yml': 'permalink: /:title/',
    '_posts/2020-01-02-pond.md': post(''),
    '_posts/2020-01-03-guest.md': post('redirect_to: https://a.test/guest'),
    'lake.md': '---\npermalink: /lake/\nredirect_to: /pond/\n---\n',
    'shop.html': '---\nredirect_to: [https://a.test/shop]\nredirect_from: /buy/\n---\n',
    'plan.md': '---\npublished: false\nredirect_to: https://a.test/secret\n---\n',
  })
  expect((await pond()).aliases).toContain('lake')
  expect(await postAt(blog, 'guest')).toMatchObject({
    aliases: [],
    body: expect.stringContaining('a.test/guest'),
  })
  expect((await blog.redirects.list()).map(({ from, to }) => `${from} ${to}`).sort()).toEqual([
    '/buy https://a.test/shop',
    '/guest https://a.test/guest',
    '/shop https://a.test/shop',
  ])
})

describe('WordPress', () => {
  const wxr = (meta: Record<string, string>, more = ''): string =>
    `<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><title>Harbour</title><link>https://old.test</link>
    <wp:author><wp:author_login>parks</wp:author_login><wp:author_display_name>Parks &amp; Gardens</wp:author_display_name></wp:author>
    <wp:category><wp:term_id>1</wp:term_id><wp:cat_name>Sea</wp:cat_name><wp:category_description><![CDATA[All <b>fish</b>.]]></wp:category_description></wp:category>
    <item><title>Pond</title><dc:creator>parks</dc:creator><excerpt:encoded>Short</excerpt:encoded>${more}
    <category domain="category">Boats</category><category domain="category">Sea</category>
    ${Object.entries(meta)
      .map(
        ([key, value]) =>
          `<wp:postmeta><wp:meta_key>${key}</wp:meta_key><wp:meta_value>${value}</wp:meta_value></wp:postmeta>`,
      )
      .join('')}
    </item></channel></rss>`

  test.each([
    [
      '_yoast_wpseo_title',
      '%%title%% in %%primary_category%% %%page%% %%sep%% %%sitename%%',
      'Pond in Boats - Harbour',
    ],
    ['rank_math_title', '100% %title%, 5% by %name%', '100% Pond, 5% by Parks & Gardens'],
    ['rank_math_title', '%title% %sep% %sitename%', ''],
    ['_yoast_wpseo_title', 'Ponds in %%currentyear%%', ''],
  ])('expands %s = %s', async (key, value, expected) => {
    const notes = await load(
      { 'a.xml': wxr({ [key]: value, _yoast_wpseo_metadesc: '%%excerpt%%' }) },
      'a.xml',
    )
    const { metaTitle = '', metaDescription = '' } = await pond()
    expect([metaTitle, metaDescription]).toEqual([expected, ''])
    expect(/unused fields: (.*)/.exec(notes)?.[1]).toBe(value.includes('year') ? key : undefined)
  })

  test('imports the primary category, its description and the social image', async () => {
    const meta = {
      _yoast_wpseo_primary_category: '1',
      '_yoast_wpseo_opengraph-image': 'https://old.test/wp-content/uploads/b.png',
      '_yoast_wpseo_meta-robots-noindex': '1',
      _thumbnail_id: '9',
    }
    const notes = await load({ 'a.xml': wxr(meta), 'uploads/b.png': png }, 'a.xml')
    // The stored image stays while its file is missing.
    rmSync(join(root, 'uploads'), { recursive: true })
    await load({}, 'a.xml')
    expect(await pond()).toMatchObject({
      section: 'sea',
      socialImage: expect.stringMatching(/^\/media\/b-/),
    })
    expect(await names()).toEqual(['Parks & Gardens'])
    expect(blog.profiles.get('tag/sea').description).toBe('All **fish**.')
    expect(await blog.redirects.list()).toMatchObject([
      { from: '/authors/parks/*', to: '/authors/parks-gardens/*' },
    ])
    expect(notes).toMatch(/unused fields: _yoast_wpseo_meta-robots-noindex, _thumbnail_id$/m)
  })

  test('keeps co-authors apart', async () => {
    const terms = ['parks', 'Mia Roy, MPH'].map(
      (name) => `<category domain="author">${name}</category>`,
    )
    await load({ 'a.xml': wxr({}, terms.join('')) }, 'a.xml')
    expect(await names()).toEqual(['Parks & Gardens', 'Mia Roy, MPH'])
  })

  test("a database gives the Redirection plugin's rules", async () => {
    const posts = [
      ['pond', 'publish'],
      ['plan', 'draft'],
    ].map(([name = '', status = ''], at) => ({
      ID: at + 1,
      post_type: 'post',
      post_status: status,
      post_name: name,
      post_date: '2020-02-03 00:00:00',
    }))
    const rule = (url: string, to: string, more = {}) => ({
      url,
      action_data: to,
      action_code: 301,
      regex: 0,
      match_type: 'url',
      status: 'enabled',
      ...more,
    })
    const dump = [
      '-- MySQL dump 10.13',
      table('wp_posts', ...posts),
      table('wp_options', { option_name: 'permalink_structure', option_value: '/%postname%/' }),
      table(
        'wp_redirection_items',
        rule('/lake/', '/pond/'),
        rule('^/shop/(.*)', 'https://a.test/$1', { regex: 1, action_code: 302 }),
        rule('/soon', '/plan/'),
        rule('/off', '/pond/', { status: 'disabled' }),
        rule('/me', '/pond/', { match_type: 'login' }),
      ),
    ]
    expect(
      (await load({ 'a.sql': dump.join('\n') }, 'a.sql')).match(/(?<=not imported: )\S+/g),
    ).toEqual(['/soon', '/me'])
    expect((await pond()).aliases).toEqual(['?p=1', 'lake', 'pond'])
    expect(await blog.redirects.list()).toMatchObject([
      { from: '/shop/*', to: 'https://a.test/*', status: 302 },
    ])
  })

  test('a database gives the bios of authors, but not of other users', async () => {
    const dump = [
      '-- MySQL dump 10.13',
      table('wp_posts', {
        ID: 1,
        post_author: 1,
        post_type: 'post',
        post_status: 'publish',
        post_title: 'Pond',
        post_date: '2020-02-03 00:00:00',
      }),
      table('wp_postmeta', { post_id: 1, meta_key: '_price', meta_value: '5' }),
      table(
        'wp_users',
        ...['Ann', 'Ben'].map((name, at) => ({
          ID: at + 1,
          user_login: name,
          display_name: name,
          user_url: 'https://a.test',
        })),
      ),
      table(
        'wp_usermeta',
        ...[1, 2].map((id) => ({ user_id: id, meta_key: 'description', meta_value: 'I dig.' })),
      ),
    ]
    const notes = await load({ 'a.sql': dump.join('\n') }, 'a.sql')
    expect(notes).toContain('unused fields: _price')
    expect(notes).toContain('skipped: profiles')
    expect(blog.profiles.get('author/ann')).toMatchObject({
      description: 'I dig.',
      links: [{ name: 'a.test' }],
    })
    expect(blog.profiles.get('author/ben').description).toBe('')
  })
})

describe('feeds', () => {
  const both = ['Parks and Gardens', 'Ben']
  const rss = (fields: string): string =>
    `<rss><channel><item><title>Pond</title><description>Wet.</description>${fields}</item></channel></rss>`
  const people = both
    .map((name) => `<author><name>${name}</name><email>a@b.test</email></author>`)
    .join('')
  const atom = (feed: string, entry: string): string =>
    `<feed xmlns="http://www.w3.org/2005/Atom">${feed}<entry><title>Pond</title><content>Wet.</content>${entry}</entry></feed>`
  const item = {
    id: '1',
    title: 'Pond',
    content_text: 'Wet.',
    authors: both.map((name) => ({ name })),
  }

  test.each([
    ['a.xml', rss(both.map((name) => `<dc:creator>${name}</dc:creator>`).join('')), both],
    ['a.xml', rss('<dc:creator>Ana and Ben</dc:creator>'), ['Ana', 'Ben']],
    ['a.xml', rss('<author>a@b.test (Parks and Gardens)</author>'), ['Parks and Gardens']],
    ['a.xml', rss('<author>ann@b.test</author><author>ben@b.test</author>'), ['ann', 'ben']],
    ['a.xml', atom('', people), both],
    ['a.xml', atom(people, ''), both],
    [
      'a.json',
      JSON.stringify({ version: 'https://jsonfeed.org/version/1.1', items: [item] }),
      both,
    ],
  ])('reads all authors (%#)', async (path, text, expected) => {
    await load({ [path]: text }, path)
    expect(await names()).toEqual(expected)
  })
})
