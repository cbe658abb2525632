/**
 * Shows a lazy-loaded image once, although the script that would load it never runs. The result is not safe yet.
 *
 *     <img src="blank.gif" data-src="a.png"><noscript><img src="a.png"></noscript>  ──▶  <img src="a.png">
 *     <noscript><img src="a.png"></noscript>                                        ──▶  <img src="a.png">
 */

import { escapeHtml } from '../../common/encoding/text.ts'
import { applyEdits, replaceEnclosed, toEdit } from './fences.ts'
import { isHiddenElement, looseTagSource, parseAttributes, type Attributes } from './hidden-html.ts'

const anyTag = new RegExp(looseTagSource, 'gi')
const mediaName = /^(?:img|iframe|video|audio|source|embed)$/i
const fallbackStart = /^\s*<noscript\b[^<>]*>\s*<img\s/i
const tagCharsMax = 400
const noscriptTag = new RegExp(`<noscript\\b([^<>]{0,${tagCharsMax}})>`, 'gi')

interface Media {
  readonly tag: RegExpExecArray
  readonly isImage: boolean
  readonly attributes: Attributes
}

function listMedia(html: string): readonly Media[] {
  return [...html.matchAll(anyTag)].flatMap((tag) => {
    const [, slash, name = '', text = ''] = tag
    if (slash !== '' || !mediaName.test(name)) return []
    const attributes = parseAttributes(text)
    return isHiddenElement(name, attributes)
      ? []
      : { tag, isImage: name.toLowerCase() === 'img', attributes }
  })
}

const isPlaceholder = (url = ''): boolean => /^(?:data:|$)/.test(url)
const isPixel = ({ width = '', height = '' }: Attributes): boolean =>
  [width, height].some((size) => /^[01]$/.test(size))

/** Leaves out tracking pixels. */
const listFallbacks = (content: string): readonly Media[] =>
  listMedia(content).filter(({ attributes }) => attributes['src'] && !isPixel(attributes))

/** The image tags in the content of a `<noscript>`. */
export const keepImages = (content: string): string =>
  listFallbacks(content)
    .map(({ isImage, tag }) => (isImage ? tag[0] : ''))
    .join('')

const readLazySource = (image: Attributes): string | undefined =>
  image['data-src'] ?? image['data-lazy-src']

/** The URL of an image that may have only a placeholder in `src`. */
export const readImageSource = (image: Attributes): string =>
  (isPlaceholder(image['src']) ? readLazySource(image) : undefined) ?? image['src'] ?? ''

/** Whatever a script may load, the most likely URL first. */
function listUrls(attributes: Attributes): readonly string[] {
  const others = Object.entries(attributes)
    .filter(([name]) => /^(?:data-|srcset$)/.test(name))
    .flatMap(([, value]) => value.split(/\s+/).map((url) => url.replace(/,$/, '')))
  return [readLazySource(attributes) ?? '', attributes['src'] ?? '', ...others].filter(Boolean)
}

/** `https://a.example/sea-300x200.jpg?w=9` → `sea.jpg`, so that different sizes of an image compare equal. */
function toFileName(url = ''): string {
  const [path = ''] = url.split(/[?#]/, 1)
  return path.slice(path.lastIndexOf('/') + 1).replace(/-\d+x\d+(?=\.\w+$)/, '') || url
}

/**
 * @param fallbacks - by file name.
 * @returns the tag that replaces an image which a fallback stands in for, or undefined to keep it.
 */
function loadImage(
  { tag, attributes }: Media,
  fallbacks: ReadonlyMap<string, Attributes>,
): string | undefined {
  const src = listUrls(attributes).find((url) => fallbacks.has(toFileName(url)))
  if (src === undefined) {
    const end = tag.index + tag[0].length
    const hasFallback = fallbackStart.test(tag.input.slice(end, end + tagCharsMax))
    return hasFallback && isPlaceholder(readImageSource(attributes)) ? '' : undefined
  }
  if (src === attributes['src'] && attributes['srcset']?.startsWith('data:') !== true)
    return undefined
  const alt = attributes['alt'] || (fallbacks.get(toFileName(src))?.['alt'] ?? '')
  const ofPlaceholder = isPixel(attributes) ? /^(?:srcset|width|height)$/ : /^srcset$/
  const loaded = Object.entries({ ...attributes, src, alt })
    .filter(([name]) => !ofPlaceholder.test(name))
    .map(([name, value]) => ` ${name}="${escapeHtml(value)}"`)
  return `<img${loaded.join('')}>`
}

/**
 * Unwraps each `<noscript>` that shows further media, and drops the others.
 *
 * @param isWanted - whether to unwrap this content although it shows none.
 */
export function unwrapNoscript(html: string, isWanted?: (content: string) => boolean): string {
  if (!/<noscript/i.test(html)) return html
  const replaceAll = (text: string, replace: (content: string) => string): string =>
    replaceEnclosed(text, noscriptTag, '</noscript>', (content, [, attributes = '']) =>
      isHiddenElement('noscript', parseAttributes(attributes)) ? '' : replace(content),
    )
  const fallbacks = new Map<string, Attributes>()
  const outside = replaceAll(html, (content) => {
    for (const { attributes } of listFallbacks(content))
      fallbacks.set(toFileName(attributes['src']), attributes)
    return ''
  })
  const shown = new Set(
    listMedia(outside).flatMap(({ attributes }) => listUrls(attributes).map(toFileName)),
  )
  const isNew = ({ attributes }: Media): boolean => !shown.has(toFileName(attributes['src']))
  const edits = listMedia(html)
    .filter(({ isImage }) => isImage)
    .map((image) => toEdit(image.tag, loadImage(image, fallbacks)))
  return replaceAll(applyEdits(html, edits), (content) => {
    const media = listFallbacks(content)
    if (!media.some(isNew)) return isWanted?.(content) === true ? content : ''
    const repeated = media.filter((each) => each.isImage && !isNew(each))
    return applyEdits(
      content,
      repeated.map(({ tag }) => toEdit(tag, '')),
    )
  })
}
