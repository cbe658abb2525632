/** Splits Markdown into the lines that are merged. Hard-wrapped lines are joined, so that no sentence is divided. */

import { mapThree, versionNames, type Three } from './regions.ts'
import { findFence, isBlank, listSentenceEnds, sliceUnits, type SplitText } from './tokens.ts'

/** A Markdown paragraph or list item. Any other line, such as a heading or code, is a paragraph of its own. */
interface Paragraph {
  readonly start: number
  readonly lines: string[]
}

const listItem = /^[ \t>]*(?:[-*+]|\d{1,9}[.)]|\[\^[^\]]+\]:)(?:[ \t]|$)/
/** A heading, table row, link definition, tag, image or rule, or an empty line. */
const standalone = /^(?:[ \t>]*(?:#{1,6} |\||\[[^^\]][^\]]*\]:|<.*>$|!\[.*\)$)|[-=*_ \t>]*$)/
/** Starts a line of a form, a dialogue or YAML. */
const label = /^ *[\w-]+:(?: |$)/
const indentation = /^(?: {2}|\t)/
const withinSentence = ''

export function parseLines(texts: Three<string>): Three<SplitText> {
  const paragraphs = mapThree((name) => listParagraphs(texts[name]))
  const items = new Set(paragraphs.base.filter(isUnmarkedList).flatMap(({ lines }) => lines))
  const isProseParagraph = ({ lines }: Paragraph): boolean =>
    lines.length > 1 && !lines.some((line) => items.has(line))
  const breaks = mapThree(
    (name) =>
      new Map(
        paragraphs[name].filter(isProseParagraph).map((each) => [each, listSentenceBreaks(each)]),
      ),
  )
  const versions = versionNames.map((name) => new Set([...breaks[name].values()].flat()))
  const isWrapped = versions.some((all) => all.has(withinSentence))
  // In wrapped text, a line ends with a sentence by chance. That counts only if it does so in every version.
  const isJoined = (around?: string): boolean =>
    isWrapped &&
    around !== undefined &&
    (around === withinSentence || !versions.every((all) => all.has(around)))
  return mapThree((name) => {
    const ranges: [number, number][] = []
    for (const paragraph of paragraphs[name]) {
      let from = paragraph.start
      paragraph.lines.forEach((line, at) => {
        const last =
          at > 0 && isJoined(breaks[name].get(paragraph)?.[at - 1]) ? ranges.pop() : undefined
        ranges.push([last?.[0] ?? from, from + line.length])
        from += line.length + 1
      })
    }
    return sliceUnits(texts[name], ranges)
  })
}

/** Like `parseLines`, but joins no lines. */
export function parseSourceLines(texts: Three<string>): Three<SplitText> {
  return mapThree((name) => {
    const lines = [...texts[name].matchAll(/[^\n]+/g)].filter(([line]) => !isBlank(line))
    return sliceUnits(
      texts[name],
      lines.map(({ index, 0: line }) => [index, index + line.length]),
    )
  })
}

/** The text around each line break, or `withinSentence`. */
function listSentenceBreaks({ lines }: Paragraph): readonly string[] {
  return lines.slice(1).map((next, at) => {
    const end = lines[at]?.trimEnd().slice(-12) ?? ''
    const around = `${end}\n${next.slice(0, 12)}`
    return listSentenceEnds(around).includes(end.length) ? around : withinSentence
  })
}

/** Three or more short lines that end no sentence, and are single words, capitalised, or alike in their first or last word. */
function isUnmarkedList({ lines }: Paragraph): boolean {
  if (lines.length < 3 || lines.some((line) => /.{25}|[.!?。！？]["”)*_]?$/.test(line)))
    return false
  return (
    [/^\w+$/, /^[A-Z\d]/].some((shape) => lines.every((line) => shape.test(line))) ||
    [/^\w+/, /\w+$/].some(
      (end) => new Set(lines.map((line) => end.exec(line)?.[0] ?? line)).size === 1,
    )
  )
}

export function listParagraphs(text: string): readonly Paragraph[] {
  const paragraphs: Paragraph[] = []
  let openFence: string | undefined
  let previous = ''
  let start = 0
  let isInList = false
  for (const line of text.split('\n')) {
    if (isBlank(line)) previous = ''
    else {
      const fence = findFence(line)
      const isItem = listItem.test(line)
      const isIndented = indentation.test(line)
      if (isItem || previous === '') isInList = isItem || (isInList && isIndented)
      const isCode =
        (fence ?? openFence) !== undefined ||
        (isIndented && !isInList && (!isProse(previous) || previous.endsWith('{')))
      if (!isCode && !isItem && isSoftBreak(previous, line)) paragraphs.at(-1)?.lines.push(line)
      else paragraphs.push({ start, lines: [line] })
      if (openFence === undefined) openFence = fence
      else if (fence?.startsWith(openFence)) openFence = undefined
      previous = isCode ? '' : line
    }
    start += line.length + 1
  }
  return paragraphs
}

export const isListItem = (line = ''): boolean => listItem.test(line)

const isProse = (line: string): boolean => !standalone.test(line) && !line.includes(' | ')

const isSoftBreak = (line: string, next: string): boolean =>
  isProse(line) &&
  isProse(next) &&
  !(label.test(line) && label.test(next)) &&
  !line.endsWith('  ') &&
  !line.endsWith('\\') &&
  (line.startsWith('>') || !next.startsWith('>'))
