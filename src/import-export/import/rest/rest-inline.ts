/**
 * Converts inline reStructuredText markup to HTML. Source: docutils.sourceforge.io/docs/ref/rst/restructuredtext.html
 */

import { escapeText, linkHtml } from '../html/escape-html.ts'

/** Definitions that inline markup can refer to. */
export interface References {
  /** Names in lower case → URLs. */
  readonly links: ReadonlyMap<string, string>
  /** Anonymous link targets, in order. */
  readonly anonymous: string[]
  /** The HTML for each `|name|` substitution. */
  readonly substitutions: ReadonlyMap<string, string>
  /** The counter for auto-numbered footnotes. */
  readonly counter: { notes: number }
}

/** Placeholders for the brackets of a footnote such as `[^1]`, until the HTML has been converted to Markdown. */
export const footnoteStart = '\uE010'
export const footnoteEnd = '\uE011'

const inlineMarkup = new RegExp(
  [
    '``(?<code>(?:[^`]|`(?!`))+)``',
    ':(?<role>[a-z][\\w:.+-]{0,40}):`(?<content>[^`]+)`',
    '`(?<phrase>[^`]+)`(?<link>__?)?',
    '\\[(?<note>#[\\w-]*|\\*|[\\w.-]+)\\]_(?!\\w)',
    '\\|(?<name>[^|\\s](?:[^|\\n]{0,100}[^|\\s])?)\\|_{0,2}',
    '\\*\\*(?<strong>[^\\s*](?:[^*]|\\*(?!\\*))*)\\*\\*',
    '(?<![\\w*])\\*(?<em>[^\\s*][^*]*)\\*(?![\\w*])',
    '(?<url>https?://[^\\s<>`]*[\\w/=&#%~+-])',
    '(?<![\\w`])(?<word>[\\p{L}\\p{N}](?:[\\w.+-]{0,100}[\\p{L}\\p{N}])?)(?<tail>__?)(?![\\w_])',
    '\\\\(?<escaped>[^])',
  ].join('|'),
  'gu',
)
const codeRoles =
  /(?:^|:)(?:code|literal|file|kbd|command|envvar|option|func|class|meth|mod|attr|data|obj|exc|program|samp|term)$/
const elements: Readonly<Record<string, string>> = {
  sub: 'sub',
  subscript: 'sub',
  sup: 'sup',
  superscript: 'sup',
  emphasis: 'em',
  strong: 'strong',
}

export function inlineHtml(text: string, references: References): string {
  let html = ''
  let at = 0
  for (const found of text.matchAll(inlineMarkup)) {
    html += escapeText(text.slice(at, found.index))
    html += markHtml(found.groups ?? {}, references) ?? escapeText(found[0])
    at = found.index + found[0].length
  }
  return html + escapeText(text.slice(at))
}

/** @returns undefined for text that only looks like markup. */
function markHtml(
  groups: Readonly<Record<string, string | undefined>>,
  references: References,
): string | undefined {
  const { code, role, content, phrase, link, note, name, strong, em, url, word, tail, escaped } =
    groups
  const inner = (label: string): string => inlineHtml(label, references)
  if (code !== undefined) return `<code>${escapeText(code)}</code>`
  if (role !== undefined && content !== undefined) return roleHtml(role, content)
  if (phrase !== undefined) {
    return link === undefined
      ? `<em>${escapeText(phrase)}</em>`
      : phraseLink(phrase, link, references)
  }
  if (note !== undefined)
    return footnoteStart + footnoteLabel(note, references.counter) + footnoteEnd
  if (name !== undefined) return references.substitutions.get(name)
  if (strong !== undefined) return `<strong>${inner(strong)}</strong>`
  if (em !== undefined) return `<em>${inner(em)}</em>`
  if (url !== undefined) return linkHtml(url)
  if (word !== undefined) {
    const isAnonymous = tail === '__'
    const target = isAnonymous
      ? references.anonymous.shift()
      : references.links.get(word.toLowerCase())
    return target === undefined ? undefined : linkHtml(target, word)
  }
  // Escaped whitespace is removed.
  return /\s/.test(escaped ?? '') ? '' : escapeText(escaped ?? '')
}

export function footnoteLabel(name: string, counter: { notes: number }): string {
  if (name !== '#' && name !== '*') return name.replace(/^#/, '')
  counter.notes += 1
  return `n${counter.notes}`
}

/** Converts `Text <https://a.example>`_, or a reference to a named target. */
function phraseLink(content: string, mark: string, references: References): string {
  const phrase = content.replace(/\\(?:\s|(\S))/g, '$1')
  const [, label = '', target = ''] = /^([^]*?)(?<!\s)\s*<([^<>]+)>$/.exec(phrase) ?? []
  const named = (label || phrase).replace(/\s+/g, ' ')
  const isName = target.endsWith('_') && !/[/:]/.test(target)
  if (target !== '' && !isName) return linkHtml(target.replace(/\s+/g, ''), named)
  const url =
    mark === '__' && !isName
      ? references.anonymous.shift()
      : references.links.get((isName ? target.slice(0, -1) : named).toLowerCase())
  return linkHtml(url ?? '', named)
}

function roleHtml(role: string, content: string): string {
  if (codeRoles.test(role)) return `<code>${escapeText(content)}</code>`
  if (role === 'math') return escapeText(`$${content}$`)
  const element = elements[role]
  if (element !== undefined) return `<${element}>${escapeText(content)}</${element}>`
  const [, label = '', target = ''] = /^([^]*?)(?<!\s)\s*<([^<>]+)>$/.exec(content) ?? []
  if (target !== '' && /^(?:doc|download|slug)$/.test(role)) return linkHtml(target, label)
  return escapeText(label || content)
}
