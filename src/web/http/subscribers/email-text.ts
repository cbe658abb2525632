/** Converts the output of `simplifyForEmail` to the plain-text part of an email. */

import { Parser } from 'htmlparser2'

/** Formatting that changes the meaning: without delimiters, 10³ would read as 103. */
const delimiters: Readonly<Record<string, readonly [open: string, close: string]>> = {
  del: ['~~', '~~'],
  s: ['~~', '~~'],
  sup: ['^(', ')'],
  sub: ['_(', ')'],
}

/** Keeps no-break spaces, which indent verse. */
const trimStart = (text: string): string => text.replace(/^[ \t\n]+/, '')

/** Preserves paragraphs, lists and code. Links are followed by their URL, and images become their alt text. */
export function toEmailText(html: string): string {
  const paragraph = /^(?:p|h\d|pre|blockquote|ul|ol|dl|table|div|hr|figure|figcaption|summary)$/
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
      write(delimiters[name]?.[0] ?? '')
      if (name === 'a') urls.push(href)
      if (name === 'a' || name === 'blockquote') buffers.push('')
    },
    ontext(text) {
      const isLineBegun = !/[\n ]$/.test((buffers.at(-1) ?? '').slice(-1) || '\n')
      const content = text.replace(/[ \t\n]+/g, ' ')
      write(isCode ? text : isLineBegun ? content : trimStart(content))
    },
    onclosetag(name) {
      if (name === 'a') {
        const content = buffers.pop() ?? ''
        const url = urls.pop() ?? ''
        write(url === '' || content === url ? content : `${content} <${url}>`.trimStart())
      }
      if (name === 'blockquote')
        write(
          trimStart(buffers.pop() ?? '')
            .trimEnd()
            .replace(/^/gm, '> '),
        )
      write(delimiters[name]?.[1] ?? '')
      if (name === 'td' || name === 'th') write('\t')
      if (name === 'pre') isCode = false
      if (name === 'ul' || name === 'ol') numbers.pop()
      if (paragraph.test(name)) endLine('\n\n')
    },
  }).end(html)
  return trimStart(buffers.join('')).trimEnd()
}
