import { join } from 'node:path'
import { expect, test } from 'vitest'

import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...empty) => ([root, blog] = empty))

const wordpress = `<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><wp:wxr_version>1.2</wp:wxr_version>
<item><title>Boats</title><wp:post_id>7</wp:post_id><wp:post_date_gmt>2020-01-01 10:00:00</wp:post_date_gmt>
<wp:comment_status>closed</wp:comment_status><wp:is_sticky>1</wp:is_sticky></item></channel></rss>`

const database = `-- MySQL dump 10.13
INSERT INTO wp_options (option_name, option_value) VALUES ('sticky_posts', 'a:1:{i:0;i:7;}');
INSERT INTO wp_users (ID, user_login) VALUES (1, 'ana');
INSERT INTO wp_posts (ID, post_title, post_name, post_content, post_type, post_status, post_date_gmt, comment_status)
VALUES (7, 'Boats', 'boats', 'Words.', 'post', 'publish', '2020-01-01 10:00:00', 'closed');`

const movableType = `AUTHOR: Ana\nTITLE: Boats\nSTATUS: Publish\nALLOW COMMENTS: 0\nDATE: 01/01/2020 10:00:00 AM
-----\nBODY:\nWords.\n-----\n--------\n`

const posts = [{ id: 'a', title: 'Boats', slug: 'boats', html: '<p>Words.</p>', featured: 1 }]
const ghost = JSON.stringify({ db: [{ meta: { version: '5.0.0' }, data: { posts } }] })

test.each([
  ['blog.xml', wordpress, true, true],
  ['blog.sql', database, true, true],
  ['blog.txt', movableType, false, true],
  ['blog.json', ghost, true, false],
])(
  'imports the pinned and closed-comments flags from %s',
  async (name, text, isPinned, isClosed) => {
    const notes: string[] = []
    writeInto(root, { [name]: text })
    await importInto(blog, join(root, name), notes)
    const { pinned = false, commentsClosed = false } = await postAt(blog, 'boats')
    expect([pinned, commentsClosed]).toEqual([isPinned, isClosed])
    expect(notes.includes('posts with comments closed, as in the old blog')).toBe(isClosed)
  },
)
