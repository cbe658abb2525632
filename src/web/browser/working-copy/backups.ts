/**
 * Keeps unacknowledged edits in localStorage, with one entry per tab. The next editor or post list uploads them.
 * Uploading is idempotent, so it does not matter whether the tab is still open.
 */

import type {
  DocumentUpdate,
  SyncRequest,
  SyncResponse,
} from '../../../common/collaboration/protocol.ts'
import { postForm, type Fields } from '../admin/post-form.ts'
import { readBasePath } from '../shared/base-path.ts'
import { randomHex } from '../shared/random-hex.ts'

export interface Backup {
  readonly key: string
  readonly postId: string
  readonly json: string
  readonly content: DocumentUpdate[] | LegacyBackup
}

/** A backup of form fields, stored under a `ringpost text` key. It is uploaded as a private draft. */
interface LegacyBackup {
  readonly typed: Fields
  readonly was: string
  readonly held: string
  readonly version?: string
}

/** Blogs under different base paths of one origin share its storage. */
const toOwner = (writer: string): string => writer + readBasePath()

export function backupKey(writer: string, postId: string, windowId: string): string {
  return `ringpost edits ${toOwner(writer)} ${postId} ${windowId}`
}

/** @returns false if storage is full or disabled. */
export function writeBackup(key: string, updates: readonly DocumentUpdate[]): boolean {
  try {
    if (updates.length === 0) localStorage.removeItem(key)
    else localStorage.setItem(key, JSON.stringify(updates))
    return true
  } catch {
    return updates.length === 0
  }
}

export function readBackups(writer: string): Backup[] {
  try {
    return Object.entries<string>(localStorage).flatMap(([key, json]) => {
      const [, owner, postId = ''] = /^ringpost (?:edits|text) (\S+) (\w+) /.exec(key) ?? []
      return owner === toOwner(writer)
        ? { key, postId, json, content: JSON.parse(json) as Backup['content'] }
        : []
    })
  } catch {
    return []
  }
}

/** Leaves the entry in place if its tab has updated it since it was read. */
export function removeBackup({ key, json }: Backup): void {
  if (localStorage.getItem(key) === json) localStorage.removeItem(key)
}

async function upload(writer: string, backup: Backup): Promise<void> {
  const { postId, content } = backup
  if (Array.isArray(content)) {
    for (const update of content) {
      const request: SyncRequest = {
        ...update,
        window: randomHex(16),
        count: 1,
        since: '',
        vector: '',
        caret: '',
        isClosed: true,
        wasOffline: true,
      }
      const fields = { sync: JSON.stringify(request), writer }
      const { state } = await postForm<SyncResponse>(`/admin/posts/${postId}/sync`, fields)
      if (state === undefined) return
    }
  } else {
    const { typed, was, held, version = randomHex(64) } = content
    await postForm(`/admin/posts/${postId}/typing`, { ...typed, was, held, version, writer })
  }
  removeBackup(backup)
}

/**
 * A backup that cannot be uploaded stays for the next page load.
 * @returns whether any was uploaded.
 */
export async function uploadBackups(writer: string, backups: readonly Backup[]): Promise<boolean> {
  const results = await Promise.allSettled(backups.map((backup) => upload(writer, backup)))
  return results.some(({ status }) => status === 'fulfilled')
}
