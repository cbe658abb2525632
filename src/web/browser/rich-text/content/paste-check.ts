/** The rule for pasting: conversion may lose formatting, but never changes a word, a number or anything outside the paste. */

import type { Node } from 'prosemirror-model'
import type { Transaction } from 'prosemirror-state'

import { matchesPattern } from '../../../../content/syntax/text-pattern.ts'
import type { TextRange } from '../../editor/body-view.ts'
import { listInlineKeys } from '../markdown/compare.ts'
import { readSourceBlock } from '../markdown/shown-source.ts'
import { getAttributes, nodes } from '../schema.ts'
import { needsNoEndTag } from './pasted-markup.ts'
import { stripTags } from './plain-text.ts'

/** The text that the page shows, including list numbers and captions. */
function readShownText(node: Node): string {
  const { type } = node
  const { title } = getAttributes(node)
  const start = getAttributes(node).start ?? null
  if (type === nodes.image) return title && ` ${title} `
  if (type === nodes.inlineSource) return stripTags(node.textContent)
  if (type === nodes.source) return ` ${stripTags(readSourceBlock(node.textContent))} `
  if (node.isInline) return node.textContent
  const texts = node.children.map(
    (child, index) => (start === null ? '' : `${start + index}.`) + readShownText(child),
  )
  return ` ${texts.join('')} `
}

/** @param pattern - the clipboard's text, with wildcards for its markup. */
export const keepsText = (pattern: string, blocks: readonly Node[]): boolean =>
  matchesPattern(pattern, blocks.map(readShownText).join(''))

/** One key for each visible character with its formatting and link, and optionally for each list number. */
export function listKeys(node: Node, hasNumbers = false): string[] {
  if (node.isTextblock) {
    const keys = listInlineKeys(node, false).filter((key) => !/^(?:\s|lineBreak)/.test(key))
    return node.type.spec.code ? keys.map((key) => key + node.type.name) : keys
  }
  const start = getAttributes(node).start ?? null
  return node.children.flatMap((child, index) => {
    const keys = listKeys(child, hasNumbers)
    return hasNumbers && start !== null ? [`${start + index}.`, ...keys] : keys
  })
}

function readSource(node: Node): string {
  const isSource = node.type === nodes.source || node.type === nodes.inlineSource
  return isSource ? `${node.textContent}\n` : node.children.map(readSource).join('')
}

/** Lists what affects other text only on the page: unbalanced tags, and abbreviations that occur in `text`. */
function listPageEffects(doc: Node, text: string): string {
  const source = readSource(doc)
  const depths = new Map<string, number>()
  const tags = /<!--[^]*?(?:-->|($))|`[^`]+`|<(\/?)([a-z]\w*)(?:\s[^<>]*)?(?<!\/)>/g
  for (const [, unclosed, slash, name = unclosed] of source.toLowerCase().matchAll(tags)) {
    if (name !== undefined && !needsNoEndTag.test(name) && !/^(?:p|li|t[dhr]|d[dt])$/.test(name))
      depths.set(name, (depths.get(name) ?? 0) + (slash ? -1 : 1))
  }
  const words = new Set(text.match(/[\p{L}\d]+/gu))
  const abbreviations = [...source.matchAll(/^ *\*\[([\p{L}\d]+).*/gmu)].filter(([, word = '']) =>
    words.has(word),
  )
  return [...[...depths].filter(([, depth]) => depth !== 0), ...abbreviations]
    .map(String)
    .sort()
    .join()
}

/** @param after - parsed from the Markdown in which the paste has replaced the range. */
export function keepsSurroundings(before: Node, { from, to }: TextRange, after: Node): boolean {
  const $from = before.resolve(from)
  // New items move the later ones down, as typed items do.
  const hasNumbers = !$from.blockRange($from, ({ type }) => type === nodes.list)
  const head = before.cut(0, from)
  const tail = before.cut(to)
  const labels = new Set(before.children.map((node) => getAttributes(node).label))
  const withoutNewNotes = after.children.filter(
    (node) => node.type !== nodes.footnote || labels.has(getAttributes(node).label),
  )
  const describe = (...blocks: Node[]): string =>
    blocks.flatMap((block) => listKeys(block, hasNumbers)).join('')
  const result = describe(...withoutNewNotes)
  const text = readShownText(head) + readShownText(tail)
  const countRepeatedNotes = ({ children }: Node): number => {
    const notes = children.flatMap((node) =>
      node.type === nodes.footnote ? getAttributes(node).label : [],
    )
    return notes.length - new Set(notes).size
  }
  return (
    result.startsWith(describe(head)) &&
    result.endsWith(describe(tail)) &&
    countRepeatedNotes(after) <= countRepeatedNotes(before) &&
    listPageEffects(before, text) === listPageEffects(after, text)
  )
}

/** Checks an insertion after it has been written as Markdown and parsed again. */
export const isFaithful = (tr: Transaction, range: TextRange, written: Node): boolean =>
  keepsText(readShownText(tr.doc), [written]) && keepsSurroundings(tr.before, range, written)
