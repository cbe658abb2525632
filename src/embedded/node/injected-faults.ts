/**
 * The faults that a running test or lab node applies to its own traffic. All of them end with `heal`.
 *
 *     client ◀──delay, drop──▶ node ◀──cut, block, lag──▶ peers
 */

import { z } from 'zod'
import { utf8 } from '../../common/encoding/bytes.ts'
import { tryParseJson } from '../../common/encoding/json.ts'
import type { Clock } from '../../common/ports.ts'
import type { BucketId } from '../objects/requests.ts'
import type { Peers } from '../peers/peers.ts'
import type { DropOptions } from './drop-options.ts'
import type { RiakNode } from './node.ts'

export const dropOptions: z.ZodType<DropOptions> = z.object({
  type: z.string().optional(),
  bucket: z.string().optional(),
  key: z.string().optional(),
  count: z.int().min(1).optional(),
})

/** It consists of strings, because a lab node receives it on its control port. */
export type Injection =
  | readonly ['cut' | 'block', ...nodes: string[]]
  | readonly ['lag' | 'delay', ms: string]
  | readonly ['drop', optionsAsJson: string]
  | readonly ['heal']

export interface FaultReport {
  /** The nodes that a network partition separates from this one. */
  readonly cut: readonly string[]
  readonly lagMs: number
  /** The nodes to which a one-way partition blocks its messages. */
  readonly blocked: readonly string[]
  readonly responseDelayMs: number
  /** `count` is the number that remain to be dropped. */
  readonly dropping?: DropOptions | undefined
  readonly droppedResponses: number
}

/** Makes a listener close the connection without responding. */
export class DroppedResponseError extends Error {
  override readonly name = 'DroppedResponseError'
}

export class InjectedFaults {
  readonly #clock: Pick<Clock, 'after'>
  readonly #peers: Peers | undefined
  #delayMs = 0
  /** Each function releases a delayed response. */
  readonly #delayed = new Set<() => void>()
  #dropping: DropOptions | undefined
  #droppedResponses = 0

  constructor(clock: Pick<Clock, 'after'>, peers: Peers | undefined) {
    this.#clock = clock
    this.#peers = peers
  }

  /** @returns false if the arguments are not an `Injection`. */
  inject([name, ...args]: readonly string[]): boolean {
    const [value = ''] = args
    if (name === 'cut') this.#peers?.cut(args)
    else if (name === 'block') this.#peers?.block(args)
    else if (name === 'lag') this.#peers?.lag(Number(value))
    else if (name === 'delay') this.#setDelay(Number(value))
    else if (name === 'drop') this.#dropping = dropOptions.parse(tryParseJson(value))
    else if (name === 'heal') this.#heal()
    else return false
    return true
  }

  report(): FaultReport {
    return {
      ...(this.#peers?.faults() ?? { cut: [], blocked: [], lagMs: 0 }),
      responseDelayMs: this.#delayMs,
      dropping: this.#dropping,
      droppedResponses: this.#droppedResponses,
    }
  }

  /** Returns the node for its listeners. Its internal requests, such as repairs, are not affected. */
  wrap(node: RiakNode): RiakNode {
    const requests: Pick<RiakNode, 'get' | 'put' | 'update' | 'delete'> = {
      get: (...args) => this.#delay(node.get(...args)),
      put: (of, key, ...rest) => this.#write(of, key, node.put(of, key, ...rest)),
      update: (of, key, ...rest) => this.#write(of, key, node.update(of, key, ...rest)),
      delete: (of, key, ...rest) => this.#write(of, key, node.delete(of, key, ...rest)),
    }
    return new Proxy(node, {
      get: (_, name): unknown => {
        const member: unknown = Reflect.get(Object.hasOwn(requests, name) ? requests : node, name)
        return typeof member === 'function' ? member.bind(node) : member
      },
    })
  }

  #heal(): void {
    this.#peers?.heal()
    this.#setDelay(0)
    this.#dropping = undefined
  }

  #setDelay(ms: number): void {
    this.#delayMs = ms
    if (ms === 0) for (const release of this.#delayed) release()
  }

  async #delay<T>(request: Promise<T>): Promise<T> {
    try {
      return await request
    } finally {
      if (this.#delayMs > 0) await this.#waitForRelease()
    }
  }

  #waitForRelease(): Promise<void> {
    return new Promise((resolve) => {
      const release = (): void => {
        timer.cancel()
        this.#delayed.delete(release)
        resolve()
      }
      const timer = this.#clock.after(this.#delayMs, release)
      this.#delayed.add(release)
    })
  }

  /** A write that fails keeps its response, so every dropped response belongs to a successful write. */
  async #write<T>(of: BucketId, key: Uint8Array | undefined, request: Promise<T>): Promise<T> {
    const result = await this.#delay(request)
    const rule = this.#dropping
    if (rule === undefined) return result
    const target = { type: utf8(of.type), bucket: utf8(of.bucket), key: key && utf8(key) }
    if (!selectsWrite(rule, target)) return result
    this.#droppedResponses++
    if (rule.count !== undefined)
      this.#dropping = rule.count > 1 ? { ...rule, count: rule.count - 1 } : undefined
    throw new DroppedResponseError()
  }
}

export function selectsWrite(rule: DropOptions, target: Omit<DropOptions, 'count'>): boolean {
  return (['type', 'bucket', 'key'] as const).every(
    (field) => rule[field] === undefined || rule[field] === target[field],
  )
}
