/**
 * Stands before the sites of a server, and gives each request to the one that it is for.
 *
 *     one site       ─▶ its app, whatever the host is called: nothing is looked up
 *     several sites  ─▶ hostChoice ─▶ the first site's app, awake-sites.ts, or 421
 *
 * One timer for all: it reads the list, closes idle sites (`active-sites.ts`), and looks after sleeping ones (`maintenance-scheduler.ts`).
 *
 * Invariant: a name that is no site's gets no page of any site, also while the store is away: the list is kept on disk.
 */

import type { IncomingMessage } from 'node:http'
import { z } from 'zod'

import { recurring, waitAtMost, type Recurring } from '../../kernel/async.ts'
import { logStoreError } from '../../kernel/errors.ts'
import type { Clock, Log, AtomicFile } from '../../kernel/ports.ts'
import { parseHostName, isBareHost } from '../../kernel/site-names.ts'
import { trimmedParts } from '../../kernel/text.ts'
import type { ServedSites } from '../../http/app.tsx'
import type { OtherSite, OtherSites } from '../../store/blog/blog.ts'
import type { Fetching } from '../http-server.ts'
import { AwakeSites, type OpenSite } from './active-sites.ts'
import { Rounds, type RoundsOptions } from './maintenance-scheduler.ts'

/** A start waits this long for the list of sites. */
const sitesFirstMs = 1_000
/** How often the list of sites is read. */
export const sitesLookMs = 5_000

export interface SiteOpener {
  readonly open: (site: OtherSite) => Promise<OpenSite>
  /** Does what a sleeping site needs done. */
  readonly visit: RoundsOptions['visit']
}

export interface SitesOptions extends SiteOpener {
  readonly list: SiteList
  /** Called regularly with the sites that are not open. */
  readonly discardPageCopies?: (closed: readonly OtherSite[]) => Promise<void>
  /** The app of the first site, and its address. */
  readonly first: Fetching
  readonly firstUrl: string
  readonly trustProxy: number
  readonly clock: Clock
  readonly log: Log
}

/** What a server itself is asked, whatever it is called. */
const serversOwn = /^\/(?:healthz|readyz|metrics)(?:\?|$)/

export class Sites implements Fetching {
  readonly #options: SitesOptions
  readonly #awake: AwakeSites
  readonly #rounds: Rounds
  readonly #turns: Recurring
  /** Made for the first request after a change of the list. */
  #choice: { readonly others: readonly OtherSite[]; readonly find: HostChoice } | undefined
  #isStopped = false

  constructor(options: SitesOptions) {
    this.#options = options
    this.#awake = new AwakeSites(options)
    this.#rounds = new Rounds(options)
    const turn = () => this.#turn()
    this.#turns = recurring(options.clock, () => sitesLookMs, turn)
  }

  get #others(): readonly OtherSite[] {
    return this.#options.list.others() ?? []
  }

  counts(): ReturnType<ServedSites['counts']> {
    return { listed: this.#others.length + 1, awake: this.#awake.count + 1 }
  }

  /** Resolves when it is known which sites there are, as far as the store answers. */
  async start(): Promise<void> {
    const { clock, list } = this.#options
    await waitAtMost(clock, sitesFirstMs, list.refresh(), () => undefined)
    if (!this.#isStopped) this.#turns.start()
  }

  /** As a reader on this machine does. @param path - with its query. */
  async ask({ url }: OtherSite, path: string): Promise<Response> {
    const incoming = { headers: { host: new URL(url).host }, url: path, socket: {} }
    return this.fetch(new Request(url + path), { incoming })
  }

  async close(): Promise<void> {
    this.#isStopped = true
    await this.#turns.stop()
    await this.#rounds.stop()
    await this.#awake.close()
  }

  async #turn(): Promise<void> {
    await this.#options.list.refresh()
    const others = this.#others
    // Closing one may take its time: the list is read again meanwhile.
    if (this.#awake.count > 0) void this.#awake.rest(others)
    if (others.length === 0 || this.#isStopped) return
    const sleeping = others.filter(({ name }) => !this.#awake.has(name))
    this.#rounds.step(sleeping, others.length)
    await this.#options.discardPageCopies?.(sleeping)
  }

  fetch(request: Request, bindings: object): Response | Promise<Response> {
    const { first, firstUrl, trustProxy } = this.#options
    const others = this.#others
    if (others.length === 0) return first.fetch(request, bindings)
    const { incoming } = bindings as { readonly incoming?: IncomingMessage }
    const headers = incoming?.headers ?? {}
    const forwarded = headers['x-forwarded-host']?.toString()
    if (this.#choice?.others !== others)
      this.#choice = { others, find: hostChoice({ firstUrl, trustProxy, others }) }
    const choice = this.#choice.find(headers.host, forwarded)
    if (choice === 'first') return first.fetch(request, bindings)
    const url = incoming?.url ?? ''
    if (serversOwn.test(url) && (choice === 'unknown' || !url.startsWith('/metrics'))) {
      return first.fetch(request, bindings)
    }
    // RFC 9110 §15.5.20.
    if (choice === 'unknown') return plain(421, 'This server has no site of this name.\n')
    const answer = this.#awake.fetch(choice, request, bindings)
    return answer instanceof Promise ? answer.catch((error: unknown) => this.#away(error)) : answer
  }

  /** A site could not be opened. Errors of its pages are answered by its app. */
  #away(error: unknown): Response {
    logStoreError(this.#options.log, 'warn', 'a site could not be opened', error)
    return plain(503, 'This site cannot be shown just now. Try again in a moment.\n', {
      'retry-after': '5',
    })
  }
}

function plain(status: number, text: string, headers: Record<string, string> = {}): Response {
  return new Response(text, {
    status,
    headers: {
      'content-type': 'text/plain; charset=utf-8',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
      'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
      ...headers,
    },
  })
}

type Choice = OtherSite | 'first' | 'unknown'

/** @param forwarded - `X-Forwarded-Host`. */
type HostChoice = (host: string | undefined, forwarded: string | undefined) => Choice

/**
 * Which site a request is for, by the host name that it was sent to.
 *
 *     a site's own name            ─▶ that site
 *     loopback, an IP, no name     ─▶ the first site; behind a proxy: the name in `X-Forwarded-Host`
 *     any other name               ─▶ none: never another site
 *
 * `Host` comes before `X-Forwarded-Host`, which many proxies pass on as the visitor sent it: a forged one must not bring a
 * page of one site into the cache of another.
 */
export function hostChoice(options: {
  readonly firstUrl: string
  /** The first of two with one host name is shown: two servers may add them at once. */
  readonly others: readonly OtherSite[]
  /** Proxies whose headers are believed. */
  readonly trustProxy: number
}): HostChoice {
  const { firstUrl, others, trustProxy } = options
  const byName = new Map<string, Choice>()
  const add = (url: string, choice: Choice): void => {
    const name = parseHostName(url)
    if (name !== undefined && !isBareHost(name) && !byName.has(name)) byName.set(name, choice)
  }
  add(firstUrl, 'first')
  for (const site of others) add(site.url, site)

  /** @returns `bare`: no site can be told by it; undefined: a name that no site has. */
  const find = (host: string): Choice | 'bare' | undefined => {
    // As it stands in most requests: nothing to parse.
    const known = byName.get(host)
    if (known !== undefined) return known
    const name = parseHostName(host)
    if (name === undefined) return 'unknown'
    return byName.get(name) ?? (isBareHost(name) ? 'bare' : undefined)
  }

  return (host = '', forwarded) => {
    const named = host === '' ? 'bare' : find(host)
    // defence: forwarded-hosts
    if (named !== undefined && named !== 'bare') return named
    const asked = trustProxy > 0 ? forwardedHost(forwarded ?? '', trustProxy) : undefined
    const meant = asked === undefined ? named : find(asked)
    return meant === 'bare' ? 'first' : (meant ?? 'unknown')
  }
}

/** Each proxy appends the name that it was asked for, so a forged one stands left of it. */
function forwardedHost(header: string, hops: number): string | undefined {
  const names = trimmedParts(header, ',')
  return names[Math.max(0, names.length - hops)]
}

const schema = z.array(z.object({ name: z.string(), url: z.string() }))

/** Neither method throws. */
export interface SiteList {
  /** All sites but the first one; undefined: it is not known yet whether there are any. */
  readonly others: () => readonly OtherSite[] | undefined
  /** Reads the list from the store. */
  readonly refresh: () => Promise<void>
}

/** @param file - where the list outlives the server. */
export async function openSiteList(
  store: Pick<OtherSites, 'list'>,
  file: AtomicFile,
  log: Log,
): Promise<SiteList> {
  let others: readonly OtherSite[] | undefined
  let written = '[]'
  try {
    const text = Buffer.from((await file.read()) ?? written).toString()
    const kept = schema.parse(JSON.parse(text))
    if (kept.length > 0) others = kept
    written = text
  } catch (error) {
    log.write('warn', 'the kept list of sites cannot be read', { error: String(error) })
  }
  const keep = async (text: string): Promise<void> => {
    try {
      if (text !== written) await file.replace(Buffer.from(text))
      written = text
    } catch (error) {
      log.write('warn', 'the list of sites could not be kept on disk', { error: String(error) })
    }
  }
  return {
    others: () => others,
    async refresh() {
      try {
        others = await store.list()
        await keep(JSON.stringify(others))
      } catch (error) {
        logStoreError(log, 'debug', 'the list of sites cannot be read', error)
      }
    },
  }
}
