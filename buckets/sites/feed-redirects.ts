/**
 * Redirects from an imported site's feeds. They are stored among the tag redirects, under keys that no tag can have
 * because they contain a space.
 *
 *     "feed post/index.xml"  →  "rss "      the site's RSS feed
 *     "feed topics/*.xml"    →  "atom *"    the Atom feed of the tag that `*` matches
 */

const feedFormats = ['atom', 'rss', 'json'] as const
const keyPrefix = 'feed '

export interface FeedRedirect {
  /** Decoded, without a slash at either end. One `*` matches any text, because a tag can contain slashes. */
  readonly path: string
  readonly format: (typeof feedFormats)[number]
  /** A tag key, or `*` for the matched text. Without it, the target is the site's feed. */
  readonly tag?: string | undefined
}

export const isFeedKey = (key: string): boolean => key.startsWith(keyPrefix)

export const encodeFeedRedirect = ({ path, format, tag = '' }: FeedRedirect): [string, string] => [
  keyPrefix + path,
  `${format} ${tag}`,
]

/**
 * Prefers an exact path, and then the longest pattern.
 * @returns the redirect with `*` filled in.
 */
export function findFeedRedirect(
  stored: readonly { readonly at: string; readonly tag: string }[],
  path: string,
): FeedRedirect | undefined {
  const key = keyPrefix + path
  const found =
    stored.find(({ at }) => at === key) ??
    stored
      .filter(({ at }) => isFeedKey(at) && matchWildcard(at, key) !== undefined)
      .sort((a, b) => b.at.length - a.at.length)[0]
  const [name, tag] = found?.tag.split(' ') ?? []
  const format = feedFormats.find((known) => known === name)
  if (found === undefined || format === undefined) return undefined
  return { path, format, tag: tag === '*' ? matchWildcard(found.at, key) : tag || undefined }
}

function matchWildcard(pattern: string, text: string): string | undefined {
  const [start = '', end] = pattern.split('*')
  if (end === undefined || !text.startsWith(start) || !text.endsWith(end)) return undefined
  return text.slice(start.length, text.length - end.length) || undefined
}
