/** The client that performs one step. It retries or duplicates its writes as planned, and records them in the model. */

import { InvalidInputError, StoreError } from '../../../common/errors.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import { Choices } from '../model/choices.ts'
import { Write } from '../model/history.ts'
import type { Report } from '../model/report.ts'
import type { Step } from '../model/plan.ts'
import { markerWord } from '../model/text.ts'
import type { Timeline, WriteAttempt } from '../model/timeline.ts'
import { ServerDown, type ObjectRef, type Server, type System } from '../world/system.ts'
import { mergeClocks } from '../world/causality.ts'
import { Client, type HeaderMap, type HttpRequest, type HttpResponse } from './client.ts'

/** Part of the error message for an object that no reachable node has. */
export const mayExist = 'was not found, but may exist'

export interface ActorOptions {
  readonly world: System
  readonly step: Step
  readonly report: Report
  readonly timeline: Timeline
  readonly trace: (line: string) => void
}

/** Marks an edit or comment, which the availability guarantee covers. */
export interface Guaranteed {
  /** For the report, such as `an edit`. */
  readonly what: string
  /** Whether the model explains this rejection, as a closed thread explains a 403. */
  readonly mayReject?: (response: HttpResponse) => boolean
  /** Whether a successful response acknowledges the write. A request for confirmation does not. */
  readonly isSaved?: (response: HttpResponse) => boolean
}

export interface Delivery<T> extends Pick<WriteAttempt, 'result' | 'detail'> {
  /** Present if the write was acknowledged. */
  readonly value?: T
}

/** `merged` means that this save of a post was merged with a concurrent one. */
export function classifyResponse({
  status,
  headers,
}: Response | HttpResponse): WriteAttempt['result'] {
  const isMerged = (headers.get('ringpost-merge') ?? 'none') !== 'none'
  if (status < 400) return isMerged ? 'merged' : 'acknowledged'
  return status < 500 ? 'rejected' : 'unavailable'
}

export function toFailedDelivery(error: unknown): Delivery<never> {
  if (!(error instanceof ServerDown || error instanceof StoreError)) throw error
  return {
    result: error instanceof InvalidInputError ? 'rejected' : 'unavailable',
    detail: error.message,
  }
}

/** A server cannot accept credentials that it has never seen and cannot read. */
const isUnverified = (server: Server, { text }: HttpResponse): boolean =>
  server.hasRestarted && /\bthe (?:token|session|account)\b/i.test(text)

export class Actor extends Client {
  readonly label: string
  /** Text that no other step writes. */
  readonly word: string
  readonly choose: Choices
  readonly world: System
  readonly trace: (line: string) => void
  readonly #step: Step
  readonly #timeline: Timeline
  readonly #repeats: Promise<unknown>[] = []

  constructor({ world, step, report, timeline, trace }: ActorOptions) {
    super(world.clientHost(step.server), report)
    this.label = `#${step.id}`
    this.word = markerWord(step.id)
    this.choose = new Choices(step.seed)
    this.world = world
    this.trace = trace
    this.#step = step
    this.#timeline = timeline
  }

  /** Sends a GET request that depends on an object, and says whether its replicas would excuse "not found". */
  async lookUp(
    object: ObjectRef,
    path: string,
    headers: HeaderMap = {},
  ): Promise<{ readonly response: HttpResponse; readonly mayLookAbsent: boolean }> {
    const isExcused = (): boolean => this.world.mayLookAbsent(this.server, object)
    const wasExcused = isExcused()
    const response = await this.get(path, headers)
    return { response, mayLookAbsent: wasExcused || isExcused() }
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
      const detail = String(response)
      const result = classifyResponse(response)
      if (response.isSuccess) {
        const isSaved = guaranteed?.isSaved?.(response) ?? true
        return isSaved ? { result, detail, value: response } : { result: 'rejected', detail }
      }
      if (guaranteed !== undefined && guaranteed.mayReject?.(response) !== true) {
        const isExcused =
          response.status > 500 &&
          (this.#mayBeUnavailable(server, startMs, response) ||
            (await this.#isFormUnverified(server, request)))
        const rule = `${guaranteed.what} is accepted, not rejected with ${response.status}`
        this.report.require(
          isExcused,
          'availability',
          rule,
          `The request of ${this.label} was rejected: ${detail}`,
        )
      }
      return { result, detail }
    })
  }

  /** As `send`, for a write that no model refers to. */
  sendUntracked(request: HttpRequest, guaranteed?: Guaranteed): Promise<HttpResponse | undefined> {
    return this.send(new Write(this.label), request, guaranteed)
  }

  /** Creates a write, and adds it to `writes`. */
  track(writes: Map<string, Write>, key: string = this.word): Write {
    const write = new Write(this.label)
    writes.set(key, write)
    return write
  }

  /** A write through the store's interface. A result of `undefined` is a rejection. */
  call<T>(write: Write, work: (blog: Blog) => Promise<T | undefined>): Promise<T | undefined> {
    return this.#deliver<T>(write, async (server) => {
      const value = await server.store(work)
      return value === undefined
        ? { result: 'rejected', detail: 'not found' }
        : { result: 'acknowledged', detail: 'ok', value }
    })
  }

  /** As `call`, for functions that report a rejection only by throwing. */
  async execute(write: Write, work: (blog: Blog) => Promise<unknown>): Promise<void> {
    await this.call(write, (blog) => work(blog).then(() => true))
  }

  /** Adds an attempt that has just ended to the timeline. */
  recordAttempt(
    write: Write,
    server: Server,
    attempt: Pick<WriteAttempt, 'startMs' | 'result' | 'detail'>,
  ): void {
    const step = { label: this.label, operation: this.#step.operation, server: server.name }
    this.#timeline.addAttempt(write, { ...step, ...attempt, endMs: this.world.scheduler.nowMs })
  }

  #mayBeUnavailable(server: Server, startMs: number, response: HttpResponse): boolean {
    const isDetected = startMs - this.world.disruptedAtMs >= this.world.failureDetectionMs
    const dependsOnAbsence = response.text.includes(mayExist)
    return (
      isUnverified(server, response) ||
      (!isDetected && !dependsOnAbsence) ||
      !this.world.mustBeAvailable(server)
    )
  }

  /** An error page does not name its cause, so this repeats the session check with an empty sync, which responds in JSON. */
  async #isFormUnverified(server: Server, { to, headers = {} }: HttpRequest): Promise<boolean> {
    if (!server.hasRestarted || !/^POST \/admin\/posts\/\w+$/.test(to) || 'accept' in headers)
      return false
    const probe = {
      to: `${to}/sync`,
      form: {},
      headers: { ...headers, accept: 'application/json' },
    } as const
    return isUnverified(server, await this.request(probe, server))
  }

  /** Resolves with the first result. A repeated request continues in the background, as it would behind a proxy. */
  async #deliver<T>(
    write: Write,
    attempt: (server: Server) => Promise<Delivery<T>>,
  ): Promise<T | undefined> {
    const { scheduler } = this.world
    const { repeat } = this.#step
    const record = async (server: Server): Promise<T | undefined> => {
      const startMs = scheduler.nowMs
      write.requests.push(server.nextRequestId())
      write.wallClocksMs.push(server.wallClockMs ?? 0)
      const { value, result, detail } = await attempt(server).catch(toFailedDelivery)
      write.wallClocksMs.push(server.wallClockMs ?? 0)
      write.isAcknowledged ||= value !== undefined
      write.serverClock = mergeClocks(write.serverClock, server.causalClock)
      this.trace(`${server.name} ${detail}`)
      this.recordAttempt(write, server, { startMs, result, detail })
      return value
    }
    const repeated =
      repeat && scheduler.sleep(repeat.afterMs).then(() => record(this.world.server(repeat.server)))
    if (repeated !== undefined) this.#repeats.push(repeated)
    return (await record(this.server)) ?? repeated
  }

  /** Resolves when every repeated request has finished. */
  async finish(): Promise<void> {
    await Promise.all(this.#repeats)
  }
}
