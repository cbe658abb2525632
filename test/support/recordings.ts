/** Builds audio files that have a title, a position and placeholder audio data. */

import { box } from './photos.ts'

export const position = '+48.8577+002.2950/'
export const title = 'A walk to the location'
export const samples = 'the samples'

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1')
const u32Little = (value: number): Buffer => {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32LE(value)
  return bytes
}

export function m4aRecording(isTruncated = false): Buffer {
  const version = Buffer.alloc(4)
  const data = (text: string) => box('data', latin1(`\0\0\0\x01\0\0\0\0${text}`))
  const tags = box(
    'ilst',
    box('\xa9nam', data(title)),
    box('\xa9xyz', data(position)),
    box('\0\0\0\x01', data(position)),
    box('----', box('name', version, latin1('GPSCoordinates')), data(position)),
  )
  const userData = box('udta', box('loci', latin1(position)), box('meta', version, tags))
  const movie = box('moov', userData, box('meta', latin1(position)))
  return Buffer.concat([
    box('ftyp', latin1('M4A \0\0\0\0isommp42')),
    ...(isTruncated
      ? [movie, box('mdat', latin1(`${samples}end`)).subarray(0, -3)]
      : [box('mdat', latin1(samples)), movie]),
  ])
}

/** Has keyed tags: in `udta` as ffmpeg writes them, or directly in `moov` as QuickTime does. The third tag has no key. */
export function keyedM4aRecording(writer: 'ffmpeg' | 'QuickTime'): Buffer {
  const names = ['com.apple.quicktime.location.ISO6709', 'title']
  const keys = names.map((name) => box('mdta', latin1(name)))
  const tags = [position, title, position].map((text, index) =>
    box(
      `\0\0\0${String.fromCharCode(index + 1)}`,
      box('data', latin1(`\0\0\0\x01\0\0\0\0${text}`)),
    ),
  )
  const parts = [box('keys', latin1('\0\0\0\0\0\0\0\x02'), ...keys), box('ilst', ...tags)]
  const meta =
    writer === 'ffmpeg'
      ? box('udta', box('meta', Buffer.alloc(4), ...parts))
      : box('meta', ...parts)
  return Buffer.concat([
    box('ftyp', latin1('M4A \0\0\0\0isommp42')),
    box('mdat', latin1(samples)),
    box('moov', meta),
  ])
}

export function mp3Recording(version: 2 | 3 | 4): Buffer {
  const frame = (id: string, body: string): string => {
    const size = `\0\0${String.fromCharCode(body.length)}`
    return version === 2 ? id.slice(0, 3) + size + body : `${id}\0${size}\0\0${body}`
  }
  const utf16 = Buffer.from('\ufeffLocation\0', 'utf16le').toString('latin1')
  const frames = [
    frame('TXXX', `\0location\0${position}`),
    frame('TXXX', `\x01${utf16}${position}`),
    frame('COMM', `\0engGPS\0${position}`),
    frame('GEOB', `\0text/xml\0\0\0${position}`),
    frame('COMM', `\0eng\0${title}`),
  ].join('')
  const size = String.fromCharCode(0, 0, frames.length >> 7, frames.length & 127)
  return latin1(`ID3${String.fromCharCode(version)}\0\0${size}${frames}\xff\xfb${samples}`)
}

/** The checksums are left at zero. @param paddingBytes - moves the position within the two comment pages. */
export function oggRecording(serial: number, prefix: string, paddingBytes = 0): Buffer {
  const page = (flags: number, body: Buffer, isContinued = false): Buffer => {
    const lengths = Array.from({ length: Math.floor(body.length / 255) }, () => 255)
    if (!isContinued) lengths.push(body.length % 255)
    const head = Buffer.alloc(27)
    head.write('OggS')
    head.writeUInt8(flags, 5)
    head.writeUInt32LE(serial, 14)
    head.writeUInt8(lengths.length, 26)
    return Buffer.concat([head, Buffer.from(lengths), body])
  }
  const text = (value: string) => Buffer.concat([u32Little(value.length), latin1(value)])
  const comments = Buffer.concat([
    latin1(prefix),
    text('v'.repeat(paddingBytes)),
    u32Little(3),
    ...[`LOCATION=${position}`, `NOTE=${'n'.repeat(255)}`, `TITLE=${title}`].map(text),
  ])
  return Buffer.concat([
    page(2, latin1('codec')),
    page(0, comments.subarray(0, 255), true),
    page(1, comments.subarray(255)),
    page(4, latin1(samples)),
  ])
}

/** Has tags after a cluster of unknown size, as a live recording does. */
export function webmRecording(): Buffer {
  const element = (id: string, body: string) => id + String.fromCharCode(128 + body.length) + body
  const tag = (name: string, value: string) =>
    element('g\xc8', element('E\xa3', name) + element('D\x87', value))
  const tags = element('\x12T\xc3g', element('ss', tag('LOCATION', position) + tag('TITLE', title)))
  const cluster = `\x1fC\xb6u\xff${element('\xa3', samples)}`
  return latin1(`${element('\x1aE\xdf\xa3', '')}\x18S\x80g\xff${cluster}${tags}`)
}
