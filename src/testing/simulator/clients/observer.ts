/** The client that reads the final state through one server. */

import { ignoreUnsettled } from '../../../common/errors.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import type { Report } from '../model/report.ts'
import type { Server } from '../world/system.ts'
import { Client, type HeaderMap, type HttpResponse } from './client.ts'

/** What the observers of one round of checks share. */
export interface Round {
  readonly report: Report
  /** Whether the cluster has settled. Until then, servers distrust "not found" and respond with 503. */
  readonly isSettled: boolean
  /** What the first server showed, by name. */
  readonly views: Map<string, string>
}

export class Observer extends Client {
  readonly isSettled: boolean
  readonly #views: Round['views']

  constructor(server: Server, { report, isSettled, views }: Round) {
    super(server, report)
    this.isSettled = isSettled
    this.#views = views
  }

  /** An observer of the same round on another server. */
  through(server: Server, isSettled: boolean = this.isSettled): Observer {
    return new Observer(server, { report: this.report, isSettled, views: this.#views })
  }

  /** Follows permanent redirects. @returns undefined if the resource is absent, or hidden from this client. */
  async find(path: string, headers?: HeaderMap): Promise<HttpResponse | undefined> {
    const response = await this.get(path, headers)
    const { status } = response
    if (status === 301) {
      return this.find(
        response.headers.get('location')?.replace(/^https:..[^/]*/, '') ?? '',
        headers,
      )
    }
    const isDenied = [302, 303, 401, 403, 404, 410].includes(status)
    return isDenied || (status === 503 && !this.isSettled) ? undefined : response.assertSuccess()
  }

  /** As `find`, for data that no route shows. */
  findInStore<T>(read: (blog: Blog) => Promise<T>): Promise<T | undefined> {
    return this.isSettled ? this.store(read) : this.store(read).catch(ignoreUnsettled)
  }

  requireSameEverywhere(what: string, name: string, view: string): void {
    const key = `${what} ${name}`
    const first = this.#views.get(key) ?? view
    this.#views.set(key, first)
    this.requireEqual(`all servers show the same ${what}`, name, view, first)
  }

  requireEqual(rule: string, name: string, actual: string, expected: string): void {
    if (actual === expected) return
    let at = 0
    while (actual[at] === expected[at]) at++
    const [shown, wanted] = [actual, expected].map((text) =>
      JSON.stringify(text.slice(Math.max(0, at - 40), at + 80)),
    )
    const detail = `${name} on ${this.server.name}: ${String(shown)}, expected ${String(wanted)}`
    this.report.require(false, 'convergence', rule, detail)
  }
}
