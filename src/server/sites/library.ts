/**
 * Lets the sites of a server read each other's posts.
 *
 *     a site that crossposts ─▶ its home: a blog that is only read ─▶ Riak
 *
 * A site that somebody visits has a `Blog` of its own besides: what it writes is told here, so that the other sites show it
 * at once. What other servers write is seen within seconds, as everywhere.
 */

import { OperationError } from '../../kernel/errors.ts'
import { PromiseCache, createLruCache } from '../../kernel/promise-cache.ts'
import { limits } from '../../kernel/limits.ts'
import { Listeners } from '../../kernel/async.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { Library } from '../../http/app.tsx'
import type { Blog, OtherSite, PostView } from '../../store/blog/blog.ts'

/** Where somebody has a role is asked once in this time, of so many people. */
const rolesFreshMs = 10_000
const rolesReadLately = 1_000
/** Each may be as large as an object. */
const postsReadLately = 32

export interface LibraryOptions {
  readonly first: OtherSite
  /** Undefined: the list was not read yet. */
  readonly others: () => readonly OtherSite[] | undefined
  /** Opens the blog of a site; nothing of it runs in the background. */
  readonly open: (site: OtherSite) => Promise<Blog>
  readonly rolesAt: Blog['authors']['sitesOf']
  readonly ask: Library['ask']
  readonly clock: Clock
}

export function openLibrary(options: LibraryOptions): Library {
  const { first, others, open, rolesAt, ask, clock } = options
  const blogs = createLruCache<Promise<Blog>>(limits.sitesReadMax)
  const posts = new PromiseCache<PostView | undefined>(clock, {
    max: postsReadLately,
    ms: limits.crosspostFreshMs,
  })
  const roles = new PromiseCache<readonly string[]>(clock, {
    max: rolesReadLately,
    ms: rolesFreshMs,
  })
  const listeners = new Listeners<[site: string, postId: string]>()

  const sites = (): readonly OtherSite[] => {
    const listed = others()
    if (listed !== undefined) return [first, ...listed]
    throw new OperationError('BLOG_UNSETTLED', 'the list of sites was not read yet')
  }

  const blogOf = async (name: string): Promise<Blog> => {
    const known = blogs.get(name)
    if (known !== undefined) return known
    const site = sites().find((each) => each.name === name)
    if (site === undefined) {
      throw new OperationError('BLOG_BAD_REQUEST', `there is no site "${name}"`)
    }
    const opening = open(site)
    blogs.set(name, opening)
    opening.catch(() => blogs.delete(name))
    return opening
  }

  return {
    sites,
    open: blogOf,
    ask,

    async sitesOf(account) {
      const all = sites()
      const names = await roles.getOrLoad(account, () => {
        const names = all.map(({ name }) => name)
        return rolesAt(account, names)
      })
      return all.filter(({ name }) => names.includes(name))
    },

    post: ({ site, post: id }) =>
      posts.getOrLoad(`${site}/${id}`, async () => (await blogOf(site)).posts.read(id)),

    tell(site, postId) {
      posts.drop(`${site}/${postId}`)
      listeners.emit(site, postId)
    },

    onTold: listeners.add,
  }
}
