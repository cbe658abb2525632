import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { craftedZip } from '../../../../support/crafted-zip.ts'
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

const backup = String.raw`///DOTCLEAR|2.27|single

[category cat_id,blog_id,cat_title]
"3","default","Voyages"

[post post_id,cat_id,user_id,post_dt,post_tz,post_password,post_type,post_url,post_title,post_excerpt_xhtml,post_content_xhtml,post_status]
"7","3","anne","2010-05-12 09:00:00","Europe/Paris","","post","2010/05/12/Vers-Porto","Vers \"Porto\"","<p>En train [sic].</p>","<p>C:\\new, lent.</p>\n<p><img src=\"/public/mer.png\" alt=\"La mer\" /></p>","1"
"8","","anne","2010-06-01 09:00:00","Europe/Paris","","post","2010/06/01/Plus-tard","Plus tard","","<p>Secret</p>","-2"
"9","","anne","2010-06-01 09:00:00","Europe/Paris","","page","A-propos","À propos","","<p>Du pain.</p>","1"

[meta meta_id,meta_type,post_id]
"trains lents","tag","7"

[comment comment_id,post_id,comment_dt,comment_tz,comment_author,comment_site,comment_content,comment_status,comment_trackback]
"1","7","2010-05-13 10:00:00","America/New_York","Bob","https://bob.example","<p>Bien dit.</p>","1","0"
"2","7","2010-05-13 11:00:00","Europe/Paris","Buy","","<p>Buy this.</p>","-2","0"
`

test('imports posts, pages, drafts, comments, categories, tags and old URLs from a Dotclear backup', async () => {
  writeInto(root, { 'backup.txt': backup, 'uploads/mer.png': png })
  expect(await importInto(blog, join(root, 'backup.txt'))).toBe(
    'created 3, updated 0, unchanged 0, failed 0',
  )
  const post = await postAt(blog, 'vers-porto')
  expect(post).toMatchObject({
    title: 'Vers "Porto"',
    summary: 'En train [sic].',
    tags: ['trains-lents', 'voyages'],
    author: 'anne',
    publishedAt: '2010-05-12T07:00:00.000Z',
    aliases: ['post/2010/05/12/Vers-Porto'],
  })
  expect(post.body.replaceAll('\\[', '[').replaceAll('\\]', ']')).toMatch(
    /^En train \[sic\]\.\n\nC:\\+new, lent\.\n\n!\[La mer\]\(\/media\/mer-\w+\.png\)\n$/,
  )
  const { comments } = await blog.comments.ofPost(post.id, { limit: 10 })
  expect(comments.map(({ author, body, createdAt }) => [author, body, createdAt])).toEqual([
    ['Bob', 'Bien dit.', '2010-05-13T14:00:00.000Z'],
  ])
  expect((await anyPostAt(blog, 'plus-tard')).status).toBe('draft')
  expect((await blog.settings()).timeZone).toBe('Europe/Berlin')
  expect((await postAt(blog, 'a-propos')).kind).toBe('page')
})

test('skips the incomplete last post of a truncated Dotclear backup and reports the truncation', async () => {
  writeInto(root, { 'backup.txt': backup.slice(0, backup.indexOf('Du pain')) })
  const notes: string[] = []
  expect(await importInto(blog, join(root, 'backup.txt'), notes)).toBe(
    'created 2, updated 0, unchanged 0, failed 0',
  )
  expect(notes).toContain('truncated files')
})

test('uses the display names of Dotclear authors', async () => {
  const users = `
[user user_id,user_name,user_firstname,user_displayname]
"anne","Moreau","Anne",""
`
  writeInto(root, { 'backup.txt': backup + users })
  await importInto(blog, join(root, 'backup.txt'))
  expect((await postAt(blog, 'vers-porto')).author).toBe('Anne Moreau')
})

test.each([
  ['backup.txt', backup],
  [
    'entries.txt',
    'TITLE: Vers Porto\nDATE: 05/12/2010 09:00:00\n-----\nBODY:\nEn train.\n-----\n--------\n',
  ],
])('imports a zip that contains a single export file (%s)', async (name, bytes) => {
  const [entryName, resource] = ['blog/', '__MACOSX/blog/._'].map((start) => start + name)
  writeInto(root, {
    'backup.zip': craftedZip([
      { name: entryName ?? '', bytes },
      { name: resource ?? '', bytes: 'Mac OS X' },
    ]),
  })
  await importInto(blog, join(root, 'backup.zip'))
  expect((await postAt(blog, 'vers-porto')).body).toContain('En train')
})
