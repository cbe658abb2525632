/**
 * Converts Obsidian's links, which name a note without its path.
 *
 *     [[Bread oven#Bricks|the oven]]  ──▶  [the oven](<Bread oven.md#Bricks>): `file-links.ts` finds the post
 *     ![[oven.png|300]]               ──▶  ![](<oven.png>)
 */

import { replaceMatches } from '../../../content/syntax/fences.ts'
import { isImagePath, playerTag } from './links.ts'

/** Excludes shell tests such as `[[ -f a ]]` and `[[ "$a" =~ b ]]`. */
const wikiLink =
  /!?\[\[(?![ \t]+["$!-])([^[\]|#\n]{0,300})(#[^[\]|\n]{0,300})?(?:\|([^[\]\n]{0,300}))?\]\]/g

/** @param isLink - whether a bracketed name is a link. By default all are. */
export function convertWikiLinks(
  text: string,
  isLink: (name: string) => boolean = () => true,
): string {
  if (!text.includes('[[')) return text
  return replaceMatches(text, wikiLink, (found) =>
    isLink(found[1]?.trim() ?? '') ? convertWikiLink(found) : found[0],
  )
}

function convertWikiLink([
  fullMatch,
  rawName = '',
  part = '',
  alias = '',
]: RegExpExecArray): string {
  // Inside a table, the pipe is escaped with a backslash.
  const name = rawName.replace(/\\$/, '').trim()
  const target = name.replace(/[<>]/g, '')
  const isEmbedded = fullMatch.startsWith('!')
  // The Excalidraw plugin exports an SVG for each drawing.
  if (isEmbedded && /\.excalidraw(?:\.md)?$/.test(name))
    return `![](<${target.replace(/\.md$/, '')}.svg>)`
  if (isImagePath(name)) return `![${`|${alias}`.replace(size, '').slice(1)}](<${target}>)`
  const player = isEmbedded ? playerTag(target) : undefined
  if (player !== undefined) return player
  const label = alias || (name === '' ? part.slice(1) : name + part.replace('#', ' > '))
  const fragment = /^#[^^]/.test(part)
    ? `#${part.slice(1).trim().toLowerCase().replace(/\s+/g, '-')}`
    : ''
  if (target === '') return `[${label}](${fragment})`
  return `[${label}](<${target}${/\.\w{1,5}$/.test(target) ? '' : '.md'}${fragment}>)`
}

/** The size of an image: `|300`, `|300x200`. */
const size = /(?:\|(?:\d*(?:x\d+)?|left|right|center)){1,20}$/
