/**
 * Lets the sites of a server read each other's posts.
 *
 * A crossposting site reads the source site through a read-only `Blog`. An active site has a separate `Blog` and
 * reports its writes here, so other sites show them immediately. Writes on other servers appear within seconds.
 */

import { OperationError } from '../../../common/errors.ts'
import { PromiseCache, createLruCache } from '../../../common/concurrency/promise-cache.ts'
import { limits } from '../../../common/limits.ts'
import { Listeners } from '../../../common/concurrency/async.ts'
import type { Clock } from '../../../common/ports.ts'
import type { Library } from '../../../web/http/app.tsx'
import type { Blog, OtherSite, PostView } from '../../../store/blog/blog.ts'

/** The lifetime and size of the cache of each account's sites. */
const rolesFreshMs = 10_000
const rolesCacheSize = 1_000
/** The post cache is small because each entry can reach the object size limit. */
const postsCacheSize = 32

interface LibraryOptions {
  readonly first: OtherSite
  /** Returns undefined until the list has loaded. */
  readonly others: () => readonly OtherSite[] | undefined
  /** Opens a site's blog without starting background work. */
  readonly open: (site: OtherSite) => Promise<Blog>
  readonly rolesAt: Blog['authors']['listSites']
  readonly ask: Library['ask']
  readonly clock: Clock
}

export function openLibrary(options: LibraryOptions): Library {
  const { first, others, open, rolesAt, ask, clock } = options
  const blogs = createLruCache<Promise<Blog>>(limits.sitesReadMax)
  const posts = new PromiseCache<PostView | undefined>(clock, {
    max: postsCacheSize,
    ms: limits.crosspostFreshMs,
  })
  const roles = new PromiseCache<readonly string[]>(clock, {
    max: rolesCacheSize,
    ms: rolesFreshMs,
  })
  const listeners = new Listeners<[site: string, postId: string]>()

  const sites = (): readonly OtherSite[] => {
    const listed = others()
    if (listed !== undefined) return [first, ...listed]
    throw new OperationError('BLOG_UNSETTLED', 'the list of sites has not loaded yet')
  }

  const getBlog = async (name: string): Promise<Blog> => {
    const cached = blogs.get(name)
    if (cached !== undefined) return cached
    const site = sites().find((entry) => entry.name === name)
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
    open: getBlog,
    ask,

    async listSites(account) {
      const all = sites()
      const names = await roles.getOrLoad(account, () => {
        const names = all.map(({ name }) => name)
        return rolesAt(account, names)
      })
      return all.filter(({ name }) => names.includes(name))
    },

    post: ({ site, post: id }) =>
      posts.getOrLoad(`${site}/${id}`, async () => (await getBlog(site)).posts.read(id)),

    tell(site, postId) {
      posts.drop(`${site}/${postId}`)
      listeners.emit(site, postId)
    },

    onTold: listeners.add,
  }
}
