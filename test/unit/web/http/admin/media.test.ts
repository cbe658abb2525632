import { beforeEach, describe, expect, test } from 'vitest'

import { mediaPageFiles } from '../../../../../src/web/http/admin/media/media.tsx'
import { OperationError } from '../../../../../src/common/errors.ts'
import { gif, png } from '../../../../support/files.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin' }
let app: TestApp
let session: { readonly cookie: string }
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ann', 'author')
  session = await startSession(app.blog, 'ann')
})

function send(
  files: readonly (readonly [string, Uint8Array])[],
  headers: Record<string, string> = {},
): Promise<Response> {
  const body = new FormData()
  for (const [name, bytes] of files) body.append('file', new File([Uint8Array.from(bytes)], name))
  const request = { method: 'POST', headers: { ...sameOrigin, ...session, ...headers }, body }
  return Promise.resolve(app.fetch(new Request('https://blog.example/admin/media', request)))
}

const library = async (query = ''): Promise<string> => {
  const html = await (await app.get(`/admin/media${query}`, session)).text()
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

describe('the media upload form', () => {
  test('accepts several files and shows the Markdown for each', async () => {
    const response = await send([
      ['a [1].png', png],
      ['b.gif', gif],
    ])
    expect(response.status).toBe(303)
    const html = await library(response.headers.get('location')?.slice('/admin/media'.length))
    expect(html).toContain('2 files uploaded:')
    expect(html).toMatch(/value="!\[\]\(\/media\/a-1-[0-9a-v]{12}\.png\)"/)
    expect(html).toContain('2 × 1')
    expect(html).toContain('by Ann')
  })

  test('lists rejected files and stores the rest', async () => {
    const response = await send([
      ['a.png', png],
      ['<b>.png', Buffer.from('<html>')],
      ['c.png', new Uint8Array(0)],
    ])
    expect(response.status).toBe(422)
    const html = await response.text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect(html).toContain('File uploaded:')
    expect(html).toMatch(/&lt;b&gt;\.png: <\/strong>Unsupported file type/)
    expect(html).toMatch(/c\.png: <\/strong>The file is empty/)
  })

  test('explains a missing, truncated or oversized upload', async () => {
    const none = await send([])
    expect([none.status, await none.text()]).toEqual([
      422,
      expect.stringContaining('Choose a file'),
    ])
    const truncated = await send([['a.png', png]], {
      'content-type': 'multipart/form-data; boundary=x',
    })
    expect([truncated.status, await truncated.text()]).toEqual([
      400,
      expect.stringContaining('Incomplete form submission'),
    ])
    const large = await send([['a.png', png]], { 'content-length': String(1e9) })
    expect([large.status, await large.text()]).toEqual([413, expect.stringContaining('64 MB')])
  })

  test('asks for the files again when the store is unavailable', async () => {
    app.blog.riak.faults.fail(
      { call: 'put', type: 'media' },
      new OperationError('BLOG_TIMEOUT', 'no answer'),
    )
    const response = await send([['a.png', png]])
    expect(response.status).toBe(503)
    expect(await response.text()).toContain('select them again')
  })
})

test('a scripted upload returns the file’s URL as JSON, or an error status', async () => {
  const json = { accept: 'application/json' }
  const response = await send([['a.png', png]], json)
  expect(response.status).toBe(201)
  expect(await response.json()).toMatchObject({
    url: expect.stringMatching(/^\/media\/a-[0-9a-v]{12}\.png$/) as string,
    by: 'ann',
  })
  expect((await send([['a.png', png]], json)).status).toBe(200)
  expect((await send([['a.png', Buffer.from('x')]], json)).status).toBe(415)
})

describe('the media library', () => {
  test('supports pagination and search by name', async () => {
    for (let n = 0; n <= mediaPageFiles; n++) {
      app.clock.advance(1)
      const name = `picture ${n}.png`
      await app.blog.media.put({
        bytes: Buffer.from([n]),
        name,
        contentType: 'image/png',
        by: 'ann',
      })
    }
    const first = await library()
    expect(first).not.toContain('picture 0.png')
    const next = /href="\/admin\/media(\?cursor=[^"]+)" rel="next"/.exec(first)?.[1]
    expect(await library(next)).toContain('picture 0.png')
    expect(await library('?find=picture+7')).toContain('picture 7.png')
    expect(await library('?find=%3Cb%3E')).toContain('No file names match “&lt;b&gt;”.')
  })

  test('shows a message when it is empty', async () => {
    expect(await library()).toContain('No files uploaded yet.')
  })
})

describe('the editor’s media picker', () => {
  const pick = async (query: string): Promise<string> =>
    (await app.get(`/admin/media?${query}`, session)).text()

  test('offers all files for the body, and only images for the cover', async () => {
    await send([
      ['boat.png', png],
      ['menu.pdf', Buffer.from('%PDF-1.4\n')],
    ])
    expect((await pick('picker=files')).match(/<button/g)).toHaveLength(2)
    expect((await pick('picker=images')).match(/(?<="name">)[^<]+/g)).toEqual(['boat.png'])
    expect((await pick('picker=files&find=menu')).match(/(?<="name">)[^<]+/g)).toEqual(['menu.pdf'])
  })

  test('keeps its filters on the next page', async () => {
    for (let index = 0; index <= mediaPageFiles; index++)
      await send([[`boat-${index}.gif`, Uint8Array.of(...gif, index)]])
    const [, next = ''] = /\?([^"]+)" rel="next"/.exec(await pick('picker=images&find=boat')) ?? []
    expect(next).toContain('picker=images&amp;find=boat')
    expect((await pick(next.replaceAll('&amp;', '&'))).match(/<button/g)).toHaveLength(1)
  })

  test('needs a session, and is not cached', async () => {
    const path = '/admin/media?picker=files'
    expect((await app.get(path)).headers.get('location')).toContain('/admin/login')
    expect((await app.get(path, session)).headers.get('cache-control')).toContain('no-store')
  })
})
