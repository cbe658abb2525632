/**
 * Markdown as authors and commenters write it → HTML that is safe in a page.
 *
 * Synchronous: `rendered-posts.ts` caches results and renders long texts in a worker.
 */

import { slug } from 'github-slugger'
import { LRUCache } from 'lru-cache'
import { Marked, Tokenizer, type MarkedExtension } from 'marked'
import { DomHandler, Parser } from 'htmlparser2'

import { escapeFormulas } from '../../import/html/formulas.ts'
import { escapeHtml, unescapeHtml, decodeUri } from '../../kernel/text.ts'
import { abbreviations, termLists, createFootnotes } from './markdown-extra.ts'
import {
  attributeLists,
  commentRules,
  postRules,
  settleAttributes,
  statedId,
} from './marked-rules.ts'
import { playerLines } from './players.ts'
import { sanitize } from './sanitize.ts'

/** A longer Markdown text is rendered in a worker: 850 kB take about 0.3 s. */
const renderInlineCharsMax = 16_384
/**
 * A worker renders posts with more emphasis marks and brackets, because marked's time grows with their square. Comments with
 * more are shown plain.
 */
const renderInlineMarksMax = 1_500
/** Cache of rendered comments. */
const renderedCommentsBytesMax = 8_388_608

/** A post's body → HTML. Headings start at h2 and never jump; each has an id and an anchor. */
export function renderPostMarkdown(source: string): string {
  const footnotes = createFootnotes()
  const formerIds = new FormerIds()
  const marked = new Marked(
    ...postRules,
    ...eastAsian(source),
    playerLines,
    attributeLists,
    termLists,
    abbreviations(),
    footnotes.extension,
    {
      renderer: {
        heading(token) {
          const { tokens, depth } = token
          const html = this.parser.parseInline(tokens)
          const text = html.replace(/<sup class="fn">.*?<\/sup>|<[^>]*>/g, '')
          // Published anchors spell out other entities (`#cafeacute`), and links depend on them.
          const words = text.replace(/&(?:#\w+|amp|lt|gt|quot|apos|nbsp);/g, unescapeHtml)
          if (words.trim() === '' && !html.includes('<img')) return ''
          const made = headingId(words)
          formerIds.remember(made, words)
          const id = escapeHtml(statedId(token) ?? made)
          // The words are the link, so that its name is theirs; a link cannot stand in a link.
          const linked = /<a[\s>]/.test(html) ? html : `<a class="self" href="#${id}">${html}</a>`
          return `<h${depth} id="${id}">${linked}</h${depth}>\n`
        },
      },
    },
  )
  const tokens = marked.lexer(escapeFormulas(source))
  settleAttributes(tokens)
  const html = marked.parser(tokens)
  const notes = footnotes.list(new marked.Parser(marked.defaults))
  return withOwnLinks(formerIds.addTo(sanitize(withReadableMath(html + notes), 'post')))
}

/** Whether the text may take long: marked's time grows with the square of the marks (60 kB of `*a_`: half a minute). */
export function isHeavy(source: string): boolean {
  if (source.length > renderInlineCharsMax) return true
  return (source.match(/[*_~`[\]<>!]/g)?.length ?? 0) > renderInlineMarksMax
}

function plainComment(source: string): string {
  const paragraphs = source.split(/\n{2,}/).filter((each) => each.trim() !== '')
  return paragraphs
    .map((each) => `<p>${escapeHtml(each.trim()).replaceAll('\n', '<br />')}</p>\n`)
    .join('')
}

/**
 * A comment's text → HTML: the small subset of Markdown, links marked as a stranger's. Strangers decide
 * what is rendered here: a text that could take long, or that the renderer fails on, is shown plain.
 */
export function renderCommentMarkdown(source: string): string {
  const known = keptComments.get(source)
  if (known !== undefined) return known
  const html = renderComment(source)
  keptComments.set(source, html)
  return html
}

/** A page with many comments is made again every few seconds. */
const keptComments = new LRUCache<string, string>({
  maxSize: renderedCommentsBytesMax,
  sizeCalculation: (html, source) => 2 * (html.length + source.length) + 256,
})

function renderComment(source: string): string {
  if (isHeavy(source)) return plainComment(source)
  try {
    const marked = new Marked(...commentRules(), ...eastAsian(source))
    return sanitize(marked.parse(escapeFormulas(source), { async: false }), 'comment')
  } catch {
    return plainComment(source)
  }
}

/** `C++ / Rust` is `c--rust`; a number tells equal ones apart (`sanitize.ts`). */
export function headingId(words: string): string {
  return slug(words.normalize('NFC').trim()) || 'section'
}

/** The older form: several blanks in a row are one hyphen, as in `c-rust`. */
function formerId(words: string): string {
  const id = words
    .normalize('NFC')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}\s_-]/gu, '')
    .trim()
    .replace(/\s+/g, '-')
  return id === '' ? 'section' : id
}

class FormerIds {
  /** Today's id → the older one, where they differ. */
  readonly #former = new Map<string, string>()

  remember(id: string, words: string): void {
    const former = formerId(words)
    if (former !== id) this.#former.set(id, former)
  }

  /** Adds targets for links to older ids, unless another element has that id. @param html - made by `sanitize.ts`. */
  addTo(html: string): string {
    if (this.#former.size === 0) return html
    const taken = new Set([...html.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id))
    return html.replace(/<h[1-6] id="([^"]*)">/g, (tag, id: string) => {
      const [, base = id, number = ''] = this.#former.has(id)
        ? []
        : (/^(.*?)(-\d+)$/.exec(id) ?? [])
      const former = this.#former.get(base)
      if (former === undefined || taken.has(former + number)) return tag
      taken.add(former + number)
      return `${tag}<span id="${former}${number}"></span>`
    })
  }
}

/*
 * MathML as plain HTML: `<mfrac>` becomes `a/b`, `<msup>` a superscript. Browsers parse the inside of MathML by rules of
 * its own, which attacks on sanitizers use; so no MathML gets into a page.
 *
 *     <math><msup><mi>x</mi><mn>2</mn></msup>…<annotation>x^2</annotation></math>   ──▶   x<sup>2</sup>…
 */

type Node = DomHandler['root']['children'][number]

const formula = /<math[\s>][\s\S]*?<\/math\s*>/gi
const depthMax = 60

function withReadableMath(html: string): string {
  if (!/<math[\s>]/i.test(html)) return html
  return html.replace(formula, (source) => {
    const handler = new DomHandler()
    new Parser(handler, { decodeEntities: true }).end(source)
    return `<span>${all(handler.root.children, 0).trim()}</span>`
  })
}

const all = (nodes: readonly Node[], depth: number): string =>
  nodes.map((node) => readable(node, depth + 1)).join('')

function readable(node: Node, depth: number): string {
  if (node.nodeType === 3) return 'data' in node ? escapeHtml(node.data.replace(/\s+/g, ' ')) : ''
  if (!('attribs' in node) || depth > depthMax) return ''
  const parts = node.children.filter((child) => 'attribs' in child)
  const part = (at: number): string => all(parts.slice(at, at + 1), depth)
  const whole = (): string => all(parts.length > 0 ? parts : node.children, depth)
  switch (node.name) {
    case 'mfrac':
      return `${grouped(part(0))}/${grouped(part(1))}`
    case 'msqrt':
      return `√${grouped(whole())}`
    case 'mroot':
      return `<sup>${part(1)}</sup>√${grouped(part(0))}`
    case 'msup':
    case 'mover':
      return `${part(0)}<sup>${part(1)}</sup>`
    case 'msub':
    case 'munder':
      return `${part(0)}<sub>${part(1)}</sub>`
    case 'msubsup':
    case 'munderover':
      return `${part(0)}<sub>${part(1)}</sub><sup>${part(2)}</sup>`
    case 'mfenced':
      return `(${parts.map((each) => readable(each, depth)).join(', ')})`
    case 'mo':
      return spacedSign(all(node.children, depth).trim())
    case 'mtable':
      return parts.map((row) => readable(row, depth)).join('; ')
    case 'mtr':
      return parts.map((cell) => readable(cell, depth)).join(', ')
    case 'mspace':
      return ' '
    case 'mtext':
      return all(node.children, depth)
    case 'semantics':
      return part(0)
    case 'annotation':
    case 'annotation-xml':
    case 'script':
    case 'style':
      return ''
    default:
      return parts.length > 0 ? whole() : all(node.children, depth).trim()
  }
}

/** In brackets, unless it is one letter or a number. */
const grouped = (html: string): string =>
  /^(?:\p{L}|[\p{N}.,]*)$/u.test(html) ? html : `(${html})`

const spacedSign = (sign: string): string =>
  /^(?:[=+−≤≥≠≈→←⇒⇔∈±×·-]|&lt;|&gt;)$/.test(sign) ? ` ${sign} ` : sign

/**
 * Links to a part of their own text, as other programs name its headings:
 *
 *     [安装](#Git-安装)       of "## Git 安装", which is `git-安装` here
 *     [Parts](#_2)            of "## Parts": the words of the link are those of the heading
 */
const heading = /<h[1-6] id="([^"]*)">(.*?)<\/h[1-6]>/gs
const link = /(<a (?:[^<>]*? )?href="#)([^"]+)("[^<>]*>)(.*?)(?=<\/a>)/gs

/** @param html - made by `sanitize.ts`. */
function withOwnLinks(html: string): string {
  const ids = new Set(
    Array.from(html.matchAll(/ id="([^"]*)"/g), ([, id = '']) => unescapeHtml(id)),
  )
  const isThere = (fragment: string): boolean => ids.has(fragment) || ids.has(decodeUri(fragment))
  const isWhole = [...html.matchAll(link)].every(([, , to = '']) => isThere(unescapeHtml(to)))
  if (isWhole) return html
  const headings = new Map<string, string>()
  for (const [, id = '', words = ''] of html.matchAll(heading)) {
    for (const key of [keyOf(id), keyOf(wordsOf(words))]) {
      if (!headings.has(key)) headings.set(key, id)
    }
  }
  return html.replace(link, (whole, start: string, to: string, end: string, words: string) => {
    const fragment = unescapeHtml(to)
    if (isThere(fragment)) return whole
    const id = headings.get(keyOf(decodeUri(fragment))) ?? headings.get(keyOf(wordsOf(words)))
    return id === undefined ? whole : start + id + end + words
  })
}

const wordsOf = (html: string): string => unescapeHtml(html.replace(/<[^<>]*>/g, ''))

/** Letters and digits alone, Latin ones without accents. */
const keyOf = (text: string): string =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/([a-z])\p{Mn}+/gu, '$1')
    .replace(/đ/g, 'd')
    .replace(/[^\p{L}\p{M}\p{N}]/gu, '') || text

// Chinese, Japanese, Korean, Thai and its neighbours write their words side by side. CommonMark wants a blank or
// punctuation beside `**` where its other neighbour is punctuation, and would show the asterisks of `**注意：**对于`. Here a
// mark beside such a letter may begin and end words, and so may `~~`. Their own punctuation ends an address.

const letter =
  /[\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3040-\u30ff\u3400-\u9fff\uac00-\ud7af\uf900-\ufaff]/
const letters = new RegExp(letter, 'g')
const punctuation = /[\u3000-\u3002\u3008-\u3011\uff01\uff08\uff09\uff0c\uff1a\uff1b\uff1f]/

const eastern = `(?:${letter.source}|${punctuation.source})`
const easternAtMark = new RegExp(`${eastern}[*~]|[*~]${eastern}`)
const marks = '(?:\\*{1,9}|~~)'
const other = '[^\\s*~]'
/** The neighbours of marks, of which one is of these languages: such a mark may begin or end anything. */
const neighbour = new RegExp(
  [
    `${eastern}(?=${marks}${other})`,
    `${other}(?=${marks}${eastern})`,
    `(?<=${other}${marks})${eastern}`,
    `(?<=${eastern}${marks})${other}`,
  ].join('|'),
  'g',
)

/** `API**「甲」**` */
const beforeSign = new RegExp(`^\\*{1,9}${punctuation.source}`)

/** Stands for a letter while marks are matched. */
const hyphen = '\u2010'

const emphasis: MarkedExtension = {
  hooks: { emStrongMask: (text) => text.replace(neighbour, 'a').replace(letters, hyphen) },
  tokenizer: {
    emStrong(source, masked, before) {
      let at = masked.length - source.length
      while (masked[at - 1] === '_') at -= 1
      // `用__attr__修饰` has no marks, as `snake_case` has none.
      if (source.startsWith('_') && masked[at - 1] === hyphen) return undefined
      const previous = beforeSign.test(source) ? hyphen : before?.replace(letter, hyphen)
      return Tokenizer.prototype.emStrong.call(this, source, masked, previous)
    },
  },
}

/** `(見る:https://a.example/b)を`: the bracket was opened before the address. */
const inBrackets = new RegExp(`^[^()]*(?:\\([^()]*\\)[^()]*)*(?=\\)${letter.source})`)

const addresses: MarkedExtension = {
  tokenizer: {
    url(source) {
      const found = Tokenizer.prototype.url.call(this, source)
      if (found === undefined) return undefined
      const [address = ''] = found.raw.split(punctuation, 1)
      const [inner = address] = inBrackets.exec(address) ?? []
      if (inner === found.raw) return found
      return Tokenizer.prototype.url.call(this, source.slice(0, inner.length))
    },
  },
}

/** The rules that the text needs: they cost time. */
function eastAsian(text: string): readonly MarkedExtension[] {
  return [
    ...(easternAtMark.test(text) ? [emphasis] : []),
    ...(punctuation.test(text) ? [addresses] : []),
  ]
}
