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
  collaborationPrefix,
  type OpenWindow,
  type PresenceValue,
} from '../../../buckets/collaboration/presence.ts'
import { recurring, type Recurring } from '../../kernel/async.ts'
import { ignoreStoreError } from '../../kernel/errors.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { isHash, isId } from '../../kernel/ids.ts'
import type { Blog, Collaboration, EditorSyncRequest } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey } from '../objects/keys.ts'
import { isAlreadyStored } from '../objects/merged-object.ts'
import { keysUnder } from '../objects/remove.ts'
import type { History } from '../posts/history.ts'
import type { PostAbsence, MergedPost, PostSource } from '../posts/post-source.ts'
import type { WorkingCopy } from './working-copy.ts'

/** Limits on the open posts that a server tracks, and on the windows per post. */
const openPostsMax = 200
const openWindowsMax = 50
/** Maximum number of working copies held in memory. */
const workingCopiesMax = 32
/** A saved working copy is dropped after being idle for this long. */
export const workingCopyIdleMs = 600_000
/** Polling interval for the post and its presence. A request waits for a poll only if the data is over a second old. */
const pollIntervalMs = 300
const staleAfterMs = 1_000
/** An idle window's presence is rewritten at this interval, and expires after three intervals. */
const heartbeatMs = 15_000
const presenceTimeoutMs = 3 * heartbeatMs

interface Room {
  readonly postId: string
  /** Retained across "not found" results. Undefined if the post was never found or is erased. */
  post: MergedPost | undefined
  windows: PresenceValue
  /** Monotonic ms. */
  polledAtMs: number
  usedAtMs: number
  polling: Promise<void> | undefined
}

export interface CollaborationOptions extends StoreCore {
  readonly source: PostSource
  readonly history: History
  readonly drafts: Blog['drafts']
  readonly absence: PostAbsence
  readonly onChange: Blog['onChange']
  readonly onErased: (listener: (postId: string) => void) => unknown
}

interface InternalCollaboration extends Collaboration, Pick<Recurring, 'stop'> {
  /** Removes the names and unsaved input of erased accounts from all posts. */
  eraseWriters(isErased: (account: string) => boolean): Promise<void>
}

export function openCollaboration(options: CollaborationOptions): InternalCollaboration {
  const { clock, objects, source, history, log } = options
  const rooms = createLruCache<Room>(openPostsMax)
  /** By `<post>/<first revision>`. */
  const workingCopies = createLruCache<WorkingCopy>(workingCopiesMax)

  function forget(postId: string): void {
    rooms.delete(postId)
    for (const key of Array.from(workingCopies.keys()))
      if (key.startsWith(postId)) workingCopies.delete(key)
  }
  options.onErased(forget)
  options.onChange((change) => {
    const room = change.kind === 'post' ? rooms.peek(change.id) : undefined
    if (room !== undefined) room.polledAtMs = -Infinity
  })

  /** Recently active windows, newest first, including closed ones. */
  function recent({ windows }: PresenceValue): readonly (readonly [string, OpenWindow])[] {
    return Object.entries(windows)
      .filter(([, { atMs }]) => clock.nowMs() - atMs < presenceTimeoutMs)
      .sort(([, a], [, b]) => b.atMs - a.atMs)
      .slice(0, openWindowsMax)
  }
  const openWindows = ({ windows }: Room) => recent(windows).filter(([, { isClosed }]) => !isClosed)

  async function readRoom(room: Room): Promise<void> {
    room.polledAtMs = clock.monotonicMs()
    const key = presenceKey(room.postId)
    const [read, found] = await Promise.all([
      source.read(room.postId, 'page'),
      objects.read(presence, key, 'merge'),
    ])
    if (read !== undefined) room.post = read.merged
    if (room.post === undefined) return
    const all = mergePresence(room.windows, found?.value ?? room.windows)
    room.windows = { ...all, windows: Object.fromEntries(recent(all)) }
    if (
      found === undefined
        ? recent(all).length === 0
        : isAlreadyStored(presence, room.windows, found)
    )
      return
    // Presence is best effort, and the next poll retries.
    await objects.putWithoutReturn(presence, key, room.windows, found).catch(ignoreStoreError)
  }

  const poll = (room: Room): Promise<void> =>
    (room.polling ??= readRoom(room).finally(() => (room.polling = undefined)))

  async function enter(postId: string): Promise<Room> {
    const room = rooms.get(postId) ?? {
      postId,
      post: undefined,
      windows: { schema: 1, windows: {} },
      polledAtMs: -Infinity,
      usedAtMs: 0,
      polling: undefined,
    }
    rooms.set(postId, room)
    room.usedAtMs = clock.monotonicMs()
    cleanupTask.start()
    if (room.post === undefined) await poll(room)
    else if (room.usedAtMs - room.polledAtMs > staleAfterMs) {
      await poll(room).catch(ignoreStoreError)
    }
    return room
  }

  function recordPresence(
    room: Room,
    { window, count, account, isClosed, shared }: EditorSyncRequest,
  ): void {
    const { text = '', caret = '' } = shared?.joining === undefined ? { ...shared } : {}
    const before = room.windows.windows[window]
    const atMs = clock.nowMs()
    const isUnchanged = before?.text === text && before.caret === caret && !before.isClosed
    if (isClosed || !isUnchanged || atMs - before.atMs > heartbeatMs) {
      const windows = { [window]: { account, count, atMs, text, caret, isClosed } }
      room.windows = mergePresence(room.windows, { schema: 1, windows })
    }
    const isDue = clock.monotonicMs() - room.polledAtMs > pollIntervalMs
    if (isDue || isClosed || before === undefined) void poll(room).catch(ignoreStoreError)
  }

  async function load(post: MergedPost, id: string): Promise<WorkingCopy> {
    const first = isHash(id) ? await history.snapshot(post.value, id) : undefined
    if (first === undefined) throw unsettled(`revision ${id}`)
    const { WorkingCopy } = await import('./working-copy.ts')
    return new WorkingCopy(options, post, first)
  }

  async function getWorkingCopy(post: MergedPost, id: string): Promise<WorkingCopy> {
    const key = `${post.value.id}/${id}`
    const known = workingCopies.get(key)
    if (known !== undefined) return known
    const loaded = await load(post, id)
    if (!workingCopies.has(key)) workingCopies.set(key, loaded)
    return workingCopies.get(key) ?? loaded
  }

  /**
   * Chooses deterministically, so that all servers agree: an open working copy, preferably with unsaved changes, or
   * else a new one.
   */
  async function chooseWorkingCopy(room: Room, post: MergedPost): Promise<string | undefined> {
    const windows = openWindows(room).map(([, window]) => window)
    if (new Set(windows.map(({ account }) => account)).size < 2) return undefined
    let saved: string | undefined
    for (const id of [...new Set(windows.map(({ text }) => text))].filter(isHash).sort()) {
      const status = await getWorkingCopy(post, id)
        .then((text) => text.status(post))
        .catch(ignoreStoreError)
      if (status?.isCurrent !== true) continue
      if (!status.isSaved) return id
      if (!status.isLarge) saved ??= id
    }
    const [head, second] = post.view.heads
    return saved ?? (second === undefined ? head : undefined)
  }

  /** @returns false if the post is still open on another server. */
  async function cleanUp(room: Room): Promise<boolean> {
    await poll(room)
    const { post, postId } = room
    if (post === undefined) return true
    if (openWindows(room).length > 0) return false
    const keys = await keysUnder(options, presence.type, collaborationPrefix(postId))
    for (const id of keys.map(idOfKey).filter(isHash)) await (await load(post, id)).drop(post)
    return true
  }

  const cleanupTask = recurring(
    clock,
    () => workingCopyIdleMs / 10,
    async () => {
      const isIdle = (room: Room): boolean =>
        clock.monotonicMs() - room.usedAtMs >= workingCopyIdleMs
      for (const room of [...rooms.values()].filter(isIdle)) {
        const isDone = await cleanUp(room).catch((error: unknown) =>
          log.write('warn', 'failed to drop an idle working copy', { error: String(error) }),
        )
        if (isDone !== false && isIdle(room)) forget(room.postId)
      }
    },
  )

  return {
    async sync(postId, report, authorize) {
      if (!isId(postId)) return undefined
      const room = await enter(postId)
      const { post } = room
      if (post === undefined) {
        forget(postId)
        if (!(await source.isErased(postId))) await options.absence.assertAbsent(postId)
        return undefined
      }
      authorize(post.post)
      recordPresence(room, report)
      const { shared } = report
      const text = shared && (await getWorkingCopy(post, shared.text))
      const [update, offer] = await Promise.all([
        shared && text?.exchange(post, { ...report, shared }),
        chooseWorkingCopy(room, post),
      ])
      const others = openWindows(room).flatMap(([window, { account, text: id, caret }]) =>
        window === report.window ? [] : [{ window, account, text: id, caret }],
      )
      return { post: post.forAuthors, others, offer, shared: update }
    },

    async prepareSave(postId, snapshotRef, baseRevisions) {
      const { post } = await enter(postId)
      if (post === undefined) return { writers: [], resolves: [] }
      return (await getWorkingCopy(post, snapshotRef.split('.')[0] ?? '')).aboutSave(
        post,
        snapshotRef,
        baseRevisions,
      )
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
      await cleanupTask.stop()
      await Promise.allSettled([...rooms.values()].flatMap((room) => room.polling ?? []))
    },
  }
}
