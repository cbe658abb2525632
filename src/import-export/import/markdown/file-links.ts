/**
 * Rewrites links between files to point to the imported posts.
 *
 *     [b](../2020/b.md#part)  ──▶  [b](/posts/b#part)
 *
 * A target is resolved relative to the file, then to the root and common content folders, then by file name alone if
 * that is unique. Zola writes `@/` for its root.
 */

import { escapeLabel } from '../../../content/syntax/escape-markdown.ts'
import { decodeUri, parseUrl } from '../../../common/encoding/text.ts'
import type { Note } from '../text/notes.ts'
import { replaceDestinations, findLinkTargets } from '../text/links.ts'
import { stripLinkPrefix } from '../text/old-site.ts'
import { resolveInFolder } from './images.ts'
import { isMarkdownName, mentionsMarkdown, stripExtension } from '../source/file-names.ts'
import { replaceMatches } from '../../../content/syntax/fences.ts'
import { Literals, rewriteProse } from '../text/literals.ts'
import { convertWikiLinks } from '../text/wiki-links.ts'

/** New URLs of posts, by their files. */
export interface PostUrlIndex {
  readonly byPath: ReadonlyMap<string, string>
  /** Keyed by slug and by file name without folder or extension. Null if the name is ambiguous. */
  readonly byName: ReadonlyMap<string, string | null>
  /** Keyed by `toPageKey` of the URL on the old site. */
  readonly byOldUrl: ReadonlyMap<string, string>
  /** Titles by new URL, for links without a label. */
  readonly titles: ReadonlyMap<string, string>
  /** A template may have put the old site's path before a file's. */
  readonly basePath: string
}

const contentFolders = [
  '',
  'content/',
  '_posts/',
  'source/_posts/',
  'src/',
  'src/content/',
  'docs/',
]

/** @param urls - each post's file path and new URL. */
export function indexPostUrls(
  urls: Iterable<readonly [path: string, url: string, title?: string, oldUrl?: string | undefined]>,
  basePath = '',
): PostUrlIndex {
  const byPath = new Map<string, string>()
  const byName = new Map<string, string | null>()
  const titles = new Map<string, string>()
  const byOldUrl = new Map<string, string>()
  for (const [path, url, title, oldUrl] of urls) {
    if (oldUrl !== undefined) byOldUrl.set(toPageKey(oldUrl), url)
    if (title !== undefined) titles.set(url, title)
    byPath.set(path.normalize('NFC'), url)
    const name = toLinkName(path)
    byName.set(name, byName.has(name) ? null : url)
  }
  for (const url of byPath.values()) {
    const slug = decodeUri(url.replace(/^.*\//, ''))
    byName.getOrInsert(slug, url)
  }
  return { byPath, byName, byOldUrl, titles, basePath }
}

const toPageKey = (path: string): string =>
  decodeUri(path)
    .normalize('NFC')
    .replace(/^\/+|(?:\/index)?\.html?$|(?<!\/)\/+$/g, '')

/** A relative URL that ends in `.html`, a slash or no extension, and does not start with a host name. */
const relativePage =
  /^(?![\w-]+(?:\.[\w-]+)+\/|\/)((?:[^:?#{]*\/)?(?:[^:?#/]+\.html?|[^:?#/.]*))(#.*)?$/

/**
 * Rewrites links that were relative to the post's old URL, such as `part-one.html` and `../part-one/`.
 *
 * @param oldUrl - the path of the linking post on the old site.
 */
export function rewritePageLinks(
  body: string,
  oldUrl: string | undefined,
  { byOldUrl, byName }: PostUrlIndex,
): string {
  if (!/(?:\]\(|\]:[ \t]*|href=["'])(?!https?:|[/#\s])/.test(body)) return body
  const page = `/${(oldUrl ?? '').replace(/^\/+|(?<!\/)\/+$/g, '')}`
  return replaceDestinations(body, (target) => {
    const [, path = '', fragment = ''] = relativePage.exec(target) ?? []
    if (path === '') return undefined
    // Old URLs are recorded without their trailing slash.
    const [exact] = [`${page}/`, page].flatMap(
      (base) =>
        byOldUrl.get(toPageKey(parseUrl(path, `http://localhost${base}`)?.pathname ?? '')) ?? [],
    )
    // A single word may also be a file without an extension.
    const named = /\/|\.html?$/.test(path)
      ? byName.get(toPageKey(path).replace(/^.*\//, '').toLowerCase())
      : undefined
    const url = exact ?? named ?? undefined
    return url && url + fragment
  })
}

/**
 * @param path - the path of the linking file.
 * @param notes - receives unresolved links.
 */
export function rewriteFileLinks(
  text: string,
  path: string,
  urls: PostUrlIndex,
  notes: Note[],
): string {
  // Any generator may have a wiki link plugin. Convert only known names, because `[[ -f a ]]` is not a link.
  const isPost = (name: string): boolean => typeof urls.byName.get(toLinkName(name)) === 'string'
  const body = text.includes('[[')
    ? rewriteProse(text, (masked) => convertWikiLinks(masked, isPost))
    : text
  if (!mentionsMarkdown(body)) return body
  const replacements = new Map<string, string>()
  for (const target of findLinkTargets(body)) {
    const [file = '', fragment] = target.split('#', 2)
    if (!isMarkdownName(file) || /^[a-z][a-z\d+.-]*:|^\/\//i.test(file)) continue
    const url = resolveTarget(file, path, urls)
    if (url === undefined) {
      const text = `${target.slice(0, 200)} matches no imported post`
      notes.push({ kind: 'links to files that were not imported', text })
      continue
    }
    replacements.set(target, fragment === undefined ? url : `${url}#${fragment}`)
  }
  if (replacements.size === 0) return body
  const linked = replaceDestinations(body, (target) => replacements.get(target))
  return linked.replace(/(?<!!)\[\]\(([^()\s]{1,2000})\)/g, (link, url: string) => {
    const title = urls.titles.get(url)
    return title === undefined ? link : `[${escapeLabel(title)}](${url})`
  })
}

function resolveTarget(
  target: string,
  path: string,
  { byPath, byName, basePath }: PostUrlIndex,
): string | undefined {
  const relative = target.startsWith('@/') ? undefined : resolveInFolder(path, target)
  const rooted = resolveInFolder('', `/${target.replace(/^@?\/+/, '')}`)
  const inner = resolveInFolder('', stripLinkPrefix(`/${rooted ?? ''}`, basePath))
  const paths = [rooted, inner].flatMap((file = '') =>
    contentFolders.map((folder) => folder + file),
  )
  for (const candidate of relative === undefined ? paths : [relative, ...paths]) {
    const url = byPath.get(candidate.normalize('NFC'))
    if (url !== undefined) return url
  }
  return byName.get(toLinkName(rooted ?? target)) ?? undefined
}

function toLinkName(path: string): string {
  // An index file such as `trip/index.md` takes its folder's name.
  const stem = stripExtension(path).replace(/\/index$/, '')
  return stem
    .slice(stem.lastIndexOf('/') + 1)
    .normalize('NFC')
    .toLowerCase()
}

const sizedImage = /(!\[[^[\]\n|]*)\|[\dx|]+(?=\]\()/g
const obsidianUrl = /\]\(obsidian:\/\/open\?(?=[^()\s]*\))[^()\s]*?\bfile=([^()\s&]+)[^()\s]*\)/g
/** An Obsidian block id, which other notes can link to. */
const paragraphId = /(?:^|(?<![ \t])[ \t]+)\^[a-zA-Z\d-]+[ \t]*$/gm

/** Removes Obsidian syntax that is invisible to readers. */
export function stripObsidianSyntax(text: string): string {
  const sized = text.replace(sizedImage, '$1').replace(obsidianUrl, '](/$1.md)')
  return replaceMatches(sized, paragraphId, () => '')
}

const tag =
  /(?<![^\s(])#(?:\[\[([^[\]\n]{1,100})\]\]|([\p{L}\p{N}_/-]*[\p{L}_/-][\p{L}\p{N}_/-]*))/gu

/** Finds inline tags: `#garden`, and Logseq's `#[[two words]]`. */
export function findInlineTags(text: string): readonly string[] {
  return Array.from(
    new Literals('markdown').mask(text).matchAll(tag),
    ([, alias, word = '']) => alias ?? word,
  )
}
