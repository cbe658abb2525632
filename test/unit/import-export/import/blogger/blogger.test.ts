/** Imports Blogger exports in the Google Takeout and legacy formats. */

import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { craftedZip } from '../../../../support/crafted-zip.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const feed = (entries: readonly string[]): string => `<?xml version='1.0' encoding='UTF-8'?>
<feed xmlns='http://www.w3.org/2005/Atom' xmlns:blogger='http://schemas.google.com/blogger/2018'>
  <id>tag:blogger.com,1999:blog-4</id><title>Bread</title>
  <link rel='alternate' type='text/html' href='http://bread.example/'/>
${entries.join('\n')}</feed>`

const text = `&lt;div&gt;We went
by &lt;b&gt;train&lt;/b&gt;.&lt;br /&gt;&lt;br /&gt;It was slow.&lt;/div&gt;`

const takeoutExport = feed([
  `<entry><id>tag:blogger.com,1999:blog-4.post-31</id><blogger:parent>tag:blogger.com,1999:blog-4.post-1</blogger:parent>
   <blogger:inReplyTo/><blogger:type>COMMENT</blogger:type><blogger:status>LIVE</blogger:status>
   <author><name>Bob</name><blogger:type>ANONYMOUS</blogger:type></author><title/>
   <content type='html'>Well said.</content><published>2011-05-12T10:00:00Z</published></entry>`,
  `<entry><id>tag:blogger.com,1999:blog-4.post-32</id><blogger:parent>tag:blogger.com,1999:blog-4.post-1</blogger:parent>
   <blogger:inReplyTo>tag:blogger.com,1999:blog-4.post-31</blogger:inReplyTo><blogger:type>COMMENT</blogger:type>
   <blogger:status>SPAM_COMMENT</blogger:status><author><name>Buy</name></author>
   <content type='html'>Buy this.</content><published>2011-05-12T11:00:00Z</published></entry>`,
  `<entry><id>tag:blogger.com,1999:blog-4.post-1</id><blogger:type>POST</blogger:type><blogger:status>LIVE</blogger:status>
   <author><name>Ann</name><uri>x</uri><blogger:type>BLOGGER</blogger:type></author><title>To Porto &amp;amp; back</title>
   <content type='html'>${text}</content><published>2011-05-11T19:46:00Z</published>
   <blogger:location><blogger:name>Porto</blogger:name></blogger:location>
   <category scheme='tag:blogger.com,1999:blog-4' term='Travel'/>
   <blogger:filename>/2011/05/to-porto.html</blogger:filename><link/><blogger:trashed/></entry>`,
  `<entry><id>tag:blogger.com,1999:blog-4.post-2</id><blogger:type>POST</blogger:type><blogger:status>DRAFT</blogger:status>
   <title>Not yet</title><content type='html'>Secret</content><published>2012-01-01T00:00:00Z</published></entry>`,
])

/** The legacy export marks entry types with a category, and mixes templates and settings with the posts. */
const legacyExport = feed([
  `<entry><id>tag:blogger.com,1999:blog-4.template.post</id><title>Template</title><content>x</content>
   <category scheme='http://schemas.google.com/g/2005#kind' term='http://schemas.google.com/blogger/2008/kind#template'/></entry>`,
  `<entry><id>tag:blogger.com,1999:blog-4.post-1</id><published>2011-05-11T16:46:00.000-03:00</published>
   <category scheme='http://schemas.google.com/g/2005#kind' term='http://schemas.google.com/blogger/2008/kind#post'/>
   <category scheme='http://www.blogger.com/atom/ns#' term='Travel'/><title type='text'>To Porto</title>
   <content type='html'>${text}</content><author><name>Ann</name></author>
   <link rel='alternate' type='text/html' href='http://bread.example/2011/05/to-porto.html' title='To Porto'/></entry>`,
  `<entry><id>tag:blogger.com,1999:blog-4.post-2</id><published>2012-01-01T00:00:00.000-03:00</published>
   <app:control xmlns:app='http://www.w3.org/2007/app'><app:draft>yes</app:draft></app:control>
   <category scheme='http://schemas.google.com/g/2005#kind' term='http://schemas.google.com/blogger/2008/kind#post'/>
   <title type='text'>Not yet</title><content type='html'>Secret</content></entry>`,
  `<entry><id>tag:blogger.com,1999:blog-4.post-31</id><published>2011-05-12T07:00:00.000-03:00</published>
   <category scheme='http://schemas.google.com/g/2005#kind' term='http://schemas.google.com/blogger/2008/kind#comment'/>
   <title type='text'>Well said.</title><content type='html'>Well said.</content><author><name>Bob</name></author>
   <thr:in-reply-to xmlns:thr='http://purl.org/syndication/thread/1.0' ref='tag:blogger.com,1999:blog-4.post-1'/></entry>`,
])

describe('Blogger import', () => {
  test.each([
    ['feed.atom', takeoutExport],
    ['blog-05-11-2011.xml', legacyExport],
    [
      'takeout.zip',
      craftedZip([{ name: 'Takeout/Blogger/Blogs/Bread/feed.atom', bytes: takeoutExport }]),
    ],
  ])('imports posts, drafts, comments and old URLs (%s)', async (name, bytes) => {
    writeInto(root, { [name]: bytes })
    expect(await importInto(blog, join(root, name))).toBe(
      'created 2, updated 0, unchanged 0, failed 0',
    )
    const post = await postAt(blog, 'to-porto')
    expect(post).toMatchObject({
      author: 'Ann',
      tags: ['travel'],
      publishedAt: '2011-05-11T19:46:00.000Z',
      aliases: expect.arrayContaining(['2011/05/to-porto.html']) as string[],
      body: 'We went by **train**.\n\nIt was slow.\n',
    })
    expect(post.title).toMatch(/^To Porto/)
    const { comments } = await blog.comments.ofPost(post.id, { limit: 10 })
    expect(comments.map(({ author, body }) => [author, body])).toEqual([['Bob', 'Well said.']])
    expect((await blog.posts.bySlug('not-yet')).kind).not.toBe('post')
    expect(await importInto(blog, join(root, name))).toBe(
      'created 0, updated 0, unchanged 2, failed 0',
    )
  })

  test('treats brackets as text, not shortcodes', async () => {
    const words = 'Run [set a="1"] or [b]not[/b]'
    const entry = `<entry><id>tag:blogger.com,1999:blog-4.post-9</id><blogger:type>POST</blogger:type>
      <blogger:status>LIVE</blogger:status><title>Set</title><content type='html'>${words}</content>
      <published>2012-01-01T00:00:00Z</published><blogger:filename>/2012/01/set.html</blogger:filename></entry>`
    writeInto(root, { 'feed.atom': feed([entry]) })
    await importInto(blog, join(root, 'feed.atom'))
    const { body } = await postAt(blog, 'set')
    expect(body.replaceAll('\\', '').trim()).toBe(words)
  })
})
