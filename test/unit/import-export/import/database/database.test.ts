/** Imports blogs from the SQL dumps of several CMSs. */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openDatabase } from '../../../../../src/import-export/import/database/database-source.ts'
import { openFetchedMedia } from '../../../../../src/import-export/import/source/fetched-media.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { png } from '../../../../support/files.ts'
import {
  anyPostAt,
  emptyForEach,
  importFrom,
  importInto,
  postAt,
  writeInto,
} from '../../../../support/import-into.ts'
import { table, type Row } from '../../../../support/sql-table.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

async function runImport(...tables: readonly string[]): Promise<readonly string[]> {
  writeInto(root, { 'blog.sql': `-- phpMyAdmin SQL Dump\n${tables.join('')}` })
  const notes: string[] = []
  await importInto(blog, join(root, 'blog.sql'), notes)
  return notes
}

async function commentsOn(slug: string): Promise<readonly (readonly [string, string])[]> {
  const { comments } = await blog.comments.ofPost((await postAt(blog, slug)).id, { limit: 10 })
  return comments.map(({ author, body }) => [author, body] as const)
}

async function expectDrafts(...slugs: readonly string[]): Promise<void> {
  for (const slug of slugs)
    expect([slug, (await anyPostAt(blog, slug)).status]).toEqual([slug, 'draft'])
}

test('WordPress: imports posts with old URLs, terms, authors and comments', async () => {
  const post = { ...{ post_author: 1, post_excerpt: '', post_password: '', post_parent: 0 } }
  const published = { ...post, post_type: 'post', post_status: 'publish' }
  const date = { post_date: '2020-02-03 01:00:00', post_date_gmt: '2020-02-03 00:00:00' }
  const identity = (ID: number): Row => ({ ID, guid: `https://old.example/?p=${ID}` })
  await runImport(
    table(
      'x1_posts',
      {
        ...published,
        ...date,
        ...identity(4),
        post_name: 'bread',
        post_title: 'Bread',
        post_content:
          '<!-- wp:paragraph --><p>Warm, <a href="https://old.example/2020/02/soup/">soup</a></p><!-- /wp:paragraph -->',
      },
      {
        ...published,
        ...date,
        ...identity(5),
        post_name: 'soup',
        post_title: 'Soup',
        post_content: 'One\ntwo',
      },
      {
        ...published,
        ...date,
        ...identity(6),
        post_name: 'late',
        post_title: 'Late',
        post_content: 'x',
        post_status: 'private',
      },
      {
        ...published,
        ...date,
        ...identity(7),
        post_name: '4-revision-v1',
        post_title: 'Bread',
        post_content: 'Cold',
        post_type: 'revision',
        post_status: 'inherit',
      },
    ),
    table('x1_users', { ID: 1, user_login: 'ann', display_name: 'Ann Lee' }),
    table(
      'x1_options',
      { option_name: 'home', option_value: 'https://old.example' },
      { option_name: 'permalink_structure', option_value: '/%year%/%monthnum%/%postname%/' },
    ),
    table('x1_terms', { term_id: 9, name: 'Food', slug: 'food' }),
    table('x1_term_taxonomy', { term_taxonomy_id: 8, term_id: 9, taxonomy: 'category' }),
    table('x1_term_relationships', { object_id: 4, term_taxonomy_id: 8 }),
    table('x1_comments', {
      comment_ID: 1,
      comment_post_ID: 4,
      comment_author: 'Bo',
      comment_content: 'Good',
      comment_approved: 1,
      comment_type: 'comment',
      comment_parent: 0,
    }),
  )
  expect(await postAt(blog, 'bread')).toMatchObject({
    author: 'Ann Lee',
    tags: ['food'],
    publishedAt: '2020-02-03T00:00:00.000Z',
    aliases: ['2020/02/bread', '?p=4'],
    body: 'Warm, [soup](/posts/soup)\n',
  })
  expect((await postAt(blog, 'soup')).body).toBe('One\\\ntwo\n')
  expect(await commentsOn('bread')).toEqual([['Bo', 'Good']])
  await expectDrafts('late')
  expect((await blog.listings.page({ kind: 'all' }, { limit: 9 })).entries).toHaveLength(2)
})

test('Joomla: imports articles, and restricted ones as drafts', async () => {
  const article = {
    ...{
      introtext: '<p>First [sic].</p>',
      fulltext: '<p>Then <img src="images/a.png" alt="A"></p>',
    },
    ...{ state: 1, catid: 2, created: '2014-03-04 05:06:07', created_by: 3, created_by_alias: '' },
    ...{ publish_up: '2014-03-05 00:00:00', publish_down: '0000-00-00 00:00:00', images: '{}' },
    ...{ metadesc: '', access: 1 },
  }
  const other = (id: number, alias: string, more: Row): Row => ({
    ...article,
    id,
    alias,
    title: alias,
    ...more,
  })
  await runImport(
    table(
      'jos_content',
      { ...article, id: 1, alias: 'to-porto', title: 'To <Porto> & back' },
      other(2, 'registered', { access: 2 }),
      other(3, 'unpublished', { state: 0 }),
      other(4, 'over', { publish_down: '2015-01-01 00:00:00' }),
      other(5, 'in-a-closed-category', { catid: 7 }),
      other(6, 'later', { publish_up: '2999-01-01 00:00:00' }),
    ),
    table(
      'jos_categories',
      { id: 2, path: 'trips/far', title: 'Far', access: 1, published: 1 },
      { id: 7, path: 'x', title: 'X', access: 3, published: 1 },
    ),
    table('jos_users', { id: 3, name: 'Ann' }),
    table('jos_tags', { id: 4, title: 'Rail' }),
    table('jos_contentitem_tag_map', {
      type_alias: 'com_content.article',
      content_item_id: 1,
      tag_id: 4,
    }),
  )
  expect(await postAt(blog, 'to-porto')).toMatchObject({
    ...{ title: 'To <Porto> & back', author: 'Ann', tags: ['far', 'rail'] },
    ...{ publishedAt: '2014-03-05T00:00:00.000Z', aliases: ['trips/far/to-porto'] },
    body: 'First \\[sic\\].\n\nThen ![A](/images/a.png)\n',
  })
  await expectDrafts('registered', 'unpublished', 'over', 'in-a-closed-category', 'later')
})

test.each([
  [
    'Drupal 7',
    ['node', 'field_data_body', 'url_alias', 'source', 'node/1', 'comment', 'nid'],
    ['field_data_comment_body', 'taxonomy_term_data', 'users'],
  ],
  [
    'Drupal 10',
    [
      'node_field_data',
      'node__body',
      'path_alias',
      'path',
      '/node/1',
      'comment_field_data',
      'entity_id',
    ],
    ['comment__comment_body', 'taxonomy_term_field_data', 'users_field_data'],
  ],
] as const)(
  '%s: imports nodes with both their alias and their node URL',
  async (_name, names, more) => {
    const [nodes, bodies, aliases, from, path, comments, node] = names
    const [commentBodies, terms, users] = more
    const text = {
      entity_id: 1,
      body_value: '<p>See\n<a href="/node/2">two</a></p>',
      body_summary: '',
      body_format: 'full_html',
    }
    await runImport(
      table(
        nodes,
        { nid: 1, type: 'article', title: 'One < two', uid: 3, status: 1, created: 1_300_000_000 },
        { nid: 2, type: 'page', title: 'Two', uid: 3, status: 1, created: 1_300_000_001 },
        { nid: 3, type: 'article', title: 'Three', uid: 3, status: 0, created: 1_300_000_002 },
      ),
      table(
        bodies,
        text,
        { ...text, entity_id: 2, body_value: 'a <b>\nc', body_format: 'plain_text' },
        { ...text, entity_id: 3 },
      ),
      table(aliases, { [from]: path, alias: 'blog/one' }),
      table('taxonomy_index', { nid: 1, tid: 5 }),
      table(terms, { tid: 5, name: 'Rail' }),
      table(users, { uid: 3, name: 'ann' }),
      table(comments, {
        cid: 6,
        pid: 0,
        [node]: 1,
        uid: 0,
        name: 'Bo',
        mail: '',
        homepage: '',
        created: 1_300_000_009,
        status: 1,
      }),
      table(commentBodies, { entity_id: 6, comment_body_value: '<p>Good</p>' }),
    )
    expect(await postAt(blog, 'one')).toMatchObject({
      ...{ title: 'One < two', author: 'ann', tags: ['rail'], aliases: ['blog/one', 'node/1'] },
      ...{ publishedAt: '2011-03-13T07:06:40.000Z', body: 'See [two](/pages/two)\n' },
    })
    expect(await postAt(blog, 'two')).toMatchObject({ kind: 'page', body: 'a \\<b>\\\nc\n' })
    expect(await commentsOn('one')).toEqual([['Bo', 'Good']])
    await expectDrafts('three')
  },
)

test('Drupal: imports nodes that anonymous visitors could not read as drafts', async () => {
  const node = { type: 'article', uid: 3, status: 1, created: 1_300_000_000 }
  const body = { body_value: '<p>x</p>', body_summary: '', body_format: 'full_html' }
  const tables = [
    table('node', { ...node, nid: 1, title: 'Open' }, { ...node, nid: 2, title: 'Closed' }),
    table('field_data_body', { ...body, entity_id: 1 }, { ...body, entity_id: 2 }),
  ]
  const grant = { gid: 0, realm: 'all', grant_view: 1 }
  const access = table(
    'node_access',
    { ...grant, nid: 1 },
    { ...grant, nid: 2, gid: 7, realm: 'staff' },
  )
  const visitors = (permission: string): string => table('role_permission', { rid: 1, permission })
  await runImport(...tables, access, visitors('access content'))
  expect((await postAt(blog, 'open')).status).toBe('published')
  await expectDrafts('closed')
  expect(await runImport(...tables, visitors('access comments'))).toContain(
    'private posts, imported as drafts',
  )
})

test('Textpattern: imports the rendered HTML without template tags', async () => {
  const article = {
    ...{
      Posted: '2009-07-01 00:30:00',
      Expires: '',
      AuthorID: 'ann',
      Excerpt_html: '',
      Keywords: 'rail, slow',
    },
    ...{ Category1: 'far', Category2: '', Status: 4, Section: 'notes', Image: '', uid: 'a' },
  }
  await runImport(
    table(
      'textpattern',
      { ...article, ID: 2, Title: 'One', url_title: 'one', Body_html: '<p>To <txp:x />Porto</p>' },
      {
        ...article,
        ID: 3,
        Title: 'Two',
        url_title: 'two',
        Body_html: '<p>x</p>',
        Status: 2,
        uid: 'b',
      },
      {
        ...article,
        ID: 4,
        Title: 'Three',
        url_title: 'three',
        Body_html: '<p>x</p>',
        Expires: '2010-01-01 00:00:00',
        uid: 'c',
      },
    ),
    table('txp_users', { name: 'ann', RealName: 'Ann Lee' }),
    table('txp_category', { name: 'far', type: 'article', title: 'Far away' }),
    table(
      'txp_prefs',
      { name: 'permlink_mode', val: 'section_id_title' },
      { name: 'timezone_key', val: 'Europe/Paris' },
    ),
    table('txp_discuss', {
      discussid: 1,
      parentid: 2,
      name: 'Bo',
      email: '',
      web: '',
      posted: '2009-07-02 00:00:00',
      message: '<p>Good</p>',
      visible: 1,
    }),
  )
  expect(await postAt(blog, 'one')).toMatchObject({
    ...{ author: 'Ann Lee', tags: ['far-away', 'rail', 'slow'], aliases: ['notes/2/one'] },
    ...{ publishedAt: '2009-06-30T22:30:00.000Z', body: 'To Porto\n' },
  })
  expect(await commentsOn('one')).toEqual([['Bo', 'Good']])
  await expectDrafts('two', 'three')
})

test('Serendipity: joins both parts of an entry and applies the markup plugin', async () => {
  const entry = {
    timestamp: 1_267_660_800,
    author: 'ann',
    authorid: 1,
    isdraft: 'false',
    extended: '',
  }
  await runImport(
    table(
      's9y_entries',
      { ...entry, id: 1, title: 'One', body: 'First\n*line*', extended: '<em>More</em>' },
      { ...entry, id: 2, title: 'Two', body: 'x' },
      { ...entry, id: 3, title: 'Three', body: 'x' },
      { ...entry, id: 4, title: 'Four', body: 'x', isdraft: 'true' },
    ),
    table(
      's9y_entryproperties',
      { entryid: 2, property: 'ep_access', value: 'member' },
      { entryid: 3, property: 'ep_entrypassword', value: 'pear' },
    ),
    table('s9y_plugins', { name: 'serendipity_event_s9ymarkup:1' }),
    table('s9y_permalinks', { permalink: 'archives/1-One.html', entry_id: 1, type: 'entry' }),
    table('s9y_comments', {
      id: 1,
      entry_id: 1,
      parent_id: 0,
      timestamp: 1_267_660_900,
      author: 'Bo',
      email: '',
      url: '',
      body: 'a <b> c',
      type: 'NORMAL',
      status: 'approved',
    }),
  )
  expect(await postAt(blog, 'one')).toMatchObject({
    ...{ summary: 'First line', aliases: ['archives/1-One.html'] },
    body: 'First\\\n**line**\n\n*More*\n',
  })
  expect(await commentsOn('one')).toEqual([['Bo', 'a \\<b> c']])
  await expectDrafts('two', 'three', 'four')
})

test("Typecho: keeps Markdown and uses the site's time zone", async () => {
  const text = {
    created: 1_580_661_000,
    authorId: 1,
    type: 'post',
    status: 'publish',
    password: '',
    parent: 0,
  }
  await runImport(
    table(
      'typecho_contents',
      {
        ...text,
        cid: 3,
        title: '山',
        slug: 'shan',
        text: '<!--markdown-->**a** [x]\n\n<!--more-->\n\nb',
      },
      { ...text, cid: 4, title: '2', slug: 'two', text: 'x', status: 'hidden' },
      { ...text, cid: 5, title: '3', slug: 'three', text: 'x', type: 'post_draft' },
      { ...text, cid: 6, title: '山', slug: '@3', text: 'not yet', type: 'post_draft', parent: 3 },
    ),
    table('typecho_users', { uid: 1, name: 'li', screenName: '李' }),
    table(
      'typecho_options',
      { name: 'timezone', value: 28_800 },
      { name: 'routingTable', value: '{"post":{"url":"/[year:digital:4]/[slug].html"}}' },
    ),
    table('typecho_comments', {
      coid: 1,
      cid: 3,
      created: 1_580_661_100,
      author: 'Bo',
      mail: '',
      url: '',
      text: 'Good',
      type: 'comment',
      status: 'approved',
      parent: 0,
    }),
  )
  const post = await postAt(blog, 'shan')
  expect(post).toMatchObject({ author: '李', aliases: ['2020/shan.html'] })
  expect(post.body).toMatch(/^\*\*a\*\* \[x\]\s+b\n$/)
  expect((await blog.settings()).timeZone).toBe('Asia/Shanghai')
  expect(await commentsOn('shan')).toEqual([['Bo', 'Good']])
  await expectDrafts('two', 'three')
  expect((await blog.listings.page({ kind: 'all' }, { limit: 9 })).entries).toHaveLength(1)
})

test('downloads images from --old-site when the dump has no site URL', async () => {
  const requested: string[] = []
  const fetched = await openFetchedMedia({
    get: (url) => {
      requested.push(url)
      return Promise.resolve(png)
    },
  })
  const article = {
    id: 1,
    alias: 'one',
    title: 'One',
    state: 1,
    access: 1,
    introtext: '<img src="images/a.png">',
  }
  writeInto(root, { 'blog.sql': table('jos_content', article) })
  const options = { html: 'markdown', media: undefined, fetched } as const
  await importFrom(
    await openDatabase(join(root, 'blog.sql'), { ...options, oldSite: 'https://old.example/' }),
    blog,
  )
  await fetched.close()
  expect(requested).toEqual(['https://old.example/images/a.png'])
  expect((await postAt(blog, 'one')).body).toMatch(/^!\[\]\(\/media\/a-\w+\.png\)\n$/)
})

test('imports the largest blog in a dump and reports the others', async () => {
  const post = {
    post_type: 'post',
    post_status: 'publish',
    post_content: 'x',
    post_date_gmt: '2020-02-03 00:00:00',
  }
  const notes = await runImport(
    table('wp_posts', { ...post, ID: 1, guid: 'a', post_title: 'One', post_name: 'one' }),
    table(
      'wp_2_posts',
      { ...post, ID: 1, guid: 'b', post_title: 'Two', post_name: 'two' },
      { ...post, ID: 2, guid: 'c', post_title: 'Three', post_name: 'three' },
    ),
  )
  expect(notes).toContain('skipped: other blogs in the same database')
  expect((await postAt(blog, 'three')).title).toBe('Three')
  expect((await blog.posts.bySlug('one')).kind).not.toBe('post')
})

test('rejects a dump of an unsupported CMS and suggests an alternative', async () => {
  await expect(runImport(table('phpbb_topics', { id: 1, title: 'x' }))).rejects.toThrow(
    'save its feed and import that',
  )
})
