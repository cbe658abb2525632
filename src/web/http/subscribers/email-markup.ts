/**
 * Converts a post's HTML to email-safe HTML.
 *
 *     post HTML ─▶ simplifyForEmail ─▶ inlineStyles
 *                                   └▶ toEmailText
 *
 * Outlook renders with Word, which supports neither `max-width`, `srcset` nor WebP, and other clients drop stylesheets.
 * Styles are therefore inlined, and images get a `width`.
 */

import { DomUtils, parseDocument } from 'htmlparser2'
import sanitizeHtml from 'sanitize-html'

import { escapeHtml } from '../../../common/encoding/text.ts'
import { withPortableImages } from '../rendering/image-srcset.ts'
import { withEmailMath } from '../../../content/markdown/math/readable-math.ts'
import { emailWidth, type EmailStyles } from './email-styles.ts'

type Element = ReturnType<typeof DomUtils.getElementsByTagName>[number]

/** Word ignores these HTML5 elements. */
const html5Blocks = new Set(['figure', 'figcaption', 'section', 'details', 'summary'])
/** On phones, tables with more columns show each row as a list of labelled values. */
const phoneColumnsMax = 3
/** A label is repeated in every row, so a table with longer headings scrolls instead. */
const labelCharsMax = 60

function transformImage({ src = '', alt = '', width }: sanitizeHtml.Attributes): sanitizeHtml.Tag {
  // Few email clients display `data:` images.
  if (src.startsWith('data:')) return { tagName: 'span', attribs: {}, text: alt }
  const size =
    width === undefined
      ? { width: String(emailWidth), class: 'unsized' }
      : { width: String(Math.min(Number(width), emailWidth)) }
  return { tagName: 'img', attribs: { src, alt, ...size } }
}

const mediaToLink: sanitizeHtml.Transformer = (_name, { src = '' }) => ({
  tagName: 'a',
  attribs: { href: src },
  text: src,
})

/**
 * Removes or replaces what email clients cannot display.
 * @param html - sanitised, with absolute URLs.
 */
export function simplifyForEmail(html: string): string {
  return sanitizeHtml(withEmailMath(withPortableImages(html)), {
    allowedTags: [...sanitizeHtml.defaults.allowedTags, ...html5Blocks, 'img', 'del', 'ins'],
    allowedAttributes: {
      '*': ['class', 'lang', 'dir'],
      a: ['href'],
      img: ['src', 'alt', 'width'],
      ol: ['start'],
      td: ['colspan', 'rowspan'],
      th: ['colspan', 'rowspan'],
    },
    transformTags: {
      img: (_name, attribs) => transformImage(attribs),
      audio: mediaToLink,
      video: mediaToLink,
    },
  })
}

const childElements = ({ children }: Element): Element[] =>
  children.filter((node) => 'attribs' in node)

/** Adds the hidden column labels that the phone layout reveals, if the table is wide and has a simple header. */
function labelCells(table: Element): void {
  const [header = [], ...rows] = DomUtils.getElementsByTagName('tr', table).map(childElements)
  const labels = header.map((cell) => DomUtils.textContent(cell))
  const canStack =
    labels.length > phoneColumnsMax &&
    labels.every((label) => label.length <= labelCharsMax) &&
    childElements(table).some(
      (child) => child.name === 'thead' && childElements(child).length === 1,
    ) &&
    rows.length > 0 &&
    rows.every((cells) => cells.length === labels.length)
  if (!canStack) return
  table.attribs['class'] = 'stacked'
  for (const [at, cell] of rows.flatMap((cells) => [...cells.entries()])) {
    const [label] = parseDocument(`<b class="label">${escapeHtml(labels[at] ?? '')}</b>`).children
    if (label !== undefined) DomUtils.prependChild(cell, label)
  }
}

/** The keys of `EmailStyles` that match an element itself: its name, then its classes. */
const selectorsFor = ({ name, attribs }: Element): string[] => [
  name,
  ...(attribs['class']?.split(' ').map((className) => `.${className}`) ?? []),
]

/** @param html - from `simplifyForEmail`. */
export function inlineStyles(html: string, styles: EmailStyles): string {
  const document = parseDocument(html)
  DomUtils.getElementsByTagName('table', document).forEach(labelCells)
  for (const item of DomUtils.getElementsByTagName('li', document)) {
    if (childElements(item)[0]?.attribs['class'] === 'task') item.attribs['class'] = 'task-item'
  }

  const render = (nodes: Element['children'], parent: readonly string[]): string =>
    nodes
      .map((node) => {
        if (!('attribs' in node)) return escapeHtml(DomUtils.textContent(node))
        const own = selectorsFor(node)
        const nested = parent
          .map((selector) => `${selector}>${node.name}`)
          .findLast((key) => key in styles)
        const style = own
          .with(0, nested ?? node.name)
          .flatMap((key) => styles[key] ?? [])
          .join(';')
        const content = render(node.children, own)
        const attributes = Object.entries({ ...node.attribs, ...(style === '' ? {} : { style }) })
          // Highlighted code has many spans, and the stylesheet needs none of their classes.
          .filter(([name]) => name !== 'class' || node.name !== 'span')
          .map(([name, value]) => ` ${name}="${escapeHtml(value)}"`)
          .join('')
        if (node.name === 'span' && attributes === '') return content
        const name = html5Blocks.has(node.name) ? 'div' : node.name
        const isVoid = /^(?:img|br|hr|wbr|col)$/.test(name)
        return `<${name}${attributes}>${isVoid ? '' : `${content}</${name}>`}`
      })
      .join('')
  return render(document.children, [])
}
