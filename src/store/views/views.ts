/**
 * Counts page views in memory and flushes this process's daily tally every few seconds (`buckets/views/bucket.ts`). An
 * idle server writes nothing. Unflushed views are also journalled:
 *
 *     <day>   <the tally so far>   <post> <referrer>   <post> <referrer>   …       a line each
 *
 * After a restart the tally is replayed under the same id, so recovery is idempotent. `src/http/views` decides which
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
import { atATime, eachBounded, jittered, waitAtMost } from '../../kernel/async.ts'
import { limits } from '../../kernel/limits.ts'
import type { Journal, Journals, Timer } from '../../kernel/ports.ts'
import { compareText } from '../../kernel/text.ts'
import { wallMs, dayMs } from '../../kernel/time-zone.ts'
import { freshId } from '../../kernel/ids.ts'
import type { Blog, Views } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'

/** Maximum delay before a view is flushed. */
const storeAfterMs = 10_000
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

function addView(open: OpenTally, postId: string, referrer: string): void {
  open.total += 1
  if (postId !== '') addOne(open.posts, postId, postsMax)
  if (referrer !== '') addOne(open.referrers, referrer, referrersMax)
}

function summed(rankings: readonly Ranking[], max: number): Ranking {
  const sums = new Map<string, number>()
  for (const [name, views] of rankings.flat()) sums.set(name, (sums.get(name) ?? 0) + views)
  return ranked(sums, max)
}

function snapshot({ id, total, posts, referrers }: OpenTally): Tally {
  return { id, total, posts: ranked(posts, postsMax), referrers: ranked(referrers, referrersMax) }
}

const dayValue = (tallies: readonly Tally[]): DayValue => ({ schema: 1, tallies })

function opened(day: string, { id, total, posts, referrers }: Tally): OpenTally {
  const counts = { total, storedTotal: 0, posts: new Map(posts), referrers: new Map(referrers) }
  return { id, day, ...counts, journal: undefined, unwritten: '' }
}

/** @returns undefined if the header is incomplete. */
function readJournal(text: string): OpenTally | undefined {
  const [day = '', json, ...views] = text.split('\n').slice(0, -1)
  const parsed = viewDays.parse(new TextEncoder().encode(json))
  const [tally] = parsed.kind === 'unreadable' ? [] : parsed.value.tallies
  if (tally === undefined) return undefined
  const open = opened(day, tally)
  for (const view of views) {
    const [postId = '', referrer = ''] = view.split(' ')
    addView(open, postId, referrer)
  }
  return open
}

function writeLines(open: OpenTally): void {
  if (open.unwritten !== '') open.journal?.append(open.unwritten)
  open.unwritten = ''
}

/** @param wall - ms whose UTC fields hold a local time. */
const dayAt = (wall: number): string => new Date(wall).toISOString().slice(0, 10)

async function putTally({ objects }: StoreCore, open: OpenTally): Promise<void> {
  const key = dayKey(open.day)
  const found = await objects.read(viewDays, key, 'merge')
  const stored = found?.value ?? dayValue([])
  const { id, total } = open
  const isFull = found !== undefined && found.byteLength > rankedDayBytesMax
  const tally = isFull
    ? { id, posts: [], referrers: [], ...stored.tallies.find((each) => each.id === id), total }
    : snapshot(open)
  await objects.putUnion(viewDays, key, mergeDays(stored, dayValue([tally])), found)
  open.storedTotal = total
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
  let timer: Timer | undefined
  let isStopped = false

  const unstored = (): readonly OpenTally[] =>
    tallies.filter(({ total, storedTotal }) => total > storedTotal)

  function keepOnly(kept: readonly OpenTally[]): void {
    for (const open of tallies) if (!kept.includes(open)) open.journal?.remove()
    tallies = kept
  }

  /** Recomputes the date at most once a second. */
  function today(timeZone: string): OpenTally {
    const nowMs = clock.nowMs()
    if (current !== undefined && Math.floor(nowMs / 1_000) === second) return current
    second = Math.floor(nowMs / 1_000)
    viewsInSecond = 0
    const day = dayAt(wallMs(nowMs, timeZone))
    if (current?.day === day) return current
    current = opened(day, { id: freshId(clock, random), total: 0, posts: [], referrers: [] })
    const firstDay = dayAt(nowMs - waitingDaysMax * dayMs)
    keepOnly([...unstored().filter((open) => open.day > firstDay), current])
    return current
  }

  /** Compacts the journal to a snapshot of the tally, or removes it if the tally is stored. */
  function renewJournal(open: OpenTally): void {
    const old = open.journal
    const isStored = open.total === open.storedTotal
    open.journal = isStored ? undefined : journals?.begin(freshId(clock, random))
    open.journal?.append(`${open.day}\n${JSON.stringify(dayValue([snapshot(open)]))}\n`)
    open.unwritten = ''
    old?.remove()
  }

  /** Separate from the store's write queue, so that draining that queue never waits for views. */
  const inTurn = atATime(1)
  const putAll = (): Promise<void> =>
    inTurn(async () => {
      try {
        // A server that starts during an outage counts views before it knows whether counting is enabled.
        if ((await settings()).views === 'off') {
          keepOnly([])
          current = undefined
        }
        for (const open of unstored()) await putTally(core, open)
      } finally {
        // Compact during outages too, to bound the journals.
        for (const open of tallies) if (open.journal !== undefined) renewJournal(open)
        if (isStopped) for (const open of tallies) open.journal?.close()
      }
    })

  const warn = (error: unknown): void => {
    log.write('warn', 'failed to store view counts', { error: String(error) })
  }

  function putSoon(withinMs = storeAfterMs): void {
    if (timer !== undefined || isStopped) return
    timer = clock.after(jittered(random, withinMs), () => {
      void putAll()
        .catch(warn)
        .then(() => {
          timer = undefined
          if (unstored().length > 0) putSoon()
        })
    })
  }

  return {
    count(timeZone, postId = '', referrer = '') {
      const open = today(timeZone)
      addView(open, postId, referrer)
      putSoon()
      if (journals === undefined) return
      if (open.journal === undefined) {
        renewJournal(open)
        return
      }
      const isFirst = open.unwritten === ''
      open.unwritten += `${postId} ${referrer}\n`
      if (++viewsInSecond <= singleWritesMax) writeLines(open)
      else if (isFirst) clock.after(writeAfterMs, () => writeLines(open))
    },

    keepIn(own) {
      journals = own
      for (const { name, text } of own.left()) {
        const [open, journal] = [readJournal(text), own.begin(name)]
        if (open === undefined) journal.remove()
        else tallies = [{ ...open, journal }, ...tallies]
      }
      if (tallies.length > 0) putSoon(0)
    },

    async report(timeZone, count) {
      const wall = wallMs(clock.nowMs(), timeZone)
      const names = Array.from({ length: count }, (_, at) => dayAt(wall - (count - 1 - at) * dayMs))
      const days = await eachBounded(names, limits.storeConcurrency, async (day) => {
        const stored = (await objects.read(viewDays, dayKey(day), 'merge'))?.value ?? dayValue([])
        const own = tallies
          .filter((open) => open.day === day)
          .map((open) => dayValue([snapshot(open)]))
        return { day, tallies: own.reduce(mergeDays, stored).tallies }
      })
      const all = days.flatMap((day) => day.tallies)
      return {
        days: days.map((each) => ({
          day: each.day,
          views: each.tallies.reduce((sum, { total }) => sum + total, 0),
        })),
        posts: summed(
          all.map(({ posts }) => posts),
          postsMax,
        ),
        referrers: summed(
          all.map(({ referrers }) => referrers),
          referrersMax,
        ),
      }
    },

    async stop() {
      isStopped = true
      timer?.cancel()
      for (const open of tallies) writeLines(open)
      if (unstored().length > 0) await waitAtMost(clock, lastPutMs, putAll(), warn)
    },
  }
}
