/**
 * Joins the tables of a Ghost export: each post with its tags, authors and meta.
 *
 *     {db: [{meta: {version}, data: {posts, tags, users, posts_tags, posts_authors, posts_meta, settings}}]}
 *
 * Ghost 1 to 6 write this format. Earlier versions and the API omit the `db` wrapper.
 *
 * Source: TryGhost/Ghost ghost/core/core/server/data/exporter, data/schema/schema.js.
 */

import { SourceError, type ImportedFile } from '../source/import-source.ts'
import { listOf, objectOf, numberOf, stringOf, textsOfJson } from '../text/json-values.ts'
import { isJsonObject, type JsonObject } from '../../kernel/json.ts'
import { stat } from 'node:fs/promises'
import { basename, dirname } from 'node:path'
import { contentTypeOf } from '../../../buckets/media/file-types.ts'
import { limits } from '../../kernel/limits.ts'
import { decoderOf, assertSize, wholeFile } from '../source/decode-text.ts'
import { openSourceFolder, importedFile, type SourceFolder } from '../source/source-folder.ts'
import { isZipName, openFolder } from '../source/zip-folder.ts'
import { pathOf } from '../text/slugs.ts'
import { groupBy } from '../../kernel/group-by.ts'

export interface GhostPost {
  readonly fields: JsonObject
  /** The post's row in `posts_meta`, which holds the feature image's alt text and caption. */
  readonly meta: JsonObject
  /** Sorted as in the editor. */
  readonly tags: readonly JsonObject[]
  readonly authors: readonly JsonObject[]
  /** Whether the entire site was password-protected. */
  readonly isBehindPassword: boolean
}

/** @throws SourceError if the JSON is not a Ghost export. */
export function readGhostExport(
  json: string,
  path: string,
): { posts: GhostPost[]; settings: Map<string, string> } {
  const top = objectOf(parsed(json.replace(/^\uFEFF/, ''), path))
  const first = listOf(top['db'])[0]
  const db = isJsonObject(first) ? first : isJsonObject(top['db']) ? top['db'] : top
  const data = objectOf(db['data'])
  if (!Array.isArray(data['posts'])) {
    throw new SourceError(`${path} is not a Ghost export: it has no list of posts`)
  }
  const tags = byId(data['tags'])
  const users = byId(data['users'])
  const tagsOf = joined(data['posts_tags'], 'tag_id', tags)
  const authorsOf = joined(data['posts_authors'], 'author_id', users)
  const metaOf = byId(data['posts_meta'], 'post_id')
  const setting = listOf(data['settings']).map(textsOfJson)
  const settings = new Map(setting.map((row) => [row('key'), row('value')]))
  const isBehindPassword = /^(?:true|1)$/i.test(settings.get('is_private') ?? '')
  const posts = data['posts'].map(objectOf).map((fields) => {
    const id = stringOf(fields['id'])
    const sole = users.get(stringOf(fields['author_id']))
    const authors = authorsOf(id).length > 0 || sole === undefined ? authorsOf(id) : [sole]
    return { fields, meta: metaOf.get(id) ?? {}, tags: tagsOf(id), authors, isBehindPassword }
  })
  return { posts, settings }
}

function parsed(json: string, path: string): unknown {
  try {
    return JSON.parse(json)
  } catch (cause) {
    const where = cause instanceof Error ? cause.message : String(cause)
    throw new SourceError(`${path} is not valid JSON and may be truncated (${where})`, {
      cause,
    })
  }
}

function byId(rows: unknown, column = 'id'): ReadonlyMap<string, JsonObject> {
  return new Map(listOf(rows).map((row) => [stringOf(objectOf(row)[column]), objectOf(row)]))
}

/** The related rows of each post, sorted. */
function joined(
  rows: unknown,
  column: string,
  others: ReadonlyMap<string, JsonObject>,
): (post: string) => readonly JsonObject[] {
  const order = (row: JsonObject): number => numberOf(row['sort_order']) || 0
  const sorted = listOf(rows)
    .map(objectOf)
    .sort((a, b) => order(a) - order(b))
  const byPost = groupBy(sorted, (row) => stringOf(row['post_id']))
  return (post) =>
    (byPost.get(post) ?? []).map((row) => others.get(stringOf(row[column]))).filter(isJsonObject)
}

/*
 * Locates the files of a Ghost export: either a single JSON file, or a folder or zip that also contains media and
 * redirects.
 *
 *     blog.ghost.2024-05-01.json      redirects.json | redirects.yaml      routes.yaml
 *     content/images|media|files/…
 *
 * Invariant: nothing outside that folder or zip is read, and nothing is unpacked to disk.
 */

/** The size limit for the redirects and routes files. */
const ghostSmallFileBytesMax = 4_194_304

export interface GhostFiles {
  /** The export itself. @throws SourceError where it is missing or too large. */
  readonly json: () => Promise<string>
  /** Reads a redirects or routes file next to the export. */
  readonly readConfig: (name: string) => Promise<string | undefined>
  /** @param target - an address of the old site. */
  readonly find: (target: string) => Promise<ImportedFile | 'too large' | undefined>
  readonly close: () => Promise<void>
}

/** Addresses of uploaded files. */
const contentPath = /(?:^|\/)content\/((?:images|media|files)\/.+)$/

/** @param media - the old site's `content` folder. By default it is looked for next to the export. */
export async function openGhostFiles(path: string, media: string | undefined): Promise<GhostFiles> {
  const isAlone = !isZipName(path) && !(await stat(path)).isDirectory()
  const folder = await (isAlone ? openSourceFolder(dirname(path)) : openFolder(path))
  const name = isAlone ? basename(path) : exportIn(folder)
  // A zip may wrap the site in a top-level folder.
  const root = name?.replace(/[^/]*$/, '') ?? ''
  const find = filesIn(folder, [root, ''])
  const given = media === undefined ? undefined : filesIn(await openSourceFolder(media), [''])
  const small = async (config: string): Promise<string | undefined> => {
    const file = await folder.find(root + config)
    if (file === undefined || file.byteLength > ghostSmallFileBytesMax) return undefined
    return Buffer.from(await file.bytes()).toString()
  }
  return {
    json: async () => {
      if (isAlone) return decoded(path, await wholeFile(path, 'a Ghost export'))
      const file = name === undefined ? undefined : await folder.find(name)
      if (file === undefined) throw new SourceError(`${path} contains no Ghost export (.json)`)
      const place = `${path}: ${file.name}`
      assertSize(place, file.byteLength, 'a Ghost export')
      return decoded(place, await file.bytes())
    },
    readConfig: async (config) => (await small(config)) ?? (await small(`data/${config}`)),
    find: async (target) => (await given?.(target)) ?? find(target),
    close: async () => folder.close?.(),
  }
}

/** Prefers a file with Ghost's naming pattern, then the least deeply nested one. */
function exportIn({ dataFiles }: SourceFolder): string | undefined {
  const names = [...dataFiles].filter((name) => isExportName(basename(name))).sort()
  const depthOf = (name: string): number => name.split('/').length
  const outer = names.sort((a, b) => depthOf(a) - depthOf(b))
  return outer.find((name) => name.includes('.ghost.')) ?? outer[0]
}

const isExportName = (name: string): boolean =>
  /\.json$/i.test(name) && !/^(?:redirects|package|package-lock|config\..*)\.json$/i.test(name)

/** Windows editors may have saved the JSON as UTF-16. */
function decoded(path: string, bytes: Uint8Array): string {
  const text = decoderOf(bytes).decode(bytes)
  if (!text.includes('\uFFFD')) return text
  const broken = text.split('\uFFFD').length - 1
  // A few corrupt characters are tolerated here and reported per post.
  if (broken <= text.replace(/[\0-\x7f\uFFFD]+/g, '').length) return text
  throw new SourceError(`${path} uses an unknown legacy encoding: save it as UTF-8`)
}

/** @param roots - folders that contain `content/`, or are that folder. */
function filesIn(folder: SourceFolder, roots: readonly string[]): GhostFiles['find'] {
  return async (target) => {
    const inner = contentPath.exec(pathOf(target))?.[1]
    const contentType = contentTypeOf(inner ?? '')
    if (inner === undefined || contentType === undefined) return undefined
    const places = roots.flatMap((root) =>
      sizesOf(inner).flatMap((wanted) => [`${root}content/${wanted}`, root + wanted]),
    )
    for (const place of places) {
      const found = await folder.find(place)
      if (found === undefined) continue
      if (found.byteLength > limits.mediaBytesMax) return 'too large'
      return importedFile(found, contentType).catch(() => undefined)
    }
    return undefined
  }
}

/**
 * Returns the candidate paths of a file. For a resized image (`images/size/w600/2024/05/a.png`), the original comes
 * first.
 */
function sizesOf(inner: string): readonly string[] {
  const whole = inner.replace(/^images\/size\/w\d+(?:h\d+)?\/(?:format\/\w+\/)?/, 'images/')
  return [...new Set([whole, inner])]
}
