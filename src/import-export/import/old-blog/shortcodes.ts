/**
 * Converts WordPress's shortcodes, `[name key="value"]…[/name]`, for captions, galleries, players and code to HTML.
 *
 * Runs in linear time (`replaceEnclosed`). See `plugin-shortcodes.ts` for plugin shortcodes.
 */

import { limits } from '../../../common/limits.ts'
import { trimmedParts } from '../../../common/encoding/text.ts'
import { videoUrlPrefixes } from '../text/links.ts'
import { escapeMinimal, tableHtml, escapeCode } from '../html/escape-html.ts'
import { parseCsv, detectSeparator } from '../text/csv.ts'
import type { OldImage } from './old-post.ts'
import { replaceEnclosed } from '../../../content/syntax/fences.ts'

/** Selects a gallery's images: by id, or else all attachments of `post`, which defaults to the current post. */
export interface GallerySelection {
  readonly ids: readonly string[]
  readonly post?: string | undefined
  readonly without?: readonly string[]
}

export type FindImages = (choice: GallerySelection) => readonly OldImage[]

/**
 * Shortcodes that enclose code. Source: the brushes of SyntaxHighlighter Evolved. CodeColorer puts its options and the
 * language into the name: `[ccnL_php]`.
 */
const codeNames =
  'crayon|codecolorer|cc[ielnstwbIELNSTWB]{0,8}(?:_[a-z\\d]{1,20})?|' +
  'sourcecode|source|code|highlight|php|html|css|js|jscript|javascript|java|python|py|ruby|rb|sql|xml|bash|shell|' +
  'c|cpp|csharp|objc|vb|vbnet|fsharp|delphi|pascal|perl|powershell|scala|groovy|erlang|clojure|haskell|go|swift|r|' +
  'matlab|yaml|diff'
const codeShortcode = new RegExp(`(\\[?)\\[(${codeNames})(\\s[^[\\]]{0,2000})?\\]`, 'g')
const mathShortcode = /(?<!\[)\[(latex|katex|math|tex)(?:\s[^[\]]{0,200})?\]/g
const captionShortcode = /\[((?:wp_)?caption)(\s[^[\]]{0,4000})?\]/g
/** Includes Jetpack's slideshow variants. */
const galleryShortcode =
  /\[(?:gallery|slideshow|gallery-slider|tiled_gallery)(\s[^[\]]{0,8000})?\]/g
const playerShortcode = /\[(audio|video)(\s[^[\]]{0,4000})?\](?:\s{0,99}\[\/\1\])?/g
const embedShortcode =
  /\[embed(?:\s[^[\]]{0,2000})?\]\s{0,99}(https?:\/\/[^\s[\]<]{1,2000})\s{0,99}\[\/embed\]/g
const videoShortcode =
  /\[(?:youtube|vimeo|youtu|tweet|twitter|instagram|soundcloud|dailymotion|tiktok|gist|googlemaps)[ =]{1,9}["']?(https?:\/\/[^\s\]"']{1,2000})["']?[^[\]]{0,2000}\]/g
/** A shortcode that contains only a video id. */
const videoIdShortcode =
  /\[(youtube|vimeo|dailymotion|wpvideo|videopress)\s{1,9}(?:(?:clip_)?id=)?["']?([\w-]{5,20})["']?(?:\s[^[\]]{0,2000})?\]/g
const attributePattern = /(?<![\w-])([\w-]+)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s'"\]]+))/g

/** Converts code shortcodes, before `autop` adds paragraphs. */
export function convertCodeShortcodes(text: string): string {
  const closed = new Set(Array.from(text.matchAll(/\[\/(\w{1,40})\]/g), ([, name]) => name))
  return replaceEnclosed(
    text,
    codeShortcode,
    // `[[code]…[/code]]` is an escaped shortcode. Unclosed names share one terminator that never occurs.
    ([, outer = '', name = '']) =>
      closed.has(name) ? `[/${name}]${outer === '' ? '' : ']'}` : '\u0000',
    (inner, [fullMatch, outer = '', name = '', attributes = '']) => {
      if (outer !== '') return `${fullMatch.slice(1)}${inner}[/${name}]`
      const options = parseAttributes(attributes)
      const language =
        options.get('language') ??
        options.get('lang') ??
        (/^(?:source)?code$|^source$|^highlight$|^crayon$|^codecolorer$|^cc[a-z]*$/i.test(name)
          ? ''
          : name.replace(/^cc[a-z]*_/i, ''))
      // The editor may store special characters literally or as entities.
      const plain = inner
        .replace(/^\n/, '')
        .trimEnd()
        .replace(/&(?!#?\w{1,8};)/g, '&amp;')
        .replace(/</g, '&lt;')
        .replace(/>/g, '&gt;')
        .replace(/\[/g, '&#91;')
      return `\n\n<pre class="language-${language.replace(/[^\w+#-]/g, '')}">${plain}</pre>\n\n`
    },
  )
}

export function shortcodesToHtml(text: string, images: FindImages): string {
  if (!text.includes('[') || text.length > limits.importTextCharsMax) return text
  const withMath = replaceEnclosed(text, mathShortcode, '[/$1]', (tex) => `$$${tex.trim()}$$`)
  return replaceEnclosed(withMath, captionShortcode, '[/$1]', captionHtml)
    .replace(embedShortcode, '\n\n$1\n\n')
    .replace(galleryShortcode, (fullMatch, attributes?: string) => {
      const options = parseAttributes(attributes ?? '')
      // `include` is the older name.
      const selected = images({
        ids: trimmedParts(options.get('ids') ?? options.get('include') ?? '', ','),
        post: options.get('id'),
        without: trimmedParts(options.get('exclude') ?? '', ','),
      })
      return selected.length === 0 ? fullMatch : `\n\n${galleryHtml(selected)}\n\n`
    })
    .replace(playerShortcode, playerHtml)
    .replace(videoShortcode, '\n\n$1\n\n')
    .replace(
      videoIdShortcode,
      (_match, service: string, id: string) =>
        `\n\n${videoUrlPrefixes[service] ?? 'https://videopress.com/v/'}${id}\n\n`,
    )
}

function captionHtml(inner: string, [, , attributes = '']: RegExpExecArray): string {
  const options = parseAttributes(attributes)
  const [, image = '', captionText = ''] =
    /^\s*((?:<a\b[^<>]*>\s*)?<img\b[^<>]*>(?:\s*<\/a>)?)([\s\S]*)$/i.exec(inner) ?? []
  const caption = (options.get('caption') ?? captionText).trim()
  if (image === '') return inner
  return `\n\n<figure>${image}<figcaption>${caption}</figcaption></figure>\n\n`
}

export function galleryHtml(images: readonly OldImage[]): string {
  const figures = images.map(({ caption, ...image }) => {
    const captionText = caption === '' ? '' : `<figcaption>${escapeMinimal(caption)}</figcaption>`
    return `<figure>${imageTag(image)}${captionText}</figure>`
  })
  return `<figure class="gallery">${figures.join('')}</figure>`
}

/** `[audio src="…"]`, `[audio mp3="…"]`, `[audio https://…]`. */
function playerHtml(fullMatch: string, name: string, attributes = ''): string {
  const options = parseAttributes(attributes)
  const sourceAttributes = [
    'src',
    'mp3',
    'm4a',
    'ogg',
    'wav',
    'mp4',
    'm4v',
    'webm',
    'ogv',
    'mov',
    'flv',
  ]
  const source = sourceAttributes
    .map((item) => options.get(item))
    .find((item) => item !== undefined)
  const url = source ?? /\shttps?:\/\/[^\s|"']+/.exec(attributes)?.[0].trim()
  const poster = options.get('poster')
  const settings = [
    'controls',
    ...['loop', 'muted', 'autoplay'].filter((flag) =>
      /^(?:1|on|true|yes)$/i.test(options.get(flag) ?? ''),
    ),
    ...(poster ? [`poster="${escapeMinimal(poster)}"`] : []),
  ]
  return url === undefined
    ? fullMatch
    : `\n\n<${name} src="${escapeMinimal(url)}" ${settings.join(' ')}></${name}>\n\n`
}

export function imageTag({ url, alt }: Pick<OldImage, 'url' | 'alt'>): string {
  return `<img src="${escapeMinimal(url)}" alt="${escapeMinimal(alt)}" />`
}

export function parseAttributes(text: string): ReadonlyMap<string, string> {
  return new Map(
    [...text.matchAll(attributePattern)].map(([, name = '', a, b, c]) => [
      name.toLowerCase(),
      a ?? b ?? c ?? '',
    ]),
  )
}

/*
 * Converts the shortcodes of table plugins:
 *
 *     [table id=3 /]                 TablePress table 3, a separate item in the export
 *     [table]Day,Hours⏎…[/table]     comma-separated cells
 */

/** The key of a table among the shared blocks. */
export const tableKey = (id: string): string => `table ${id}`

const tableShortcode = /\[table\s{1,9}id=["']?([\w-]{1,80})["']?(?:\s[^[\]]{0,2000})?\/?\]/g

export const findTableKeys = (text: string): readonly string[] =>
  Array.from(text.matchAll(tableShortcode), ([, id = '']) => tableKey(id))

/** @param shared - by `tableKey`. */
export function withTables(text: string, shared: ReadonlyMap<string, string>): string {
  if (!/\[(?:easy)?table\b/.test(text)) return text
  const expanded = text.replace(tableShortcode, (tag, id: string) => {
    const table = shared.get(tableKey(id))
    return table === undefined ? tag : `\n\n${table}\n\n`
  })
  return replaceEnclosed(
    expanded,
    /\[((?:easy)?table)(?:\s[^[\]]{0,2000})?\]/g,
    '[/$1]',
    (inner) => {
      const cells = inner.replace(/<br\s*\/?>|<\/?p>/gi, '\n')
      // Tables of other plugins have shortcodes or elements for their rows.
      if (/\[\w|<t[dr]/i.test(cells) || !cells.includes('\n')) return undefined
      return `\n\n${cellsHtml(parseCsv(cells, detectSeparator(cells.trim())), true)}\n\n`
    },
  )
}

/** Cells hold HTML. `#colspan#` and `#rowspan#` belong to the cell before or above. */
export function cellsHtml(rows: readonly (readonly string[])[], hasHead: boolean): string {
  const html = (cell: string): string =>
    /^#(?:col|row)span#$/.test(cell) ? '' : cell.trim().replace(/\n/g, '<br />')
  return tableHtml(
    rows.map((row) => row.map(html)),
    hasHead ? 1 : 0,
  )
}

/* A post with a members-only section becomes a draft, because only the plugin knew which part was public. */

const blocksForMembers = /<!--\s*wp:(?:premium-content\/|jetpack\/paywall|pmpro\/membership)/

const shortcode = /(?<!\[)\[([a-z][\w-]{1,40})(?=[\s\]])/gi

const namesForMembers =
  /member|restrict|private|protect|premium|paid|logged|subscri|paywall|^mepr|^s2if|(?<!show[-_]?)hide/i

export const hasMembersOnlySection = (text: string): boolean =>
  blocksForMembers.test(text) || (text.includes('[/') && hasRestrictingShortcode(text))

function hasRestrictingShortcode(content: string): boolean {
  const html = convertCodeShortcodes(escapeCode(content))
  const names = new Set([...html.matchAll(shortcode)].map(([, name = '']) => name))
  return [...names].some((name) => namesForMembers.test(name) && html.includes(`[/${name}]`))
}
