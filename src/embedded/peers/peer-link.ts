/**
 * A connection between two nodes: handshake, batched frames and heartbeats (ticks).
 *
 *     connection ──▶ challenge, hello, welcome ──▶ linked ──frames both ways──▶ closed
 *                          └ wrong cookie or version, or partitioned: closed without a reply
 *
 * Invariants: no other message is processed before the handshake completes; frames arrive in order; a peer that sends
 * nothing for `tickMs` is considered down. `peers.ts` manages the links and their messages.
 *
 * Source: Erlang/OTP kernel src/net_kernel.erl (ticks), dist_util.erl (handshake).
 */

import type { Clock, Connection, Timer } from '../../common/ports.ts'
import { FrameDecoder } from '../../riak/protocol/frame.ts'
import { equalBytes, noBytes } from '../../common/encoding/bytes.ts'
import { createHmac, timingSafeEqual } from 'node:crypto'
import { ByteReader, ByteWriter } from '../terms/byte-fields.ts'

/** Large enough for a maximum-size object plus its envelope. */
const peerFrameBytesMax = 67_108_864
/** Send buffer limit. The link is closed if it is exceeded. */
const peerWaitingBytesMax = 268_435_456
const handshakeTimeoutMs = 5_000

export const linkCodes = { challenge: 1, introduction: 2, tick: 3, call: 4, reply: 5 } as const

/** What a link needs from the node that it belongs to. */
export interface LinkOwner {
  readonly self: string
  readonly cookie: Uint8Array
  readonly clock: Clock
  readonly tickMs: number
  /** Injected latency per frame, in both directions. */
  readonly lagMs: number
  /** Whether an injected network partition blocks messages to this node. */
  isPartitionedFrom(node: string): boolean
  onLinked(link: PeerLink, node: string): void
  onFrame(link: PeerLink, node: string, code: number, body: Uint8Array): void
  /** @param reason - undefined for a clean close by either side. */
  onClosed(link: PeerLink, reason: string | undefined): void
}

/** The number of heartbeats sent per `tickMs`. */
const ticksPerTimeout = 4
const handshakeBytesMax = 4_096

export class PeerLink {
  /** The other node's name; set after the handshake. */
  node: string | undefined
  readonly #connection: Connection
  readonly #owner: LinkOwner
  readonly #side: Side
  readonly #nonce: Uint8Array
  readonly #decoder: FrameDecoder = new FrameDecoder(peerFrameBytesMax)
  #challenge: Uint8Array = noBytes
  #waiting: Uint8Array[] = []
  #waitingBytes = 0
  #isFlushScheduled = false
  #isFull = false
  #isClosed = false
  #lastReceivedMs: number
  #tickTimer: Timer
  /** When the last frame delayed by injected latency is due. */
  #lastDueMs = 0

  /** @param nonce - fresh random bytes. */
  constructor(connection: Connection, owner: LinkOwner, side: Side, nonce: Uint8Array) {
    this.#connection = connection
    this.#owner = owner
    this.#side = side
    this.#nonce = nonce
    this.#lastReceivedMs = owner.clock.monotonicMs()
    this.#tickTimer = owner.clock.after(handshakeTimeoutMs, () => {
      this.close('handshake timed out')
    })
    connection.onClose(() => this.close())
    connection.onDrain(() => {
      this.#isFull = false
      this.flush()
    })
    connection.onData((chunk) => this.#receive(chunk))
    if (side === 'listener') this.send(linkCodes.challenge, writeChallenge(nonce))
  }

  send(code: number, body: Uint8Array): void {
    if (this.#isClosed) return
    const { lagMs, clock } = this.#owner
    if (lagMs === 0 && this.#lastDueMs === 0) {
      this.#queue(code, body)
      return
    }
    this.#delay(clock.monotonicMs() + lagMs, () => this.#queue(code, body))
  }

  /** Closes after everything has been written. */
  end(): void {
    this.flush()
    this.close()
  }

  /** Closes immediately and discards unsent frames. Idempotent. */
  close(reason?: string): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#tickTimer.cancel()
    this.#waiting = []
    this.#connection.destroy()
    this.#owner.onClosed(this, reason)
  }

  #queue(code: number, body: Uint8Array): void {
    if (this.#isClosed) return
    const head = Buffer.allocUnsafe(5)
    head.writeUInt32BE(body.length + 1)
    head[4] = code
    this.#waiting.push(head, body)
    this.#waitingBytes += 5 + body.length
    if (this.#waitingBytes > peerWaitingBytesMax) {
      this.close('send buffer limit exceeded')
      return
    }
    if (this.#isFlushScheduled || this.#isFull) return
    // Frames of one turn of the event loop are sent together.
    this.#isFlushScheduled = true
    this.#owner.clock.afterTurn(() => {
      this.#isFlushScheduled = false
      this.flush()
    })
  }

  flush(): void {
    if (this.#isClosed || this.#isFull || this.#waiting.length === 0) return
    if (this.node !== undefined && this.#owner.isPartitionedFrom(this.node)) return
    const bytes = Buffer.concat(this.#waiting)
    this.#waiting = []
    this.#waitingBytes = 0
    this.#isFull = !this.#connection.write(bytes)
  }

  #receive(chunk: Uint8Array): void {
    this.#lastReceivedMs = this.#owner.clock.monotonicMs()
    if (!this.#isClosed) this.#decoder.push(chunk)
    // A frame may close the link.
    while (!this.#isClosed) {
      const event = this.#decoder.next()
      if (event.kind === 'more') {
        const isKnown = this.node !== undefined
        // Checked last, because the first messages may arrive in the same chunk as the handshake.
        if (!isKnown && this.#decoder.heldBytes > handshakeBytesMax)
          this.close('handshake too large')
        return
      }
      if (event.kind !== 'frame') {
        this.close('invalid frame')
        return
      }
      const { code, body } = event
      const { lagMs } = this.#owner
      if (this.node === undefined || (lagMs === 0 && this.#lastDueMs === 0))
        this.#handleFrame(code, body)
      else this.#delay(this.#lastReceivedMs + lagMs, () => this.#handleFrame(code, body))
    }
  }

  #handleFrame(code: number, body: Uint8Array): void {
    if (this.#isClosed || code === linkCodes.tick) return
    try {
      if (this.node === undefined) this.#handleHandshake(code, body)
      else this.#owner.onFrame(this, this.node, code, body)
    } catch (error) {
      this.close(`invalid message: ${String(error)}`)
    }
  }

  #handleHandshake(code: number, body: Uint8Array): void {
    const { self, cookie } = this.#owner
    if (this.#side === 'caller' && code === linkCodes.challenge && this.#challenge === noBytes) {
      const challenge = readChallenge(body)
      if (challenge === undefined) {
        this.close('protocol version mismatch')
        return
      }
      this.#challenge = challenge
      const own = { nonce: this.#nonce, name: self }
      this.send(linkCodes.introduction, writeIntroduction(cookie, 'caller', challenge, own))
      return
    }
    const other = this.#side === 'caller' ? 'listener' : 'caller'
    const greeting =
      code === linkCodes.introduction
        ? readIntroduction(cookie, other, this.#nonce, body)
        : undefined
    const isKnown =
      this.#side === 'listener' || equalBytes(greeting?.nonce ?? noBytes, this.#challenge)
    if (greeting === undefined || !isKnown) this.close('cookie mismatch')
    else if (greeting.name === self) this.close('duplicate node name')
    else if (this.#owner.isPartitionedFrom(greeting.name)) this.close()
    else this.#completeHandshake(greeting.name, greeting.nonce)
  }

  #completeHandshake(node: string, peerNonce: Uint8Array): void {
    const { self, cookie } = this.#owner
    if (this.#side === 'listener') {
      const own = { nonce: this.#nonce, name: self }
      this.send(linkCodes.introduction, writeIntroduction(cookie, 'listener', peerNonce, own))
    }
    this.node = node
    this.#tickTimer.cancel()
    this.#tickTimer = this.#scheduleTick()
    this.#owner.onLinked(this, node)
  }

  /** Delays a task, preserving order even if the latency has since been reduced. */
  #delay(dueMs: number, task: () => void): void {
    const { clock } = this.#owner
    const atMs = Math.max(dueMs, this.#lastDueMs)
    this.#lastDueMs = atMs
    clock.after(Math.max(0, atMs - clock.monotonicMs()), () => {
      if (this.#lastDueMs === atMs && this.#owner.lagMs === 0) this.#lastDueMs = 0
      task()
    })
  }

  #scheduleTick(): Timer {
    const { clock, tickMs } = this.#owner
    return clock.after(tickMs / ticksPerTimeout, () => {
      if (clock.monotonicMs() - this.#lastReceivedMs >= tickMs) {
        this.close('heartbeat timed out')
        return
      }
      this.send(linkCodes.tick, noBytes)
      this.#tickTimer = this.#scheduleTick()
    })
  }
}

/*
 * How two nodes prove to each other that they know the cluster's cookie, without sending it. Pure.
 *
 *     listener ──challenge: version, nonce L───────────────────────────▶ caller
 *     listener ◀──hello: nonce C, name, mac(cookie, caller, L, C, name)── caller
 *     listener ──welcome: name, mac(cookie, listener, C, L, name)──────▶ caller
 *
 * Invariants: neither side accepts a message before the other's mac is right; a mac is valid for one connection
 * and one direction. What follows is not encrypted, as in Erlang.
 *
 * Source: Erlang/OTP "Distribution Protocol", §13.2 (challenge and digest); RFC 2104.
 */

/** Peers with a different protocol version are rejected. */
const protocolVersion = 2
export const nonceBytes = 32

export type Side = 'caller' | 'listener'

function computeMac(
  cookie: Uint8Array,
  side: Side,
  peerNonce: Uint8Array,
  localNonce: Uint8Array,
  name: string,
): Buffer {
  return createHmac('sha256', cookie)
    .update(`ringpost ${protocolVersion} ${side}\0`)
    .update(peerNonce)
    .update(localNonce)
    .update(name)
    .digest()
}

function writeChallenge(nonce: Uint8Array): Uint8Array {
  return new ByteWriter().uint8(protocolVersion).block(nonce).done()
}

/** @returns undefined if the challenge is invalid or has a different protocol version. */
export function readChallenge(body: Uint8Array): Uint8Array | undefined {
  const reader = new ByteReader(body)
  if (reader.uint8() !== protocolVersion) return undefined
  const nonce = reader.block()
  return nonce.length === nonceBytes ? nonce : undefined
}

export interface Introduction {
  readonly nonce: Uint8Array
  readonly name: string
}

/** Encodes a `hello` or `welcome`: the sender's nonce, name and MAC. */
export function writeIntroduction(
  cookie: Uint8Array,
  side: Side,
  peerNonce: Uint8Array,
  { nonce, name }: Introduction,
): Uint8Array {
  const mac = computeMac(cookie, side, peerNonce, nonce, name)
  return new ByteWriter().block(nonce).text(name).block(mac).done()
}

/** @returns undefined if the MAC is invalid. */
function readIntroduction(
  cookie: Uint8Array,
  side: Side,
  localNonce: Uint8Array,
  body: Uint8Array,
): Introduction | undefined {
  const reader = new ByteReader(body)
  const nonce = reader.block()
  const name = reader.text()
  const mac = reader.block()
  const expected = computeMac(cookie, side, localNonce, nonce, name)
  const isValid = mac.length === expected.length && timingSafeEqual(mac, expected)
  return isValid && nonce.length === nonceBytes && name !== '' ? { nonce, name } : undefined
}
