/** Splits a body into blocks that can be rendered separately, in linear time. */

import { findFootnotes } from '../../../../content/syntax/footnotes.ts'
import { splitMarkdownBlocks } from '../../../../content/syntax/markdown-blocks.ts'
import { isInside, toRange } from '../../../../content/syntax/markdown-code.ts'
import { findFormulas } from '../../../../content/syntax/tex.ts'

const listItem = /^ {0,3}(?:[-*+]|\d{1,9}[.)])\s/m
const linkDefinition = /^[ >]*\[(?!\^)([^[\]\n]+)\]:[ \t]*(?:\r?\n[ \t]*)?\S.*/gm

const findLiteralRanges = (body: string) =>
  splitMarkdownBlocks(body, 'post')
    .filter(({ kind }) => kind === 'fenced' || kind === 'indented' || kind === 'html')
    .map(toRange)

/** Splits after blank lines, except inside a list, footnote, code, HTML or formula. Joining the blocks gives the body. */
export function splitSourceBlocks(body: string, hasMath: boolean): readonly string[] {
  const unbroken = [findLiteralRanges(body), findFormulas(body, hasMath).map(toRange)]
  const blocks: string[] = []
  let start = 0
  let scanned = 0
  let hasList = false
  for (const { 0: gap, index } of body.matchAll(/\n[ \t\r]*\n(?=[^\s:])/g)) {
    const end = index + gap.length
    hasList ||= listItem.test(body.slice(scanned, end))
    scanned = end
    if (unbroken.some((ranges) => isInside(ranges, end - 1))) continue
    if (hasList && body.slice(end, end + 12).search(listItem) === 0) continue
    blocks.push(body.slice(start, end))
    start = end
    hasList = false
  }
  return body === '' ? [] : [...blocks, body.slice(start)]
}

const normalizeLabel = (label: string): string =>
  label.startsWith('^') ? label : label.trim().replace(/\s+/g, ' ').toLowerCase()

/** @returns a function that lists the link definitions and footnotes that a block of `body` refers to. */
export function indexDefinitions(body: string): (block: string) => readonly string[] {
  const literal = findLiteralRanges(body)
  const links = [...body.matchAll(linkDefinition)]
    .filter(({ 0: line, index }) => !isInside(literal, index + line.indexOf('[')))
    .map(([line, label = '']) => [normalizeLabel(label), line.replace(/^[ >]+/, '')] as const)
  const notes = findFootnotes(body).map(
    ({ label, start, end }) => [`^${label}`, body.slice(start, end)] as const,
  )
  // The first definition of a label applies.
  const definitions = new Map([...links, ...notes].reverse())
  return (block) => {
    // A footnote may refer to other definitions, so the set grows during the loop.
    const texts = new Set([block])
    for (const text of texts) {
      for (const [, label = ''] of text.matchAll(/^\[[^[\]]+\]:|\[([^[\]]+)\]/gm))
        texts.add(definitions.get(normalizeLabel(label)) ?? block)
    }
    return [...texts].slice(1)
  }
}
