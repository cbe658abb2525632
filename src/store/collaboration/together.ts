/**
 * Tracks who is editing each post, and which working copy they should join.
 *
 *     sync request ──▶ the post and presence from all servers ──▶ its working copy (`working-copy.ts`)
 *     idle for ten minutes ──▶ saved working copies are dropped
 *
 * Nothing is read or written while no editor is open, and Yjs is loaded only when two people edit the same post.
 */

import {
  mergePresence,
  presence,
  presenceKey,
  togetherPrefix,
  type OpenWindow,
  type PresenceValue,
} from '../../../buckets/collaboration/presence.ts'
import { recurring, type Recurring } from '../../kernel/async.ts'
import { ignoreStoreError } from '../../kernel/errors.ts'
import { latestEntries } from '../../kernel/kept-answers.ts'
import { isHash, isId } from '../../kernel/ids.ts'
import type { Blog, Together, WindowReport } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey } from '../objects/keys.ts'
import { isAsFound } from '../objects/merged-object.ts'
import { keysUnder } from '../objects/remove.ts'
import type { History } from '../posts/history.ts'
import type { PostAbsence, MergedPost, PostSource } from '../posts/post-source.ts'
import type { OpenText } from './open-text.ts'

/** Limits on the open posts that a server tracks, and on the windows per post. */
const openPostsMax = 200
const openWindowsMax = 50
/** Maximum number of working copies held in memory. */
const sharedTextsMax = 32
/** A saved working copy is dropped after being idle for this long. */
export const sharedQuietMs = 600_000
/** Polling interval for the post and its presence. A request waits for a poll only if the data is over a second old. */
const lookEveryMs = 300
const lookTrustedMs = 1_000
/** An idle window's presence is rewritten at this interval, and expires after three intervals. */
const heartbeatMs = 15_000
const silentMs = 3 * heartbeatMs

interface Room {
  readonly postId: string
  /** Retained across "not found" results. Undefined if the post was never found or is erased. */
  post: MergedPost | undefined
  windows: PresenceValue
  /** Monotonic ms. */
  lookedAtMs: number
  usedAtMs: number
  look: Promise<void> | undefined
}

export interface TogetherOptions extends StoreCore {
  readonly source: PostSource
  readonly history: History
  readonly drafts: Blog['drafts']
  readonly absence: PostAbsence
  readonly onChange: Blog['onChange']
  readonly onErased: (listener: (postId: string) => void) => unknown
}

interface StoredTogether extends Together, Pick<Recurring, 'stop'> {
  /** Removes the names and unsaved input of erased accounts from all posts. */
  eraseWriters(isErased: (account: string) => boolean): Promise<void>
}

export function openTogether(options: TogetherOptions): StoredTogether {
  const { clock, objects, source, history, log } = options
  const rooms = latestEntries<Room>(openPostsMax)
  /** By `<post>/<first revision>`. */
  const texts = latestEntries<OpenText>(sharedTextsMax)

  function forget(postId: string): void {
    rooms.delete(postId)
    for (const key of Array.from(texts.keys())) if (key.startsWith(postId)) texts.delete(key)
  }
  options.onErased(forget)
  options.onChange((change) => {
    const room = change.kind === 'post' ? rooms.peek(change.id) : undefined
    if (room !== undefined) room.lookedAtMs = -Infinity
  })

  /** Recently active windows, newest first, including closed ones. */
  function recent({ windows }: PresenceValue): readonly (readonly [string, OpenWindow])[] {
    return Object.entries(windows)
      .filter(([, { atMs }]) => clock.nowMs() - atMs < silentMs)
      .sort(([, a], [, b]) => b.atMs - a.atMs)
      .slice(0, openWindowsMax)
  }
  const openIn = ({ windows }: Room) => recent(windows).filter(([, { isClosed }]) => !isClosed)

  async function readRoom(room: Room): Promise<void> {
    room.lookedAtMs = clock.monotonicMs()
    const key = presenceKey(room.postId)
    const [read, found] = await Promise.all([
      source.read(room.postId, 'page'),
      objects.read(presence, key, 'merge'),
    ])
    if (read !== undefined) room.post = read.merged
    if (room.post === undefined) return
    const all = mergePresence(room.windows, found?.value ?? room.windows)
    room.windows = { ...all, windows: Object.fromEntries(recent(all)) }
    if (found === undefined ? recent(all).length === 0 : isAsFound(presence, room.windows, found))
      return
    // Presence is best effort, and the next poll retries.
    await objects.putUnseen(presence, key, room.windows, found).catch(ignoreStoreError)
  }

  const look = (room: Room): Promise<void> =>
    (room.look ??= readRoom(room).finally(() => (room.look = undefined)))

  async function enter(postId: string): Promise<Room> {
    const room = rooms.get(postId) ?? {
      postId,
      post: undefined,
      windows: { schema: 1, windows: {} },
      lookedAtMs: -Infinity,
      usedAtMs: 0,
      look: undefined,
    }
    rooms.set(postId, room)
    room.usedAtMs = clock.monotonicMs()
    tidying.start()
    if (room.post === undefined) await look(room)
    else if (room.usedAtMs - room.lookedAtMs > lookTrustedMs) {
      await look(room).catch(ignoreStoreError)
    }
    return room
  }

  function note(room: Room, { window, count, account, isClosed, shared }: WindowReport): void {
    const { text = '', caret = '' } = shared?.joining === undefined ? { ...shared } : {}
    const before = room.windows.windows[window]
    const atMs = clock.nowMs()
    const isAsBefore = before?.text === text && before.caret === caret && !before.isClosed
    if (isClosed || !isAsBefore || atMs - before.atMs > heartbeatMs) {
      const windows = { [window]: { account, count, atMs, text, caret, isClosed } }
      room.windows = mergePresence(room.windows, { schema: 1, windows })
    }
    const isDue = clock.monotonicMs() - room.lookedAtMs > lookEveryMs
    if (isDue || isClosed || before === undefined) void look(room).catch(ignoreStoreError)
  }

  async function load(post: MergedPost, id: string): Promise<OpenText> {
    const first = isHash(id) ? await history.snapshot(post.value, id) : undefined
    if (first === undefined) throw unsettled(`revision ${id}`)
    const { OpenText } = await import('./open-text.ts')
    return new OpenText(options, post, first)
  }

  async function openText(post: MergedPost, id: string): Promise<OpenText> {
    const key = `${post.value.id}/${id}`
    const known = texts.get(key)
    if (known !== undefined) return known
    const loaded = await load(post, id)
    if (!texts.has(key)) texts.set(key, loaded)
    return texts.get(key) ?? loaded
  }

  /**
   * Chooses deterministically, so that all servers agree: an open working copy, preferably with unsaved changes, or
   * else a new one.
   */
  async function offerFor(room: Room, post: MergedPost): Promise<string | undefined> {
    const windows = openIn(room).map(([, window]) => window)
    if (new Set(windows.map(({ account }) => account)).size < 2) return undefined
    let saved: string | undefined
    for (const id of [...new Set(windows.map(({ text }) => text))].filter(isHash).sort()) {
      const standing = await openText(post, id)
        .then((text) => text.standing(post))
        .catch(ignoreStoreError)
      if (standing?.isCurrent !== true) continue
      if (!standing.isSaved) return id
      if (!standing.isLarge) saved ??= id
    }
    const [head, second] = post.view.heads
    return saved ?? (second === undefined ? head : undefined)
  }

  /** @returns false if the post is still open on another server. */
  async function tidy(room: Room): Promise<boolean> {
    await look(room)
    const { post, postId } = room
    if (post === undefined) return true
    if (openIn(room).length > 0) return false
    const keys = await keysUnder(options, presence.type, togetherPrefix(postId))
    for (const id of keys.map(idOfKey).filter(isHash)) await (await load(post, id)).drop(post)
    return true
  }

  const tidying = recurring(
    clock,
    () => sharedQuietMs / 10,
    async () => {
      const isQuiet = (room: Room): boolean => clock.monotonicMs() - room.usedAtMs >= sharedQuietMs
      for (const room of [...rooms.values()].filter(isQuiet)) {
        const isDone = await tidy(room).catch((error: unknown) =>
          log.write('warn', 'failed to drop an idle working copy', { error: String(error) }),
        )
        if (isDone !== false && isQuiet(room)) forget(room.postId)
      }
    },
  )

  return {
    async meet(postId, report, admit) {
      if (!isId(postId)) return undefined
      const room = await enter(postId)
      const { post } = room
      if (post === undefined) {
        forget(postId)
        if (!(await source.isErased(postId))) await options.absence.assertAbsent(postId)
        return undefined
      }
      admit(post.post)
      note(room, report)
      const { shared } = report
      const text = shared && (await openText(post, shared.text))
      const [news, offer] = await Promise.all([
        shared && text?.exchange(post, { ...report, shared }),
        offerFor(room, post),
      ])
      const others = openIn(room).flatMap(([window, { account, text: id, caret }]) =>
        window === report.window ? [] : [{ window, account, text: id, caret }],
      )
      return { post: post.forAuthors, others, offer, shared: news }
    },

    async aboutSave(postId, mark, was) {
      const { post } = await enter(postId)
      if (post === undefined) return { writers: [], resolves: [] }
      return (await openText(post, mark.split('.')[0] ?? '')).aboutSave(post, mark, was)
    },

    async eraseWriters(isErased) {
      const keys = await keysUnder(options, presence.type, 'together')
      if (keys.length === 0) return
      const { eraseWritersAt } = await import('./erase-writers.ts')
      for (const key of keys) {
        if (await eraseWritersAt(options, key, isErased)) forget(key.split('/')[1] ?? '')
      }
    },

    async stop() {
      await tidying.stop()
      await Promise.allSettled([...rooms.values()].flatMap((room) => room.look ?? []))
    },
  }
}
