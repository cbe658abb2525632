/** Redirects the feeds of an imported site, whose paths may also match a route: `/posts/index.xml`. */

import { feedPath } from '../../../../buckets/sites/listing-paths.ts'
import { decodeUri } from '../../../common/encoding/text.ts'
import type { Page } from '../cache/cached-page.ts'
import type { AppContext } from '../context/app-context.ts'
import { listFormerPaths } from '../urls/links.ts'
import { redirectPage } from './post-routes.tsx'

/** Replaces a 404 page with a redirect if the path is that of an old feed. */
export async function withFeedRedirect(web: AppContext, path: string, page: Page): Promise<Page> {
  if (page.status !== 404) return page
  // Refreshes the cached settings, which contain the redirects.
  await web.layoutCache.load()
  const old = decodeUri(path).normalize('NFC')
  const [feed] = listFormerPaths(web.links, old.replace(/^\/|\/$/g, '')).flatMap(
    (each) => web.blog.findFeedRedirect(each) ?? [],
  )
  if (feed === undefined) return page
  const target = feedPath(feed)
  return decodeUri(target) === old ? page : redirectPage(target, [...page.dependsOn, 'settings'])
}
