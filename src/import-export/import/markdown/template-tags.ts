/**
 * Converts template tags within Markdown: shortcodes of Hugo and Zola, Liquid of Jekyll and Eleventy.
 *
 *     {{< figure src="a.png" caption="A map" >}}   ──▶  ![A map](a.png)
 *     {% highlight ruby %} … {% endhighlight %}    ──▶  ```ruby … ```
 *     [b]({{< ref "b.md" >}})  [b]({% post_url b %}) ──▶  [b](b.md): `file-links.ts` finds the post
 *     {{ youtube(id="x") }}                        ──▶  a link to the video
 *     {% image "a.png", "A map" %}                 ──▶  ![A map](a.png)
 *     {{< chart 5 >}}                              ──▶  <!-- {{< chart 5 >}} -->, and a note
 *
 * Runs in linear time. Tags within code stay.
 *
 * `tag-content.ts` and `theme-tags.ts` convert individual tags, and `liquid.ts` evaluates Liquid logic.
 *
 * Source: gohugo.io/content-management/shortcodes, jekyllrb.com/docs/liquid/tags,
 * getzola.org/documentation/content/shortcodes.
 */

import { findings, templateNotes, type Note } from '../text/notes.ts'
import { oneLine } from '../../../common/encoding/text.ts'
import { truncate } from '../text/plain-text.ts'
import { isInside, type Range } from '../../../content/syntax/markdown-code.ts'
import { codeKinds, literalRanges, mathKinds, rewriteProse } from '../text/literals.ts'
import { codeBlock } from '../../../content/syntax/escape-markdown.ts'
import { blockNames } from '../html/html-tree.ts'
import { findDestinations } from '../text/links.ts'
import { toLinkPrefix } from '../text/old-site.ts'
import { LiquidScope, type LiquidValues } from './liquid.ts'
import {
  parseArguments,
  knownTagText,
  pickArguments,
  convertPositionalImage,
} from './tag-content.ts'
import { placeBlock } from './place-block.ts'
import { calloutOpening, parseCodeHeader, quotation } from './theme-tags.ts'

interface Tag {
  readonly start: number
  readonly end: number
  readonly name: string
  /** The tag's arguments. */
  readonly rest: string
  readonly isInCode: boolean
  /** A Liquid tag, which may open a block of code or a quotation. */
  readonly canBeBlock: boolean
}

/** Matches Hugo shortcodes, Liquid-style tags and `{{ … }}` expressions. */
export const anyTag: RegExp =
  /(?<!\{)\{\{[<%](?!\/\*)((?:(?!\{\{[<%])[^]){1,2000}?)[>%]\}\}|\{%((?:[^{}%]|%(?!\})){1,1000})%\}|\{\{([^{}]{1,1000})\}\}/g
// Escaped tags are displayed, not executed: `{{</* youtube x */>}}` in Hugo, `{{/* youtube(id="x") */}}` in Zola and
// `{{{< youtube x >}}}` in Quarto.
const escapedTag =
  /(\{\{[<%]|\{%|\{\{(?=\/\*\s*\w+\())\/\*\s*(?!\s)((?:(?!\/\*)[^]){1,2000}?)(?<!\s)\s*\*\/([<>%]?\}\}|%\})/g

/** Control structures: whether their content was shown is not known. */
const control =
  /^(?:if|ifchanged|unless|case|for|tablerow|capture|cycle|else|elsif|when|macro|set|block)$/
const codeTags = /^(?:highlight|codeblock|code|raw|plantuml|mermaid)$/
const quotes = /^(?:blockquote|quote|pullquote|centerquote|cq)$/
const openMax = 32

/** An open quotation, with its converted content so far. */
interface OpenQuotation {
  readonly tag: Tag
  readonly parts: string[]
}

export interface TemplateOptions {
  /** Liquid also processes tags within code, so `{% raw %}` in it was never visible. */
  readonly isLiquid?: boolean
  /** Whether the generator processes `{% … %}`. If not, such a tag may be literal text. */
  readonly hasTags?: boolean
  /** Whether to emit `:::` blocks for `callouts.ts`. If not, only a callout's text is kept. */
  readonly hasCallouts?: boolean
  /** The front matter and the site's configuration, for `{{ page.title }}` of Liquid and `{{< param title >}}` of Hugo. */
  readonly values?: LiquidValues
}

/** State shared by the tags of one post. */
interface Conversion extends TemplateOptions {
  readonly text: string
  /** Receives unsupported tags. */
  readonly notes: Note[]
  readonly liquid: LiquidScope
  /** The captions of open wrappers by tag name, which are shown below their content. */
  readonly captions: Map<string, string[]>
  /** Names with a closing tag somewhere in the text. */
  readonly closed: ReadonlySet<string>
  /** Open callouts and buttons, with the text that closes each. */
  readonly boxes: { readonly name: string; readonly end: string }[]
}

/** `/quote` and `endquote` close `quote`. */
const closing = /^(?:\/|end)(?=.)/

/** @param notes - receives unsupported tags. */
export function convertTemplateTags(
  text: string,
  notes: Note[],
  options: TemplateOptions = {},
): string {
  if (!/\{[{%]/.test(text)) return text
  const convertTabs = (masked: string): string =>
    masked.replace(tab, (_, title = '') => (title === '' ? '' : `**${title}**\n`))
  return rewriteProse(replaceTags(text, notes, options), convertTabs, 'template')
    .replace(escapedTag, '$1 $2 $3')
    .replace(/\{(\{\{<[^{}\n]{1,500}>\}\})\}/g, '$1')
}

/** Removes `set` and `capture` blocks whose variable is never printed, and the blocks of `hidingTags`. */
export function removeUnprintedBlocks(text: string, hidingTags: readonly string[] = []): string {
  if (!['set', 'capture', ...hidingTags].some((name) => text.includes(`end${name}`))) return text
  const tags = parseTags(text)
  const printed = new Set(text.match(printingTag)?.join().match(/\w+/g))
  // An included file can print any variable.
  const lastInclude = tags.findLast(({ name, isInCode }) => !isInCode && name.startsWith('include'))
  const isUnprinted = ({ name, rest }: Tag, end: number): boolean =>
    hidingTags.includes(name) ||
    (/^(?:set|capture)$/.test(name) &&
      end > (lastInclude?.start ?? 0) &&
      !printed.has(/\w+/.exec(rest)?.[0] ?? ''))
  const open = new Map<string, Tag[]>()
  const removed: Range[] = []
  let isRaw = false
  for (const tag of tags) {
    const { name, rest, end } = tag
    if (/^(?:end)?(?:raw|verbatim)$/.test(name)) isRaw = !name.startsWith('end')
    if (isRaw || tag.isInCode || (name === 'set' && rest.includes('='))) continue
    const opening = open.get(name)?.pop()
    if (opening === undefined) {
      open.getOrInsert(`end${name}`, []).push(tag)
    } else if (isUnprinted(opening, end)) {
      while ((removed.at(-1)?.[0] ?? 0) > opening.start) removed.pop()
      removed.push([opening.start, end])
    }
  }
  return [0, ...removed.map(([, end]) => end)]
    .map((start, at) => text.slice(start, removed[at]?.[0]))
    .join('')
}

/** Any tag except a condition and the opening of a `set` or `capture` block. */
const printingTag =
  /\{[{%](?!-?\s*(?:(?:if|unless|els?if|capture)\s|set\s+\w+\s*-?%))(?:(?!\{[{%])[^])*?[%}]\}/g

/** Hexo themes put the title of a tab or timeline entry in a comment. */
const tab =
  /^[ \t]*<!-- (?=[^\n]*-->)(?:end(?:tab|timeline)|(?:tab|timeline)\b *([^\n@]*?)(?:@[^\n]*?)?) *-->/gm

function replaceTags(text: string, notes: Note[], options: TemplateOptions): string {
  const tags = parseTags(text)
  const closingNames = tags.map(({ name }) => name).filter((name) => closing.test(name))
  const closed = new Set(closingNames.map((name) => name.replace(closing, '')))
  const htmlBlocks = findHtmlBlocks(text)
  const liquid = new LiquidScope(options.values)
  const conversion: Conversion = {
    ...options,
    text,
    notes,
    closed,
    liquid,
    boxes: [],
    captions: new Map(),
  }
  const output: string[] = []
  const open: OpenQuotation[] = []
  const parts = (): string[] => open.at(-1)?.parts ?? output
  let at = 0
  /** Copies the text up to `start`, then writes `replacement` instead of the range. */
  const replace = (start: number, end: number, replacement: string): void => {
    parts().push(text.slice(at, start), replacement)
    at = end
  }
  let code: Tag | undefined
  for (const tag of tags) {
    const { name, start, end } = tag
    const quoted = open.at(-1)
    if (code !== undefined) {
      // The code may contain a fence, so the closing tag also counts inside one.
      if (name === code.name || name.replace(closing, '') !== code.name) continue
      const opening = code
      const content = text.slice(code.end, start)
      const [from, block] =
        code.name === 'raw'
          ? [code.start, content]
          : placeBlock(text, [code.start, end], (dedent) => toCodeBlock(opening, content, dedent))
      replace(from, end, block)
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
        ? pickArguments(rest, 'author', 'by', 'source', 'cite').join(', ')
        : rest
      parts().push(quotation(kind, author, quoted.parts.join('')))
    } else {
      const rendered = convertTag(tag, conversion)
      if (rendered === undefined) continue
      const before = text.slice(at, start)
      const isIndented = conversion.captions.size > 0 && /\n(?: {4}|\t)[ \t]*$/.test(before)
      if (markdownSyntax.test(rendered) && (isIndented || isInside(htmlBlocks, start)))
        replace(at + before.trimEnd().length, ...asOwnBlock(rendered, text, end))
      else replace(start, end, rendered)
    }
  }
  parts().push(text.slice(at))
  // Unclosed quotations are left unchanged.
  for (let last = open.pop(); last !== undefined; last = open.pop()) {
    parts().push(text.slice(last.tag.start, last.tag.end), ...last.parts)
  }
  return output.join('')
}

const markdownSyntax = /^\s*(?:!?\[[^]*\]\(|<https?:|\*\*)/

/** Markdown inside HTML must be surrounded by blank lines, and must not be indented or it becomes a code block. */
function asOwnBlock(markdown: string, text: string, end: number): [end: number, markdown: string] {
  const [spaces = '', closingTag] = /^\s*(?=(<\/div>)?)/.exec(text.slice(end, end + 200)) ?? []
  return [end + spaces.length, `\n\n${markdown.trim()}\n${closingTag === undefined ? '\n' : ''}`]
}

/** Runs of lines that CommonMark treats as raw HTML: from a block element, or any tag alone on its line, to a blank line. */
function findHtmlBlocks(text: string): readonly Range[] {
  const opening = /^ {0,3}<(?:\/?([a-z][a-z\d]*)(?=[\s/>])([^<>\n]*>[ \t]*$)?)/gim
  const blankLine = /\n[ \t]*\n/g
  const blocks: Range[] = []
  for (const { 1: name = '', 2: alone, index } of text.matchAll(opening)) {
    if (
      index < (blocks.at(-1)?.[1] ?? 0) ||
      (alone === undefined && !blockNames.has(name.toLowerCase()))
    )
      continue
    blankLine.lastIndex = index
    blocks.push([index, blankLine.exec(text)?.index ?? text.length])
  }
  return blocks
}

/** Expressions that are recognisable as Liquid even without the site's configuration. */
const urlExpression = /\bsite\.(?:base)?url\b|\|\s*(?:relative_url|absolute_url|url)\b/

const startsUrl = (text: string, at: number): boolean =>
  /(?:\]\(|\]: |\b(?:src|href)=["'])$/.test(text.slice(Math.max(0, at - 7), at))

function evaluateOutput(
  { rest, start, end }: Tag,
  { text, isLiquid, liquid, notes, values }: Conversion,
): string | undefined {
  if (isLiquid !== true) return urlExpression.test(rest) ? liquid.evaluate(rest) : undefined
  const value = liquid.evaluate(rest)
  const [variable] = /^[a-z_][\w.-]*(?=\s*(?:\||$))/i.exec(rest) ?? []
  if (value !== undefined || variable === undefined) return value
  notes.push({ kind: templateNotes.unknownValues, text: variable.slice(0, 60) })
  // Themes define their own name for the site's root, as in `{{ BASE_PATH }}/about`.
  return startsUrl(text, start) && text[end] === '/' ? toLinkPrefix(values?.basePath) : ''
}

/** Returns the replacement for a tag, or undefined to leave it unchanged. */
function convertTag(tag: Tag, conversion: Conversion): string | undefined {
  const {
    text,
    notes,
    closed,
    isLiquid = false,
    hasTags = isLiquid,
    hasCallouts = false,
  } = conversion
  const { name, start } = tag
  if (name === '') return evaluateOutput(tag, conversion)
  const box = hasCallouts ? convertCalloutTag(tag, conversion) : undefined
  if (box !== undefined) return box
  const replacement = knownTagText(name, tag.rest, tag.canBeBlock && closed.has(name))
  if (startsUrl(text, start) && replacement !== undefined)
    return findDestinations(replacement)[0]?.target ?? replacement.replace(/^<|>$/g, '')
  // The tag encloses the image's caption.
  if (replacement?.startsWith('![') === true && closed.has(name)) return `${replacement}\n\n`
  if (replacement !== undefined)
    return hasCaption.test(replacement) ? onOwnLines(tag, replacement, text) : replacement
  const param =
    name === 'param'
      ? conversion.liquid.evaluate(tag.rest.replace(/["']/g, '').toLowerCase())
      : undefined
  if (param !== undefined) return param
  const title = convertWrapperTag(tag, conversion)
  if (title !== undefined) {
    noteOnce(tag, 'unsupported wrapper tags', ': its content was kept', notes)
    return title
  }
  if (hasTags && /^(?:if|unless|case)$/.test(name))
    notes.push({ kind: findings.conditions, text: truncate(oneLine(`${name} ${tag.rest}`), 100) })
  else if (!hasTags || !/^(?:else|elsif|when)$/.test(name))
    noteOnce(tag, templateNotes.unknownTags, '', notes)
  const isShortcode = text.startsWith('{{<', start) || text.startsWith('{{%', start)
  if (!hasTags && !isShortcode) return undefined
  return padWithSpaces(text, tag, extractSentences(tag)) || hideTag(text, tag, isLiquid)
}

/** Returns the title of an unknown wrapper, or undefined if the tag is not one. */
function convertWrapperTag(tag: Tag, { closed, captions }: Conversion): string | undefined {
  const { name, rest } = tag
  const plain = name.replace(closing, '')
  if (!closed.has(plain) || control.test(plain)) return undefined
  if (name !== plain) {
    const caption = captions.get(plain)?.pop()
    if (captions.get(plain)?.length === 0) captions.delete(plain)
    return caption ? `\n\n${caption}\n\n` : ''
  }
  captions.getOrInsert(name, []).push(pickArguments(rest, 'caption').join(''))
  const [explicit] = pickArguments(rest, 'title', 'summary', 'name', 'header', 'label', 'tabname')
  const title =
    explicit ?? (/^(?:tab(?:item)?|timeline)$/i.test(name) ? parseArguments(rest).first : '') ?? ''
  const image = title === '' ? convertPositionalImage(rest) : undefined
  const heading = title || extractSentences(tag)
  return image ?? (heading && `**${heading}**\n\n`)
}

/** Converts the opening or closing tag of a callout or button. */
function convertCalloutTag(
  { name, rest, start, end }: Tag,
  { text, closed, boxes: open }: Conversion,
): string | undefined {
  const plain = name.replace(closing, '')
  const isBegin = name === plain && closed.has(name)
  const [url] =
    isBegin && /^(?:button|btn)$/.test(name)
      ? pickArguments(rest, 'href', 'url', 'link', 'relref')
      : []
  if (url !== undefined) {
    open.push({ name, end: `](<${url.replace(/[<>\n]/g, '')}>)` })
    return '['
  }
  const line = isBegin ? calloutOpening(name, rest) : undefined
  if (line !== undefined) open.push({ name, end: ':::' })
  else if (name === plain || open.at(-1)?.name !== plain) return undefined
  const rendered = line ?? open.pop()?.end ?? ''
  if (!rendered.startsWith(':::')) return rendered
  const startsLine = /(?:^|\n)[ \t]*$/.test(text.slice(Math.max(0, start - 100), start))
  const endsLine = /^[ \t]*(?:\n|$)/.test(text.slice(end, end + 100))
  return `${startsLine ? '' : '\n'}${rendered}${endsLine ? '' : '\n'}`
}

function parseTags(text: string): readonly Tag[] {
  const fences = literalRanges(text, ['fenced'], 'template')
  const code = literalRanges(text, codeKinds, 'template')
  const math = literalRanges(text, mathKinds, 'template')
  /** Zola's open blocks: `{% end %}` closes the last one. */
  const open: string[] = []
  return [...text.matchAll(anyTag)].map((found) => {
    const [fullMatch, short, liquid, output] = found
    const inner = (short ?? liquid ?? output ?? '')
      .replace(/^-|[-/]$/g, '')
      .trim()
      .replace(/^\/\s+/, '/')
    const named = /^(\/?[\w.-]+)/.exec(inner)?.[1] ?? ''
    // `{{ … }}` is text unless it calls something known.
    const explicit = output === undefined ? named : outputName(inner, named)
    const isEnd = liquid !== undefined && explicit === 'end'
    const name = isEnd
      ? `end${(isInside(code, found.index) ? undefined : open.pop()) ?? ''}`
      : explicit
    const isBlock = /^(?:\/|end)?(?:highlight|codeblock)$/.test(name)
    // In a formula, double braces are TeX groups.
    const isInCode =
      isInside(isBlock ? fences : code, found.index) ||
      (output !== undefined && isInside(math, found.index))
    const rest = output === undefined ? inner.slice(named.length).trim() : inner
    const canBeBlock = liquid !== undefined || /^(?:highlight|mermaid|plantuml)$/.test(name)
    if (liquid !== undefined && isCall.test(inner) && !isInside(code, found.index)) open.push(name)
    return {
      start: found.index,
      end: found.index + fullMatch.length,
      name,
      rest,
      isInCode,
      canBeBlock,
    }
  })
}

/** Zola writes shortcodes as function calls. */
const isCall = /^\w+\s*\([^]*\)$/
const isCallWithNames = /^\w+\s*\(\s*(?:\w+\s*=[^]*)?\)$/

function outputName(inner: string, named: string): string {
  return isCallWithNames.test(inner) || /^(?:youtube|vimeo)\s*\(/.test(inner) ? named : ''
}

/** A sentence among the arguments was probably displayed: `{% aside "Not so fast" %}`. */
function extractSentences({ name, rest }: Tag): string {
  if (control.test(name) || /^(?:include\w*|assign|render|layout|import)$/.test(name)) return ''
  return [...rest.matchAll(/([=:]\s?)?"([^"]*)"/g)]
    .flatMap(([, char, explicit = '']) => (char === undefined ? [explicit.trim()] : []))
    .filter((explicit) => /\p{L}\s+\S*\p{L}/u.test(explicit))
    .join(' ')
}

const hasCaption = /^<figure>|^\[?!\[[^]*(?: "[^\n]*"\)|\n)/

/** A caption is rendered only if the image is in its own paragraph, which is not possible in a table. */
function onOwnLines({ start, end }: Tag, replacement: string, text: string): string {
  const above = text.slice(Math.max(0, start - 500), start)
  const below = text.slice(end, end + 500)
  if (/\|[^\n]*$/.test(above) || /^[^\n]*\|/.test(below)) return replacement
  const [indent = ''] = /[ \t]*$/.exec(above) ?? []
  const isBelowText = /[^\s>}]\n[ \t]*$/.test(above)
  const begin = /\S[ \t]*$/.test(above) ? '\n\n' : isBelowText ? `\n${indent}` : ''
  // Images on consecutive lines form a gallery, but an HTML block would include the next line.
  const nextLine = replacement.endsWith('>') ? /^[ \t]*\n[ \t]*\S/ : /^[ \t]*\n[ \t]*[^\s<{!]/
  const isAboveText = nextLine.test(below)
  return begin + replacement + (/^[ \t]*\S/.test(below) ? '\n\n' : isAboveText ? '\n' : '')
}

/** Adds spaces between a tag's output and adjacent text, because the tag was a separate element. */
function padWithSpaces(text: string, { start, end }: Tag, replacement: string): string {
  if (replacement === '') return ''
  const before = /[\p{L}\p{N}\p{P}]/u.test(text.charAt(start - 1)) ? ' ' : ''
  return `${before}${replacement}${/[\p{L}\p{N}]/u.test(text.charAt(end)) ? ' ' : ''}`
}

/** A tag alone on its line becomes an HTML comment, so that the author can find it. */
function hideTag(text: string, { start, end }: Tag, isLiquid: boolean): string {
  const [before = ''] = /[^\n]*$/.exec(text.slice(Math.max(0, start - 100), start)) ?? []
  // Keep tags in indented code, unless Liquid processed them.
  if (!isLiquid && /^(?: {4}|\t)/.test(before)) return text.slice(start, end)
  const isAlone = before.trim() === '' && /^[ \t]*(?:\n|$)/.test(text.slice(end, end + 100))
  return isAlone ? `<!-- ${text.slice(start, end).replace(/-(?=-)/g, '- ')} -->` : ''
}

function toCodeBlock(open: Tag, content: string, dedent: (code: string) => string): string {
  const code = dedent(
    content.replace(/\{%-?\s*(?:end)?raw\s*-?%\}/g, '').replace(/^[ \t]*\n|\n[ \t]*$/g, ''),
  )
  if (/\bhl_inline\s*=\s*true/.test(open.rest)) return `\`\` ${code.trim()} \`\``
  if (/^(?:plantuml|mermaid)$/.test(open.name)) return codeBlock(code, open.name)
  const highlighted = { caption: '', language: parseArguments(open.rest).first ?? '' }
  const { caption, language: named } =
    open.name === 'highlight' ? highlighted : parseCodeHeader(open.rest)
  const language = /^[\w+#.-]{1,40}$/.test(named) ? named : ''
  const lines = /\b(?:hl_lines=|mark_lines=|mark:)"?([\d, -]+)/
    .exec(open.rest)?.[1]
    ?.match(/[\d-]+/g)
  const info = lines ? `${language} {${lines.join()}}` : language
  return `${caption === '' ? '' : `${caption}\n\n`}${codeBlock(code, info)}`
}

function noteOnce({ name }: Tag, kind: string, description: string, notes: Note[]): void {
  if (/^(?:\/|end)/.test(name)) return
  const text = `${name.slice(0, 60)} is not supported${description}`
  if (!notes.some((note) => note.text === text)) notes.push({ kind, text })
}
