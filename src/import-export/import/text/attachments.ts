/** Adds to a post's body what its source stores in separate fields: a podcast episode, or the target of a link post. */

import { contentTypeFromName } from '../../../../buckets/media/file-types.ts'
import { escapeHtml, unescapeHtml } from '../../../common/encoding/text.ts'
import { findLinkTargets } from './links.ts'
import type { SourceField, SourceFields } from './source-fields.ts'

export interface Enclosure {
  readonly url: string
  readonly type?: string | undefined
  readonly bytes?: string | undefined
}

/** @returns the MIME type of an audio or video file; undefined for anything else. */
export function mediaType({ url, type = '' }: Enclosure): string | undefined {
  const path = url.replace(/[?#].*/s, '')
  const [, other] = /\.(aac|flac|opus|wav)$/i.exec(path) ?? []
  const candidates = [type, contentTypeFromName(path), other && `audio/${other.toLowerCase()}`]
  return candidates.find((item) => /^(?:audio|video)\/[\w.+-]+$/.test(item ?? ''))
}

/** A file in any other field may not have been public. It is reported as unused instead. */
const mediaField =
  /audio|sound|podcast|episode|enclosure|media|video|mp[34]|m4a|ogg|^file(?:_?url)?$/i
const restrictedField = /premium|member|paid|private|patr(?:e)?on/i

/** The first field that names an audio or video file, audio preferred. WordPress adds size and type on further lines. */
export function findEnclosure(
  fields: readonly SourceField[],
  used: SourceFields,
): Enclosure | undefined {
  const size = fields.find(
    ([name, value]) => /(?:bytes|file_?size(?:_raw)?)$/.test(name) && /^\d+$/.test(value),
  )
  const files = fields.flatMap(([name, value]) => {
    const [url = '', bytes = size?.[1], type] = value
      .trim()
      .split('\n', 3)
      .map((line) => line.trim())
    const isFile =
      /^(?:https?:\/)?\/|^\S+$/.test(url) && mediaField.test(name) && !restrictedField.test(name)
    return isFile && mediaType({ url, type }) !== undefined ? [{ url, bytes, type, value }] : []
  })
  const found = files.find((file) => mediaType(file)?.startsWith('audio') === true) ?? files[0]
  if (found) used.keep(found.value, found.bytes)
  return found
}

/** Puts a player above the body, unless the body already plays the file. */
export function withEnclosure(body: string, enclosure: Enclosure | undefined): string {
  const type = enclosure && mediaType(enclosure)
  if (enclosure === undefined || type === undefined) return body
  const { url, bytes = '' } = enclosure
  const players = body.match(/<(?:audio|video|source)\b[^<>]*>/gi) ?? []
  if (players.some((tag) => unescapeHtml(tag).includes(url))) return body
  const element = type.startsWith('audio') ? 'audio' : 'video'
  const size = /^[1-9]\d*$/.test(bytes) ? ` data-bytes="${bytes}"` : ''
  const typed = type === contentTypeFromName(url) ? '' : ` data-type="${type}"`
  return `<${element} src="${escapeHtml(url)}" controls${size}${typed}></${element}>\n\n${body}`
}

/** Field names of link posts in themes, WordPress plugins and microformats, without `-` and `_`. */
const linkField =
  /^(?:(?:params|extra)\.)?(?:(?:external|ext|(?:format)?link|linkedlist|redirect|target)(?:url|link|to)?|href|linksto|(?:bookmark|like|repost)(?:of)?|inreplyto)$/

/** Puts the target of a link post below the body, unless the body already links to it. */
export function withExternalLink(
  body: string,
  fields: readonly SourceField[],
  used: SourceFields,
): string {
  // Converters from WordPress store the post's own permalink as `link`.
  const isConverted = fields.some(([name]) => /^(?:wordpress|post)_id$/.test(name))
  const [, url] =
    fields.find(
      ([name, value]) =>
        linkField.test(name.replace(/[-_ ]/g, '')) &&
        /^https?:\/\/[^\s<>]+$/.test(value) &&
        !(isConverted && name === 'link'),
    ) ?? []
  used.keep(url)
  if (url === undefined || findLinkTargets(body).has(url)) return body
  const link = `<${url}>`
  return body.trim() === '' ? `${link}\n` : `${body.trimEnd()}\n\n${link}\n`
}
