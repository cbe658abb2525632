/** Compares the versions of a passage with the original, and finds the words that each would restore. */

import { wordCharsMax } from '../../../../../buckets/text/diff.ts'
import type { Hunk } from '../../../../../buckets/text/hunks.ts'
import { subtract } from '../../../../../buckets/text/similarity.ts'
import { escapeHtml } from '../../../../common/encoding/text.ts'
import { movedSimilarityMin } from '../../../../store/blog/conflicts/find-moves.ts'
import { findHunks } from '../diff/align.ts'
import { addHeadingLevel, compareBlocks } from '../diff/compare-bodies.ts'
import {
  selectSide,
  parseDiff,
  readRestored,
  renderExcerpt,
  renderResult,
  type DiffPart,
  type Word,
} from '../diff/diff-words.ts'
import { listLeaves, parseFormattedText, type FormattedNode } from '../diff/formatted-text.ts'
import type { DiffOptions } from '../diff/inline-diff.ts'
import { diffPlainText, markChange, type DiffHtml, type DiffView } from '../diff/text-diff.ts'

export interface Passage {
  readonly source: string
  /** Absent for plain text and very long Markdown. */
  readonly nodes?: readonly FormattedNode[]
  /** A status or date is compared as a whole. */
  readonly isValue?: boolean
  /** For a figure: the tags that have attributes, which are the same whether its source is Markdown or HTML. */
  readonly figureTags?: string | undefined
}

export interface PassageHtml {
  readonly text: string
  /** The Markdown, if the formatted text may hide a change. */
  readonly source?: string | undefined
}

export interface ComparedPassage {
  readonly excerpt: PassageHtml
  readonly result: PassageHtml
  /** The words of the original that it has, and that an author has removed. */
  readonly restored: string
  /** The same for values that the text does not show, such as a link's URL. */
  readonly restoredAttributes: readonly string[]
}

/** Two longer passages exceed the budget of a word diff. */
export const passageCharsMax: number = wordCharsMax / 2

/** Passes after the first match moved text. */
const passesMax = 3

const figureSource = /^(?:\[?!\[.*\)|<figure[^]*<\/figure>)$/

/** @param html - the sanitised rendering of `source`. */
export function parsePassage(source: string, html: string): Passage {
  const isFigure = figureSource.test(source.trim()) && !/<!--|\n\n/.test(source)
  const figureTags = isFigure ? html.match(/<\w+ [^>]*>/g)?.join('') : undefined
  return { source, nodes: parseFormattedText(html), figureTags }
}

/** Formatting a caption turns a figure's Markdown into HTML, which is no hidden change. */
const differsInCaption = (a: Passage, b: Passage): boolean =>
  a.figureTags !== undefined &&
  a.figureTags === b.figureTags &&
  JSON.stringify(a.nodes) !== JSON.stringify(b.nodes)

const listAttributes = (passage: Passage | undefined, ...names: string[]): readonly string[] =>
  listLeaves(passage?.nodes ?? []).flatMap((leaf) =>
    leaf.type === 'attribute' && names.includes(leaf.name) ? leaf.text : [],
  )

const listImageUrls = (passage: Passage | undefined) => listAttributes(passage, 'src')
const listInvisibleAttributes = (passage: Passage | undefined) =>
  listAttributes(passage, 'href', 'alt', 'title')

/** Whether `combined` shows an image more often than any of the versions does. */
export function repeatsImage(
  combined: Passage | undefined,
  versions: readonly (Passage | undefined)[],
): boolean {
  const urls = listImageUrls(combined)
  const surpluses = versions.map((version) => new Set(subtract(urls, listImageUrls(version))))
  return urls.some((url) => surpluses.every((surplus) => surplus.has(url)))
}

const diffField = (before: Passage, after: Passage): DiffHtml =>
  after.isValue && before.source !== after.source
    ? markChange(escapeHtml(before.source), escapeHtml(after.source))
    : diffPlainText(before.source, after.source, true)

const isTooLong = (passage?: Passage): boolean => (passage?.source.length ?? 0) > passageCharsMax

/** Matching the words of a very long passage would block the server. */
const compareLines = (before: Passage, after: Passage, view: DiffView): ComparedPassage => ({
  excerpt: { text: diffPlainText(before.source, after.source)[view] },
  result: { text: escapeHtml(after.source) },
  restored: '',
  restoredAttributes: [],
})

/** @returns the index in `before` of each word, or -1. */
function matchWords(before: readonly Word[], after: readonly Word[]): Int32Array {
  const origins = new Int32Array(after.length).fill(-1)
  let old = [...before.keys()]
  let now = [...after.keys()]
  const listKeys = (words: readonly Word[], all: number[]) => all.map((at) => words[at]?.key ?? '')
  for (let pass = 0; pass < passesMax; pass++) {
    const hunks = findHunks(listKeys(before, old), listKeys(after, now))
    const end: Hunk = { base: [old.length, old.length], side: [now.length, now.length] }
    let at = 0
    for (const { base, side } of [...hunks, end]) {
      for (; at < side[0]; at++) origins[now[at] ?? 0] = old[at + base[0] - side[0]] ?? -1
      at = side[1]
    }
    old = hunks.flatMap(({ base }) => old.slice(...base))
    now = hunks.flatMap(({ side }) => now.slice(...side))
  }
  return origins
}

/** Rewritten text shares a few words with the original by chance, so most words of a change must match. */
function markMoves(parts: readonly DiffPart[]): void {
  const old = selectSide(parts, 'old').filter(({ change }) => change)
  const now = selectSide(parts, 'new').filter(({ change }) => change)
  const matched = new Set<Word | undefined>()
  for (const [at, origin] of matchWords(old, now).entries())
    if (origin >= 0) matched.add(old[origin]).add(now[at])
  for (const change of new Set([...matched].map((word) => word?.change))) {
    const words = change?.words ?? []
    const moved = words.filter((word) => matched.has(word))
    if (moved.length >= movedSimilarityMin * words.length)
      for (const word of moved) word.role = 'moved'
  }
}

/**
 * Without an original, each passage marks only the words that another version lacks.
 *
 * @param versions - the passages that have a row.
 * @param sides - what each author wrote.
 * @returns a function that compares one of `versions`, or a text that was made from them.
 */
export function compareVersions(
  original: Passage | undefined,
  versions: readonly Passage[],
  labels: DiffOptions['labels'],
  sides: readonly Passage[] = versions,
): (passage: Passage) => ComparedPassage {
  const hasOriginal = Boolean(original?.source)
  const view = hasOriginal ? 'inline' : 'after'
  const findBase = (passage: Passage): Passage =>
    (hasOriginal ? original : sides.find((each) => each !== passage)) ?? passage
  if ([original, ...sides].some(isTooLong))
    return (passage) => compareLines(findBase(passage), passage, view)
  const diff = (passage: Passage) => {
    const base = findBase(passage)
    // A heading that starts only one of the passages has not changed its level.
    const hasHeadings = [base, passage].every(({ source }) => source.startsWith('#'))
    const toBlock = ({ source, nodes = [] }: Passage) => ({
      source,
      input: source,
      nodes: hasHeadings ? addHeadingLevel(source, nodes) : nodes,
    })
    const { formatted, source } =
      base.nodes && passage.nodes
        ? compareBlocks(toBlock(base), toBlock(passage), { labels, isComplete: true })
        : { formatted: diffField(base, passage), source: undefined }
    const isUnchanged = base.source === passage.source && Boolean(formatted?.after)
    const markdown = isUnchanged || differsInCaption(base, passage) ? undefined : source
    return {
      parts: parseDiff(formatted?.[view] ?? ''),
      sourceParts: parseDiff(markdown?.[view] ?? ''),
      sourceResult: markdown?.after,
    }
  }
  const diffs = new Map(sides.map((side) => [side, diff(side)]))
  const [first] = diffs.values()
  const originalWords =
    first && hasOriginal && !original?.isValue ? selectSide(first.parts, 'old') : []
  // For each word of the original, the number of sides that have it.
  const counts = new Uint32Array(originalWords.length)
  for (const { parts } of diffs.values())
    for (const origin of matchWords(originalWords, selectSide(parts, 'new')))
      if (origin >= 0) counts[origin] = (counts[origin] ?? 0) + 1
  const removed = new Set(
    sides.flatMap((each) =>
      each.nodes ? subtract(listInvisibleAttributes(original), listInvisibleAttributes(each)) : [],
    ),
  )
  return (passage) => {
    if (isTooLong(passage)) return compareLines(findBase(passage), passage, view)
    const { parts, sourceParts, sourceResult } = diffs.get(passage) ?? diff(passage)
    markMoves(parts)
    const words = selectSide(parts, 'new')
    const origins = matchWords(originalWords, words)
    for (const [at, word] of words.entries()) {
      const isRemoved = (counts[origins[at] ?? -1] ?? diffs.size) < diffs.size
      // A row shows all new words, which may match by chance. "Keep both" has only its label.
      if (isRemoved && !(versions.includes(passage) && word.change && !word.role))
        word.role = 'restored'
    }
    return {
      excerpt: { text: renderExcerpt(parts), source: renderExcerpt(sourceParts) },
      result: { text: renderResult(parts), source: sourceResult },
      restored: readRestored(parts),
      restoredAttributes: [...new Set(listInvisibleAttributes(passage))].filter((each) =>
        removed.has(each),
      ),
    }
  }
}

/** A deletion with its replacement, or an insertion. */
const changePattern = /<del>.*?<\/del>(?: ?<ins>.*?<\/ins>)?|<ins>.*?<\/ins>/gs

/** Marks the changes that are in every excerpt, so that the disputed ones stand out. */
export function markSharedChanges(html: string, excerpts: readonly string[]): string {
  const changes = excerpts.map((each) => new Set(each.match(changePattern)))
  return html.replace(changePattern, (change) =>
    changes.every((all) => all.has(change)) ? `<span class="shared">${change}</span>` : change,
  )
}
