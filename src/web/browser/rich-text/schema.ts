/**
 * The structure of a post in the rich-text editor. It allows only what Markdown can express.
 *
 * A `spelling` attribute records which of several equivalent syntaxes the source uses. It never affects the page.
 * The parse rules read the editor's own DOM and clipboard.
 */

import { Schema, type Mark, type MarkSpec, type Node, type NodeSpec } from 'prosemirror-model'

export interface ListSpelling {
  /** The first item's marker, with the spaces around it. */
  readonly marker: string
  readonly isLoose: boolean
}

export const calloutTypes = ['note', 'tip', 'important', 'warning', 'caution'] as const
export type CalloutType = (typeof calloutTypes)[number]

export const parseCalloutType = (name = ''): CalloutType | null =>
  calloutTypes.find((type) => type === name.toLowerCase()) ?? null

interface Attributes {
  /** Null unless the quote starts with a marker such as `[!NOTE]`. */
  readonly callout: CalloutType | null
  readonly level: number
  /** Null in a bulleted list. */
  readonly start: number | null
  readonly listSpelling: ListSpelling | null
  /** Null unless the item is a task. */
  readonly checked: boolean | null
  /** The text after an opening fence: the language, then options such as a title. */
  readonly info: string
  readonly label: string
  readonly align: 'left' | 'center' | 'right' | null
  readonly src: string
  readonly alt: string
  readonly title: string
  readonly href: string
  /** The Markdown of an inline leaf, including its delimiters. */
  readonly source: string
  readonly spelling: string | null
}

/** ProseMirror does not type attributes. Each node or mark has only those that the schema gives it. */
export const getAttributes = ({ attrs }: Node | Mark): Attributes => attrs as Attributes

function withDefaults(values: Partial<Attributes & Record<'colspan' | 'rowspan', 1>>) {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, { default: value }]),
  )
}

const readAttributes =
  (...names: readonly string[]) =>
  (element: HTMLElement) =>
    Object.fromEntries(names.map((name) => [name, element.getAttribute(name) ?? '']))

const autoDirection = { dir: 'auto' }
const verbatim = { content: 'text*', marks: '', code: true, defining: true, createGapCursor: true }
const inlineLeaf = { group: 'inline', inline: true }

function defineSourceLeaf(className: string): NodeSpec {
  return {
    ...inlineLeaf,
    attrs: withDefaults({ source: '' }),
    leafText: (node) => getAttributes(node).source,
    toDOM: (node) => ['span', { class: className, dir: 'ltr' }, getAttributes(node).source],
    parseDOM: [
      { tag: `span.${className}`, getAttrs: ({ textContent }) => ({ source: textContent }) },
    ],
  }
}

function defineEmphasis(tag: string, alias: string): MarkSpec {
  return {
    attrs: withDefaults({ spelling: null }),
    toDOM: () => [tag, 0],
    parseDOM: [{ tag }, { tag: alias }],
  }
}

/** A format that Markdown can express only as HTML. It has no command that ends it, so typing does not extend it. */
function defineElement(tag: string): MarkSpec {
  return { inclusive: false, toDOM: () => [tag, 0], parseDOM: [{ tag: `${tag}:not([class])` }] }
}

export const schema = new Schema({
  nodes: {
    doc: { content: '(block | source | footnote)+' },
    paragraph: {
      group: 'block',
      content: 'inline*',
      toDOM: () => ['p', autoDirection, 0],
      parseDOM: [{ tag: 'p' }],
    },
    heading: {
      group: 'block',
      content: 'inline*',
      defining: true,
      attrs: withDefaults({ level: 2 }),
      toDOM: (node) => [`h${getAttributes(node).level}`, autoDirection, 0],
      parseDOM: [1, 2, 3, 4, 5, 6].map((level) => ({ tag: `h${level}`, attrs: { level } })),
    },
    quote: {
      group: 'block',
      content: 'block+',
      defining: true,
      attrs: withDefaults({ callout: null }),
      toDOM: (node) => ['blockquote', { 'data-callout': getAttributes(node).callout }, 0],
      parseDOM: [
        {
          tag: 'blockquote',
          getAttrs: ({ dataset }) => ({ callout: parseCalloutType(dataset['callout']) }),
        },
      ],
    },
    list: {
      group: 'block',
      content: 'item+',
      attrs: withDefaults({ start: null, listSpelling: null }),
      toDOM(node) {
        const { start } = getAttributes(node)
        return start === null ? ['ul', 0] : ['ol', { start }, 0]
      },
      parseDOM: [
        { tag: 'ul' },
        { tag: 'ol', getAttrs: (element) => ({ start: (element as HTMLOListElement).start }) },
      ],
    },
    item: {
      content: 'paragraph block*',
      defining: true,
      attrs: withDefaults({ checked: null, spelling: null }),
      toDOM: (node) => ['li', { 'data-checked': getAttributes(node).checked }, 0],
      parseDOM: [
        {
          tag: 'li',
          getAttrs: ({ dataset: { checked } }) => ({
            checked: checked ? checked === 'true' : null,
          }),
        },
      ],
    },
    /** Markdown that no other node represents, such as HTML or link definitions. */
    source: {
      ...verbatim,
      toDOM: () => ['pre', { class: 'source', spellcheck: 'false' }, 0],
      parseDOM: [{ tag: 'pre.source', preserveWhitespace: 'full' }],
    },
    codeBlock: {
      ...verbatim,
      group: 'block',
      attrs: withDefaults({ info: '', spelling: null }),
      toDOM: (node) => ['pre', { 'data-info': getAttributes(node).info }, 0],
      parseDOM: [
        {
          tag: 'pre',
          preserveWhitespace: 'full',
          getAttrs: ({ dataset: { info = '' } }) => ({ info }),
        },
      ],
    },
    /** Captioned images: a single one, or several side by side. Other images are inline content. */
    gallery: {
      group: 'block',
      content: 'figure+',
      selectable: false,
      createGapCursor: true,
      allowGapCursor: false,
      toDOM: () => ['div', { class: 'figures' }, 0],
      parseDOM: [{ tag: 'div.figures' }],
    },
    /** An image whose content is its caption. Its spelling is the HTML before the caption, or `"` for a title. */
    figure: {
      content: '(text | lineBreak | formula | inlineSource)*',
      attrs: withDefaults({ src: '', alt: '', href: '', spelling: null }),
      toDOM(node) {
        const { src, alt, href, spelling } = getAttributes(node)
        const data = {
          'data-src': src,
          'data-alt': alt,
          'data-href': href,
          'data-spelling': spelling,
        }
        return ['figure', data, ['img', { src, alt }], ['figcaption', 0]]
      },
      parseDOM: [
        {
          tag: 'figure[data-src]',
          contentElement: 'figcaption',
          getAttrs: ({ dataset }) => dataset,
        },
      ],
    },
    divider: { group: 'block', toDOM: () => ['hr'], parseDOM: [{ tag: 'hr' }] },
    footnote: {
      content: 'paragraph block*',
      defining: true,
      attrs: withDefaults({ label: '' }),
      toDOM: (node) => ['div', { class: 'footnote', 'data-label': getAttributes(node).label }, 0],
      parseDOM: [
        { tag: 'div.footnote[data-label]', getAttrs: ({ dataset: { label } }) => ({ label }) },
      ],
    },
    /** The first row is the header. */
    table: {
      group: 'block',
      content: 'row+',
      tableRole: 'table',
      isolating: true,
      toDOM: () => ['table', ['tbody', 0]],
      parseDOM: [{ tag: 'table' }],
    },
    row: {
      content: 'cell+',
      tableRole: 'row',
      allowGapCursor: false,
      toDOM: () => ['tr', 0],
      parseDOM: [{ tag: 'tr' }],
    },
    cell: {
      content: 'inline*',
      tableRole: 'cell',
      isolating: true,
      // prosemirror-tables reads the spans, but Markdown has no merged cells.
      attrs: withDefaults({ align: null, colspan: 1, rowspan: 1 }),
      toDOM: (node) => ['td', { 'data-align': getAttributes(node).align }, 0],
      parseDOM: [{ tag: 'td, th', getAttrs: ({ dataset: { align = null } }) => ({ align }) }],
    },
    text: { group: 'inline' },
    lineBreak: {
      ...inlineLeaf,
      selectable: false,
      linebreakReplacement: true,
      leafText: () => '\n',
      toDOM: () => ['br'],
      parseDOM: [{ tag: 'br' }],
    },
    image: {
      ...inlineLeaf,
      draggable: true,
      attrs: withDefaults({ src: '', alt: '', title: '' }),
      toDOM: ({ attrs }) => ['img', attrs],
      parseDOM: [{ tag: 'img[src]', getAttrs: readAttributes('src', 'alt', 'title') }],
    },
    footnoteReference: {
      ...inlineLeaf,
      selectable: false,
      attrs: withDefaults({ label: '' }),
      leafText: (node) => `[^${getAttributes(node).label}]`,
      toDOM: (node) => ['sup', { class: 'footnote-reference' }, getAttributes(node).label],
      parseDOM: [
        { tag: 'sup.footnote-reference', getAttrs: ({ textContent }) => ({ label: textContent }) },
      ],
    },
    formula: defineSourceLeaf('formula'),
    /** An HTML tag, a complete video or audio element, or an attribute list. */
    inlineSource: defineSourceLeaf('source'),
  },
  marks: {
    link: {
      attrs: withDefaults({ href: '', title: '', spelling: null }),
      toDOM(mark) {
        const { href, title } = getAttributes(mark)
        return ['a', { href, title: title || null }, 0]
      },
      parseDOM: [{ tag: 'a[href]', getAttrs: readAttributes('href', 'title') }],
    },
    strong: defineEmphasis('strong', 'b'),
    em: defineEmphasis('em', 'i'),
    del: defineEmphasis('del', 's'),
    sup: defineElement('sup'),
    sub: defineElement('sub'),
    u: defineElement('u'),
    kbd: defineElement('kbd'),
    mark: defineElement('mark'),
    small: defineElement('small'),
    code: { code: true, toDOM: () => ['code', 0], parseDOM: [{ tag: 'code' }] },
  },
})

export const { nodes, marks } = schema
