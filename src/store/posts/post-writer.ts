/**
 * Reads, changes and puts posts; writes to one post run one after another on this server.
 *
 * Not here: how a save is merged (`post-save.ts`), what is derived from a post (`deriver.ts`).
 */

import { ErasedPostError, ignoreStoreError, ignoreUnsettled } from '../../kernel/errors.ts'
import type { OwnWriteListener } from '../objects/core.ts'
import type { ErasedPosts } from './erased-posts.ts'
import { isErased, type PostSource, type MergedPost } from './post-source.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import {
  addRevision,
  droppedHeads,
  knows,
  mergePosts,
  newPost,
  posts as postBucket,
  postClock,
} from '../../../buckets/posts/bucket.ts'
import { graphOf, reach } from '../../../buckets/posts/graph.ts'
import { isReference, makeRevision } from '../../../buckets/posts/schema.ts'
import type { Head, Revision, PostValue } from '../../../buckets/posts/schema.ts'
import type { View } from '../../../buckets/posts/view.ts'
import { ownNames } from '../../kernel/own-names.ts'
import type { Clock } from '../../kernel/ports.ts'
import { isHash } from '../../kernel/ids.ts'
import type { MergeOutcome, NoteSteps, WriteTuning } from '../blog/blog.ts'
import type { KeyedQueue } from '../../kernel/async.ts'
import { unsettled } from '../objects/cluster-state.ts'
import { isIndexed, isSame, type MergedObject } from '../objects/merged-object.ts'
import type { History } from './history.ts'
import type { SavePlan } from './post-save.ts'

export interface Written {
  readonly merged: MergedPost
  readonly merge: MergeOutcome
  readonly changed: boolean
  /** The post did not exist before. */
  readonly isFresh: boolean
}

/** An erased post that was met again. */
export interface ErasedAgain {
  readonly isErased: true
  /** Something of it had to be removed again. */
  readonly isWritten: boolean
}

export interface UpdateOptions {
  readonly tuning?: WriteTuning | undefined
  /** Revisions that the author has seen: where the post is not found, it is made again of them. */
  readonly knownRevisions?: readonly string[]
}

export class PostWriter {
  readonly #source: PostSource
  readonly #history: History
  readonly #queue: KeyedQueue
  readonly #clock: Clock
  readonly #erased: ErasedPosts
  readonly #tellOwnWrite: OwnWriteListener

  constructor(options: {
    source: PostSource
    history: History
    queue: KeyedQueue
    clock: Clock
    erased: ErasedPosts
    tellOwnWrite: OwnWriteListener
  }) {
    this.#tellOwnWrite = options.tellOwnWrite
    this.#erased = options.erased
    this.#source = options.source
    this.#history = options.history
    this.#queue = options.queue
    this.#clock = options.clock
  }

  /**
   * @param plan - called with the stored post; nobody else on this server writes it meanwhile.
   * @returns undefined where neither the post nor any of `knownRevisions` was found.
   */
  update(
    id: string,
    plan: (current: MergedPost, nowMs: number) => Promise<SavePlan>,
    options: UpdateOptions = {},
  ): Promise<Written | undefined> {
    return this.#queue.run(`posts/${id}`, async () => {
      // A post whose heads are all unreadable references is treated as not found.
      const read = await this.#source.read(id, 'edit').catch(ignoreUnsettled)
      if (isErased(read)) throw new ErasedPostError(id)
      const current = read?.merged ?? (await this.#rebuild(id, options.knownRevisions ?? []))
      if (current === undefined) return undefined
      const planned = await plan(current, this.#clock.nowMs())
      if (planned.kind === 'nothing') return unchanged(current)
      return this.#put(id, planned, read?.found, options.tuning)
    })
  }

  /**
   * @param options.isNewId - the id was just drawn: nothing is read first.
   * @param options.judge - called where the post exists already; throws unless this is a repeated create.
   */
  create(
    id: string,
    first: (nowMs: number) => Revision,
    options: {
      readonly isNewId: boolean
      readonly judge: (current: MergedPost, first: Revision) => Promise<void>
      readonly beforeNew?: (() => Promise<void>) | undefined
      /** Its text is stored in the post alone, until another save replaces it: few posts of an import ever change. */
      readonly isOneOfMany?: boolean | undefined
      readonly tuning?: WriteTuning | undefined
    },
  ): Promise<Written> {
    return this.#queue.run(`posts/${id}`, async () => {
      const revision = first(this.#clock.nowMs())
      // This read only looks for an earlier try. If it misses the post, the put is merged with it.
      const read = options.isNewId ? undefined : await this.#source.read(id, 'expectAbsent')
      if (isErased(read)) throw new ErasedPostError(id)
      if (read?.merged !== undefined) {
        await options.judge(read.merged, revision)
        return unchanged(read.merged)
      }
      await options.beforeNew?.()
      const next = this.#source.begin(id, revision)
      const fresh = options.isOneOfMany === true ? [] : [revision]
      const planned = { kind: 'put', next, fresh, merge: 'none' } as const
      const written = await this.#put(id, planned, read?.found, options.tuning)
      return { ...written, isFresh: true }
    })
  }

  /** Merges a post from an export into the stored one, as a sibling. @throws ErasedPostError */
  bring(brought: PostValue, note?: NoteSteps): Promise<Written> {
    const { id } = brought
    return this.#queue.run(`posts/${id}`, async () => {
      const read = await this.#source.read(id, 'edit')
      if (isErased(read)) throw new ErasedPostError(id)
      const known = read?.found.value
      const united = known === undefined ? brought : mergePosts(known, brought)
      const earlier = headsBeforeUndone(known, brought)
      const again = earlier && (await this.#revisionAgain(united, earlier, brought))
      const value = again === undefined ? united : addRevision(united, again)
      const next = this.#source.complete(await this.#source.merged(value))
      const { found } = read ?? {}
      const isWhole = found?.isUniform === true && found.unreadable.length === 0
      if (known !== undefined && isWhole && isSame(postBucket, known, next.value)) {
        return unchanged(next)
      }
      // Heads that the stored post has replaced may not be among this store's revisions yet.
      await this.#history.acknowledgeAll(id, droppedHeads([brought], next.value))
      const [before, after] = [headIds(known), headIds(next.value)]
      if (before.join() !== after.join()) {
        await note?.([{ kind: 'post', id, before: earlier ?? before, after }])
      }
      const planned = { kind: 'put', next, fresh: again ? [again] : [], merge: 'none' } as const
      const written = await this.#put(id, planned, found, undefined)
      return { ...written, isFresh: known === undefined || earlier?.length === 0 }
    })
  }

  /** What the export would have made of the post, had no import been taken back: the merge alone cannot undo that. */
  async #revisionAgain(
    united: PostValue,
    earlier: readonly string[],
    brought: PostValue,
  ): Promise<Revision> {
    const heads = [...new Set([...earlier, ...headIds(brought)])]
    const { fields, conflicts } = await this.viewAt(united, heads, brought.heads)
    const savedAtMs = this.#clock.nowMs()
    const clocks = united.heads.map(({ clock }) => clock)
    const times = { savedAtMs, clock: nextClock(savedAtMs, clocks) }
    const parents = headIds(united)
    return makeRevision({ parents, fields, conflicts, author: ownNames.importer, ...times })
  }

  /** The post as it is with these heads. @param atHand - need not be stored. @throws OperationError `BLOG_UNSETTLED` */
  async viewAt(
    value: PostValue,
    ids: readonly string[],
    atHand: readonly Head[] = [],
  ): Promise<View> {
    const read = await Promise.all(
      ids.map(
        async (id) => atHand.find((head) => head.id === id) ?? this.#history.snapshot(value, id),
      ),
    )
    const heads = read.filter((head) => head !== undefined)
    const view = heads.length < ids.length ? undefined : await this.#history.viewAt(value, heads)
    if (view === undefined || view.isPending) throw unsettled(`a revision of post ${value.id}`)
    return view
  }

  /** Merges siblings, adds missing slugs and places, puts what changed. @returns undefined where there is no post. */
  settle(id: string): Promise<Written | ErasedAgain | undefined> {
    return this.#queue.run(`posts/${id}`, async () => {
      const read = await this.#source.read(id, 'edit')
      if (read !== undefined && isErased(read)) {
        return { isErased: true, isWritten: await this.#erased.settle(id, read.found) }
      }
      if (read?.merged === undefined) return undefined
      const { found, merged } = read
      const isWhole =
        found.isUniform && found.unreadable.length === 0 && isIndexed(postBucket, found)
      if (isWhole && headIds(merged.value).join() === headIds(found.value).join()) {
        if (merged.view.isPending || this.#source.isComplete(merged)) return unchanged(merged)
      }
      const next = this.#source.complete(merged)
      return this.#put(id, { kind: 'put', next, fresh: [], merge: 'none' }, found, undefined)
    })
  }

  async #put(
    id: string,
    planned: Extract<SavePlan, { kind: 'put' }>,
    found: MergedObject<PostValue> | undefined,
    tuning: WriteTuning | undefined,
  ): Promise<Written> {
    const { next, fresh } = planned
    const { merged, hasMetRival } = await this.#source.put(id, next.value, found, { fresh, tuning })
    // It was erased at this very moment: what this save stored beside the post must go, too.
    if (merged.value.erased !== undefined) {
      await this.#erased.clean(id)
      throw new ErasedPostError(id)
    }
    if (found?.value === undefined) this.#tellOwnWrite(`posts/${id}`, postClock(merged.value))
    const merge = hasMetRival ? afterRival(planned, merged) : planned.merge
    return { merged, merge, changed: true, isFresh: false }
  }

  /** Makes a post that is not found again, from revisions that are. */
  async #rebuild(id: string, revisions: readonly string[]): Promise<MergedPost | undefined> {
    const read = await Promise.all(
      revisions
        .filter(isHash)
        .map((revision) => this.#history.revision(id, revision).catch(ignoreStoreError)),
    )
    const [value] = read
      .flatMap((revision) => (revision === undefined ? [] : [newPost(id, revision)]))
      .reduce<PostValue[]>((merged, each) => [merged[0] ? mergePosts(merged[0], each) : each], [])
    return value === undefined ? undefined : this.#source.merged(value)
  }
}

const headIds = (value: PostValue | undefined): readonly string[] =>
  value?.heads.map(({ id }) => id) ?? []

/** @returns the heads from before an import, if taking it back was the last save, and `brought` has more than they. */
export function headsBeforeUndone(
  known: PostValue | undefined,
  brought: PostValue,
): readonly string[] | undefined {
  const [head, other] = known?.heads ?? []
  if (known === undefined || head === undefined || other !== undefined) return undefined
  if (isReference(head) || head.returnsTo === undefined) return undefined
  if (knows(brought, head.id) !== undefined) return undefined
  const had = reach(graphOf(known, new Map()), head.returnsTo)
  return brought.heads.every(({ id }) => had.has(id)) ? undefined : head.returnsTo
}

function unchanged(merged: MergedPost): Written {
  return { merged, merge: 'none', changed: false, isFresh: false }
}

/** The outcome where somebody else saved at the same moment, and both saves were merged. */
function afterRival(planned: Extract<SavePlan, { kind: 'put' }>, merged: MergedPost): MergeOutcome {
  if (merged.view.isPending) return 'pending'
  if (planned.merge === 'conflict') return 'conflict'
  const known = new Set(planned.next.view.conflicts.map(({ id }) => id))
  return merged.view.conflicts.every(({ id }) => known.has(id)) ? 'clean' : 'conflict'
}
