/**
 * Counts views in memory, and stores this process's tally of the day a few seconds later (`buckets/views/bucket.ts`).
 * A server that nobody reads writes nothing. Until a view is stored it is also in a journal:
 *
 *     <day>   <the tally so far>   <post> <referrer>   <post> <referrer>   …       a line each
 *
 * The next server counts that tally again under the same id, so it does not matter how often, or how much of it was stored.
 * Not here: which request is a view (`src/http/views`).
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

/** A view waits this long at most for its put. */
const storeAfterMs = 10_000
/** So many views a second are in the journal before their page is sent. A write for each would cost a busy server over 3 % … */
const singleWritesMax = 100
/** … so further ones wait this long, and are written together. */
const writeAfterMs = 10
/** A server that stops waits this long for its last put. */
const lastPutMs = 3_000
/** Posts and referrers in one tally: some 20 kB. */
const postsMax = 500
const referrersMax = 100
/** A day that restarts have made larger than this takes only totals. */
const rankedDayBytesMax = 262_144
/** Days that wait while the store is away. */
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
  /** Has all its views but `unwritten`. Absent: they are stored. */
  journal: Journal | undefined
  /** Lines. */
  unwritten: string
}

function ranked(counts: ReadonlyMap<string, number>, max: number): Ranking {
  return [...counts].sort((a, b) => b[1] - a[1] || compareText(a[0], b[0])).slice(0, max)
}

/** Rare names make room for new ones, so made-up referrers neither fill the memory nor keep out real ones. */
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

/** @returns undefined where not even its beginning was written. */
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
  /** A day that comes again, as after a change of the time zone, gets a new one. */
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

  /** The calendar is asked only once a second. */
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

  /** Replaces its journal by one that begins with the tally as it is now, or by none where that is stored. */
  function renewJournal(open: OpenTally): void {
    const old = open.journal
    const isStored = open.total === open.storedTotal
    open.journal = isStored ? undefined : journals?.begin(freshId(clock, random))
    open.journal?.append(`${open.day}\n${JSON.stringify(dayValue([snapshot(open)]))}\n`)
    open.unwritten = ''
    old?.remove()
  }

  /** Not in the queue of the store: whoever waits for that must not wait for views. */
  const inTurn = atATime(1)
  const putAll = (): Promise<void> =>
    inTurn(async () => {
      try {
        // A server that starts without its store counts before it knows whether it may.
        if ((await settings()).views === 'off') {
          keepOnly([])
          current = undefined
        }
        for (const open of unstored()) await putTally(core, open)
      } finally {
        // Also while the store is away, so that no journal grows.
        for (const open of tallies) if (open.journal !== undefined) renewJournal(open)
        if (isStopped) for (const open of tallies) open.journal?.close()
      }
    })

  const warn = (error: unknown): void => {
    log.write('warn', 'views could not be stored yet', { error: String(error) })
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
