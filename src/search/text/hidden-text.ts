/** Removes the parts of a post's Markdown that its page does not show, in linear time. Code stays as it is. */

import { unescapeHtml } from '../../common/encoding/text.ts'
import {
  applyEdits,
  replaceEnclosed,
  replaceMatches,
  type Edit,
} from '../../content/syntax/fences.ts'
import { looseTagSource } from '../../content/syntax/hidden-html.ts'
import {
  containerPrefix as prefix,
  linkDefinition,
  linkGap as gap,
  linkTitle as title,
  normaliseLabel,
  removeHiddenParts,
} from '../../content/syntax/hidden-parts.ts'
import { createProseTagTest, inline } from '../../content/syntax/html-elements.ts'
import { splitMarkdownBlocks, type Block } from '../../content/syntax/markdown-blocks.ts'
import { findCodeInBlock, toRange } from '../../content/syntax/markdown-code.ts'

/** Noncharacters enclose the number of a piece of literal text while the markup around it is removed. */
const placeholder = /\ufdd0(\d+)\ufdd1/g
const placeholderStart = /\ufdd0/g
const escape = /\\[\\[\]()<&{"']/g

const moduleLine = /import\s(?:[^\n]{0,999}\sfrom\s+)?['"][^'"\n]+['"];?[ \t]*(?:\n|$)/gy
/** An abbreviation, the tag of an MDX component, or an attribute list. */
const droppedLine = new RegExp(
  String.raw`^${prefix}(?:\*\[[^\]\n]{1,100}\]:.*|<\/?[A-Z](?=[\w.]{0,99}[a-z])[\w.]*(?:\s[^<>\n]*)?\/?>[ \t]*|\{(?::|[ \t]*(?:[.#][\w-]|[\w-]+=["\d]))[^{}\n]{0,500}\}[ \t]*)$`,
  'gm',
)
const spanAttributes =
  /\{(?:(?<=[)\]*_~\ufdd1]\{)(?::|[ \t]*(?:[.#][\w-]|[\w-]+=))|:[ \t]*(?:[.#][\w-]|[\w-]+=["']))[^{}\n]{0,500}\}/g
const headingAttributes = /\{(?::|[ \t]*[.#-])[^{}\n]{0,500}\}(?=[ \t]*$)/
/** A footnote's label, or a reference as imports write it: `<sup>[1](#note)</sup>`. */
const footnoteLabel =
  /\[\^[^\]\s]{1,64}\](?:(?<=^[ \t>]{0,40}\[\^[^\]\s]{1,64}\]):)?|<sup(?:\s[^<>]{0,200})?>\[[^[\]\n]{0,20}\]\(#[^()\n]{0,200}\)<\/sup>/gm
const linkTarget = new RegExp(
  String.raw`\(${gap}(?:(?:<[^<>\n]*>|(?=\S)[^\s()]*(?:\((?:[^\s()]|\([^\s()]*\))*\)[^\s()]*)*)(?:(?=\s)${gap}${title})?\s*)?\)|\[([^[\]]{0,999})\]`,
  'y',
)
const htmlToken = new RegExp(`<!-- -->|${looseTagSource}`, 'gi')
const tagsWithinWords = new Set(inline.filter((name) => name !== 'br' && name !== 'sup'))

const removeDroppedLines = (text: string): string =>
  /\*\[|<\/?[A-Z]|\{/.test(text) ? text.replace(droppedLine, '') : text

/**
 * Replaces links and images with their text.
 * @param isDefined - whether a label has a link definition.
 */
function removeLinkTargets(text: string, isDefined: (label: string) => boolean): string {
  const edits: Edit[] = []
  const open: Edit[] = []
  const bracket = /!?\[|\]/g
  for (let found = bracket.exec(text); found; found = bracket.exec(text)) {
    if (found[0] !== ']') {
      open.push([found.index, bracket.lastIndex, ''])
      continue
    }
    const opening = open.pop()
    linkTarget.lastIndex = bracket.lastIndex
    const target = opening && linkTarget.exec(text)
    if (!target || (target[1] && !isDefined(target[1]))) continue
    edits.push(opening, [found.index, linkTarget.lastIndex, ''])
    bracket.lastIndex = linkTarget.lastIndex
  }
  return applyEdits(text, edits)
}

/** Removes tags, and the fallback content of iframes. As in `sanitize.ts`, `Vec<String>` is text. */
function removeHtml(html: string): string {
  const text = replaceEnclosed(html, /<(iframe)(?=[\s>])(?:[^<>]*[^<>/])?>/gi, '</$1>', () => ' ')
  const isProse = createProseTagTest(text)
  return replaceMatches(text, htmlToken, ({ 1: slash, 2: tag, 3: attributes = '', index }) => {
    const name = tag?.toLowerCase()
    if (name === undefined || tagsWithinWords.has(name)) return ''
    return slash === '' && isProse(name, attributes, index) ? undefined : ' '
  })
}

/** A row has only as many cells as the header. */
function removeExcessCells(table: string): string {
  const rows = table.split('\n').map((row) => row.replace(/^[ \t>]*\|?/, '').split(/(?<!\\)\|/))
  const columns = rows[1]?.filter((cell) => cell.includes('-')).length
  return rows.map((cells) => `|${cells.slice(0, columns).join('|')}`).join('\n')
}

export function removeHiddenText(markdown: string): string {
  // defence: hidden-search
  const text = removeHiddenParts(markdown).replace(placeholderStart, ' ')
  const literals: string[] = []
  const labels = new Set<string>()
  const protect = (literal: string): string => `\ufdd0${literals.push(literal) - 1}\ufdd1`
  const restore = (masked: string): string =>
    masked.replace(placeholder, (_, at: string) => literals[Number(at)] ?? '')

  function protectLiterals(block: Block): string {
    const protectEscapes = (from: number, to: number): string =>
      text.slice(from, to).replace(escape, protect)
    let masked = ''
    let at = block.start
    for (const [start, end] of findCodeInBlock(text, block).map(toRange)) {
      masked += protectEscapes(at, start) + protect(text.slice(start, end))
      at = end
    }
    masked += protectEscapes(at, block.end)
    // A tag that begins within a paragraph must end there.
    return masked.includes('<') ? masked.replace(/<(?=[a-z][^<>]*$)/gi, protect) : masked
  }

  function readBlock(block: Block): string {
    const source = text.slice(block.start, block.end)
    if (block.kind === 'html') return source.replace(footnoteLabel, '')
    if (block.kind === 'indented') return protect(source)
    if (block.kind === 'fenced') return protect(source.replace(/^.*/, '```'))
    const masked = removeDroppedLines(protectLiterals(block))
    if (block.kind === 'table') return removeExcessCells(masked)
    const isHeading =
      /^ {0,3}#/.test(masked) || /^\n {0,3}[=-]/.test(text.slice(block.end, block.end + 5))
    return (isHeading ? masked.replace(headingAttributes, '') : masked)
      .trimStart()
      .replace(moduleLine, '')
      .replace(linkDefinition, (_, _prefix, label: string) => {
        labels.add(normaliseLabel(restore(label)))
        return ''
      })
  }

  const blocks = splitMarkdownBlocks(text, 'post').map((block) => ({
    isHtml: block.kind === 'html',
    source: readBlock(block),
  }))
  const isDefined = (label: string): boolean => labels.has(normaliseLabel(restore(label)))
  const shown = blocks.map(({ isHtml, source }) =>
    isHtml
      ? source
      : removeLinkTargets(source.replace(spanAttributes, '').replace(footnoteLabel, ''), isDefined),
  )
  const decode = (entity: string): string => unescapeHtml(entity).replace(placeholderStart, ' ')
  return restore(removeHtml(shown.join('\n\n')).replace(/&#?\w{1,32};/g, decode))
}
