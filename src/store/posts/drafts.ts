/**
 * Autosaves: one object per post and author, merged like posts.
 *
 *     save       adds a version and removes the window's earlier ones
 *     settle     removes versions that were saved or discarded
 *     archive    moves versions to the autosave history
 *
 * Invariant: only versions listed in the request are removed. A version that arrives after its removal stays removed.
 */

import { ErasedPostError, ignoreStoreError, collectUnread } from '../../common/errors.ts'
import { isErased, type PostSource } from './post-source.ts'
import {
  autosave,
  drafts as draftBucket,
  archivedAutosaves,
  archiveVersions,
  retireVersions,
  activeAutosaves,
  writerField,
  authorIndexPrefix,
  type DraftValue,
  type DraftVersion as StoredVersion,
  type SaveTime,
} from '../../../buckets/drafts/bucket.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { defaultFields, type EditableFields } from '../../../buckets/posts/fields/post-fields.ts'
import { withoutMetadata } from '../../../buckets/posts/schema.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { Issues } from '../../common/validation/input-issues.ts'
import { limits } from '../../common/limits.ts'
import { isHash, isId } from '../../common/encoding/ids.ts'
import type {
  DraftSave,
  DraftVersion,
  DraftView,
  Drafts,
  ReadTuning,
  WriteTuning,
} from '../blog/blog.ts'
import { checkAutosave } from '../blog/input/post-input.ts'
import type { StoreCore } from '../objects/core.ts'
import { paginateByIndex } from '../objects/index-pagination.ts'
import { isAlreadyStored } from '../objects/merged-object.ts'
import { hasWriteQuorum } from '../objects/quorums.ts'
import { postOfKey } from '../objects/keys.ts'

/** Maximum number of earlier, unacknowledged autosaves that a request may name. */
const versionsNamedMax = 100
/** Maximum number of concurrent authors listed for a post. */
const draftAuthorsMax = 100

export function openDrafts(options: StoreCore & { readonly source: PostSource }): Drafts {
  const { riak, site, clock, objects, queue } = options
  const at = { type: draftBucket.type, bucket: site }

  /** After a false "not found", the new value becomes a sibling and is merged later. */
  const write = (
    postId: string,
    author: string,
    transform: (before: DraftValue | undefined, now: SaveTime) => DraftValue,
    tuning?: WriteTuning,
  ): Promise<DraftValue> => {
    const key = `${postId}/${author}`
    return queue.run(`drafts/${key}`, async () => {
      const found = await objects.read(draftBucket, key, 'edit')
      const savedAtMs = clock.nowMs()
      const clocks = found?.value?.heads.map((head) => head.clock) ?? []
      const next = transform(found?.value, { savedAtMs, clock: nextClock(savedAtMs, clocks) })
      if (found && isAlreadyStored(draftBucket, next, found) && !hasWriteQuorum(tuning)) return next
      return (await objects.putUnion(draftBucket, key, next, found, tuning)).value
    })
  }

  const readValue = async (key: string, tuning?: ReadTuning): Promise<DraftValue | undefined> => {
    const found = await objects.find(draftBucket, key, 'edit', `draft ${key}`, tuning)
    return found?.value
  }
  const read = async (key: string, tuning?: ReadTuning): Promise<DraftView | undefined> => {
    const value = await readValue(key, tuning)
    return value && toDraftView(value)
  }

  return {
    async save(postId, author, save, tuning) {
      const checked = checkDraftSave(postId, save)
      // Store the autosave even if the post cannot be read.
      const post = await options.source.read(postId, 'page').catch(ignoreStoreError)
      if (isErased(post)) throw new ErasedPostError(postId)
      const fields = { ...withoutMetadata(post?.merged?.view.fields ?? defaultFields), ...checked }
      const { id, basedOn, replaces } = save
      const owner = { postId, author }
      const value = await write(
        postId,
        author,
        (before, now) => autosave(owner, before, { id, fields, basedOn, replaces, ...now }),
        tuning,
      )
      return toDraftView(value) ?? { ...owner, versions: [] }
    },

    read: (postId, author, tuning) => read(`${postId}/${author}`, tuning),

    async listByAuthor(author, { limit, cursor }, unread) {
      const { found, next } = await paginateByIndex({
        riak,
        clock,
        index: { ...at, field: writerField },
        prefix: authorIndexPrefix(author),
        limit,
        cursor,
        isSearch: false,
        read: async ({ key }) =>
          (await read(key).catch(collectUnread(unread, postOfKey(key)))) ?? 'nothing',
      })
      return { drafts: found, next }
    },

    async settle(postId, author, versions, tuning) {
      checkVersions(versions)
      if (versions.length === 0 && !(hasWriteQuorum(tuning) && isId(postId))) return
      await write(
        postId,
        author,
        (before, now) => retireVersions({ postId, author }, before, { versions, ...now }),
        tuning,
      )
    },

    async archive(postId, author, versions) {
      checkVersions(versions)
      if (versions.length === 0) return
      await write(postId, author, (before, now) =>
        archiveVersions({ postId, author }, before, { versions, ...now }),
      )
    },

    async older(postId, author) {
      const value = await readValue(`${postId}/${author}`)
      return value === undefined ? [] : archivedAutosaves(value).map(toDraftVersion)
    },

    async others(postId, author) {
      const { entries } = await riak.queryIndex({
        ...at,
        field: '$key',
        from: `${postId}/`,
        to: `${postId}0`,
        maxResults: draftAuthorsMax,
      })
      const keys = new Set(entries.map(({ key }) => key))
      keys.delete(`${postId}/${author}`)
      const drafts = await mapConcurrent([...keys], limits.storeConcurrency, (key) => read(key))
      return drafts
        .flatMap((draft) => {
          const [newest] = draft?.versions ?? []
          return draft && newest ? [{ author: draft.author, savedAt: newest.savedAt }] : []
        })
        .sort((a, b) => (a.savedAt < b.savedAt ? 1 : -1))
    },
  }
}

function toDraftVersion({ id, fields, basedOn, savedAtMs }: StoredVersion): DraftVersion {
  return {
    id,
    fields,
    basedOn,
    savedAt: new Date(savedAtMs).toISOString(),
  }
}

function toDraftView(value: DraftValue): DraftView | undefined {
  const versions = activeAutosaves(value).map(toDraftVersion)
  const { postId, author } = value
  return versions.length === 0 ? undefined : { postId, author, versions }
}

/**
 * @returns the fields that were sent.
 * @throws InvalidInputError
 */
function checkDraftSave(postId: string, save: DraftSave): Partial<EditableFields> {
  const { id, fields, basedOn, replaces } = save
  const issues = new Issues()
  if (!isId(postId)) issues.add('postId', 'not a ULID')
  if (id !== undefined) checkHashes(issues, 'id', [id])
  checkHashes(issues, 'basedOn', basedOn)
  checkHashes(issues, 'replaces', replaces)
  const checked = checkAutosave(issues, fields)
  issues.throwIfAny()
  return checked
}

/** @throws InvalidInputError */
function checkVersions(versions: readonly string[]): void {
  const issues = new Issues()
  checkHashes(issues, 'versions', versions)
  issues.throwIfAny()
}

function checkHashes(issues: Issues, field: string, ids: readonly string[]): void {
  if (ids.length > versionsNamedMax) issues.add(field, `at most ${versionsNamedMax}`)
  if (!ids.every(isHash)) issues.add(field, 'ids must be 64 hexadecimal digits')
}
