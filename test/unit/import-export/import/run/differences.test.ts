/** An import keeps the changes made in the blog, and reports what still differs from its source. */

import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'

import { listNotes } from '../../../../../src/import-export/import/import-report.ts'
import type { Blog, PostInput } from '../../../../../src/store/blog/blog.ts'
import { png } from '../../../../support/files.ts'
import { sha256 } from '../../../../../src/common/encoding/ids.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../../support/import-into.ts'
import { runTestExport, runTestRestore } from '../../../../support/round-trip.ts'

let root: string
let blog: Blog
let postId: string
let commentId: string
emptyForEach((...empty) => ([root, blog] = empty))

const post = '---\ntitle: Swarms\ndate: 2020-01-01\n---\n![Hive](hive.png)\n\nThey leave in May.\n'

async function runImports(): Promise<readonly string[]> {
  const notes: string[] = []
  for (const name of ['posts', 'disqus.xml']) await importInto(blog, join(root, name), notes)
  return notes
}

const restore = async () => listNotes((await runTestRestore(blog, join(root, 'export'))).report)
const save = (input: PostInput) =>
  blog.posts.save(postId, input, { ifMatch: '*', mode: 'change', by: 'ed' })

beforeEach(async () => {
  writeInto(root, {
    'posts/swarms.md': post,
    'posts/hive.png': png,
    'disqus.xml': `<disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals">
      <thread dsq:id="9"><link>https://blog.example/swarms</link></thread>
      <post dsq:id="1"><message>Mine too.</message><createdAt>2020-01-02T00:00:00Z</createdAt>
      <author><name>Mo</name></author><thread dsq:id="9"/></post></disqus>`,
  })
  await runImports()
  postId = (await postAt(blog, 'swarms')).id
  commentId = (await blog.comments.ofPost(postId, { limit: 1 })).comments[0]!.id
  await blog.changeSettings({ title: 'Bees' }, 'ed')
  await blog.subscribers.importOne({ email: 'mo@example.org', state: 'each', createdMs: 1 })
  await runTestExport(blog, join(root, 'export'))
})

test('an edit that was reverted is not reported as a difference', async () => {
  await save({ summary: 'May' })
  await save({ summary: '' })
  expect([await runImports(), await restore()]).toEqual([[], []])
})

test.each([
  ['posts that stay deleted', '"Swarms": .*Restore as draft', () => save({ status: 'deleted' })],
  ['posts that stay unpublished', '"Swarms"', () => save({ status: 'draft' })],
  ['posts that keep edits made in this blog', 'unlisted', () => save({ unlisted: true })],
  ['comments that stay deleted', 'Mo', () => blog.comments.moderate(commentId, 'deleted', 'ed')],
  ['comments that stay unapproved', 'spam', () => blog.comments.moderate(commentId, 'spam', 'ed')],
  ['files that stay deleted', 'hive.png', () => blog.media.remove(sha256(png), 'ed')],
  [
    'items that stay erased',
    'comment',
    () => blog.erasures.erase({ kind: 'comment', id: commentId }, 'ed'),
  ],
])('an import and a restore both report %s', async (kind, detail, change) => {
  await change()
  expect(await runImports()).toContain(kind)
  expect(await restore()).toEqual([expect.stringMatching(`^${kind}: .*${detail}`)])
})

test('a deleted post is reported when its source has changed too', async () => {
  await save({ status: 'deleted' })
  writeInto(root, { 'posts/swarms.md': `${post}\nOr in June.\n` })
  expect(await runImports()).toContain('posts that stay deleted')
  expect((await blog.posts.read(postId))?.status).toBe('deleted')
})

test('a restore reports changed settings, cancelled subscriptions and erased posts', async () => {
  await blog.changeSettings({ title: 'Wasps' }, 'ed')
  for await (const { reader } of blog.subscribers.list('each'))
    await blog.subscribers.choose(reader, 'left', '')
  await blog.erasures.erase({ kind: 'post', id: postId }, 'ed')
  const notes = (await restore()).join('\n')
  expect(notes).toMatch(/settings that keep .*: title:/)
  expect(notes).toMatch(/stay cancelled: .*mo@example.org/)
  expect(notes).toMatch(/stay erased: .*"Swarms"/)
})
