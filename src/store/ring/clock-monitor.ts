/**
 * Compares this server's clock with those of the Riak nodes, and corrects the store's time if it is wrong.
 *
 * A node timestamps the puts that it coordinates, so a put to a single replica reads that node's clock. The clock is
 * wrong if it is over `limits.clockSkewMsMax` ahead of, or behind, most reachable nodes. A jump shows as a change of
 * the wall clock against the monotonic clock, and is measured immediately, because the nodes may have jumped too.
 * Until a node responds, which can take as long as a partition lasts, the jump of a correct clock is ignored.
 *
 * If only one node responds, either clock may be wrong: the one that has jumped since they agreed. A server that has
 * just started cannot know that, so a probe records when its node's clock last agreed with any server's.
 *
 * Source: OpenRiak/riak_kv src/riak_kv_put_fsm.erl (`n_val`, the choice of the coordinator).
 */

import { throwLater, waitAtMost } from '../../common/concurrency/async.ts'
import { findMajoritySkew } from '../../common/cluster/clock-skew.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { ClockCheck, JobGroup, JobRunner } from '../../common/jobs/job-runner.ts'
import { limits } from '../../common/limits.ts'
import { monitoringBucket, type Location } from '../../common/cluster/location.ts'
import type { Clock, Log } from '../../common/ports.ts'
import type { Fetched, RiakKv } from '../../riak/riak-kv.ts'

/** Enough to reach about seven nodes of a large cluster. No site's canaries have these keys. */
const probes: readonly Location[] = Array.from({ length: 12 }, (_, index) => ({
  type: 'default',
  bucket: monitoringBucket,
  key: `~clock/${index}`,
}))
/** How long a measurement is used if it found the clock correct. */
const validMs = 3_600_000
const agreementValidMs = validMs + limits.clockSkewMsMax
/** A smaller change of the wall clock is not measured immediately. */
const jumpMsMin = 60_000
/** How long a write waits for a measurement. */
const waitMs = 1_000
/** The pause after a measurement that reached no node. */
const retryMs = 5_000

export interface ClockMonitorOptions {
  readonly riak: RiakKv
  /** The system clock. */
  readonly clock: Clock
  readonly log: Log
}

/** An offset is a wall clock minus this server's monotonic clock, so it is constant until that wall clock jumps. */
interface Measurement {
  /** Monotonic. */
  readonly atMs: number
  readonly ownOffsetMs: number
  /** How far this clock is ahead, or behind if negative. Undefined if it is correct. */
  readonly skewMs?: number
  /** Undefined unless the time of the nodes replaces this server's. */
  readonly correctOffsetMs?: number
}

interface NodeClocks {
  /** One offset for each node that responded. */
  readonly offsetsMs: readonly number[]
  /** The times at which the probes that were read record an agreement with a server's clock. */
  readonly agreementsMs: readonly number[]
}

/**
 * A probe holds its writer's system time, and the time of the last agreement before that write.
 *
 * @returns the node's time when it last agreed with a writer, or NaN if that is unknown.
 */
function readAgreement(probe: Fetched | undefined): number {
  const stored = probe?.siblings[0]
  if (stored === undefined) return NaN
  const [writerMs, earlierMs] = Buffer.from(stored.value).toString().split(' ')
  // A stored probe may be a constant without a second part.
  if (earlierMs === undefined) return NaN
  const agrees = Math.abs(Number(writerMs) - stored.lastModifiedMs) <= limits.clockSkewMsMax
  return agrees ? stored.lastModifiedMs : Number(earlierMs)
}

/** Whether a node's time is within one measurement interval after an agreement, so that it cannot have jumped far. */
function followsAgreement(nodeMs: number, agreementsMs: readonly number[]): boolean {
  return agreementsMs.some((atMs) => nodeMs >= atMs && nodeMs - atMs <= agreementValidMs)
}

export class ClockMonitor implements ClockCheck {
  /** The clock of the store: the system clock, unless that is known to be wrong. */
  readonly clock: Clock
  readonly #options: ClockMonitorOptions
  #isEnabled = false
  #last: Measurement | undefined
  /** This server's offset when its clock was last found correct. If it never was, the first reliable offset of the nodes. */
  #verifiedOffsetMs: number | undefined
  #measuring: Promise<void> | undefined
  /** Monotonic. */
  #failedAtMs: number | undefined

  constructor(options: ClockMonitorOptions) {
    const { clock } = options
    this.#options = options
    this.clock = {
      nowMs: () => this.#nowMs(),
      monotonicMs: () => clock.monotonicMs(),
      after: (delayMs, task) => clock.after(delayMs, task),
      afterTurn: (task) => clock.afterTurn(task),
    }
  }

  /** Unless this job is started, the monitor trusts the system clock, as in a CLI command. */
  schedule(jobRunner: JobRunner): Pick<JobGroup, 'start' | 'stop'> {
    const job = jobRunner.define('check-clock', {
      isDue: () => this.#isMeasurementDue(),
      run: () => this.#measure(),
    })
    return {
      start: () => {
        this.#isEnabled = true
        job.start()
      },
      stop: () => {
        this.#isEnabled = false
        // Shutdown does not wait for a request to an unresponsive store.
        void job.stop()
        return Promise.resolve()
      },
    }
  }

  /** How far the system clock is ahead, or behind if negative. Undefined if it is correct. */
  skewMs(): number | undefined {
    return this.#last?.skewMs
  }

  isCorrect(): boolean {
    return this.skewMs() === undefined && !this.#hasJumped()
  }

  verify(): Promise<unknown> | undefined {
    if (!this.#isEnabled) return undefined
    const { clock } = this.#options
    const isNeeded = this.#last === undefined ? this.#failedAtMs === undefined : this.#hasJumped()
    if (!isNeeded || clock.monotonicMs() - (this.#failedAtMs ?? -Infinity) < retryMs)
      return undefined
    return waitAtMost(clock, waitMs, this.#measure(), throwLater)
  }

  /** The median time of the reachable nodes, in epoch ms, or undefined if none responds. */
  async readNodeTimeMs(): Promise<number | undefined> {
    const { offsetsMs } = await this.#readNodeClocks()
    const medianMs = offsetsMs.toSorted((a, b) => a - b)[Math.floor(offsetsMs.length / 2)]
    return medianMs === undefined ? undefined : this.#options.clock.monotonicMs() + medianMs
  }

  #isMeasurementDue(): boolean {
    const ageMs = this.#options.clock.monotonicMs() - (this.#last?.atMs ?? -Infinity)
    return ageMs >= validMs || !this.isCorrect()
  }

  /** Single-flight. If no node responds, the previous result stays in use. */
  #measure(): Promise<void> {
    this.#measuring ??= this.#readNodeClocks()
      .then((clocks) => this.#record(clocks))
      .finally(() => (this.#measuring = undefined))
    return this.#measuring
  }

  #nowMs(): number {
    const { clock } = this.#options
    const hasJumped = this.#hasJumped()
    if (this.#measuring === undefined && hasJumped) void this.verify()
    const ignoresJump = hasJumped && this.#isEnabled && this.skewMs() === undefined
    const offsetMs = ignoresJump ? this.#last?.ownOffsetMs : this.#last?.correctOffsetMs
    return offsetMs === undefined ? clock.nowMs() : Math.round(clock.monotonicMs() + offsetMs)
  }

  #readOwnOffset(): number {
    const { clock } = this.#options
    return clock.nowMs() - clock.monotonicMs()
  }

  #hasJumped(): boolean {
    if (this.#last === undefined) return false
    return Math.abs(this.#readOwnOffset() - this.#last.ownOffsetMs) > jumpMsMin
  }

  async #readNodeClocks(): Promise<NodeClocks> {
    const { riak, clock } = this.#options
    const options = { firstOwnerOnly: true, timeoutMs: limits.ringProbeMs }
    const nodes = new Set<string | undefined>()
    const agreementsMs: number[] = []
    const probe = async (at: Location): Promise<number | undefined> => {
      const [preflist, found] = await Promise.all([
        // Riak 2.0 does not support preflist requests, so it counts as one node.
        riak.preflist(at, options).catch(ignoreStoreError),
        riak.get(at, { ...options, r: 1 }),
      ])
      const agreementMs = readAgreement(found)
      agreementsMs.push(agreementMs)
      const node = preflist?.[0]?.node
      if (nodes.has(node)) return undefined
      nodes.add(node)
      // Without the context, Riak would keep an earlier value that has a later timestamp.
      const context = found && { context: found.context }
      const value = Buffer.from(`${clock.nowMs()} ${agreementMs}`)
      const content = { value, contentType: 'text/plain' }
      const stored = await riak.put(at, content, { ...options, ...context, returnBody: true })
      const timesMs = stored?.siblings.map(({ lastModifiedMs }) => lastModifiedMs) ?? []
      return timesMs.length === 0 ? undefined : Math.max(...timesMs) - clock.monotonicMs()
    }
    const offsetsMs = await Promise.all(probes.map((at) => probe(at).catch(ignoreStoreError)))
    return { offsetsMs: offsetsMs.filter((offsetMs) => offsetMs !== undefined), agreementsMs }
  }

  #record({ offsetsMs: nodeOffsetsMs, agreementsMs }: NodeClocks): void {
    const { clock, log } = this.#options
    const atMs = clock.monotonicMs()
    this.#failedAtMs = nodeOffsetsMs.length === 0 ? atMs : undefined
    if (nodeOffsetsMs.length === 0) return
    const wasWrong = this.skewMs() !== undefined
    const ownOffsetMs = this.#readOwnOffset()
    const skewMs = findMajoritySkew(nodeOffsetsMs.map((offsetMs) => ownOffsetMs - offsetMs))
    if (skewMs === undefined) {
      this.#last = { atMs, ownOffsetMs }
      this.#verifiedOffsetMs = ownOffsetMs
      if (wasWrong) log.write('info', 'the system clock matches the Riak nodes again', {})
      return
    }
    const nodeOffsetMs = ownOffsetMs - skewMs
    if (nodeOffsetsMs.length > 1 || followsAgreement(atMs + nodeOffsetMs, agreementsMs))
      this.#verifiedOffsetMs ??= nodeOffsetMs
    // A single node may be the one that is wrong, unless this clock has jumped since the two agreed.
    const jumpMs = Math.abs(ownOffsetMs - (this.#verifiedOffsetMs ?? ownOffsetMs))
    const isCertain = nodeOffsetsMs.length > 1 || jumpMs > limits.clockSkewMsMax
    const correction = isCertain && { correctOffsetMs: nodeOffsetMs }
    this.#last = { atMs, ownOffsetMs, skewMs, ...correction }
    if (wasWrong) return
    const event = `the system clock is ${skewMs > 0 ? 'ahead of' : 'behind'} most Riak nodes; this server sends no email or webmentions until the clocks agree (check NTP)`
    log.write('warn', event, { skewMs: Math.round(skewMs), nodes: nodeOffsetsMs.length })
  }
}
