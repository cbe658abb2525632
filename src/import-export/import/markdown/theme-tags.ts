/**
 * Converts theme-specific template tags, which `template-tags.ts` finds.
 *
 * Hexo's tags, inherited from Octopress, take positional arguments.
 *
 *     {% asset_img big a.png 300 200 A map %}                ──▶  ![A map](a.png)
 *     {% codeblock Sum lang:js https://a.example Source %}   ──▶  *Sum* [Source](https://a.example), and the code
 *     {% blockquote Ann Bee, Letters %} … {% endblockquote %} ──▶  > …, with its source
 *     {% post_link hello 'Read it' %}                        ──▶  [Read it](hello.md): `file-links.ts` finds the post
 *
 * Source: hexo.io/docs/tag-plugins, octopress.org/docs/blogging/plugins.
 */

import { markdownLink, videoUrlPrefixes } from '../text/links.ts'
import { figureMarkdown } from '../html/figure-markdown.ts'
import { captionedImage } from '../html/html-tree.ts'
import { isAlertName } from './callouts.ts'
import { replaceMatches } from '../../../content/syntax/fences.ts'

const imageExtension = /\.(?:png|jpe?g|gif|webp|avif|svg|bmp|ico|tiff?)(?:[?#]\S*)?$/i

/** @returns undefined if this is not a Hexo tag. */
export function convertHexoTag(name: string, rest: string): string | undefined {
  // Hexo tags have no named arguments.
  if (/^[\w-]+\s?=/.test(rest)) return undefined
  const args = splitArguments(rest)
  const [first = '', ...others] = args
  switch (name) {
    case 'asset_img':
    case 'img':
      return image(args)
    case 'link': {
      // Jekyll has a tag of this name for files.
      const plain = args.map((word) => word.replace(/,$/, ''))
      const at = plain.findIndex((word) => /^https?:\/\/|^\//.test(word))
      return at < 1 ? undefined : markdownLink(plain.slice(0, at).join(' '), plain[at] ?? '')
    }
    case 'btn':
    case 'button': {
      const [url = '', rendered = ''] = rest
        .split(',')
        .map((item) => item.replace(/["']/g, '').trim())
      return /^\S+$/.test(url) && rendered !== '' ? markdownLink(rendered, url) : undefined
    }
    case 'label':
      return /^(?:\w+ ?)?@(.+)$/.exec(rest)?.[1] ?? (args.slice(0, -1).join(' ') || first)
    case 'hideInline':
      return rest.split(',')[0]
    case 'checkbox':
    case 'cb':
      return rest.replace(/^[\w ]*checked, *|, *(?:true|false)\b.*$/g, '')
    case 'kbd':
    case 'u':
    case 'del':
      return first === '' ? undefined : `<${name}>${args.join(' ')}</${name}>`
    case 'emp':
    case 'wavy':
    case 'psw':
    case 'quot':
      return rest || undefined
    case 'jsfiddle':
      return /^[\w/]+$/.test(first) ? `<https://jsfiddle.net/${first}/>` : undefined
    case 'iframe':
    case 'pdf':
      return /^https?:/.test(first) ? `<${first}>` : first && markdownLink(first, first)
    case 'asset_path':
      return first || undefined
    case 'asset_link':
      return first === '' ? undefined : markdownLink(others.join(' ') || first, first)
    case 'post_path':
      return first === '' ? undefined : `${first}.md`
    case 'post_link': {
      const rendered = others.filter(
        (word, at) => at < others.length - 1 || !/^(?:true|false)$/.test(word),
      )
      // Without a label, `file-links.ts` inserts the post's title.
      return first === ''
        ? undefined
        : `[${rendered.join(' ')}](${first.replaceAll(' ', '%20')}.md)`
    }
    default:
      return undefined
  }
}

/** Arguments: classes, file, size, title. */
function image(args: readonly string[]): string | undefined {
  const named = args.findIndex((word) => imageExtension.test(word))
  const at = named < 0 ? args.findIndex((word) => word.includes('/')) : named
  const source = args[at]
  if (source === undefined) return undefined
  const title = args.slice(at + 1)
  while (/^\d+(?:px|%|em|auto)?$|^auto$/.test(title[0] ?? '')) title.shift()
  return `!${markdownLink(title.join(' '), source)}`
}

/** Splits `a "b c" 'd "e" "f"'`; the last form is Octopress's title with alternative text. */
function splitArguments(rest: string): readonly string[] {
  const args = argumentValues(rest, /"([^"]*)"|'([^']*)'|(\S+)/g)
  return args.map((word) => /^"?([^"]*?)"?\s+"[^"]*"$/.exec(word)?.[1] ?? word)
}

/** @param pattern - has a group for each way of quoting. */
export const argumentValues = (rest: string, pattern: RegExp): readonly string[] =>
  Array.from(rest.matchAll(pattern), ([, double, single, plain]) => double ?? single ?? plain ?? '')

/** Reads the caption and language of a code block. */
export function parseCodeHeader(rest: string): {
  readonly caption: string
  readonly language: string
} {
  const options =
    /\b(?:lang|line_number|line_threshold|highlight|first_line|mark|wrap|start|linenos|range|title):\S*/g
  const language = /\blang:([\w+#.-]{1,40})/.exec(rest)?.[1] ?? ''
  const [, title = '', url, linked = ''] =
    /^(\S.*?)(?:\s(https?:\/\/\S+|\/\S+)(\s.*)?)?$/.exec(
      rest.replace(options, ' ').replace(/\s+/g, ' ').trim(),
    ) ?? []
  const link = url === undefined ? '' : `[${linked.trim() || 'link'}](<${url}>)`
  const rendered = [title === '' ? '' : `*${title}*`, link].filter((part) => part !== '')
  return { caption: rendered.join(' '), language }
}

export function quotation(name: string, rest: string, content: string): string {
  const text = content.trim()
  const [, who = '', url, titled = ''] =
    /^(.*?)(?:\s*(https?:\/\/\S+)((?:\s+[^]*)?))?$/.exec(rest.trim()) ?? []
  const [author = '', ...source] = who.split(',').map((part) => part.trim())
  const isQuoted = /^(?:block)?quote$/.test(name)
  const linked = url === undefined ? '' : `[${titled.trim() || url}](<${url}>)`
  const parts = [author && `**${author}**`, source.join(', '), linked].filter((part) => part !== '')
  const quote = isQuoted && parts.length > 0 ? `${text}\n\n— ${parts.join(', ')}` : text
  return `\n${quote.replace(/^/gm, '> ').replace(/(?<! ) +$/gm, '')}\n`
}

/*
 * Converts callout and collapsible tags to the `:::` syntax that `callouts.ts` reads.
 *
 *     {% note warning %}                       Hexo: NexT, Butterfly, Fluid     ──▶  ::: warning
 *     {{< admonition tip "Mind the gap" >}}    Hugo: LoveIt, Blowfish, Book     ──▶  ::: tip Mind the gap
 *     {% fold info @The answer %}                                               ──▶  ::: details The answer
 */

const calloutNames =
  /^(?:note|notice|admonition|callout|alert|hint|tip|info|warning|danger|important)$/i
const collapsibleNames = /^(?:details|fold|folding|expand|collapse|spoiler|hidetoggle)$/i
const named = /\b(type|level|title|summary|text)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"']+))/g

/** @returns undefined if the tag is not a callout. */
export function calloutOpening(name: string, rest: string): string | undefined {
  const isFold = collapsibleNames.test(name)
  if (!isFold && !calloutNames.test(name)) return undefined
  const options = new Map(
    Array.from(rest.matchAll(named), (found) => [found[1], found[2] ?? found[3] ?? found[4]]),
  )
  const others = rest.replace(named, '').trim()
  const [first = ''] = others.replace(/["']/g, '').split(/\s+/, 1)
  const title = options.get('title') ?? options.get('summary') ?? options.get('text')
  if (isFold) return `::: details ${title ?? foldTitle(others)}`.trimEnd()
  const kind = [options.get('type'), options.get('level'), first, name]
    .map((item) => (item ?? '').toLowerCase())
    .find(isAlertName)
  const quoted = argumentValues(others, /"([^"]+)"|'([^']+)'/g).find(
    (item) => !isAlertName(item.toLowerCase()) && !/^fa\w? /.test(item),
  )
  return `::: ${kind ?? 'note'} ${title ?? quoted ?? ''}`.trimEnd()
}

const styleKeywords = /^(?:\s*(?:open|blue|cyan|green|yellow|red|orange|purple|gray)\b)+$/i

/** `info @The answer`, `"The answer"`, `The answer,blue,white`, `blue open, The answer`. */
function foldTitle(args: string): string {
  const [, quoted] = /^["']([^"']+)["']/.exec(args) ?? []
  const [, afterAt] = /@\s*(.*)$/.exec(args) ?? []
  const parts = args.split(',').map((part) => part.trim())
  return quoted ?? afterAt ?? parts.find((part) => !styleKeywords.test(part)) ?? ''
}

/*
 * Converts Jekyll theme includes whose output can be inferred from their name and arguments.
 *
 *     {% include youtube.html id="x" %}                  ──▶  a link to the video
 *     {% include video id="x" provider="vimeo" %}        ──▶  the same
 *     {% include tip.html content="Bring salt." %}       ──▶  Bring salt.
 */

/**
 * @param file - such as `alerts/tip.html`.
 * @returns undefined for an unknown include.
 */
export function convertInclude(
  file: string,
  named: ReadonlyMap<string, string>,
): string | undefined {
  const name = file.toLowerCase().replace(/^.*\/|\.\w+$/g, '')
  const [service = ''] = /^(?:youtube|vimeo)/.exec(named.get('provider') ?? name) ?? []
  const urlPrefix = videoUrlPrefixes[service]
  const id = named.get('id') ?? ''
  if (urlPrefix !== undefined && /^[\w-]{1,40}$/.test(id)) return `<${urlPrefix}${id}>`
  const parts = ['content', 'text', 'url', 'message'].map((key) => named.get(key) ?? '')
  const url = parts.find((item) => /^https?:\/\/[^\s<>]+$/.test(item))
  if (url !== undefined && (urlPrefix !== undefined || name === 'video')) return `<${url}>`
  return isAlertName(name) ? parts.find((item) => item !== '') : undefined
}

/*
 * Converts WordPress shortcodes left over from an earlier migration:
 *
 *     [caption width="250"]![](oven.png) The oven[/caption]  ──▶  ![](oven.png "The oven")
 *     [youtube 3IcwG0jUFxU]                                  ──▶  https://www.youtube.com/watch?v=3IcwG0jUFxU
 */

/** `[youtube ID]`, `[youtube=https://…v=ID&w=640]`, `[youtube]https://…[/youtube]` */
const youtubeShortcode =
  /^[ \t]*\[youtube[ =\]]"?(?:https?:\/\/[^\s[\]]{0,200}?(?:[?&;]v=|\/v\/|\.be\/|\/embed\/))?([\w-]{11})(?![\w-])[^[\]\n]{0,200}(?:\]|\[\/youtube\])[ \t]*$/gm
const captionShortcode = /\[caption\s([^[\]]{1,4000})\]|\[\/caption\]/g
/** A shortcode on its own line, with an optionally linked image in Markdown or HTML. */
const captionLine =
  /^\[caption\s([^[\]]{1,4000})\]\s?(?:\[?!\[([^[\]]*)\]\(([^\s()]+)\)(?:\]\(([^\s()]+)\))?|((?:<a\s[^<>]*>)?<img\s[^<>]*>(?:<\/a>)?))(.{0,1000}?)\[\/caption\][ \t]*$/gm

const readCaptionAttribute = (attributes: string): string | undefined =>
  /\bcaption="([^"]*)"/.exec(attributes)?.[1]

function convertCaptionLine([
  ,
  attributes = '',
  alt = '',
  source = '',
  link,
  html,
  text = '',
]: readonly (string | undefined)[]): string | undefined {
  if (text.includes('[/caption]')) return undefined
  const caption = `${readCaptionAttribute(attributes) ?? ''} ${text}`
  return `\n${html ? captionedImage(html, caption) : figureMarkdown({ source, alt, caption, link })}\n`
}

export function convertLeftoverShortcodes(text: string, isHtml: boolean): string {
  if (!/\[(?:youtube|\/caption)/.test(text)) return text
  const withVideos = replaceMatches(text, youtubeShortcode, ([, id]) => {
    const url = `https://www.youtube.com/watch?v=${id}`
    return isHtml ? `<p>${url}</p>` : url
  })
  if (!withVideos.includes('[/caption]')) return withVideos
  let caption: string | undefined
  const withFigures = replaceMatches(withVideos, captionLine, convertCaptionLine)
  return replaceMatches(withFigures, captionShortcode, ([, attributes]) => {
    if (attributes === undefined) {
      const rendered = caption
      caption = undefined
      return rendered
    }
    const captionAttribute = readCaptionAttribute(attributes)
    caption = captionAttribute === undefined ? '' : ` ${captionAttribute}`
    return ''
  })
}
