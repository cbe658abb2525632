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

import { formatMs } from '../../kernel/text.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Random } from '../../kernel/ports.ts'
import type { AnsweringNode } from './ask-nodes.ts'
import { withProbe, type Subject, probeContent, probeAt } from './check.ts'
import type { Location } from '../../kernel/location.ts'
import { list, note, ok, wrong, type Finding, type Findings } from './finding.ts'

/** Clock skew above this is a `note`. */
const clockSkewNoteMs = 1_000
/** Clock skew above this is `wrong`. */
const clockSkewWrongMs = 30_000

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
  answering,
  clock,
  random,
  isEmbedded,
}: Subject): Promise<Findings> {
  // An embedded node uses the same clock.
  if (isEmbedded) return []
  const facts = await Promise.all(answering.map((node) => askClock(node, clock, random)))
  return [...judgeClocks(facts), ...judgeWriteTimes(facts)]
}

async function askClock(
  { riak, node, address }: AnsweringNode,
  clock: Clock,
  random: Random,
): Promise<ClockFacts> {
  const at = await ownPlace({ riak, node }, random)
  return withProbe(riak, at, async () => {
    let best: ClockFacts | undefined
    for (let nth = 0; nth < puts; nth++) {
      const sentMs = clock.nowMs()
      const stored = await riak.put(at, probeContent, { returnBody: true })
      const receivedMs = clock.nowMs()
      // If there are siblings, the latest one is from this put.
      const datedMs = Math.max(...(stored?.siblings ?? []).map((each) => each.lastModifiedMs))
      // Plus 1, because both clocks were read in whole milliseconds.
      const tookMs = receivedMs - sentMs
      const errorMs = tookMs / 2 + 1
      if (best !== undefined && best.errorMs <= errorMs) continue
      best = { node, address, offsetMs: datedMs - (sentMs + receivedMs) / 2, errorMs, tookMs }
    }
    return best ?? { node, address, offsetMs: 0, errorMs: Infinity, tookMs: 0 }
  })
}

/** @returns a key of which the node has a replica; any key if the node shows no preflists. */
async function ownPlace(
  { riak, node }: Pick<AnsweringNode, 'riak' | 'node'>,
  random: Random,
): Promise<Location> {
  for (let tried = 0; ; tried++) {
    const at = probeAt('default', 'clock', random)
    const preflist = await riak.preflist(at).catch(() => undefined)
    const isOwn = preflist?.some((entry) => entry.node === node) ?? true
    if (isOwn || tried === limits.checkKeysTried) return at
  }
}

export function judgeClocks(facts: readonly ClockFacts[]): Findings {
  if (facts.length === 0) return []
  const off = facts.filter((each) => leastOffsetMs(each) > clockSkewNoteMs)
  if (off.length === 0) {
    const farthestMs = Math.max(...facts.map((each) => Math.abs(each.offsetMs)))
    const within = Math.max(1, Math.ceil(farthestMs))
    return [
      ok(`clocks: ${list(facts.map(({ node }) => node))} within ${within} ms of this machine’s`),
    ]
  }
  if (isOurs(facts)) return [judgeOurs(facts)]
  return off.map((each) => {
    const what = `the clock of ${each.node} (${each.address}) is ${apart(each.offsetMs)} this machine’s`
    const advice =
      'check NTP on that machine with timedatectl and chronyc tracking. Riak uses the clock to timestamp values and\x20' +
      'prune vector clocks, and a blog server there would order edits incorrectly'
    return judge(what, advice, leastOffsetMs(each))
  })
}

/** The smallest offset that the error allows. */
function leastOffsetMs({ offsetMs, errorMs }: ClockFacts): number {
  return Math.abs(offsetMs) - errorMs
}

/** If all nodes have the same offset, the local clock is the one that is wrong. */
function isOurs(facts: readonly ClockFacts[]): boolean {
  const offsets = facts.map(({ offsetMs }) => offsetMs)
  const errorMs = 2 * Math.max(...facts.map((each) => each.errorMs))
  const spreadMs = Math.max(...offsets) - Math.min(...offsets)
  const isAllOff = facts.every((each) => leastOffsetMs(each) > clockSkewNoteMs)
  return isAllOff && spreadMs <= clockSkewNoteMs + errorMs
}

function judgeOurs(facts: readonly ClockFacts[]): Finding {
  const [only] = facts
  const offsetMs = facts.reduce((sum, each) => sum + each.offsetMs, 0) / facts.length
  const leastMs = Math.min(...facts.map(leastOffsetMs))
  const advice =
    'check NTP with timedatectl and chronyc tracking; clock skew publishes posts at the wrong time and\x20' +
    'orders edits incorrectly'
  if (facts.length === 1 && only !== undefined) {
    const what = `the clock of ${only.node} (${only.address}) is ${apart(offsetMs)} this machine’s: one of the two is wrong`
    return judge(what, `on both machines: ${advice}`, leastMs)
  }
  const what = `this machine’s own clock is ${apart(-offsetMs)} those of all nodes, which agree`
  return judge(what, `here: ${advice}`, leastMs)
}

function judge(what: string, advice: string, leastMs: number): Finding {
  return leastMs > clockSkewWrongMs ? wrong(what, advice) : note(what, advice)
}

/** `2.0 s ahead of`, `10 min behind`. */
function apart(offsetMs: number): string {
  const seconds = Math.abs(offsetMs) / 1_000
  const long =
    seconds < 120
      ? `${seconds.toFixed(1)} s`
      : seconds < 7_200
        ? `${Math.round(seconds / 60)} min`
        : `${(seconds / 3_600).toFixed(1)} h`
  return `${long} ${offsetMs > 0 ? 'ahead of' : 'behind'}`
}

const slowMs = 100
const timesSlower = 5

/** Finds a node through which the same puts take much longer than through the others. */
export function judgeWriteTimes(facts: readonly ClockFacts[]): Findings {
  const quickestMs = Math.min(...facts.map(({ tookMs }) => tookMs))
  return facts.flatMap(({ node, address, tookMs }) => {
    if (tookMs < slowMs || tookMs < timesSlower * quickestMs) return []
    const what = `a write through ${node} (${address}) takes ${formatMs(tookMs)}, through another node ${formatMs(quickestMs)}`
    const advice =
      'the blog prefers the faster nodes. On that machine, check the disk (iostat -x 1), swap (free)\x20' +
      'and the network to the other nodes (ping)'
    return { check: 'nodes', ...note(what, advice) }
  })
}
