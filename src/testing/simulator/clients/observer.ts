/** The client that reads the final state through one server. */

import { ignoreUnsettled } from '../../../common/errors.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import { diffValues } from '../report/difference.ts'
import { addExplanation, type Report } from '../model/report.ts'
import type { Server } from '../world/system.ts'
import { Client, type HeaderMap, type HttpResponse } from './client.ts'

/** What the observers of one round of checks share. */
export interface Round {
  readonly report: Report
  /** Whether the cluster has settled. Until then, servers distrust "not found" and respond with 503. */
  readonly isSettled: boolean
  /** What the first server showed, by name. */
  readonly views: Map<string, { readonly server: string; readonly view: string }>
}

export const describePresence = (isShown: boolean): string => (isShown ? 'shown' : 'not shown')

export class Observer extends Client {
  readonly isSettled: boolean
  readonly #round: Round

  constructor(server: Server, round: Round) {
    super(server, round.report)
    this.isSettled = round.isSettled
    this.#round = round
  }

  /** An observer of the same round on another server. */
  through(server: Server): Observer {
    return new Observer(server, this.#round)
  }

  /**
   * Follows permanent redirects.
   * @returns undefined if the resource is absent, or hidden from this client.
   */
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
    const first = this.#round.views.getOrInsert(key, { server: this.server.name, view })
    this.requireEqual(
      `all servers show the same ${what}`,
      name,
      view,
      first.view,
      `the result on ${first.server}`,
    )
  }

  requireEqual(
    rule: string,
    name: string,
    actual: string,
    expected: string,
    source = 'the expected result',
  ): void {
    if (actual === expected) return
    const detail = addExplanation(
      `For ${name}, the result on ${this.server.name} differs from ${source}.`,
      [`Difference from ${source}:`, ...diffValues([expected], [actual])],
    )
    this.report.require(false, 'convergence', rule, detail)
  }
}
