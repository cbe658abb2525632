/**
 * Counts page views in memory and flushes this process's daily tally every few seconds (`buckets/views/bucket.ts`). An
 * idle server writes nothing. Unflushed views are also journalled:
 *
 *     <day>   <the tally so far>   <post> <referrer>   <post> <referrer>   …       a line each
 *
 * After a restart the tally is replayed under the same id, so recovery is idempotent. `src/web/http/views` decides which
 * requests count.
 */

import {
  dayKey,
  mergeDays,
  viewDays,
  type DayValue,
  type Ranking,
  type Tally,
} from '../../../buckets/views/bucket.ts'
import { limitConcurrency, mapConcurrent, waitAtMost } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import type { Journal, Journals } from '../../common/ports.ts'
import { compareText } from '../../common/encoding/text.ts'
import { wallMs, dayMs } from '../../common/time/time-zone.ts'
import { freshId } from '../../common/encoding/ids.ts'
import type { Blog, Views } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'

/** Views per second that are journalled before the response. Doing so for all would cost a busy server over 3%. */
const singleWritesMax = 100
/** Further views are batched for this long. */
const writeAfterMs = 10
/** How long shutdown waits for the final flush. */
const lastPutMs = 3_000
/** These limits keep a tally at about 20 kB. */
const postsMax = 500
const referrersMax = 100
/** Once restarts have grown a day's object beyond this, only totals are added. */
const rankedDayBytesMax = 262_144
/** Days of views buffered while the store is unavailable. */
const waitingDaysMax = 31

/** A tally that is being counted. */
interface OpenTally {
  readonly id: string
  readonly day: string
  total: number
  /** The total that the store has acknowledged. */
  storedTotal: number
  readonly posts: Map<string, number>
  readonly referrers: Map<string, number>
  /** Holds all views except `unwritten`. Undefined once they are stored. */
  journal: Journal | undefined
  /** Buffered journal lines. */
  unwritten: string
}

function ranked(counts: ReadonlyMap<string, number>, max: number): Ranking {
  return [...counts].sort((a, b) => b[1] - a[1] || compareText(a[0], b[0])).slice(0, max)
}

/** Evicts rare names, so that fake referrers can neither exhaust memory nor crowd out real ones. */
function addOne(counts: Map<string, number>, name: string, max: number): void {
  counts.set(name, (counts.get(name) ?? 0) + 1)
  if (counts.size > 4 * max) {
    for (const [rare] of ranked(counts, Infinity).slice(max)) counts.delete(rare)
  }
}

function addView(active: OpenTally, postId: string, referrer: string): void {
  active.total += 1
  if (postId !== '') addOne(active.posts, postId, postsMax)
  if (referrer !== '') addOne(active.referrers, referrer, referrersMax)
}

function sumRankings(rankings: readonly Ranking[], max: number): Ranking {
  const sums = new Map<string, number>()
  for (const [name, views] of rankings.flat()) sums.set(name, (sums.get(name) ?? 0) + views)
  return ranked(sums, max)
}

function snapshot({ id, total, posts, referrers }: OpenTally): Tally {
  return { id, total, posts: ranked(posts, postsMax), referrers: ranked(referrers, referrersMax) }
}

const dayValue = (tallies: readonly Tally[]): DayValue => ({ schema: 1, tallies })

function openTally(day: string, { id, total, posts, referrers }: Tally): OpenTally {
  const counts = { total, storedTotal: 0, posts: new Map(posts), referrers: new Map(referrers) }
  return { id, day, ...counts, journal: undefined, unwritten: '' }
}

/** @returns undefined if the header is incomplete. */
function readJournal(text: string): OpenTally | undefined {
  const [day = '', json, ...views] = text.split('\n').slice(0, -1)
  const parsed = viewDays.parse(new TextEncoder().encode(json))
  const [tally] = parsed.kind === 'unreadable' ? [] : parsed.value.tallies
  if (tally === undefined) return undefined
  const active = openTally(day, tally)
  for (const view of views) {
    const [postId = '', referrer = ''] = view.split(' ')
    addView(active, postId, referrer)
  }
  return active
}

function writeLines(active: OpenTally): void {
  if (active.unwritten !== '') active.journal?.append(active.unwritten)
  active.unwritten = ''
}

/** @param wall - ms whose UTC fields hold a local time. */
const dayAt = (wall: number): string => new Date(wall).toISOString().slice(0, 10)

async function putTally({ objects }: StoreCore, active: OpenTally): Promise<void> {
  const key = dayKey(active.day)
  const found = await objects.read(viewDays, key, 'merge')
  const stored = found?.value ?? dayValue([])
  const { id, total } = active
  const isFull = found !== undefined && found.byteLength > rankedDayBytesMax
  const tally = isFull
    ? { id, posts: [], referrers: [], ...stored.tallies.find((item) => item.id === id), total }
    : snapshot(active)
  await objects.putUnion(viewDays, key, mergeDays(stored, dayValue([tally])), found)
  active.storedTotal = total
}

export function openViews(
  core: StoreCore,
  settings: Blog['settings'],
): Views & { stop(): Promise<void> } {
  const { clock, random, log, objects } = core
  let tallies: readonly OpenTally[] = []
  /** A repeated day, as after a time zone change, gets a new tally. */
  let current: OpenTally | undefined
  let journals: Journals | undefined
  let second = Number.NaN
  let viewsInSecond = 0
  let isStopped = false

  const unstored = (): readonly OpenTally[] =>
    tallies.filter(({ total, storedTotal }) => total > storedTotal)

  function keepOnly(retained: readonly OpenTally[]): void {
    for (const active of tallies) if (!retained.includes(active)) active.journal?.remove()
    tallies = retained
  }

  /** Recomputes the date at most once a second. */
  function today(timeZone: string): OpenTally {
    const nowMs = clock.nowMs()
    if (current !== undefined && Math.floor(nowMs / 1_000) === second) return current
    second = Math.floor(nowMs / 1_000)
    viewsInSecond = 0
    const day = dayAt(wallMs(nowMs, timeZone))
    if (current?.day === day) return current
    current = openTally(day, { id: freshId(clock, random), total: 0, posts: [], referrers: [] })
    const firstDay = dayAt(nowMs - waitingDaysMax * dayMs)
    keepOnly([...unstored().filter((active) => active.day > firstDay), current])
    return current
  }

  /** Compacts the journal to a snapshot of the tally, or removes it if the tally is stored. */
  function compactJournal(active: OpenTally): void {
    const old = active.journal
    const isStored = active.total === active.storedTotal
    active.journal = isStored ? undefined : journals?.begin(freshId(clock, random))
    active.journal?.append(`${active.day}\n${JSON.stringify(dayValue([snapshot(active)]))}\n`)
    active.unwritten = ''
    old?.remove()
  }

  /** Separate from the store's write queue, so that draining that queue never waits for views. */
  const serially = limitConcurrency(1)
  const flush = (): Promise<void> =>
    serially(async () => {
      try {
        // A server that starts during an outage counts views before it knows whether counting is enabled.
        if ((await settings()).views === 'off') {
          keepOnly([])
          current = undefined
        }
        for (const active of unstored()) await putTally(core, active)
      } finally {
        // Compact during outages too, to bound the journals.
        for (const active of tallies) if (active.journal !== undefined) compactJournal(active)
        if (isStopped) for (const active of tallies) active.journal?.close()
      }
    })

  const warn = (error: unknown): void => {
    log.write(core.jobRunner.chooseLogLevel(error), 'failed to store view counts', {
      error: String(error),
    })
  }

  const job = core.jobRunner.define('flush-views', {
    isDue: () => unstored().length > 0,
    run: flush,
    onError: warn,
  })

  return {
    count(timeZone, postId = '', referrer = '') {
      const active = today(timeZone)
      addView(active, postId, referrer)
      if (!isStopped) job.start()
      if (journals === undefined) return
      if (active.journal === undefined) {
        compactJournal(active)
        return
      }
      const isFirst = active.unwritten === ''
      active.unwritten += `${postId} ${referrer}\n`
      if (++viewsInSecond <= singleWritesMax) writeLines(active)
      else if (isFirst) clock.after(writeAfterMs, () => writeLines(active))
    },

    useJournals(local) {
      journals = local
      for (const { name, text } of local.left()) {
        const active = readJournal(text)
        const journal = local.begin(name)
        if (active === undefined) journal.remove()
        else tallies = [{ ...active, journal }, ...tallies]
      }
      if (tallies.length === 0 || isStopped) return
      job.start()
      job.wake()
    },

    async report(timeZone, count) {
      const wall = wallMs(clock.nowMs(), timeZone)
      const names = Array.from({ length: count }, (_, at) => dayAt(wall - (count - 1 - at) * dayMs))
      const days = await mapConcurrent(names, limits.storeConcurrency, async (day) => {
        const stored = (await objects.read(viewDays, dayKey(day), 'merge'))?.value ?? dayValue([])
        const local = tallies
          .filter((active) => active.day === day)
          .map((active) => dayValue([snapshot(active)]))
        return { day, tallies: local.reduce(mergeDays, stored).tallies }
      })
      const all = days.flatMap((day) => day.tallies)
      return {
        days: days.map((item) => ({
          day: item.day,
          views: item.tallies.reduce((sum, { total }) => sum + total, 0),
        })),
        posts: sumRankings(
          all.map(({ posts }) => posts),
          postsMax,
        ),
        referrers: sumRankings(
          all.map(({ referrers }) => referrers),
          referrersMax,
        ),
      }
    },

    async stop() {
      isStopped = true
      // A flush in progress delays the final one, whose wait is bounded.
      void job.stop()
      for (const active of tallies) writeLines(active)
      if (unstored().length > 0) await waitAtMost(clock, lastPutMs, flush(), warn)
    },
  }
}
