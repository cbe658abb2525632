/** Served images, videos and audio keep their content and lose their private metadata. */

import { describe, expect, test } from 'vitest'

import { sniffContentType } from '../../../../buckets/media/file-types.ts'
import { gif, png } from '../../../support/files.ts'
import {
  avifWithMetadata,
  exif,
  videoWithMetadata,
  gifWithMetadata,
  jpegWithMetadata,
  pngWithMetadata,
  profile,
  secret,
  webpWithMetadata,
} from '../../../support/photos.ts'
import { openTestApp } from '../../../support/test-app.ts'
import {
  keyedM4aRecording,
  m4aRecording,
  mp3Recording,
  oggRecording,
  position,
  samples,
  title,
  webmRecording,
} from '../../../support/recordings.ts'

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1')
const jpegData = 'data \xff\0 and \xff\xd3 more'
/** A minimal JPEG with JFIF, colour segments and two scans. */
const jpeg = latin1(
  `\xff\xd8\xff\xe0\0\x10JFIF\0\x01\x01\0\0\x01\0\x01\0\0` +
    `\xff\xe2\0\x22ICC_PROFILE\0${profile}\xff\xee\0\x0eAdobe\0d\0\0\0\0\x01` +
    `\xff\xda\0\x04ab${jpegData}\xff\xda\0\x04cd${jpegData}\xff\xd9`,
)
const webpData = 'VP8 \x04\0\0\0data'
const webp = latin1(`RIFF\x10\0\0\0WEBP${webpData}`)

const avif = avifWithMetadata(6)
const files: readonly (readonly [string, Buffer, shown: readonly string[]])[] = [
  ['a JPEG', jpegWithMetadata(jpeg, 1), ['JFIF', profile, 'Adobe', jpegData]],
  ['a PNG', pngWithMetadata(Buffer.from(png), 1), ['IHDR', 'IDAT', 'IEND']],
  ['a WebP', webpWithMetadata(webp, 1, { width: 4, height: 3 }), [webpData]],
  ['a GIF', gifWithMetadata(Buffer.from(gif), 6), ['NETSCAPE2.0']],
  ['an AVIF', avif.bytes, [avif.picture, 'av01']],
  ['a video', videoWithMetadata(), ['the film', 'a track']],
]

async function stored(
  bytes: Buffer,
): Promise<(headers?: Record<string, string>) => Promise<Response>> {
  const app = openTestApp()
  const contentType = sniffContentType(bytes) ?? 'image/jpeg'
  const { file } = await app.blog.media.put({ bytes, name: 'a', contentType, by: 'ann' })
  return (headers = {}) => app.get(`/media/${file.hash}/a`, headers)
}

const readText = async (response: Response): Promise<string> =>
  Buffer.from(await response.arrayBuffer()).toString('latin1')

describe('metadata stripping', () => {
  test.each(files)(
    'removes location, owner and camera from %s and keeps its content',
    async (_what, bytes, shown) => {
      expect(bytes.toString('latin1')).toContain(secret)
      const get = await stored(bytes)
      const response = await get()
      const text = await readText(response)
      for (const word of [secret, 'Solveig', 'xmpmeta']) expect(text).not.toContain(word)
      for (const word of shown) expect(text).toContain(word)
      expect(text).toHaveLength(bytes.length)
      expect(response.headers.get('content-length')).toBe(String(bytes.length))
    },
  )

  test.each(files)('gives consistent range responses for %s', async (_what, bytes) => {
    const get = await stored(bytes)
    const whole = await readText(await get())
    for (const [start, end] of [
      [0, 40],
      [35, 90],
      [bytes.length - 60, bytes.length - 1],
    ] as const) {
      const part = await get({ range: `bytes=${start}-${end}` })
      expect(part.status).toBe(206)
      expect(await readText(part)).toBe(whole.slice(start, end + 1))
    }
  })

  test.each([
    ['a JPEG', jpegWithMetadata(jpeg, 6)],
    ['a PNG', pngWithMetadata(Buffer.from(png), 6)],
    ['a WebP', webpWithMetadata(webp, 6, { width: 4, height: 3 })],
  ])('keeps only the orientation of %s', async (_what, bytes) => {
    const text = await readText(await (await stored(bytes))())
    expect(text).toContain('II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x06\0')
    expect(text).not.toContain('Solveig')
  })

  test('leaves a file without metadata unchanged', async () => {
    for (const bytes of [jpeg, Buffer.from(png), webp, Buffer.from(gif.subarray(0, 20))]) {
      expect(await readText(await (await stored(bytes))())).toBe(bytes.toString('latin1'))
    }
  })

  test('does not leak metadata from a corrupt image', async () => {
    const cut = jpegWithMetadata(jpeg, 6)
    const broken = [
      cut.subarray(0, 60),
      Buffer.concat([cut.subarray(0, 2), latin1(secret), cut.subarray(2)]),
      pngWithMetadata(Buffer.from(png), 1).subarray(0, 70),
      avif.bytes.subarray(0, 200),
      Buffer.concat([latin1('GIF89a\x02\0\x03\0\0\0\0'), latin1(secret)]),
      Buffer.concat([latin1('RIFF\xff\xff\0\0WEBPEXIF\xff\xff\0\0'), exif(3)]),
    ]
    for (const bytes of broken) {
      expect(await readText(await (await stored(bytes))())).not.toContain('Solveig')
    }
  })

  test('does not accept the ETag of the unstripped file', async () => {
    const get = await stored(jpegWithMetadata(jpeg, 1))
    const first = await get()
    const tag = first.headers.get('etag') ?? ''
    expect((await get({ 'if-none-match': tag })).status).toBe(304)
    const hash = /[0-9a-f]{64}/.exec(tag)?.[0] ?? ''
    expect((await get({ 'if-none-match': `"${hash}"` })).status).toBe(200)
  })
})

describe('a served recording', () => {
  const opus = oggRecording(1, 'OpusTags')

  test.each([
    ['M4A', m4aRecording()],
    ['truncated M4A', m4aRecording(true)],
    ['M4A with ffmpeg’s keyed tags', keyedM4aRecording('ffmpeg')],
    ['M4A with QuickTime’s keyed tags', keyedM4aRecording('QuickTime')],
    ['MP3 with ID3v2.2', mp3Recording(2)],
    ['MP3 with ID3v2.3', mp3Recording(3)],
    ['MP3 with ID3v2.4', mp3Recording(4)],
    ['Ogg Opus', opus],
    ['Ogg Vorbis with the position on two pages', oggRecording(1, '\x03vorbis', 217)],
    ['chained Ogg', Buffer.concat([opus, oggRecording(2, 'OpusTags')])],
    ['WebM', webmRecording()],
  ])('keeps its title and loses its position, also in ranges: %s', async (_what, bytes) => {
    const get = await stored(bytes)
    const whole = await readText(await get())
    for (const part of position.split('+').slice(1)) expect(whole).not.toContain(part)
    for (const kept of [title, samples]) expect(whole).toContain(kept)
    let joined = ''
    for (let at = 0; at < bytes.length; at += 23)
      joined += await readText(await get({ range: `bytes=${at}-${at + 22}` }))
    expect(joined).toBe(whole)
  })

  test('has a new checksum on a changed Ogg page', async () => {
    const served = Buffer.from(await (await (await stored(opus))()).arrayBuffer())
    expect(served.readUInt32LE(served.indexOf('OggS', 1) + 22)).toBe(0x99037d2e)
  })

  test('does not accept the ETag that it had with its position', async () => {
    const app = openTestApp()
    const input = { bytes: opus, name: 'a.ogg', contentType: 'audio/ogg', by: 'ann' }
    const { hash } = (await app.blog.media.put(input)).file
    const response = await app.get(`/media/${hash}/a.ogg`, { 'if-none-match': `"${hash}-2"` })
    expect(response.status).toBe(200)
  })
})
