/** Serves the redirect table. A rule applies only to a path without a page, and never names what is not public. */

import { authorKey } from '../../../../buckets/names.ts'
import { redirectsKey } from '../../../../buckets/sites/redirects.ts'
import { isBlogPath, removeBasePath } from '../../../common/blog/base-path.ts'
import { decodeUri } from '../../../common/encoding/text.ts'
import { anyPost, type Page } from '../cache/cached-page.ts'
import type { AppContext } from '../context/app-context.ts'
import { authorName, findTagRedirect } from '../pages/listings.tsx'
import { resolveAlias } from '../queries/aliases.ts'
import { redirectPage, slugPage } from './post-routes.tsx'

export async function hasFeed(web: AppContext, listing: string, name: string): Promise<boolean> {
  if (listing === 'authors') return (await authorName(web, authorKey(name))) !== undefined
  const { tags } = await web.layoutCache.load()
  return tags.some(({ tag }) => tag === name) || (await findTagRedirect(web, name)) !== undefined
}

/** Replaces a 404, a 410 or a guessed tag with a redirect to the nearest public target. */
export async function withRuleRedirect(web: AppContext, path: string, page: Page): Promise<Page> {
  const isGuess = page.status === 302 && path.startsWith('/tags/')
  if (page.status !== 404 && page.status !== 410 && !isGuess) return page
  const dependsOn = [...page.dependsOn, redirectsKey]
  let status = 301
  for (const hop of await web.blog.redirects.follow(path, web.links.basePath)) {
    // defence: redirect-to-public-only
    const target = await redirectIfPublic(web, hop.to)
    status = Math.max(status, hop.status)
    if (target === undefined || target.status >= 400) dependsOn.push(anyPost)
    else return { ...target, dependsOn: [...dependsOn, ...target.dependsOn], status }
  }
  return { ...page, dependsOn }
}

async function redirectIfPublic(web: AppContext, to: string): Promise<Page | undefined> {
  const { origin, basePath } = web.links
  const local = removeBasePath(basePath, to.startsWith(`${origin}/`) ? to.slice(origin.length) : to)
  const [, path, query = ''] = /^\/([^?#]*?)\/?([?#].*)?$/s.exec(local) ?? []
  if (path === undefined) return redirectPage(to, [])
  const [first = '', name = '', ...rest] = path.split('/')
  const route = name === '' ? '' : first.toLowerCase()
  if (route === 'posts' || route === 'pages') {
    const suffix = ['', ...rest].join('/') + query
    const show = () => Promise.resolve(redirectPage(to, []))
    return slugPage(web, route === 'posts' ? 'post' : 'page', decodeUri(name), { suffix, show })
  }
  const redirect = redirectPage(to, [anyPost])
  if (route === 'authors' || route === 'tags')
    return (await hasFeed(web, route, decodeUri(name))) ? redirect : undefined
  if (isBlogPath(`/${path}`)) return redirect
  // A post's old URL usually contains its slug.
  const { kind } = await resolveAlias(web, decodeUri(path))
  return kind === 'hidden' || kind === 'gone' ? undefined : redirect
}
