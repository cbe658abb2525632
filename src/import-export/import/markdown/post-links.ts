/** Rewrites the links of a folder's posts: first those that were URLs on the old site, then those that name a file. */

import type { FeedRedirect } from '../../../../buckets/sites/feed-redirects.ts'
import { isMarkdownName } from '../source/file-names.ts'
import { movedLinks, rewriteLinks, type MovedUrls } from '../source/moved-links.ts'
import type { Note } from '../text/notes.ts'
import { postPath } from '../text/slugs.ts'
import {
  indexPostUrls,
  rewriteFileLinks,
  rewritePageLinks,
  type PostUrlIndex,
} from './file-links.ts'
import { expandFileAutolinks, toPageUrl, type LinkContext } from './linked-files.ts'
import { indexFeeds } from './old-feeds.ts'
import type { OldUrls, PostWithUrls } from './old-urls.ts'

export interface LinkedPost extends PostWithUrls {
  readonly title: string
  readonly oldPath: string | undefined
}

export class PostLinks {
  readonly moved: MovedUrls
  readonly #files: PostUrlIndex

  constructor(
    { site, oldSite }: Pick<LinkContext, 'site' | 'oldSite'>,
    posts: readonly LinkedPost[],
    oldUrls: OldUrls,
    feeds: readonly FeedRedirect[] = [],
  ) {
    const findFeed = indexFeeds(feeds)
    this.moved = {
      site: oldSite,
      find: (alias) => oldUrls.findPath(alias) ?? findFeed(alias),
      addsBasePath: site?.addsBasePath,
      isSourceFile: isMarkdownName,
    }
    this.#files = indexPostUrls(
      posts.map(({ path, slug, kind, title, oldPath }) => [
        path,
        postPath(kind, slug),
        title,
        oldPath,
      ]),
      oldSite.basePath,
    )
  }

  rewrite(body: string, { path, oldPath }: LinkedPost, notes: Note[]): string {
    const { site } = this.moved
    const found: Note[] = []
    const oldUrl = toPageUrl(oldPath, site.basePath)
    const text = rewriteLinks(expandFileAutolinks(body, site), this.moved, found, { oldUrl })
    for (const note of found) if (note.kind !== movedLinks) notes.push(note)
    return rewriteFileLinks(rewritePageLinks(text, oldPath, this.#files), path, this.#files, notes)
  }
}
