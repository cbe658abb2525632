/** A server with several sites on the memory backend, as `ringpost serve` makes them. */

import { openLibrary } from '../../src/server/sites/library.ts'
import { createApp, type BlogApp, type Library } from '../../src/http/app.tsx'
import type { Clock } from '../../src/kernel/ports.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { Blog, OtherSite } from '../../src/store/blog/blog.ts'
import { openBlog } from '../../src/store/open-blog.ts'
import { cheapPasswords } from '../../src/simulator/world/cheap-passwords.ts'
import { blogOn, recordingLog } from './open-blog.ts'
import { searchOn } from './open-search.ts'
import { patientClock } from './patient-clock.ts'
import { seededRandom } from '../../src/simulator/world/seeded-random.ts'

export interface TestSite {
  readonly blog: Blog
  readonly app: BlogApp
  /** Status and text of a page, as a stranger gets it. */
  read(path: string, headers?: Record<string, string>): Promise<{ status: number; text: string }>
}

export interface SeveralSites {
  /** Its first site is `blog`. */
  site(name: string): TestSite
  /** The site with empty caches, also of other sites' posts. */
  restarted(name: string): Promise<TestSite>
  /** As after `ringpost site remove`. */
  remove(name: string): void
  close(): Promise<void>
}

const urlOf = (name: string): string => `https://${name}.example`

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
  let others: readonly OtherSite[] = names.map((name) => ({ name, url: urlOf(name) }))
  const openIt = (): Library =>
    openLibrary({
      first: { name: 'blog', url: urlOf('blog') },
      others: () => others,
      open: ({ name }) => open(name),
      rolesAt: (name, asked) => first.authors.sitesOf(name, asked),
      ask: async ({ name, url }, path) => {
        const site = sites.get(name) ?? (await start(name, sites.get('blog')?.app))
        sites.set(name, site)
        return site.app.request(url + path)
      },
      clock,
    })
  let library = openIt()
  const start = async (name: string, firstApp?: BlogApp): Promise<TestSite> => {
    const blog = name === 'blog' ? first : await open(name)
    const config = { publicUrl: urlOf(name), trustProxy: 0, secret: `the secret of ${name}` }
    const search = isSearched ? { search: searchOn(blog) } : {}
    const more = { ...search, ...(firstApp ? { firstApp } : {}) }
    const app = createApp({ blog, clock, log, config, library, ...more })
    search.search?.start()
    return {
      blog,
      app,
      async read(path, headers = {}) {
        const answer = await app.request(path, { headers })
        return { status: answer.status, text: await answer.text() }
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
      library = openIt()
      return start(name, firstApp)
    },
    async close() {
      for (const { app, blog } of sites.values()) {
        await app.close()
        await blog.stop()
      }
    },
    remove(name) {
      others = others.filter((each) => each.name !== name)
    },
  }
}

/** Signs in, with a new account where there is none. @returns the cookie. */
export async function signIn({ blog }: TestSite, name: string): Promise<string> {
  const account =
    (await blog.authors.read(name)) ?? (await blog.authors.add({ name, role: 'editor' }, 'root'))
  const { token } = await blog.sessions.start(account, { agent: 'a test' })
  return `__Host-ringpost_session=${token}`
}

/** Sends a form of `/admin` as somebody who is signed in. */
export async function sendAs(
  name: string,
  site: TestSite,
  path: string,
  fields: Record<string, string>,
): Promise<Response> {
  const headers = { cookie: await signIn(site, name), 'sec-fetch-site': 'same-origin' }
  return site.app.request(path, { method: 'POST', headers, body: new URLSearchParams(fields) })
}

/** As a click in the library does, by somebody with an account on both sites. @returns the id of the post there. */
export async function takeAt(
  sites: SeveralSites,
  name: string,
  home: { readonly site: string; readonly post: string },
): Promise<string> {
  await signIn(sites.site(home.site), 'ada')
  const answer = await sendAs('ada', sites.site(name), '/admin/library', home)
  const id = /taken=(\w+)/.exec(answer.headers.get('location') ?? '')?.[1]
  if (id === undefined) throw new Error(`not taken: ${answer.status}`)
  await sites.site(name).blog.settle()
  return id
}
