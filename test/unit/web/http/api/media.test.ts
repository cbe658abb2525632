import { createHash } from 'node:crypto'
import { beforeEach, describe, expect, test } from 'vitest'

import { toShortHash } from '../../../../../buckets/media/urls.ts'
import { uploadsHeldBytesMax } from '../../../../../src/web/http/files/uploads.ts'
import { limits } from '../../../../../src/common/limits.ts'
import { gif, hostileFiles, png } from '../../../../support/files.ts'
import { openTestApp, readToken, writeToken, type TestApp } from '../../../../support/test-app.ts'

interface FileJson {
  readonly url: string
  readonly [name: string]: unknown
}

let app: TestApp
beforeEach(() => {
  app = openTestApp()
})

const token = { authorization: `Bearer ${writeToken}` }

function upload(body: FormData | Uint8Array, path = '/api/media', headers = {}): Promise<Response> {
  const request = { method: 'POST', headers: { ...token, ...headers }, body: body as BodyInit }
  return Promise.resolve(app.fetch(new Request(`https://blog.example${path}`, request)))
}

function buildForm(...files: readonly (readonly [string, Uint8Array, string?])[]): FormData {
  const form = new FormData()
  for (const [name, bytes, type = ''] of files) {
    form.append('file', new File([Uint8Array.from(bytes)], name, { type }))
  }
  return form
}

const statusAndCode = async (response: Response): Promise<unknown> => [
  response.status,
  ((await response.json()) as { code: string }).code,
]

describe('POST /api/media', () => {
  test('returns 201 with metadata for a multipart upload, and serves the file at its URL', async () => {
    const response = await upload(buildForm(['A dot.png', png]))
    const file = (await response.json()) as FileJson
    const hash = createHash('sha256').update(png).digest('hex')
    expect(response.status).toBe(201)
    expect(file).toMatchObject({
      hash,
      url: `/media/a-dot-${toShortHash(hash)}.png`,
      name: 'A dot.png',
      contentType: 'image/png',
      byteLength: png.length,
      width: 2,
      height: 1,
      by: 'holder of write',
    })
    expect(response.headers.get('location')).toBe(`https://blog.example${file.url}`)
    const read = await app.get(file.url)
    expect(Buffer.from(await read.arrayBuffer())).toEqual(Buffer.from(png))
  })

  test('names a raw upload from the query, Content-Disposition or a default', async () => {
    const named = async (...args: Parameters<typeof upload>): Promise<unknown> =>
      ((await (await upload(...args)).json()) as FileJson)['name']
    expect(await named(png, '/api/media?name=a/b.png')).toBe('b.png')
    const disposition = { 'content-disposition': 'attachment; filename="c.gif"' }
    expect(await named(gif, '/api/media', disposition)).toBe('c.gif')
    const form = { 'content-type': 'application/x-www-form-urlencoded' }
    expect(await named(Buffer.concat([png, png]), '/api/media', form)).toBe('file.png')
  })

  test('returns the same URL for identical content', async () => {
    const first = (await (await upload(buildForm(['a.png', png]))).json()) as FileJson
    const again = await upload(buildForm(['b.png', png]))
    expect([again.status, ((await again.json()) as FileJson).url]).toEqual([200, first.url])
  })

  test('detects the content type from the bytes, ignoring the name and header', async () => {
    const file = (await (await upload(buildForm(['a.html', png, 'text/html']))).json()) as FileJson
    expect(file).toMatchObject({ name: 'a.html.png', contentType: 'image/png' })
  })

  test('does not read the body without a write token', async () => {
    const body = (): ReadableStream<Uint8Array> =>
      new ReadableStream(
        {
          pull() {
            throw new Error('it was read')
          },
        },
        { highWaterMark: 0 },
      )
    for (const [headers, status] of [
      [{}, 401],
      [{ authorization: `Bearer ${readToken}` }, 403],
    ] as const) {
      const response = await app.fetch(
        new Request('https://blog.example/api/media', {
          ...{ method: 'POST', headers, body: body(), duplex: 'half' },
        }),
      )
      expect(response.status).toBe(status)
    }
  })

  test('rejects unsupported, empty, multiple and truncated files', async () => {
    expect(
      await statusAndCode(await upload(buildForm(['a.png', Buffer.from('no picture')]))),
    ).toEqual([415, 'BLOG_NOT_MEDIA'])
    // Its first box: 24 bytes, the brand heic, version 0, and two compatible brands.
    const photo = Buffer.from('\0\0\0\x18ftypheic\0\0\0\0mif1heic', 'latin1')
    const heic = (await (await upload(buildForm(['IMG_1.HEIC', photo]))).json()) as {
      detail: string
    }
    expect(heic.detail).toMatch(/^Most browsers cannot display HEIC\. Save the photo as JPEG/)
    const invalidInput = 'BLOG_INVALID_INPUT'
    expect(await statusAndCode(await upload(buildForm(['a.png', new Uint8Array(0)])))).toEqual([
      422,
      invalidInput,
    ])
    expect(await statusAndCode(await upload(new FormData()))).toEqual([422, invalidInput])
    expect(await statusAndCode(await upload(buildForm(['a.png', png], ['b.png', png])))).toEqual([
      422,
      invalidInput,
    ])
    const truncated = { 'content-type': 'multipart/form-data; boundary=x' }
    expect(await statusAndCode(await upload(png, '/api/media', truncated))).toEqual([
      400,
      'BLOG_BAD_FORM',
    ])
    expect(app.blog.riak.counts()).toMatchObject({ put: 0 })
  })

  test('rejects an oversized upload by Content-Length, or else at the size limit', async () => {
    let bytesSent = 0
    const endless = (length?: number): Promise<Response> =>
      Promise.resolve(
        app.fetch(
          new Request('https://blog.example/api/media', {
            method: 'POST',
            headers: {
              ...token,
              ...(length === undefined ? {} : { 'content-length': String(length) }),
            },
            body: new ReadableStream(
              {
                pull(controller) {
                  bytesSent += 1_048_576
                  controller.enqueue(new Uint8Array(1_048_576))
                },
              },
              { highWaterMark: 0 },
            ),
            duplex: 'half',
          } as RequestInit),
        ),
      )
    expect(await statusAndCode(await endless(1_073_741_824))).toEqual([413, 'BLOG_BODY_TOO_LARGE'])
    expect(bytesSent).toBe(0)
    expect(await statusAndCode(await endless())).toEqual([413, 'BLOG_BODY_TOO_LARGE'])
    expect(bytesSent).toBeLessThanOrEqual(limits.mediaBytesMax + 2 * 1_048_576)
  })

  test('returns 503 while the upload memory budget is exhausted, then recovers', async () => {
    const waiting: ReadableStreamDefaultController<Uint8Array>[] = []
    const slow = (): Promise<Response> =>
      Promise.resolve(
        app.fetch(
          new Request('https://blog.example/api/media', {
            method: 'POST',
            headers: { ...token, 'content-length': String(limits.mediaBytesMax) },
            body: new ReadableStream<Uint8Array>({ start: (c) => void waiting.push(c) }),
            duplex: 'half',
          } as RequestInit),
        ),
      )
    const inFlight = Array.from({ length: uploadsHeldBytesMax / limits.mediaBytesMax }, slow)
    await expect.poll(() => waiting.length).toBe(inFlight.length)
    const late = await upload(png)
    expect([late.status, late.headers.get('retry-after')]).toEqual([503, '5'])
    for (const controller of waiting) {
      controller.enqueue(Uint8Array.from(png))
      controller.close()
    }
    for (const response of await Promise.all(inFlight)) expect(response.status).toBeLessThan(300)
    expect((await upload(png)).status).toBe(200)
  })
})

describe.each(Object.entries(hostileFiles))('%s, uploaded as an image', (_, bytes) => {
  test('is rejected or served in a sandbox', async () => {
    const response = await upload(buildForm(['a.png', bytes, 'image/png']))
    if (response.status === 415) return
    const file = (await response.json()) as FileJson
    const shown = await app.get(file.url)
    const headers = (name: string): string => shown.headers.get(name) ?? ''
    expect(headers('x-content-type-options')).toBe('nosniff')
    expect(headers('content-type')).toMatch(/^(?:(?:image|video)\/|application\/pdf$)/)
    const policy = headers('content-security-policy')
    expect(policy).toMatch(/^default-src 'none'.*; sandbox/)
    expect(policy).not.toContain('script-src')
    // Safari's built-in player is a script. If it is blocked, videos render at thumbnail size.
    const isVideo = headers('content-type').startsWith('video/')
    expect(policy.includes('sandbox allow-same-origin allow-scripts')).toBe(isVideo)
  })
})

describe('GET /api/media', () => {
  test('paginates and searches uploads, and requires a read token', async () => {
    await upload(buildForm(['a.png', png]))
    await upload(buildForm(['b.gif', gif]))
    const read = async (query: string): Promise<{ media: FileJson[]; next: string | null }> =>
      (await (
        await app.get(`/api/media${query}`, { authorization: `Bearer ${readToken}` })
      ).json()) as never
    const first = await read('?limit=1')
    expect(first.media.map(({ name }) => name)).toEqual(['b.gif'])
    expect((await read(`?limit=1&cursor=${first.next}`)).media.map(({ name }) => name)).toEqual([
      'a.png',
    ])
    expect((await read('?find=a.p')).media).toHaveLength(1)
    expect((await app.get('/api/media')).status).toBe(401)
  })
})
