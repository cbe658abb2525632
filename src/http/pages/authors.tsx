/** `/authors/NAME`, and the bylines that lead there. */

import type { Child } from 'hono/jsx'

import { authorKey, namesInByline } from '../../../buckets/bylines.ts'
import { limits } from '../../kernel/limits.ts'
import type { PostView } from '../../store/blog/blog.ts'
import type { Page } from '../cache/cached-page.ts'
import type { Web } from '../common/web.ts'
import { missingPage } from './error-pages.tsx'
import { listingPage } from './listing-page.tsx'

export const authorPath = (key: string): string => `/authors/${encodeURIComponent(key)}`

/** Listings of authors are parts of that of all posts. */
const dependsOn = ['listing:all']

/** As the newest post writes it. @returns undefined where readers see no post of this author. */
export async function authorName({ blog }: Web, author: string): Promise<string | undefined> {
  if (author === '' || author.length > 2 * limits.authorCharsMax) return undefined
  // Several, because posts of other sites may be gone there.
  const at = { limit: limits.homePosts }
  const [newest] = (await blog.listings.page({ kind: 'author', author }, at)).entries
  return (
    newest && (namesInByline(newest.author).find((name) => authorKey(name) === author) ?? author)
  )
}

export async function authorPage(web: Web, author: string, page: number): Promise<Page> {
  const [name, { speech }] = await Promise.all([authorName(web, author), web.frames.load()])
  if (name === undefined) return missingPage(web, dependsOn)
  const path = authorPath(author)
  const feed = `${path}/feed.atom`
  return listingPage(
    web,
    { name: { kind: 'author', author }, page },
    {
      title: name,
      path,
      dependsOn,
      about: [speech.words.list.byAuthor, { author: name }],
      feeds: [{ title: name, path: feed }],
      links: <a href={feed}>{speech.words.frame.subscribe}</a>,
    },
  )
}

type Signed = Pick<PostView, 'author' | 'kind' | 'unlisted'>

/** The names of a byline. Without a path: the post is not on their page, which may not exist then. */
function signers({ author, kind, unlisted = false }: Signed) {
  return namesInByline(author).map((name) => {
    const key = kind === 'post' && !unlisted ? authorKey(name) : ''
    return { name, path: key === '' ? undefined : authorPath(key) }
  })
}

export function AuthorLinks({ post }: { post: Signed }): Child {
  return (
    <>
      {signers(post).map(({ name, path }, at) => (
        <>
          {at === 0 ? null : ', '}
          {path === undefined ? (
            name
          ) : (
            <a class="p-author h-card" href={path} rel="author">
              {name}
            </a>
          )}
        </>
      ))}
    </>
  )
}

/** `author` of schema.org: a person, or several. */
export function authorData({ links }: Web, post: Signed): object {
  const people = signers(post).flatMap(({ name, path }) =>
    path === undefined ? [] : [{ '@type': 'Person', name, url: links.absolute(path) }],
  )
  return people.length > 1 ? people : { '@type': 'Person', ...people[0], name: post.author }
}
