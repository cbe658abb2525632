/**
 * Routes each request to its site by host name.
 *
 *     one site       ─▶ its app, for any host, with no lookup
 *     several sites  ─▶ host router ─▶ the primary site's app, active-sites.ts, or 421
 *
 * A single timer refreshes the site list, closes idle sites and schedules maintenance.
 *
 * Invariant: an unknown host never gets a site's pages, even during a store outage, because the list is cached on disk.
 */

import type { IncomingMessage } from 'node:http'
import { z } from 'zod'

import { waitAtMost } from '../../../common/concurrency/async.ts'
import { logStoreError } from '../../../common/errors.ts'
import type { Clock, Log, AtomicFile } from '../../../common/ports.ts'
import { parseHostName, isBareHost } from '../../../common/blog/site-names.ts'
import { trimmedParts } from '../../../common/encoding/text.ts'
import type { Job, JobRunner } from '../../../common/jobs/job-runner.ts'
import type { ServedSites } from '../../../web/http/app.tsx'
import type { OtherSite, OtherSites } from '../../../store/blog/blog.ts'
import type { FetchHandler } from '../http-server.ts'
import { ActiveSites, type OpenSite } from './active-sites.ts'
import { SiteMaintenanceScheduler, type SiteMaintenanceOptions } from './maintenance-scheduler.ts'

/** How long startup waits for the site list. */
const sitesFirstMs = 1_000

export interface SiteOpener {
  readonly open: (site: OtherSite) => Promise<OpenSite>
  /** Runs maintenance on an inactive site. */
  readonly maintain: SiteMaintenanceOptions['maintain']
}

interface SitesOptions extends SiteOpener {
  readonly list: SiteList
  /** The primary site's. */
  readonly jobRunner: JobRunner
  /** Called regularly with the sites that are not open. */
  readonly discardPageCopies?: (closed: readonly OtherSite[]) => Promise<void>
  /** The primary site's app and URL. */
  readonly first: FetchHandler
  readonly firstUrl: string
  readonly trustProxy: number
  readonly clock: Clock
  readonly log: Log
}

/** Server-level endpoints, available under any host name. */
const serverEndpoints = /^\/(?:healthz|readyz|metrics)(?:\?|$)/

export class Sites implements FetchHandler {
  readonly #options: SitesOptions
  readonly #active: ActiveSites
  readonly #maintenance: SiteMaintenanceScheduler
  readonly #poller: Job
  /** Rebuilt on the first request after the list changes. */
  #router: { readonly others: readonly OtherSite[]; readonly find: HostRouter } | undefined
  #isStopped = false

  constructor(options: SitesOptions) {
    this.#options = options
    this.#active = new ActiveSites(options)
    this.#maintenance = new SiteMaintenanceScheduler(options)
    this.#poller = options.jobRunner.define('poll-sites', { run: () => this.#poll() })
  }

  get #others(): readonly OtherSite[] {
    return this.#options.list.others() ?? []
  }

  counts(): ReturnType<ServedSites['counts']> {
    return { listed: this.#others.length + 1, awake: this.#active.count + 1 }
  }

  /** Resolves when the site list has loaded or timed out. */
  async start(): Promise<void> {
    const { clock, list } = this.#options
    await waitAtMost(clock, sitesFirstMs, list.refresh(), () => undefined)
    if (!this.#isStopped) this.#poller.start()
  }

  /**
   * Makes an in-process request to a site as an anonymous reader.
   * @param path - includes the query string.
   */
  async ask({ url }: OtherSite, path: string): Promise<Response> {
    const incoming = { headers: { host: new URL(url).host }, url: path, socket: {} }
    return this.fetch(new Request(url + path), { incoming })
  }

  async close(): Promise<void> {
    this.#isStopped = true
    await this.#poller.stop()
    await this.#maintenance.stop()
    await this.#active.close()
  }

  async #poll(): Promise<void> {
    await this.#options.list.refresh()
    const others = this.#others
    // Not awaited, so that a slow close does not delay the next refresh.
    if (this.#active.count > 0) void this.#active.closeIdle(others)
    if (others.length === 0 || this.#isStopped) return
    const inactive = others.filter(({ name }) => !this.#active.has(name))
    this.#maintenance.step(inactive, others.length)
    await this.#options.discardPageCopies?.(inactive)
  }

  fetch(request: Request, bindings: object): Response | Promise<Response> {
    const { first, firstUrl, trustProxy } = this.#options
    const others = this.#others
    if (others.length === 0) return first.fetch(request, bindings)
    const { incoming } = bindings as { readonly incoming?: IncomingMessage }
    const headers = incoming?.headers ?? {}
    const forwarded = headers['x-forwarded-host']?.toString()
    if (this.#router?.others !== others)
      this.#router = { others, find: createHostRouter({ firstUrl, trustProxy, others }) }
    const choice = this.#router.find(headers.host, forwarded)
    if (choice === 'first') return first.fetch(request, bindings)
    const url = incoming?.url ?? ''
    if (serverEndpoints.test(url) && (choice === 'unknown' || !url.startsWith('/metrics'))) {
      return first.fetch(request, bindings)
    }
    // RFC 9110 §15.5.20.
    if (choice === 'unknown')
      return textResponse(421, 'No site is configured for this host name.\n')
    const response = this.#active.fetch(choice, request, bindings)
    return response instanceof Promise
      ? response.catch((error: unknown) => this.#respondUnavailable(error))
      : response
  }

  /** Handles a failure to open a site. The site's app handles all other errors. */
  #respondUnavailable(error: unknown): Response {
    logStoreError(this.#options.log, 'warn', 'a site could not be opened', error)
    return textResponse(503, 'This site is temporarily unavailable. Try again in a moment.\n', {
      'retry-after': '5',
    })
  }
}

function textResponse(
  status: number,
  text: string,
  headers: Record<string, string> = {},
): Response {
  return new Response(text, {
    status,
    headers: {
      'content-type': 'text/plain; charset=utf-8',
      'cache-control': 'private, no-store',
      'x-content-type-options': 'nosniff',
      'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
      ...headers,
    },
  })
}

type Choice = OtherSite | 'first' | 'unknown'

/** Selects the site for a request from its `Host` and `X-Forwarded-Host` headers. */
type HostRouter = (host: string | undefined, forwarded: string | undefined) => Choice

/**
 * Selects a site by the request's host name.
 *
 *     a site's own name            ─▶ that site
 *     loopback, an IP, no name     ─▶ the first site; behind a proxy: the name in `X-Forwarded-Host`
 *     any other name               ─▶ none: never another site
 *
 * `Host` takes precedence over `X-Forwarded-Host`, which many proxies pass through unchanged. A forged header must not
 * poison one site's cache with another's page.
 */
export function createHostRouter(options: {
  readonly firstUrl: string
  /** Concurrent additions can give two sites the same host name. The first one wins. */
  readonly others: readonly OtherSite[]
  /** The number of trusted proxies. */
  readonly trustProxy: number
}): HostRouter {
  const { firstUrl, others, trustProxy } = options
  const byName = new Map<string, Choice>()
  const add = (url: string, choice: Choice): void => {
    const name = parseHostName(url)
    if (name !== undefined && !isBareHost(name) && !byName.has(name)) byName.set(name, choice)
  }
  add(firstUrl, 'first')
  for (const site of others) add(site.url, site)

  /** @returns `bare` for localhost or an IP address, and undefined for an unknown name. */
  const find = (host: string): Choice | 'bare' | undefined => {
    // Fast path: most hosts match without parsing.
    const known = byName.get(host)
    if (known !== undefined) return known
    const name = parseHostName(host)
    if (name === undefined) return 'unknown'
    return byName.get(name) ?? (isBareHost(name) ? 'bare' : undefined)
  }

  return (host = '', forwarded) => {
    const direct = host === '' ? 'bare' : find(host)
    // defence: forwarded-hosts
    if (direct !== undefined && direct !== 'bare') return direct
    const originalHost = trustProxy > 0 ? forwardedHost(forwarded ?? '', trustProxy) : undefined
    const target = originalHost === undefined ? direct : find(originalHost)
    return target === 'bare' ? 'first' : (target ?? 'unknown')
  }
}

/** Each proxy appends the host it received, so forged values are to the left. */
function forwardedHost(header: string, hops: number): string | undefined {
  const names = trimmedParts(header, ',')
  return names[Math.max(0, names.length - hops)]
}

const schema = z.array(z.object({ name: z.string(), url: z.string() }))

/** Neither method throws. */
interface SiteList {
  /** The additional sites, or undefined until the list has loaded. */
  readonly others: () => readonly OtherSite[] | undefined
  /** Reads the list from the store. */
  readonly refresh: () => Promise<void>
}

/** @param file - caches the list across restarts. */
export async function openSiteList(
  store: Pick<OtherSites, 'list'>,
  file: AtomicFile,
  log: Log,
): Promise<SiteList> {
  let others: readonly OtherSite[] | undefined
  let written = '[]'
  try {
    const text = Buffer.from((await file.read()) ?? written).toString()
    const cached = schema.parse(JSON.parse(text))
    if (cached.length > 0) others = cached
    written = text
  } catch (error) {
    log.write('warn', 'cannot read the cached list of sites', { error: String(error) })
  }
  const save = async (text: string): Promise<void> => {
    try {
      if (text !== written) await file.replace(Buffer.from(text))
      written = text
    } catch (error) {
      log.write('warn', 'cannot save the list of sites to disk', { error: String(error) })
    }
  }
  return {
    others: () => others,
    async refresh() {
      try {
        others = await store.list()
        await save(JSON.stringify(others))
      } catch (error) {
        logStoreError(log, 'debug', 'the list of sites cannot be read', error)
      }
    },
  }
}
