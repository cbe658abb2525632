/**
 * Erases posts, comments and people for good, and writes down that it was done: when, by whom, what kind and how
 * much, never what.
 *
 * Posts and comments leave a mark under their id that wins every merge (`erasedPost`). Everything
 * else is deleted in Riak. `docs/erasing.md` lists every place.
 */

import { accountId } from '../../../buckets/authors/bucket.ts'
import {
  erasures as erasureBucket,
  erasuresPrefix,
  type ErasureValue,
} from '../../../buckets/sites/bucket.ts'
import { readers } from '../../../buckets/sites/reader.ts'
import type { Pace } from '../../kernel/background-pace.ts'
import { eachBounded, waitAtMost, type Listeners } from '../../kernel/async.ts'
import { limits } from '../../kernel/limits.ts'
import { oneLine } from '../../kernel/text.ts'
import { freshId, isId } from '../../kernel/ids.ts'
import type {
  ErasureCounts,
  ErasurePreview,
  ErasureRecord,
  Erasures,
  ErasureTarget,
  RunningErasure,
} from '../blog/erasure-verbs.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'
import type { PostSource } from '../posts/post-source.ts'
import { removeReturnedFiles } from './own-files.ts'
import {
  accountsWhere,
  eraseAccount,
  eraseTokens,
  findPerson,
  type PersonOptions,
} from './person.ts'
import {
  eraseAgain,
  eraseComments,
  erasePosts,
  tracesOf,
  type PostEraserOptions,
} from './post-eraser.ts'
import { postOfKey } from '../objects/keys.ts'

/** Hashes of deleted files that the record of an erasure keeps: 670 kB. */
const erasedFiles = 10_000

export interface ErasuresOptions extends PostEraserOptions, PersonOptions {
  readonly source: PostSource
  readonly commentSource: CommentSource
  readonly listeners: Listeners<[postId: string]>
}

export interface KeptErasures extends Erasures {
  /** As `again`, with pauses. */
  keep(pace: Pace): Promise<number>
}

const none: ErasureCounts = {
  posts: 0,
  revisions: 0,
  drafts: 0,
  comments: 0,
  files: 0,
  accounts: 0,
}
const titleCharsMax = 80
/** Whoever asks is answered by then, and sees how far it is. */
const answerMsMax = 3_000

export function openErasures(options: ErasuresOptions): KeptErasures {
  const records = async (): Promise<readonly ErasureValue[]> => {
    const keys = await keysUnder(options, erasureBucket.type, erasuresPrefix)
    const read = await eachBounded(keys, limits.storeConcurrency, async (key) => {
      return (await options.objects.read(erasureBucket, key, 'edit'))?.value
    })
    return read.filter((value) => value !== undefined).sort((a, b) => b.atMs - a.atMs)
  }

  const again = async (pace?: Pace): Promise<number> => {
    const erased = await records()
    const accounts = new Set(erased.flatMap((record) => record.accounts))
    let written = 0
    if (accounts.size > 0) {
      const returned = await accountsWhere(options, (each) => accounts.has(accountId(each)))
      for (const { name } of returned) await eraseAccount(options, name, '')
      written += returned.length
      written += await eraseTokens(options, ({ account = '' }) => accounts.has(account))
    }
    // The newest record is first, and is to count.
    const files = erased.toReversed().flatMap(({ atMs, files: hashes = [] }) => {
      return hashes.map((hash) => [hash, atMs] as const)
    })
    written += await removeReturnedFiles(options, new Map(files), pace)
    return written + (await eraseAgain(options, pace))
  }

  const running = new Map<string, RunningErasure>()
  const start = async (
    target: ErasureTarget,
    by: string,
    progress?: (commentsErased: number) => void,
  ) => {
    const preview = await look(options, target)
    if (preview === undefined) return undefined
    const { clock, random, objects } = options
    const id = freshId(clock, random)
    const { kind } = target
    const record = showRecord({ id, atMs: clock.nowMs(), by, kind, counts: { ...preview.counts } })
    // Comments are erased side by side: some go after another one has failed.
    const note = (
      commentsErased: number,
      hasFailed = running.get(id)?.hasFailed ?? false,
    ): void => {
      running.set(id, { ...record, commentsErased, hasFailed })
    }
    const run = async (): Promise<ErasureRecord> => {
      let gone = 0
      try {
        const done = await erase(options, target, preview, by, () => {
          note(++gone)
          progress?.(gone)
        })
        // Only a look everywhere finds what was deleted beside the mark.
        if (preview.isRepeated) await eraseAgain(options)
        const files = done.files?.slice(0, erasedFiles)
        const value: ErasureValue = { schema: 1, id, atMs: clock.nowMs(), by, kind, ...done, files }
        await objects.put(erasureBucket, `${erasuresPrefix}/${id}`, value, undefined)
        running.delete(id)
        return showRecord(value)
      } catch (error) {
        note(gone, true)
        throw error
      }
    }
    for (const [old, { hasFailed }] of running) if (hasFailed) running.delete(old)
    note(0)
    return { record, ended: run() }
  }

  return {
    look: (target) => look(options, target),
    erase: async (target, by, progress) => (await start(target, by, progress))?.ended,

    async begin(target, by) {
      const started = await start(target, by)
      if (started === undefined) return undefined
      const { record, ended } = started
      const failures: unknown[] = []
      const waited = await waitAtMost(options.clock, answerMsMax, ended, (error) => {
        failures.push(error)
        options.log.write('error', 'an erasure ended early: erase it again', { error })
      })
      if (waited.kind === 'done') return { record: waited.value, isDone: true }
      if (failures.length === 0) return { record, isDone: false }
      running.delete(record.id)
      throw failures[0]
    },

    running: () => [...running.values()],

    again: () => again(),
    keep: again,
    list: async () => (await records()).map(showRecord),
    onErased: options.listeners.add,
  }
}

async function look(
  options: ErasuresOptions,
  target: ErasureTarget,
): Promise<ErasurePreview | undefined> {
  const { source, commentSource } = options
  const { kind, id } = target
  const found = { ...target, accounts: [], postsLeft: 0, isRepeated: false }
  if (kind === 'person') return lookAtPerson(options, target)
  if (!isId(id)) return undefined
  if (kind === 'comment') {
    const value = await commentSource.readNamed(id)
    if (value === undefined) return undefined
    const isRepeated = value.erased !== undefined
    const title = isRepeated ? '' : shortened(`${value.text.author}: ${value.text.body}`)
    return { ...found, title, counts: { ...none, comments: isRepeated ? 0 : 1 }, isRepeated }
  }
  const read = await source.read(id, 'edit')
  const { counts } = await tracesOf(options, [id])
  const isRepeated = read?.found.value?.erased !== undefined
  if (read === undefined && counts.drafts + counts.comments + counts.revisions === 0) {
    await options.cluster.assertAbsent(`post ${id}`)
    return undefined
  }
  const title = shortened(read?.merged?.view.fields.title ?? '')
  return { ...found, title, counts: { ...counts, accounts: 0 }, isRepeated }
}

async function lookAtPerson(
  options: ErasuresOptions,
  target: ErasureTarget,
): Promise<ErasurePreview | undefined> {
  const person = await findPerson(options, target.id)
  const { accounts, comments, choices, subscriptions, drafts, posts } = person
  if (accounts.length + comments.length + choices.length + subscriptions.length === 0)
    return undefined
  const isWhole = target.withPosts === true
  const traces = isWhole ? await tracesOf(options, posts) : undefined
  const others = comments.filter((key) => traces?.comments.includes(key) !== true)
  const draftsElsewhere = drafts.filter((key) => !isWhole || !posts.includes(postOfKey(key)))
  return {
    ...target,
    title: shortened(target.id.trim()),
    accounts: accounts.map(({ name }) => name),
    counts: {
      ...(traces?.counts ?? none),
      comments: others.length + (traces?.comments.length ?? 0),
      drafts: draftsElsewhere.length + (traces?.counts.drafts ?? 0),
      accounts: accounts.length,
      ...(subscriptions.length === 0 ? {} : { subscriptions: subscriptions.length }),
    },
    postsLeft: isWhole ? 0 : posts.length,
    isRepeated: false,
  }
}

type ErasureTally = Pick<ErasureValue, 'accounts' | 'files'> & {
  readonly counts: ErasureCounts & Record<string, number>
}

async function erase(
  options: ErasuresOptions,
  target: ErasureTarget,
  preview: ErasurePreview,
  by: string,
  onComment: () => void,
): Promise<ErasureTally> {
  const { kind, id } = target
  const done = { counts: { ...preview.counts }, accounts: [] }
  if (kind === 'post') return { ...done, files: await erasePosts(options, [id], onComment) }
  if (kind === 'comment') {
    const key = await options.commentSource.keyOf(id)
    if (key !== undefined) await eraseAll(options, [key], onComment)
    return done
  }
  const person = await findPerson(options, id)
  const files = target.withPosts === true ? await erasePosts(options, person.posts, onComment) : []
  await eraseAll(options, person.comments, onComment)
  await removeObjects(options, readers.type, [...person.choices, ...person.subscriptions])
  for (const { name } of person.accounts) await eraseAccount(options, name, by)
  return { ...done, files, accounts: person.accounts.map(accountId).filter((each) => each !== '') }
}

async function eraseAll(
  options: ErasuresOptions,
  comments: readonly string[],
  onComment: () => void,
): Promise<void> {
  await eraseComments(options, comments, onComment)
  const posts = new Set(comments.map(postOfKey))
  for (const postId of posts) options.listeners.tell(postId)
}

function showRecord({
  id,
  atMs,
  by,
  kind,
  counts,
}: Pick<ErasureValue, 'id' | 'atMs' | 'by' | 'kind' | 'counts'>): ErasureRecord {
  return { id, at: new Date(atMs).toISOString(), by, kind, counts: { ...none, ...counts } }
}

function shortened(text: string): string {
  const line = oneLine(text)
  return line.length <= titleCharsMax ? line : `${line.slice(0, titleCharsMax - 1)}…`
}
