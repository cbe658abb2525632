/** The PHP Markdown Extra extensions: footnotes, definition lists and abbreviations. */

import type { MarkedExtension, Parser, Token, Tokens } from 'marked'

import { escapeHtml, unescapeHtml } from '../../common/encoding/text.ts'
import { footnoteMarker, noteLinesMax, readNoteLines } from '../syntax/note-content.ts'
import { lineStart } from './extensions.ts'

// Footnotes: `[^name]` in the text, `[^name]: the note` on a line of its own.
//
//     [^a]: One paragraph,            [^b]:
//     that may go on.                     Begins on the next line.
//
//         Another, further in.
//
// Notes are numbered in the order in which the text first refers to them. A reference without a note stays as text;
// a note without a reference is not shown.

export interface Footnotes {
  readonly extension: MarkedExtension
  /** The notes by name. The lexer adds them. */
  readonly notes: Map<string, Token[]>
  /**
   * Numbers the references in a post's HTML, and appends the notes that they refer to.
   * @param removeHidden - runs first, so that a hidden reference shows no note.
   */
  complete(html: string, parser: Parser, removeHidden: (html: string) => string): string
  /** Whether `complete` has left out a definition. */
  hasUnused(): boolean
}

const placeholder = /<sup class="fn"><a data-note="(\d+)"><\/a><\/sup>/g
const reference = /^\[\^([^\]\s]{1,64})\]/

/** Reads the content after a marker such as `[^a]:`, which is one paragraph followed by indented lines. */
function indentedText(
  source: string,
  marker: RegExp,
): { readonly raw: string; readonly text: string } {
  const lines = source.split('\n', noteLinesMax)
  const text = readNoteLines((at) => (at === 0 ? lines[0]?.replace(marker, '') : lines[at]))
  const raw = lines.slice(0, text.length).join('\n')
  const after = /^\n+/.exec(source.slice(raw.length))?.[0] ?? ''
  return { raw: raw + after, text: text.join('\n').trim() }
}

export function createFootnotes(): Footnotes {
  const notes = new Map<string, Token[]>()
  const referenced = new Map<string, { readonly number: number; uses: number }>()
  /** The name of each rendered reference. */
  const names: string[] = []
  /** A set, because marked reads some quotes twice. */
  const definitions = new Set<string>()
  let isInFootnote = false
  const extension: MarkedExtension = {
    renderer: {
      // An attribute cannot hold a reference, so it follows the image.
      image(image) {
        const references = image.tokens.filter(({ type }) => type === 'footnoteReference')
        const tokens = image.tokens.filter((token) => !references.includes(token))
        return (
          references.length > 0 && this.parser.parseInline([{ ...image, tokens }, ...references])
        )
      },
    },
    extensions: [
      {
        name: 'footnote',
        level: 'block',
        start: (source) => lineStart(source, /\n {0,3}\[\^[^\]\s]{1,64}\]:/),
        tokenizer(source) {
          const name = footnoteMarker.exec(source)?.[1]
          // Nested footnote definitions are left as text, which bounds the recursion.
          if (name === undefined || isInFootnote) return undefined
          const { raw, text } = indentedText(source, footnoteMarker)
          if (text === '') return undefined
          const { state } = this.lexer
          const { top } = state
          isInFootnote = true
          state.top = true
          const tokens = this.lexer.blockTokens(text, [])
          state.top = top
          isInFootnote = false
          definitions.add(`${name} ${text}`)
          if (!notes.has(name)) notes.set(name, tokens)
          return { type: 'footnote', raw, name, tokens }
        },
        renderer: () => '',
      },
      {
        name: 'footnoteReference',
        level: 'inline',
        start: (source) => source.indexOf('[^'),
        tokenizer(source) {
          const match = reference.exec(source)
          if (!match || !notes.has(match[1] ?? '')) return undefined
          return { type: 'footnoteReference', raw: match[0], name: match[1] ?? '' }
        },
        renderer: (token) =>
          `<sup class="fn"><a data-note="${names.push(String(token['name'])) - 1}"></a></sup>`,
      },
    ],
  }
  const numberReferences = (html: string): string =>
    html.replace(placeholder, (match, at: string) => {
      const name = names[Number(at)]
      if (name === undefined) return match
      const usage = referenced.get(name) ?? { number: referenced.size + 1, uses: 0 }
      usage.uses += 1
      referenced.set(name, usage)
      const id = usage.uses === 1 ? ` id="fnref-${usage.number}"` : ''
      return `<sup class="fn"><a href="#fn-${usage.number}"${id}>${usage.number}</a></sup>`
    })
  return {
    extension,
    notes,
    complete(html, parser, removeHidden) {
      const text = numberReferences(removeHidden(html))
      let items = ''
      // A note may refer to another: the map grows during the loop.
      for (const [name, { number }] of referenced) {
        const backlink = `<a href="#fnref-${number}" class="fn-back" aria-label="Back to content">↩</a>`
        const note = removeHidden(noteHtml(notes.get(name) ?? [], parser, backlink))
        items += `<li id="fn-${number}">${numberReferences(note)}</li>`
      }
      return items === '' ? text : `${text}<div class="footnotes"><hr><ol>${items}</ol></div>`
    },
    hasUnused: () => referenced.size < definitions.size,
  }
}

/** Renders a footnote, with the backlink at the end of its last paragraph. */
function noteHtml(tokens: Token[], parser: Parser, backlink: string): string {
  const html = renderBlockContent(tokens, parser)
  if (html.endsWith('</p>')) return `${html.slice(0, -4)} ${backlink}</p>`
  return isParagraph(tokens) ? `${html} ${backlink}` : `${html}<p>${backlink}</p>`
}

/** Renders block content, without the `<p>` wrapper if it is a single paragraph. */
function renderBlockContent(tokens: Token[], parser: Parser): string {
  const [first] = tokens
  return isParagraph(tokens) && first !== undefined
    ? parser.parseInline((first as Tokens.Paragraph).tokens)
    : parser.parse(tokens).trimEnd()
}

const isParagraph = (tokens: readonly Token[]): boolean =>
  tokens[0]?.type === 'paragraph' && tokens.slice(1).every(({ type }) => type === 'space')

// Definition lists and abbreviations, also supported by kramdown, goldmark and pandoc:
//
//     Rye                                 *[HTML]: Hyper Text Markup Language
//     : A grain,
//       or a town.

/** Matches term lines that start no other block, followed by at most one blank line and a colon. */
const terms =
  /^((?:(?! {4}|\t| {0,3}(?:[:#>|]|[-*+]\s|\d+[.)]\s|`{3}|~{3}))[^\n]+\n){1,20})\n?(?= {0,3}:[ \t]+\S)/
const termDefinition = /^ {0,3}:[ \t]+/

interface Item {
  readonly name: 'dt' | 'dd'
  readonly tokens: Token[]
}

export const definitionLists: MarkedExtension = {
  extensions: [
    {
      name: 'termList',
      level: 'block',
      tokenizer(source) {
        const items: Item[] = []
        let rest = source
        for (let found = terms.exec(rest); found !== null; found = terms.exec(rest)) {
          const [raw, lines = ''] = found
          for (const line of lines.trimEnd().split('\n')) {
            items.push({ name: 'dt', tokens: this.lexer.inline(line.trim()) })
          }
          rest = rest.slice(raw.length)
          while (termDefinition.test(rest)) {
            const { raw, text } = indentedText(rest, termDefinition)
            items.push({ name: 'dd', tokens: this.lexer.blockTokens(text, []) })
            rest = rest.slice(raw.length)
          }
        }
        const raw = source.slice(0, source.length - rest.length)
        return raw === '' ? undefined : { type: 'termList', raw, items }
      },
      renderer(token) {
        const items = (token['items'] as readonly Item[]).map(({ name, tokens }) => {
          const html =
            name === 'dt'
              ? this.parser.parseInline(tokens)
              : renderBlockContent(tokens, this.parser)
          return `<${name}>${html}</${name}>\n`
        })
        return `<dl>\n${items.join('')}</dl>\n`
      },
    },
  ],
}

const abbreviation = /^ {0,3}\*\[([^\]\n]{1,100})\]:[ \t]*([^\n]*)(?:\n+|$)/
const abbreviationsMax = 200

/** The extension is stateful, so create one per document. */
export function abbreviations(): MarkedExtension {
  const meanings = new Map<string, string>()
  let pattern: RegExp | undefined
  return {
    extensions: [
      {
        name: 'abbreviation',
        level: 'block',
        start: (source) => lineStart(source, /\n {0,3}\*\[/),
        tokenizer(source) {
          const [raw, name = '', meaning = ''] = abbreviation.exec(source) ?? []
          if (raw === undefined || meanings.size >= abbreviationsMax) return undefined
          meanings.set(name, meaning.trim())
          return { type: 'abbreviation', raw }
        },
        renderer: () => '',
      },
    ],
    renderer: {
      text(token: Tokens.Text | Tokens.Escape) {
        if (meanings.size === 0 || 'tokens' in token) return false
        pattern ??= buildWordPattern(meanings.keys())
        return unescapeHtml(token.text)
          .split(pattern)
          .map((part, at) => {
            const html = escapeHtml(part)
            const meaning = at % 2 === 0 ? undefined : meanings.get(part)
            return meaning === undefined
              ? html
              : `<abbr title="${escapeHtml(meaning)}">${html}</abbr>`
          })
          .join('')
      },
    },
  }
}

function buildWordPattern(names: Iterable<string>): RegExp {
  const quoted = [...names]
    .sort((a, b) => b.length - a.length)
    .map((name) => name.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&'))
  return new RegExp(`(?<![\\p{L}\\p{N}])(${quoted.join('|')})(?![\\p{L}\\p{N}])`, 'u')
}
