/**
 * The indexes of one site.
 *
 *     ringpost-blog-1a2b3c4d                                 the alias that searches use
 *     ringpost-blog-1a2b3c4d.<generation>.<signature>        the index behind it, and a newer one during a rebuild
 *     ringpost-blog-1a2b3c4d.<generation>.<signature>.write  its own alias: a write to a deleted index would recreate it
 *
 * Each index holds its own progress, so a deleted or restored index cannot be mistaken for a current one.
 */

import { z } from 'zod'

import type { DeclaredFields } from '../../../buckets/posts/fields/declared-fields.ts'
import { sha256 } from '../../common/encoding/ids.ts'
import type { Checkpoint } from '../../store/blog/blog.ts'
import { isRejection, OpenSearchError, type Send } from './connection.ts'
import { indexDefinition, type PostMarker } from './documents.ts'
import { matchOutdatedFields } from './field-queries.ts'

export interface SiteIndex {
  readonly name: string
  /** Increases with each rebuild. */
  readonly generation: number
  /** A hash of what the documents depend on besides the posts. */
  readonly signature: string
  /** Whether searches use it. */
  readonly isLive: boolean
}

export interface Progress extends Checkpoint {
  /** When the last pass that indexed every change began. Absent until the index is built. */
  readonly syncedAtMs?: number | undefined
}

const progressSchema = z.object({
  throughMs: z.number(),
  importedMs: z.number().optional(),
  syncedAtMs: z.number().optional(),
})

export interface IndexStatus {
  /** The number of searchable posts. */
  readonly posts: number
  /** The most frequent first. */
  readonly languages: readonly string[]
  readonly syncedAtMs: number | undefined
}

/** A document as it was read. A write that names it fails if the document has changed since. */
export interface StoredMarker {
  readonly id: string
  readonly marker: PostMarker | undefined
  readonly condition: { readonly if_seq_no: number; readonly if_primary_term: number } | undefined
}

export interface Write {
  readonly before: StoredMarker
  readonly document: PostMarker
}

export interface FailedWrite {
  readonly id: string
  /** Why the document itself is not accepted. Undefined after a conflict or overload. */
  readonly rejection: string | undefined
}

const isAboutDocument = (status: number | undefined): boolean => status === 400 || status === 413

const markerSchema = z.object({
  changedMs: z.number(),
  version: z.number(),
  dueMs: z.number().optional(),
})
const acknowledged = z.object({ acknowledged: z.boolean() })
const itemSchema = z.object({
  _id: z.string(),
  status: z.number(),
  error: z.object({ type: z.string() }).optional(),
})
/** A post id never has lower-case letters. */
const progressId = 'progress'
/** No later read of an erased post can replace this. */
const erasedMarker: PostMarker = { changedMs: Number.MAX_SAFE_INTEGER, version: 0 }
const languagesMax = 200

/** An index that has not been up to date for this long has missed two passes. */
export const lagMsMax = 180_000

interface SiteName {
  readonly prefix: string
  readonly site: string
  readonly centre: string | undefined
}

/** Index names are in lower case, so the hash tells `Blog` from `blog`. Each data centre has its own index. */
export function aliasOf({ prefix, site, centre = '' }: SiteName): string {
  return `${prefix}-${site.toLowerCase().replaceAll('.', '_')}-${sha256(`${site}/${centre}`).slice(0, 8)}`
}

/** Every method throws `OpenSearchError`. */
export class SiteIndexes {
  readonly alias: string
  readonly send: Send

  constructor(alias: string, send: Send) {
    this.alias = alias
    this.send = send
  }

  /** The oldest first. */
  async list(): Promise<readonly SiteIndex[]> {
    const response = z.record(z.string(), z.object({ aliases: z.record(z.string(), z.unknown()) }))
    const found = await this.send({ method: 'GET', path: `/${this.alias}.*/_alias`, response })
    return Object.entries(found)
      .flatMap(([name, { aliases }]) => {
        const [, generation, signature] =
          /^\.(\d+)\.(\w+)$/.exec(name.slice(this.alias.length)) ?? []
        if (signature === undefined) return []
        return { name, generation: Number(generation), signature, isLive: this.alias in aliases }
      })
      .sort((a, b) => a.generation - b.generation)
  }

  async create(generation: number, signature: string): Promise<SiteIndex> {
    const name = `${this.alias}.${generation}.${signature}`
    const body = { ...indexDefinition, aliases: { [writeAlias(name)]: {} } }
    await this.send({ method: 'PUT', path: `/${name}`, body, response: acknowledged })
    return { name, generation, signature, isLive: false }
  }

  /**
   * Why OpenSearch would reject a new index, if it would. Creates nothing: the request has an invalid alias, and
   * OpenSearch validates aliases after permissions, settings and shard limits.
   */
  async findRejection(): Promise<OpenSearchError | undefined> {
    const body = { ...indexDefinition, aliases: { [`${this.alias}#`]: {} } }
    try {
      await this.send({
        method: 'PUT',
        path: `/${this.alias}.dry-run`,
        body,
        response: acknowledged,
      })
    } catch (error) {
      if (!isRejection(error)) throw error
      if (error.type !== 'invalid_alias_name_exception') return error
    }
    return undefined
  }

  /** Points the alias to an index and deletes others, in one atomic step. */
  async activate({ name }: SiteIndex, obsolete: readonly SiteIndex[]): Promise<void> {
    const removals = obsolete.map((each) => ({ remove_index: { index: each.name } }))
    const body = { actions: [{ add: { index: name, alias: this.alias } }, ...removals] }
    await this.send({ method: 'POST', path: '/_aliases', body, response: acknowledged })
  }

  /**
   * OpenSearch caches the response until the index changes.
   * @param name - of an index, or by default the alias.
   */
  async status(name: string = this.alias): Promise<IndexStatus> {
    const aggs = {
      posts: { value_count: { field: 'publishedMs' } },
      languages: { terms: { field: 'language', size: languagesMax } },
      synced: { max: { field: 'syncedAtMs' } },
    }
    const aggregations = z.object({
      posts: z.object({ value: z.number() }),
      languages: z.object({ buckets: z.array(z.object({ key: z.string() })) }),
      synced: z.object({ value: z.number().nullable() }),
    })
    const found = await this.search({ size: 0, aggs }, z.object({ aggregations }), name)
    const { posts, languages, synced } = found.aggregations
    return {
      posts: posts.value,
      languages: languages.buckets.map(({ key }) => key),
      syncedAtMs: synced.value ?? undefined,
    }
  }

  search<Response>(
    body: object,
    response: z.ZodType<Response>,
    name: string = this.alias,
  ): Promise<Response> {
    const query = { allow_partial_search_results: 'false' }
    return this.send({ method: 'POST', path: `/${name}/_search`, query, body, response })
  }

  /** The ids of scheduled posts whose time has come, and of posts whose public custom fields have changed. */
  async findDue(
    { name }: SiteIndex,
    nowMs: number,
    declared: DeclaredFields | undefined,
  ): Promise<readonly string[]> {
    const should = [{ range: { dueMs: { lte: nowMs } } }, ...matchOutdatedFields(declared)]
    const body = { size: 1_000, _source: false, query: { bool: { should } } }
    const response = z.object({ hits: z.object({ hits: z.array(z.object({ _id: z.string() })) }) })
    return (await this.search(body, response, name)).hits.hits.map(({ _id }) => _id)
  }

  /** Counts the live index's posts whose public custom fields have changed. */
  async countOutdated(declared: DeclaredFields | undefined): Promise<number> {
    if (Object.keys(declared ?? {}).length === 0) return 0
    const body = { size: 0, query: { bool: { should: matchOutdatedFields(declared) } } }
    const response = z.object({ hits: z.object({ total: z.object({ value: z.number() }) }) })
    return (await this.search(body, response)).hits.total.value
  }

  async readProgress(index: SiteIndex): Promise<Progress> {
    const [stored] = await this.#get(index, [progressId], progressSchema)
    return stored?._source ?? { throughMs: 0 }
  }

  /** Also makes all earlier writes searchable. */
  saveProgress(index: SiteIndex, progress: Progress): Promise<void> {
    return this.#overwrite(index, [progressId], progress)
  }

  async readMarkers(index: SiteIndex, ids: readonly string[]): Promise<readonly StoredMarker[]> {
    return (await this.#get(index, ids, markerSchema)).map((found) => {
      const {
        _id: id,
        _source: marker,
        _seq_no: if_seq_no = 0,
        _primary_term: if_primary_term = 0,
      } = found
      return { id, marker, condition: marker && { if_seq_no, if_primary_term } }
    })
  }

  /**
   * @param isUrgent - makes the documents searchable immediately instead of within a second.
   * @returns the documents that have changed since they were read, or that OpenSearch rejected.
   */
  async write(
    index: SiteIndex,
    writes: readonly Write[],
    isUrgent: boolean,
  ): Promise<readonly FailedWrite[]> {
    const lines = writes.flatMap(({ before: { id, condition }, document }) => [
      condition === undefined ? { create: { _id: id } } : { index: { _id: id, ...condition } },
      document,
    ])
    try {
      return await this.#bulk(index, lines, isUrgent)
    } catch (error) {
      if (!(error instanceof OpenSearchError) || !isAboutDocument(error.status)) throw error
      // Write the documents separately to find the cause, unless the index rejects everything.
      await this.assertWritable(index)
      if (writes.length === 1)
        return writes.map(({ before: { id } }) => ({ id, rejection: error.message }))
      const failed: FailedWrite[] = []
      for (const write of writes) failed.push(...(await this.write(index, [write], isUrgent)))
      return failed
    }
  }

  /**
   * Sends a write whose condition cannot hold.
   * @throws OpenSearchError if the index rejects it for another reason.
   */
  async assertWritable(index: SiteIndex): Promise<void> {
    const condition = { if_seq_no: Number.MAX_SAFE_INTEGER, if_primary_term: 1 }
    await this.#bulk(index, [{ index: { _id: progressId, ...condition } }, {}], false)
  }

  /** Removes the posts from every index, and keeps them out. */
  async erase(ids: readonly string[]): Promise<void> {
    for (const index of await this.list())
      if (ids.length > 0) await this.#overwrite(index, ids, erasedMarker)
  }

  async #overwrite(index: SiteIndex, ids: readonly string[], document: object): Promise<void> {
    const rejected = await this.#bulk(
      index,
      ids.flatMap((id) => [{ index: { _id: id } }, document]),
      true,
    )
    if (rejected.length > 0)
      throw new OpenSearchError(`OpenSearch rejected some writes to ${index.name}`)
  }

  /** @throws OpenSearchError also if every item is rejected, as when a disk is full. */
  async #bulk(
    { name }: SiteIndex,
    lines: readonly object[],
    isUrgent: boolean,
  ): Promise<readonly FailedWrite[]> {
    const { items } = await this.send({
      method: 'POST',
      path: `/${writeAlias(name)}/_bulk`,
      query: { require_alias: 'true', refresh: String(isUrgent) },
      lines,
      response: z.object({ items: z.array(z.record(z.string(), itemSchema)) }),
    })
    const failed = items
      .flatMap((item) => Object.values(item))
      .filter(({ status }) => status >= 300)
    const describe = ({ error, status }: z.infer<typeof itemSchema>): string =>
      `OpenSearch rejected a write to ${name} (${error?.type ?? status})`
    const [first] = failed
    if (
      first !== undefined &&
      failed.length === items.length &&
      failed.every(({ status }) => status !== 409)
    ) {
      throw new OpenSearchError(describe(first), first.status, first.error?.type)
    }
    return failed.map((item) => ({
      id: item._id,
      rejection: isAboutDocument(item.status) ? describe(item) : undefined,
    }))
  }

  async #get<Source>({ name }: SiteIndex, ids: readonly string[], source: z.ZodType<Source>) {
    const document = z.object({
      _id: z.string(),
      _seq_no: z.number().optional(),
      _primary_term: z.number().optional(),
      _source: source.optional(),
      error: z.object({ type: z.string() }).optional(),
    })
    const response = z.object({ docs: z.array(document) })
    const query = { preference: '_primary' }
    const { docs } = await this.send({
      method: 'POST',
      path: `/${name}/_mget`,
      query,
      body: { ids },
      response,
    })
    const failure = docs.find(({ error }) => error !== undefined)?.error
    if (failure !== undefined)
      throw new OpenSearchError(`OpenSearch cannot read ${name} (${failure.type})`)
    return docs
  }
}

const writeAlias = (index: string): string => `${index}.write`
