import { beforeEach, describe, expect, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { systemActors } from '../../../../../src/common/blog/reserved-names.ts'
import type { ExportRecord } from '../../../../../src/store/blog/blog.ts'
import { png } from '../../../../support/files.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  writeToken,
  type TestApp,
} from '../../../../support/test-app.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'

let app: TestApp
let file: { hash: string; url: string }

async function upload(key: string, name = 'dot.png'): Promise<Response> {
  const headers = { authorization: `Bearer ${writeToken}`, 'idempotency-key': key }
  const request = { method: 'POST', headers, body: png as BodyInit }
  return app.fetch(new Request(`https://blog.example/api/media?name=${name}`, request))
}

beforeEach(async () => {
  app = openTestApp({
    imageScaler: { canScale: () => Promise.resolve(true), scale: () => Promise.resolve(png) },
  })
  file = (await (await upload('first')).json()) as typeof file
})

const remove = () => app.send('DELETE', `/api${file.url}`)
const fileStatus = async () => (await app.get(file.url)).status
const createPost = (title: string, body: string) =>
  app.blog.posts.create({ title, body }, { by: 'ann' })

async function exportFiles(): Promise<readonly ExportRecord[]> {
  const records: ExportRecord[] = []
  for await (const step of app.blog.backups.walk({ addresses: false }))
    if (step.kind === 'copy' && step.copy.type === 'media') records.push(step.copy)
  return records
}

describe('DELETE /api/media/{name}', () => {
  test('makes every URL of the file return 404, also on revalidation', async () => {
    await app.blog.media.storeResized(file.hash, 480, png)
    await app.blog.media.addRedirects(file.hash, ['uploads/dot.png'])
    const urls = [
      file.url,
      file.url.replace('/media/', '/media/480/'),
      `/media/${file.hash}/dot.png`,
      '/uploads/dot.png',
    ]
    const before = await Promise.all(urls.map((url) => app.get(url)))
    expect(before.map(({ status }) => status)).toEqual([200, 200, 200, 301])
    expect((await remove()).status).toBe(204)
    for (const [index, url] of urls.entries()) {
      const conditional = { 'if-none-match': before[index]!.headers.get('etag') ?? '' }
      expect([(await app.get(url)).status, (await app.get(url, conditional)).status], url).toEqual([
        404, 404,
      ])
    }
    expect(await (await app.send('GET', '/api/media')).json()).toMatchObject({ media: [] })
    expect(await exportFiles()).toEqual([])
    expect((await remove()).status).toBe(204)
  })

  test('is reversed by a new upload, but not by a retry, an import or an older export', async () => {
    const [exported] = await exportFiles()
    await remove()
    await upload('first')
    await app.blog.media.put({
      bytes: png,
      name: 'dot.png',
      contentType: 'image/png',
      by: systemActors.importer,
    })
    await app.blog.backups.restoreMedia(exported!, png)
    expect(await fileStatus()).toBe(404)
    expect((await upload('second')).status).toBe(201)
    expect(await fileStatus()).toBe(200)
  })

  test('forgets the name, which no retry, import or older export brings back', async () => {
    const [exported] = await exportFiles()
    await remove()
    const { url } = (await (await upload('second', 'spot.png')).json()) as typeof file
    expect(url).toMatch(/^\/media\/spot-/)
    await upload('first')
    const imported = { name: 'dot.png', contentType: 'image/png', by: systemActors.importer }
    await app.blog.media.put({ ...imported, bytes: png })
    await app.blog.backups.restoreMedia(exported!, png)
    expect((await app.get(url)).headers.get('content-disposition')).toContain('spot.png')
    expect(JSON.stringify(await exportFiles())).not.toContain('dot')
    expect(await fileStatus()).toBe(200)
  })

  test('explains which name it expects', async () => {
    const response = await app.send('DELETE', '/api/media/dot.png')
    expect([response.status, await response.text()]).toEqual([
      404,
      expect.stringContaining('the name in its URL'),
    ])
    expect(await fileStatus()).toBe(200)
  })
})

describe('GET /api/media/{name}/usage', () => {
  const readUsage = async (query = '') =>
    (await (await app.send('GET', `/api/media/${file.hash}/usage${query}`)).json()) as {
      posts: { title: string }[]
      inSettings: boolean
      next: string | null
    }

  test('finds short and long URLs, and settings', async () => {
    await createPost('Short', `![](${file.url})`)
    await createPost('Long', `![](https://blog.example/media/${file.hash}/other.png)`)
    await createPost('Neither', 'dot.png')
    const { posts, ...rest } = await readUsage()
    expect(posts.map(({ title }) => title).sort()).toEqual(['Long', 'Short'])
    expect(rest).toEqual({ inSettings: false, isReliable: true, next: null })
    await app.blog.changeSettings({ about: `![](${file.url})` }, 'ann')
    expect((await readUsage()).inSettings).toBe(true)
  })

  test('pages without skipping or repeating a post', async () => {
    for (let n = 0; n < 202; n++) await createPost(`Post ${n}`, file.url)
    const first = await readUsage()
    const second = await readUsage(`?cursor=${first.next!}`)
    expect([first.posts.length, second.posts.length, second.next]).toEqual([200, 2, null])
    expect(new Set([...first.posts, ...second.posts].map(({ title }) => title)).size).toBe(202)
  })
})

describe('/admin/media/delete', () => {
  async function signInAs(role: 'author' | 'editor') {
    await addAccount(app.blog, 'ann', role)
    const headers = { ...(await startSession(app.blog, 'ann')), 'sec-fetch-site': 'same-origin' }
    return {
      read: async (path = `/admin/media/delete?file=${file.hash}`) =>
        (await app.get(path, headers)).text(),
      confirm: () => app.form('/admin/media/delete', { file: file.hash }, headers),
    }
  }

  test('lists the posts that use the file before deleting it', async () => {
    const { read, confirm } = await signInAs('editor')
    expect(await read()).toContain('No post uses this file.')
    await createPost('<b>Boats', file.url)
    expect(await read()).toContain('&lt;b&gt;Boats')
    expect(await findHtmlErrors(await read())).toEqual([])
    expect(await fileStatus()).toBe(200)
    expect(await read((await confirm()).headers.get('location')!)).toContain('File deleted.')
    expect(await fileStatus()).toBe(404)
  })

  test('does not call a file unused when the posts cannot be checked', async () => {
    const { read } = await signInAs('editor')
    app.blog.riak.faults.fail(
      { call: 'queryIndex', type: 'posts' },
      new OperationError('BLOG_TIMEOUT', 'timed out'),
    )
    expect(await read()).toContain('Some posts could not be checked.')
    expect(await read()).not.toContain('No post uses')
  })

  test('is not available to authors', async () => {
    const { read, confirm } = await signInAs('author')
    await app.blog.media.put({
      bytes: Buffer.from('a'),
      name: 'hers.txt',
      contentType: 'text/plain',
      by: 'ann',
    })
    expect(await read('/admin/media')).toContain('hers.txt')
    expect(await read('/admin/media')).not.toContain('/admin/media/delete')
    expect((await confirm()).status).toBe(403)
    expect(await fileStatus()).toBe(200)
  })
})
