/** Caches each post that is open in an editor, and tracks who has it open on any server. */

import {
  isPresenceKey,
  mergePresence,
  presence,
  presenceKey,
  type OpenWindow,
  type PresenceValue,
} from '../../../buckets/collaboration/presence.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import type { StoreCore } from '../objects/core.ts'
import { isAlreadyStored } from '../objects/merged-object.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import { isErased, type PostSource } from '../posts/post-source.ts'

/** Limits on the open posts that a server tracks, and on the windows per post. */
const openPostsMax = 200
const openWindowsMax = 50
/** Polling interval for the post and its presence. A request waits for a poll only if the data is over a second old. */
const pollIntervalMs = 300
const staleAfterMs = 1_000
/** An idle window's presence is rewritten at this interval, and expires after three intervals. */
const heartbeatMs = 15_000
const presenceTimeoutMs = 3 * heartbeatMs

export interface Room {
  readonly postId: string
  /** Retained across "not found" results. Undefined if the post was never found or is erased. */
  post: MergedPost | undefined
  isErased: boolean
  windows: PresenceValue
  /** Monotonic ms. */
  polledAtMs: number
  usedAtMs: number
  polling: Promise<void> | undefined
}

export interface RoomOptions extends StoreCore {
  readonly source: PostSource
}

type Heartbeat = Omit<OpenWindow, 'atMs' | 'text'> & { readonly window: string }

type IsErasedAccount = (account: string) => boolean

interface Rooms {
  enter(postId: string): Promise<Room>
  poll(room: Room): Promise<void>
  recordPresence(room: Room, heartbeat: Heartbeat): void
  listOpen(room: Room): readonly (readonly [window: string, OpenWindow])[]
  list(): readonly Room[]
  delete(postId: string): void
  /** Removes these accounts' windows from memory, so that no poll stores them again. */
  forgetAccounts(isErasedAccount: IsErasedAccount): void
  /** Also removes them from the presence records among `keys`. */
  eraseAccounts(keys: readonly string[], isErasedAccount: IsErasedAccount): Promise<void>
  readonly stop: () => Promise<void>
}

/** @returns `value` itself if it has no window of these accounts. */
function withoutAccounts(value: PresenceValue, isErasedAccount: IsErasedAccount): PresenceValue {
  const all = Object.entries(value.windows)
  const others = all.filter(([, { account }]) => !isErasedAccount(account))
  return others.length === all.length ? value : { ...value, windows: Object.fromEntries(others) }
}

export function openRooms(options: RoomOptions): Rooms {
  const { clock, objects, source } = options
  const rooms = createLruCache<Room>(openPostsMax)
  options.events.subscribe({
    post: ({ id }) => {
      const room = rooms.peek(id)
      if (room !== undefined) room.polledAtMs = -Infinity
    },
    erased: ({ postId }) => rooms.delete(postId),
    comment: null,
    settings: null,
    many: null,
    crosspost: null,
  })

  /** Recently active windows, newest first, including closed ones. */
  function recent({ windows }: PresenceValue): readonly (readonly [string, OpenWindow])[] {
    return Object.entries(windows)
      .filter(([, { atMs }]) => clock.nowMs() - atMs < presenceTimeoutMs)
      .sort(([, a], [, b]) => b.atMs - a.atMs)
      .slice(0, openWindowsMax)
  }
  const listOpen = ({ windows }: Room) => recent(windows).filter(([, { isClosed }]) => !isClosed)

  async function readRoom(room: Room): Promise<void> {
    room.polledAtMs = clock.monotonicMs()
    const key = presenceKey(room.postId)
    const [read, found] = await Promise.all([
      source.read(room.postId, 'page'),
      objects.read(presence, key, 'merge'),
    ])
    if (read !== undefined) room.post = read.merged
    room.isErased ||= isErased(read)
    if (room.post === undefined) {
      room.windows = { schema: 1, windows: Object.fromEntries(recent(room.windows)) }
      return
    }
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
      isErased: false,
      windows: { schema: 1, windows: {} },
      polledAtMs: -Infinity,
      usedAtMs: 0,
      polling: undefined,
    }
    rooms.set(postId, room)
    room.usedAtMs = clock.monotonicMs()
    if (room.post === undefined) await poll(room)
    else if (room.usedAtMs - room.polledAtMs > staleAfterMs) {
      await poll(room).catch(ignoreStoreError)
    }
    return room
  }

  function recordPresence(
    room: Room,
    { window, count, account, isClosed, caret }: Heartbeat,
  ): void {
    const before = room.windows.windows[window]
    const atMs = clock.nowMs()
    const isUnchanged = before?.caret === caret && !before.isClosed
    if (isClosed || !isUnchanged || atMs - before.atMs > heartbeatMs) {
      const windows = { [window]: { account, count, atMs, text: '', caret, isClosed } }
      room.windows = mergePresence(room.windows, { schema: 1, windows })
    }
    const isDue = clock.monotonicMs() - room.polledAtMs > pollIntervalMs
    if (isDue || isClosed || before === undefined) void poll(room).catch(ignoreStoreError)
  }

  function forgetAccounts(isErasedAccount: IsErasedAccount): void {
    for (const room of rooms.values()) room.windows = withoutAccounts(room.windows, isErasedAccount)
  }

  return {
    forgetAccounts,
    async eraseAccounts(keys, isErasedAccount) {
      forgetAccounts(isErasedAccount)
      for (const key of keys.filter(isPresenceKey)) {
        const found = await objects.read(presence, key, 'edit')
        if (found?.value === undefined) continue
        const others = withoutAccounts(found.value, isErasedAccount)
        if (others !== found.value) await objects.put(presence, key, others, found)
      }
    },
    enter,
    poll,
    recordPresence,
    listOpen,
    list: () => [...rooms.values()],
    delete: (postId) => void rooms.delete(postId),
    async stop() {
      await Promise.allSettled([...rooms.values()].flatMap((room) => room.polling ?? []))
    },
  }
}
