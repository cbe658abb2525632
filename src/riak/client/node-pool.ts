/**
 * The connections to one Riak node, and whether the node gets requests.
 *
 *              probe answered                    a connection broke, or silence
 *     checking ──────────────▶ up ─────────────────────────────────▶ checking
 *        └── no answer ──▶ down ── pause 50 ms … 2 s ──▶ probe ──▶ up
 *
 * A probe is a ping on a new connection. One timeout covers connecting and the answer, so that the node cannot stay in
 * `checking` because a socket event is missing. Meanwhile the node gets no new requests, and those in flight go on. Only a
 * failed probe makes it `down`: a load balancer may close idle connections, or refuse further ones, while the node works.
 *
 * If requests are in flight and the node is silent for `riakWatchMs`, it is probed. If the ping is answered, the node is
 * only slow. If not, it hangs, and all its requests end at once instead of each at its own deadline.
 *
 * The client's RiakNode is not used: its health check can stop for ever when a socket closes, it drops commands while a
 * connection opens, and its timers go on after `stop()`.
 *
 * A node that lost a connection may come back with an empty disk or as part of another cluster. Before it is `up` again,
 * `ring-guard.ts` examines it, and calls `admit` or `reject`.
 *
 * Invariants: each request given to `send` or `ask` ends once, unless it is abandoned; a connection is opening,
 * idle, in flight or gone; `#idle` has the idle ones, `#links` all that are not gone.
 */

import type { Clock, Random, Timer } from '../../kernel/ports.ts'
import { assert, type StoreErrorCode } from '../../kernel/errors.ts'
import { type NodeAddress, showAddress } from '../addresses.ts'
import type { RiakLogin } from '../riak-kv.ts'
import { limits } from '../../kernel/limits.ts'
import { toStoreError } from '../to-store-error.ts'
import type { Company } from './company.ts'
import {
  deadline,
  describe,
  endingOf,
  endsConnection,
  hasNoServices,
  type Exchange,
  type Link,
  type MakeConnection,
  type Ending,
} from './connection.ts'
import * as requests from './requests.ts'

/** A connection carries one request at a time; more of them do not make a node faster. */
export const riakConnectionsPerNodeMax = 64
/** Time for connecting to a node and a ping. */
export const riakProbeMs = 2_000
/** The same with a sign-in: Riak computes up to a second for a password, and refuses a wrong one after five. */
const riakSignInMs = 10_000
/** How many connections may sign in to one node at a time. */
const riakSignInsMax = 2
/** A node that does not answer its requests for this long is pinged. */
export const riakWatchMs = 500
/** How often an idle node is pinged. */
export const riakKeepAliveMs = 5_000
/** Unused connections are closed after this, except one. */
export const riakIdleMs = 30_000
/** Pause between pings of a lost node: doubles from the first to the second. */
export const riakBackoffMsMin = 50
export const riakBackoffMsMax = 1_000
/** The shortest pause for a node that is starting: it needs its processor itself. */
const riakStartingMs = 250
/** A node of another cluster is asked again after this, because it may have joined. */
const ringStrangerMs = 3_000
/** A node in this process that does not answer a ping is not away: the process is busy. */
const inProcessProbeMs = 60_000

export interface NodePoolOptions {
  readonly address: NodeAddress
  readonly makeConnection: MakeConnection
  readonly clock: Clock
  readonly random: Random
  readonly login?: RiakLogin | undefined
  readonly isInProcess?: boolean | undefined
  /** A connection became free, or the node usable. */
  readonly onReady: () => void
  /** `isDown` changed. */
  readonly onChange: (pool: NodePool, reason: string) => void
  /** Calls `admit` or `reject` later. Without it, a node that answers is admitted. */
  readonly examine?: ((pool: NodePool) => void) | undefined
}

export class NodePool {
  /** As in `StoreError.node`. */
  readonly name: string
  readonly #options: NodePoolOptions
  readonly #probeMs: number
  readonly #openingMs: number
  readonly #clock: Clock

  readonly #links = new Set<Link>()
  /** The most recently used one is last and is used next, so that the others can expire. */
  #idle: Link[] = []
  #pauseMs = riakBackoffMsMin
  #probedMs = -Infinity

  #state: 'checking' | 'up' | 'down' | 'stopped' = 'checking'
  /** `needed`: a connection was lost since the node was last admitted. */
  #examination: 'needed' | 'running' | 'passed' = 'needed'
  #probe: { timer: Timer; link: Link | undefined } | undefined
  #timer: Timer | undefined
  #receivedMs = 0
  #growAfterMs = 0
  #isNew = true
  /** Those who wait to hear whether it answers. */
  readonly #awaiting: (() => void)[] = []
  /** Its last probe failed. */
  isDown = false
  /** It answers, but belongs to another cluster than the other nodes. */
  isStranger = false
  /** Undefined as long as no other node is known to share its ring. */
  company: Company | undefined
  /** Why the last probe failed. */
  lastFailure: { readonly reason: string; readonly code: StoreErrorCode } = {
    reason: '',
    code: 'BLOG_UNAVAILABLE',
  }
  /** Requests at this node whose answers are late; the dispatcher keeps this count. */
  lateCount = 0

  constructor(options: NodePoolOptions) {
    this.name = showAddress(options.address)
    this.#options = options
    this.#probeMs = options.isInProcess === true ? inProcessProbeMs : riakProbeMs
    this.#openingMs = options.login === undefined ? this.#probeMs : riakSignInMs
    this.#clock = options.clock
  }

  /** Whether it gets requests now. */
  get isUp(): boolean {
    return this.#state === 'up'
  }

  /** How many of its connections are in this state. */
  count(state: Link['state']): number {
    return [...this.#links].filter((link) => link.state === state).length
  }

  /** Whether `send` would find a connection. */
  hasFree(): boolean {
    return this.#state === 'up' && this.#idle.length > 0
  }

  /** Resolves when the first probe has succeeded or failed. */
  start(): Promise<void> {
    return new Promise((resolve) => {
      this.#awaiting.push(resolve)
      this.#startProbe(undefined)
    })
  }

  /** Probes a node that is down, unless that was done a moment ago. Resolves when it has answered or failed. */
  askAgain(): Promise<void> {
    const isAsked = this.#probe !== undefined || this.#examination === 'running'
    // A request does not wait for a node that failed just now, or has been silent for a while.
    const sinceMs = this.#clock.monotonicMs() - this.#probedMs
    const mayHelp = isAsked ? sinceMs < limits.riakAskAgainMs : sinceMs >= riakBackoffMsMin
    if (this.#state !== 'down' || this.isStranger || !mayHelp) return Promise.resolve()
    return new Promise((resolve) => {
      this.#awaiting.push(resolve)
      if (isAsked) return
      this.#timer?.cancel()
      this.#reprobe()
    })
  }

  /** Sends a request on an idle connection. Call it only if `hasFree()`. @returns the connection, for `abandon`. */
  send(exchange: Exchange): Link {
    const link = this.#idle.pop()
    assert(link !== undefined, 'a request is sent only where a connection is free')
    this.#execute(link, exchange)
    return link
  }

  /** Like `send`, but in any state of the node; opens a connection if none is free. */
  ask<T>(exchange: Exchange<T>): void {
    const idle = this.#idle.pop()
    const opened = (link: Link): void => this.#execute(link, exchange)
    // If it does not open, the exchange ends as broken.
    if (idle === undefined) this.#open(opened).exchange = exchange
    else opened(idle)
  }

  /** It was examined, and belongs to the cluster. */
  admit(company?: Company): void {
    if (this.#examination !== 'running') return
    this.company = company
    this.#examination = 'passed'
    this.isStranger = false
    this.#pauseMs = riakBackoffMsMin
    this.#enter('up', '')
  }

  /** It was examined, and gets no requests. @param isStranger - false if it only did not answer in time. */
  reject(reason: string, isStranger: boolean): void {
    if (this.#examination === 'needed' || this.#state === 'stopped') return
    const isNews = this.isDown && isStranger && !this.isStranger
    this.#examination = 'needed'
    this.isStranger = isStranger
    this.lastFailure = { reason, code: 'BLOG_UNAVAILABLE' }
    this.#giveUp(reason)
    if (isNews) this.#options.onChange(this, reason)
  }

  /** It gets no new requests until it was examined again. */
  recheck(): void {
    if (this.#examination === 'passed') this.#examination = 'needed'
    this.#suspect()
  }

  /** Opens one more connection. @returns false if the node may not have another one now. */
  grow(): boolean {
    if (this.#state !== 'up' || this.#clock.monotonicMs() < this.#growAfterMs) return false
    if (this.#links.size >= riakConnectionsPerNodeMax) return false
    if (this.#options.login !== undefined && this.count('opening') >= riakSignInsMax) return false
    this.#open((link) => this.#release(link))
    return true
  }

  /** The deadline of the request on it is over: closes the connection, and probes the node. */
  abandon(link: Link): void {
    if (link.state === 'gone') return
    this.#close(link)
    this.#suspect()
  }

  /** Closes all connections and cancels all timers. Idempotent. */
  stop(): void {
    if (this.#state === 'stopped') return
    this.#state = 'stopped'
    this.#timer?.cancel()
    this.#probe?.timer.cancel()
    this.#probe = undefined
    this.#closeAll('the client was stopped')
    this.#tellVerdict()
  }

  #execute(link: Link, exchange: Exchange): void {
    link.state = 'in flight'
    link.exchange = exchange
    link.sinceMs = this.#clock.monotonicMs()
    if (exchange.isSent === true) return
    link.connection.execute(exchange.request)
  }

  /** It listens from the start: a socket may close immediately after it connected. */
  #open(opened: (link: Link) => void): Link {
    const { address, login, makeConnection } = this.#options
    const connection = makeConnection({
      remoteAddress: address.host,
      remotePort: address.port,
      connectionTimeout: this.#openingMs,
      login,
    })
    const link: Link = { connection, state: 'opening', sinceMs: this.#clock.monotonicMs() }
    const lost = (_connection: unknown, reason: unknown): void => this.#lost(link, describe(reason))
    connection.on('connectFailed', lost).on('connectionClosed', lost)
    connection.on('connected', () => {
      // This does not count as an answer: the kernel also accepts connections for a process that hangs.
      if (link.state === 'opening') opened(link)
    })
    connection.on('responseReceived', (_connection, _command, code: number, message: unknown) => {
      this.#receive(link, code, message)
    })
    this.#links.add(link)
    connection.connect()
    return link
  }

  /** Closes a connection. @returns the request that was in flight on it. */
  #close(link: Link): Exchange | undefined {
    const { exchange } = link

    if (link.state === 'idle') this.#idle = this.#idle.filter((other) => other !== link)
    link.state = 'gone'
    link.exchange = undefined
    this.#links.delete(link)
    link.connection.close()
    return exchange
  }

  #lost(link: Link, reason: string): void {
    if (link.state === 'gone') return
    const exchange = this.#close(link)
    const isBeingExamined = this.#examination === 'running'
    this.#examination = 'needed'
    if (this.#probe?.link === link) this.#probeFailed(reason)
    else if (isBeingExamined) this.#probeLater()
    else this.#suspect()
    exchange?.end({ kind: 'broken', reason })
  }

  #receive(link: Link, code: number, message: unknown): void {
    this.#receivedMs = this.#clock.monotonicMs()
    const { exchange } = link
    // A message without a request: the next one could be taken for the answer to another request.
    if (exchange === undefined) return this.#lost(link, 'an unexpected message')
    const ending = endingOf(exchange.request, code, message)
    if (ending === undefined) return
    if (ending.kind === 'refused' && hasNoServices.test(ending.text)) {
      const reason = 'it is starting or stopping'
      this.#close(link)
      this.#waitUntilReady(reason)
      return exchange.end({ kind: 'broken', reason })
    }
    const isFit =
      ending.kind === 'refused' ? !endsConnection.test(ending.text) : ending.kind === 'done'
    const next = isFit ? exchange.next?.(ending) : undefined
    if (next?.isSent !== true) link.connection.executeDone()
    if (next !== undefined) return this.#execute(link, next)
    if (isFit) this.#release(link)
    else this.#close(link)
    exchange.end(ending)
  }

  #release(link: Link): void {
    link.state = 'idle'
    link.exchange = undefined
    link.sinceMs = this.#receivedMs
    this.#idle.push(link)
    if (this.#state === 'up') this.#options.onReady()
  }

  /** A connection broke: no new requests until a probe was answered. */
  #suspect(): void {
    if (this.#state !== 'up') return
    this.#state = 'checking'
    this.#startProbe(undefined)
  }

  /** @param spare - an idle connection to ping on; undefined: open a fresh one. */
  #startProbe(spare: Link | undefined): void {
    this.#probedMs = this.#clock.monotonicMs()
    const patienceMs = spare === undefined ? this.#openingMs : this.#probeMs
    const timer = deadline(this.#clock, patienceMs, () => this.#probeSilent())
    const probe = { timer, link: spare }
    this.#probe = probe
    if (spare === undefined) probe.link = this.#open((link) => this.#ping(link))
    else this.#ping(spare)
  }

  #ping(link: Link): void {
    const end = (ending: Ending): void => {
      if (ending.kind === 'done') return this.#probeSucceeded()
      if (ending.kind === 'broken') return this.#probeFailed(ending.reason)
      const error = ending.kind === 'refused' ? toStoreError(ending.text, 'ping') : ending.error
      this.#probeFailed(error.message, error.code)
    }
    this.#execute(link, { request: requests.ping(), end })
  }

  #probeSucceeded(): void {
    if (this.#probe === undefined) return
    this.#probe.timer.cancel()
    this.#probe = undefined
    this.#timer?.cancel()
    const hasPassed = this.#examination === 'passed'
    this.#examination = 'running'
    if (hasPassed || this.#options.examine === undefined) this.admit(this.company)
    else this.#options.examine(this)
  }

  /** The probe timed out: the node hangs, and its other connections are closed as well. */
  #probeSilent(): void {
    const isOpening = this.#probe?.link?.state === 'opening'
    const reason = isOpening ? 'no connection in time' : 'no answer to a ping'
    if (this.#endProbe(reason)) this.#giveUp(reason)
  }

  /** It is starting or stopping: its requests go to other nodes. */
  #waitUntilReady(reason: string): void {
    const isGivenUp = this.#state === 'down' && this.#examination !== 'running'
    if (isGivenUp || this.#state === 'stopped') return
    this.#endProbe(reason)
    this.#pauseMs = Math.max(this.#pauseMs, riakStartingMs)
    this.#giveUp(reason)
  }

  #giveUp(reason: string): void {
    this.#examination = 'needed'
    this.#enter('down', reason)
    this.#closeAll(reason)
  }

  /** @returns whether there was a probe. */
  #endProbe(reason: string, code: StoreErrorCode = 'BLOG_UNAVAILABLE'): boolean {
    const probe = this.#probe
    if (probe === undefined) return false
    probe.timer.cancel()
    this.#probe = undefined
    this.lastFailure = { reason, code }
    this.isStranger = false
    if (probe.link !== undefined && probe.link.state !== 'gone') this.#close(probe.link)
    return true
  }

  #probeFailed(reason: string, code?: StoreErrorCode): void {
    if (!this.#endProbe(reason, code)) return
    if (this.#links.size === 0) return this.#giveUp(reason)
    // It takes no new connections (a limit of its own?), or is dying and the other sockets will tell
    // in a moment. What is in flight may still be answered; the next ping goes over one of them.
    this.#growAfterMs = this.#clock.monotonicMs() + riakWatchMs
    this.#probeLater()
  }

  #probeLater(): void {
    this.#timer?.cancel()
    let pauseMs = ringStrangerMs
    if (!this.isStranger) {
      pauseMs = this.#pauseMs * (0.5 + this.#options.random.uint32() / 2 ** 32)
      this.#pauseMs = Math.min(this.#pauseMs * 2, riakBackoffMsMax)
    }
    this.#timer = this.#clock.after(pauseMs, this.#reprobe)
  }

  #enter(state: 'up' | 'down', reason: string): void {
    this.#state = state
    const wasDown = this.isDown
    this.isDown = state === 'down'
    this.#timer?.cancel()
    if (state === 'up') this.#timer = this.#clock.after(riakWatchMs, this.#watch)
    else this.#probeLater()
    const isNews = this.#isNew || wasDown !== this.isDown
    this.#isNew = false
    if (isNews) this.#options.onChange(this, reason)
    this.#tellVerdict()
    if (state === 'up') this.#options.onReady()
  }

  #tellVerdict(): void {
    for (const tell of this.#awaiting.splice(0)) tell()
  }

  readonly #reprobe = (): void => {
    const isWaiting = this.#state === 'down' || this.#state === 'checking'
    if (isWaiting && this.#probe === undefined) this.#startProbe(this.#idle.pop())
  }

  /** Every `riakWatchMs` while the node is up: probes it if it is silent, and closes connections that are not used. */
  readonly #watch = (): void => {
    if (this.#state !== 'up') return
    this.#timer = this.#clock.after(riakWatchMs, this.#watch)
    const nowMs = this.#clock.monotonicMs()
    this.#expireIdle(nowMs)
    const silentMs = nowMs - this.#receivedMs
    const flights = [...this.#links].filter((link) => link.state === 'in flight')
    if (silentMs < (flights.length > 0 ? riakWatchMs : riakKeepAliveMs)) return
    if (flights.length > 0 && flights.every((link) => nowMs - link.sinceMs < riakWatchMs)) return
    this.#state = 'checking'
    for (const { exchange } of this.#links) exchange?.silent?.()
    this.#startProbe(this.#idle.pop())
  }

  #expireIdle(nowMs: number): void {
    // Each sign-in with a password costs the node up to a second of its processor.
    if (this.#options.login !== undefined) return
    while (this.#idle.length > 1) {
      const oldest = this.#idle[0]
      if (oldest === undefined || nowMs - oldest.sinceMs < riakIdleMs) return
      this.#close(oldest)
    }
  }

  #closeAll(reason: string): void {
    const broken = [...this.#links].map((link) => this.#close(link))
    for (const exchange of broken) exchange?.end({ kind: 'broken', reason })
  }
}
