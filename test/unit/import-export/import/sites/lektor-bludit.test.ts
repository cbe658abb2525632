import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { png } from '../../../../support/files.ts'
import {
  anyPostAt,
  emptyForEach,
  importInto,
  postAt,
  writeInto,
} from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

test('Lektor: imports pages in all languages, and hidden pages as drafts', async () => {
  writeInto(root, {
    'README.md': '# Sources\n',
    'models/blog.ini': '[model]\nname = Blog\n',
    'content/error/contents.lr': 'title: Not found\n---\nbody: Sorry.\n',
    'content/contents.lr': 'title: Home\n---\nbody: Welcome\n',
    'content/blog/contents.lr': '_model: blog\n---\ntitle: Blog\n',
    'content/blog/5-trains/contents.lr':
      'title: Five trains\n---\npub_date: 2021-04-14\n---\nauthor: Ann Bee\n---\ntags:\n\n- slow trains\n- Porto\n---\nbody:\n\nA line:\n\n----\n\n![Sea](sea.png)\n',
    'content/blog/5-trains/contents+fr.lr':
      'title: Cinq trains\n---\npub_date: 2021-04-14\n---\nbody: En train.\n',
    'content/blog/5-trains/sea.png': png,
    'content/blog/later/contents.lr': 'title: Later\n---\n_hidden: yes\n---\nbody: Not yet.\n',
    'content/blog/boats/contents.lr':
      'title: Boats\n---\npub_date: 2021-04-15\n---\nauthors:\n\n#### person ####\nname: Ann Bee\n----\nmail:\n#### person ####\nname: Ben\n---\nbody:\n\n#### text ####\ntext:\n\nSlow *boats*.\n----\nclass: wide\n#### text ####\ntext: Fast ones.\n',
    'content/about/contents.lr':
      '_slug: me\n---\ntitle: About\n---\nbody: I bake.\n---\nbeitrag:\n\n#### Also\nbread.\n',
  })
  expect(await importInto(blog, root)).toBe('created 5, updated 0, unchanged 0, failed 0')
  const post = await postAt(blog, '5-trains')
  expect(post).toMatchObject({
    kind: 'post',
    author: 'Ann Bee',
    tagNames: ['Porto', 'slow trains'],
    publishedAt: '2021-04-14T00:00:00.000Z',
  })
  expect(post.body).toMatch(/^A line:\n\n---\n\n!\[Sea\]\(\/media\/sea-\w+\.png\)$/)
  expect(await postAt(blog, '5-trains-fr')).toMatchObject({ title: 'Cinq trains', tags: ['fr'] })
  expect(await postAt(blog, 'boats')).toMatchObject({
    author: 'Ann Bee, Ben',
    body: 'Slow *boats*.\n\nFast ones.',
  })
  expect(await anyPostAt(blog, 'later')).toMatchObject({ status: 'draft' })
  expect(await postAt(blog, 'me')).toMatchObject({
    kind: 'page',
    body: 'I bake.\n\n#### Also\nbread.',
  })
})

const database = (value: object): string =>
  `<?php defined('BLUDIT') or die('Bludit CMS.'); ?>\n${JSON.stringify(value)}`

test('Bludit: imports posts, pages and drafts with authors, dates and images', async () => {
  const page = { type: 'published', date: '2021-04-14 22:30:00', username: 'ann', tags: [] }
  writeInto(root, {
    'bl-kernel/README.md': '# Parser\n',
    'bl-content/databases/site.php': database({ timezone: 'Europe/Berlin' }),
    'bl-content/databases/users.php': database({ ann: { nickname: 'Ann Bee' } }),
    'bl-content/databases/categories.php': database({ travel: { name: 'Travel' } }),
    'bl-content/databases/pages.php': database({
      'trips/to-porto': {
        ...page,
        title: 'To Porto',
        tags: { 'slow-trains': 'Slow Trains' },
        category: 'travel',
        uuid: '12ab',
        coverImage: 'sea.png',
      },
      plain: { ...page, title: 'Plain' },
      later: { ...page, title: 'Later', type: 'draft' },
      about: { ...page, title: 'About', type: 'static' },
      'autosave-12': { ...page, title: 'To P', type: 'autosave' },
    }),
    'bl-content/pages/trips/to-porto/index.txt':
      '<p>By <b>train</b>.</p>\n<p><img src="http://localhost:8000/bl-content/uploads/pages/12ab/map.png" alt="Map" /></p>\n\n',
    'bl-content/pages/plain/index.txt': 'In **Markdown**, with <b>tags</b>.\n',
    'bl-content/pages/later/index.txt': 'Not yet.',
    'bl-content/pages/about/index.txt': 'I bake.',
    'bl-content/pages/autosave-12/index.txt': 'By',
    'bl-content/uploads/pages/12ab/map.png': png,
    'bl-content/uploads/pages/12ab/sea.png': Buffer.concat([png, Buffer.of(0)]),
  })
  expect(await importInto(blog, root)).toBe('created 4, updated 0, unchanged 0, failed 0')
  const post = await postAt(blog, 'to-porto')
  expect(post).toMatchObject({
    kind: 'post',
    title: 'To Porto',
    author: 'Ann Bee',
    tagNames: ['Slow Trains', 'Travel'],
    publishedAt: '2021-04-14T20:30:00.000Z',
  })
  expect(post.body).toMatch(
    /^!\[\]\(<?\/media\/sea-\w+\.png>?\)\n\nBy \*\*train\*\*\.\n\n!\[Map\]\(\/media\/map-\w+\.png\)$/,
  )
  expect((await postAt(blog, 'plain')).body).toBe('In **Markdown**, with <b>tags</b>.\n')
  expect(await anyPostAt(blog, 'later')).toMatchObject({ status: 'draft' })
  expect(await postAt(blog, 'about')).toMatchObject({ kind: 'page' })
})
