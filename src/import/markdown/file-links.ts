/**
 * Rewrites links between files to point to the imported posts.
 *
 *     [b](../2020/b.md#part)  ──▶  [b](/posts/b#part)
 *
 * A target is resolved relative to the file, then to the root and common content folders, then by file name alone if
 * that is unique. Zola writes `@/` for its root.
 */

import { decodeUri } from '../../kernel/text.ts'
import type { Note } from '../text/notes.ts'
import { withDestinations, playerTag, targetsOf, isPicture } from '../text/links.ts'
import { insideFolder } from './pictures.ts'
import { isMarkdownName, mentionsMarkdown, withoutEnding } from '../source/text-names.ts'
import { codeRanges, replaceOutside, matchesOutsideCode } from '../text/fences.ts'

/** New addresses of posts, by their files. */
export interface PostAddresses {
  readonly byPath: ReadonlyMap<string, string>
  /** Keyed by slug and by file name without folder or extension. Null if the name is ambiguous. */
  readonly byName: ReadonlyMap<string, string | null>
  /** Titles by new address, for links without a text. */
  readonly titles: ReadonlyMap<string, string>
}

const textFolders = ['', 'content/', '_posts/', 'source/_posts/', 'src/', 'src/content/', 'docs/']

/** @param urls - each post's file path and new URL. */
export function postAddresses(
  addresses: Iterable<readonly [path: string, address: string, title?: string]>,
): PostAddresses {
  const byPath = new Map<string, string>()
  const byName = new Map<string, string | null>()
  const titles = new Map<string, string>()
  for (const [path, address, title] of addresses) {
    if (title !== undefined) titles.set(address, title)
    byPath.set(path.normalize('NFC'), address)
    const name = linkNameOf(path)
    byName.set(name, byName.has(name) ? null : address)
  }
  for (const address of byPath.values()) {
    const slug = decodeUri(address.replace(/^.*\//, ''))
    if (!byName.has(slug)) byName.set(slug, address)
  }
  return { byPath, byName, titles }
}

/** @param path - the path of the linking file. @param notes - receives unresolved links. */
export function linkedToPosts(
  text: string,
  path: string,
  addresses: PostAddresses,
  notes: Note[],
): string {
  // Any generator may have a wiki link plugin. Convert only known names, because `[[ -f a ]]` is not a link.
  const body = withoutWikiLinks(
    text,
    (name) => typeof addresses.byName.get(linkNameOf(name)) === 'string',
  )
  if (!mentionsMarkdown(body)) return body
  const replacements = new Map<string, string>()
  for (const target of targetsOf(body)) {
    const [file = '', fragment] = target.split('#', 2)
    if (!isMarkdownName(file) || /^[a-z][a-z\d+.-]*:|^\/\//i.test(file)) continue
    const address = find(file, path, addresses)
    if (address === undefined) {
      const text = `${target.slice(0, 200)} matches no imported post`
      notes.push({ kind: 'links to files that were not imported', text })
      continue
    }
    replacements.set(target, fragment === undefined ? address : `${address}#${fragment}`)
  }
  if (replacements.size === 0) return body
  const linked = withDestinations(body, (target) => replacements.get(target))
  return linked.replace(/(?<!!)\[\]\(([^()\s]{1,2000})\)/g, (link, address: string) => {
    const title = addresses.titles.get(address)?.replace(/[[\]\\]/g, '\\$&')
    return title === undefined ? link : `[${title}](${address})`
  })
}

function find(target: string, path: string, { byPath, byName }: PostAddresses): string | undefined {
  const relative = target.startsWith('@/') ? undefined : insideFolder(path, target)
  const rooted = insideFolder('', `/${target.replace(/^@?\/+/, '')}`)
  const paths = textFolders.map((folder) => folder + (rooted ?? ''))
  for (const candidate of relative === undefined ? paths : [relative, ...paths]) {
    const address = byPath.get(candidate.normalize('NFC'))
    if (address !== undefined) return address
  }
  return byName.get(linkNameOf(rooted ?? target)) ?? undefined
}

function linkNameOf(path: string): string {
  // An index file such as `trip/index.md` takes its folder's name.
  const own = withoutEnding(path).replace(/\/index$/, '')
  return own
    .slice(own.lastIndexOf('/') + 1)
    .normalize('NFC')
    .toLowerCase()
}

/*
 * Converts Obsidian's links, which name a note without its path.
 *
 *     [[Bread oven#Bricks|the oven]]  ──▶  [the oven](<Bread oven.md#Bricks>): `file-links.ts` finds the post
 *     ![[oven.png|300]]               ──▶  ![](<oven.png>)
 */

/** Excludes shell tests such as `[[ -f a ]]` and `[[ "$a" =~ b ]]`. */
const wikiLink =
  /!?\[\[(?![ \t]+["$!-])([^[\]|#\n]{0,300})(#[^[\]|\n]{0,300})?(?:\|([^[\]\n]{0,300}))?\]\]/g

/** @param isLink - whether a bracketed name is a link. By default all are. */
export function withoutWikiLinks(
  text: string,
  isMeant: (name: string) => boolean = () => true,
): string {
  if (!text.includes('[[')) return text
  return replaceOutside(text, codeRanges(text), wikiLink, (found) =>
    isMeant(found[1]?.trim() ?? '') ? linkOf(found) : found[0],
  )
}

function linkOf([whole, written = '', part = '', words = '']: RegExpExecArray): string {
  // Inside a table, the pipe is escaped with a backslash.
  const name = written.replace(/\\$/, '').trim()
  const target = name.replace(/[<>]/g, '')
  const isEmbedded = whole.startsWith('!')
  // The Excalidraw plugin exports an SVG for each drawing.
  if (isEmbedded && /\.excalidraw(?:\.md)?$/.test(name))
    return `![](<${target.replace(/\.md$/, '')}.svg>)`
  if (isPicture(name)) return `![${`|${words}`.replace(size, '').slice(1)}](<${target}>)`
  const player = isEmbedded ? playerTag(target) : undefined
  if (player !== undefined) return player
  const shown = words || (name === '' ? part.slice(1) : name + part.replace('#', ' > '))
  const fragment = /^#[^^]/.test(part)
    ? `#${part.slice(1).trim().toLowerCase().replace(/\s+/g, '-')}`
    : ''
  if (target === '') return `[${shown}](${fragment})`
  return `[${shown}](<${target}${/\.\w{1,5}$/.test(target) ? '' : '.md'}${fragment}>)`
}

/** The size of a picture: `|300`, `|300x200`. */
const size = /(?:\|(?:\d*(?:x\d+)?|left|right|center))+$/
const sizedPicture = /(!\[[^[\]\n|]*)\|[\dx|]+(?=\]\()/g
const ownAddress = /\]\(obsidian:\/\/open\?[^()\s]*?\bfile=([^()\s&]+)[^()\s]*\)/g
/** An Obsidian block id, which other notes can link to. */
const paragraphId = /(?:^|[ \t]+)\^[a-zA-Z\d-]+[ \t]*$/gm

/** Removes Obsidian syntax that is invisible to readers. */
export function withoutMarksOfNotes(text: string): string {
  const sized = text.replace(sizedPicture, '$1').replace(ownAddress, '](/$1.md)')
  return replaceOutside(sized, codeRanges(sized), paragraphId, () => '')
}

const tag =
  /(?<![^\s(])#(?:\[\[([^[\]\n]{1,100})\]\]|([\p{L}\p{N}_/-]*[\p{L}_/-][\p{L}\p{N}_/-]*))/gu

/** Finds inline tags: `#garden`, and Logseq's `#[[two words]]`. */
export function tagsInNote(text: string): readonly string[] {
  return matchesOutsideCode(text, tag).map(([, words, word = '']) => words ?? word)
}
