/**
 * Compares the clocks of the nodes with each other, and with this machine's.
 *
 *     our clock  sent ───────────────────── received
 *                      a put, which the coordinating node dates
 *     offset = the node's date − the middle of ours, ± half the round trip
 *
 * A node coordinates a put only if it holds a replica, so the check first finds such a key. Clocks matter because they
 * order concurrent edits.
 */

import { findMajoritySkew } from '../../../common/cluster/clock-skew.ts'
import { formatMs } from '../../../common/encoding/text.ts'
import { limits } from '../../../common/limits.ts'
import type { Clock, Random } from '../../../common/ports.ts'
import type { ReachableNode } from './probe-nodes.ts'
import { withProbe, type CheckContext, probeContent, createProbeLocation } from './check.ts'
import type { Location } from '../../../common/cluster/location.ts'
import { formatNodes, note, ok, wrong, type Finding, type Findings } from './finding.ts'

/** Clock skew above this is a `note`. */
const clockSkewNoteMs = 1_000
/** Clock skew above this is `wrong`. */
const clockSkewWrongMs = 30_000
const pausedEffect =
  'a blog server on this machine sends no email or webmentions until the clocks agree'

/** How far a node's clock is ahead of this machine's, ms; negative if it is behind. */
export interface ClockFacts {
  readonly node: string
  readonly address: string
  /** The duration of the fastest write. */
  readonly tookMs: number
  readonly offsetMs: number
  /** The uncertainty of the offset. */
  readonly errorMs: number
}

/** The put with the shortest round trip is used. */
const puts = 3

export async function checkClocks({
  reachable,
  clock,
  random,
  isEmbedded,
}: CheckContext): Promise<Findings> {
  // An embedded node uses the same clock.
  if (isEmbedded) return []
  const facts = await Promise.all(reachable.map((node) => measureClock(node, clock, random)))
  return [...assessClocks(facts), ...assessWriteTimes(facts)]
}

async function measureClock(
  { riak, node, address }: ReachableNode,
  clock: Clock,
  random: Random,
): Promise<ClockFacts> {
  const location = await findOwnedKey({ riak, node }, random)
  return withProbe(riak, location, async () => {
    let best: ClockFacts | undefined
    for (let attempt = 0; attempt < puts; attempt++) {
      const sentMs = clock.nowMs()
      const stored = await riak.put(location, probeContent, { returnBody: true })
      const receivedMs = clock.nowMs()
      // If there are siblings, the latest one is from this put.
      const timestampMs = Math.max(
        ...(stored?.siblings ?? []).map((sample) => sample.lastModifiedMs),
      )
      // Plus 1, because both clocks were read in whole milliseconds.
      const tookMs = receivedMs - sentMs
      const errorMs = tookMs / 2 + 1
      if (best !== undefined && best.errorMs <= errorMs) continue
      best = { node, address, offsetMs: timestampMs - (sentMs + receivedMs) / 2, errorMs, tookMs }
    }
    return best ?? { node, address, offsetMs: 0, errorMs: Infinity, tookMs: 0 }
  })
}

/** @returns a key of which the node has a replica; any key if the node shows no preflists. */
async function findOwnedKey(
  { riak, node }: Pick<ReachableNode, 'riak' | 'node'>,
  random: Random,
): Promise<Location> {
  for (let tried = 0; ; tried++) {
    const location = createProbeLocation('default', 'clock', random)
    const preflist = await riak.preflist(location).catch(() => undefined)
    const isOwn = preflist?.some((entry) => entry.node === node) ?? true
    if (isOwn || tried === limits.checkKeysTried) return location
  }
}

export function assessClocks(facts: readonly ClockFacts[]): Findings {
  if (facts.length === 0) return []
  const skewed = facts.filter((sample) => leastOffsetMs(sample) > clockSkewNoteMs)
  if (skewed.length === 0) {
    const farthestMs = Math.max(...facts.map((sample) => Math.abs(sample.offsetMs)))
    const within = Math.max(1, Math.ceil(farthestMs))
    return [ok(`clocks: ${formatNodes(facts)} within ${within} ms of this machine’s`)]
  }
  if (isLocalClockSkewed(facts)) return [assessLocalClock(facts)]
  const findings = skewed.map((sample) => {
    const message = `the clock of ${sample.node} (${sample.address}) is ${formatOffset(sample.offsetMs)} this machine’s`
    const advice =
      'check NTP on that machine with timedatectl and chronyc tracking. Riak uses the clock to timestamp values and ' +
      'prune vector clocks, and a blog server there would order edits incorrectly'
    return createSkewFinding(message, advice, leastOffsetMs(sample))
  })
  if (findMajoritySkew(facts.map(({ offsetMs }) => offsetMs)) === undefined) return findings
  const message = 'this machine’s clock differs from those of most nodes by more than ten minutes'
  return [...findings, wrong(message, pausedEffect)]
}

/** The smallest offset within the measurement error. */
function leastOffsetMs({ offsetMs, errorMs }: ClockFacts): number {
  return Math.abs(offsetMs) - errorMs
}

/** If all nodes have the same offset, the local clock is the one that is wrong. */
function isLocalClockSkewed(facts: readonly ClockFacts[]): boolean {
  const offsets = facts.map(({ offsetMs }) => offsetMs)
  const errorMs = 2 * Math.max(...facts.map((sample) => sample.errorMs))
  const spreadMs = Math.max(...offsets) - Math.min(...offsets)
  const isAllOff = facts.every((sample) => leastOffsetMs(sample) > clockSkewNoteMs)
  return isAllOff && spreadMs <= clockSkewNoteMs + errorMs
}

function assessLocalClock(facts: readonly ClockFacts[]): Finding {
  const [only] = facts
  const offsetMs = facts.reduce((sum, sample) => sum + sample.offsetMs, 0) / facts.length
  const leastMs = Math.min(...facts.map(leastOffsetMs))
  const effect =
    leastMs > limits.clockSkewMsMax
      ? pausedEffect
      : 'clock skew publishes posts at the wrong time and orders edits incorrectly'
  const advice = `check NTP with timedatectl and chronyc tracking; ${effect}`
  if (facts.length === 1 && only !== undefined) {
    const message = `the clock of ${only.node} (${only.address}) is ${formatOffset(offsetMs)} this machine’s: one of the two is wrong`
    return createSkewFinding(message, `on both machines: ${advice}`, leastMs)
  }
  const message = `this machine’s own clock is ${formatOffset(-offsetMs)} those of all nodes, which agree`
  return createSkewFinding(message, `here: ${advice}`, leastMs)
}

function createSkewFinding(message: string, advice: string, leastMs: number): Finding {
  return leastMs > clockSkewWrongMs ? wrong(message, advice) : note(message, advice)
}

/** `2.0 s ahead of`, `10 min behind`. */
function formatOffset(offsetMs: number): string {
  const seconds = Math.abs(offsetMs) / 1_000
  const duration =
    seconds < 120
      ? `${seconds.toFixed(1)} s`
      : seconds < 7_200
        ? `${Math.round(seconds / 60)} min`
        : `${(seconds / 3_600).toFixed(1)} h`
  return `${duration} ${offsetMs > 0 ? 'ahead of' : 'behind'}`
}

const slowMs = 100
const timesSlower = 5

/** Finds a node whose write latency is much higher than that of the other nodes. */
export function assessWriteTimes(facts: readonly ClockFacts[]): Findings {
  const quickestMs = Math.min(...facts.map(({ tookMs }) => tookMs))
  return facts.flatMap(({ node, address, tookMs }) => {
    if (tookMs < slowMs || tookMs < timesSlower * quickestMs) return []
    const message = `a write through ${node} (${address}) takes ${formatMs(tookMs)}, through another node ${formatMs(quickestMs)}`
    const advice =
      'the blog prefers the faster nodes. On that machine, check the disk (iostat -x 1), swap (free) ' +
      'and the network to the other nodes (ping)'
    return { check: 'nodes', ...note(message, advice) }
  })
}
