import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  toShortHash,
  findMediaUrls,
  parseMediaId,
  mediaPath,
  fileNameFromUrl,
  buildShortName,
} from '../../../buckets/media/urls.ts'
import { sanitiseFileName, sniffContentType } from '../../../buckets/media/file-types.ts'
import { gif, hostileFiles, png, svg } from '../../support/files.ts'

describe('sanitiseFileName', () => {
  test.each([
    ['a.png', 'a.png'],
    ['A photo (1).PNG', 'A photo (1).png'],
    ['C:\\Users\\ann\\a.png', 'a.png'],
    ['../../etc/passwd', 'passwd.png'],
    ['/', 'file.png'],
    ['', 'file.png'],
    ['.htaccess', 'htaccess.png'],
    ['a.jpg', 'a.png'],
    ['v1.2', 'v1.2.png'],
    ['page.html', 'page.html.png'],
    ['innocent\u202Egpj.exe', 'innocentgpj.exe.png'],
    ['a\u0000b\r\nc.png', 'abc.png'],
    ['a\uD800.png', 'a.png'],
    ['наш  кот.png', 'наш кот.png'],
  ])('%j becomes %j', (input, expected) => {
    expect(sanitiseFileName(input, 'image/png')).toBe(expected)
  })

  test('is idempotent and returns a short, safe name for any input', async () => {
    const fragments = [
      '.',
      '/',
      '\\',
      ' ',
      '\0',
      '\n',
      '\u202E',
      '\uD83D',
      '\uDE00',
      '😀',
      'é',
      'x',
      '.jpg',
      ')',
      "'",
    ]
    const names = fc.array(fc.constantFrom(...fragments), { maxLength: 400, size: 'max' })
    await fc.assert(
      fc.property(names, (parts) => {
        const input = parts.join('')
        const name = sanitiseFileName(input, 'image/jpeg')
        return (
          /^[^/\\\p{Cc}\p{Bidi_Control}]+\.jpe?g$/u.test(name) &&
          Buffer.byteLength(name) <= 205 &&
          sanitiseFileName(name, 'image/jpeg') === name &&
          /^\/media\/h\/[\w.~%-]+$/.test(mediaPath({ hash: 'h', name }))
        )
      }),
    )
  })
})

describe('short media URLs', () => {
  const hash = 'f'.repeat(64)
  const short = (name: string): string => buildShortName({ hash, name })

  test.each([
    ['Boat.JPG', 'boat-vvvvvvvvvvvv.jpg'],
    ['My boat (2).png', 'my-boat-2-vvvvvvvvvvvv.png'],
    ['Café à Paris.webp', 'cafe-a-paris-vvvvvvvvvvvv.webp'],
    ['лодка.jpg', 'vvvvvvvvvvvv.jpg'],
    [`${'long '.repeat(40)}.pdf`, `${'long-'.repeat(8).slice(0, -1)}-vvvvvvvvvvvv.pdf`],
  ])('%j becomes %s', (name, expected) => {
    expect(short(name)).toBe(expected)
    expect(parseMediaId(`/media/${expected}`)).toBe('vvvvvvvvvvvv')
  })

  test('are found in text like long URLs, with the same short hash', async () => {
    await fc.assert(
      fc.property(fc.stringMatching(/^[0-9a-f]{64}$/), fc.string(), (hash, stem) => {
        const name = sanitiseFileName(stem, 'image/png')
        const paths = [
          mediaPath({ hash, name }),
          mediaPath({ hash, name, shortName: buildShortName({ hash, name }) }),
        ]
        for (const path of paths) {
          const texts = [`![A](${path})`, `<img src="${path}">`, `https://x.example${path}`, path]
          for (const text of texts)
            expect(findMediaUrls(text).map((file) => file.path)).toEqual([path])
        }
        expect(new Set(paths.map((path) => toShortHash(parseMediaId(path) ?? ''))).size).toBe(1)
      }),
    )
  })

  test.each([
    '/media/boat.jpg',
    '/media/photographs.jpg',
    '/media/boat-vvvvvvvvvvvv.jpg/x',
    '/media/800/boat-vvvvvvvvvvvv.jpg',
    '/x/boat-vvvvvvvvvvvv.jpg',
    `/media/${hash}/`,
  ])('%s is not a media URL', (path) => {
    expect(parseMediaId(path)).toBeUndefined()
  })

  test('yield the same file name as the original external URL', () => {
    expect(fileNameFromUrl('/media/my-boat-vvvvvvvvvvvv.jpg')).toBe('my-boat.jpg')
    expect(fileNameFromUrl(`/media/${hash}/My%20Boat.jpg`)).toBe('my-boat.jpg')
    expect(fileNameFromUrl('https://old.example/img/My%20Boat.JPG?w=3')).toBe('my-boat.jpg')
    expect(fileNameFromUrl('/media/vvvvvvvvvvvv.jpg')).toBeUndefined()
  })
})

describe('sniffContentType', () => {
  const sniff = (text: string): string | undefined => sniffContentType(Buffer.from(text, 'latin1'))

  test('detects images and polyglot files', () => {
    expect([sniffContentType(png), sniffContentType(gif), sniffContentType(svg)]).toEqual([
      'image/png',
      'image/gif',
      'image/svg+xml',
    ])
    const types = Object.entries(hostileFiles).map(([what, bytes]) => [
      what,
      sniffContentType(bytes),
    ])
    expect(Object.fromEntries(types)).toEqual({
      'HTML with a script': undefined,
      'SVG with a script': 'image/svg+xml',
      'SVG that holds HTML': 'image/svg+xml',
      'a GIF that is a script': 'image/gif',
      'a PDF that is HTML': 'application/pdf',
      'a film that is HTML': 'video/mp4',
      'a JPEG that is a zip': 'image/jpeg',
      'a PNG with HTML behind it': 'image/png',
    })
  })

  test('detects SVG after an XML declaration and a doctype', () => {
    const entities =
      '<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "x" [ <!ENTITY ns "http://a/"> ]>'
    expect(
      sniff(`\xef\xbb\xbf<?xml version="1.0"?>\n<!-- made --> ${entities}\n<svg/>`),
    ).toBeUndefined()
    expect(sniff(`<?xml version="1.0"?>\n<!-- made --> ${entities}\n<svg >`)).toBe('image/svg+xml')
    expect(sniff('<html><svg></svg></html>')).toBeUndefined()
  })

  test('detects AVIF, video and audio by ISO brand, and rejects HEIC', () => {
    const iso = (brand: string, others = ''): string | undefined =>
      sniff(`\0\0\0 ftyp${brand}\0\0\0\0${others}`)
    expect(iso('avif')).toBe('image/avif')
    expect(iso('mif1', 'miafavif')).toBe('image/avif')
    expect(iso('heic', 'mif1heic')).toBeUndefined()
    expect(iso('mif1', 'heic')).toBeUndefined()
    expect(iso('M4A ', 'isom')).toBe('audio/mp4')
    expect(iso('isom', 'mp42')).toBe('video/mp4')
  })
})
