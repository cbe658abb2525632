/** `/search`, and its description for browsers. */

import type { Context } from 'hono'

import type { Page } from '../cache/cached-page.ts'
import { xmlText } from '../feeds/feed-source.ts'
import { missingPage } from '../pages/error-pages.tsx'
import { pagesMax, searchFailed, searchPage } from '../pages/search.tsx'
import { pageNumber, searchPath, parseSearchTerms } from '../cache/page-key.ts'
import type { AppContext } from '../context/app-context.ts'
import { fill } from '../i18n/messages.ts'
import type { Env } from '../request/env.ts'

interface Group {
  readonly controller: AbortController
  present: number
}

/** Counts the clients waiting for each search, so that it is aborted when all have disconnected. */
export class SearchWaiters {
  readonly #groups = new Map<string, Group>()

  /**
   * @param key - the page's cache key.
   * @param clientSignal - aborted if this client disconnects.
   * @returns `signal`, aborted when all clients have disconnected, and `leave`, to call after responding.
   */
  join(
    key: string,
    clientSignal: AbortSignal,
  ): { readonly signal: AbortSignal; readonly leave: () => void } {
    const group = this.#groups.get(key) ?? { controller: new AbortController(), present: 0 }
    this.#groups.set(key, group)
    group.present += 1
    let isWaiting = true
    const leave = (hasDisconnected: boolean): void => {
      if (!isWaiting) return
      isWaiting = false
      clientSignal.removeEventListener('abort', onDisconnect)
      group.present -= 1
      if (group.present > 0) return
      if (this.#groups.get(key) === group) this.#groups.delete(key)
      // A background revalidation continues even though no client is waiting.
      if (hasDisconnected) group.controller.abort()
    }
    const onDisconnect = (): void => leave(true)
    clientSignal.addEventListener('abort', onDisconnect)
    if (clientSignal.aborted) leave(true)
    return {
      signal: group.controller.signal,
      leave: () => leave(false),
    }
  }
}

export async function handleSearch(
  web: AppContext,
  c: Context<Env>,
  waiters: SearchWaiters,
): Promise<Response> {
  const words = parseSearchTerms(new URL(c.req.url).search)
  const page = pageNumber(c.req.url)
  const { signal, leave } = waiters.join(searchPath(words, page), c.req.raw.signal)
  try {
    const find = web.pages.cached(async () =>
      web.search === undefined || page > pagesMax
        ? missingPage(web, [])
        : await searchPage(web, { words, page, signal }),
    )
    return await find(c)
  } catch (error) {
    return await web.pages.cached(() => searchFailed(web, words, error))(c)
  } finally {
    leave()
  }
}

/** OpenSearch 1.1: with it browsers offer this search in their address bar. */
export async function openSearchDescription(web: AppContext): Promise<Page> {
  if (web.search === undefined) return missingPage(web, [])
  const { settings, locale } = await web.layoutCache.loadOrThrow()
  const template = `${web.links.absolute('/search')}?q={searchTerms}`
  // The standard allows 16 characters.
  const name = Array.from(settings.title).slice(0, 16).join('')
  const body = [
    '<?xml version="1.0" encoding="utf-8"?>',
    '<OpenSearchDescription xmlns="http://a9.com/-/spec/opensearch/1.1/">',
    `<ShortName>${xmlText(name)}</ShortName>`,
    `<Description>${xmlText(fill(locale.messages.search.site, { site: settings.title }))}</Description>`,
    '<InputEncoding>UTF-8</InputEncoding>',
    `<Url type="text/html" template="${xmlText(template)}"/>`,
    '</OpenSearchDescription>',
    '',
  ].join('\n')
  const headers = {
    'content-type': 'application/opensearchdescription+xml; charset=utf-8',
    'cache-control': 'public, max-age=86400',
  }
  return { status: 200, headers, body, dependsOn: ['settings'] }
}
