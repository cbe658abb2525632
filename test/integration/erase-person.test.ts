/**
 * A user leaves every kind of record that a user can, and is erased. Only what `docs/erasing.md` lists may remain in
 * the pages, an export, the store and its files. A new kind must be created here, or be listed in `notCreated`.
 */

import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { bucketTypes } from '../../buckets/bucket-types.ts'
import { recordKinds } from '../../buckets/registry/kinds.ts'
import { findKind } from '../../buckets/registry/lookup.ts'
import { hashEmail } from '../../buckets/subscribers/reader.ts'
import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { systemMachine } from '../../src/assembly/startup/machine.ts'
import { openCommandStore, type CommandStore } from '../../src/assembly/store/open-store.ts'
import { erasePerson } from '../../src/cli/commands/erase.ts'
import { runExport } from '../../src/cli/commands/export.ts'
import { SyncClient } from '../../src/common/collaboration/client.ts'
import type { SyncResponse, SyncState } from '../../src/common/collaboration/protocol.ts'
import { unescapeHtml } from '../../src/common/encoding/text.ts'
import { pageKeys } from '../../src/riak/index-pages.ts'
import { cheapPasswords } from '../../src/testing/simulator/world/cheap-passwords.ts'
import { callApi, createToken, readForm, readText } from '../support/accounts-site.ts'
import { crawlBlog } from '../support/crawl-blog.ts'
import { importInto, writeInto } from '../support/import-into.ts'
import { findFilesContaining, freshFolder } from '../support/program.ts'
import { createPost } from '../support/save-post.ts'
import { sentForm } from '../support/sent-form.ts'
import {
  createBlogServer,
  openEditorSession,
  submitAndConfirm,
  writerAt,
  type Writer,
} from '../support/writers.ts'

// Text without repetition stays readable in compressed files.
const username = 'qxzwvkjm'
const displayName = 'jvqkzxwp'
const email = 'wzkqjxvh@example.org'
const word = 'kxjqvzwf'
const personal = [displayName, email, word]

/** The kinds that no user's request creates, or that hold nothing of it. */
const notCreated: Readonly<Record<string, string>> = {
  'shared-document': 'only earlier releases wrote it; `shared-documents.test.ts` erases it',
  'quarantined-value': 'only damage creates it; `record-kinds.test.ts` erases it',
  'spam-counter': 'a number',
  'webhook-tests': 'the responses to a fixed event',
  'shared-scan': 'the progress of servers',
  'import-steps': 'the ids, hashes and settings that undo an import',
  'cache-reset': 'a time',
  'sender-state': 'the progress of servers',
}

/** The kinds that `erasing.md` allows to keep a username. */
const mayKeepUsername: readonly string[] = [
  'account',
  'comment',
  'erasure',
  'newsletter',
  'other-sites',
  'post',
  'revision',
  'settings',
  'token',
]

async function accept(sent: Response | Promise<Response>): Promise<Response> {
  const response = await sent
  if (response.status >= 400) throw new Error(`${response.status}: ${await readText(response)}`)
  return response
}

async function typeInEditor(user: Writer, id: string, text: string): Promise<void> {
  const path = `/admin/posts/${id}`
  const [, state = ''] = /data-sync="([^"]*)"/.exec(await (await user.get(path)).text()) ?? []
  const editor = new SyncClient({
    state: JSON.parse(unescapeHtml(state)) as SyncState,
    window: '1'.repeat(16),
    async send(request) {
      const response = await accept(user.post(`${path}/sync`, { sync: JSON.stringify(request) }))
      return (await response.json()) as SyncResponse
    },
  })
  editor.body.insert(0, text)
  await editor.sync()
}

/** @returns the id of a colleague's post, which she has edited and commented on. */
async function leaveRecords({ blog }: CommandStore, importFolder: string): Promise<string> {
  const server = createBlogServer(blog)
  const her = await writerAt(server, blog, username, 'admin')
  const submit = async (
    path: string,
    marker: string,
    fields: Record<string, string>,
    to = path,
  ) => {
    const form = await readForm(her.get(path), marker)
    return accept(her.post(to, { ...Object.fromEntries(form), ...fields }))
  }
  await submit('/admin/account', 'name="displayName"', {
    displayName,
    email,
    current: `the words of ${username}`,
  })
  const token = await createToken(her, username)
  const api = (route: string, json: object) => accept(callApi(server, token, route, json))

  // The site
  await api('PATCH /api/settings', { title: 'Harbour notes' })
  await accept(her.post('/admin/sites', { do: 'add', name: 'garden', url: 'garden.example' }))
  await blog.webhooks.create({ url: 'http://127.0.0.1/never-called' })
  await blog.newsletter.setEnabled(true, username)
  await createToken(her, 'ci')
  for (const text of ['By somebody else.', 'Corrected.']) {
    writeInto(importFolder, { 'old.md': `---\ntitle: Imported\n---\n${text}\n` })
    await importInto(blog, importFolder)
  }
  const { id: mistake } = await createPost(blog, { title: 'A mistake' })
  await api('POST /api/erasures', { kind: 'post', id: mistake })

  // Her own post, with a file
  const body = new FormData()
  body.set('file', new File([`%PDF-1.4\n% ${word}\n`], `${word}.pdf`))
  const headers = { authorization: `Bearer ${token}` }
  const upload = await accept(server.request('/api/media', { method: 'POST', headers, body }))
  const { url } = (await upload.json()) as { url: string }
  const editorPath = (await her.get('/admin/posts/new')).headers.get('location') ?? ''
  const draft = sentForm(await (await her.get(editorPath)).text(), 'id="writing"')
  const fields = { title: `On ${word}`, body: `See [${word}](${url}).`, tags: word, do: 'publish' }
  const path = editorPath.replace(/\?.*/, '')
  await accept(submitAndConfirm(her, path, { ...Object.fromEntries(draft), ...fields }))
  const ownId = path.replace('/admin/posts/', '')
  const own = await openEditorSession(her, ownId)
  own.type('body', (text) => `${text} More ${word}.`)
  await own.press('publish')
  // Her profile, and the page of a former name
  await api(`PATCH /api/profiles/authors/${displayName}`, { description: word, account: username })
  const former = { from: `/authors/${word}/*`, to: `/authors/${displayName}/*` }
  await api('PATCH /api/redirects', { redirects: [former] })
  // What the senders record about the post
  await blog.deliveries.add(ownId, { attempted: 1, sent: 1 })
  const source = `https://blog.example/posts/on-${word}`
  await blog.mentions.write(ownId, { source, version: '1', links: [], waiting: [], tries: 0 })

  // A colleague's post
  await blog.authors.add({ name: 'ben', role: 'admin', password: 'the words of ben' }, username)
  const { id, slug } = await createPost(blog, { title: 'Tides', body: 'High water.' })
  await blog.posts.handOver(id, username, [])
  const edit = await openEditorSession(her, id)
  edit.type('body', () => 'High water at noon.')
  await edit.press('publish')
  const guest = { author: 'Guest', body: 'A question.' }
  const held = await blog.comments.add(id, guest, { verdict: 'pending' })
  await blog.settle()
  const queue = `/admin/comments?status=pending&reply=${held?.comment.id}`
  await submit(queue, 'id="reply-form"', { body: `A reply, ${word}.` }, '/admin/comments/reply')
  await accept(her.post(`/posts/${slug}/comments`, { body: `Signed in, ${word}.` }))
  await api(`POST /api/posts/${id}/comments`, { author: displayName, email, body: `Out, ${word}.` })
  await api('POST /api/subscribers', { email, confirmed: true })
  await blog.replyNotifications.choose(hashEmail(email), 'mail', id)
  await typeInEditor(her, id, `Replaced ${word}. `)
  await blog.workingCopies.restore(id, username, { title: 'Tides', body: 'Low water.' })
  await typeInEditor(her, id, `Typed ${word}. `)
  await submit(`/admin/posts/${id}`, 'id="writing"', { body: word }, `/admin/posts/${id}/typing`)
  blog.views.count('UTC', id, 'tea.example')
  await blog.settle()
  await server.close()
  return id
}

/** The names of the kinds that have a record with this text in its key, value or index entries. */
async function listKindsContaining({ riak }: CommandStore, text: string): Promise<string[]> {
  const names = new Set<string>()
  for (const { type, props } of bucketTypes) {
    for await (const keys of pageKeys(riak, { type, bucket: 'blog' })) {
      for (const key of keys) {
        const found = props.datatype ? undefined : await riak.get({ type, bucket: 'blog', key })
        if (found?.siblings.every(({ isTombstone }) => isTombstone)) continue
        const contents = (found?.siblings ?? []).map(
          ({ value, indexes }) => Buffer.from(value).toString() + JSON.stringify(indexes),
        )
        if ([key, ...contents].join().includes(text))
          names.add(findKind({ type, key })?.name ?? key)
      }
    }
  }
  return [...names].sort()
}

test('erasing a user with her posts leaves only what the manual lists', async () => {
  const { path, remove } = freshFolder('erase-person')
  onTestFinished(remove)
  const [data, exported] = [join(path, 'data'), join(path, 'export')]
  const ignore = (): void => undefined
  const request = {
    environment: readEnvironment({ RINGPOST_DATA: data }),
    machine: {
      ...systemMachine('error'),
      passwords: cheapPasswords(),
      checkPasswordStrength: () => Promise.resolve(undefined),
    },
    terminal: { print: ignore, printStderr: ignore, prompt: ignore, isInteractive: false },
    program: 'ringpost erase',
  }
  async function withStore<T>(work: (store: CommandStore) => Promise<T>): Promise<T> {
    const store = await openCommandStore({ ...request, purpose: 'create' })
    return work(store).finally(() => store.close())
  }
  const readPages = async ({ blog }: CommandStore): Promise<string> =>
    [...(await crawlBlog(blog, { paths: ['/posts/tides', '/api/posts'] }))].join()

  const postId = await withStore((store) => leaveRecords(store, join(path, 'import')))
  const readUnsaved = async ({ blog }: CommandStore, name: string): Promise<string> => {
    const editor = await writerAt(createBlogServer(blog), blog, name)
    return (await accept(editor.get(`/admin/posts/${postId}`))).text()
  }
  await withStore(async (store) => {
    const created = await listKindsContaining(store, '')
    const missing = recordKinds.map(({ name }) => name).filter((name) => !created.includes(name))
    expect.soft(missing.filter((name) => !(name in notCreated))).toEqual([])
    const pages = await readPages(store)
    for (const text of ['A reply', 'Signed in', 'Out']) expect(pages).toContain(`${text}, ${word}`)
    expect(await readUnsaved(store, 'before')).toContain(`Typed ${word}`)
  })
  for (const text of [displayName, word]) expect(findFilesContaining(data, text)).not.toEqual([])

  await erasePerson(request, email, { yes: true, posts: true })

  await runExport(request, exported, { format: 'markdown', version: 'test' })
  expect(findFilesContaining(exported, 'A question.')).not.toEqual([])
  for (const text of personal) {
    expect.soft(findFilesContaining(exported, text), text).toEqual([])
    // LevelDB's own records may name a key.
    const files = findFilesContaining(data, text).filter((name) => !/MANIFEST|LOG/.test(name))
    expect.soft(files, text).toEqual([])
  }
  await withStore(async (store) => {
    const [pages, editor] = [await readPages(store), await readUnsaved(store, 'after')]
    expect(pages).toContain('A question.')
    expect.soft([...personal, username].filter((text) => pages.includes(text))).toEqual([])
    expect.soft(personal.filter((text) => editor.includes(text))).toEqual([])
    for (const text of personal) expect.soft(await listKindsContaining(store, text)).toEqual([])
    expect(await listKindsContaining(store, username)).toEqual(mayKeepUsername)
  })
})
