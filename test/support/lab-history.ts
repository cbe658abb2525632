/**
 * Records client writes so that they can be checked against the final state. Each value is written once, and each write
 * lists the values it replaces.
 */

import { encodeVclock } from '../../src/embedded/objects/vclock.ts'
import type {
  NodeDeleteOptions,
  NodeGetOptions,
  NodePutOptions,
} from '../../src/embedded/objects/requests.ts'
import type { ObjectContent, RiakObject } from '../../src/embedded/objects/riak-object.ts'
import { labBucket, type LabCluster } from './lab-cluster.ts'
import { bytes, text } from './open-embedded.ts'

/** The result of a read, used as the causal context of a write. */
export interface ReadContext {
  readonly texts: readonly string[]
  readonly vclock: Uint8Array | undefined
}

export interface Attempt {
  readonly key: string
  /** Undefined for a delete. */
  readonly text: string | undefined
  readonly replaces: readonly string[]
  /** The acknowledged object. Undefined if the write failed, in which case it may still have been stored. */
  acknowledged: RiakObject | undefined
}

const emptyContext: ReadContext = { texts: [], vclock: undefined }

export class LabHistory {
  readonly attempts: Attempt[] = []
  readonly #cluster: LabCluster

  constructor(cluster: LabCluster) {
    this.#cluster = cluster
  }

  async read(n: number, key: string, options: NodeGetOptions = {}): Promise<ReadContext> {
    const found = await this.#cluster.at(n).node.get(labBucket, bytes(key), options)
    if (found.kind === 'notfound') return emptyContext
    const { values, vclock } = found.object
    const live = values.filter(({ isTombstone }) => !isTombstone)
    return { texts: live.map(({ value }) => text(value)), vclock: encodeVclock(vclock) }
  }

  /**
   * @param value - must be new for this key.
   * @param over - the read that this write replaces. Without it, the value becomes a sibling.
   * @throws RiakError
   */
  async put(
    n: number,
    key: string,
    value: string,
    over: ReadContext = emptyContext,
    options: NodePutOptions & Pick<ObjectContent, 'indexes'> = {},
  ): Promise<void> {
    const { indexes = [], ...putOptions } = options
    const attempt = this.#attempt(key, value, over)
    const context = over.vclock === undefined ? {} : { vclock: over.vclock }
    const content = { value: bytes(value), indexes }
    const { node } = this.#cluster.at(n)
    const all = { returnBody: true, ...context, ...putOptions }
    attempt.acknowledged = (await node.put(labBucket, bytes(key), content, all)).object
  }

  /** @throws RiakError */
  async delete(
    n: number,
    key: string,
    over: ReadContext,
    options: NodeDeleteOptions = {},
  ): Promise<void> {
    this.#attempt(key, undefined, over)
    const context = over.vclock === undefined ? {} : { vclock: over.vclock }
    await this.#cluster.at(n).node.delete(labBucket, bytes(key), { ...context, ...options })
  }

  #attempt(key: string, written: string | undefined, over: ReadContext): Attempt {
    const attempt = { key, text: written, replaces: over.texts, acknowledged: undefined }
    this.attempts.push(attempt)
    return attempt
  }
}
