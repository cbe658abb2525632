/** Our renderers for marked. Their HTML is not safe yet: it must pass `sanitize.ts`. */

import { Tokenizer, type MarkedExtension, type Tokens } from 'marked'

import { upperFirst, escapeHtml, unescapeHtml } from '../../common/encoding/text.ts'
import { matchCommentLiteral } from '../syntax/comment-literals.ts'
import { matchesOutsideCode } from '../syntax/fences.ts'
import { toShownText } from '../syntax/hidden-parts.ts'
import { isListNumbering } from '../syntax/list-numbers.ts'
import { blockAttributes } from './attribute-lists.ts'
import { renderCode, renderPostCode } from './code-blocks.ts'
import { collectImages, type LinkedImage } from './linked-images.ts'
import { alertMark, strikethrough } from './post-syntax.ts'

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

/** Not a list marker: a year, a number with a leading zero, or the start of a date such as `3. 5. 2027`. */
const numberAsText = /^ {0,3}(?:\d{4}|0\d|\d+\. (?:- )?\d+\. )/

export const postRenderers: MarkedExtension = {
  gfm: true,
  renderer: {
    code: renderPostCode,
    image(image) {
      const text = readAlt(image)
      const tokens = [{ type: 'text', raw: text, text }]
      return text !== image.text && this.parser.parseInline([{ ...image, text, tokens }])
    },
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

/** Creates the rules for one comment: no tables, images, headings or HTML, and a highlighting budget. */
export function commentRules(comment: string): readonly MarkedExtension[] {
  // Bullets would hide the signs of "+ 1", and of "+ cheap" above "- loud".
  const hasLine = (start: RegExp): boolean =>
    matchesOutsideCode(comment, start, 'comment').length > 0
  const hasSigns = hasLine(/^\+ \d/gm) || (hasLine(/^\+ /gm) && hasLine(/^- /gm))
  let charsLeft: number = commentHighlightCharsMax
  return [
    { ...postRenderers, breaks: true },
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
        list: (source) =>
          numberAsText.test(source) || (hasSigns && /^[+-] /.test(source)) ? undefined : false,
        // Angle brackets are text, and what follows them is Markdown as usual.
        html: () => undefined,
        tag: () => undefined,
        // marked would drop a second definition of a label.
        def(source) {
          const token = Tokenizer.prototype.def.call(this, source)
          return token && Object.hasOwn(this.lexer.tokens.links, token.tag) ? undefined : token
        },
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
        // Markdown would show the dates "3. Mai" and "17. Mai" as 3 and 4.
        list({ ordered, items }) {
          if (!ordered || isListNumbering(items.map(({ raw }) => raw))) return false
          const rendered = items.map(
            ({ raw, tokens }) =>
              `<li value="${Number.parseInt(raw, 10)}">${this.parser.parse(tokens)}</li>\n`,
          )
          return `<ol>\n${rendered.join('')}</ol>\n`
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

/**
 * Renders the images of one paragraph as a gallery, with their captions and links.
 *
 *     ![A](a.jpg "One")                 ┌────┐ ┌────┐
 *     [![B](b.jpg)](b-large.jpg)   ──▶  │ A  │ │ B  │
 *                                       └One─┘ └────┘
 */
function renderGallery(images: readonly LinkedImage[]): string {
  return `<div class="gallery">\n${images.map(renderFigure).join('\n')}\n</div>\n`
}

/** An attribute has no elements or comments, so they would become its text. */
function readAlt({ text }: Tokens.Image): string {
  // defence: hidden-in-alt
  return text.includes('<') ? toShownText(text) : text
}

function renderFigure({ image, link }: LinkedImage): string {
  const { href, title } = image
  const img = `<img src="${escapeHtml(href)}" alt="${escapeHtml(unescapeHtml(readAlt(image)))}">`
  const linked = link === undefined ? img : `<a href="${escapeHtml(link.href)}">${img}</a>`
  const label = title == null || title === '' ? '' : `<figcaption>${escapeHtml(title)}</figcaption>`
  return `<figure>${linked}${label}</figure>`
}
