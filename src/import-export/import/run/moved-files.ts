/**
 * Finds the posts of files that were renamed, or are imported from another level of their folder.
 *
 * A path has a sequence of slots, one for each post that was imported under it. A slot's id is normally its post's id.
 * For a moved file, the import log records which post is in the slot.
 *
 *     hello.md   slot 0 ───────────────▶ post
 *     ferry.md   slot 0 ──── record ───▶
 *
 * Invariant: a post belongs to at most one file of an import.
 */

import { dirname, join, relative, sep } from 'node:path'

import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { systemActors } from '../../../common/blog/reserved-names.ts'
import { mapConcurrent, toBatches } from '../../../common/concurrency/async.ts'
import { derivedId } from '../../../common/encoding/ids.ts'
import { ignoreStoreError, OperationError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import { hasFullCoverage } from '../../../store/blog/actions/data-loss.ts'
import type { Blog, FileRecord, LoggedImport } from '../../../store/blog/blog.ts'
import { idFromPath } from '../source/path-id.ts'
import type { PlannedFile, SourcePost } from '../source/import-source.ts'
import { findRuns, lastImported, readHistory } from './imported-revisions.ts'
import { isItemError } from './item-errors.ts'
import {
  isFromPath,
  isReplacement,
  matchScore,
  type Candidate,
  type SourceIdentity,
} from './post-identity.ts'
import {
  describeContent,
  isSameContent,
  normalise,
  pairByContent,
  type Content,
} from './same-content.ts'

interface FileState extends PlannedFile {
  /** The id of its first slot. */
  readonly key: string
  /** The posts in its slots, the most likely one first. */
  posts: readonly string[]
  /** The number of its first unused slot. */
  free: number
  /** The records of the posts that it had under another path, by post id. */
  readonly moves: Map<string, FileRecord>
}

const slotId = (key: string, number: number): string =>
  number === 0 ? key : derivedId('import', 'namesake', key, String(number))

const sourceId = (path: string | undefined): string =>
  path === undefined ? '' : derivedId('import', 'source', path)

const dateFact = (date: string | null): string => `guessed date ${date ?? ''}`
const idFact = (id: string): string => `stated id ${id}`
const factId = (postId: string, fact: string): string => derivedId('import', 'fact', postId, fact)

/** Bounds the bodies in memory. */
const scanBatchSize = 256

export class MovedFiles {
  readonly #blog: Blog
  readonly #source: SourceIdentity
  readonly #withRetry: <T>(operation: () => Promise<T>) => Promise<T>
  #files = new Map<string, FileState>()
  #records: ReadonlyMap<string, FileRecord> = new Map()
  #unsaved: Omit<FileRecord, 'atMs'>[] = []
  #stored = new Set<string>()
  #runs: readonly LoggedImport[] = []
  #hosts: ReadonlySet<string> = new Set()
  /** An outage may have hidden the post of a moved file. */
  isIncomplete = false

  constructor(
    blog: Blog,
    source: SourceIdentity,
    withRetry: <T>(operation: () => Promise<T>) => Promise<T>,
  ) {
    this.#blog = blog
    this.#source = source
    this.#withRetry = withRetry
  }

  /** The id of a path's or source id's nth post. The sequence continues with unused ids. */
  idAt(key: string, number: number): string {
    const { posts = [], free = 0 } = this.#files.get(key) ?? {}
    return posts[number] ?? slotId(key, free + number - posts.length)
  }

  /** Whether an import from this source found that the post had moved to the path. */
  isOwn(key: string, id: string): boolean {
    const { path } = this.#source
    return path !== undefined && this.#files.get(key)?.moves.get(id)?.source === sourceId(path)
  }

  /** Records what a post does not store: that its date is a guess, and the ids in its front matter. */
  noteFacts(postId: string, { dateSource, statedIds = [] }: SourcePost, date: string | null): void {
    const facts = [...(dateSource === 'mtime' ? [dateFact(date)] : []), ...statedIds.map(idFact)]
    for (const id of facts.map((fact) => factId(postId, fact)))
      if (!this.#records.has(id)) this.#unsaved.push({ id, postId, source: '' })
  }

  readFacts(
    postId: string,
    { statedIds = [] }: SourcePost,
    date: string | null,
  ): Pick<Candidate, 'isDateGuessed' | 'hasStatedId'> {
    const has = (fact: string): boolean => this.#records.has(factId(postId, fact))
    return { isDateGuessed: has(dateFact(date)), hasStatedId: statedIds.map(idFact).some(has) }
  }

  async save(): Promise<void> {
    await this.#blog.importLog.addFileRecords(this.#unsaved)
    this.#unsaved = []
  }

  /** See `TargetBlog.findMoved`. */
  async find(
    files: readonly PlannedFile[],
    hosts: ReadonlySet<string>,
  ): Promise<ReadonlyMap<string, string>> {
    this.#hosts = hosts
    const slugs = await this.#withRetry(() => this.#find(files)).catch(ignoreStoreError)
    this.isIncomplete ||= slugs === undefined
    return slugs ?? new Map()
  }

  async #find(planned: readonly PlannedFile[]): Promise<ReadonlyMap<string, string>> {
    const { importLog, postScan } = this.#blog
    this.#unsaved = []
    this.#runs = await importLog.history()
    const wasCovered = this.#runs.length === 0 || (await this.#isCovered())
    // The first import needs no index, so it also works while that is unavailable.
    if (this.#runs.length === 0 && !(await hasFullCoverage(this.#blog))) return new Map()
    for await (const page of postScan.changedSince(0))
      for (const { id } of page) this.#stored.add(id)
    this.isIncomplete = this.#runs.length > 0 && !(wasCovered && (await this.#isCovered()))
    if (this.#stored.size === 0) return new Map()
    this.#records = new Map((await importLog.fileRecords()).map((record) => [record.id, record]))
    const files = planned.map((file) => ({ ...file, ...this.#readSlots(file.path) }))
    this.#files = new Map(files.map((file) => [file.key, file]))
    await forEach(files, (file) => this.#findOnDisk(file))
    await this.#separate(files)
    if (!this.isIncomplete) await this.#findByContent(files)
    const slugs = new Map<string, string>()
    await forEach(files, async (file) => {
      const slug = await this.#chooseFirst(file)
      if (slug !== undefined) slugs.set(file.path, slug)
    })
    return slugs
  }

  /** Whether the index lists every post, as it still does with one node down. Retries, because a probe gives up quickly on a busy cluster. */
  async #isCovered(): Promise<boolean> {
    const probe = async (): Promise<true> => {
      const { backups } = this.#blog
      if (await hasFullCoverage(this.#blog)) return true
      if (backups.steadyCluster()?.downNode !== undefined || (await backups.verifySteady()))
        return true
      throw new OperationError('BLOG_UNSETTLED', 'the index may omit posts')
    }
    return (await this.#withRetry(probe).catch(ignoreStoreError)) ?? false
  }

  #readSlots(path: string): Omit<FileState, keyof PlannedFile> {
    const key = idFromPath(path)
    const posts: string[] = []
    const moves = new Map<string, FileRecord>()
    for (;;) {
      const id = slotId(key, posts.length)
      const record = this.#records.get(id)
      if (record !== undefined) moves.set(record.postId, record)
      else if (!this.#stored.has(id)) return { key, posts, free: posts.length, moves }
      posts.push(record?.postId ?? id)
    }
  }

  #move(file: FileState, postId: string): void {
    const id = slotId(file.key, file.free++)
    const record = { id, postId, source: sourceId(this.#source.path), atMs: Infinity }
    file.posts = [postId, ...file.posts]
    file.moves.set(postId, record)
    this.#unsaved.push(record)
  }

  /** Finds the post that the very same file became when a folder above or below this one was imported. */
  async #findOnDisk(file: FileState): Promise<void> {
    const { path: root } = this.#source
    if (root === undefined || this.isIncomplete) return
    const absolute = join(root, file.path)
    for (let folder = absolute; folder !== dirname(folder);) {
      folder = dirname(folder)
      if (folder === root) continue
      const { posts, moves } = this.#readSlots(relative(folder, absolute).replaceAll(sep, '/'))
      if (posts.some((id) => file.posts.includes(id))) continue
      for (const id of posts.toReversed()) {
        const history = moves.has(id) ? undefined : await readHistory(this.#blog.posts, id)
        // An erased post has no history, so only the folder is known.
        const runs = history?.length === 0 ? this.#runs.map((run) => [run]) : undefined
        const isFromFolder =
          history === undefined
            ? moves.get(id)?.source === sourceId(folder)
            : isFromPath(runs ?? findRuns(history, this.#runs), folder)
        if (!isFromFolder) continue
        this.#move(file, id)
        return
      }
    }
  }

  /** If a post has had the paths of several files, one keeps it: by content, by having no other post, or as the latest. */
  async #separate(files: readonly FileState[]): Promise<void> {
    const claims = new Map<string, FileState[]>()
    for (const file of files) for (const id of file.posts) claims.getOrInsert(id, []).push(file)
    await forEach([...claims], async ([id, claimants]) => {
      if (claimants.length === 1) return
      const ranked = await mapConcurrent(claimants, 1, async (file) => ({
        file,
        rank: 2 * Number(await this.#hasContent(file, id)) + Number(file.posts.length === 1),
        atMs: file.moves.get(id)?.atMs ?? 0,
      }))
      for (const { file } of ranked.sort((a, b) => b.rank - a.rank || b.atMs - a.atMs).slice(1))
        file.posts = file.posts.filter((other) => other !== id)
    })
  }

  /** Pairs the files that are new or changed with the imported posts whose paths no file has, or only an unrelated one. */
  async #findByContent(files: readonly FileState[]): Promise<void> {
    const claimed = new Set(files.flatMap(({ posts }) => posts))
    const unclaimed = [...this.#stored].filter((id) => !claimed.has(id)).sort()
    if (unclaimed.length === 0 && files.every(({ posts }) => posts.length > 0)) return
    const contents = await mapConcurrent(files, limits.storeConcurrency, async (file) => {
      const post = await file.read()
      if (post === undefined) return []
      const content = describeContent(post, this.#hosts)
      // The usual case needs no revision.
      for (const { post: stored } of (await this.#blog.postScan.readMany(file.posts)).values())
        if (stored.status !== 'deleted' && isSameContent(content, describeContent(stored)))
          return []
      for (const id of file.posts) if (await this.#hasContent(file, id)) return []
      return [[file, content] as const]
    })
    const changed = new Map(contents.flat())
    if (changed.size === 0) return
    const replaced = await this.#findReplaced([...changed.keys()])
    const titles = new Set(changed.values().map(({ title }) => title))
    const earlier = new Map<string, Content>()
    for (const batch of toBatches([...unclaimed, ...replaced.keys()], scanBatchSize)) {
      const found = await this.#blog.postScan.readMany(batch)
      const imported = await mapConcurrent(batch, limits.storeConcurrency, async (id) => {
        const { post, savedBy } = found.get(id) ?? {}
        const { startedBy = systemActors.importer } = post ?? {}
        // Most posts are as they were imported, so their title rules them out without reading a revision.
        const hasOtherTitle =
          post && savedBy === systemActors.importer && !titles.has(normalise(post.title))
        return startedBy === systemActors.importer && !hasOtherTitle
          ? this.#readImported(id)
          : undefined
      })
      for (const [at, id] of batch.entries())
        if (imported[at]) earlier.set(id, describeContent(imported[at]))
    }
    for (const [file, id] of pairByContent(changed, earlier)) {
      const former = replaced.get(id)
      if (former) former.posts = former.posts.filter((other) => other !== id)
      this.#move(file, id)
    }
  }

  /** The files that would be skipped because they replace a post, by its id. That post's own file may have been renamed. */
  async #findReplaced(files: readonly FileState[]): Promise<ReadonlyMap<string, FileState>> {
    const replaced = new Map<string, FileState>()
    if (this.#source.onCollision === 'update') return replaced
    await forEach(files, async (file) => {
      for (const [id, stored] of await this.#blog.postScan.readMany(file.posts)) {
        const [post, fields] = [await file.read(), await this.#readImported(id)]
        if (post === undefined || fields === undefined) continue
        const isPublished = stored.post.status === 'published'
        const facts = this.readFacts(id, post, fields.publishedAt)
        if (isReplacement(post, { fields, isPublished, ...facts })) replaced.set(id, file)
      }
    })
    return replaced
  }

  /**
   * Puts the best match among a moved file's posts first.
   * @returns its slug, if the file has moved and is not another source's file with the same path.
   */
  async #chooseFirst(file: FileState): Promise<string | undefined> {
    const post = file.moves.size === 0 ? undefined : await file.read()
    if (post === undefined) return undefined
    const scored = await mapConcurrent(file.posts, 1, async (id) => {
      const fields = await this.#readImported(id)
      return fields === undefined
        ? []
        : [{ id, slug: fields.slug, score: matchScore(post, fields) }]
    })
    const [best] = scored.flat().sort((a, b) => b.score - a.score)
    if (best === undefined) return undefined
    file.posts = [...new Set([best.id, ...file.posts])]
    const isUpdated = this.isOwn(file.key, best.id) && this.#source.onCollision !== 'create'
    const keepsSlug = file.moves.has(best.id) && !post.isSlugExplicit
    return keepsSlug && (best.score >= 0 || isUpdated) ? best.slug : undefined
  }

  async #hasContent(file: FileState, id: string): Promise<boolean> {
    const post = await file.read()
    const fields = post && (await this.#readImported(id))
    return (
      post !== undefined &&
      fields !== undefined &&
      isSameContent(describeContent(post, this.#hosts), describeContent(fields))
    )
  }

  /** @returns undefined if the post was not imported, is unreadable or erased, or its import was undone. */
  async #readImported(id: string): Promise<PostFields | undefined> {
    const last = await lastImported(this.#blog.posts, id).catch((error: unknown) => {
      if (!isItemError(error)) throw error
    })
    return last?.fields.status === 'deleted' ? undefined : last?.fields
  }
}

const forEach = <T>(items: readonly T[], action: (item: T) => Promise<void>): Promise<unknown> =>
  mapConcurrent(items, limits.storeConcurrency, action)
