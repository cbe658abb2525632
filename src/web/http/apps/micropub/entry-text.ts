/**
 * Converts between the properties of an entry and the Markdown body of a post.
 *
 *     ↩ [example.org/a](<https://example.org/a>)      in-reply-to, and others of `signs`
 *     The words.                                      content
 *     ![A boat](</media/boat-1a2b.jpg>)               photo, and so video and audio
 *
 * The angle brackets, and `controls` before `src`, distinguish these lines from links and media within the content.
 */

import { protectBrackets } from '../../../../content/syntax/escape-markdown.ts'
import { isJsonObject } from '../../../../common/encoding/json.ts'
import { toAbsoluteUrl } from '../../../../common/blog/base-path.ts'
import { limits } from '../../../../common/limits.ts'
import {
  decodeUri,
  oneLine,
  normaliseLocalPath,
  parseUrl,
  normaliseWebUrl,
} from '../../../../common/encoding/text.ts'
import { responseSymbols as signs } from '../../urls/links.ts'
import type { AppContext } from '../../context/app-context.ts'
import { AppError } from '../common/app-error.ts'
import type { Properties } from './request.ts'

export const mediaProperties: readonly string[] = ['photo', 'video', 'audio']
export const textProperties: readonly string[] = [
  ...Object.keys(signs),
  'content',
  ...mediaProperties,
]

const linkLine = /^(\S+) \[((?:\\.|[^\\\]\n])*)\]\(<([^\s<>]+)>\)$/
const photoLine = /^!\[((?:\\.|[^\\\]\n])*)\]\(<([^\s<>]+)>\)$/
const playerLine = /^<(video|audio) controls src="([^\s"]+)"><\/\1>$/

const escapeMarkdown = (label: string): string =>
  protectBrackets(oneLine(label).replace(/[\\[\]<>*_`&~$]/g, '\\$&'))
const unescapeMarkdown = (label: string): string => label.replace(/\\(.)/g, '$1')

/** Returns a string value itself, or the named property of a nested object. */
export function readString(value: unknown, name = 'value'): string {
  if (typeof value === 'string') return name === 'value' ? value : ''
  if (!isJsonObject(value)) return ''
  const { properties } = value
  const inner = isJsonObject(properties) && name in properties ? properties[name] : value[name]
  const first: unknown = Array.isArray(inner) ? inner[0] : inner
  return typeof first === 'string' ? first : ''
}

/** @throws AppError */
function readUrl(property: string, value: unknown): string {
  const text = readString(value, 'url') || readString(value)
  const url = /^https?:\/\//i.test(text) ? parseUrl(text)?.href : normaliseLocalPath(text)
  if (url !== undefined) return url.replace(/["<>\\]/g, encodeURIComponent)
  throw new AppError('invalid_request', `${property} must be a URL.`)
}

/** Checks sizes, and replaces each value of `content` with its Markdown. Plain text counts as Markdown, which most apps send. */
export async function convertContent(
  { rendered }: AppContext,
  entry: Properties = {},
): Promise<Properties> {
  const { content } = entry
  const attachments = [...Object.keys(signs), ...mediaProperties, 'mp-photo-alt'].flatMap(
    (name) => entry[name] ?? [],
  )
  const texts = attachments.flatMap((value) =>
    ['value', 'url', 'name', 'alt'].map((name) => readString(value, name)),
  )
  if (texts.join('').length > limits.formBytesMax) {
    throw new AppError(
      'invalid_request',
      `The URLs and descriptions of links and media may have at most ${limits.formBytesMax} characters in total.`,
    )
  }
  const source = (value: unknown): string =>
    readString(value, 'html') || readString(value) || readString(value, 'text')
  if (content === undefined) return entry
  if (
    content.reduce<number>((sum, value) => sum + source(value).length, 0) >
    limits.importTextCharsMax
  ) {
    throw new AppError(
      'invalid_request',
      `content is too long: a post may have ${limits.postBodyBytesMax} bytes of Markdown, converted from at most ${limits.importTextCharsMax} characters of HTML.`,
    )
  }
  const converted: string[] = []
  for (const value of content) {
    const html = readString(value, 'html')
    converted.push(html === '' ? source(value) : await rendered.convert(html, 'htmlToMarkdown'))
  }
  return { ...entry, content: converted }
}

/**
 * Converts a `geo:` URI (RFC 5870) to a venue. IndiePass appends `;name=` and `;url=` without encoding them.
 * Coordinates are shown only if the venue has no name and they are not marked as private.
 */
function parseVenue(value: unknown, entry: Properties): unknown {
  const [point = '', ...parameters] = readString(value).split(/;(?=[a-z-]+=)/i, 20)
  const [, latitude, longitude = ''] = /^geo:(-?[\d.]+), ?(-?[\d.]+)/i.exec(point) ?? []
  if (latitude === undefined) return value
  const parameter = (key: string): string =>
    parameters.find((each) => each.startsWith(`${key}=`))?.slice(key.length + 1) ?? ''
  const name = decodeUri(parameter('name'))
  const link = parameter('url')
  const url =
    link === '' ? '' : (normaliseWebUrl(link.includes('/') ? link : decodeUri(link)) ?? '')
  if (name !== '' || url !== '') return { name, url }
  if (!['', 'public'].includes(readString(entry['location-visibility']?.[0]))) return { name: '…' }
  return {
    name: `${latitude}, ${longitude}`,
    url: `https://www.openstreetmap.org/?mlat=${latitude}&mlon=${longitude}`,
  }
}

/** @param entry - after `convertContent`. */
export function joinText(entry: Properties): string {
  const links = Object.entries(signs).flatMap(([property, sign]) =>
    (entry[property] ?? []).map((sent) => {
      const value = property === 'checkin' ? parseVenue(sent, entry) : sent
      const name = readString(value, 'name')
      // A venue may have no page.
      if (name !== '' && readString(value, 'url') === '') return `${sign} ${escapeMarkdown(name)}`
      const url = readUrl(property, value)
      return `${sign} [${escapeMarkdown(name || url.replace(/^https?:\/\//, ''))}](<${url}>)`
    }),
  )
  const media = mediaProperties.flatMap((property) =>
    (entry[property] ?? []).map((value, at) => {
      const url = readUrl(property, value)
      if (property !== 'photo') return `<${property} controls src="${url}"></${property}>`
      // Forms cannot nest objects, so apps send alt texts as a parallel list.
      const alt = readString(value, 'alt') || readString(entry['mp-photo-alt']?.[at])
      return `![${escapeMarkdown(alt)}](<${url}>)`
    }),
  )
  const content = (entry['content'] ?? []).map((value) => readString(value))
  return [...links, ...content, ...media].filter((part) => part !== '').join('\n\n')
}

type Property = readonly [name: string, value: unknown]

function parseLinkLine(paragraph = ''): Property | undefined {
  const [, sign, label = '', url = ''] = linkLine.exec(paragraph) ?? []
  const [property] = Object.entries(signs).find(([, each]) => each === sign) ?? []
  if (property === undefined) return undefined
  const name = unescapeMarkdown(label)
  if (url.endsWith(`//${name}`)) return [property, url]
  const type = property === 'checkin' ? 'h-card' : 'h-cite'
  return [property, { type: [type], properties: { name: [name], url: [url] } }]
}

function parseMediaLine(publicUrl: string, paragraph = ''): Property | undefined {
  const toAbsolute = (url: string): string =>
    url.startsWith('/') ? toAbsoluteUrl(publicUrl, url) : url
  const [, player, source = ''] = playerLine.exec(paragraph) ?? []
  if (player !== undefined) return [player, toAbsolute(source)]
  const [, alt, url = ''] = photoLine.exec(paragraph) ?? []
  if (alt === undefined) return undefined
  return [
    'photo',
    alt === '' ? toAbsolute(url) : { value: toAbsolute(url), alt: unescapeMarkdown(alt) },
  ]
}

/** @param publicUrl - the blog's public URL, which makes media paths absolute. */
export function splitText(body: string, publicUrl: string): Properties {
  const paragraphs = body.split('\n\n')
  const links: Property[] = []
  const files: Property[] = []
  for (let link; (link = parseLinkLine(paragraphs[links.length]));) links.push(link)
  for (let file; (file = parseMediaLine(publicUrl, paragraphs.at(-1))); paragraphs.pop())
    files.push(file)
  const entry: Record<string, unknown[]> = {}
  for (const [name, value] of [...links, ...files.reverse()]) (entry[name] ??= []).push(value)
  const content = paragraphs.slice(links.length).join('\n\n')
  return content === '' ? entry : { ...entry, content: [content] }
}
