/** A multi-site server on the in-memory backend, assembled like `ringpost serve`. */

import { openLibrary } from '../../src/assembly/server/sites/library.ts'
import { createApp, type BlogApp, type Library } from '../../src/web/http/app.tsx'
import type { Clock } from '../../src/common/ports.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { Blog, OtherSite } from '../../src/store/blog/blog.ts'
import { openBlog } from '../../src/store/open-blog.ts'
import { cheapPasswords } from '../../src/testing/simulator/world/cheap-passwords.ts'
import { readBasePath } from './base-path.ts'
import { blogOn, recordingLog } from './open-blog.ts'
import { searchOn } from './open-search.ts'
import { patientClock } from './patient-clock.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'

export interface TestSite {
  readonly blog: Blog
  readonly app: BlogApp
  /** Runs the job that updates its crossposts once. */
  followOriginals(): Promise<void>
  /** Fetches a page's status and body, anonymously by default. */
  read(path: string, headers?: Record<string, string>): Promise<{ status: number; text: string }>
}

export interface SeveralSites {
  /** The first site is named `blog`. */
  site(name: string): TestSite
  /** Reopens a site with empty caches, including the cache of other sites' posts. */
  restarted(name: string): Promise<TestSite>
  /** Simulates `ringpost site remove`. */
  remove(name: string): void
  /** Adds a removed site again. */
  add(name: string): void
  close(): Promise<void>
}

const siteUrl = (name: string): string =>
  `https://${name}.example${name === 'blog' ? readBasePath() : ''}`

export async function severalSites(
  riak: RiakKv,
  names: readonly string[],
  options: { readonly clock?: Clock; readonly seed?: number; readonly isSearched?: boolean } = {},
): Promise<SeveralSites> {
  const { clock = patientClock(), seed = 1, isSearched = false } = options
  const log = recordingLog()
  const first = await blogOn(riak, { clock })
  let random = seed * 1_000
  const open = (site: string): Promise<Blog> =>
    openBlog({
      riak,
      clock,
      log,
      site,
      firstBlog: first,
      isSingleNode: true,
      random: seededRandom(++random),
      passwords: cheapPasswords(),
    })
  let others: readonly OtherSite[] = names.map((name) => ({ name, url: siteUrl(name) }))
  const createLibrary = (): Library =>
    openLibrary({
      first: { name: 'blog', url: siteUrl('blog') },
      others: () => others,
      open: ({ name }) => open(name),
      rolesAt: (name, requested) => first.authors.listSites(name, requested),
      ask: async ({ name, url }, path) => {
        const site = sites.get(name) ?? (await start(name, sites.get('blog')?.app))
        sites.set(name, site)
        return site.app.request(url + path)
      },
      clock,
    })
  let library = createLibrary()
  const start = async (name: string, firstApp?: BlogApp): Promise<TestSite> => {
    const blog = name === 'blog' ? first : await open(name)
    const config = { publicUrl: siteUrl(name), trustProxy: 0, secret: `the secret of ${name}` }
    const search = isSearched ? { search: searchOn(blog) } : {}
    const more = { ...search, ...(firstApp ? { firstApp } : {}) }
    const app = createApp({ blog, clock, log, config, library, ...more })
    search.search?.start()
    const crossposts = blog.followOriginals(library)
    return {
      blog,
      app,
      followOriginals: () => crossposts.once().then(() => blog.settle()),
      async read(path, headers = {}) {
        const response = await app.request(path, { headers })
        return { status: response.status, text: await response.text() }
      },
    }
  }
  const sites = new Map([['blog', await start('blog')]])
  const firstApp = sites.get('blog')?.app
  for (const name of names) sites.set(name, await start(name, firstApp))
  return {
    site(name) {
      const found = sites.get(name)
      if (found === undefined) throw new Error(`no site ${name}`)
      return found
    },
    restarted(name) {
      library = createLibrary()
      return start(name, firstApp)
    },
    async close() {
      for (const { app, blog } of sites.values()) {
        await app.close()
        await blog.stop()
      }
    },
    add(name) {
      others = [...others, { name, url: siteUrl(name) }]
    },
    remove(name) {
      others = others.filter((each) => each.name !== name)
    },
  }
}

/** Signs in, creating the account if necessary. @returns the session cookie. */
export async function signIn({ blog }: TestSite, name: string): Promise<string> {
  const account =
    (await blog.authors.read(name)) ?? (await blog.authors.add({ name, role: 'editor' }, 'root'))
  const { token } = await blog.sessions.start(account, { agent: 'a test' })
  return `__Host-ringpost_session=${token}`
}

/** Submits an admin form as the given user. */
export async function sendAs(
  name: string,
  site: TestSite,
  path: string,
  fields: Record<string, string>,
): Promise<Response> {
  const headers = { cookie: await signIn(site, name), 'sec-fetch-site': 'same-origin' }
  return site.app.request(path, { method: 'POST', headers, body: new URLSearchParams(fields) })
}

/** Adds a post from the library as a user with accounts on both sites. @returns its id on the target site. */
export async function addFromLibrary(
  sites: SeveralSites,
  name: string,
  source: { readonly site: string; readonly post: string },
): Promise<string> {
  await signIn(sites.site(source.site), 'ada')
  const response = await sendAs('ada', sites.site(name), '/admin/library', source)
  const id = /taken=(\w+)/.exec(response.headers.get('location') ?? '')?.[1]
  if (id === undefined) throw new Error(`adding the post failed with status ${response.status}`)
  await sites.site(name).blog.settle()
  return id
}
