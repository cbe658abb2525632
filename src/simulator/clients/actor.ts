/** The client that performs one step. It retries or duplicates its writes as planned, and records them in the model. */

import { StoreError } from '../../kernel/errors.ts'
import type { Blog } from '../../store/blog/blog.ts'
import { Choices } from '../model/choices.ts'
import type { Write } from '../model/history.ts'
import type { Report } from '../model/report.ts'
import type { Step } from '../model/plan.ts'
import { markerWord } from '../model/text.ts'
import { ServerDown, type BlogServer } from '../world/blog-server.ts'
import { mergeClocks } from '../world/causality.ts'
import type { World } from '../world/world.ts'
import { Client, type HttpRequest, type HttpResponse } from './client.ts'

/** How long nodes and servers may take to notice a change of connectivity. A request may time out meanwhile. */
const failureDetectionMs = 15_000

/** Part of the error message for an object that no reachable node has. */
export const mayExist = 'was not found, but may exist'

export interface ActorOptions {
  readonly world: World
  readonly step: Step
  readonly server: BlogServer
  readonly report: Report
  readonly trace: (line: string) => void
}

/** Marks an edit or comment, which the availability guarantee covers. */
export interface Guaranteed {
  /** For the report, such as `an edit`. */
  readonly what: string
  /** Whether the model explains this rejection, as a closed thread explains a 403. */
  readonly mayReject?: (response: HttpResponse) => boolean
}

export class Actor extends Client {
  readonly label: string
  /** Text that no other step writes. */
  readonly word: string
  readonly choose: Choices
  readonly world: World
  readonly trace: (line: string) => void
  readonly #step: Step
  readonly #repeats: Promise<unknown>[] = []

  constructor({ world, step, server, report, trace }: ActorOptions) {
    super(server, report)
    this.label = `#${step.id}`
    this.word = markerWord(step.id)
    this.choose = new Choices(step.seed)
    this.world = world
    this.trace = trace
    this.#step = step
  }

  /** @returns the first successful response, if there is one. */
  send(
    write: Write,
    request: HttpRequest,
    guaranteed?: Guaranteed,
  ): Promise<HttpResponse | undefined> {
    return this.#deliver(write, async (server) => {
      const startMs = this.world.scheduler.nowMs
      const response = await this.request(request, server)
      this.trace(`${server.host.name} ${String(response)}`)
      if (response.isSuccess) return response
      if (guaranteed !== undefined && guaranteed.mayReject?.(response) !== true) {
        const isExcused = response.status > 500 && this.#mayBeUnavailable(server, startMs, response)
        const rule = `${guaranteed.what} is accepted, not rejected with ${response.status}`
        this.report.require(isExcused, 'availability', rule, `${this.label} ${String(response)}`)
      }
      return undefined
    })
  }

  /** A write through the store's interface. A result of `undefined` is a rejection. */
  call<T>(write: Write, work: (blog: Blog) => Promise<T | undefined>): Promise<T | undefined> {
    return this.#deliver(write, async (server) => {
      const result = await server.run(({ blog }) => work(blog))
      this.trace(`${server.host.name} → ${result === undefined ? 'not found' : 'ok'}`)
      return result
    })
  }

  /** As `call`, for functions that report a rejection only by throwing. */
  async execute(write: Write, work: (blog: Blog) => Promise<unknown>): Promise<void> {
    await this.call(write, (blog) => work(blog).then(() => true))
  }

  #mayBeUnavailable(server: BlogServer, startMs: number, response: HttpResponse): boolean {
    // A server cannot accept credentials that it has never seen and cannot read.
    const isUnverified =
      server.hasRestarted && /\bthe (?:token|session|account)\b/i.test(response.text)
    const isDetected = startMs - this.world.disruptedAtMs >= failureDetectionMs
    const dependsOnAbsence = response.text.includes(mayExist)
    return isUnverified || (!isDetected && !dependsOnAbsence) || !this.world.reachesNode(server)
  }

  /** Resolves with the first result. A repeated request continues in the background, as it would behind a proxy. */
  async #deliver<T>(
    write: Write,
    attempt: (server: BlogServer) => Promise<T | undefined>,
  ): Promise<T | undefined> {
    const record = async (server: BlogServer): Promise<T | undefined> => {
      write.requests.push(server.nextRequestId())
      try {
        const result = await attempt(server)
        write.isAcknowledged ||= result !== undefined
        return result
      } catch (error) {
        if (!(error instanceof ServerDown || error instanceof StoreError)) throw error
        this.trace(`${server.host.name} → ${error.message}`)
        return undefined
      } finally {
        write.serverClock = mergeClocks(write.serverClock, server.host.causalClock)
      }
    }
    const { repeat } = this.#step
    const repeated =
      repeat &&
      this.world.scheduler
        .sleep(repeat.afterMs)
        .then(() => record(this.world.server(repeat.server)))
    if (repeated !== undefined) this.#repeats.push(repeated)
    return (await record(this.server)) ?? repeated
  }

  /** Resolves when every repeated request has finished. */
  async finish(): Promise<void> {
    await Promise.all(this.#repeats)
  }
}
