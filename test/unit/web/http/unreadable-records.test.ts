/** A list with one corrupt record shows the others and names the corrupt one. */

import { beforeAll, expect, onTestFinished, test } from 'vitest'

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { createApp } from '../../../../src/web/http/app.tsx'
import { corruptObject } from '../../../support/corrupt-object.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { realClock } from '../../../support/real-clock.ts'
import { testPassword as password, testSecret } from '../../../support/test-app.ts'

type Kind = 'subscriber' | 'account' | 'token' | 'post' | 'autosave' | 'erasure'

const riak = memoryRiak()
let token: string
/** The record to corrupt, and a text that only the list's other record contains. */
let records: Record<Kind, { type: string; key: string; id: string; other: string }>

beforeAll(async () => {
  const blog = await blogOn(riak)
  for (const name of ['ann', 'bob', 'carla']) {
    const email = `${name}@example.org`
    await blog.authors.add({ name, role: 'admin', password, email }, 'operator')
    await blog.subscribers.importOne({ email, state: 'each', createdMs: undefined })
  }
  token = (await blog.tokens.create({ name: 'builder', scope: 'admin' })).token
  const tokenId = (await blog.tokens.create({ name: 'mirror', scope: 'read' })).id
  const publish = async (title: string) => {
    const { post } = await blog.posts.create({ title, status: 'published' }, { by: 'ann' })
    const autosave = {
      id: 'a'.repeat(64),
      fields: { body: 'Edited' },
      basedOn: [post.revision],
      replaces: [],
    }
    await blog.drafts.save(post.id, 'ann', autosave)
    return post.id
  }
  const postId = await publish('Boats')
  await publish('Ships')
  for (const by of ['bob', 'carla'])
    await blog.erasures.erase({ kind: 'post', id: await publish('Erased') }, by)
  const erasureId = (await blog.erasures.list()).find(({ by }) => by === 'bob')!.id
  await blog.settle()
  const reader = hashEmail('bob@example.org')
  records = {
    subscriber: { type: 'sites', key: `subscribers/${reader}`, id: reader, other: 'carla@' },
    account: { type: 'authors', key: 'bob', id: 'bob', other: 'carla' },
    token: { type: 'tokens', key: tokenId, id: tokenId, other: 'builder' },
    post: { type: 'posts', key: postId, id: postId, other: 'Ships' },
    autosave: { type: 'drafts', key: `${postId}/ann`, id: postId, other: 'Ships' },
    erasure: { type: 'sites', key: `erasures/${erasureId}`, id: erasureId, other: 'carla' },
  }
})

async function openWithCorrupt(kind: Kind) {
  const { type, key, id, other } = records[kind]
  const repair = await corruptObject(riak, type, key)
  const blog = await blogOn(riak)
  const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: testSecret }
  const app = createApp({ blog, clock: realClock(), log: recordingLog(), config })
  onTestFinished(async () => {
    await app.close()
    await repair()
  })
  // Signing in by email address lists the accounts too.
  const login = await app.request('/admin/login', {
    method: 'POST',
    headers: { 'sec-fetch-site': 'same-origin' },
    body: new URLSearchParams({ name: 'ann@example.org', password }),
  })
  const cookie = login.headers
    .getSetCookie()
    .map((each) => each.split(';')[0])
    .join('; ')
  async function get(path: string) {
    const headers = path.startsWith('/api') ? { authorization: `Bearer ${token}` } : { cookie }
    const response = await app.request(path, { headers })
    expect(response.status).toBe(200)
    return { text: await response.text(), headers: response.headers }
  }
  return { blog, id, other, get }
}

test.each<[string, Kind]>([
  ['/api/subscribers', 'subscriber'],
  ['/api/tokens', 'token'],
  ['/api/posts', 'post'],
  ['/api/drafts?author=ann', 'autosave'],
  ['/api/erasures', 'erasure'],
  ['/admin', 'subscriber'],
  ['/admin/subscribers', 'subscriber'],
  ['/admin/posts', 'autosave'],
  ['/admin/people', 'account'],
  ['/admin/tokens', 'token'],
  ['/admin/erasing', 'erasure'],
])('%s names a corrupt %s and lists the others', async (path, kind) => {
  const { get, id, other } = await openWithCorrupt(kind)
  const { text } = await get(path)
  expect(text).toContain(other)
  expect(text).toContain(path.startsWith('/api') ? `"unread":["${id}"]` : `list (1): <bdi>${id}<`)
})

test('a search for a corrupt subscriber names the record', async () => {
  const { get, id } = await openWithCorrupt('subscriber')
  expect((await get('/admin/subscribers?find=bob@example.org')).text).toContain(id)
})

test('a CSV file that lacks a corrupt subscriber is named as incomplete', async () => {
  const { get, other } = await openWithCorrupt('subscriber')
  const { text, headers } = await get('/admin/subscribers/csv')
  expect(text).toContain(other)
  expect(headers.get('content-disposition')).toContain('-incomplete-1-unreadable.csv')
})

test('listing accounts fails by default if one is corrupt, so that setup cannot reopen', async () => {
  const { blog } = await openWithCorrupt('account')
  await expect(blog.authors.list()).rejects.toMatchObject({ code: 'BLOG_UNREADABLE_VALUE' })
})
