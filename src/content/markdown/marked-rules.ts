/** Our renderers for marked. Their HTML is not safe yet: it must pass `sanitize.ts`. */

import { Tokenizer, type MarkedExtension, type Token, type Tokens } from 'marked'

import { upperFirst, escapeHtml } from '../../common/text.ts'
import { matchCommentLiteral } from '../syntax/comment-literals.ts'
import { renderCode, renderPostCode } from './code-blocks.ts'
import { knownTags } from './html-elements.ts'

/** The highlighting budget per comment. Highlighting takes quadratic time: 15 ms at this size. */
export const commentHighlightCharsMax = 2_560

/** TeX in a comment: `\(n^2\)`, `\[x^2\]`, `\{`. Importers escape other characters, so those escapes still apply. */
const typedBackslash =
  /^\\(?:\([^\n]{0,200}?\\\)|\[(?=[^\]\n]{0,200}(?:\^|\\[a-z]))[^\n]{0,200}?\\\]|[({},;])/
/** The rest of a word from a backslash on, up to any code, link, formula or emphasis. */
const backslashWord = /^(?=\\)(?:\\\S?|[^\s\\`*[<&$]){1,260}/
/** A backslash before a letter escapes nothing. A word that has one, such as a path, is not written with escapes. */
function matchUnescapedWord(source: string): string | undefined {
  const [word] = backslashWord.exec(source) ?? []
  if (word === undefined || !/\\[^\p{L}\p{N}]|_/u.test(word)) return undefined
  return /\\[\p{L}\p{N}]/u.test(word.replaceAll('\\\\', '')) ? word : undefined
}

/** `<AlertBox level="warning">`, `</AlertBox>`, `<Figure … />` alone on a line (MDX). */
const componentLine = /^ {0,3}<\/?[A-Z][\w.]*(?:\s[^<>\n]*)?\/?>[ \t]*(?:\n+|$)/
/** `import X from '…'` and `export …` at the head of an MDX file. */
const moduleLine =
  /^(?:import\s[^\n]*\sfrom\s+['"][^'"\n]+['"]|import\s+['"][^'"\n]+['"]);?[ \t]*(?:\n+|$)/

const emptyLine = /\n[ \t]*\n/

/**
 * For an extension's `start` function: finds the next matching line in this paragraph. marked omits the first character
 * of the text, so `^` would match mid-line.
 *
 * marked calls this once per paragraph. Searching the rest of the document each time could take minutes.
 */
export function lineStart(source: string, pattern: RegExp): number | undefined {
  const end = source.search(emptyLine)
  const at = (end === -1 ? source : source.slice(0, end)).search(pattern)
  return at === -1 ? undefined : at + 1
}

/** Drops MDX component tags and renders their children as Markdown. */
const componentTags: MarkedExtension = {
  extensions: [
    {
      name: 'componentLine',
      level: 'block',
      start: (source) => lineStart(source, /\n {0,3}<\/?[A-Z]/),
      tokenizer(source) {
        const match = componentLine.exec(source) ?? moduleLine.exec(source)
        if (match === null) return undefined
        const [raw] = match
        // `<TABLE>` is HTML, whereas `<Table>` is a component.
        const name = /^ *<\/?([A-Z\d]+)[\s/>]/.exec(raw)?.[1]?.toLowerCase() ?? ''
        if (!knownTags.has(name)) return { type: 'componentLine', raw }
        return name === 'pre' ? undefined : { type: 'html', raw, text: raw, block: true }
      },
      renderer: () => '',
    },
  ],
}

/** The marker of a GitHub alert, such as `> [!NOTE]`. */
const alertMark = /^\[!(NOTE|TIP|IMPORTANT|WARNING|CAUTION)\][ \t]*\n?/i

/** A single tilde is literal, as in `5~10 minutes`. Two start a strikethrough after any character. */
const strikethrough: MarkedExtension = {
  tokenizer: {
    del(source, masked) {
      return source.startsWith('~~')
        ? Tokenizer.prototype.del.call(this, source, masked)
        : undefined
    },
  },
}

const rules: MarkedExtension = {
  gfm: true,
  renderer: {
    code: renderPostCode,
    table(token) {
      const cell = (tableCell: Tokens.TableCell): string => {
        const content = this.parser.parseInline(tableCell.tokens)
        // Screen readers would announce an empty header.
        const tag = tableCell.header && content.trim() !== '' ? 'th' : 'td'
        const align =
          tableCell.align && tableCell.align !== 'left' ? ` class="to-${tableCell.align}"` : ''
        return `<${tag}${tag === 'th' ? ' scope="col"' : ''}${align}>${content}</${tag}>`
      }
      const row = (cells: readonly Tokens.TableCell[]): string =>
        `<tr>${cells.map(cell).join('')}</tr>\n`
      // Skip an attribute list directly below the table.
      const rows = token.rows.filter(([first]) => !blockAttributes.test(first?.text ?? ''))
      const body = rows.length > 0 ? `<tbody>\n${rows.map(row).join('')}</tbody>\n` : ''
      const isHeadless = body !== '' && token.header.every(({ text }) => text.trim() === '')
      const head = isHeadless ? '' : `<thead>\n${row(token.header)}</thead>\n`
      return `<div class="scroll" tabindex="0"><table>\n${head}${body}</table></div>\n`
    },
    paragraph({ tokens }) {
      const images = collectImages(tokens)
      const [first, ...others] = images
      if (others.length > 0) return renderGallery(images)
      if (!first?.image.title) return `<p>${this.parser.parseInline(tokens)}</p>\n`
      return `${renderFigure(first)}\n`
    },
    checkbox({ checked }) {
      const [mark, label] = checked ? ['☑', 'done'] : ['☐', 'to do']
      return `<span class="task" role="img" aria-label="${label}">${mark}</span> `
    },
    blockquote(token) {
      const mark = alertMark.exec(token.text)
      if (!mark) return `<blockquote>\n${this.parser.parse(token.tokens)}</blockquote>\n`
      const name = (mark[1] ?? '').toLowerCase()
      const [first, ...others] = token.tokens
      const lead = first?.type === 'paragraph' ? first.tokens?.[0] : undefined
      if (lead?.type === 'text') lead['text'] = String(lead['text']).replace(alertMark, '')
      const isMarkAlone =
        token.text.slice(mark[0].length).trim() === '' || first?.raw.trim() === mark[0].trim()
      const title = `<p class="alert-title">${upperFirst(name)}</p>`
      return `<blockquote class="alert alert-${name}">\n${title}\n${this.parser.parse(isMarkAlone ? others : token.tokens)}</blockquote>\n`
    },
  },
}

/** CommonMark allows tabs in a link reference definition, but marked accepts only spaces. */
const tabsInDefinitions: MarkedExtension = {
  tokenizer: {
    def(source) {
      const [line = ''] = /^ {0,3}\[.*/.exec(source) ?? []
      return line.includes('\t') && Tokenizer.prototype.def.call(this, line.replaceAll('\t', ' '))
    },
  },
}

const phpTag = /^ {0,3}<\?(?:php\b|=)/i

/** Treats `<?php` as text. As HTML it would hide everything up to `?>`, or the rest of the post. */
const phpCode: MarkedExtension = {
  tokenizer: {
    html: (source) => (phpTag.test(source) ? undefined : false),
    tag: (source) => (phpTag.test(source) ? undefined : false),
  },
}

/** The first blank line at or after `from` that is outside a `<pre>` element. An unclosed one does not count. */
function findHtmlBlockEnd(source: string, from: number): number {
  let isInPre = false
  for (const { 0: match, index } of source.matchAll(/<\/?pre(?=[\s>])|\n[ \t]*\n|$/gi)) {
    if (match.startsWith('</')) isInPre = false
    else if (match.startsWith('<')) {
      if (isInPre) break
      isInPre = true
    } else if (!isInPre && index >= from) return index
  }
  return from
}

/**
 * CommonMark allows blank lines in `<pre>` only if it starts the HTML block. HTML editors put it directly after other
 * elements, and the rest of the code would be parsed as Markdown.
 */
const nestedPre: MarkedExtension = {
  tokenizer: {
    html(source) {
      const token = Tokenizer.prototype.html.call(this, source)
      if (token === undefined || /^\s*<(?:!|script|style|textarea)/i.test(token.raw)) return token
      const lastTag = token.raw.match(/<\/?pre(?=[\s>])/gi)?.at(-1)
      if (lastTag?.toLowerCase() !== '<pre') return token
      const raw = source.slice(0, findHtmlBlockEnd(source, token.raw.length))
      return { ...token, raw, text: raw }
    },
  },
}

/**
 * marked tries every extension at every token, so a text gets only those that it may need.
 *
 * @param marker - matches every text that the extension affects. It must not depend on what precedes the syntax on its
 *   line, because lists, quotes and footnotes remove their prefixes.
 */
export function ifUsed(
  source: string,
  marker: RegExp,
  extension: MarkedExtension,
): readonly MarkedExtension[] {
  return marker.test(source) ? [extension] : []
}

export function postRules(source: string): readonly MarkedExtension[] {
  return [
    ...ifUsed(source, /<pre/i, nestedPre),
    rules,
    ...ifUsed(source, /\t/, tabsInDefinitions),
    ...ifUsed(source, /~/, strikethrough),
    ...ifUsed(source, /<\/?[A-Z]|import\s/, componentTags),
    ...ifUsed(source, /<\?/, phpCode),
  ]
}

/** Creates the rules for one comment: no tables, images, headings or HTML, and a highlighting budget. */
export function commentRules(): readonly MarkedExtension[] {
  let charsLeft: number = commentHighlightCharsMax
  return [
    { ...rules, breaks: true },
    strikethrough,
    {
      extensions: [
        {
          name: 'literal',
          level: 'inline',
          tokenizer(source, tokens) {
            const last = tokens.at(-1)
            const preceding = last?.type === 'text' ? last.raw.slice(-3) : ''
            const raw = matchCommentLiteral(preceding, source)
            return raw === undefined ? undefined : { type: 'escape', raw, text: raw }
          },
        },
      ],
      tokenizer: {
        table: () => undefined,
        // Angle brackets are text, and what follows them is Markdown as usual.
        html: () => undefined,
        tag: () => undefined,
        // `--` under a line starts a signature.
        lheading: () => undefined,
        escape(source) {
          const typed = typedBackslash.exec(source)?.[0] ?? matchUnescapedWord(source)
          return typed === undefined ? false : { type: 'escape', raw: typed, text: typed }
        },
      },
      renderer: {
        // A comment may consist of nothing but a footnote.
        def: ({ raw }) => `<p>${escapeHtml(raw.trim())}</p>\n`,
        code(token) {
          charsLeft -= token.text.length
          return renderCode(charsLeft < 0 ? { ...token, lang: '' } : token)
        },
        html(token) {
          if (!('block' in token) || !token.block) return escapeHtml(token.text)
          return `<p>${escapeHtml(token.text.trim()).replaceAll('\n', '<br>')}</p>\n`
        },
        // Comments have no galleries, because images become links.
        paragraph({ tokens }) {
          return `<p>${this.parser.parseInline(tokens)}</p>\n`
        },
        heading({ tokens }) {
          return `<p><strong>${this.parser.parseInline(tokens)}</strong></p>\n`
        },
        blockquote(token) {
          return `<blockquote>\n${this.parser.parse(token.tokens)}</blockquote>\n`
        },
        image: ({ href, text }) => `<a href="${escapeHtml(href)}">${escapeHtml(text || href)}</a>`,
      },
    },
  ]
}

interface LinkedImage {
  readonly image: Tokens.Image
  readonly link: Tokens.Link | undefined
}

/**
 * Renders the images of one paragraph as a gallery, with their captions and links.
 *
 *     ![A](a.jpg "One")                 ┌────┐ ┌────┐
 *     [![B](b.jpg)](b-large.jpg)   ──▶  │ A  │ │ B  │
 *                                       └One─┘ └────┘
 */
export function renderGallery(images: readonly LinkedImage[]): string {
  return `<div class="gallery">\n${images.map(renderFigure).join('\n')}\n</div>\n`
}

/** @returns the paragraph's images, or none if it also contains text. */
export function collectImages(tokens: readonly Token[]): readonly LinkedImage[] {
  const images: LinkedImage[] = []
  for (const token of tokens) {
    const isGap = token.type === 'br' || token.type === 'spanAttributes'
    if (isGap || (token.type === 'text' && token.raw.trim() === '')) continue
    const found = toLinkedImage(token)
    if (found === undefined) return []
    images.push(found)
  }
  return images
}

function toLinkedImage(token: Token): LinkedImage | undefined {
  if (token.type === 'image') return { image: token as Tokens.Image, link: undefined }
  if (token.type !== 'link') return undefined
  const link = token as Tokens.Link
  const [only] = link.tokens
  if (link.tokens.length !== 1 || only?.type !== 'image') return undefined
  return { image: only as Tokens.Image, link }
}

function renderFigure({ image: { href, text, title }, link }: LinkedImage): string {
  const img = `<img src="${escapeHtml(href)}" alt="${escapeHtml(text)}">`
  const linked = link === undefined ? img : `<a href="${escapeHtml(link.href)}">${img}</a>`
  const label = title == null || title === '' ? '' : `<figcaption>${escapeHtml(title)}</figcaption>`
  return `<figure>${linked}${label}</figure>`
}

const blockAttributes =
  /^ {0,3}\{(:[^{}\n]{0,500}|[ \t]*(?:[.#][\w-]|[\w-]+=["\d])[^{}\n]{0,500})\}[ \t]*(?:\n+|$)/
const spanAttributes = /^\{(?::[^{}\n]{0,500}|[ \t]*(?:[.#][\w-]|[\w-]+=)[^{}\n]{0,500})\}/
/** kramdown also drops attribute lists after plain text. */
const textAttributes =
  /^\{:[ \t]*(?:[.#][\w-]+|[\w-]+=(?:"[^"{}\n]*"|'[^'{}\n]*'))(?:[ \t][^{}\n]{0,500})?\}/
const headingAttributes = /\s*\{(?::[^{}\n]{0,500}|[ \t]*[.#-][^{}\n]{0,500})\}\s*$/
const idPattern = /(?:^|[\s{:])#([^\s{}#.="'<>&]{1,200})/
const spans = new Set(['link', 'image', 'strong', 'em', 'codespan', 'del'])

/**
 * Attribute lists of kramdown, Hugo and others. Ids are kept. Other attributes belong to the old theme and are dropped.
 *
 *     ## A part {#my-id}          Text.              ![A](a.png){: .right }
 *                                 {: .lead #intro}
 */
export const attributeLists: MarkedExtension = {
  extensions: [
    {
      name: 'blockAttributes',
      level: 'block',
      start: (source) => lineStart(source, /\n {0,3}\{[^{}\n]{1,500}\}[ \t]*(?:\n|$)/),
      tokenizer(source) {
        const match = blockAttributes.exec(source)
        if (!match) return undefined
        return { type: 'blockAttributes', raw: match[0], id: idPattern.exec(match[1] ?? '')?.[1] }
      },
      renderer: () => '',
    },
    {
      name: 'spanAttributes',
      level: 'inline',
      start: (source) => {
        const at = source.indexOf('{')
        return at === -1 ? undefined : at
      },
      tokenizer(source, tokens) {
        if (this.lexer.state.inRawBlock) return undefined
        const match = (spans.has(tokens.at(-1)?.type ?? '') ? spanAttributes : textAttributes).exec(
          source,
        )
        return match ? { type: 'spanAttributes', raw: match[0] } : undefined
      },
      renderer: () => '',
    },
  ],
}

export function getExplicitId(heading: Tokens.Heading): string | undefined {
  return 'id' in heading && typeof heading.id === 'string' ? heading.id : undefined
}

/** Moves ids from attribute lists to the elements they belong to. */
export function applyAttributeIds(tokens: Token[]): void {
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading') extractHeadingId(token as Tokens.Heading)
    if (token.type !== 'blockAttributes' || typeof token['id'] !== 'string') continue
    const before = tokens.slice(0, at).findLast(({ type }) => type !== 'space')
    if (before?.type === 'heading') Object.assign(before, { id: token['id'] })
    else if (before !== undefined) {
      const html = `<a id="${escapeHtml(token['id'])}"></a>`
      const anchor: Tokens.HTML = { type: 'html', raw: '', pre: false, block: true, text: html }
      tokens[at] = anchor
    }
  }
}

function extractHeadingId(heading: Tokens.Heading): void {
  const { tokens } = heading
  const attributes = tokens.at(-1)?.type === 'spanAttributes' ? tokens.pop() : undefined
  const explicitId = idPattern.exec(attributes?.raw ?? '')?.[1]
  if (explicitId !== undefined) Object.assign(heading, { id: explicitId })
  const last = tokens.at(-1)
  if (last?.type !== 'text') return
  const found = headingAttributes.exec(last.raw)
  if (found === null) return
  const id = idPattern.exec(found[0])?.[1]
  const label = last.raw.slice(0, found.index)
  Object.assign(last, { raw: label, text: label })
  if (id !== undefined) Object.assign(heading, { id })
}
