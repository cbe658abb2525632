/** One page of the posts of a tag, a month or an author: how many there are, their lines, the way on. */

import type { Child } from 'hono/jsx'

import { limits } from '../../kernel/limits.ts'
import { upperFirst } from '../../kernel/text.ts'
import type { AnyListing } from '../../store/blog/blog.ts'
import type { Page } from '../cache/cached-page.ts'
import { pagePath } from '../common/links.ts'
import type { Web } from '../common/web.ts'
import { counted } from '../words/speech.ts'
import { fill, type Forms, type Gaps } from '../words/words.ts'
import { EntryList, Pager } from './entry.tsx'
import { missingPage } from './error-pages.tsx'
import type { FeedLink } from './head.ts'
import { htmlPage } from './layout.tsx'

/** @returns 404 for a page without posts. */
export async function listingPage(
  web: Web,
  asked: { readonly name: AnyListing; readonly page: number },
  shown: {
    readonly title: string
    /** Address of the first page. */
    readonly path: string
    readonly dependsOn: readonly string[]
    /** How many posts there are, and about what: `2 posts about Riak.` */
    readonly about: readonly [Forms, Gaps]
    readonly feeds?: readonly FeedLink[]
    /** Shown beside the count. */
    readonly links: Child
  },
): Promise<Page> {
  const { name, page } = asked
  const { title, path, about, feeds } = shown
  const [frame, listing] = await Promise.all([
    web.frames.load(),
    web.blog.listings.page(name, { limit: limits.listingPosts, page }),
  ])
  const dependsOn = [...shown.dependsOn, 'settings']
  if (listing.entries.length === 0) return missingPage(web, dependsOn)
  const newer = page > 1 ? pagePath(path, page - 1) : undefined
  const older = listing.next === null ? undefined : pagePath(path, page + 1)
  const { speech } = frame
  const { words, number } = speech
  return htmlPage(
    web,
    frame,
    {
      title: page > 1 ? fill(words.frame.pageTitle, { title, page: number(page) }) : title,
      description: upperFirst(counted(speech, about[0], listing.total, about[1])),
      canonical: pagePath(path, page),
      prev: newer,
      next: older,
      feeds,
    },
    <>
      <h1 class="listing-title" dir="auto">
        {title}
      </h1>
      <p class="meta">
        {counted(speech, words.list.posts, listing.total)} · {shown.links}
      </p>
      <EntryList entries={listing.entries} />
      <Pager
        newer={newer}
        older={older}
        page={page}
        pages={Math.max(page, Math.ceil(listing.total / limits.listingPosts))}
      />
    </>,
    { dependsOn, expiresAtMs: listing.nextPublicationMs },
  )
}
