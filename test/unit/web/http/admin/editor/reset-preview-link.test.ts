import { beforeEach, expect, test } from 'vitest'

import { SyncClient } from '../../../../../../src/common/collaboration/client.ts'
import type { EditorSyncResponse } from '../../../../../../src/common/collaboration/protocol.ts'
import { limits } from '../../../../../../src/common/limits.ts'
import type { PostView } from '../../../../../../src/store/blog/blog.ts'
import { sentForm } from '../../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../../support/test-app.ts'

const button = ['store', 'reset-preview-link'] as const
const confirmation = 'Preview link reset. Earlier links no longer work.'

let app: TestApp
let post: PostView
let path: string
let cleo: Record<string, string>

const signIn = async (name: string) => ({
  'sec-fetch-site': 'same-origin',
  ...(await startSession(app.blog, name)),
})
const load = async (page = path): Promise<string> => (await app.get(page, cleo)).text()
const findLinks = (html: string) => [...new Set(html.match(/\/preview\/\w+\?key=[\w.-]+/g))]
const readStatuses = (links: readonly string[]) =>
  Promise.all(links.map(async (link) => (await app.get(link)).status))

beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'cleo', 'contributor')
  cleo = await signIn('cleo')
  post = (await app.blog.posts.create({ title: 'Draft', body: 'Saved.' }, { by: 'cleo' })).post
  path = `/admin/posts/${post.id}`
})

test('without JavaScript, a reset shows the new link and keeps the typed text unsaved', async () => {
  const before = await load()
  const form = sentForm(before, 'id="writing"', { button })
  form.set('body', 'Typed.')
  // The response to the first attempt is lost.
  await app.form(path, form, cleo)
  const after = await load((await app.form(path, form, cleo)).headers.get('location')!)
  expect(after).toContain(confirmation)
  expect(sentForm(after, 'id="writing"').get('body')).toBe('Typed.')
  expect(await readStatuses([...findLinks(before), ...findLinks(after)])).toEqual([404, 200])
  expect(await app.blog.posts.read(post.id)).toEqual(post)
})

test("the editor's script receives the new link after a reset, a save and another tab's reset", async () => {
  const send = async (form: Record<string, string> | URLSearchParams, to = path) =>
    (await app.form(to, form, { ...cleo, accept: 'application/json' })).text()
  const reset = await send({ store: button[1] })
  expect(reset).toContain(confirmation)
  expect(await readStatuses(findLinks(reset))).toEqual([200])
  const saved = await send(sentForm(await load(), 'id="writing"', { button: ['do', 'draft'] }))
  expect(findLinks(saved)).toEqual(findLinks(reset))

  const { state } = await app.blog.workingCopies.open(post.id, post, 'UTC')
  let shown = ''
  const links: string[] = []
  const tab = new SyncClient({
    state,
    window: '0'.repeat(16),
    async send(request) {
      const text = await send({ sync: JSON.stringify(request), shown }, `${path}/sync`)
      const response = JSON.parse(text) as EditorSyncResponse
      shown = response.shown
      links.push(...findLinks(text))
      return response
    },
  })
  await tab.sync()
  await send({ store: button[1] })
  app.clock.advance(2_000)
  await tab.sync()
  expect(await readStatuses(links)).toEqual([404, 200])
})

test('an author cannot reset the preview link of a post that they may not edit', async () => {
  await addAccount(app.blog, 'bob', 'author')
  expect((await app.form(path, { store: button[1] }, await signIn('bob'))).status).toBe(403)
  expect((await app.blog.posts.read(post.id, { seen: [] }))?.previewVersion).toBeUndefined()
})

test('a reset changes no response of the API, feeds or public pages', async () => {
  await app.blog.posts.save(
    post.id,
    { status: 'published' },
    { ifMatch: '*', mode: 'change', by: 'cleo' },
  )
  const paths = [
    `/api/posts/${post.id}`,
    '/api/posts',
    '/api/posts?status=published',
    '/feed.json',
    '/posts/draft',
  ]
  const readAll = () => Promise.all(paths.map(async (each) => (await app.send('GET', each)).text()))
  const before = await readAll()
  await app.blog.posts.resetPreviewLinks(post.id)
  app.clock.advance(limits.pageFreshMs)
  expect(await readAll()).toEqual(before)
})
