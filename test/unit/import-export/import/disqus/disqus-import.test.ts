import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { beforeEach, describe, expect, test } from 'vitest'
import { importDisqus } from '../../../../../src/import-export/import/disqus/disqus-run.ts'
import {
  importAll,
  ImportStoppedError,
} from '../../../../../src/import-export/import/run/import-run.ts'
import { markdownSource } from '../../../../../src/import-export/import/markdown/markdown-source.ts'
import { openSourceFolder } from '../../../../../src/import-export/import/source/source-folder.ts'
import { openXmlFiles } from '../../../../../src/import-export/import/source/xml-files.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import type { Blog, CommentView } from '../../../../../src/store/blog/blog.ts'
import { realClock } from '../../../../support/real-clock.ts'
import {
  counts,
  emptyForEach,
  recordingListener,
  importFrom,
  importInto,
  writeInto,
} from '../../../../support/import-into.ts'
import { openWxr } from '../../../../../src/import-export/import/wordpress/wxr-source.ts'
import { rounds } from '../../../../support/rounds.ts'

let root: string
let blog: Blog
let notes: string[]
emptyForEach((...created) => {
  ;[root, blog] = created
})

async function runImport(
  source: string | Uint8Array,
  more: { readonly isDryRun?: boolean; readonly into?: Blog } = {},
): Promise<string> {
  notes = []
  const path = join(root, 'export.xml')
  writeFileSync(path, source)
  const { isDryRun = false, into = blog } = more
  const options = { blog: into, clock: realClock(), listener: recordingListener(notes), isDryRun }
  return counts(await importDisqus(path, await openXmlFiles(path), options))
}

/** Imports the posts that the comments belong to. */
async function importPosts(files: Readonly<Record<string, string>>): Promise<void> {
  notes = []
  const folder = join(root, 'posts')
  writeInto(folder, files)
  await importFrom(markdownSource(await openSourceFolder(folder)), blog)
}

const disqus = (records: string): string =>
  `<?xml version="1.0" encoding="utf-8"?>
<disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
<category dsq:id="1"><forum>old</forum><title>General</title><isDefault>true</isDefault></category>
${records}
</disqus>
`
const thread = (id: number, link: string, identifier = '', more = ''): string =>
  `<thread dsq:id="${id}"><id>${identifier}</id><forum>old</forum><category dsq:id="1"/><link>${link}</link>
<title>Thread ${id}</title><message/><createdAt>2012-01-02T03:04:05Z</createdAt>
<author><name>Owner</name><isAnonymous>false</isAnonymous><username>owner</username></author>
<isClosed>false</isClosed>${more || '<isDeleted>false</isDeleted>'}</thread>`
interface CommentOptions {
  readonly on?: number
  readonly parent?: number
  readonly html?: string
  readonly more?: string
  readonly author?: string
  readonly at?: string
}
const post = (
  id: number,
  { on = 1, parent, html, more = '', author, at }: CommentOptions = {},
): string =>
  `<post dsq:id="${id}"><id>wp_id=${id}</id><message><![CDATA[${html ?? `<p>Comment ${id}</p>`}]]></message>
<createdAt>${at ?? `2012-02-03T04:05:${String(id % 60).padStart(2, '0')}Z`}</createdAt>
${more || '<isDeleted>false</isDeleted><isSpam>false</isSpam>'}
<author><email>ann@example.com</email>${author ?? '<name>Ann Bee</name><username>ann_b</username>'}</author>
<ipAddress>192.0.2.7</ipAddress><thread dsq:id="${on}"/>${parent === undefined ? '' : `<parent dsq:id="${parent}"/>`}</post>`

async function listComments(slug: string): Promise<readonly CommentView[]> {
  const id = await blog.posts.findOwnerId({ slug })
  if (id === undefined) throw new Error(`there is no ${slug}`)
  return (await blog.comments.ofPost(id, { limit: 1_000, all: true })).comments
}
const bodies = async (slug: string): Promise<readonly string[]> =>
  (await listComments(slug)).map(({ body }) => body)

const hello = { 'hello.md': '---\ntitle: Hello\ndate: 2012-01-01\n---\nText\n' }

describe('Disqus import', () => {
  test('skips and reports the comments of a deleted thread', async () => {
    await importPosts(hello)
    const gone = thread(1, 'http://old.example/hello/', '', '<isDeleted>true</isDeleted>')
    expect(await runImport(disqus(gone + post(8)))).toBe(
      'created 0, updated 0, unchanged 0, failed 0',
    )
    expect(notes.join()).toContain('threads deleted in Disqus')
  })

  test('imports author, date, parent and body, and changes nothing on a second run', async () => {
    await importPosts(hello)
    const source = disqus(
      thread(1, 'http://old.example/hello/') +
        post(8, {
          html: '<p>First <b>words</b><br>and &lt;more&gt;</p><pre><code>x &lt; 1</code></pre>',
        }) +
        post(9, { parent: 8, html: '<p>@ann_b:disqus yes</p>', author: '<name>Bob</name>' }) +
        post(10, { parent: 9, author: '<name></name><username>carl</username>' }),
    )
    expect(await runImport(source, { isDryRun: true })).toBe(
      'created 3, updated 0, unchanged 0, failed 0',
    )
    expect(await listComments('hello')).toEqual([])

    expect(await runImport(source)).toBe('created 3, updated 0, unchanged 0, failed 0')
    const [first, second, third] = await listComments('hello')
    expect(first).toMatchObject({
      author: 'Ann Bee',
      body: 'First **words**\nand \\<more>\n\n```\nx < 1\n```',
      status: 'approved',
      createdAt: '2012-02-03T04:05:08.000Z',
      parent: null,
    })
    expect(second).toMatchObject({ author: 'Bob', body: '@Ann Bee yes', parent: first?.id })
    expect(third).toMatchObject({ author: 'carl', parent: second?.id })
    expect((await blog.comments.read(first?.id ?? ''))?.email).toBe('ann@example.com')
    expect(notes).toEqual([])

    expect(await runImport(source)).toBe('created 0, updated 0, unchanged 3, failed 0')
    expect(await runImport(source, { isDryRun: true })).toBe(
      'created 0, updated 0, unchanged 3, failed 0',
    )
    expect(await runImport(source.replace('</disqus>', `${post(11)}</disqus>`))).toBe(
      'created 1, updated 0, unchanged 3, failed 0',
    )
  })

  test("reads Disqus's WXR import format as comments, not posts", async () => {
    await importPosts(hello)
    const comment = (id: number, parent: number, approved: string): string =>
      `<item><title>Hello</title><link>http://old.example/hello/</link><content:encoded/>
<dsq:thread_identifier>/hello</dsq:thread_identifier><wp:post_date_gmt>2012-01-01 10:00:00</wp:post_date_gmt>
<wp:comment><wp:comment_id>${id}</wp:comment_id><wp:comment_author>Ann</wp:comment_author>
<wp:comment_author_url>https://ann.example/</wp:comment_author_url>
<wp:comment_date_gmt>2012-02-0${id} 04:05:06</wp:comment_date_gmt><wp:comment_content>Comment ${id}</wp:comment_content>
<wp:comment_approved>${approved}</wp:comment_approved><wp:comment_parent>${parent}</wp:comment_parent></wp:comment></item>`
    writeInto(root, {
      'comments.xml': `<?xml version="1.0"?><rss xmlns:dsq="http://www.disqus.com/" xmlns:wp="http://wordpress.org/export/1.0/"><channel>
${comment(1, 0, '1')}${comment(2, 1, '1')}${comment(3, 0, '0')}</channel></rss>`,
    })
    expect(await importInto(blog, join(root, 'comments.xml'))).toBe(
      'created 3, updated 0, unchanged 0, failed 0',
    )
    const [first, second, third] = await listComments('hello')
    const [author, createdAt] = ['Ann', '2012-02-01T04:05:06.000Z']
    expect(first).toMatchObject({ author, createdAt, body: 'Comment 1', status: 'approved' })
    expect(second?.parent).toBe(first?.id)
    expect(third?.status).toBe('pending')
  })

  test('keeps moderation decisions made since the last import', async () => {
    await importPosts(hello)
    const source = disqus(thread(1, 'http://old.example/hello/') + post(1) + post(2))
    await runImport(source)
    const [first] = await listComments('hello')
    await blog.comments.moderate(first?.id ?? '', 'deleted', 'ann')
    await blog.settle()
    expect(await runImport(source)).toBe('created 0, updated 0, unchanged 2, failed 0')
    expect(await bodies('hello')).toEqual(['Comment 2'])
  })

  test('unwraps disq.us redirect links', async () => {
    await importPosts(hello)
    const to = (url: string, text: string): string =>
      `<a href="http://disq.us/url?url=${encodeURIComponent(`${url}:PeM-F2Xc12ChZhRwn5y4c14vlvI`)}&amp;cuid=3321886" rel="nofollow noopener" title="${url}">${text}</a>`
    await runImport(
      disqus(
        thread(1, 'http://old.example/hello/') +
          post(1, {
            html: `<p>${to('http://long.example/catalog/regex2/?a=1&b=2', 'http://long.example/cat...')}</p>`,
          }) +
          post(2, { html: `<p>${to('http://b.example/', 'this one')}</p>` }) +
          post(3, { html: `<p>${to('javascript:alert(1)', 'no address')}</p>` }),
      ),
    )
    const [cut, named, other] = await bodies('hello')
    expect(cut).toBe('<http://long.example/catalog/regex2/?a=1&b=2>')
    expect(named).toBe('[this one](http://b.example/)')
    expect(other).toContain('disq.us/url')
  })

  test('skips deleted comments but not their replies, and keeps spam and pending statuses', async () => {
    await importPosts(hello)
    expect(
      await runImport(
        disqus(
          thread(1, 'http://old.example/hello/') +
            post(1, { more: '<isDeleted>true</isDeleted><isSpam>false</isSpam>' }) +
            post(2, { parent: 1 }) +
            post(3, { more: '<isDeleted>false</isDeleted><isSpam>true</isSpam>' }) +
            post(4, { more: '<isApproved>false</isApproved>' }) +
            post(5, { html: '<p> </p>' }),
        ),
      ),
    ).toBe('created 3, updated 0, unchanged 0, failed 0')
    const found = await listComments('hello')
    expect(found.map(({ status }) => status)).toEqual(['approved', 'spam', 'pending'])
    expect(found[0]?.parent).toMatch(/^[0-7][0-9A-Z]{25}$/)
    expect(notes).toEqual(['skipped: comments deleted in Disqus', 'skipped: empty comments'])
  })
})

describe('matching a Disqus thread to a post', () => {
  const old = {
    'a.md':
      '---\ntitle: A\ndate: 2012-05-06\nslug: new-name\naliases: [/2012/05/old-name.html, "/?p=42"]\n---\nText\n',
    'draft.md': '---\ntitle: Draft\ndraft: true\n---\nText\n',
  }
  test.each([
    ['an old URL', 'http://www.old.example/2012/05/old-name.html?utm_source=x#more', ''],
    ['an old URL without its extension', 'https://old.example/2012/05/old-name/', ''],
    ['the slug at the end of any URL', 'http://old.example/blog/2012/05/new-name/index.html', ''],
    ['the new URL', 'http://new.example/posts/new-name', ''],
    ['the WordPress post id', 'http://old.example/gone/', '42 http://old.example/?p=42'],
    ['a URL identifier', '', 'http://old.example/2012/05/old-name.html'],
    ['a path identifier', 'http://old.example/?x=1', '/2012/05/old-name.html'],
    ['a slug identifier', 'http://old.example/', 'new-name'],
  ])('matches by %s', async (_, link, identifier) => {
    await importPosts(old)
    expect(await runImport(disqus(thread(1, link, identifier) + post(1)))).toContain('created 1,')
    expect(await bodies('new-name')).toEqual(['Comment 1'])
  })

  test('matches drafts, and merges two threads of the same page', async () => {
    await importPosts({ ...old, ...hello })
    const threads =
      thread(1, 'http://old.example/draft/') +
      thread(2, 'http://old.example/hello/') +
      thread(3, 'https://old.example/hello/?ref=feed')
    const source = disqus(threads + post(1) + post(2, { on: 2 }) + post(3, { on: 3, parent: 2 }))
    expect(await runImport(source)).toBe('created 3, updated 0, unchanged 0, failed 0')
    expect(await bodies('draft')).toEqual(['Comment 1'])
    const [first, second] = await listComments('hello')
    expect(second?.parent).toBe(first?.id)
  })

  test('uses the date to choose between equal slugs, and skips the thread if none fits', async () => {
    await importPosts({
      '2012/05/06-news.md': '---\ntitle: News\n---\nOld\n',
      '2013/07/08-news.md': '---\ntitle: News\n---\nNew\n',
    })
    const source = disqus(
      thread(1, 'http://old.example/2013/07/news/') +
        thread(2, 'http://old.example/2012/05/07/news/') +
        thread(3, 'http://old.example/2014/news/') +
        post(1) +
        post(2, { on: 2 }) +
        post(3, { on: 3 }),
    )
    expect(await runImport(source)).toBe('created 2, updated 0, unchanged 0, failed 1')
    expect([await bodies('news'), await bodies('news-2')]).toEqual([['Comment 2'], ['Comment 1']])
    expect(notes).toEqual([
      '"Thread 3" (http://old.example/2014/news/): 1 comment skipped: several posts match this slug; add "/2014/news" to the aliases of the right one, and run the import again',
    ])
  })

  test('reports a thread without a post, and imports it once the post exists', async () => {
    const source = disqus(
      thread(1, 'http://old.example/hello/') +
        thread(2, 'http://old.example/') +
        thread(3, 'http://old.example/tags/hello/') +
        thread(4, 'http://old.example/never-commented/') +
        post(1) +
        post(2) +
        post(3, { on: 2 }) +
        post(4, { on: 3 }),
    )
    expect(await runImport(source)).toBe('created 0, updated 0, unchanged 0, failed 4')
    expect(notes).toEqual([
      '"Thread 1" (http://old.example/hello/): 2 comments skipped: no post matches this URL; import the post or add "/hello" to its aliases, and run the import again',
      '"Thread 2" (http://old.example/): 1 comment skipped: the thread has no post URL',
      '"Thread 3" (http://old.example/tags/hello/): 1 comment skipped: no post matches this URL; import the post or add "/tags/hello" to its aliases, and run the import again',
    ])
    await importPosts(hello)
    expect(await runImport(source)).toBe('created 2, updated 0, unchanged 0, failed 2')
  })

  test('skips the comments of a deleted post', async () => {
    await importPosts(hello)
    const id = (await blog.posts.findOwnerId({ slug: 'hello' })) ?? ''
    await blog.posts.save(id, { status: 'deleted' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    await blog.settle()
    expect(await runImport(disqus(thread(1, 'http://old.example/hello/') + post(1)))).toContain(
      'failed 1',
    )
    expect(notes[0]).toContain('the post has been deleted')
  })
})

test('deduplicates comments that are in both WordPress and Disqus, and keeps replies attached', async () => {
  const wordpress = join(root, 'wordpress.xml')
  const comment = (id: number, parent: number, text: string): string =>
    `<wp:comment><wp:comment_id>${id}</wp:comment_id><wp:comment_author>Ann Bee</wp:comment_author><wp:comment_date_gmt>2012-02-03 04:05:0${id}</wp:comment_date_gmt>` +
    `<wp:comment_content>${text}</wp:comment_content><wp:comment_approved>1</wp:comment_approved><wp:comment_parent>${parent}</wp:comment_parent></wp:comment>`
  writeFileSync(
    wordpress,
    `<?xml version="1.0"?><rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><item><title>Hello</title><guid>http://old.example/?p=42</guid><wp:post_id>42</wp:post_id>
<wp:post_name>hello</wp:post_name><wp:post_date_gmt>2012-01-02 03:04:05</wp:post_date_gmt><wp:status>publish</wp:status><wp:post_type>post</wp:post_type><content:encoded>Text</content:encoded>
${comment(1, 0, 'Comment 1')}${comment(2, 1, 'Comment *2*')}</item></channel></rss>`,
  )
  notes = []
  const source = await openWxr(wordpress, { html: 'markdown', media: undefined })
  await importAll(source, { blog, clock: realClock(), listener: recordingListener(notes) })
  await blog.settle()
  const export_ = disqus(
    thread(1, 'http://old.example/hello/', '42 http://old.example/?p=42') +
      post(1) +
      post(2, { parent: 1, html: '<p>Comment <i>2</i></p>' }) +
      post(3, { parent: 2 }),
  )
  for (const result of ['created 1, updated 0, unchanged 2', 'created 0, updated 0, unchanged 3']) {
    expect(await runImport(export_)).toContain(result)
    const found = await listComments('hello')
    expect(found.map(({ body }) => body.replaceAll(/[\\*]/g, ''))).toEqual([
      'Comment 1',
      'Comment 2',
      'Comment 3',
    ])
    expect(found[2]?.parent).toBe(found[1]?.id)
  }
})

describe('Disqus export parsing', () => {
  const full = disqus(thread(1, 'http://old.example/hello/') + post(1) + post(2) + post(3))
  beforeEach(() => importPosts(hello))

  test('reads gzip, UTF-16, a BOM and CRLF line endings', async () => {
    const forms = [
      gzipSync(full),
      `\uFEFF${full.replaceAll('\n', '\r\n')}`,
      Buffer.from(`\uFEFF${full}`, 'utf16le'),
    ]
    expect(await runImport(full)).toContain('created 3,')
    for (const form of forms) expect(await runImport(form)).toContain('unchanged 3, failed 0')
  })

  test("reads the documented format that refers to threads by the site's ids", async () => {
    const source = `<?xml version="1.0"?><disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals">
      <thread dsq:id="2"><id>hello</id><link/><title/><message/><createdAt>2012-12-12T12:12:12</createdAt></thread>
      <post dsq:id="1"><id>2</id><message>Mother

      Earth</message><thread>hello</thread><createdAt>2012-12-12T12:12:12</createdAt><author><name>Baz</name></author></post>
      <post dsq:id="2"><id>1</id><message>Yo</message><parent dsq:id="1">2</parent><thread>hello</thread><createdAt>2012-12-12T12:12:13</createdAt><author><name>Baz</name></author></post>
      <post><id>3</id><message>Third</message><thread dsq:id="2"/><createdAt>2012-12-12T12:12:14</createdAt><author/></post></disqus>`
    expect(await runImport(source)).toBe('created 3, updated 0, unchanged 0, failed 0')
    const found = await listComments('hello')
    expect(found.map(({ author, body }) => [author, body])).toEqual([
      ['Baz', 'Mother\n\nEarth'],
      ['Baz', 'Yo'],
      ['Anonymous', 'Third'],
    ])
    expect(found[1]?.parent).toBe(found[0]?.id)
  })

  test('imports the start of a file truncated at any offset, and reports the truncation', async () => {
    const from = full.indexOf('<post dsq:id="2"')
    await fc.assert(
      fc.property(fc.integer({ min: from, max: full.length - 12 }), async (at) => {
        await runImport(full.slice(0, at))
        expect(notes).toContain('truncated files')
        expect((await bodies('hello'))[0]).toBe('Comment 1')
      }),
      { numRuns: 20 },
    )
    expect(await runImport(full)).toContain('failed 0')
    expect(await bodies('hello')).toHaveLength(3)
  })

  test('reports oversized and unclosed comments, and imports the rest', async () => {
    const huge = post(2, { html: 'x'.repeat(5_000_000) })
    const open = post(3).replace('</post>', '')
    const source = disqus(
      thread(1, 'http://old.example/hello/') + post(1) + huge + open + post(4) + post(5),
    )
    expect(await runImport(source)).toBe('created 3, updated 0, unchanged 0, failed 2')
    expect(await bodies('hello')).toEqual(['Comment 1', 'Comment 4', 'Comment 5'])
    expect(notes).toEqual(['comment 2: larger than 4 MiB', 'comment 3: its closing tag is missing'])
  })

  test('does not expand entities, and survives very deep nesting', async () => {
    const bomb = full
      .replace(
        '<disqus',
        '<!DOCTYPE d [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;&a;&a;&a;"><!ENTITY c SYSTEM "file:///etc/passwd">]><disqus',
      )
      .replace('<name>Ann Bee</name>', '<name>&b;&c;</name>')
      .replace('<forum>old</forum>', '<x>'.repeat(100_000) + '</x>'.repeat(100_000))
    expect(await runImport(bomb)).toContain('created 3,')
    expect((await listComments('hello'))[0]?.author).toBe('&b;&c;')
  })

  test('rejects a file that is not a Disqus export', async () => {
    await expect(runImport('<html><body>Not found</body></html>')).rejects.toThrow(
      'is not a Disqus export',
    )
  })

  test("accepts arbitrary text in a comment's fields", async () => {
    const text = fc.string({ unit: 'binary', maxLength: 60 })
    await fc.assert(
      fc.property(text, text, text, async (html, author, at) => {
        const safe = (text: string): string => text.replaceAll(']]>', '')
        const source = disqus(
          thread(1, 'http://old.example/hello/') +
            post(7, {
              html: safe(html),
              author: `<name><![CDATA[${safe(author)}]]></name>`,
              at: `<![CDATA[${safe(at)}]]>`,
            }) +
            post(8),
        )
        expect(await runImport(source)).toMatch(/failed 0$/)
      }),
      { numRuns: rounds(12, 40) },
    )
  })
})

test('a store failure stops a Disqus import with the remaining count, and the next run resumes', async () => {
  await importPosts(hello)
  const source = disqus(thread(1, 'http://old.example/hello/') + post(1) + post(2))
  const failing: Blog = {
    ...blog,
    comments: {
      ...blog.comments,
      importMany: () => Promise.reject(new OperationError('BLOG_NO_BUCKET_TYPE', 'no such type')),
    },
  }
  const stopped = await runImport(source, { into: failing }).catch((error: unknown) => error)
  expect(stopped).toBeInstanceOf(ImportStoppedError)
  expect((stopped as ImportStoppedError).left).toBe(2)
  expect(await runImport(source)).toContain('created 2,')
})
