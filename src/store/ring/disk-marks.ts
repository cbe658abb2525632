/**
 * Finds nodes whose disks lack what they had stored: put back from an old backup, or replaced. Such a node has the
 * same ring as the others and answers like them, but with old values, or with none.
 *
 *     while the blog changes, every 10 minutes   mark 7 ──put──▶ all owners of its key         one higher each time
 *     every minute                               mark 7 ◀──get── the first owner's own disk    lower than it was?
 *
 * The highest number that was seen on each disk is remembered in the store, which other nodes have as well. While a
 * node is named, its marks are not raised: anti-entropy or a repair brings them back from the other owners, together
 * with everything else of their partitions, and then the node is whole again.
 *
 * What gives no false alarm:
 * - A node that was merely away has its old number: a mark is only raised while its first owner answers.
 * - A few raises may be missing, as after a power cut, or on a cluster that was copied and put back node by node.
 * - Marks move with their partitions, and are not times: neither joins and leaves nor wrong clocks lower them.
 *
 * Source: OpenRiak/riak_kv src/riak_kv_get_fsm.erl, riak_kv_put_fsm.erl (`n_val`, `sloppy_quorum`).
 */

import { StoreError, ignoreStoreError } from '../../kernel/errors.ts'
import type { Location } from '../../kernel/location.ts'
import { limits } from '../../kernel/limits.ts'
import { eachBounded } from '../../kernel/async.ts'
import type { CausalContext } from '../../riak/riak-kv.ts'
import type { HighMarks } from '../objects/high-mark.ts'
import type { StoreCore } from '../objects/core.ts'

/** So many keys meet each of ten nodes with 99 %, as their first owner. */
const diskMarks = 48
const diskLookMs = 60_000
/** While the blog changes, a mark is raised this often … */
const diskMarkMs = 600_000
/** … and a disk that lacks more raises than these was put back or replaced. */
const diskMarksLost = 3
/** A node whose marks stay low for a week is no longer named. */
const diskLowMsMax = 604_800_000

export interface DiskMarksOptions extends Omit<StoreCore, 'random' | 'objects' | 'queue'> {
  /** The highest number of each mark that its first owner was seen to have. */
  readonly seen: HighMarks
  /** Each data centre has marks of its own: those of another say nothing about the disks here. */
  readonly centre: string | undefined
}

interface Mark {
  readonly name: string
  /** 0: its first owner has none. */
  readonly number: number
  /** Negative: it was written before the clocks were put back. */
  readonly ageMs: number
  readonly context?: CausalContext
}

interface LowMark {
  readonly owner: string
  /** Monotonic. */
  readonly sinceMs: number
}

/** No site can have this name. */
const bucket = '~disk-marks'
const names = Array.from({ length: diskMarks }, (_, at) => String(at))

export class DiskMarks {
  readonly #options: DiskMarksOptions
  #lookedMs = -Infinity
  #hasChanged = false
  readonly #low = new Map<string, LowMark>()

  constructor(options: DiskMarksOptions) {
    this.#options = options
  }

  /** Names of the nodes that lack what they had stored. */
  incompleteNodes(): readonly string[] {
    return [...new Set([...this.#low.values()].map(({ owner }) => owner))].sort()
  }

  /** This server has stored something. */
  noteChange(): void {
    this.#hasChanged = true
  }

  /** At most once a minute. What cannot be asked is no evidence. @throws StoreError */
  async look(): Promise<void> {
    const { clock, seen } = this.#options
    const now = clock.monotonicMs()
    if (now - this.#lookedMs < diskLookMs) return
    this.#lookedMs = now
    // Before the marks: another server may note higher ones while they are read.
    const highest = await seen.read()
    const highestOf = ({ name }: Mark): number => highest.get(name) ?? 0
    const read = await eachBounded(names, limits.storeConcurrency, (name) => this.#read(name))
    const marks = read.filter((mark) => mark !== undefined)
    // Riak keeps the later-dated of two concurrent marks: after clocks were put back, that is the older one.
    const isLow = (mark: Mark): boolean =>
      mark.ageMs >= 0 && mark.number < highestOf(mark) - diskMarksLost
    await this.#tell(marks.filter(isLow), marks)

    const higher = marks.filter((mark) => mark.number > highestOf(mark))
    if (higher.length > 0)
      await seen.raise(new Map(higher.map(({ name, number }) => [name, number])))
    const due = marks.filter((mark) => {
      // A date to come must not keep the mark as it is for years.
      const isOld = Math.abs(mark.ageMs) >= diskMarkMs
      return isLow(mark) ? this.#isLowForLong(mark) : this.#hasChanged && isOld
    })
    if (due.length > 0) this.#hasChanged = false
    await eachBounded(due, limits.storeConcurrency, (mark) => this.#raise(mark, highestOf(mark)))
  }

  /** @returns undefined where its first owner does not answer. */
  async #read(name: string): Promise<Mark | undefined> {
    const { riak, clock } = this.#options
    const options = { r: 1, firstOwnerOnly: true, timeoutMs: limits.ringProbeMs }
    try {
      const found = await riak.get(this.#at(name), options)
      if (found === undefined) return { name, number: 0, ageMs: Infinity }
      const { context, siblings } = found
      const numbers = siblings.map(({ value }) => Number(Buffer.from(value).toString()))
      const writtenMs = Math.max(...siblings.map(({ lastModifiedMs }) => lastModifiedMs))
      return { name, number: Math.max(...numbers), ageMs: clock.nowMs() - writtenMs, context }
    } catch (error) {
      ignoreStoreError(error)
      return undefined
    }
  }

  async #raise({ name, number, context }: Mark, highest: number): Promise<void> {
    const value = Buffer.from(String(Math.max(number, highest) + 1))
    const options = { ownersOnly: true, timeoutMs: limits.ringProbeMs }
    const content = { value, contentType: 'text/plain' }
    // Where it fails, the mark stays due.
    await this.#options.riak
      .put(this.#at(name), content, { ...options, ...(context && { context }) })
      .catch(ignoreStoreError)
  }

  /** Anti-entropy has compared every partition by then: no owner has a higher one, as after a restore of all nodes. */
  #isLowForLong({ name }: Mark): boolean {
    const low = this.#low.get(name)
    return low !== undefined && this.#options.clock.monotonicMs() - low.sinceMs >= diskLowMsMax
  }

  async #tell(low: readonly Mark[], read: readonly Mark[]): Promise<void> {
    const { clock, log, cluster } = this.#options
    const before = this.incompleteNodes()
    for (const { name } of read) {
      if (!low.some((mark) => mark.name === name)) this.#low.delete(name)
    }
    for (const { name } of low) {
      const sinceMs = this.#low.get(name)?.sinceMs ?? clock.monotonicMs()
      this.#low.set(name, { sinceMs, owner: await this.#ownerOf(name) })
    }
    const nodes = this.incompleteNodes()
    cluster.noteIncompleteNodes(nodes.length > 0)
    if (nodes.join() === before.join()) return
    if (nodes.length > 0) log.write('warn', 'Riak nodes lack what they had stored', { nodes })
    else log.write('info', 'every Riak node has again what it had stored', {})
  }

  async #ownerOf(name: string): Promise<string> {
    try {
      const [first] = await this.#options.riak.preflist(this.#at(name))
      return first?.node ?? 'a node'
    } catch (error) {
      // Riak 2.0 shows no preflists.
      if (!(error instanceof StoreError)) throw error
      return this.#low.get(name)?.owner ?? 'a node'
    }
  }

  /** The default type is always there. */
  #at(name: string): Location {
    const { site, centre } = this.#options
    const place = centre === undefined ? site : `${site}/${centre}`
    return { type: 'default', bucket, key: `${place}/${name}` }
  }
}
