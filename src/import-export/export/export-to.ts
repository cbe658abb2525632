/**
 * Writes a site to an archive in a fixed order, holding one record in memory at a time.
 *
 *     blog.copies.walk ──▶ layout (json: one file of records; markdown: a folder a post)
 *                            │ media by name
 *     blog.copies.mediaChunks ──▶ media/…  ──▶ SHA256SUMS ──▶ manifest.json
 *
 * Each object is exported as it was at some point during the export, with everything it references. Concurrent writes
 * may be missing.
 *
 * Invariant: the manifest is `complete` only if nothing is missing. It lists indexed objects that were not found or
 * unreadable, and records node outages, which can make index results incomplete.
 */

import { appendFileSync, createReadStream } from 'node:fs'
import { join } from 'node:path'

import { sha256, Sha256 } from '../../common/encoding/ids.ts'
import { copies, isCopyKey } from '../../../buckets/collaboration/copies.ts'
import { toShortHash, findMediaUrls } from '../../../buckets/media/urls.ts'
import { joinPostText } from '../../../buckets/posts/fields/post-text.ts'
import { media as mediaBucket, type MediaValue } from '../../../buckets/media/bucket.ts'
import { StoreError, assert } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import { decodeUri } from '../../common/encoding/text.ts'
import type {
  Blog,
  ExportRecord,
  ExportGap,
  ExportScanStep,
  PostView,
} from '../../store/blog/blog.ts'
import { withWorkingCopy } from '../../store/blog/actions/current-draft.ts'
import { withoutMediaPrefixes } from '../../store/blog/actions/media-prefixes.ts'
import { createZipWriter, createFolderWriter, type ArchiveWriter } from './archive-writer.ts'
import {
  exportFormat,
  isSafeName,
  manifestName,
  formatChecksumLine,
  sumsName,
  mediaName,
  formatRecordLine,
  recordsName,
  isExportableName,
  type ExportCounts,
  type Layout,
  type Manifest,
} from './format.ts'
import { sleep, peekable, type Peekable } from '../../common/concurrency/async.ts'
import { encodeLines, hashChunks } from './lines.ts'
import { OutageWatch, type Outage } from './outage-watch.ts'
import { formatPostFile, type ExportedPost } from './post-file.ts'
import { openWorkspace, type KeptExport } from './workspace.ts'
import { describeDataLoss } from '../../store/blog/actions/data-loss.ts'

/** A file is exported under every URL that posts use for it, up to this limit. */
const namesPerFileMax = 4
/** Inside a running server, an export alternates this much work with an equally long pause. */
const workSliceMs = 50

/** A node that seems down may be cut off and accepting writes, so no outage is too old to report. */
export const outageGap =
  'any writes that exist only on Riak nodes that were down or recovering during the export'

export interface ExportRequest {
  readonly blog: Blog
  readonly clock: Clock
  /** An older export at the destination may be replaced. */
  readonly replace: boolean
  /** Tests whether a process that may be exporting to the same destination is still running. */
  readonly isAlive: (pid: number) => boolean
  readonly layout: Layout
  readonly addresses: boolean
  /** Throttles the export to a 50 % duty cycle, leaving capacity for visitors. */
  readonly isPaced: boolean
  /** Distinguishes one node that has been down for five minutes from other outages: see `Manifest.downNode`. */
  readonly allowNodeDown?: boolean
  /** The Ringpost version. */
  readonly program: string
  /** The blog's public URL. */
  readonly url: string
  readonly listener: ExportListener
}

export interface ExportListener {
  /** Called first, with the number of posts in the index. */
  found(posts: number): void
  /** Includes drafts that were written without a revision. The manifest counts only post records. */
  done(posts: number): void
  missing(description: string): void
  kept(previous: KeptExport): void
}

/** A node has lost data, so the export was discarded instead of replacing a complete one. */
export class DataLossError extends Error {
  override readonly name = 'DataLossError'
}

type Chunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>
type Counts = { -readonly [Name in keyof ExportCounts]: ExportCounts[Name] }

/**
 * Writes an export beside its destination, and moves it there when it is complete.
 *
 * @param destination - a folder, or a file that ends in `.zip`.
 * @throws DestinationInUseError, DataLossError, StoreError, or a system error from the disk.
 */
export async function exportTo(destination: string, request: ExportRequest): Promise<Manifest> {
  const workspace = await openWorkspace(destination, request)
  const writer = (/\.zip$/i.test(destination) ? createZipWriter : createFolderWriter)(
    workspace.outputPath,
  )
  try {
    const manifest = await new ExportRun(request, writer, join(workspace.folder, 'sums')).execute()
    if (manifest.incompleteNodes !== undefined && workspace.replacesCompleteExport)
      throw new DataLossError(describeDataLoss(manifest.incompleteNodes))
    await writer.finish()
    const kept = await workspace.publish(manifest)
    if (kept !== undefined) request.listener.kept(kept)
    return manifest
  } finally {
    await writer.abandon()
    await workspace.discard()
  }
}

class ExportRun {
  readonly #request: ExportRequest
  readonly #writer: ArchiveWriter
  /** The path of the temporary checksum file. */
  readonly #checksumsPath: string
  readonly #counts: Counts = { posts: 0, revisions: 0, drafts: 0, comments: 0, media: 0 }
  readonly #gaps: string[] = []
  #gapCount = 0
  readonly #media: MediaValue[] = []
  /** The ids of the working copies that have no revision. */
  readonly #unsavedDrafts: string[] = []
  /** The file names that posts link to, by short media hash. */
  readonly #linked = new Map<string, Set<string>>()
  #sliceStartMs = 0
  readonly #outages: OutageWatch

  constructor(request: ExportRequest, writer: ArchiveWriter, sums: string) {
    this.#writer = writer
    this.#checksumsPath = sums
    this.#request = request
    this.#outages = new OutageWatch(request)
  }

  async execute(): Promise<Manifest> {
    const { blog, clock, layout, listener, addresses, program, url } = this.#request
    const begunMs = clock.nowMs()
    this.#sliceStartMs = clock.monotonicMs()
    listener.found(await blog.backups.count())
    await this.#outages.start()
    await (layout === 'json' ? writeJson(this) : writeMarkdown(this))
    await this.#addMedia()
    const outage = await this.#outages.finish()
    if (outage !== undefined) this.#recordMissing(formatOutage(outage))
    const sums = await this.#write(sumsName, createReadStream(this.#checksumsPath))
    const manifest: Manifest = {
      ringpostExport: exportFormat,
      layout,
      program,
      site: blog.site,
      url,
      begunAt: new Date(begunMs).toISOString(),
      endedAt: new Date(clock.nowMs()).toISOString(),
      addresses,
      complete: this.#gapCount === 0,
      ...outage,
      gaps: this.#gaps,
      counts: { ...this.#counts },
      sums,
    }
    await this.#write(manifestName, encodeLines([`${JSON.stringify(manifest, undefined, 2)}\n`]))
    return manifest
  }

  async *steps(): AsyncGenerator<ExportStep> {
    const { blog, addresses, listener } = this.#request
    for await (const step of blog.backups.walk({ addresses })) {
      await this.#throttle()
      if (step.kind === 'gap') {
        this.#recordMissing(formatMissing(step.gap))
        continue
      }
      if (step.kind === 'copy') this.#count(step.copy)
      yield step
      if (step.kind === 'post') listener.done(this.#counts.posts)
    }
    listener.done(this.#counts.posts)
  }

  async add(name: string, chunks: Chunks, isCompressed = false): Promise<void> {
    appendFileSync(
      this.#checksumsPath,
      formatChecksumLine(await this.#write(name, chunks, isCompressed), name),
    )
  }

  /** @returns the SHA-256 of the file. */
  async #write(name: string, chunks: Chunks, isCompressed = false): Promise<string> {
    assert(isSafeName(name), 'export file names must be portable')
    const hash = new Sha256()
    await this.#writer.add(name, hashChunks(chunks, hash), isCompressed)
    return hash.digest()
  }

  async addPostFile(folder: string, post: ExportedPost): Promise<void> {
    this.#link(`${joinPostText(post)} ${post.socialImage ?? ''}`)
    const text = await withoutMediaPrefixes(this.#request.blog.media, { body: post.body })
    await this.add(`${folder}/index.md`, encodeLines([formatPostFile({ ...post, ...text })]))
  }

  /** Returns a draft with the content of its working copy, and any other post as it was saved. */
  async readCurrent(post: PostView): Promise<PostView & ExportedPost> {
    return (post.status === 'draft' ? await this.#readDraft(post.id, post) : undefined) ?? post
  }

  /** Yields the stored drafts that have no revision. Call it after all steps. */
  async *readUnsavedDrafts(): AsyncGenerator<PostView & ExportedPost> {
    let { posts } = this.#counts
    for (const id of this.#unsavedDrafts) {
      const draft = await this.#readDraft(id, undefined)
      if (draft === undefined) continue
      yield draft
      this.#request.listener.done(++posts)
    }
  }

  /** @returns undefined if the working copy has no changes, or is unavailable. */
  async #readDraft(
    id: string,
    post: PostView | undefined,
  ): Promise<(PostView & ExportedPost) | undefined> {
    const { blog } = this.#request
    try {
      const copy = await blog.workingCopies.readChanged(id, 'UTC')
      if (copy === undefined || (post === undefined && copy.basedOn.length > 0)) return undefined
      const { kinds } = await blog.settings()
      return { ...withWorkingCopy(post, copy, kinds), workingCopy: copy.version }
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      this.#recordMissing(`the current text of draft ${id}: ${error.message}`)
      return undefined
    }
  }

  /** Records the media files that a post links to. */
  #link(text: string): void {
    for (const { mark, path } of findMediaUrls(text)) {
      const name = decodeUri(path.slice(1))
      if (!isSafeName(name)) continue
      const shortHash = toShortHash(mark)
      const names = this.#linked.get(shortHash) ?? new Set()
      if (names.size < namesPerFileMax) this.#linked.set(shortHash, names.add(name))
    }
  }

  #count(record: ExportRecord): void {
    if (record.type in this.#counts) this.#counts[record.type as keyof Counts] += 1
    if (isCopyKey(record.key)) {
      const copy = copies.parse(new TextEncoder().encode(record.json))
      if (copy.kind === 'value' && copy.value.owner !== '')
        this.#unsavedDrafts.push(copy.value.postId)
    }
    if (record.type !== 'media') return
    const parsed = mediaBucket.parse(new TextEncoder().encode(record.json))
    if (parsed.kind === 'value') this.#media.push(parsed.value)
  }

  /** Buffers one file at a time, because its hash must be verified before it is added. */
  async #addMedia(): Promise<void> {
    const { blog, layout } = this.#request
    for (const value of this.#media) {
      await this.#throttle()
      const chunks: Uint8Array[] = []
      try {
        for await (const chunk of blog.backups.mediaChunks(value)) chunks.push(chunk)
      } catch (error) {
        if (!(error instanceof StoreError)) throw error
        this.#recordMissing(`media/${value.hash}: ${error.message}`)
        continue
      }
      const bytes = Buffer.concat(chunks)
      if (sha256(bytes) !== value.hash) {
        this.#recordMissing(`media/${value.hash}: its bytes are damaged`)
        continue
      }
      const isCompressed = !/^(?:text\/|image\/svg|image\/bmp)/.test(value.contentType)
      // A post may link to an older URL of the file than the one the import uses.
      const names = new Set([mediaName(value, layout)])
      for (const name of this.#linked.get(toShortHash(value.hash)) ?? []) names.add(name)
      for (const name of names) await this.add(name, [bytes], isCompressed)
    }
  }

  #recordMissing(description: string): void {
    this.#gapCount += 1
    if (this.#gapCount <= limits.exportMissingListedMax) this.#gaps.push(description)
    this.#request.listener.missing(description)
  }

  /** Pauses if `isPaced` is set, and checks for node outages. */
  async #throttle(): Promise<void> {
    const { clock, isPaced } = this.#request
    const nowMs = clock.monotonicMs()
    await this.#outages.checkIfDue()
    const workedMs = nowMs - this.#sliceStartMs
    if (!isPaced || workedMs < workSliceMs) return
    await sleep(clock, Math.min(workedMs, limits.sweepPauseMsMax))
    this.#sliceStartMs = clock.monotonicMs()
  }
}

/** Whether `allowNodeDown` was set, and the node that is down is the only reason why the export is incomplete. */
export function lacksOnlyDownNode(manifest: Manifest): boolean {
  return (
    manifest.downNode !== undefined && manifest.gaps.every((gap) => gap === formatOutage(manifest))
  )
}

function formatOutage({ downNode, incompleteNodes }: Outage): string {
  if (incompleteNodes !== undefined)
    return `any records whose replicas were lost on ${incompleteNodes.join(', ')}`
  if (downNode === undefined) return outageGap
  return `any writes that exist only on ${downNode}, which was down during the export`
}

function formatMissing({ type, key, kind, reason }: ExportGap): string {
  return `${type}/${key}: ${kind === 'unreadable' ? 'it cannot be read: ' : ''}${reason}`
}

/** A scan step other than a missing object, which `ExportRun` reports itself. */
type ExportStep = Exclude<ExportScanStep, { kind: 'gap' }>

/** The JSON layout: one NDJSON file with all records, plus the media files. */
async function writeJson(run: ExportRun): Promise<void> {
  const lines = async function* (): AsyncGenerator<string> {
    for await (const step of run.steps())
      if (step.kind === 'copy') yield formatRecordLine(step.copy)
  }
  await run.add(recordsName, encodeLines(lines()))
}

/**
 * The Markdown layout: one folder per post, as Hugo expects.
 *
 *     posts/2014-03-07-notes/index.md        the post, for people (`post-file.ts`)
 *     pages/… drafts/…                       the same; a draft has the text of its working copy
 *     media/boat-7v3m9g2qf8t4.jpg            where links in index.md lead
 *     records/posts/2014-03-07-notes.ndjson  the post with revisions, drafts and comments, for the import
 *     records/deleted/<id>.ndjson            deleted posts have no index.md
 *     blog.ndjson                            settings and other site-wide records
 *
 * Invariants: publishable folders contain only Markdown, because records include commenters' addresses. Names are
 * unique even on case-insensitive file systems.
 */
async function writeMarkdown(run: ExportRun): Promise<void> {
  const steps = peekable(run.steps())
  const folders = new Set<string>()
  try {
    for (let step = await steps.peek(); step !== undefined; step = await steps.peek()) {
      if (step.kind === 'copy') break
      steps.take()
      if (step.kind === 'rest') break
      const post = step.view && (await run.readCurrent(step.view))
      const folder = choosePostFolder(step.id, post, folders)
      if (post !== undefined && post.status !== 'deleted') await run.addPostFile(folder, post)
      await run.add(`records/${folder}.ndjson`, encodeLines(takeRecords(steps)))
    }
    await run.add(recordsName, encodeLines(takeRecords(steps)))
    for await (const post of run.readUnsavedDrafts())
      await run.addPostFile(choosePostFolder(post.id, post, folders), post)
  } finally {
    await steps.end()
  }
}

/** Yields consecutive records, stopping at any other kind of step. */
async function* takeRecords(steps: Peekable<ExportStep>): AsyncGenerator<string> {
  for (let step = await steps.peek(); step?.kind === 'copy'; step = await steps.peek()) {
    yield formatRecordLine(step.copy)
    steps.take()
  }
}

/** @param taken - the folders so far, in lower case; this one is added. */
function choosePostFolder(id: string, view: PostView | undefined, taken: Set<string>): string {
  if (view === undefined) return `unseen/${id}`
  const { kind, status, slug, publishedAt } = view
  if (status === 'deleted') return `deleted/${id}`
  const isDated = kind === 'post' && status === 'published' && publishedAt !== null
  const name = isDated ? `${publishedAt.slice(0, 10)}-${slug}` : slug
  const folder = `${status === 'draft' ? 'drafts' : `${kind}s`}/${isExportableName(name) ? name : id}`
  const key = folder.normalize('NFC').toLowerCase()
  if (taken.has(key)) return `${folder}-${id}`
  taken.add(key)
  return folder
}
