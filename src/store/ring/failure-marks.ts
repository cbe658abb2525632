/**
 * Stores the watermarks of `failure-gossip.ts` so that any two servers that each miss one node share a replica of them.
 *
 * On three nodes, the primaries of a key may be on only two. If the link between those fails, the servers at each end would
 * see one node down, never read each other's reports, and both send the newsletter. While a node is down, the watermarks
 * are therefore also stored under a key that has a primary on a third node.
 */

import type { WatermarkValues } from '../../../buckets/indexes/coordination.ts'
import type { StoreCore } from '../objects/core.ts'
import { Watermarks } from '../objects/watermark.ts'

const ownersMin = 3
/** Most keys have a primary on any given one of three nodes, so the first or second normally suffices. */
const candidatesMax = 32

interface FailureMarksOptions extends Pick<StoreCore, 'objects' | 'cluster'> {
  /** Releases up to 0.3 use only this key. */
  readonly key: string
  readonly countNodes: () => number
  /** The nodes of a key's primaries, up or down. */
  readonly listOwners: (key: string) => Promise<readonly string[]>
}

export class FailureMarks {
  readonly #options: FailureMarksOptions

  constructor(options: FailureMarksOptions) {
    this.#options = options
  }

  /** @throws StoreError */
  async read(): Promise<WatermarkValues> {
    const highest = new Map<string, number>()
    for await (const key of this.#listKeys()) {
      for (const [name, markMs] of await new Watermarks(this.#options.objects, key).read())
        highest.set(name, Math.max(markMs, highest.get(name) ?? 0))
    }
    return highest
  }

  /** @throws StoreError */
  async raise(marks: WatermarkValues): Promise<void> {
    for await (const key of this.#listKeys())
      await new Watermarks(this.#options.objects, key).raise(marks)
  }

  /** The keys depend only on the ring, so all servers that see one node down choose the same. */
  async *#listKeys(): AsyncGenerator<string> {
    const { key, cluster, countNodes, listOwners } = this.#options
    yield key
    if (cluster.listDownNodes().length !== 1 || countNodes() < ownersMin) return
    const owners = new Set(await listOwners(key))
    for (let index = 1; owners.size < ownersMin && index <= candidatesMax; index++) {
      const candidate = `${key}.${index}`
      const added = (await listOwners(candidate)).filter((node) => !owners.has(node))
      for (const node of added) owners.add(node)
      if (added.length > 0) yield candidate
    }
  }
}
