/** The rule for pasting: conversion may lose formatting, but never changes a word, a number or anything outside the paste. */

import type { Node } from 'prosemirror-model'

import { unescapeHtml } from '../../../../common/text.ts'
import { inline } from '../../../../content/syntax/html-elements.ts'
import { matchesPattern } from '../../../../content/syntax/text-pattern.ts'
import { getAttributes, nodes } from '../schema.ts'

function stripTags(html: string): string {
  const tags = /<!--[^]*?(?:-->|$)|<\/?([a-z][\w-]*)(?:\s[^<>]*)?\/?>/gi
  return unescapeHtml(
    html.replace(tags, (_, name = 'a') => (name !== 'br' && inline.includes(name) ? '' : ' ')),
  )
}

/** The text that the page shows, including list numbers and captions. */
function readShownText(node: Node): string {
  const { type } = node
  const { start = null, title } = getAttributes(node)
  if (type === nodes.image) return title && ` ${title} `
  if (type === nodes.inlineSource) return stripTags(node.textContent)
  if (type === nodes.source) return ` ${stripTags(node.textContent)} `
  if (node.isInline) return node.textContent
  const texts = node.children.map(
    (child, index) => (start === null ? '' : `${start + index}.`) + readShownText(child),
  )
  return ` ${texts.join('')} `
}

/** @param pattern - the clipboard's text, with wildcards for its markup. */
export const keepsText = (pattern: string, blocks: readonly Node[]): boolean =>
  matchesPattern(pattern, blocks.map(readShownText).join(''))
