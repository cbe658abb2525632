/** Undoing an import deletes what it created, restores what it changed, and keeps later changes by others. */

import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'

import { pickEditableFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import { undoImport } from '../../../../../src/import-export/import/run/undo-import.ts'
import { restoreExport } from '../../../../../src/import-export/import/restore/restore-run.ts'
import { openExportArchive } from '../../../../../src/import-export/import/restore/export-archive.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import type { Blog, ImportUndoCounts } from '../../../../../src/store/blog/blog.ts'
import {
  anyPostAt,
  emptyForEach,
  importInto,
  postAt,
  writeInto,
} from '../../../../support/import-into.ts'
import { realClock } from '../../../../support/real-clock.ts'
import { runTestRestore, runTestExport, newBlog } from '../../../../support/round-trip.ts'

let root: string
let blog: Blog
/** The last undo's counts for everything except posts. */
let rest: ImportUndoCounts

emptyForEach((...empty) => ([root, blog] = empty))

/** @param texts - post bodies, keyed by title. */
function runImport(texts: Readonly<Record<string, string>>, folder = 'a'): Promise<string> {
  const files = Object.entries(texts).map(([title, body]) => [
    `${folder}/${folder}-${title}.md`,
    `---\ntitle: ${title}\nslug: ${title}\ndate: 2020-01-01\naliases: [/old/${title}]\n---\n${body}`,
  ])
  writeInto(root, Object.fromEntries(files) as Record<string, string>)
  return importInto(blog, join(root, folder))
}

async function undo(isDryRun = false, into = blog): Promise<Record<string, string>> {
  const outcomes: Record<string, string> = {}
  const [last] = await blog.importLog.list()
  rest = await undoImport(last!, {
    blog: into,
    clock: realClock(),
    isDryRun,
    onPost: (outcome, { title }) => (outcomes[title] = outcome),
  })
  return outcomes
}

async function listed(): Promise<readonly string[]> {
  const { entries } = await blog.listings.page({ kind: 'all' }, { limit: 20 })
  return entries.map(({ title }) => title).sort()
}

test("undo reports each post's outcome, and a dry run reports the same without writing", async () => {
  await runImport({ same: 'One.', updated: 'Before.' })
  await runImport({ updated: 'After.', plain: 'A.', edited: 'B.', discussed: 'C.', spammed: 'D.' })
  const saveOptions = { ifMatch: '*', mode: 'change', by: 'ed' } as const
  await blog.posts.save((await postAt(blog, 'edited')).id, { body: 'Mine.' }, saveOptions)
  const comment = { author: 'Ola', body: 'Well said.' }
  await blog.comments.add((await postAt(blog, 'discussed')).id, comment, { verdict: 'pending' })
  await blog.comments.add((await postAt(blog, 'spammed')).id, comment, { verdict: 'spam' })
  const outcomes = {
    updated: 'restored',
    plain: 'deleted',
    edited: 'changed',
    discussed: 'commented',
    spammed: 'deleted',
  }
  expect(await undo(true)).toEqual(outcomes)
  expect(await listed()).toHaveLength(6)
  expect(await undo()).toEqual(outcomes)
  expect(await listed()).toEqual(['discussed', 'edited', 'same', 'updated'])
  expect((await postAt(blog, 'updated')).body.trim()).toBe('Before.')
  expect(await undo()).toEqual({ same: 'deleted', updated: 'deleted' })
  expect(await blog.importLog.list()).toEqual([])
  expect(await blog.jobs.verify()).toEqual([])
})

test('a file can be imported and undone again after an undo', async () => {
  await runImport({ one: 'One.' })
  await undo()
  expect(await blog.posts.byAlias('old/one')).toEqual({ kind: 'gone' })
  expect(await runImport({})).toBe('created 1, updated 0, unchanged 0, failed 0')
  expect(await blog.posts.byAlias('old/one')).toMatchObject({ kind: 'moved', slug: 'one' })
  expect(await undo()).toEqual({ one: 'deleted' })
})

test.each([
  ['a', 'b'],
  ['b', 'a'],
])(
  'after an undo, another import can reuse the slugs and aliases (%s, %s)',
  async (first, next) => {
    await runImport({ one: 'One.' }, first)
    await undo()
    await runImport({ one: 'One.' }, next)
    expect(await blog.posts.byAlias('old/one')).toMatchObject({ kind: 'moved', slug: 'one' })
  },
)

test('an interrupted import can be undone, and a failed undo can be retried', async () => {
  const begin = blog.importLog.begin.bind(blog.importLog)
  blog.importLog.begin = (name, sinceMs) => begin(name, sinceMs).then(() => () => Promise.resolve())
  await runImport({ one: 'One.', two: 'Two.' })
  const [one, { id }] = [await postAt(blog, 'one'), await postAt(blog, 'two')]
  const save: Blog['posts']['save'] = (postId, ...rest) =>
    postId === id
      ? Promise.reject(new OperationError('BLOG_BAD_REQUEST', 'refused'))
      : blog.posts.save(postId, ...rest)
  await expect(undo(false, { ...blog, posts: { ...blog.posts, save } })).rejects.toThrow('refused')
  await expect.poll(listed).toEqual(['two'])
  const completed = vi.spyOn(blog.posts, 'complete')
  expect(await undo()).toEqual({ two: 'deleted' })
  expect(completed.mock.calls, 'the first attempt may have left it in the listings').toEqual([
    [one.id],
  ])
  expect(await listed()).toEqual([])
})

const change = { ifMatch: '*', mode: 'change', by: 'ed' } as const

test.each([
  ['published the draft', 'draft: true', '', { status: 'published' }],
  ['published the undated draft', 'draft: true\ndate:', '', { status: 'published' }],
  ['unpublished it', '', '', { status: 'draft' }],
  ['unpublished it, as the import does', '', 'draft: true', { status: 'draft' }],
  ['unlisted it, as the import does', '', 'unlisted: true', { unlisted: true }],
  ['edited other fields', '', 'tags: [a]\nsummary: New', { title: 'Boat', pinned: true }],
  ['edited another paragraph', '', '', { body: 'At noon.\n\nMiddle.\n\nMy end.' }],
  ['edited the same paragraph', '', '', { body: 'At two.\n\nMiddle.\n\nEnd.' }],
] as const)(
  'undo returns to the post as it was after an author %s',
  async (_what, first, second, edit) => {
    const importText = (head: string, time: string): Promise<string> => {
      const date = head.includes('date:') ? '' : 'date: 2020-01-01\n'
      const text = `---\ntitle: Ferry\n${date}${head}\n---\nAt ${time}.\n\nMiddle.\n\nEnd.`
      writeInto(root, { 'ferry.md': text })
      return importInto(blog, root)
    }
    await importText(first, 'noon')
    const { id } = await anyPostAt(blog, 'ferry')
    const read = async (): Promise<{ conflicts: number }> => {
      const post = (await blog.posts.read(id))!
      return { ...pickEditableFields(post), conflicts: post.conflicts.length }
    }
    await blog.posts.save(id, edit, change)
    const before = await read()
    await importText(second, 'one')
    const after = await read()
    expect(after).not.toEqual(before)
    expect(Object.values(await undo(true))).toEqual(['restored'])
    await undo()
    expect(await read()).toEqual(before)
    await importText(second, 'one')
    expect(await read(), 'the next import keeps the edit too').toMatchObject(
      after.conflicts > 0 ? edit : after,
    )
  },
)

test('undo resolves a conflict in which the import’s text is hidden', async () => {
  await runImport({ one: 'At noon.' })
  const { id } = await postAt(blog, 'one')
  await blog.posts.save(id, { body: 'At two.' }, change)
  const earlier = (await blog.importLog.history()).map((run) => ({ ...run, release: '0.5.0' }))
  vi.spyOn(blog.importLog, 'history').mockResolvedValue(earlier)
  await runImport({ one: 'At one.' })
  expect(await blog.posts.read(id)).toMatchObject({ body: 'At two.', conflicts: [{}] })
  expect(await undo()).toEqual({ one: 'restored' })
  expect(await blog.posts.read(id)).toMatchObject({ body: 'At two.', conflicts: [] })
})

test('undo leaves a post public that an author unpublished before the import and published after it', async () => {
  await runImport({ one: 'Before.' })
  const { id } = await postAt(blog, 'one')
  await blog.posts.save(id, { status: 'draft' }, change)
  await runImport({ one: 'After.' })
  await blog.posts.save(id, { status: 'published' }, change)
  expect(await undo()).toEqual({ one: 'changed' })
  expect(await listed()).toEqual(['one'])
})

async function write(into: Blog, title: string): Promise<string> {
  const input = { title, body: `${title}.`, status: 'published' } as const
  return (await into.posts.create(input, { by: 'ed' })).post.id
}

async function comment(into: Blog, postId: string, body: string, parent?: string): Promise<string> {
  const input = { author: 'Ola', body, parent: parent ?? null }
  return (await into.comments.add(postId, input, { verdict: 'approved' }))!.comment.id
}

async function thread(postId: string): Promise<readonly string[]> {
  await blog.settle()
  const { comments } = await blog.comments.ofPost(postId, { limit: 20 })
  return comments.map(({ body }) => body).sort()
}

test('undo deletes Disqus comments unless they were moderated or replied to, and they can be reimported', async () => {
  const id = await write(blog, 'one')
  await comment(blog, id, 'mine')
  const posts = ['plain', 'judged', 'asked', 'answered'].map(
    (text, at) =>
      `<post dsq:id="${at + 1}"><message>${text}</message><createdAt>2020-01-01T00:00:0${at}Z</createdAt>
      <author><name>Ana</name></author><thread dsq:id="9"/>${at === 3 ? '<parent dsq:id="3"/>' : ''}</post>`,
  )
  writeInto(root, {
    'disqus.xml': `<disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals">
      <thread dsq:id="9"><link>https://blog.example/one</link></thread>${posts.join('')}</disqus>`,
  })
  const again = (): Promise<string> => importInto(blog, join(root, 'disqus.xml'))
  await again()
  const [, moderated, , answered] = (await blog.comments.ofPost(id, { limit: 4 })).comments
  await blog.comments.moderate(moderated!.id, 'pending', 'ed')
  await blog.comments.moderate(moderated!.id, 'approved', 'ed')
  await comment(blog, id, 'reply', answered!.id)
  const all = await thread(id)
  await undo(true)
  expect([rest.comments, await thread(id)]).toEqual([{ deleted: 1, restored: 0, kept: 3 }, all])
  for (let round = 0; round < 2; round++) {
    await undo()
    expect(await thread(id)).toEqual(['answered', 'asked', 'judged', 'mine', 'reply'])
    expect(await again()).toBe('created 1, updated 0, unchanged 3, failed 0')
    expect(await thread(id)).toEqual(all)
  }
  expect(await blog.jobs.verify()).toEqual([])
})

describe('undoing the restore of a Ringpost export', () => {
  test('names drafts by their autosaved text, and keeps only those that were typed in since', async () => {
    const { blog: old } = await newBlog()
    const ids: string[] = []
    for (const changes of [{ title: 'Untouched' }, { body: 'Only a beginning' }]) {
      const { post } = await old.posts.create({ author: 'ann' }, { by: 'ann', isEmpty: true })
      await old.workingCopies.merge(post.id, 'ann', { changes, basedOn: [post.revision] })
      ids.push(post.id)
    }
    await runTestExport(old, join(root, 'drafts'))
    await runTestRestore(blog, join(root, 'drafts'))
    await blog.workingCopies.setField(ids[1]!, 'ann', 'tags', () => 'sea')
    const outcomes = { Untouched: 'deleted', 'Only a beginning': 'changed' }
    expect([await undo(true), await undo()]).toEqual([outcomes, outcomes])
    expect((await blog.posts.read(ids[0]!))?.status).toBe('deleted')
  })

  /** Clones the blog and edits the clone. `older` is an export from before the edits, and `newer` from after. */
  async function createEditedClone() {
    const { blog: copy } = await newBlog()
    const [older, newer] = [join(root, 'older'), join(root, 'newer')]
    const shared = await write(blog, 'shared')
    const moderated = await comment(blog, shared, 'judged')
    await blog.changeSettings({ title: 'Mine' }, 'ed')
    await blog.subscribers.importOne({ email: 'own@example.org', state: 'each', createdMs: 1 })
    await runTestExport(blog, older)
    await runTestRestore(copy, older)
    await copy.posts.save(shared, { body: 'Theirs.' }, change)
    await copy.comments.moderate(moderated, 'spam', 'ed')
    await comment(copy, shared, 'new')
    const fresh = await write(copy, 'fresh')
    await comment(copy, fresh, 'with its post')
    await copy.changeSettings({ title: 'Theirs', tagline: 'Theirs, too' }, 'ed')
    await copy.subscribers.importOne({ email: 'new@example.org', state: 'each', createdMs: 1 })
    await runTestExport(copy, newer)
    await copy.stop()
    const state = async () => ({
      posts: await listed(),
      body: (await blog.posts.read(shared))?.body,
      comments: await thread(shared),
      settings: await blog.settings(),
      subscribers: await blog.subscribers.count('each'),
    })
    return { older, newer, shared, fresh, state }
  }

  test('reverts everything, and the changes return only if the newer export is reimported', async () => {
    const { older, newer, fresh, state } = await createEditedClone()
    const before = await state()
    await runTestRestore(blog, newer)
    const after = await state()
    expect(after).toMatchObject({ body: 'Theirs.', comments: ['new'], subscribers: 2 })
    await undo(true)
    expect(await state()).toEqual(after)
    for (let round = 0; round < 2; round++) {
      expect(await undo()).toEqual({ shared: 'restored', fresh: 'deleted' })
      const comments = { deleted: 1, restored: 1, kept: 0 }
      expect(rest).toEqual({ comments, settings: 2, subscribers: 1, profiles: 0, rules: 0 })
      await runTestRestore(blog, older)
      expect([await state(), await blog.importLog.list()]).toEqual([before, []])
      await runTestRestore(blog, newer)
      expect([await state(), await thread(fresh)]).toEqual([after, ['with its post']])
    }
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('keeps concurrent and later edits', async () => {
    const { newer, shared, fresh, state } = await createEditedClone()
    await blog.posts.save(shared, { title: 'beside' }, change)
    await runTestRestore(blog, newer)
    await blog.posts.save(fresh, { body: 'Mine now.' }, change)
    await blog.changeSettings({ title: 'Since' }, 'ed')
    for await (const { reader, email } of blog.subscribers.list('each')) {
      if (email.startsWith('new')) await blog.subscribers.choose(reader, 'each', '')
    }
    expect(await undo()).toEqual({ beside: 'restored', fresh: 'changed' })
    const expected = { posts: ['beside', 'fresh'], settings: { title: 'Since' }, subscribers: 2 }
    expect(await state()).toMatchObject({ ...expected, body: 'shared.' })
    expect(await thread(fresh)).toEqual(['with its post'])
  })

  test("deletes a post whose slug collided, and keeps the slug's owner", async () => {
    const { newer } = await createEditedClone()
    const id = await write(blog, 'fresh')
    await runTestRestore(blog, newer)
    expect(await undo()).toMatchObject({ fresh: 'deleted' })
    expect((await postAt(blog, 'fresh')).id).toBe(id)
  })

  test('a dry-run restore reports the same counts as a real one, before and after an undo', async () => {
    const { newer, state } = await createEditedClone()
    const archive = (await openExportArchive(newer))!
    const listener = { found: vi.fn(), done: vi.fn(), failed: vi.fn() }
    for (let round = 0; round < 2; round++) {
      const before = await state()
      const dry = await restoreExport(archive, {
        blog,
        clock: realClock(),
        listener,
        isDryRun: true,
      })
      expect([await state(), await blog.importLog.list()]).toEqual([before, []])
      expect(dry.of).toEqual((await runTestRestore(blog, newer)).report.of)
      await undo()
    }
    await archive.close()
  })
})
