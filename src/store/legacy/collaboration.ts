/**
 * The shared documents of earlier releases. The editor no longer creates them (see `../working-copies`). This module
 * serves the deprecated `Blog.collaboration`, hands leftover text to its authors, and drops idle documents.
 */

import { hashId } from '../../../buckets/canonical-json.ts'
import { presence, collaborationPrefix } from '../../../buckets/collaboration/presence.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/promise-cache.ts'
import { isHash, isId } from '../../common/ids.ts'
import type { Job } from '../../common/job-runner.ts'
import type { Blog, Collaboration, WorkingCopies } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import { idOfKey } from '../objects/keys.ts'
import { keysUnder } from '../objects/remove.ts'
import type { History } from '../posts/history.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import type { PostAbsence } from '../posts/post-absence.ts'
import { openRooms, type Room, type RoomOptions } from '../presence/rooms.ts'
import type { SharedDocument } from './shared-document.ts'

/** Maximum number of shared documents held in memory. */
const documentsMax = 32
/** A saved shared document is dropped after being idle for this long. */
export const sharedDocumentIdleMs = 600_000

export interface CollaborationOptions extends RoomOptions {
  readonly history: History
  readonly drafts: Blog['drafts']
  readonly absence: PostAbsence
}

interface InternalCollaboration
  extends Collaboration, Pick<Job, 'stop'>, Pick<WorkingCopies, 'recoverLegacyText'> {
  /** Removes the names and unsaved input of erased accounts from all posts. */
  eraseWriters(isErased: (account: string) => boolean): Promise<void>
}

export function openCollaboration(options: CollaborationOptions): InternalCollaboration {
  const { clock, source, history, log } = options
  const rooms = openRooms(options)
  /** By `<post>/<first revision>`. */
  const documents = createLruCache<SharedDocument>(documentsMax)

  function forget(postId: string): void {
    rooms.delete(postId)
    for (const key of Array.from(documents.keys()))
      if (key.startsWith(postId)) documents.delete(key)
  }
  options.events.subscribe({
    erased: ({ postId }) => forget(postId),
    post: null,
    comment: null,
    settings: null,
    many: null,
    crosspost: null,
  })

  function enter(postId: string): Promise<Room> {
    cleanupTask.start()
    return rooms.enter(postId)
  }

  async function listDocuments(postId: string): Promise<readonly string[]> {
    const keys = await keysUnder(options, presence.type, collaborationPrefix(postId))
    return keys.map(idOfKey).filter(isHash)
  }

  async function load(post: MergedPost, id: string): Promise<SharedDocument> {
    const first = isHash(id)
      ? await history.find(post.value, id).catch(ignoreStoreError)
      : undefined
    if (first === undefined) throw unsettled(`revision ${id}`)
    const { SharedDocument } = await import('./shared-document.ts')
    return new SharedDocument(options, post, first)
  }

  async function getSharedDocument(post: MergedPost, id: string): Promise<SharedDocument> {
    const key = `${post.value.id}/${id}`
    const known = documents.get(key)
    if (known !== undefined) return known
    const loaded = await load(post, id)
    if (!documents.has(key)) documents.set(key, loaded)
    return documents.get(key) ?? loaded
  }

  /**
   * Chooses deterministically, so that all servers agree: an open shared document, preferably with unsaved changes, or
   * else a new one.
   */
  async function chooseSharedDocument(room: Room, post: MergedPost): Promise<string | undefined> {
    const windows = rooms.listOpen(room).map(([, window]) => window)
    if (new Set(windows.map(({ account }) => account)).size < 2) return undefined
    let saved: string | undefined
    for (const id of [...new Set(windows.map(({ text }) => text))].filter(isHash).sort()) {
      const status = await getSharedDocument(post, id)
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
    await rooms.poll(room)
    const { post, postId } = room
    if (post === undefined) return true
    if (rooms.listOpen(room).length > 0) return false
    for (const id of await listDocuments(postId)) await (await load(post, id)).drop(post)
    return true
  }

  const cleanupTask = options.jobRunner.define('drop-legacy-documents', {
    async run() {
      const isIdle = (room: Room): boolean =>
        clock.monotonicMs() - room.usedAtMs >= sharedDocumentIdleMs
      for (const room of rooms.list().filter(isIdle)) {
        const isDone = await cleanUp(room).catch((error: unknown) =>
          log.write('warn', 'failed to drop an idle shared document', { error: String(error) }),
        )
        if (isDone !== false && isIdle(room)) forget(room.postId)
      }
    },
  })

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
      const { shared } = report
      const joined = shared?.joining === undefined ? shared : undefined
      rooms.recordPresence(room, {
        ...report,
        text: joined?.text ?? '',
        caret: joined?.caret ?? '',
      })
      const text = shared && (await getSharedDocument(post, shared.text))
      const [update, offer] = await Promise.all([
        shared && text?.exchange(post, { ...report, shared }),
        chooseSharedDocument(room, post),
      ])
      const others = rooms
        .listOpen(room)
        .flatMap(([window, { account, text: id, caret }]) =>
          window === report.window ? [] : [{ window, account, text: id, caret }],
        )
      return { post: post.forAuthors, others, offer, shared: update }
    },

    async prepareSave(postId, snapshotRef, baseRevisions) {
      const { post } = await enter(postId)
      if (post === undefined) return { writers: [], resolves: [] }
      return (await getSharedDocument(post, snapshotRef.split('.')[0] ?? '')).aboutSave(
        post,
        snapshotRef,
        baseRevisions,
      )
    },

    async recoverLegacyText(postId, account) {
      for (const id of await listDocuments(postId)) {
        const { post } = await enter(postId)
        const unsaved = post && (await (await load(post, id)).readUnsaved())
        if (unsaved?.accounts.has(account) !== true) continue
        const { body, basedOn, stamp } = unsaved
        // The id is stable, so a draft that its author has dismissed does not return.
        const draft = { id: hashId([id, stamp]), fields: { body }, basedOn, replaces: [] }
        await options.drafts.save(postId, account, draft)
      }
    },

    async eraseWriters(isErased) {
      rooms.forgetAccounts(isErased)
      const keys = await keysUnder(options, presence.type, 'together')
      const documentKeys = keys.filter((key) => isHash(idOfKey(key)))
      if (documentKeys.length === 0) return
      const { eraseWritersAt } = await import('./erase-writers.ts')
      for (const key of documentKeys) {
        if (await eraseWritersAt(options, key, isErased)) forget(key.split('/')[1] ?? '')
      }
    },

    async stop() {
      await cleanupTask.stop()
      await rooms.stop()
    },
  }
}
