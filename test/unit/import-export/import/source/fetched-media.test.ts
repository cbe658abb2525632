import { readdirSync } from 'node:fs'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import type { ImportedFile } from '../../../../../src/import-export/import/source/import-source.ts'
import type { Note } from '../../../../../src/import-export/import/text/notes.ts'
import {
  openFetchedMedia,
  type FetchedMedia,
} from '../../../../../src/import-export/import/source/fetched-media.ts'
import { sniffContentType } from '../../../../../buckets/media/file-types.ts'
import type { FetchFailure } from '../../../../../src/common/ports.ts'
import { freshFolder } from '../../../../support/program.ts'

const png = Buffer.from('\x89PNG\r\n\x1a\n and so on', 'latin1')
let opened: FetchedMedia | undefined
afterEach(() => opened?.close())

async function open(
  get: (url: string) => Promise<Uint8Array | FetchFailure>,
): Promise<(url: string) => Promise<ImportedFile | string>> {
  const media = await openFetchedMedia({ get })
  opened = media
  return async (url) => {
    const notes: Note[] = []
    return (await media.fetch(url, notes)) ?? notes[0]?.text ?? 'nothing'
  }
}

describe('media downloads', () => {
  test('detects the content type and extension from the bytes', async () => {
    const fetchFile = await open(() => Promise.resolve(png))
    const file = await fetchFile('https://old.example/a%20b.jpg?w=300')
    expect(file).toMatchObject({ name: 'a b.png', contentType: 'image/png' })
    if (typeof file === 'string') throw new Error(file)
    expect(Buffer.from(await file.bytes())).toEqual(png)
  })

  test('requests each URL once, at most four at a time', async () => {
    let [requested, running, most] = [0, 0, 0]
    const fetchFile = await open(async () => {
      requested += 1
      most = Math.max(most, (running += 1))
      await new Promise((next) => setImmediate(next))
      running -= 1
      return png
    })
    const urls = Array.from({ length: 40 }, (_, n) => `https://old.example/${n % 20}.png`)
    await Promise.all(urls.map(fetchFile))
    expect([requested, most]).toEqual([20, 4])
  })

  test('rejects a download that is HTML instead of media', async () => {
    const fetchFile = await open(() => Promise.resolve(Buffer.from('<html>Not found</html>')))
    expect(await fetchFile('https://old.example/a.png')).toBe(
      'https://old.example/a.png: not an image, document, video or audio file',
    )
  })

  test('stops requesting from a host after five connection failures', async () => {
    let requested = 0
    const fetchFile = await open(() => {
      requested += 1
      return Promise.resolve({ reason: 'the connection was refused', isUnreachable: true })
    })
    for (let n = 0; n < 20; n++) await fetchFile(`https://gone.example/${n}.png`)
    expect(requested).toBe(5)
    expect(await fetchFile('https://gone.example/z.png')).toContain('was not tried again')
  })

  test('deletes temporary files on close', async () => {
    const temporary = freshFolder('downloads')
    vi.stubEnv('TMPDIR', temporary.path)
    onTestFinished(() => {
      vi.unstubAllEnvs()
      temporary.remove()
    })
    const fetchFile = await open(() => Promise.resolve(png))
    const file = await fetchFile('https://old.example/a.png')
    expect(readdirSync(temporary.path)).toHaveLength(1)
    await opened?.close()
    await expect(typeof file === 'string' ? undefined : file.bytes()).rejects.toThrow('ENOENT')
    expect(readdirSync(temporary.path)).toEqual([])
  })
})

test.each([
  ['image/jpeg', '\xff\xd8\xff\xe0'],
  ['image/gif', 'GIF89a'],
  ['image/webp', 'RIFF\0\0\0\0WEBP'],
  ['image/avif', '\0\0\0\x20ftypavif'],
  ['video/mp4', '\0\0\0\x20ftypisom'],
  ['application/pdf', '%PDF-1.7'],
  ['audio/mpeg', 'ID3\x04'],
  ['image/svg+xml', '\xef\xbb\xbf<?xml version="1.0"?>\n<!-- x --><svg xmlns="">'],
  [undefined, '<!doctype html><svg>'],
  [undefined, 'MZ\x90\0'],
  [undefined, ''],
])('detects the content type %s from the first bytes', (type, bytes) => {
  expect(sniffContentType(Buffer.from(bytes, 'latin1'))).toBe(type)
})
