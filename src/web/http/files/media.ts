/**
 * Serves uploads at `/media/NAME-DIGITS.jpg` and `/media/HASH/NAME`. Both URLs are content-addressed and immutable.
 *
 * Private metadata is stripped from photos, videos and audio as they are sent (`metadata/strip-metadata.ts`).
 *
 * A range request reads only the chunks it needs. The first chunk is read before the headers are sent, so a store
 * outage produces a 503. A later failure closes the connection, so that no cache stores a truncated file.
 */

import { ReadableStream } from 'node:stream/web'
import type { Context, Hono } from 'hono'

import { contentTypeFromName } from '../../../../buckets/media/file-types.ts'
import { parseMediaId, shortNamePattern } from '../../../../buckets/media/urls.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import { isHash } from '../../../common/encoding/ids.ts'
import type { Media, OpenMedia } from '../../../store/blog/blog.ts'
import { matchesIfNoneMatch } from '../request/headers.ts'
import { applyPatches } from '../metadata/patch.ts'
import { createMetadataScanner } from '../metadata/strip-metadata.ts'
import { requireFound, WebError, logFailure, type FailureLogDeps } from '../request/problem.ts'
import { mediaPolicy, playerPolicy } from '../request/security.ts'
import type { Env } from '../request/env.ts'

/** The part of a file that `Range` asks for (RFC 9110 §14). Video players and resumed downloads send it. */
type ByteRange =
  | { readonly kind: 'whole' }
  /** `end` is exclusive. */
  | { readonly kind: 'part'; readonly start: number; readonly end: number }
  /** 416: it begins after the end of the file. */
  | { readonly kind: 'beyond' }

const whole: ByteRange = { kind: 'whole' }

/**
 * Parses `Range`. Multiple ranges, other units and malformed values select the whole file, as the RFC allows.
 *
 * @param tag - the file's strong ETag, without quotes.
 * @param headers.ifRange - any value other than this file's ETag selects the whole file.
 */
export function parseByteRange(
  headers: { readonly range: string | undefined; readonly ifRange: string | undefined },
  byteLength: number,
  tag: string,
): ByteRange {
  const { range, ifRange } = headers
  if (range === undefined || (ifRange !== undefined && ifRange.trim() !== `"${tag}"`)) return whole
  const requested = /^bytes=\s*(\d{0,15})-(\d{0,15})\s*$/i.exec(range.trim())
  if (requested === null) return whole
  const [, first = '', last = ''] = requested
  if (first === '') {
    if (last === '') return whole
    // `bytes=-500`: the last 500.
    const start = Math.max(0, byteLength - Number(last))
    return start < byteLength ? { kind: 'part', start, end: byteLength } : { kind: 'beyond' }
  }
  const start = Number(first)
  const end = last === '' ? byteLength : Math.min(Number(last) + 1, byteLength)
  if (last !== '' && Number(last) < start) return whole
  return start < byteLength ? { kind: 'part', start, end } : { kind: 'beyond' }
}

/** Shown by browsers; everything else is downloaded. */
const inlineTypes =
  /^(?:image\/(?:png|jpeg|gif|webp|avif|bmp|svg\+xml|x-icon)|audio\/|video\/|application\/pdf$|text\/plain)/

/** The suffix invalidates responses that were cached before this type's metadata was stripped. */
const mediaEtag = (mediaId: string, path: string): string =>
  `${mediaId}-${/^audio|webm$/.test(contentTypeFromName(path) ?? '') ? 3 : 2}`

/**
 * Headers for a file whose content never changes.
 * @param tag - its entity tag, without quotes.
 */
export const immutableHeaders = (tag: string): Readonly<Record<string, string>> => ({
  etag: `"${tag}"`,
  'cache-control': 'public, max-age=31536000, immutable',
  'content-security-policy': mediaPolicy,
  'cross-origin-resource-policy': 'cross-origin',
})

/**
 * A cached file stays valid until it is deleted, and during an outage.
 * @throws WebError BLOG_NOT_FOUND
 */
export async function requireNotDeleted(
  media: Pick<Media, 'open'>,
  mediaId: string,
): Promise<void> {
  await media.open(mediaId).then(requireFound, ignoreStoreError)
}

export function routeMedia(
  app: Hono<Env>,
  web: FailureLogDeps & { readonly blog: { readonly media: Pick<Media, 'open'> } },
): void {
  const metadataScanner = createMetadataScanner(web.log)

  /** @param name - the download file name. Defaults to the uploaded name. */
  const serve = async (c: Context<Env>, mediaId: string, name?: string): Promise<Response> => {
    const tag = mediaEtag(mediaId, c.req.path)
    const headers = { ...immutableHeaders(tag), 'accept-ranges': 'bytes' }
    if (matchesIfNoneMatch(c.req.header('if-none-match'), [tag])) {
      await requireNotDeleted(web.blog.media, mediaId)
      return new Response(null, { status: 304, headers })
    }
    const file = requireFound(await web.blog.media.open(mediaId))
    const { byteLength } = file
    const isHead = c.req.method === 'HEAD'
    const requested = { range: c.req.header('range'), ifRange: c.req.header('if-range') }
    const range = isHead ? ({ kind: 'whole' } as const) : parseByteRange(requested, byteLength, tag)
    if (range.kind === 'beyond') {
      throw new WebError('BLOG_BAD_RANGE', '', { 'content-range': `bytes */${byteLength}` })
    }
    const { start, end } = range.kind === 'part' ? range : { start: 0, end: byteLength }
    const isInline = inlineTypes.test(file.contentType)
    const disposition = isInline ? 'inline' : 'attachment'
    // defence: photo-location
    const patches = isHead ? [] : await metadataScanner.findPatches(file)
    const stripped = {
      bytes: (from: number, to: number) => applyPatches(file.bytes(from, to), from, patches),
    }
    const body = isHead
      ? null
      : await createBody(stripped, [start, end], (error) => logFailure(web, c, error))
    return new Response(body as BodyInit | null, {
      status: range.kind === 'part' ? 206 : 200,
      headers: {
        ...headers,
        ...(/^(?:video|audio)\//.test(file.contentType)
          ? { 'content-security-policy': playerPolicy }
          : {}),
        'content-type': isInline ? file.contentType : 'application/octet-stream',
        'content-length': String(end - start),
        'content-disposition': `${disposition}; filename*=UTF-8''${encodeFileName(name ?? file.name)}`,
        ...(range.kind === 'part'
          ? { 'content-range': `bytes ${start}-${end - 1}/${byteLength}` }
          : {}),
      },
    })
  }

  app.get('/media/:hash/:name', async (c) => {
    const { hash, name } = c.req.param()
    return isHash(hash) ? serve(c, hash, name) : c.notFound()
  })
  app.get(`/media/:name{${shortNamePattern}}`, (c) => serve(c, parseMediaId(c.req.path) ?? ''))
}

/** Returns a buffer if the range fits in one chunk, otherwise a stream that reads chunks on demand. */
async function createBody(
  file: Pick<OpenMedia, 'bytes'>,
  [start, end]: readonly [number, number],
  onError: (error: unknown) => void,
): Promise<Uint8Array | ReadableStream<Uint8Array>> {
  const chunks = file.bytes(start, end)[Symbol.asyncIterator]()
  const first = await chunks.next()
  const bytes = first.done === true ? new Uint8Array(0) : first.value
  if (bytes.length === end - start) return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  async function* readAhead(): AsyncGenerator<Uint8Array> {
    let next: Promise<IteratorResult<Uint8Array>> = Promise.resolve(first)
    try {
      for (let chunk = await next; chunk.done !== true; chunk = await next) {
        next = chunks.next()
        next.catch(() => undefined)
        yield chunk.value
      }
    } catch (error) {
      onError(error)
      throw error
    } finally {
      await chunks.return?.()
    }
  }
  return ReadableStream.from(readAhead())
}

/** Encodes a file name for RFC 8187, including the quotes and parentheses that `encodeURIComponent` skips. */
function encodeFileName(name: string): string {
  const code = (character: string): string =>
    `%${character.charCodeAt(0).toString(16).toUpperCase()}`
  // defence: names-in-headers
  return encodeURIComponent(name).replace(/['()*]/g, code)
}
