/**
 * Converts MDX, Markdown with JavaScript modules and components, to Markdown. No code is run: text, images and links
 * in components are kept.
 *
 *     import map from './map.png'                ──▶  (nothing)
 *     <Image src={map} alt="A map" />            ──▶  ![A map](./map.png)
 *     <YouTube id="x" />                         ──▶  a link to the video
 *     <Aside title="Mind">**All** of it</Aside>  ──▶  **Mind**, and its content
 *     <Counter client:load />                    ──▶  (nothing, and a note)
 *
 * Runs in linear time. `remark-mdx` throws on an invalid expression or an
 * unclosed tag; here the rest of the text is kept.
 *
 * Source: mdxjs.com/docs/what-is-mdx, docs.astro.build/en/guides/integrations-guide/mdx.
 */

import type { Note } from '../text/notes.ts'
import {
  replaceMatches,
  replaceOutside,
  toEdit,
  applyEdits,
  type Edit,
} from '../../../content/syntax/fences.ts'
import { literalRanges, Literals } from '../text/literals.ts'
import { playerTag, markdownLink } from '../text/links.ts'

const moduleLine =
  /^import\s+(?!\s)(?:[\w$*{}\s,]{1,5000}\sfrom\s+)?['"][^'"\n]+['"];?[ \t]*(?:\n|$)|^export\s+(?:const|let|var|function|default|async|\*|\{)[^\n]*(?:\n(?![ \t]*\n)[^\n]*)*(?:\n|$)/gm
const importedFile = /^import\s+([\w$]+)\s+from\s+['"]([^'"\n]+)['"]/

const brokenTagsMax = 1_000
/** Components nested deeper than this only have their tags removed. */
const openTagsMax = 32
const indentMax = 200
const calloutName = /^(?:Aside|Callout|Admonition|Alert\w*|Note|Tip|Info|Warning|Caution|Danger)$/

/** An open component, with its converted content so far. */
interface OpenComponent {
  readonly name: string
  readonly parts: string[]
  readonly close: string
  /** A block-level callout, which becomes a blockquote. */
  readonly isCallout: boolean
}

const jsxAttribute = /<[a-z][\w.]*(?:\s[^<>{}]{0,1000})?\s[\w:-]+=\{/i

/** React sites also allow JSX in `.md` files: `<span style={{ color: 'red' }}>`. */
export function hasJsx(text: string): boolean {
  return jsxAttribute.test(text) && jsxAttribute.test(new Literals('markdown').mask(text))
}

/**
 * @param text - masked (`literals.ts`).
 * @param notes - receives the components that were skipped.
 */
export function convertMdx(text: string, notes: Note[]): string {
  const files = new Map<string, string>()
  const plain = replaceMatches(text, moduleLine, ([line]) => {
    const [, name, file] = importedFile.exec(line) ?? []
    if (name !== undefined && file !== undefined) files.set(name, file)
    return ''
  })
  return collapseBlankLines(withoutTags(withoutExpressions(plain), files, notes))
}

/** Docusaurus's `<CodeBlock>` around a template literal. */
const codeComponent =
  /^([ \t]*)<CodeBlock\b([^<>]{0,500})>\s*\{`((?:[^`\\]|\\[^]){1,20000})`\}\s*<\/CodeBlock>[ \t]*$/gm

/**
 * Converts code components to fenced code, which later steps leave unchanged.
 * @param text - not masked.
 */
export function convertCodeComponents(text: string): string {
  if (!text.includes('<CodeBlock')) return text
  const fenced = literalRanges(text, ['fenced'], 'mdx')
  return replaceOutside(
    text,
    fenced,
    codeComponent,
    ([, indent = '', attributes = '', literal = '']) => {
      const code = literal.replace(/\\([\\`$])/g, '$1').replace(/^\n|\n[ \t]*$/g, '')
      const [, language = 'text'] = /\blanguage=["']([\w+#-]+)/.exec(attributes) ?? []
      const title = /\btitle="[^"`\n]*"/.exec(attributes) ?? []
      const fence = code.includes('```') ? '~~~~' : '```'
      return [[fence + language, ...title].join(' '), code, fence]
        .join('\n')
        .replace(/^(?=.)/gm, indent)
    },
  )
}

/** Reduces several blank lines to one. */
function collapseBlankLines(text: string): string {
  const joined = replaceMatches(text, /\n(?:[ \t]*\n){2,}/g, () => '\n\n')
  return joined.replace(/^(?:[ \t]*\n)+|(?<=\n)(?:[ \t]*\n)+$/g, '')
}

/** Removes comments, and replaces `{'text'}` by the text. Other braces stay. */
function withoutExpressions(text: string): string {
  let commentEnd = 0
  const edits = Array.from(
    text.matchAll(/\{\/\*|\{(["'`])([^"'`{}\n]{0,2000})\1\}/g),
    (found): Edit => {
      if (found[0] !== '{/*') return toEdit(found, found[2])
      // Reuse the last search result, even a failed one, to stay linear.
      if (commentEnd !== -1 && commentEnd < found.index + 1)
        commentEnd = text.indexOf('*/}', found.index)
      return [found.index, commentEnd + 3, commentEnd === -1 ? undefined : '']
    },
  )
  return applyEdits(text, edits)
}

function withoutTags(text: string, files: ReadonlyMap<string, string>, notes: Note[]): string {
  const open: OpenComponent[] = []
  const output: string[] = []
  const parts = (): string[] => open.at(-1)?.parts ?? output
  let at = 0
  let broken = 0
  for (const { index } of text.matchAll(/<\/?[A-Za-z]/g)) {
    if (index < at) continue
    const tag = readTag(text, index)
    if (tag === undefined) broken += 1
    // Each broken tag costs a search of up to 10,000 characters.
    if (broken > brokenTagsMax) break
    // HTML tags are kept unless they contain expressions, which are not valid HTML.
    if (tag === undefined || (!/^[A-Z]/.test(tag.name) && tag.expressions.size === 0)) continue
    const lineStart = startOfLine(text, index)
    // Drops the indentation before a component.
    parts().push(text.slice(at, Math.max(at, lineStart ?? index)))
    at = tag.end
    if (tag.isClosing) {
      // A closing tag without an opening one is dropped.
      if (open.some(({ name }) => name === tag.name)) closeUntil(tag.name, open, output)
      continue
    }
    const [replacement, close] = componentText(tag, files)
    if (tag.isEmpty || close === undefined) {
      if (replacement === '') noteSkipped(tag, notes)
      parts().push(replacement)
    } else if (open.length < openTagsMax) {
      const isCallout = calloutName.test(tag.name) && lineStart !== undefined
      open.push({ name: tag.name, parts: [replacement], close, isCallout })
    }
  }
  parts().push(text.slice(at))
  while (open.length > 0) closeUntil(open.at(-1)?.name ?? '', open, output)
  return output.join('')
}

/** @returns undefined if other text precedes `at` on its line. */
function startOfLine(text: string, at: number): number | undefined {
  for (let start = at; at - start < indentMax; start--) {
    const before = text.charAt(start - 1)
    if (before === '' || before === '\n') return start
    if (before !== ' ' && before !== '\t') return undefined
  }
  return undefined
}

function closeUntil(name: string, open: OpenComponent[], output: string[]): void {
  for (let last = open.pop(); last !== undefined; last = open.pop()) {
    const into = open.at(-1)?.parts ?? output
    const content = dedent(last.parts.join(''))
    into.push(last.isCallout ? asQuotation(content) : content, last.close)
    if (last.name === name) return
  }
}

function asQuotation(text: string): string {
  return `${collapseBlankLines(text)
    .trim()
    .replace(/^/gm, '> ')
    .replace(/(?<! ) +$/gm, '')}\n`
}

/** @returns the text to write before and after the content. Without `close`, the tag encloses nothing. */
function componentText(
  tag: JsxTag,
  files: ReadonlyMap<string, string>,
): readonly [words: string, close?: string] {
  const { name, texts, expressions } = tag
  const source = texts.get('src') ?? resolveImportedFile(expressions.get('src'), files)
  if (/(?:^img|Image|Img|Picture|Figure)$/.test(name) && source !== undefined) {
    const caption = texts.get('caption') ?? ''
    return [`!${markdownLink(texts.get('alt') ?? caption, source, caption)}`]
  }
  const player = /^[A-Z]/.test(name) ? playerTag(source ?? '') : undefined
  if (player !== undefined) return [player]
  const id = texts.get('id') ?? texts.get('videoId') ?? texts.get('videoid') ?? ''
  if (/^(?:\w*YouTube|\w*Youtube)$/.test(name) && /^[\w-]{1,40}$/.test(id)) {
    return [`<https://www.youtube.com/watch?v=${id}>`]
  }
  if (/Vimeo$/.test(name) && /^\d{1,20}$/.test(id)) return [`<https://vimeo.com/${id}>`]
  const tabValue = name === 'TabItem' ? texts.get('value') : undefined
  const rawTitle =
    texts.get('title') ?? texts.get('label') ?? texts.get('summary') ?? tabValue ?? ''
  // Titles without letters are icons.
  const title = /[\p{L}\p{N}]/u.test(rawTitle) ? rawTitle : ''
  const url = texts.get('href') ?? texts.get('to') ?? texts.get('url')
  if (url !== undefined && /^[A-Z]/.test(name)) {
    const target = `<${url.replace(/[<>\n]/g, '')}>`
    if (!tag.isEmpty) return ['[', `](${target})`]
    return [title === '' && /^https?:/.test(url) ? target : title && `[${title}](${target})`]
  }
  // An HTML tag keeps its plain attributes.
  if (!/^[A-Z]/.test(name)) {
    const attributes = [...texts].map(
      ([key, value]) => ` ${key === 'className' ? 'class' : key}="${value}"`,
    )
    // An open frame or player would hide the rest of the post as its fallback.
    const end = tag.isEmpty && /^(?:iframe|video|audio)$/.test(name) ? `</${name}>` : ''
    return [`<${name}${attributes.join('')}>${end}`]
  }
  return [title && `**${title}**\n\n`, '']
}

/** The file of `{map}`, `{map.src}` or `{import('./map.png')}`. */
function resolveImportedFile(
  expression: string | undefined,
  files: ReadonlyMap<string, string>,
): string | undefined {
  if (expression === undefined) return undefined
  const path = /^(?:(?:await\s+)?import\(|require\()?\s*["'`]([^"'`]+)["'`]/.exec(expression)?.[1]
  return path ?? files.get(/^([\w$]+)(?:\.(?:src|default))?$/.exec(expression)?.[1] ?? '')
}

/** Removes the common indentation, which Markdown would read as code. */
function dedent(text: string): string {
  const indents = [...text.matchAll(/\n([ \t]*)(?=\S)/g)].map(([, indent]) => indent?.length ?? 0)
  const least = indents.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)
  return least === 0 || !Number.isFinite(least)
    ? text
    : text.replace(new RegExp(`\\n[ \\t]{1,${least}}`, 'g'), '\n')
}

function noteSkipped({ name }: JsxTag, notes: Note[]): void {
  const text = `<${name.slice(0, 60)}> cannot be rendered without its JavaScript`
  if (notes.some((note) => note.text === text)) return
  notes.push({ kind: 'skipped: MDX components', text })
}

interface JsxTag {
  readonly name: string
  /** Offset after its `>`. */
  readonly end: number
  readonly isClosing: boolean
  /** `<Name />` */
  readonly isEmpty: boolean
  /** Quoted attribute values. */
  readonly texts: ReadonlyMap<string, string>
  /** Attribute expressions, without their braces. */
  readonly expressions: ReadonlyMap<string, string>
}

/** The maximum length of a tag. */
const charsMax = 10_000

/**
 * Reads one JSX tag; expressions in braces are not parsed.
 *
 * @param at - offset of its `<`.
 * @returns undefined if there is no tag.
 */
function readTag(text: string, at: number): JsxTag | undefined {
  const [opening, slash = '', name = ''] =
    /^<(\/?)([A-Za-z][\w.:-]{0,100})/.exec(text.slice(at, at + 110)) ?? []
  if (opening === undefined) return undefined
  const texts = new Map<string, string>()
  const expressions = new Map<string, string>()
  const inner = text.slice(at + opening.length, at + charsMax)
  let position = 0
  while (position < inner.length) {
    const char = inner.charAt(position)
    if (char === '>') {
      const end = at + opening.length + position + 1
      const isEmpty = inner.charAt(position - 1) === '/'
      return { name, end, isClosing: slash === '/', isEmpty, texts, expressions }
    }
    if (char === '<') return undefined
    if (char !== '"' && char !== "'" && char !== '{') {
      position += 1
      continue
    }
    const end = char === '{' ? endOfBraces(inner, position) : inner.indexOf(char, position + 1)
    if (end < 0) return undefined
    const key = /([\w:-]{1,60})\s{0,10}=\s{0,10}$/.exec(
      inner.slice(Math.max(0, position - 80), position),
    )?.[1]
    const value = inner.slice(position + 1, end).trim()
    if (char === '{') expressions.set(key ?? '', value)
    else if (key !== undefined) texts.set(key, value)
    position = end + 1
  }
  return undefined
}

/**
 * @param at - offset of the opening brace.
 * @returns the offset of the closing one; -1 where there is none.
 */
function endOfBraces(text: string, at: number): number {
  let depth = 0
  for (let index = at; index < text.length; index++) {
    const char = text.charAt(index)
    if (char === '{') depth += 1
    else if (char === '}') depth -= 1
    if (depth === 0) return index
  }
  return -1
}
