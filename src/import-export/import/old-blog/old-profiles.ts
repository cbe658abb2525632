/** Collects the descriptions of a CMS's authors and tags during the first pass. */

import type { Redirect } from '../../../../buckets/sites/redirects.ts'
import { autop } from '../html/autop.ts'
import { htmlToLine } from '../html/html-tree.ts'
import { convertPostHtml } from '../html/post-html.ts'
import type { ResolvedImage, SourceListener, SourceProfile } from '../source/import-source.ts'
import {
  importAuthorKey,
  importTagKey,
  redirectAuthor,
  toProfileLinks,
  unusedProfile,
} from '../source/profiles.ts'
import { sanitizeText } from '../text/plain-text.ts'
import type { OldPost, OldRecord } from './old-post.ts'
import type { PostPlan } from './post-plan.ts'

export class OldProfiles {
  readonly #records: Extract<OldRecord, { kind: 'author' | 'term' }>[] = []
  readonly #logins = new Set<string>()

  add(record: Extract<OldRecord, { kind: 'author' | 'term' }>): void {
    if (record.description || record.kind === 'author') this.#records.push(record)
  }

  addPost({ author = '', authors = [] }: OldPost): void {
    for (const { name, slug = '' } of authors.length > 0 ? authors : [{ name: author }])
      this.#logins.add(name).add(slug)
  }

  listRedirects(): readonly Redirect[] {
    return this.#records.flatMap((record) =>
      record.kind === 'author' && this.#logins.has(record.login)
        ? redirectAuthor(record.login, htmlToLine(record.name) || record.login)
        : [],
    )
  }

  /** Omits users without posts, because a subscriber may have an author's name. */
  list(
    plan: PostPlan,
    resolve: (url: string) => Promise<ResolvedImage>,
    listener: SourceListener,
  ): readonly SourceProfile[] {
    return this.#records.flatMap((record): SourceProfile[] => {
      const text = htmlToLine(record.name)
      const isTerm = record.kind === 'term'
      if (!isTerm && !this.#logins.has(record.login)) {
        if (record.description || record.website || record.imageId)
          listener.noted(record.login, unusedProfile)
        return []
      }
      const { login = '', email = '', website = '', imageId = '' } = isTerm ? {} : record
      const html = autop(sanitizeText(record.description ?? '', []))
      return [
        {
          name: isTerm ? `tag/${importTagKey(text)}` : `author/${importAuthorKey(text || login)}`,
          fields: {
            description: convertPostHtml(html, 'markdown', []),
            links: toProfileLinks(website),
          },
          identities: [login, email].filter(Boolean),
          resolveImage: () => resolve(plan.images.get(imageId)?.url ?? ''),
        },
      ]
    })
  }
}
