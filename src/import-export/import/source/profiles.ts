/** Names the profiles of an old site's authors and tags, and builds their links and the redirects of former names. */

import { splitByline, toAuthorKey } from '../../../../buckets/names.ts'
import { authorPath } from '../../../../buckets/sites/listing-paths.ts'
import type { ProfileName } from '../../../../buckets/sites/profiles.ts'
import type { Redirect } from '../../../../buckets/sites/redirects.ts'
import type { SiteLink } from '../../../../buckets/sites/bucket.ts'
import { parseUrl } from '../../../common/encoding/text.ts'
import { formatAuthors, importTags } from '../text/plain-text.ts'

export const unusedProfile = {
  kind: 'skipped: profiles',
  text: 'no published post of this import has this name',
} as const

export const importAuthorKey = (name: string): string =>
  splitByline(formatAuthors([name], []))[0]?.slug ?? ''

export const importTagKey = (name: string): string => importTags([name], []).tags[0] ?? ''

/** The profiles that a post's page can show. */
export const listProfileNames = (author: string, tags: readonly string[]): ProfileName[] => [
  ...splitByline(author).map(({ slug }) => `author/${slug}` as const),
  ...tags.map((tag) => `tag/${tag}` as const),
]

/** A link named after its host, or none if it is not a web URL. */
export function toProfileLinks(address: string): readonly SiteLink[] {
  const url = /^https?:\/\/\S+$/i.test(address) ? parseUrl(address) : undefined
  return url ? [{ name: url.hostname.replace(/^www\./, ''), url: url.href }] : []
}

/** Leads from the page and feeds under an author's username to those under their name. */
export function redirectAuthor(username: string, name: string): readonly Redirect[] {
  const [from, to] = [toAuthorKey(username), importAuthorKey(name)]
  if (from === '' || from === to) return []
  return [{ from: `${authorPath(from)}/*`, to: `${authorPath(to)}/*`, status: 301 }]
}
