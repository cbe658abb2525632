/** Implements `Blog.workingCopies`. Yjs is loaded together with the first working copy. */

import {
  copies,
  copyKey,
  copyWriterField,
  getPostIdFromKey,
  isCopyKey,
  isSnapshotKey,
  snapshotKey,
  snapshots,
  type CopyValue,
} from '../../../buckets/collaboration/copies.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { mapPaced, type Pace } from '../../common/jobs/background-pace.ts'
import {
  ErasedPostError,
  ignoreStoreError,
  logStoreError,
  OperationError,
} from '../../common/errors.ts'
import { getHeads } from '../../common/blog/heads.ts'
import { limits } from '../../common/limits.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { foundObject, lookUp } from '../../common/cluster/lookup.ts'
import type { WorkingCopies } from '../blog/blog.ts'
import { openRooms, type RoomOptions } from '../presence/rooms.ts'
import { paginateByIndex } from '../objects/index-pagination.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import { isErased } from '../posts/post-source.ts'
import { withPreviewVersion } from '../posts/post-access.ts'
import type { CopyState, Dependencies } from './copy-state.ts'
import type { Replica } from './replica.ts'

/** Maximum number of working copies held in memory. */
const replicasMax = 64
/** The longest time between two puts during typing. Co-authors on other servers see only what is stored. */
const deferMsMax = { alone: 3_000, together: 1_200 }

type Options = Dependencies &
  RoomOptions &
  Pick<WorkingCopies, 'recoverLegacyText'> & {
    readonly isErasedAccount: (name: string) => Promise<boolean>
  }

interface InternalWorkingCopies extends WorkingCopies {
  /** Removes the names and unsaved input of erased accounts, and the snapshots that contain any. */
  eraseWriters(isErasedAccount: (account: string) => boolean): Promise<void>
  /** Drops expired text, and that of erased accounts, from the deletion logs of working copies that nobody opens. */
  pruneLogs(pace: Pace): Promise<void>
  stop(): Promise<void>
}

const unlessBlank = (post: MergedPost | undefined) => (post?.isBlank === true ? undefined : post)

const isUnseeded = ({ document, post }: CopyState): boolean => (document ?? post) === undefined

function unconfirmed(subject: string): OperationError {
  return new OperationError(
    'BLOG_UNSETTLED',
    `${subject} may be out of date: nodes are down or recovering; try again shortly`,
  )
}

export function openWorkingCopies(options: Options): InternalWorkingCopies {
  const { riak, site, clock, objects, source } = options
  const rooms = openRooms(options)
  const replicas = createLruCache<Replica>(replicasMax)
  options.events.subscribe({
    erased: ({ postId }) => replicas.delete(postId),
    post: null,
    comment: null,
    settings: null,
    many: null,
    crosspost: null,
  })

  /** A failed lookup must not stop anybody's typing. The next check repeats it. */
  async function findErased(accounts: readonly string[]): Promise<readonly string[]> {
    const results = await mapConcurrent(accounts, limits.storeConcurrency, (name) =>
      options.isErasedAccount(name).catch(ignoreStoreError),
    )
    return accounts.filter((_, at) => results[at] === true)
  }

  async function getReplica(postId: string): Promise<Replica> {
    const { Replica } = await import('./replica.ts')
    const replica = replicas.get(postId) ?? new Replica({ ...options, findErased }, postId)
    replicas.set(postId, replica)
    return replica
  }

  const readPost = (postId: string) => source.read(postId, 'merge')

  /** @param needsPost - whether the change must wait if the post is unknown, instead of treating it as new. */
  async function update<T>(
    postId: string,
    change: (state: CopyState, replica: Replica) => T | Promise<T>,
    needsPost: (state: CopyState) => boolean = () => false,
  ): Promise<T> {
    let failure: Error | undefined
    const reading = lookUp(readPost(postId), (error) => (failure = error))
    const [lookup, replica] = await Promise.all([reading, getReplica(postId)])
    const found = foundObject(lookup)
    if (isErased(found)) throw new ErasedPostError(postId)
    return replica.run({
      post: unlessBlank(found?.merged),
      change(state) {
        if (failure !== undefined && needsPost(state)) throw failure
        return change(state, replica)
      },
      respond: (result) => result,
    })
  }

  /** For a change to an existing post. If an outage hides the post, its working copy would otherwise start empty. */
  const updateExisting = (postId: string, change: (state: CopyState) => void): Promise<void> =>
    update(
      postId,
      (state) => {
        if (isUnseeded(state) && !options.cluster.isSettled()) throw unconfirmed('the post')
        change(state)
      },
      isUnseeded,
    )

  const read: WorkingCopies['read'] = async (postId, zone) => {
    const [lookup, replica] = await Promise.all([lookUp(readPost(postId)), getReplica(postId)])
    const found = foundObject(lookup)
    if (isErased(found)) return undefined
    return replica.run({
      post: unlessBlank(found?.merged),
      change: () => undefined,
      respond: (_, { document }) => document && replica.toView(document, zone),
    })
  }

  const readChanged: WorkingCopies['readChanged'] = async (postId, zone, { isStrict } = {}) => {
    const found = await (isStrict
      ? objects.find(copies, copyKey(postId), 'latest', `the working copy of ${postId}`)
      : objects.read(copies, copyKey(postId), 'merge'))
    const copy = found?.value?.isChanged === true ? await read(postId, zone) : undefined
    return copy?.isChanged === true ? copy : undefined
  }

  const summariseLog = async (value: CopyValue) =>
    (await import('./stored-removals.ts')).summariseLog(value, clock.nowMs())

  async function pruneLog(key: string): Promise<void> {
    const value = (await objects.read(copies, key, 'edit'))?.value
    if (value === undefined) return
    const { accounts, hasExpired } = await summariseLog(value)
    const erased = await findErased(accounts)
    if ((!hasExpired && erased.length === 0) || (await source.isErased(value.postId))) return
    await update(value.postId, ({ document }) => {
      document?.eraseFromLog((account) => erased.includes(account))
      document?.rewrite()
    })
  }

  return {
    read,
    readChanged,

    async readConfirmed(postId, zone) {
      const latest = await source.readLatest(postId)
      const merged = unlessBlank(latest.found?.merged)
      if (!latest.isConfirmed || merged === undefined || merged.post.isUnconfirmed === true)
        throw unconfirmed(`post ${postId}`)
      const post = withPreviewVersion(merged.post, merged.value)
      if (post.status !== 'draft') return { post, copy: undefined }
      const replica = await getReplica(postId)
      return replica.run({
        post: merged,
        needsConfirmation: true,
        change({ isConfirmed }) {
          if (!isConfirmed) throw unconfirmed(`the working copy of ${postId}`)
        },
        respond: (_, { document }) => ({
          post,
          copy: document?.content.isChanged === true ? replica.toView(document, zone) : undefined,
        }),
      })
    },

    async open(postId, initial, zone) {
      const [latest, replica] = await Promise.all([
        source.readLatest(postId).catch(ignoreStoreError),
        getReplica(postId),
      ])
      const found = latest?.found
      const heads = 'revision' in initial ? getHeads(initial) : []
      const view = found?.merged?.view
      const saved =
        view?.heads.join() === heads.join()
          ? view
          : {
              heads,
              fields: initial,
              clock: 'savedAt' in initial ? Date.parse(initial.savedAt) : 0,
            }
      const isInitialCurrent = view === undefined || saved === view
      const describe = (state?: CopyState) => {
        const stored = state?.document
        const document = stored ?? replica.seed(saved)
        return {
          copy: replica.toView(document, zone),
          state: document.toState('', zone),
          isStored: stored !== undefined,
          isConfirmed:
            latest?.isConfirmed === true &&
            state?.isConfirmed === true &&
            (stored !== undefined || isInitialCurrent),
        }
      }
      if (isErased(found)) return { ...describe(), isConfirmed: true }
      const opening = replica.run({
        post: unlessBlank(found?.merged),
        change: () => undefined,
        needsConfirmation: true,
        isOpening: true,
        respond: (_, state) => describe(state),
      })
      return (await opening.catch(ignoreStoreError)) ?? describe()
    },

    async sync(postId, request, { account, zone, authorize }) {
      // Typing is stored even while the post is unreachable.
      const room = await rooms.enter(postId).catch(ignoreStoreError)
      if (room?.isErased === true) throw new ErasedPostError(postId)
      const post = unlessBlank(room?.post)
      const replica = await getReplica(postId)
      const listOthers = () =>
        (room === undefined ? [] : rooms.listOpen(room))
          .filter(([window]) => window !== request.window)
          .map(([window, other]) => ({ window, account: other.account, caret: other.caret }))
      return replica.run({
        post,
        ...(request.mayDefer === true && {
          deferMsMax: deferMsMax[listOthers().length === 0 ? 'alone' : 'together'],
        }),
        pace: request.update === '' && request.orphan === undefined ? 'poll' : 'typing',
        change(state) {
          const isNew = state.document === undefined && room?.post === undefined
          authorize(post?.post, isNew ? account : state.owner)
          if (room !== undefined) rooms.recordPresence(room, { ...request, account })
          return state.receive(request, account)
        },
        respond(isReceived, current, isDeferred) {
          const { document } = current
          const since = document?.epoch === request.epoch ? request.vector : ''
          const state = isReceived ? document?.toState(since, zone) : undefined
          return {
            state: state && {
              ...state,
              ...(isDeferred && { isDeferred }),
              ...(current.isLiveFor(request) && { isLive: true as const }),
            },
            others: listOthers(),
            post: post && withPreviewVersion(post.forAuthors, post.value),
            copy: document && replica.toView(document, zone),
          }
        },
      })
    },

    merge: (postId, account, edit) =>
      update(
        postId,
        (state) => state.merge(account, edit),
        () => true,
      ),
    setField: (postId, account, name, change) =>
      updateExisting(postId, (state) => state.setField(account, name, change)),
    restore: (postId, account, changes, snapshot) =>
      updateExisting(postId, (state) => state.restore(account, { ...snapshot, changes })),
    archive: (postId, account, edit) => update(postId, (state) => state.archive(account, edit)),
    discard: (postId, version) => update(postId, (state) => state.discard(version)),
    prepareSave: (postId, account, version, unsynced) =>
      update(postId, (state) => state.prepareSave(account, version, unsynced)),
    inspectSave: (postId, save) =>
      update(postId, async (state, replica) => ({
        ...(await state.prepareSave(save.account, save.version, undefined)),
        ...(await (await import('./saves.ts')).compareSave(options.history, state, save)),
        copy: state.document && replica.toView(state.document, save.values.zone),
      })),
    receiveForm: (postId, account, form, authorize) =>
      update(postId, async (state) => {
        authorize(state.post?.post, state.document === undefined ? account : state.owner)
        return (await import('./forms.ts')).receiveForm(state, account, form)
      }),
    setDate: (postId, account, version, { at, zone }) =>
      update(postId, (state) => state.setFields(account, version, { at, zone })),
    finishSave: (postId, version, revision) =>
      update(postId, (state) => state.finishSave(version, revision)),
    resolveOverlap: (postId, account, id, edit) =>
      update(postId, (state) => state.resolveOverlap(account, id, edit)),
    listJoinedConflicts: (postId) => update(postId, (state) => state.listJoinedConflicts()),
    dismiss: (postId, account, id) =>
      update(postId, (state) => state.snapshots.dismiss(id, account)),
    includes: async (version, earlier) =>
      (await import('./versions.ts')).includesVersion(version, earlier),
    recoverLegacyText: options.recoverLegacyText,

    async readSnapshot(postId, id) {
      const found = await objects.find(snapshots, snapshotKey(postId, id), 'edit', `snapshot ${id}`)
      return found?.value
    },

    async listByWriter(account, page) {
      const { found, next } = await paginateByIndex({
        ...page,
        riak,
        clock,
        index: { type: copies.type, bucket: site, field: copyWriterField },
        prefix: encodeURIComponent(account),
        isSearch: false,
        async read({ key }) {
          if (page.isNew && (await objects.read(copies, key, 'merge'))?.value?.owner !== account)
            return 'nothing'
          const copy = await readChanged(getPostIdFromKey(key), 'UTC')
          const isMatch = copy?.writers.includes(account) && (!page.isNew || copy.owner === account)
          return copy && isMatch ? copy : 'nothing'
        },
      })
      return { copies: found, next }
    },

    async eraseWriters(isErasedAccount) {
      const isAffected = (name: string): boolean => name !== '' && isErasedAccount(name)
      const keys = await keysUnder(options, copies.type, 'together')
      await rooms.eraseAccounts(keys, isErasedAccount)
      for (const key of keys.filter(isCopyKey)) {
        const value = (await objects.read(copies, key, 'edit'))?.value
        if (value === undefined) continue
        const names = [value, ...value.snapshots].flatMap(({ writers }) => writers)
        names.push(...(await summariseLog(value)).accounts)
        if ([value.owner, ...names].some(isAffected) && !(await source.isErased(value.postId)))
          await update(value.postId, (state) => state.eraseWriters(isAffected))
      }
      // A crash can leave a snapshot that no working copy lists.
      for (const key of keys.filter(isSnapshotKey)) {
        const value = (await objects.read(snapshots, key, 'edit'))?.value
        if (value?.writers.some(isAffected)) await removeObjects(options, snapshots.type, [key])
      }
    },

    async pruneLogs(pace) {
      const keys = await pace(() => keysUnder(options, copies.type, 'together'))
      await mapPaced(pace, keys.filter(isCopyKey), (key) =>
        pruneLog(key).catch((error: unknown) =>
          logStoreError(
            options.log,
            'warn',
            'failed to prune a deletion log; the next nightly run will retry',
            error,
            { key },
          ),
        ),
      )
    },

    stop: rooms.stop,
  }
}
