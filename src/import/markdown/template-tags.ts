/**
 * Converts template tags within Markdown: shortcodes of Hugo and Zola, Liquid of Jekyll and Eleventy.
 *
 *     {{< figure src="a.png" caption="A map" >}}   ──▶  ![A map](a.png)
 *     {% highlight ruby %} … {% endhighlight %}    ──▶  ```ruby … ```
 *     [b]({{< ref "b.md" >}})  [b]({% post_url b %}) ──▶  [b](b.md): `file-links.ts` finds the post
 *     {{ youtube(id="x") }}                        ──▶  a link to the film
 *     {% image "a.png", "A map" %}                 ──▶  ![A map](a.png)
 *     {{< chart 5 >}}                              ──▶  <!-- {{< chart 5 >}} -->, and a note
 *
 * Linear in the length of the text. Tags within code stay.
 *
 * Not here: tags of Hexo and of themes (`theme-tags.ts`).
 *
 * Source: gohugo.io/content-management/shortcodes, jekyllrb.com/docs/liquid/tags,
 * getzola.org/documentation/content/shortcodes.
 */

import type { Note } from '../text/notes.ts'
import { fencedRanges, isInside, codeRanges } from '../text/fences.ts'
import { codeBlock } from '../html/escape-markdown.ts'
import { markdownLink, playerTag, filmPlaces, isPicture } from '../text/links.ts'
import {
  boxLine,
  codeHead,
  hexoWords,
  quotation,
  shownByInclude,
  argumentValues,
} from './theme-tags.ts'
import { isTable, type HeadTable, type HeadValue } from '../front-matter/head-values.ts'

interface Tag {
  readonly start: number
  readonly end: number
  readonly name: string
  /** Its arguments. */
  readonly rest: string
  readonly isInCode: boolean
  /** A Liquid tag, which may open a block of code or a quotation. */
  readonly canBeBlock: boolean
}

/** The tags of Hugo, Liquid and its relatives, and values. */
export const anyTag: RegExp =
  /(?<!\{)\{\{[<%](?!\/\*)((?:(?!\{\{[<%])[^]){1,2000}?)[>%]\}\}|\{%([^{}%]{1,1000})%\}|\{\{([^{}]{1,1000})\}\}/g
// Such a tag is shown, not run: `{{</* youtube x */>}}` in Hugo, `{{/* youtube(id="x") */}}` in Zola, `{{{< youtube x >}}}`
// in Quarto.
const shownTag =
  /(\{\{[<%]|\{%|\{\{(?=\/\*\s*\w+\())\/\*\s*((?:(?!\/\*)[^]){1,2000}?)\s*\*\/([<>%]?\}\}|%\})/g

/** Control structures: whether their content was shown is not known. */
const control =
  /^(?:if|ifchanged|unless|case|for|tablerow|capture|cycle|else|elsif|when|macro|set|block)$/
const codeTags = /^(?:highlight|codeblock|code|raw|plantuml|mermaid)$/
const quotes = /^(?:blockquote|quote|pullquote|centerquote|cq)$/
const openMax = 32

/** An open quotation, with its converted content so far. */
interface Open {
  readonly tag: Tag
  readonly parts: string[]
}

export interface TemplateOptions {
  /** Liquid also processes tags within code, so `{% raw %}` in it was never visible. */
  readonly isLiquid?: boolean
  /** The site's program processes `{% … %}`, so that readers never saw it; else it may be words. */
  readonly hasTags?: boolean
  /** Boxes become lines that `note-boxes.ts` reads; otherwise only their words stay. */
  readonly hasBoxes?: boolean
  /** The front matter and the site's configuration, for `{{ page.title }}` of Liquid and `{{< param title >}}` of Hugo. */
  readonly values?: { readonly page: HeadTable; readonly site: HeadTable }
}

/** What the conversion of one tag needs to know of the others. */
interface Conversion extends TemplateOptions {
  readonly text: string
  /** Receives the tags that only their program can show. */
  readonly notes: Note[]
  /** Names with a closing tag somewhere in the text. */
  readonly closed: ReadonlySet<string>
  /** Boxes and buttons that are open, with what ends them. */
  readonly boxes: { readonly name: string; readonly end: string }[]
}

/** `/quote` and `endquote` close `quote`. */
const closing = /^(?:\/|end)(?=.)/

/** @param notes - receives the tags that only their program can show. */
export function withoutTemplateTags(
  text: string,
  notes: Note[],
  options: TemplateOptions = {},
): string {
  if (!/\{[{%]/.test(text)) return text
  return withoutTags(text, notes, options)
    .replace(tab, (_, title = '') => (title === '' ? '' : `**${title}**\n`))
    .replace(shownTag, '$1 $2 $3')
    .replace(/\{(\{\{<[^{}\n]{1,500}>\}\})\}/g, '$1')
}

/** Hexo's themes name a tab or a day in a comment. */
const tab = /^[ \t]*<!-- (?:end(?:tab|timeline)|(?:tab|timeline)\b *([^\n@]*?)(?:@[^\n]*?)?) *-->/gm

function withoutTags(text: string, notes: Note[], options: TemplateOptions): string {
  const tags = tagsOf(text)
  const closingNames = tags.map(({ name }) => name).filter((name) => closing.test(name))
  const closed = new Set(closingNames.map((name) => name.replace(closing, '')))
  const conversion: Conversion = { ...options, text, notes, closed, boxes: [] }
  const whole: string[] = []
  const open: Open[] = []
  const parts = (): string[] => open.at(-1)?.parts ?? whole
  let at = 0
  /** Writes the text up to here, and `words` in the place of what is between. */
  const replace = (start: number, end: number, words: string): void => {
    parts().push(text.slice(at, start), words)
    at = end
  }
  let code: Tag | undefined
  for (const tag of tags) {
    const { name, start, end } = tag
    const quoted = open.at(-1)
    if (code !== undefined) {
      // The code may contain a fence: the closing tag counts within it as well.
      if (name === code.name || name.replace(closing, '') !== code.name) continue
      const isRaw = code.name === 'raw'
      replace(code.start, end, isRaw ? text.slice(code.end, start) : fenced(code, text, tag))
      code = undefined
    } else if (tag.isInCode && !(options.isLiquid === true && name === 'raw')) {
      continue
    } else if (codeTags.test(name) && tag.canBeBlock) {
      code = tag
    } else if (quotes.test(name) && tag.canBeBlock && open.length < openMax) {
      replace(start, end, '')
      open.push({ tag, parts: [] })
    } else if (quoted !== undefined && name === `end${quoted.tag.name}`) {
      replace(start, end, '')
      open.pop()
      const { name: kind, rest } = quoted.tag
      // Zola names its arguments.
      const author = rest.startsWith('(')
        ? namedIn(rest, 'author', 'by', 'source', 'cite').join(', ')
        : rest
      parts().push(quotation(kind, author, quoted.parts.join('')))
    } else {
      const shown = replacementOf(tag, conversion)
      if (shown !== undefined) replace(start, end, shown)
    }
  }
  parts().push(text.slice(at))
  // Quotations without an end stay as written.
  for (let last = open.pop(); last !== undefined; last = open.pop()) {
    parts().push(text.slice(last.tag.start, last.tag.end), ...last.parts)
  }
  return whole.join('')
}

/** What stands in the place of a tag; undefined: it stays as written. */
function replacementOf(tag: Tag, conversion: Conversion): string | undefined {
  const { text, notes, closed, isLiquid = false, hasTags = isLiquid, hasBoxes = false } = conversion
  const { name, start } = tag
  const box = hasBoxes ? boxOf(tag, conversion) : undefined
  if (box !== undefined) return box
  const words = knownTagText({ ...tag, canBeBlock: tag.canBeBlock && closed.has(name) })
  // Its caption stands between it and its end.
  if (words?.startsWith('![') === true && closed.has(name)) return `${words}\n\n`
  if (words !== undefined) return hasCaption.test(words) ? onOwnLines(tag, words, text) : words
  if (name === '') {
    const variable = isLiquid ? variableIn(tag.rest, conversion) : undefined
    if (variable === undefined || variable.value !== undefined) return variable?.value
    notes.push({
      kind: 'values that only another program knows, left out',
      text: variable.name.slice(0, 60),
    })
    return ''
  }
  const key = name === 'param' ? tag.rest.replace(/["']/g, '') : ''
  const param = variableIn(key, conversion)?.value
  if (param !== undefined) return param
  const title = titleOfBox(tag, closed)
  if (title !== undefined) {
    noteOnce(tag, 'boxes of another program around words', ': the words in it stay', notes)
    return title
  }
  noteOnce(tag, 'tags that only another program can show', '', notes)
  const isShortcode = text.startsWith('{{<', start) || text.startsWith('{{%', start)
  if (!hasTags && !isShortcode) return undefined
  return apart(text, tag, sentencesIn(tag)) || hidden(text, tag, isLiquid)
}

/** Reads `site.author.email` or `page.title | escape`. Without a `value`, only the other program knows it. */
function variableIn(
  inner: string,
  { values }: Conversion,
): { name: string; value?: string } | undefined {
  const [, name] = /^([a-z_][\w-]*(?:\.[\w-]+)*)\s*(?:\|[^"']*)?$/i.exec(inner.trim()) ?? []
  if (name === undefined || values === undefined) return undefined
  const parts = name.toLowerCase().split('.')
  let value: HeadValue | undefined = parts[0] === 'site' ? values.site : values.page
  for (const part of /^(?:site|page)$/.test(parts[0] ?? '') ? parts.slice(1) : parts) {
    value = isTable(value) ? value.get(part) : undefined
  }
  return typeof value === 'string' ? { name, value } : { name }
}

/** The title of an unknown block around text; undefined: the tag opens no block. */
function titleOfBox({ name, rest }: Tag, closed: ReadonlySet<string>): string | undefined {
  const plain = name.replace(closing, '')
  if (!closed.has(plain) || control.test(plain)) return undefined
  if (name !== plain) return ''
  const [stated] = namedIn(rest, 'title', 'summary', 'name', 'header', 'label', 'tabname')
  const title =
    stated ?? (/^(?:tab(?:item)?|timeline)$/i.test(name) ? argumentsOf(rest).first : '') ?? ''
  return title === '' ? (unnamedPicture(rest) ?? '') : `**${title}**\n\n`
}

/** What begins or ends a box, or a button around its words. */
function boxOf(
  { name, rest, start, end }: Tag,
  { text, closed, boxes: open }: Conversion,
): string | undefined {
  const plain = name.replace(closing, '')
  const isBegin = name === plain && closed.has(name)
  const [address] =
    isBegin && /^(?:button|btn)$/.test(name) ? namedIn(rest, 'href', 'url', 'link', 'relref') : []
  if (address !== undefined) {
    open.push({ name, end: `](<${address.replace(/[<>\n]/g, '')}>)` })
    return '['
  }
  const line = isBegin ? boxLine(name, rest) : undefined
  if (line !== undefined) open.push({ name, end: ':::' })
  else if (name === plain || open.at(-1)?.name !== plain) return undefined
  const shown = line ?? open.pop()?.end ?? ''
  if (!shown.startsWith(':::')) return shown
  const isBegun = /(?:^|\n)[ \t]*$/.test(text.slice(Math.max(0, start - 100), start))
  const isEnded = /^[ \t]*(?:\n|$)/.test(text.slice(end, end + 100))
  return `${isBegun ? '' : '\n'}${shown}${isEnded ? '' : '\n'}`
}

function tagsOf(text: string): readonly Tag[] {
  const fences = fencedRanges(text)
  const code = codeRanges(text)
  /** Zola's open blocks: `{% end %}` closes the last one. */
  const open: string[] = []
  return [...text.matchAll(anyTag)].map((found) => {
    const [whole, short, liquid, output] = found
    const inner = (short ?? liquid ?? output ?? '')
      .replace(/^-|[-/]$/g, '')
      .trim()
      .replace(/^\/\s+/, '/')
    const named = /^(\/?[\w.-]+)/.exec(inner)?.[1] ?? ''
    // `{{ … }}` is text unless it calls something known.
    const stated = output === undefined ? named : outputName(inner, named)
    const isEnd = liquid !== undefined && stated === 'end'
    const name = isEnd
      ? `end${(isInside(code, found.index) ? undefined : open.pop()) ?? ''}`
      : stated
    const isBlock = /^(?:\/|end)?(?:highlight|codeblock)$/.test(name)
    const isInCode = isInside(isBlock ? fences : code, found.index)
    const rest = output === undefined ? inner.slice(named.length).trim() : inner
    const canBeBlock = liquid !== undefined || /^(?:highlight|mermaid|plantuml)$/.test(name)
    if (liquid !== undefined && isCall.test(inner) && !isInside(code, found.index)) open.push(name)
    return { start: found.index, end: found.index + whole.length, name, rest, isInCode, canBeBlock }
  })
}

/** Zola's syntax. */
const isCall = /^\w+\s*\([^]*\)$/
const isCallWithNames = /^\w+\s*\(\s*(?:\w+\s*=[^]*)?\)$/

function outputName(inner: string, named: string): string {
  if (isCallWithNames.test(inner)) return named
  if (/^(["'])[^"']*\1\s*\|\s*(?:relative_url|absolute_url|url)$/.test(inner)) return 'address'
  return /^site\.(?:base)?url$/.test(named) || /^(?:youtube|vimeo)\s*\(/.test(inner) ? named : ''
}

/** @returns undefined for an unknown tag. */
function knownTagText({ name, rest, canBeBlock }: Tag): string | undefined {
  const card = addressOfCard(name, rest)
  if (card !== undefined) return `<${card}>`
  const hexo = hexoWords(name, rest)
  if (hexo !== undefined) return hexo
  const { first, named } = argumentsOf(rest)
  const id = named.get('id') ?? first
  const isId = id !== undefined && /^[\w-]{1,40}$/.test(id)
  switch (name) {
    case 'figure':
      return figure(named) ?? unnamedPicture(rest)
    case 'youtube':
    case 'vimeo':
      return isId ? `<${filmPlaces[name] ?? ''}${id}>` : undefined
    case 'instagram':
      return isId ? `<https://www.instagram.com/p/${id}/>` : undefined
    case 'gist': {
      // `ann 12ab file.rb`, `ann/12ab`, `12ab file.rb`
      const [user = '', number = ''] = rest.replace(/["']/g, '').split(/[\s/]+/)
      const isNumber = /^[\da-f]{5,40}$/.test(user) && !/^[\da-f]{5,40}$/.test(number)
      const path = isNumber ? user : `${user}/${number}`
      return /^[\w/-]{5,100}$/.test(path) ? `<https://gist.github.com/${path}>` : undefined
    }
    case 'tweet':
    case 'twitter':
    case 'x': {
      const status = /\b\d{5,20}\b/.exec(rest)?.[0]
      return status === undefined ? undefined : `<https://twitter.com/i/status/${status}>`
    }
    case 'include':
      return included(named) ?? shownByInclude(first ?? '', named)
    case 'ref':
    case 'relref':
    case 'link':
    case 'post_url':
      return fileTarget(name, named.get('path') ?? first)
    case 'address':
      return first
    case 'site.baseurl':
    case 'site.url':
    case 'endraw':
      return ''
    default:
      return canBeBlock
        ? undefined
        : (included(named) ?? film(named, first) ?? unnamedPicture(rest))
  }
}

/** On dev.to: `embed https://a.example/b`, `github ann/oven`, `post ann/my-oven`. */
function addressOfCard(name: string, rest: string): string | undefined {
  if (/^https?:\/\/[^\s<>"']+$/.test(rest)) return isPicture(rest) ? undefined : rest
  const [, shown] = /\b(?:url|src)=["']?(https?:\/\/[^\s<>"']+)/.exec(rest) ?? []
  if (shown !== undefined && /^(?:media|o?embed)$/.test(name)) return shown
  const host = { github: 'github.com', post: 'dev.to' }[name]
  return host !== undefined && /^[\w.-]+\/[\w.-]+$/.test(rest)
    ? `https://${host}/${rest}`
    : undefined
}

/** `"a.png", "A map"`, and `a.png --alt A map` of Jekyll Picture Tag. */
function unnamedPicture(rest: string): string | undefined {
  const given = argumentValues(rest, /"([^"]*)"|'([^']*)'|([^\s"',]+)/g)
  const at = given.findIndex(isPicture)
  const next = given[at + 1] ?? ''
  const [, stated] = / --alt (.+?)(?= --\w|$)/.exec(rest) ?? /\balt=["']?([^,"']+)/.exec(rest) ?? []
  const alt = stated ?? (/^--|^\d+(?:px|%|em)?$/.test(next) ? '' : next)
  return at < 0 ? undefined : `!${markdownLink(alt, given[at] ?? '')}`
}

/** A sentence among its arguments was shown somehow: `{% aside "Not so fast" %}`. */
function sentencesIn({ name, rest }: Tag): string {
  if (control.test(name) || /^(?:include\w*|assign|render|layout|import)$/.test(name)) return ''
  return [...rest.matchAll(/([=:]\s?)?"([^"]*)"/g)]
    .flatMap(([, sign, stated = '']) => (sign === undefined ? [stated.trim()] : []))
    .filter((stated) => /\p{L}\s+\S*\p{L}/u.test(stated))
    .join(' ')
}

const hasCaption = /^\[?!\[[^]*(?: "[^\n]*"\)|\n)/

/** Only a picture that stands alone shows its caption. In a table there is no place for that. */
function onOwnLines({ start, end }: Tag, words: string, text: string): string {
  const above = text.slice(Math.max(0, start - 500), start)
  const below = text.slice(end, end + 500)
  if (/\|[^\n]*$/.test(above) || /^[^\n]*\|/.test(below)) return words
  const [indent = ''] = /[ \t]*$/.exec(above) ?? []
  const isBelowWords = /[^\s>}]\n[ \t]*$/.test(above)
  const begin = /\S[ \t]*$/.test(above) ? '\n\n' : isBelowWords ? `\n${indent}` : ''
  const isAboveWords = /^[ \t]*\n[ \t]*[^\s<{!]/.test(below)
  return begin + words + (/^[ \t]*\S/.test(below) ? '\n\n' : isAboveWords ? '\n' : '')
}

/** Separates what a tag showed from words that touch the tag: it was an element of its own. */
function apart(text: string, { start, end }: Tag, words: string): string {
  if (words === '') return ''
  const before = /[\p{L}\p{N}\p{P}]/u.test(text.charAt(start - 1)) ? ' ' : ''
  return `${before}${words}${/[\p{L}\p{N}]/u.test(text.charAt(end)) ? ' ' : ''}`
}

/** Alone on its line it becomes a comment, which shows its author where it was. */
function hidden(text: string, { start, end }: Tag, isLiquid: boolean): string {
  const [before = ''] = /[^\n]*$/.exec(text.slice(Math.max(0, start - 100), start)) ?? []
  // Indented code, which Liquid processes, too.
  if (!isLiquid && /^(?: {4}|\t)/.test(before)) return text.slice(start, end)
  const isAlone = before.trim() === '' && /^[ \t]*(?:\n|$)/.test(text.slice(end, end + 100))
  return isAlone ? `<!-- ${text.slice(start, end).replace(/-(?=-)/g, '- ')} -->` : ''
}

/** A video on YouTube or Vimeo, or the file of a film or sound, in a tag of any name. */
function film(named: ReadonlyMap<string, string>, first = ''): string | undefined {
  const address = named.get('url') ?? named.get('src') ?? first
  const player = playerTag(address)
  if (player !== undefined) return player
  const [, id] =
    /^https:\/\/www\.youtube(?:-nocookie)?\.com\/embed\/([\w-]{1,40})/.exec(address) ?? []
  if (id !== undefined) return `<https://www.youtube.com/watch?v=${id}>`
  const isFilm =
    /^https:\/\/(?:www\.youtube\.com\/watch|youtu\.be\/|(?:player\.)?vimeo\.com\/)[^\s<>]+$/
  return isFilm.test(address) ? `<${address}>` : undefined
}

/** The file for a link; Jekyll's paths begin at the site's root. */
function fileTarget(name: string, path: string | undefined): string | undefined {
  if (path === undefined) return undefined
  const [file = '', fragment] = path.split('#', 2)
  const full = file === '' || /\.(?:mdx?|markdown)$/i.test(file) ? file : `${file}.md`
  const rooted = name === 'link' || name === 'post_url' ? `/${full.replace(/^\//, '')}` : full
  return (fragment === undefined ? rooted : `${rooted}#${fragment}`).replaceAll(' ', '%20')
}

/** A tag of a theme with a picture among its arguments. */
function included(named: ReadonlyMap<string, string>): string | undefined {
  const source = ['src', 'image_path', 'image', 'url', 'file', 'path', 'filename']
    .map((name) => named.get(name))
    .find((value) => isPicture(value ?? ''))
  return source === undefined ? undefined : figure(new Map([...named, ['src', source]]))
}

function figure(named: ReadonlyMap<string, string>): string | undefined {
  const source = named.get('src')
  if (source === undefined) return undefined
  const lines = ['title', 'caption', 'credits', 'credit', 'attr'].map((name) =>
    named.get(name)?.replace(/\s+/g, ' ').trim(),
  )
  const caption = [...new Set(lines)].filter(Boolean).join(' – ')
  const alt =
    named.get('alt') ??
    (named.get('caption') ?? named.get('title') ?? '').replace(
      /\[([^[\]]*)\]\([^()\s]*\)|[*_`]/g,
      '$1',
    )
  // A caption with marks of Markdown stands below the picture.
  const isPlain = !/\]\(|[*_`<]/.test(caption)
  const picture = `!${markdownLink(alt.replace(/\s+/g, ' '), source, isPlain ? caption : '')}`
  const link = named.get('link')
  const shown = link === undefined ? picture : `[${picture}](<${link.replace(/[<>\n]/g, '')}>)`
  return isPlain ? shown : `${shown}\n\n*${caption}*`
}

/** The values of those of these arguments that are given. */
function namedIn(rest: string, ...names: readonly string[]): readonly string[] {
  const { named } = argumentsOf(rest)
  return names.flatMap((name) => named.get(name) ?? [])
}

/** Reads `"a b" id=x title='y'`: the first argument without a name, and all named ones. */
function argumentsOf(rest: string): { first: string | undefined; named: Map<string, string> } {
  const named = new Map<string, string>()
  let first: string | undefined
  const inner = rest.replace(/^\w*\s?\((.*)\)$/s, '$1')
  for (const found of inner.matchAll(
    /(?:\b([\w-]{1,40})(?:\s{0,9}=\s{0,9}|:[ \t]{1,9}))?(?:"([^"]*)"|'([^']*)'|`([^`]*)`|([^\s"'`,=|][^\s"'`,|]*))/g,
  )) {
    const value = found[2] ?? found[3] ?? found[4] ?? found[5] ?? ''
    if (found[1] === undefined) first ??= value
    else named.set(found[1].toLowerCase(), value)
  }
  return { first, named }
}

function fenced(open: Tag, text: string, close: Tag): string {
  const code = text
    .slice(open.end, close.start)
    .replace(/\{%-?\s*(?:end)?raw\s*-?%\}/g, '')
    .replace(/^[ \t]*\n|\n[ \t]*$/g, '')
  if (/\bhl_inline\s*=\s*true/.test(open.rest)) return `\`\` ${code.trim()} \`\``
  if (/^(?:plantuml|mermaid)$/.test(open.name)) return codeBlock(code, open.name)
  const highlighted = { caption: '', language: argumentsOf(open.rest).first ?? '' }
  const { caption, language: named } = open.name === 'highlight' ? highlighted : codeHead(open.rest)
  const language = /^[\w+#.-]{1,40}$/.test(named) ? named : ''
  return `${caption === '' ? '' : `${caption}\n\n`}${codeBlock(code, language)}`
}

function noteOnce({ name }: Tag, kind: string, what: string, notes: Note[]): void {
  if (/^(?:\/|end)/.test(name)) return
  const text = `${name.slice(0, 60)} is not known here${what}`
  if (!notes.some((note) => note.text === text)) notes.push({ kind, text })
}
