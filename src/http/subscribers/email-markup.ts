/**
 * Converts a post's HTML to email-safe HTML and to plain text.
 *
 * Outlook renders with Word, which supports neither `max-width` nor `srcset`, and other clients drop stylesheets.
 * Styles are therefore inlined, and images get a `width`.
 */

import { Parser } from 'htmlparser2'
import sanitizeHtml from 'sanitize-html'

export const emailWidth = 600
export const emailFont = 'font-family:Georgia,serif;font-size:17px;line-height:1.5'

const code = 'font-family:Consolas,Menlo,monospace;font-size:14px'
const cell = 'padding:4px 8px;border:1px solid #bbbbbb'
const heading = (px: number): string => `margin:24px 0 8px;font-size:${px}px;line-height:1.25`
const styles: Readonly<Record<string, string>> = {
  p: 'margin:0 0 16px',
  h2: heading(22),
  h3: heading(19),
  h4: heading(17),
  blockquote: 'margin:0 0 16px;padding:0 16px;border-left:3px solid #bbbbbb',
  pre: `margin:0 0 16px;white-space:pre-wrap;word-wrap:break-word;${code}`,
  code,
  table: 'margin:0 0 16px;border-collapse:collapse',
  th: cell,
  td: cell,
  img: 'max-width:100%;height:auto;border:0',
}

/** Word ignores these HTML5 elements. */
const blocks = ['figure', 'figcaption', 'section', 'details', 'summary']

function transformImage({ src = '', alt = '', width }: sanitizeHtml.Attributes): sanitizeHtml.Tag {
  // Few email clients display `data:` images.
  if (src.startsWith('data:')) return { tagName: 'span', attribs: {}, text: alt }
  const size = width === undefined ? {} : { width: String(Math.min(Number(width), emailWidth)) }
  return { tagName: 'img', attribs: { src, alt, ...size } }
}

const mediaToLink: sanitizeHtml.Transformer = (_name, { src = '' }) => ({
  tagName: 'a',
  attribs: { href: src },
  text: src,
})

/** @param html - sanitised, with absolute URLs. */
export function toEmailHtml(html: string): string {
  // Highlighting has no colours without the stylesheet, and triples the length.
  const tags = sanitizeHtml.defaults.allowedTags.filter((name) => name !== 'span')
  return sanitizeHtml(html, {
    allowedTags: [...tags, 'img', 'del', 'ins'],
    allowedAttributes: {
      '*': ['style', 'lang', 'dir'],
      a: ['href'],
      img: ['src', 'alt', 'width'],
      ol: ['start'],
      td: ['colspan', 'rowspan'],
      th: ['colspan', 'rowspan'],
    },
    parseStyleAttributes: false,
    transformTags: {
      ...Object.fromEntries(blocks.map((name) => [name, 'div'])),
      img: (_name, attribs) => transformImage(attribs),
      audio: mediaToLink,
      video: mediaToLink,
      '*': (tagName, attribs) => {
        const style = styles[tagName]
        return { tagName, attribs: style === undefined ? attribs : { ...attribs, style } }
      },
    },
  })
}

/** Preserves paragraphs, lists and code. Links are followed by their URL, and images become their alt text. */
export function toEmailText(html: string): string {
  const paragraph = /^(?:p|h\d|pre|blockquote|ul|ol|dl|table|div|hr)$/
  /** A stack of output buffers: the document, and each open blockquote or link. */
  const buffers = ['']
  const urls: string[] = []
  /** The next item number of each open list, or NaN for a bulleted list. */
  const numbers: number[] = []
  let isCode = false
  const write = (text: string): void => void buffers.push((buffers.pop() ?? '') + text)
  const endLine = (breaks: string): void => {
    if (buffers.at(-1)?.endsWith('\n\n') === true) return
    const text = (buffers.pop() ?? '').trimEnd()
    const isItem = numbers.length > 0 && /(?:^|\n) *(?:-|\d+\.)$/.test(text.slice(-40))
    buffers.push(text === '' ? '' : text + (isItem ? ' ' : numbers.length > 0 ? '\n' : breaks))
  }
  new Parser({
    onopentag(name, { href = '', alt = '', start = '1' }) {
      if (paragraph.test(name)) endLine('\n\n')
      else if (/^(?:br|li|tr|dt|dd)$/.test(name)) endLine('\n')
      if (name === 'pre') isCode = true
      if (name === 'ul' || name === 'ol') numbers.push(name === 'ol' ? Number(start) : Number.NaN)
      if (name === 'li') {
        const number = numbers.pop() ?? Number.NaN
        write(`${'  '.repeat(numbers.length)}${Number.isNaN(number) ? '-' : `${number}.`} `)
        numbers.push(number + 1)
      }
      if (name === 'img' && alt !== '') write(`[${alt}]`)
      if (name === 'a') urls.push(href)
      if (name === 'a' || name === 'blockquote') buffers.push('')
    },
    ontext(text) {
      const isLineBegun = !/[\n ]$/.test((buffers.at(-1) ?? '').slice(-1) || '\n')
      const content = text.replace(/[ \t\n]+/g, ' ')
      write(isCode ? text : isLineBegun ? content : content.trimStart())
    },
    onclosetag(name) {
      if (name === 'a') {
        const [content, url] = [buffers.pop() ?? '', urls.pop() ?? '']
        write(url === '' || content === url ? content : `${content} <${url}>`.trimStart())
      }
      if (name === 'blockquote') write((buffers.pop() ?? '').trim().replace(/^/gm, '> '))
      if (name === 'td' || name === 'th') write('\t')
      if (name === 'pre') isCode = false
      if (name === 'ul' || name === 'ol') numbers.pop()
      if (paragraph.test(name)) endLine('\n\n')
    },
  }).end(html)
  return buffers.join('').trim()
}
