/**
 * Finds and removes unused footnotes, in linear time. The page shows only the first footnote with each label, and only
 * if the text or a footnote that it shows refers to it.
 *
 * `footnotes.test.ts` compares the result with the renderer's.
 */

import { applyEdits } from './fences.ts'
import { separator } from './hidden-html.ts'
import { findNoteStarts, htmlTagSource, splitMarkdownBlocks } from './markdown-blocks.ts'
import { codeRanges, isInside } from './markdown-code.ts'
import { continueContainers, expandTabs, isBlank, ruleOrHeading } from './markdown-containers.ts'
import { footnoteMarker, readNoteLines } from './note-content.ts'

interface Definition {
  readonly label: string
  /** The offsets of the marker and of the end of the last line. */
  readonly start: number
  readonly end: number
  /** It is inside a quote or a list. */
  readonly isNested: boolean
}

export interface Footnote extends Definition {
  readonly isUsed: boolean
}

type Removal = readonly [start: number, end: number, replacement: string]

/** A reference, or what hides one: an escape, a tag or the start of a comment. */
const inlineToken = new RegExp(String.raw`\[\^([^\]\s]{1,64})\]|\\.|${htmlTagSource}|<!--`, 'gi')
const linkDefinition = /^[ \t]+(\[(?!\^)[^[\]\n]+\]): *\S+(?: +["'(].*)?$/gm
const listItem = /^ {0,3}(?:[-*+]|\d{1,9}[.)])(?:\s|$)/

function findLineEnd(text: string, from: number): number {
  const at = text.indexOf('\n', from)
  return at === -1 ? text.length : at
}

function findDefinitions(text: string): readonly Definition[] {
  const found: Definition[] = []
  for (const { lineStart, parents } of findNoteStarts(text)) {
    if (lineStart < (found.at(-1)?.end ?? 0)) continue
    const ends = [findLineEnd(text, lineStart)]
    const start = text.indexOf('[^', lineStart)
    const firstLine = text.slice(start, ends[0])
    const [marker, label] = footnoteMarker.exec(firstLine) ?? []
    if (marker === undefined || label === undefined) continue
    let previous = firstLine.slice(marker.length).trimEnd()
    const lines = readNoteLines((at) => {
      if (at === 0) return previous
      const from = (ends.at(-1) ?? 0) + 1
      if (from > text.length) return undefined
      ends.push(findLineEnd(text, from))
      const [depth, line] = continueContainers(expandTabs(text.slice(from, ends[at])), parents)
      // Only a list item's footnote continues on a line without the container's markers.
      const isLazy =
        parents[depth]?.kind === 'item' && !isBlank(previous) && !ruleOrHeading.test(line)
      previous = line
      return depth === parents.length || isLazy ? line : undefined
    })
    if (lines.every(isBlank)) continue
    found.push({ label, start, end: ends[lines.length - 1] ?? start, isNested: parents.length > 0 })
  }
  return found
}

/** Includes the markers of definitions. */
function* findReferences(text: string): Generator<{ label: string; at: number }> {
  const code = codeRanges(text)
  for (const { kind, start, end } of splitMarkdownBlocks(text, 'post')) {
    const source = text.slice(start, end)
    if ((kind !== 'text' && kind !== 'table') || !source.includes('[^')) continue
    const lastCommentEnd = source.lastIndexOf('-->')
    let commentEnd = 0
    for (const { 0: token, 1: label, index } of source.matchAll(inlineToken)) {
      if (index < commentEnd || isInside(code, start + index)) continue
      if (label !== undefined) yield { label, at: start + index }
      else if (token === '<!--' && index < lastCommentEnd) commentEnd = source.indexOf('-->', index)
    }
  }
}

/** @returns the footnotes of a post's body, in order. */
export function findFootnotes(text: string): readonly Footnote[] {
  const definitions = text.includes('[^') ? findDefinitions(text) : []
  if (definitions.length === 0) return []
  let next = 0
  const references = Map.groupBy([...findReferences(text)], ({ at }) => {
    while ((definitions[next]?.end ?? Infinity) <= at) next++
    return (definitions[next]?.start ?? Infinity) <= at ? definitions[next] : undefined
  })
  const byLabel = new Map(definitions.toReversed().map((each) => [each.label, each]))
  // `undefined` stands for the text outside footnotes. The set grows during the loop.
  const used = new Set<Definition | undefined>([undefined])
  for (const source of used)
    for (const { label } of references.get(source) ?? []) used.add(byLabel.get(label))
  return definitions.map((each) => ({ ...each, isUsed: used.has(each) }))
}

export type Removable = Omit<Definition, 'label'>

/** Treats blocks that only whitespace separates as one. */
function joinAdjacent(text: string, blocks: readonly Removable[]): readonly Removable[] {
  const runs: Removable[] = []
  for (const block of blocks) {
    const last = runs.at(-1)
    if (last?.isNested === false && isBlank(text.slice(last.end, block.start)))
      runs.splice(-1, 1, { ...last, end: block.end })
    else runs.push(block)
  }
  return runs
}

/**
 * The edits that remove these blocks, and keep the blocks around them apart.
 * @param keep - returns the lines of a block that must stay.
 */
export function planBlockRemoval(
  text: string,
  blocks: readonly Removable[],
  keep: (source: string) => readonly string[] = () => [],
): readonly Removal[] {
  return joinAdjacent(text, blocks).map(({ start, end, isNested }, at, runs): Removal => {
    const kept = keep(text.slice(start, end))
    if (kept.length > 0) return [start, end, `\n${kept.join('\n')}`]
    const from = runs[at - 1]?.end ?? 0
    const before = text.slice(from, start).trimEnd()
    const after = text.slice(end, runs[at + 1]?.start)
    const gapStart = from + before.length
    // An empty list item could be read as the underline of a heading.
    if (isNested)
      return [start, end, /[>\n]/.test(text.slice(gapStart - 1, start)) ? '' : separator]
    if (isBlank(after)) return [gapStart, end, '']
    const nextLine = after.lastIndexOf('\n', after.search(/\S/)) + 1
    if (gapStart === 0) return [from, end + nextLine, '']
    // Two lists would become one, with other numbers. An indented block would join the one above it.
    const lastBlock = before.slice(before.lastIndexOf('\n\n') + 1).split('\n')
    const mayEndWithList = lastBlock.some((line) => listItem.test(line) || /^\s/.test(line))
    const next = after.slice(nextLine)
    if ((mayEndWithList && listItem.test(next)) || /^(?:[ \t{]|:[ \t])/.test(next))
      return [start, end, separator]
    const lineStart = text.lastIndexOf('\n', start) + 1
    const isAfterBlankLine = text.indexOf('\n', gapStart) + 1 < lineStart
    return [lineStart, end + nextLine - (isAfterBlankLine ? 0 : 1), '']
  })
}

/** As `planBlockRemoval`. A link definition applies to the whole post, even from inside a footnote, so it stays. */
export function planFootnoteRemoval(
  text: string,
  footnotes: readonly Footnote[],
): readonly Removal[] {
  if (footnotes.length === 0) return []
  const remaining = applyEdits(
    text,
    footnotes.map(({ start, end }) => [start, end, '']),
  )
  const linkLabels = new Set(remaining.toLowerCase().match(/\[[^[\]]+\]/g))
  return planBlockRemoval(text, footnotes, (source) =>
    [...source.matchAll(linkDefinition)]
      .filter(([, label = '']) => linkLabels.has(label.toLowerCase()))
      .map(([line]) => line.trim()),
  )
}

export function removeUnusedFootnotes(text: string): string {
  const unused = findFootnotes(text).filter(({ isUsed }) => !isUsed)
  return applyEdits(text, planFootnoteRemoval(text, unused))
}
