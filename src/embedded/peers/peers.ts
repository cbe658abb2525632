/**
 * Messaging between cluster nodes, with the guarantees of Erlang distribution: messages arrive in order, or are lost
 * when the link closes.
 *
 *     send ───▶ remote handler         fire and forget
 *     call ───▶ remote handler ──▶     one reply, or an error
 *
 *     setMembers ──▶ connect to each that has no link, repeatedly ──▶ link ─┐
 *     listener ──▶ nodes that know the cookie ──────────────────────────────┴▶ up ──▶ send, call
 *
 * Messages are serialised with `node:v8`, which preserves bytes, maps and bigints.
 *
 * Invariants: only nodes that know the cluster's cookie can send messages; a node is up while at least one link to it
 * is open; a call settles exactly once, on reply, timeout or disconnect. See `peer-link.ts` for framing and heartbeats.
 *
 * Source: Erlang/OTP kernel, net_kernel(3), "Distribution Protocol" and gen_server.erl `call/3`.
 */

import { deserialize, serialize } from 'node:v8'
import { z } from 'zod'
import { errorMessage, StoreError } from '../../common/errors.ts'
import type {
  Clock,
  NetworkAddress,
  Random,
  Listening,
  Log,
  PeerNetwork,
  Timer,
  Connection,
} from '../../common/ports.ts'
import { Listeners } from '../../common/concurrency/async.ts'
import { nonceBytes, type Side, PeerLink, linkCodes, type LinkOwner } from './peer-link.ts'

/** Inbound connections beyond this limit are closed. */
const peerConnectionsMax = 256
const connectTimeoutMs = 5_000

/** A remote procedure that nodes call on each other. */
export interface Service<Request, Reply = void> {
  readonly name: string
  /** Requests that fail this schema are rejected. */
  readonly request: z.ZodType<Request>
  /** Used only for its type. Replies come from the same code and are not validated. */
  readonly reply?: z.ZodType<Reply>
}

export function service<Request, Reply = void>(
  name: string,
  request: z.ZodType<Request>,
  reply?: z.ZodType<Reply>,
): Service<Request, Reply> {
  return { name, request, ...(reply && { reply }) }
}

export const bytesSchema: z.ZodType<Uint8Array> = z.custom<Uint8Array>(
  (value) => value instanceof Uint8Array,
)

/** `nodedown`, `timeout`, or the other side's error message. */
export class PeerError extends Error {
  override readonly name = 'PeerError'
  readonly reason: string

  constructor(node: string, reason: string) {
    super(`${node}: ${reason}`)
    this.reason = reason
  }
}

/** Converts messages to and from the body of a frame. */
export interface PeerCodec {
  serialize(message: unknown): Uint8Array
  deserialize(body: Uint8Array): unknown
}

export interface PeerOptions {
  /** The node's name. */
  readonly self: string
  /** The cluster's shared secret. */
  readonly cookie: Uint8Array
  readonly network: PeerNetwork
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly host: string
  /** 0 picks a free port. */
  readonly port: number
  /** `ClusterTimers.tickMs` and `.redialMs`. */
  readonly timers: { readonly tickMs: number; readonly redialMs: number }
  /** Default: `node:v8`, whose bytes vary with what V8 has optimised. The simulator needs reproducible ones. */
  readonly codec?: PeerCodec
}

interface PendingCall {
  readonly link: PeerLink
  readonly node: string
  readonly resolve: (reply: unknown) => void
  readonly reject: (error: PeerError) => void
  readonly timer: Timer
}

const serveService = service(
  'peers.serve',
  z.object({ isServing: z.boolean(), isPartial: z.boolean() }),
)
/** A node that does not reply within this time will soon be considered down anyway. */
const statusTimeoutMs = 2_000

/** The ID of messages that expect no reply. */
const noReplyId = 0
/** Reconnects use linear backoff, from no delay up to `redialMs` in this many steps. */
const redialSteps = 10

/** @throws OperationError `BLOG_UNAVAILABLE` if the port is in use. */
export async function openPeers(options: PeerOptions): Promise<Peers> {
  const peers = new Peers(options)
  await peers.listen()
  return peers
}

export class Peers implements LinkOwner {
  readonly self: string
  readonly cookie: Uint8Array
  readonly clock: Clock
  readonly tickMs: number
  lagMs = 0
  readonly #options: PeerOptions
  readonly #codec: PeerCodec
  #listening: Listening | undefined
  #isClosed = false
  #members: ReadonlyMap<string, NetworkAddress> = new Map()
  #partitionedNodes: ReadonlySet<string> = new Set()
  #blockedNodes: ReadonlySet<string> = new Set()
  /** All links, including those still in the handshake. */
  readonly #open = new Set<PeerLink>()
  readonly #linked = new Map<string, PeerLink[]>()
  readonly #serving = new Set<string>()
  #isServing = false
  /** Nodes that are missing replicas. */
  readonly #partial = new Set<string>()
  #isPartial = false
  readonly #redials = new Map<string, Timer>()
  readonly #handlers = new Map<string, (from: string, request: unknown) => unknown>()
  readonly #pendingCalls = new Map<number, PendingCall>()
  #lastCallId = 0
  readonly #listeners = new Listeners<[node: string, isUp: boolean]>()
  /** Called when the first link to a node opens, and when the last one closes. */
  readonly onChange: Listeners<[node: string, isUp: boolean]>['add'] = this.#listeners.add
  /** Links opened by `callAt` that have not completed their handshake. */
  readonly #expecting = new Map<PeerLink, (node: string | undefined) => void>()

  constructor(options: PeerOptions) {
    this.#options = options
    this.#codec = options.codec ?? { serialize, deserialize }
    this.self = options.self
    this.cookie = options.cookie
    this.clock = options.clock
    this.tickMs = options.timers.tickMs
    this.handle(serveService, (from, { isServing, isPartial }) => {
      if (isPartial) this.#partial.add(from)
      else this.#partial.delete(from)
      if (isServing) this.#serving.add(from)
      else this.#serving.delete(from)
    })
  }

  async listen(): Promise<void> {
    const { network, host, port } = this.#options
    this.#listening = await network.listen({ host, port }, (connection) => {
      if (this.#isClosed || this.#open.size >= peerConnectionsMax) connection.destroy()
      else this.#createLink(connection, 'listener')
    })
  }

  get address(): NetworkAddress {
    const { host, port } = this.#listening ?? this.#options
    return { host, port }
  }

  /** Sets the members to stay connected to, and disconnects removed members. */
  setMembers(nodes: ReadonlyMap<string, NetworkAddress>): void {
    const before = this.#members
    this.#members = new Map([...nodes].filter(([node]) => node !== this.self))
    // Disconnect only removed members. A node that was never a member may be trying to join.
    for (const node of before.keys()) {
      if (this.#members.has(node)) continue
      for (const link of [...(this.#linked.get(node) ?? [])]) link.close()
    }
    for (const node of this.#members.keys()) {
      this.#dialSoon(node, 0)
      const links = this.#linked.get(node)
      if (links !== undefined && !before.has(node)) void this.#sendStatus(node, links)
    }
  }

  /** Whether there is a link to the node. Always true for this node. */
  isUp(node: string): boolean {
    return node === this.self || this.#linked.has(node)
  }

  /** Whether the node is up and has announced that it accepts requests. Always true for this node. */
  isServing(node: string): boolean {
    return node === this.self || (this.#serving.has(node) && this.isUp(node))
  }

  /** Whether the node can take part in coverage queries: it is serving and has all its replicas. */
  isCovering(node: string): boolean {
    const isPartial = node === this.self ? this.#isPartial : this.#partial.has(node)
    return this.isServing(node) && !isPartial
  }

  /** Announces whether this node takes part in coverage queries. It does by default. */
  setCovering(isCovering: boolean): void {
    if (this.#isPartial === !isCovering) return
    this.#isPartial = !isCovering
    for (const [node, links] of this.#linked) void this.#sendStatus(node, links)
  }

  /** Announces whether this node accepts requests. Resolves when every peer has replied or failed. */
  async serve(isServing: boolean): Promise<void> {
    this.#isServing = isServing
    await Promise.all([...this.#linked].map(([node, links]) => this.#sendStatus(node, links)))
  }

  /**
   * Sends the status on every link, because messages are not ordered across links. Non-members are told that this node
   * is not serving, even if their ring includes it, as in riak_core_node_watcher.
   */
  async #sendStatus(node: string, links: readonly PeerLink[]): Promise<void> {
    const isServing = this.#isServing && this.#members.has(node)
    const request = { isServing, isPartial: this.#isPartial }
    const calls = links.map((link) =>
      this.#callOnLink(link, node, serveService, request, statusTimeoutMs),
    )
    await Promise.allSettled(calls)
  }

  /** @returns false if there is no link. The message is then dropped, as in Erlang. */
  send<Request>(to: string, { name }: Service<Request>, request: NoInfer<Request>): boolean {
    const link = this.#linked.get(to)?.[0]
    link?.send(linkCodes.call, this.#codec.serialize([noReplyId, name, request]))
    return link !== undefined
  }

  /** Registers the handler for a service. If it throws, the caller receives the error message. */
  handle<Request, Reply>(
    service: Service<Request, Reply>,
    handler: (from: string, request: Request) => NoInfer<Reply> | Promise<NoInfer<Reply>>,
  ): void {
    this.#handlers.set(service.name, (from, request) =>
      handler(from, service.request.parse(request)),
    )
  }

  /** @throws PeerError */
  async call<Request, Reply>(
    to: string,
    service: Service<Request, Reply>,
    request: NoInfer<Request>,
    timeoutMs: number,
  ): Promise<Reply> {
    if (to === this.self) return (await this.#dispatch(to, service.name, request)) as Reply
    const link = this.#linked.get(to)?.[0]
    if (link === undefined) throw new PeerError(to, 'nodedown')
    return this.#callOnLink(link, to, service, request, timeoutMs)
  }

  /**
   * Calls a node that is not a member yet, using its network address.
   * @throws PeerError
   */
  async callAt<Request, Reply>(
    address: NetworkAddress,
    service: Service<Request, Reply>,
    request: NoInfer<Request>,
    timeoutMs: number,
  ): Promise<{ readonly node: string; readonly handle: Reply }> {
    const link = await this.#dial(address).catch(() => undefined)
    const node =
      link &&
      (await new Promise<string | undefined>((resolve) => this.#expecting.set(link, resolve)))
    if (link === undefined || node === undefined) {
      throw new PeerError(`${address.host}:${address.port}`, 'nodedown')
    }
    try {
      return { node, handle: await this.#callOnLink(link, node, service, request, timeoutMs) }
    } finally {
      if (!this.#members.has(node)) link.close()
    }
  }

  /** Fault injection: partitions this node from the given nodes until `heal`. */
  cut(nodes: readonly string[]): void {
    this.#partitionedNodes = new Set([...this.#partitionedNodes, ...nodes])
    for (const node of nodes) for (const link of [...(this.#linked.get(node) ?? [])]) link.close()
  }

  /**
   * Fault injection: holds this node's messages to the given nodes until `heal`. As with TCP, their messages arrive until
   * the heartbeat times out, and no new link can be opened.
   */
  block(nodes: readonly string[]): void {
    this.#blockedNodes = new Set([...this.#blockedNodes, ...nodes])
  }

  heal(): void {
    const blocked = this.#blockedNodes
    this.#blockedNodes = new Set()
    this.#partitionedNodes = new Set()
    this.lagMs = 0
    for (const node of blocked) for (const link of this.#linked.get(node) ?? []) link.flush()
    for (const node of this.#members.keys()) this.#dialSoon(node, 0)
  }

  /** Fault injection: delays every message to and from this node. */
  lag(ms: number): void {
    this.lagMs = ms
  }

  /** Returns the currently injected faults. */
  faults(): {
    readonly cut: readonly string[]
    readonly blocked: readonly string[]
    readonly lagMs: number
  } {
    return {
      cut: [...this.#partitionedNodes].toSorted(),
      blocked: [...this.#blockedNodes].toSorted(),
      lagMs: this.lagMs,
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    for (const timer of this.#redials.values()) timer.cancel()
    this.#redials.clear()
    for (const link of [...this.#open]) link.end()
    await this.#listening?.close()
  }

  isPartitionedFrom(node: string): boolean {
    return this.#partitionedNodes.has(node) || this.#blockedNodes.has(node)
  }

  onLinked(link: PeerLink, node: string): void {
    const links = this.#linked.get(node) ?? []
    this.#linked.set(node, [...links, link])
    this.#expecting.get(link)?.(node)
    this.#expecting.delete(link)
    void this.#sendStatus(node, [link])
    if (links.length === 0) this.#listeners.emit(node, true)
  }

  onFrame(link: PeerLink, node: string, code: number, body: Uint8Array): void {
    if (code === linkCodes.call) {
      const [id, name, request] = this.#codec.deserialize(body) as [number, string, unknown]
      const reply = (succeeded: boolean, result: unknown): void => {
        if (id !== noReplyId)
          link.send(linkCodes.reply, this.#codec.serialize([id, succeeded, result]))
      }
      this.#dispatch(node, name, request).then(
        (result) => reply(true, result),
        (error: unknown) => reply(false, error instanceof PeerError ? error.reason : String(error)),
      )
    } else if (code === linkCodes.reply) {
      const [id, succeeded, result] = this.#codec.deserialize(body) as [number, boolean, unknown]
      const pending = this.#takePendingCall(id)
      if (succeeded) pending?.resolve(result)
      else pending?.reject(new PeerError(node, String(result)))
    }
  }

  onClosed(link: PeerLink, reason: string | undefined): void {
    this.#open.delete(link)
    this.#expecting.get(link)?.(undefined)
    this.#expecting.delete(link)
    for (const [id, pending] of [...this.#pendingCalls]) {
      if (pending.link === link)
        this.#takePendingCall(id)?.reject(new PeerError(pending.node, 'nodedown'))
    }
    const { node } = link
    if (reason !== undefined) {
      this.#options.log.write('warn', 'peer link closed', { node, why: reason })
    }
    if (node === undefined) return
    const remaining = (this.#linked.get(node) ?? []).filter((other) => other !== link)
    if (remaining.length > 0) {
      this.#linked.set(node, remaining)
      return
    }
    this.#linked.delete(node)
    this.#serving.delete(node)
    this.#listeners.emit(node, false)
    if (this.#members.has(node)) this.#dialSoon(node, 0)
  }

  #createLink(connection: Connection, side: Side): PeerLink {
    const link = new PeerLink(connection, this, side, this.#options.random.bytes(nonceBytes))
    this.#open.add(link)
    return link
  }

  async #dial({ host, port }: NetworkAddress): Promise<PeerLink> {
    const { network } = this.#options
    const connection = await network.connect({ host, port, timeoutMs: connectTimeoutMs })
    if (!this.#isClosed) return this.#createLink(connection, 'caller')
    connection.destroy()
    throw new PeerError(`${host}:${port}`, 'nodedown')
  }

  /** @param tries - failed attempts before this one. */
  #dialSoon(node: string, tries: number): void {
    if (this.#isClosed || this.#redials.has(node) || this.isUp(node)) return
    const fraction = Math.min(tries, redialSteps) / redialSteps
    const timer = this.clock.after(this.#options.timers.redialMs * fraction, () => {
      this.#redials.delete(node)
      const address = this.#members.get(node)
      if (this.#isClosed || address === undefined || this.isUp(node)) return
      if (this.isPartitionedFrom(node)) return
      // A failed handshake ends in `onClosed` without a name: try again.
      const retry = (): void => this.#dialSoon(node, tries + 1)
      this.#dial(address).then((link) => {
        this.#expecting.set(link, (name) => {
          if (name !== node) retry()
        })
      }, retry)
    })
    this.#redials.set(node, timer)
  }

  #callOnLink<Request, Reply>(
    link: PeerLink,
    node: string,
    { name }: Service<Request, Reply>,
    request: Request,
    timeoutMs: number,
  ): Promise<Reply> {
    return new Promise((resolve, reject) => {
      const id = ++this.#lastCallId
      const timer = this.clock.after(timeoutMs, () => {
        this.#takePendingCall(id)?.reject(new PeerError(node, 'timeout'))
      })
      this.#pendingCalls.set(id, {
        link,
        node,
        resolve: resolve as PendingCall['resolve'],
        reject,
        timer,
      })
      link.send(linkCodes.call, this.#codec.serialize([id, name, request]))
    })
  }

  /** Removes a pending call, so that it settles only once. */
  #takePendingCall(id: number): PendingCall | undefined {
    const pending = this.#pendingCalls.get(id)
    pending?.timer.cancel()
    this.#pendingCalls.delete(id)
    return pending
  }

  async #dispatch(from: string, service: string, request: unknown): Promise<unknown> {
    const handler = this.#handlers.get(service)
    if (handler === undefined) throw new PeerError(this.self, `undef ${service}`)
    try {
      return await handler(from, request)
    } catch (error) {
      if (error instanceof PeerError || error instanceof StoreError) {
        throw new PeerError(this.self, error.message)
      }
      this.#options.log.write('error', 'request from a peer failed', { service, error })
      throw new PeerError(this.self, errorMessage(error))
    }
  }
}
