/** Compares the content of two paragraphs word by word. A word with different formatting counts as replaced. */

import { splitWords, type Hunk } from '../../../../../buckets/text/hunks.ts'
import { escapeHtml } from '../../../../common/encoding/text.ts'
import { findHunks } from './align.ts'
import type { FormattedLeaf, FormattedNode } from './formatted-text.ts'
import { numberPattern } from './numbers.ts'
import { ellipsis, joinHtml, markChange, unchanged, type DiffHtml } from './text-diff.ts'

export interface DiffOptions {
  /** The localised labels of attributes, by name. */
  readonly labels: Readonly<Record<string, string>>
  /** Whether to include all unchanged text. */
  readonly isComplete?: boolean
}

interface Token {
  readonly type: FormattedLeaf['type']
  readonly html: string
  /** The names of the inline elements around it. */
  readonly formats: readonly string[]
}

/** The unchanged words and spaces that a very long paragraph shows on each side of a change. */
const contextTokens = 150

const space: FormattedLeaf = { type: 'text', text: ' ' }

const splitText = (text: string): readonly string[] =>
  text
    .replace(/[ \t\n]+/g, ' ')
    .split(numberPattern)
    .flatMap((part, at) => (at % 2 === 1 ? part : splitWords(part)))

function tokenize(
  nodes: readonly FormattedNode[],
  labels: DiffOptions['labels'],
  formats: readonly string[] = [],
): readonly Token[] {
  return nodes.flatMap((node): readonly Token[] => {
    const { type } = node
    if (type === 'text')
      return splitText(node.text).map((word) => ({ type, html: escapeHtml(word), formats }))
    if (type === 'object') return [{ type, html: node.html, formats }]
    if (type === 'attribute') {
      const label = node.name in labels ? `${labels[node.name]}: ` : ''
      const html = ` <bdi class="attribute">${escapeHtml(label + node.text)}</bdi>`
      return [{ type, html, formats: [] }]
    }
    return type === 'inline'
      ? tokenize(node.children, labels, [...new Set([...formats, node.name])])
      : tokenize([space, ...node.children, space], labels, formats)
  })
}

function trimSpaces(tokens: readonly Token[]): readonly Token[] {
  const isContent = ({ html }: Token): boolean => html !== ' '
  return tokens.slice(tokens.findIndex(isContent), tokens.findLastIndex(isContent) + 1)
}

/** An image's alt text has a token of its own. */
const getKey = ({ type, html, formats }: Token): string =>
  `${formats.join()} ${type === 'object' ? html.replace(/ alt="[^"]*"/, '') : html}`

function renderTokens(tokens: readonly Token[]): string {
  const parts = tokens.map(({ html, formats }, at) => {
    const differing = (other?: Token) => (other?.formats === formats ? [] : formats)
    const opening = differing(tokens[at - 1]).map((name) => `<${name}>`)
    const closing = differing(tokens[at + 1]).map((name) => `</${name}>`)
    return opening.join('') + html + closing.reverse().join('')
  })
  return parts.join('')
}

const renderChanged = (tokens: readonly Token[]): string =>
  renderTokens(tokens).replaceAll('<br>', '<span class="mark">↵</span><br>')

function renderUnchanged(
  tokens: readonly Token[],
  followsChange: boolean,
  isComplete: boolean,
): DiffHtml {
  // A URL directly after a change may now belong to other words.
  const shown = tokens.filter(({ type }, at) => type !== 'attribute' || (at === 0 && followsChange))
  if (isComplete || shown.length < 3 * contextTokens) return unchanged(renderTokens(shown))
  const ends = [shown.slice(0, contextTokens), shown.slice(-contextTokens)]
  return unchanged(ends.map(renderTokens).join(` ${ellipsis} `))
}

/** A rewritten sentence still shares spaces and a few words with the old one, but is easier to read as one change. */
function joinNearby(hunks: readonly Hunk[], before: readonly Token[]): readonly Hunk[] {
  const size = ({ base, side }: Hunk): number => Math.max(base[1] - base[0], side[1] - side[0])
  const joined: Hunk[] = []
  for (let hunk of hunks) {
    for (let last = joined.at(-1); last !== undefined; last = joined.at(-1)) {
      const gap = hunk.base[0] - last.base[1]
      const isSpace = gap === 1 && before[last.base[1]]?.html === ' '
      if (!isSpace && gap >= Math.min(size(last), size(hunk), 6)) break
      joined.pop()
      hunk = { base: [last.base[0], hunk.base[1]], side: [last.side[0], hunk.side[1]] }
    }
    joined.push(hunk)
  }
  return joined
}

export function diffInline(
  before: readonly FormattedNode[],
  after: readonly FormattedNode[],
  { labels, isComplete = false }: DiffOptions,
): DiffHtml {
  const old = trimSpaces(tokenize(before, labels))
  const now = trimSpaces(tokenize(after, labels))
  const parts: DiffHtml[] = []
  let at = 0
  for (const { base, side } of joinNearby(findHunks(old.map(getKey), now.map(getKey)), old)) {
    parts.push(
      renderUnchanged(now.slice(at, side[0]), parts.length > 0, isComplete),
      markChange(renderChanged(old.slice(...base)), renderChanged(now.slice(...side))),
    )
    at = side[1]
  }
  return joinHtml([...parts, renderUnchanged(now.slice(at), parts.length > 0, isComplete)])
}
