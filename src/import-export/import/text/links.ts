/**
 * Finds the destinations of links, images, definitions and HTML tags in a Markdown text, outside code and
 * formulas, in linear time. Long `data:` URIs have already been extracted (`InlineFiles`).
 */

import { escapeLabel } from '../../../content/syntax/escape-markdown.ts'
import { contentTypeFromName } from '../../../../buckets/media/file-types.ts'
import { replaceMatches, applyEdits } from '../../../content/syntax/fences.ts'
import { isInside } from '../../../content/syntax/markdown-code.ts'
import { codeKinds, literalRanges, mathKinds } from './literals.ts'

export interface Destination {
  /** Offsets of the destination itself, without `<>` or quotes around it. */
  readonly start: number
  readonly end: number
  readonly target: string
}

const inlineLink =
  /\]\([ \t]*(?:<([^<>\n]+)>|((?:[^\s()<>\\]|\\.)+(?:\([^\s()]*\)[^\s()<>]*)*))(?=[\s)])/g
/** Not a footnote, and followed by at most a title or attributes. */
const definition =
  /^ {0,3}\[(?!\^)[^\]\n]{1,200}\]:[ \t]*(?:\n[ \t]*)?(?:<([^<>\n]+)>|([^\s<>]+))(?=[ \t]*$|[ \t]+["'({])/gm
const htmlTag = /<(?:img|source|video|audio|a|embed|iframe)\b[^<>]{0,4000}?\b(?:src|href)\s*=\s*/gi
const videoPoster = /<video\b[^<>]{0,4000}?\sposter\s*=\s*/gi

/** All destinations, in order, none overlapping. */
export function findDestinations(text: string): readonly Destination[] {
  const destinations: Destination[] = []
  const add = (start: number, target: string): void => {
    destinations.push({ start, end: start + target.length, target })
  }
  for (const pattern of [inlineLink, definition]) {
    for (const match of text.matchAll(pattern)) {
      const target = match[1] ?? match[2] ?? ''
      const bracket = match[1] === undefined ? 0 : 1
      add(match.index + match[0].length - target.length - bracket, target)
    }
  }
  for (const match of [...text.matchAll(htmlTag), ...text.matchAll(videoPoster)]) {
    const start = match.index + match[0].length
    const quote = text[start]
    if (quote !== '"' && quote !== "'") continue
    const end = text.indexOf(quote, start + 1)
    if (end > start + 1) add(start + 1, text.slice(start + 1, end))
  }
  if (destinations.length === 0) return []
  destinations.sort((a, b) => a.start - b.start)
  // A link within `<pre>` is still a link.
  const code = literalRanges(text, [...codeKinds, ...mathKinds])
  let reached = 0
  return destinations.filter(({ start, end }) => {
    if (start < reached || isInside(code, start)) return false
    reached = end
    return true
  })
}

/**
 * Replaces destinations.
 * @param newTarget - returns undefined to keep one.
 */
export function replaceDestinations(
  text: string,
  newTarget: (target: string) => string | undefined,
): string {
  return applyEdits(
    text,
    findDestinations(text).map(({ start, end, target }) => [start, end, newTarget(target)]),
  )
}

/** The fragment of a link to a PDF, such as `#page=2`, or an empty string. */
export const extractPdfFragment = (target: string): string =>
  /\.pdf(?:\?[^#]{0,200})?(#[\w=&,.%-]+)$/i.exec(target)?.[1] ?? ''

/** Returns the distinct destinations. */
export const findLinkTargets = (text: string): ReadonlySet<string> =>
  new Set(findDestinations(text).map(({ target }) => target))

/**
 * Builds an escaped Markdown link. Prefix it with `!` for an image.
 * @param title - an image's caption.
 */
export function markdownLink(label: string, target: string, title = ''): string {
  const titled = title === '' ? '' : ` "${title.replace(/\s+/g, ' ').replace(/["\\]/g, '\\$&')}"`
  return `[${escapeLabel(label)}](<${target.replace(/[<>\n]/g, '')}>${titled})`
}

/** The URL prefix to which each service appends a video id. */
export const videoUrlPrefixes: Readonly<Record<string, string>> = {
  youtube: 'https://www.youtube.com/watch?v=',
  vimeo: 'https://vimeo.com/',
  dailymotion: 'https://www.dailymotion.com/video/',
}

/** Returns a `<video>` or `<audio>` element, or undefined for other file types. */
export function playerTag(url: string): string | undefined {
  const [, element] = /^(video|audio)\//.exec(contentTypeFromName(url) ?? '') ?? []
  return element && `<${element} src="${url.replace(/"/g, '%22')}" controls></${element}>`
}

/** A GitHub Gist embed. Scripts in posts never run, so it becomes a link. */
const gistScript =
  /<script\b[^<>]{0,200}\bsrc=["']?((?:https?:)?\/\/gist\.github\.com\/[\w/-]{1,200})[^<>]{0,500}>\s{0,99}<\/script>/gi

export function convertGists(text: string): string {
  return replaceMatches(text, gistScript, ([, url = '']) => {
    const href = url.replace(/^(?:https?:)?/, 'https:')
    return `<a href="${href}">${href}</a>`
  })
}

export const isImagePath = (url: string): boolean =>
  contentTypeFromName(url)?.startsWith('image/') === true
