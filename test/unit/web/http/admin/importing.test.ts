import { beforeEach, describe, expect, test } from 'vitest'

import type {
  FileToImport,
  Imports,
  ImportState,
} from '../../../../../src/web/http/context/app-context.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin' }

let app: TestApp
let last: ImportState | undefined
let steps: string[]
let packing: NonNullable<Imports['pack']>
let received: (Omit<FileToImport, 'bytes' | 'others'> & { readonly text: string })[]
beforeEach(async () => {
  last = undefined
  received = []
  steps = []
  packing = () => Promise.resolve({ bytes: new Blob(['PK']).stream(), byteLength: 2 })
  app = openTestApp({
    imports: {
      last: () => last,
      begin: async ({ bytes, others, ...options }) => {
        received.push({ text: await readText(bytes), ...options })
        for await (const other of others ?? []) {
          received.push({ name: other.name, text: await readText(other.bytes), isFetching: false })
        }
      },
      undo: ({ name }) => steps.push(`undo ${name}`),
      confirm: (dryRun) => steps.push(`confirm ${dryRun}`),
      pack: (signal) => packing(signal),
    },
  })
  await addAccount(app.blog, 'ann', 'admin')
  await addAccount(app.blog, 'edna', 'editor')
})

async function readText(bytes: AsyncIterable<Uint8Array>): Promise<string> {
  const chunks: Uint8Array[] = []
  for await (const chunk of bytes) chunks.push(chunk)
  return Buffer.concat(chunks).toString()
}

async function page(): Promise<string> {
  const html = await (await app.get('/admin/import', await startSession(app.blog, 'ann'))).text()
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

/** Streams a multipart form in chunks of `step` bytes. */
async function send(body: string, step: number, by = 'ann'): Promise<Response> {
  const bytes = Buffer.from(body)
  let at = 0
  const stream = new ReadableStream<Uint8Array>({
    pull(controller) {
      if (at >= bytes.length) controller.close()
      else controller.enqueue(bytes.subarray(at, (at += step)))
    },
  })
  const headers = { ...(await startSession(app.blog, by)), ...sameOrigin }
  return app.stream('/admin/import', stream, {
    ...headers,
    authorization: '',
    'content-type': 'multipart/form-data; boundary=XyZ',
  })
}

const fetchPart = '--XyZ\r\nContent-Disposition: form-data; name="fetch"\r\n\r\nyes\r\n'
const filePart = (text: string, name = 'blog.xml'): string =>
  `--XyZ\r\nContent-Disposition: form-data; name="file"; filename="${name}"\r\n` +
  `Content-Type: text/xml\r\n\r\n${text}\r\n--XyZ--\r\n`

test('only administrators can download an export of the blog', async () => {
  const requestExport = async (by: string): Promise<Response> =>
    app.form('/admin/export', {}, { ...(await startSession(app.blog, by)), ...sameOrigin })
  const download = await requestExport('ann')
  expect(download.headers.get('content-disposition')).toMatch(
    /^attachment; filename="blog-[\d-]+\.zip"$/,
  )
  expect(await download.text()).toBe('PK')
  expect((await requestExport('edna')).status).toBe(403)
  packing = () => Promise.reject(new OperationError('BLOG_OVERLOADED', 'somebody else does'))
  const rejected = await requestExport('ann')
  expect([rejected.status, await rejected.text()]).toEqual([
    503,
    expect.stringContaining('somebody else does'),
  ])
})

describe('an import upload', () => {
  test.each([1, 7, 100_000])('reaches the importer intact in chunks of %d bytes', async (step) => {
    const text = `<rss>\r\n--XyY ${'é'.repeat(50)}\r\n--Xy\r\n</rss>`
    const response = await send(fetchPart + filePart(text), step)
    expect([response.status, response.headers.get('location')]).toEqual([303, '/admin/import'])
    expect(received).toEqual([{ name: 'blog.xml', text, isFetching: true }])
  })

  test.each([1, 7, 100_000])('delivers multiple files in chunks of %d bytes', async (step) => {
    const texts = ['One\r\n', '', '--XyY']
    const parts = texts.map((text, at) => filePart(text, `${at}.md`).replace(/--XyZ--\r\n$/, ''))
    expect((await send(`${parts.join('')}--XyZ--\r\n`, step)).status).toBe(303)
    expect(received.map(({ name, text }) => [name, text])).toEqual(
      texts.map((text, at) => [`${at}.md`, text]),
    )
  })

  test('passes on the old site’s URL if one is given', async () => {
    const oldSitePart = (address: string): string =>
      `--XyZ\r\nContent-Disposition: form-data; name="old-site"\r\n\r\n${address}\r\n`
    await send(oldSitePart(' old.example ') + filePart('{}', 'blog.json'), 1_000)
    await send(oldSitePart('') + filePart('{}', 'blog.json'), 1_000)
    expect(received.map(({ oldSite }) => oldSite)).toEqual(['old.example', undefined])
  })

  test('is rejected if no file is selected', async () => {
    const response = await send(filePart('', ''), 1_000)
    expect(response.status).toBe(400)
    expect(await response.text()).toContain('Choose a file first.')
    expect(received).toEqual([])
  })

  test('is rejected if it is truncated', async () => {
    const response = await send(filePart('<rss>').slice(0, -12), 1_000)
    expect(response.status).toBe(400)
    expect(received).toEqual([])
  })

  test('requires an administrator', async () => {
    expect((await send(filePart('<rss/>'), 1_000, 'edna')).status).toBe(403)
    expect(received).toEqual([])
  })
})

describe('the import page', () => {
  const nothing = {
    created: 0,
    updated: 0,
    unchanged: 0,
    failed: 0,
    brings: 'posts',
    isStopped: false,
  } as const

  test('shows the progress of a running import', async () => {
    const progress = { done: 120, total: 500, what: 'posts' }
    last = { file: '<b>.xml', state: 'running', progress, lines: [] }
    const html = await page()
    expect(html).toContain('<strong>&lt;b&gt;.xml</strong>: 120 of 500 posts')
    expect(html).toMatch(/<progress[^>]* value="120" max="500"/)
  })

  test('shows the counts and report of a finished import', async () => {
    const lines = ['texts that are drafts now: 2']
    const results = [{ ...nothing, created: 12, unchanged: 3, failed: 1 }]
    last = { file: 'blog.xml', state: 'done', lines, results }
    const html = await page()
    expect(html).toContain('12 new posts, 3 unchanged, 1 could not be imported')
    expect(html).toContain('texts that are drafts now: 2')
  })

  test('sums the counts of all files and reports missing images', async () => {
    const lines = ['missing images: 3', '    a.md: b.png is not there']
    const results = [
      { ...nothing, created: 2, missingFiles: 3 },
      { ...nothing, created: 5 },
    ]
    last = { file: 'a.zip, b.zip', state: 'done', lines, results }
    const html = await page()
    expect(html).toContain('7 new posts, 3 images are missing: see the report.')
    expect(html).toMatch(/<details open.*b\.png is not there/s)
  })

  test('passes on the chosen encoding, and none by default', async () => {
    expect(await page()).toMatch(/<select[^>]* name="encoding".*Automatic.*"utf-8".*koi8-r/s)
    const chosen = '--XyZ\r\nContent-Disposition: form-data; name="encoding"\r\n\r\nkoi8-r\r\n'
    await send(chosen + filePart('a'), 1_000)
    await send(chosen.replace('koi8-r', '') + filePart('a'), 1_000)
    expect(received.map(({ encoding }) => encoding)).toEqual(['koi8-r', undefined])
  })

  test('shows why an import failed', async () => {
    last = { file: 'a.txt', state: 'failed', lines: ['ringpost: cannot import a.txt'] }
    expect(await page()).toMatch(/<details open.*ringpost: cannot import a\.txt/s)
  })
})

test('undoing an import lists the posts that remain and requires an administrator’s confirmation', async () => {
  const press = async (fields: Record<string, string>, by = 'ann'): Promise<Response> =>
    app.form('/admin/import/next', fields, { ...(await startSession(app.blog, by)), ...sameOrigin })
  await app.blog.importLog.begin('blog.xml', app.clock.nowMs())
  const [, undo = ''] = /name="undo" value="(\w+)"/.exec(await page()) ?? []
  expect((await press({ undo }, 'edna')).status).toBe(403)
  await press({ undo })
  const posts = { deleted: 3, restored: 0, kept: 1, staying: [{ id: undo, title: '<Nets>' }] }
  const undone = { ...posts, comments: 0, settings: 0, subscribers: 0, profiles: 0, rules: 0 }
  last = { file: 'blog.xml', state: 'done', isUndo: true, dryRun: 'first', lines: [], undone }
  const html = await page()
  expect(html).toMatch(/Nothing has been changed yet\..*3 posts deleted\..*&lt;Nets&gt;<\/a>/s)
  await press({ confirm: /name="confirm" value="(\w+)"/.exec(html)?.[1] ?? '' })
  expect(steps).toEqual(['undo blog.xml', 'confirm first'])
})
