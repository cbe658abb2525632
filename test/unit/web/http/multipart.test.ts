import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  parseBoundary,
  getDispositionParameter,
  parseMultipart,
  streamMultipart,
} from '../../../../src/web/http/files/multipart.ts'

const form = (lines: readonly string[]): Buffer => Buffer.from(lines.join('\r\n'), 'latin1')
const head = 'Content-Disposition: form-data; name="file"; filename="a.png"'

describe('the multipart parser', () => {
  test('round-trips arbitrary FormData fields and files', async () => {
    const name = fc
      .string({ unit: 'grapheme', maxLength: 12 })
      .filter((text) => !/[\r\n%\\]/.test(text))
    const part = fc.record({
      field: name,
      // FormData omits an empty file name.
      file: fc.option(name.filter((text) => text !== '')),
      bytes: fc.oneof(
        fc.uint8Array({ maxLength: 60 }),
        fc
          .array(fc.constantFrom('\r\n', '--', 'x', '\r', '-'))
          .map((parts) => Buffer.from(parts.join(''))),
      ),
    })
    await fc.assert(
      fc.property(fc.array(part, { minLength: 1, maxLength: 5 }), async (parts) => {
        const data = new FormData()
        for (const { field, file, bytes } of parts) {
          if (file === null) data.append(field, 'a text')
          else data.append(field, new File([Uint8Array.from(bytes)], file))
        }
        const sent = new Response(data)
        const boundary = parseBoundary(sent.headers.get('content-type')) ?? ''
        const got = await parseMultipart(Buffer.from(await sent.arrayBuffer()), boundary)
        expect(got.map((each) => [each.name, each.fileName, [...each.bytes]])).toEqual(
          parts.map(({ field, file, bytes }) => [
            field,
            file ?? undefined,
            file === null ? [...Buffer.from('a text')] : [...bytes],
          ]),
        )
      }),
    )
  })

  test('keeps the boundary as content in the middle of a line, and does not copy the file', async () => {
    const body = form(['--b', head, '', 'x--b--', '--b', head, '', '', '--b--', ''])
    const parts = await parseMultipart(body, 'b')
    expect(parts.map(({ bytes }) => bytes.toString())).toEqual(['x--b--', ''])
    expect(parts[0]?.bytes.byteOffset).toBe(body.byteOffset + body.indexOf('x--b'))
  })

  test('streams the same files at any chunk size, and rejects every truncation', async () => {
    const content = fc
      .array(fc.constantFrom('\r\n', '\r\n--', '\r\n--b', '-', '\r', 'x'))
      .map((pieces) => pieces.join(''))
    const read = async (body: Buffer, size: number): Promise<string[]> => {
      const chunks = Array.from({ length: Math.ceil(body.length / size) }, (_, i) =>
        body.subarray(i * size, (i + 1) * size),
      )
      const files: string[] = []
      for await (const event of streamMultipart(chunks, 'bb')) {
        files.push(Buffer.isBuffer(event) ? `${files.pop()}${String(event)}` : '')
      }
      return files
    }
    const chunkSize = fc.integer({ min: 1, max: 200 })
    await fc.assert(
      fc.property(fc.array(content), chunkSize, fc.nat(), async (files, size, cut) => {
        const body = form([...files.flatMap((file) => ['--bb', head, '', file]), '--bb--', ''])
        expect(await read(body, size)).toEqual(files)
        await expect(read(body.subarray(0, cut % (body.length - 2)), size)).rejects.toMatchObject({
          code: 'BLOG_BAD_FORM',
        })
      }),
    )
  })

  test('ignores everything after the closing boundary', async () => {
    const body = form(['--b', head, '', 'x', '--b--\r\n'.repeat(10_000)])
    expect(await parseMultipart(body, 'b')).toHaveLength(1)
  })

  test('keeps a content line that only starts with the boundary', async () => {
    const [part] = await parseMultipart(form(['--b', head, '', 'x', '--bc', 'y', '--b--']), 'b')
    expect(part?.bytes.toString()).toBe('x\r\n--bc\r\ny')
  })

  test.each([
    ['an incomplete closing boundary', ['--b', head, '', 'x', '--b-', '--b--']],
    [
      'a thousand content lines that start with the boundary',
      ['--b', head, '', ...Array.from({ length: 1_000 }, () => '--bc'), '--b--'],
    ],
    [
      'an oversized header',
      ['--b', head, `X: ${'x'.repeat(17_000)}`, '', '', '--b', head, '', '', '--b--'],
    ],
    ['nothing', []],
    ['no closing boundary', ['--b', head, '', 'x']],
    ['unterminated headers', ['--b', head]],
    ['a part without Content-Disposition', ['--b', 'Content-Type: x/y', '', 'x', '--b--']],
    ['another boundary', ['--c', head, '', 'x', '--c--']],
    ['20 kB of data in the headers', ['--b', head, 'x'.repeat(20_000), '', 'x', '--b--']],
    [
      'a thousand parts',
      [...Array.from({ length: 1_000 }, () => `--b\r\n${head}\r\n\r\n`), '--b--'],
    ],
  ])('rejects a malformed body: %s', async (_, lines) => {
    await expect(parseMultipart(form(lines), 'b')).rejects.toThrow(/Incomplete form submission/)
  })
})

test('parses file names from curl and Chrome, and Windows paths', () => {
  expect(getDispositionParameter('; name="a"; filename="x\\"y.png"', 'filename')).toBe('x"y.png')
  expect(getDispositionParameter('; name="a"; filename="x%22y.png"', 'filename')).toBe('x"y.png')
  expect(getDispositionParameter('; filename="C:\\new\\a.png"', 'filename')).toBe('C:\\new\\a.png')
  expect(getDispositionParameter('attachment; filename=a.png', 'filename')).toBe('a.png')
  expect(getDispositionParameter('; name="a"', 'filename')).toBeUndefined()
  expect(parseBoundary('multipart/form-data; boundary="a b"')).toBe('a b')
  expect(parseBoundary('image/png')).toBeUndefined()
})
