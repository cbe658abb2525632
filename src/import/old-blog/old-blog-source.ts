/**
 * The import source for the records defined in `old-post.ts`. They are streamed twice: first for authors, files, ids
 * and slugs, then for bodies and comments.
 */

import {
  SourceError,
  type SourceItem,
  type ImportSource,
  type SourceListener,
  type TargetBlog,
  type ImportedFile,
  type ImportPlan,
} from '../source/import-source.ts'
import { contentTypeOf, originalOf } from '../../../buckets/media/file-types.ts'
import { limits } from '../../kernel/limits.ts'
import { parseUrl } from '../../kernel/text.ts'
import { plainLine } from '../html/html-tree.ts'
import { plainHost, pathOf } from '../text/slugs.ts'
import { filesOf, resolveFiles, InlineFiles } from '../source/resolve-files.ts'
import type { FormatOptions, OldSite } from '../source/resolve-files.ts'
import { fileFaults, type XmlPart } from '../source/xml-records.ts'
import type { OldPost, OldRecord } from './old-post.ts'
import { idAndSlugOf, PostPlan } from './post-plan.ts'
import { readComments, isTag, leftOutAs, offsetOf, originOf, readPost } from './source-post.ts'
import { stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { openSourceFolder, importedFile, type SourceFolder } from '../source/source-folder.ts'
import { TagAddresses } from '../text/plain-text.ts'
import { zoneOfOffsets, type OffsetTime } from '../text/dates.ts'

/** Reads all records, from the first one on. Only the first pass has a listener. */
export type ReadRecords = (
  blog: TargetBlog,
  listener?: SourceListener,
) => AsyncIterable<XmlPart<OldRecord>>

/** @param bundledUploads - the old site's files, used unless `--media` is given. Closing the source closes them. */
export async function openOldBlog(
  path: string,
  read: ReadRecords,
  options: FormatOptions,
  ownUploads?: Uploads,
): Promise<ImportSource> {
  const given = options.media === undefined ? ownUploads : undefined
  const uploads = given ?? (await openUploads(path, options.media))
  return {
    readsIn: 'bytes',
    isFetching: options.fetched !== undefined,
    close: async () => ownUploads?.close?.(),
    plan: async (listener, blog) => {
      const plan = new PostPlan()
      plan.addSite(options.oldSite ?? '')
      const found = await firstPass(path, read(blog, listener), plan, listener, blog)
      return { ...found, posts: () => posts(read(blog), plan, options, uploads, listener) }
    },
  }
}

async function firstPass(
  path: string,
  records: AsyncIterable<XmlPart<OldRecord>>,
  plan: PostPlan,
  listener: SourceListener,
  blog: TargetBlog,
): Promise<Omit<ImportPlan, 'posts'>> {
  /**
   * Exports do not name a time zone, but each post has a local and a UTC time. One sample per month is enough to infer
   * it.
   */
  const offsets = new Map<string, OffsetTime>()
  const faults = new Set<string>()
  const tags = new TagAddresses()
  let isEmpty = true
  let number = 0
  let broken = 0

  const planPost = async (post: OldPost): Promise<void> => {
    const reason = leftOutAs(post)
    if (reason !== undefined) {
      const count = post.comments?.length ?? 0
      const comments = count === 0 ? '' : ` (comments: ${count})`
      listener.noted(originOf(post), { kind: reason, text: `not imported${comments}` })
      return
    }
    await plan.addPost(number++, post, blog.importedSlug)
    for (const { slug = '', name } of post.terms?.filter(isTag) ?? []) {
      tags.add(slug, plainLine(name))
    }
    const time = offsetOf(post)
    if (time === undefined) return
    offsets.set(`${new Date(time.ms).toISOString().slice(0, 7)} ${time.offsetMs}`, time)
  }

  for await (const part of records) {
    isEmpty &&= part.kind === 'fault'
    if (part.kind === 'post') await planPost(part.post)
    else if (part.kind === 'shared') plan.addShared(part.key, part.html)
    else if (part.kind === 'author') plan.addAuthor(part)
    else if (part.kind === 'site') plan.addSite(part.address, part.isExact)
    else if (part.kind === 'file') {
      plan.addFile(part.file)
      const text = `comments: ${part.file.commentsCount}`
      const kind = 'skipped: comments on attachment pages'
      if (part.file.commentsCount > 0) listener.noted(originOf(part.file), { kind, text })
    } else if (part.kind === 'broken') {
      broken += 1
      listener.failed(part.name === '' ? 'an item' : `"${part.name.slice(0, 60)}"`, part.reason)
    } else if (!faults.has(part.fault)) {
      faults.add(part.fault)
      listener.noted(path, fileFaults[part.fault])
    }
  }
  for (const table of plan.unshownTables()) {
    listener.noted(table, { kind: 'skipped: tables not used by any post', text: 'not imported' })
  }
  if (isEmpty) {
    throw new SourceError(`${path} is not a WordPress or Blogger export: no records found`)
  }
  const timeZone = zoneOfOffsets([...offsets.values()])
  return { total: number + broken, timeZone, tagAddresses: tags.found }
}

/** The media hosts of WordPress, Blogger, Squarespace, Wix, Tumblr and LiveJournal. */
const fileHosts =
  /(?:^|\.)(?:files\.wordpress|blogger\.googleusercontent|bp\.blogspot|images\.squarespace-cdn|static1\.squarespace|static\.wixstatic|media\.tumblr|pics\.livejournal)\.com$/

function isUpload(target: string, { hosts, site }: PostPlan): boolean {
  const host = parseUrl(target, parseUrl(site))?.host ?? ''
  const isFile = contentTypeOf(pathOf(target)) !== undefined
  return (
    /\/(?:uploads|files)\//.test(target) ||
    fileHosts.test(host) ||
    (isFile && (hosts.has(plainHost(host)) || /^\/(?!\/)/.test(target)))
  )
}

async function* posts(
  records: AsyncIterable<XmlPart<OldRecord>>,
  plan: PostPlan,
  options: FormatOptions,
  uploads: Uploads | undefined,
  listener: SourceListener,
): AsyncGenerator<SourceItem, void, undefined> {
  const oldSite: OldSite = {
    isUpload: (target) => isUpload(target, plan),
    find: async (target) => (uploads === undefined ? undefined : await findUpload(uploads, target)),
    fetched: options.fetched,
    address: plan.site,
  }
  let number = 0
  for await (const part of records) {
    if (part.kind !== 'post' || leftOutAs(part.post) !== undefined) continue
    const names = plan.renamed.get(number++) ?? idAndSlugOf(part.post)
    const inline = new InlineFiles()
    const text = inline.takeFrom(part.post.text)
    const post = readPost({ ...part.post, text }, names, plan, options.html)
    const { comments = [], commentsLeftOut = 0, customFields = [], isMarkdown = false } = part.post
    if (commentsLeftOut > 0) {
      const mib = limits.wxrCommentsCharsMax / 1_048_576
      const text = `${commentsLeftOut} of its comments exceeded the limit of ${mib} MiB per post`
      listener.noted(post.origin, { kind: 'skipped: comments beyond the per-post limit', text })
    }
    yield {
      post,
      original: {
        text,
        syntax: isMarkdown ? 'markdown' : 'html',
        fields: customFields,
        hosts: plan.hosts,
      },
      resolveFiles: (there) => resolveFiles(post.body, filesOf(oldSite, post.body, there), inline),
      comments: (id) =>
        readComments(comments, { ...post, id }, (note) => listener.noted(post.origin, note)),
    }
  }
}

/** A copy of the site's uploads folder. */
export type Uploads = Pick<SourceFolder, 'find' | 'close'>

const usualPlaces = ['wp-content/uploads', 'uploads']

/** @param mediaFolder - the value of `--media`. By default the usual folders next to the export are tried. */
export async function openUploads(
  file: string,
  given: string | undefined,
): Promise<Uploads | undefined> {
  if (given !== undefined) return openSourceFolder(given)
  for (const place of usualPlaces) {
    const folder = join(dirname(file), place)
    const facts = await stat(folder).catch(() => undefined)
    if (facts?.isDirectory() === true) return openSourceFolder(folder)
  }
  return undefined
}

/** @param target - the file's address on the old site. */
async function findUpload(
  uploads: Uploads,
  target: string,
): Promise<ImportedFile | 'too large' | undefined> {
  const path = pathOf(target).replace(/^.*?(?:wp-content\/uploads|uploads|files|public)\//, '')
  const contentType = contentTypeOf(path)
  if (contentType === undefined || path.split('/').includes('..')) return undefined
  // Fall back to the original if a resized image is missing.
  const found = (await uploads.find(path)) ?? (await uploads.find(originalOf(path)))
  if (found === undefined) return undefined
  if (found.byteLength > limits.mediaBytesMax) return 'too large'
  return { ...(await importedFile(found, contentType)), formerly: [originalOf(pathOf(target))] }
}
