/** Crawls all public pages, so that tests can compare two blogs. */

import { createApp } from '../../src/web/http/app.tsx'
import type { Clock } from '../../src/common/ports.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { recordingLog } from './open-blog.ts'
import { searchOn } from './open-search.ts'
import { until } from './program.ts'
import { realClock } from './real-clock.ts'

const origin = 'https://blog.example'
/** Long enough to index 1,000 posts in the test thread on a busy machine. */
const indexTimeoutMs = 200_000

const startPaths = [
  '/',
  '/about',
  '/archive',
  '/tags',
  '/feed.atom',
  '/feed.rss',
  '/feed.json',
  '/sitemap.xml',
  '/robots.txt',
  '/api/posts?limit=100',
  '/api/tags',
]

/**
 * Follows every internal link in pages, feeds and sitemaps.
 *
 * @param options.questions - search queries to include.
 * @param options.paths - unlinked paths to include, such as redirects and deleted posts.
 * @returns the status, location and body of each path, sorted by path.
 */
export async function crawlBlog(
  blog: Blog,
  options: {
    readonly clock?: Clock
    readonly questions?: readonly string[]
    readonly paths?: readonly string[]
  } = {},
): Promise<ReadonlyMap<string, string>> {
  const clock = options.clock ?? realClock()
  const log = recordingLog()
  const search = searchOn(blog, { log })
  search.start()
  await until('the search index is complete', indexTimeoutMs, () => search.state().isComplete)
  const config = { publicUrl: origin, trustProxy: 0, secret: 'a secret of tests' }
  const app = createApp({ blog, clock, log, config, search })
  const questions = (options.questions ?? []).map((q) => `/search?q=${encodeURIComponent(q)}`)
  const pages = new Map<string, string>()
  const queue = [...startPaths, ...questions, ...(options.paths ?? [])]
  try {
    for (let path = queue.pop(); path !== undefined; path = queue.pop()) {
      if (pages.has(path)) continue
      const response = await app.request(path)
      const body = await response.text()
      // Remove timestamps that differ between equal blogs: the comment form's and the API cursor's.
      const page = body
        .replace(/name="stamp" value="[^"]*"/g, '')
        .replace(/("next":"[^"~]*)~\d+/g, '$1')
      pages.set(path, `${response.status} ${response.headers.get('location') ?? ''}\n${page}`)
      queue.push(...extractLinks(body).filter((link) => !pages.has(link)))
    }
  } finally {
    await search.stop()
  }
  return new Map([...pages].sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Removes Micropub and IndieAuth discovery links, which require authentication. */
export function withoutEndpoints(body: string): string {
  return body.replaceAll(/<link rel="(?:micropub|\w+_endpoint)"[^>]*>/g, '')
}

/** Returns the paths and queries of internal links, excluding forms and admin pages. */
export function extractLinks(page: string): readonly string[] {
  const body = withoutEndpoints(page)
  const quoted = [...body.matchAll(/(?:href|src|content)="([^"\s]+)"/g)].map(([, link]) => link!)
  const listed = [...body.matchAll(/<(?:loc|link)>([^<\s]+)</g)].map(([, link]) => link!)
  return [...quoted, ...listed].flatMap((link) => {
    const plain = link.replaceAll('&amp;', '&').replace(/#.*$/s, '')
    const path = plain.startsWith(origin) ? plain.slice(origin.length) || '/' : plain
    const isInternal = path.startsWith('/') && !path.startsWith('//') && !path.startsWith('/admin')
    return isInternal ? [path] : []
  })
}
