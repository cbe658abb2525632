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

test("Grav: imports pages and skips the CMS's own files", async () => {
  writeInto(root, {
    'README.md': '# Grav\n',
    'vendor/twig/CHANGELOG.md': '# Changes\n',
    'user/config/system.yaml': 'languages:\n  supported:\n    - en\n    - fr\n',
    'user/plugins/admin/pages/login.md': '---\ntitle: Login\n---\nLog in\n',
    'user/pages/01.blog/blog.md': "---\ntitle: Blog\ncontent:\n    items: '@self.children'\n---\n",
    'user/pages/01.blog/to-porto/item.en.md':
      "---\ntitle: To Porto\ndate: '14:55 07/01/2016'\nvisible: false\ntaxonomy:\n    category: [Travel]\n    tag: [Slow Trains]\n---\nBy train.\n\n===\n\n![](sea.png)\n",
    'user/pages/01.blog/to-porto/item.fr.md':
      '---\ntitle: À Porto\ndate: 2016-07-13\n---\nEn train.\n',
    'user/pages/01.blog/to-porto/sea.png': png,
    'user/pages/01.blog/later/item.md': '---\ntitle: Later\npublished: false\n---\nNot yet.\n',
    'user/pages/02.about/default.md': '---\ntitle: About\n---\nI bake.\n',
    'user/pages/03.home/_hero/text.md': '---\ntitle: Hero\n---\nBig\n',
  })
  expect(await importInto(blog, root)).toBe('created 4, updated 0, unchanged 0, failed 0')
  const post = await postAt(blog, 'to-porto')
  expect(post).toMatchObject({
    kind: 'post',
    tagNames: ['Slow Trains', 'Travel'],
    publishedAt: '2016-07-01T14:55:00.000Z',
  })
  expect(post.body).toMatch(/^By train\.\n\n!\[\]\(\/media\/sea-\w+\.png\)\n$/)
  expect((await postAt(blog, 'to-porto-fr')).tags).toEqual(['fr'])
  expect((await anyPostAt(blog, 'later')).status).toBe('draft')
  expect((await postAt(blog, 'about')).kind).toBe('page')
})

const kirby = (fields: Readonly<Record<string, string>>): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}: ${value}`)
    .join('\n\n----\n\n')

test('Kirby: imports fields, KirbyTags and drafts', async () => {
  writeInto(root, {
    'content/site.txt': kirby({ Title: 'Bread' }),
    'content/1_blog/blog.txt': kirby({ Title: 'Blog', Text: '' }),
    'content/1_blog/20160701_to-porto/article.txt': kirby({
      Title: 'To Porto',
      Tags: 'Travel, Slow Trains',
      Text: '\n\nBy (link: https://trains.example/ text: train), says (email: ann@bread.example).\n\n(image: sea.png alt: The sea)\n\n(youtube: https://youtu.be/abc)\n\n---\n\nAnd (so: they say) back.',
      Author: 'Ann',
    }),
    'content/1_blog/20160701_to-porto/sea.png': png,
    'content/1_blog/20160701_to-porto/sea.png.txt': kirby({ Caption: 'Sea' }),
    'content/1_blog/hidden/article.txt': kirby({ Title: 'Hidden', Text: 'Not listed' }),
    'content/1_blog/_drafts/later/article.txt': kirby({ Title: 'Later', Text: 'Not yet' }),
    'content/about/about.txt': kirby({ Title: 'About', Text: 'I bake.' }),
  })
  expect(await importInto(blog, root)).toBe('created 4, updated 0, unchanged 0, failed 0')
  const post = await postAt(blog, 'to-porto')
  expect(post).toMatchObject({
    title: 'To Porto',
    author: 'Ann',
    tagNames: ['Slow Trains', 'Travel'],
    publishedAt: '2016-07-01T00:00:00.000Z',
  })
  expect(post.body).toMatch(
    /^By \[train\]\(https:\/\/trains\.example\/\), says <ann@bread\.example>\.\n\n!\[The sea\]\(\/media\/sea-\w+\.png\)\n\nhttps:\/\/youtu\.be\/abc\n\n---\n\nAnd \(so: they say\) back\.\n?$/,
  )
  for (const slug of ['hidden', 'later']) expect((await anyPostAt(blog, slug)).status).toBe('draft')
  expect((await postAt(blog, 'about')).kind).toBe('page')
})
