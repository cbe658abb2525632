/** Compares a post's source with its rendered HTML, and describes what the import lost or left unconverted. */

import { firstCharacters } from '../../../../buckets/names.ts'
import { limits } from '../../../common/limits.ts'
import type { Rendering, RenderWarning } from '../../../content/syntax/render-result.ts'
import { decodeUri, oneLine, unique } from '../../../common/encoding/text.ts'
import type { OriginalPost, SourcePost } from '../source/import-source.ts'
import { replaceEnclosed } from '../../../content/syntax/fences.ts'
import { isInside } from '../../../content/syntax/markdown-code.ts'
import { literalRanges } from '../text/literals.ts'
import { findings, templateNotes, type Note } from '../text/notes.ts'
import { splitWords } from '../text/words.ts'
import { decoratingScript, type Content } from './html-content.ts'
import { splitPlainLines } from './plain-lines.ts'
import { RenderedPost } from './rendered-post.ts'
import { placeholder, readSource, templateTag } from './source-content.ts'

const findingCharsMax = 100
/** Per post and kind of finding. */
const findingsMax = 100

/** Template tags, closing shortcodes, attribute lists, callouts, directives, TeX and Markdown links that show as text. */
const leftoverSyntax = new RegExp(
  [
    templateTag,
    /\[\/[a-z][\w-]{1,40}\]|\[[a-z][\w-]{1,40} [\w-]{1,40}=[^[\]\n]{1,300}\]/,
    /\{:\s{0,9}[.#a-z][^{}]{0,200}\}|^:::[^\n]*|^\.\. [\w-]{1,40}::/,
    /\$[^$\n]{0,200}?(?:\\[a-zA-Z]{2}|\^[\w{]|_\{)[^$\n]{0,200}\$|\\[a-zA-Z]{2,20}\{[^{}\n]{0,80}\}/,
    /!?\[[^[\]\n]{0,300}\]\(<?(?:https?:|\.{0,2}\/)[^\s()]{0,300}\)?|!\[[^[\]\n]{0,300}\]\(/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gm',
)

/** Headings, fences and bold text that show as text, usually because they directly follow HTML. */
const leftoverMarkdown =
  /^(?:#{2,6} \S|```)[^\n]{0,100}|(?<![\w*])\*\*\p{L}[^*\n]{0,100}(?<! )\*\*(?![\w*])/gmu

/** Comments that Gatsby and Docusaurus remove from code when they highlight its lines. */
const codeMarker =
  /(?:\/\/|#|\/\*|<!--) ?(?:highlight|hide)-(?:(?:next-)?line|start|end|range ?\{[\d, -]{1,40}\})(?= ?(?:\*\/|-->)|[ \t]*$)/gm

export interface CheckedPost {
  readonly notes: readonly Note[]
  /** The rendered links and media, for `link-check.ts`. */
  readonly content: Pick<Content, 'links' | 'media'>
}

/**
 * @param post - has the body as it is stored, and the notes from its conversion.
 * @returns one note for each difference.
 */
export async function checkContent(
  original: OriginalPost,
  post: SourcePost,
  render: (markdown: string) => Promise<Rendering>,
): Promise<CheckedPost> {
  const { rest, plain } = splitPlainLines(post.body)
  const { html, warnings } = rest.trim() === '' ? { html: '', warnings: [] } : await render(rest)
  const metadata = [post.title, post.summary, post.author, ...post.tags].join('\n')
  // Formulas are compared by their TeX source.
  const withTex = html.replace(/<math .*?<annotation [^>]*>([^<]*).*?<\/math>/gs, '<code>$1</code>')
  const rendered = new RenderedPost(withTex, metadata, original.site?.hosts, plain)
  const source = readSource(withoutLines(original, new Set(plain)))
  const rejected = (kind: RenderWarning['kind']): readonly string[] =>
    warnings
      .filter((warning) => warning.kind === kind)
      .map(({ source: text, reason }) =>
        reason === undefined ? text : `${shorten(text, 50)} (${reason})`,
      )
  const elements = rejected('element')
  // In Markdown, the renderer sees the author's elements. The conversion from other syntaxes drops some itself.
  const dropped = original.syntax === 'markdown' ? [] : source.widgets
  const notes = [
    ...toNotes(
      findings.text,
      findMissingText(source, rendered).map((part) => `"${part}"`),
    ),
    ...toNotes(
      findings.urls,
      findMissingUrls(source, rendered).filter((url) => !elements.some((tag) => tag.includes(url))),
    ),
    ...toNotes(findings.elements, [
      ...elements.filter((tag) => tag !== '<style>' && !decoratingScript.test(tag)),
      ...dropped.filter((tag) => !rendered.mentions(tag.slice(0, -1))),
    ]),
    ...toNotes(findings.formulas, rejected('formula')),
    ...toNotes(findings.fences, rejected('fence')),
    ...toNotes(
      findings.tags,
      post.notes
        .filter(({ kind }) => Object.values<string>(templateNotes).includes(kind))
        .map(({ text }) => text.replace(/ .*/, '')),
    ),
    ...toNotes(findings.syntax, [
      ...findLeftovers(original, rendered.content),
      ...findCodeMarkers(post.body),
    ]),
  ]
  return { notes, content: rendered.content }
}

/** Leaves out the plain lines that the conversion did not change. */
function withoutLines(original: OriginalPost, plain: ReadonlySet<string>): OriginalPost {
  if (original.syntax !== 'markdown') return original
  return {
    ...original,
    text: original.text
      .split('\n')
      .filter((line) => !plain.has(line))
      .join('\n'),
  }
}

function shorten(text: string, charsMax: number): string {
  const line = oneLine(text.replaceAll(placeholder, ''))
  return line.length > charsMax ? `${firstCharacters(line, charsMax)}…` : line
}

function toNotes(kind: string, texts: readonly string[]): readonly Note[] {
  return unique(texts)
    .slice(0, findingsMax)
    .map((text) => ({ kind, text: shorten(text, findingCharsMax) }))
}

function findMissingText({ text, labels }: Content, rendered: RenderedPost): readonly string[] {
  const lines = `${text}\n${labels}`.split('\n')
  return lines.map((line) => rendered.missingText(line).trim()).filter((part) => part !== '')
}

function findMissingUrls({ links, media }: Content, rendered: RenderedPost): readonly string[] {
  return unique([...media, ...links]).filter((url) => !rendered.matchUrl(url))
}

function findCodeMarkers(body: string): readonly string[] {
  const markers = [...body.matchAll(codeMarker)]
  const code = markers.length === 0 ? [] : literalRanges(body, ['fenced'])
  return markers.filter(({ index }) => isInside(code, index)).map(([marker]) => marker)
}

function findLeftovers(
  { text, syntax }: OriginalPost,
  { prose, links, media }: Content,
): readonly string[] {
  const urls = [...links, ...media]
    .filter((url) => /[{[%]/.test(url))
    .map((url) => decodeUri(url.slice(0, limits.urlCharsMax)))
  const markdown = syntax === 'markdown' ? (prose.match(leftoverMarkdown) ?? []) : []
  const found = [
    ...[prose, ...urls].flatMap((item) => item.match(leftoverSyntax) ?? []),
    // An author who wants to show such characters escapes them.
    ...markdown
      .slice(0, findingsMax)
      .filter((part) => text.includes(part) && !text.includes(`\\${part}`)),
  ]
  if (found.length === 0) return []
  // A post about templates may display escaped tags on purpose.
  const key = (tag: string): string => splitWords(tag).join('')
  const escaped = new Set(
    text
      .match(templateTag)
      ?.filter((tag) => tag.includes('/*'))
      .map(key),
  )
  replaceEnclosed(text, /\{%-? *raw *-?%\}/g, 'endraw', (inner) => {
    for (const tag of inner.match(leftoverSyntax) ?? []) escaped.add(key(tag))
    return undefined
  })
  return found.filter((tag) => !escaped.has(key(tag)))
}
