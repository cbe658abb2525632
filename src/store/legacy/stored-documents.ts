/** Recovers, erases and cleans up stored shared documents. See the README in this folder. */

import { hashId } from '../../../buckets/canonical-json.ts'
import { presence, collaborationPrefix } from '../../../buckets/collaboration/presence.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { isHash } from '../../common/encoding/ids.ts'
import type { Job } from '../../common/jobs/job-runner.ts'
import type { Blog, WorkingCopies } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import { idOfKey } from '../objects/keys.ts'
import { keysUnder } from '../objects/remove.ts'
import type { History } from '../posts/history.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import { openRooms, type Room, type RoomOptions } from '../presence/rooms.ts'
import type { SharedDocument } from './shared-document.ts'

/** A saved shared document is dropped after being idle for this long. */
export const sharedDocumentIdleMs = 600_000

interface Options extends RoomOptions {
  readonly history: History
  readonly drafts: Blog['drafts']
}

interface StoredDocuments extends Pick<Job, 'stop'>, Pick<WorkingCopies, 'recoverLegacyText'> {
  /** Removes the names and unsaved input of erased accounts from all posts. */
  eraseWriters(isErased: (account: string) => boolean): Promise<void>
}

export function openStoredDocuments(options: Options): StoredDocuments {
  const { clock, history, log } = options
  const rooms = openRooms(options)

  function enter(postId: string): Promise<Room> {
    cleanupTask.start()
    return rooms.enter(postId)
  }

  async function listDocuments(postId: string): Promise<readonly string[]> {
    const keys = await keysUnder(options, presence.type, collaborationPrefix(postId))
    return keys.map(idOfKey).filter(isHash)
  }

  async function load(post: MergedPost, id: string): Promise<SharedDocument> {
    const first = await history.find(post.value, id).catch(ignoreStoreError)
    if (first === undefined) throw unsettled(`revision ${id}`)
    const { SharedDocument } = await import('./shared-document.ts')
    return new SharedDocument(options, post, first)
  }

  /** @returns false if the post is still open on another server. */
  async function cleanUp(room: Room): Promise<boolean> {
    await rooms.poll(room)
    const { post, postId } = room
    if (post === undefined) return true
    if (rooms.listOpen(room).length > 0) return false
    for (const id of await listDocuments(postId)) await (await load(post, id)).drop()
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
        if (isDone !== false && isIdle(room)) rooms.delete(room.postId)
      }
    },
  })

  return {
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
        if (await eraseWritersAt(options, key, isErased)) rooms.delete(key.split('/')[1] ?? '')
      }
    },

    async stop() {
      await cleanupTask.stop()
      await rooms.stop()
    },
  }
}
