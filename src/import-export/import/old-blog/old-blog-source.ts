/**
 * The import source for the records defined in `old-post.ts`. They are streamed twice: first for authors, files, ids
 * and slugs, then for bodies and comments.
 */

import {
  chooseZone,
  SourceError,
  type SourceItem,
  type ImportSource,
  type SourceListener,
  type TargetBlog,
  type ImportedFile,
  type ImportPlan,
} from '../source/import-source.ts'
import { contentTypeFromName, stripThumbnailSuffix } from '../../../../buckets/media/file-types.ts'
import { limits } from '../../../common/limits.ts'
import { parseUrl } from '../../../common/encoding/text.ts'
import { htmlToLine } from '../html/html-tree.ts'
import { normalizeHost, extractPath } from '../text/slugs.ts'
import {
  createUploadFinder,
  resolveFiles,
  resolveImage,
  withSocialImage,
  InlineFiles,
  type FormatOptions,
  type OldSite,
} from '../source/resolve-files.ts'
import { fileFaults, type XmlPart } from '../source/xml-records.ts'
import type { OldPost, OldRecord } from './old-post.ts'
import type { RedirectRule } from '../source/redirect-rule.ts'
import { planRedirects } from '../source/plan-redirects.ts'
import { OldProfiles } from './old-profiles.ts'
import { deriveIdAndSlug, PostPlan } from './post-plan.ts'
import {
  readComments,
  isTag,
  getSkipReason,
  getUtcOffset,
  describePost,
  readPost,
  resolveStatus,
} from './source-post.ts'
import { stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { openSourceFolder, importedFile, type SourceFolder } from '../source/source-folder.ts'
import { isZipName, openFolder } from '../source/zip-folder.ts'
import { SourceFields } from '../text/source-fields.ts'
import { inferTimeZone, type OffsetTime } from '../text/dates.ts'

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
  bundledUploads?: Uploads,
): Promise<ImportSource> {
  const bundled = options.media === undefined ? bundledUploads : undefined
  const uploads = bundled ?? (await openUploads(path, options.media))
  return {
    progressUnit: 'bytes',
    isFetching: options.fetched !== undefined,
    close: async () => (bundledUploads ?? uploads)?.close?.(),
    plan: async (listener, blog) => {
      const plan = new PostPlan(options.oldSite)
      const profiles = new OldProfiles()
      const found = await firstPass(path, read(blog, listener), { plan, profiles }, listener, blog)
      const oldSite: OldSite = {
        isUpload: (target) => isUpload(target, plan),
        find: async (target) => uploads && (await findUpload(uploads, target)),
        fetched: options.fetched,
        link: plan.link,
      }
      const zone = chooseZone(blog, found.timeZone)
      return {
        ...found,
        profiles: profiles.list(plan, (url) => resolveImage(url, oldSite), listener),
        posts: () => readPosts(read(blog), plan, { ...options, zone }, oldSite, listener),
      }
    },
  }
}

async function firstPass(
  path: string,
  records: AsyncIterable<XmlPart<OldRecord>>,
  { plan, profiles }: { readonly plan: PostPlan; readonly profiles: OldProfiles },
  listener: SourceListener,
  blog: TargetBlog,
): Promise<Omit<ImportPlan, 'posts'>> {
  /**
   * Exports do not name a time zone, but each post has a local and a UTC time. One sample per month is enough to infer
   * it.
   */
  const offsets = new Map<string, OffsetTime>()
  const rules: RedirectRule[] = []
  const faults = new Set<string>()
  let isEmpty = true
  let number = 0
  let broken = 0
  let language: string | undefined
  let timeZone: string | undefined

  const planPost = async (post: OldPost): Promise<void> => {
    const reason = getSkipReason(post)
    if (reason !== undefined) {
      const count = post.comments?.length ?? 0
      const comments = count === 0 ? '' : ` (comments: ${count})`
      listener.noted(describePost(post), { kind: reason, text: `not imported${comments}` })
      return
    }
    profiles.addPost(post)
    await plan.addPost(number++, post, resolveStatus(post, []), blog.importedSlug)
    for (const { slug = '', name } of post.terms?.filter(isTag) ?? []) {
      plan.tagRedirects.add(slug, htmlToLine(name))
    }
    const time = getUtcOffset(post)
    if (time === undefined) return
    offsets.set(`${new Date(time.ms).toISOString().slice(0, 7)} ${time.offsetMs}`, time)
  }

  for await (const part of records) {
    isEmpty &&= part.kind === 'fault'
    if (part.kind === 'author' || part.kind === 'term') profiles.add(part)
    if (part.kind === 'post') await planPost(part.post)
    else if (part.kind === 'rule') rules.push(part.rule)
    else if (part.kind === 'shared') plan.addShared(part.key, part.html)
    else if (part.kind === 'author') plan.addAuthor(part)
    else if (part.kind === 'term') plan.terms.set(part.id || 'none', htmlToLine(part.name))
    else if (part.kind === 'site') {
      plan.title ||= htmlToLine(part.title ?? '')
      plan.tagline ||= htmlToLine(part.tagline ?? '')
      plan.addSite(part.link, part.isExact)
      language ??= part.language
      timeZone ??= part.timeZone
    } else if (part.kind === 'file') {
      plan.addFile(part.file)
      const text = `comments: ${part.file.commentsCount}`
      const kind = 'skipped: comments on attachment pages'
      if (part.file.commentsCount > 0) listener.noted(describePost(part.file), { kind, text })
    } else if (part.kind === 'broken') {
      broken += 1
      listener.failed(part.name === '' ? 'an item' : `"${part.name.slice(0, 60)}"`, part.reason)
    } else if (!faults.has(part.fault)) {
      faults.add(part.fault)
      listener.noted(path, fileFaults[part.fault])
    }
  }
  for (const table of plan.unusedTables()) {
    listener.noted(table, { kind: 'skipped: tables not used by any post', text: 'not imported' })
  }
  if (isEmpty) {
    throw new SourceError(`${path} is not a WordPress or Blogger export: no records found`)
  }
  timeZone ??= inferTimeZone([...offsets.values()])
  return {
    total: number + broken,
    timeZone,
    language,
    tagAddresses: plan.tags,
    redirects: [...planRedirects(rules, plan, listener), ...profiles.listRedirects()],
    siteUrls: [...plan.site.hosts].map((host) => `https://${host}/${plan.site.basePath}`),
  }
}

/** The media hosts of WordPress, Blogger, Squarespace, Wix, Tumblr and LiveJournal. */
const fileHosts =
  /(?:^|\.)(?:files\.wordpress|blogger\.googleusercontent|bp\.blogspot|images\.squarespace-cdn|static1\.squarespace|static\.wixstatic|media\.tumblr|pics\.livejournal)\.com$/

function isUpload(target: string, { site: { hosts }, link }: PostPlan): boolean {
  const host = parseUrl(target, parseUrl(link))?.host ?? ''
  const isFile = contentTypeFromName(extractPath(target)) !== undefined
  return (
    /\/(?:uploads|files)\//.test(target) ||
    fileHosts.test(host) ||
    (isFile && (hosts.has(normalizeHost(host)) || /^\/(?!\/)/.test(target)))
  )
}

async function* readPosts(
  records: AsyncIterable<XmlPart<OldRecord>>,
  plan: PostPlan,
  options: FormatOptions & { readonly zone: string },
  oldSite: OldSite,
  listener: SourceListener,
): AsyncGenerator<SourceItem, void, undefined> {
  let number = 0
  for await (const part of records) {
    if (part.kind !== 'post' || getSkipReason(part.post) !== undefined) continue
    const names = plan.renamed.get(number++) ?? deriveIdAndSlug(part.post)
    const inline = new InlineFiles()
    const text = inline.extract(part.post.text)
    const { fields = new SourceFields(part.post.customFields ?? []) } = part.post
    const post = readPost({ ...part.post, text, fields }, names, plan, options)
    const { comments = [], skippedComments = 0, isMarkdown = false } = part.post
    if (skippedComments > 0) {
      const mib = limits.wxrCommentsCharsMax / 1_048_576
      const text = `${skippedComments} of its comments exceeded the limit of ${mib} MiB per post`
      listener.noted(post.origin, { kind: 'skipped: comments beyond the per-post limit', text })
    }
    const { socialImage: stated = '', featuredImageId = '' } = part.post
    const socialImage = stated === plan.images.get(featuredImageId)?.url ? '' : stated
    yield {
      post: { ...post, socialImage },
      original: { text, syntax: isMarkdown ? 'markdown' : 'html', site: plan.site },
      fields,
      resolveFiles: async (storedBody) => {
        const find = createUploadFinder(oldSite, post.body, storedBody)
        const resolved = await resolveFiles(post.body, find, inline, plan)
        return withSocialImage(resolved, socialImage, oldSite)
      },
      comments: (id) =>
        readComments(comments, { ...post, id }, options.zone, (note) =>
          listener.noted(post.origin, note),
        ),
    }
  }
}

/** A copy of the site's uploads folder. */
export type Uploads = Pick<SourceFolder, 'find' | 'close'>

const defaultFolders = ['wp-content/uploads', 'uploads']

/** @param mediaFolder - the value of `--media`. By default the usual folders next to the export are tried, or in it if it is a folder or zip. */
async function openUploads(
  path: string,
  mediaFolder: string | undefined,
): Promise<Uploads | undefined> {
  if (mediaFolder !== undefined) return openSourceFolder(mediaFolder)
  const isFolder = (await stat(path)).isDirectory()
  const zipped = !isFolder && isZipName(path) ? await openZippedUploads(path) : undefined
  if (zipped !== undefined) return zipped
  const roots = isFolder ? [path, dirname(path)] : [dirname(path)]
  for (const folder of roots.flatMap((root) => defaultFolders.map((name) => join(root, name)))) {
    const stats = await stat(folder).catch(() => undefined)
    if (stats?.isDirectory() === true) return openSourceFolder(folder)
  }
  return undefined
}

async function openZippedUploads(path: string): Promise<Uploads | undefined> {
  const zip = await openFolder(path)
  for (const folder of defaultFolders) {
    const file = zip.paths.find((name) => `/${name}`.includes(`/${folder}/`))
    const root = file?.slice(0, `/${file}`.indexOf(`/${folder}/`) + folder.length + 1)
    if (root !== undefined) return { ...zip, find: (name) => zip.find(root + name) }
  }
  await zip.close?.()
  return undefined
}

/** @param target - the file's URL on the old site. */
async function findUpload(
  uploads: Uploads,
  target: string,
): Promise<ImportedFile | 'too large' | undefined> {
  const path = extractPath(target).replace(/^.*?(?:wp-content\/uploads|uploads|files|public)\//, '')
  const contentType = contentTypeFromName(path)
  if (contentType === undefined || path.split('/').includes('..')) return undefined
  // Fall back to the original if a resized image is missing.
  const found = (await uploads.find(path)) ?? (await uploads.find(stripThumbnailSuffix(path)))
  if (found === undefined) return undefined
  if (found.byteLength > limits.mediaBytesMax) return 'too large'
  return {
    ...(await importedFile(found, contentType)),
    oldPaths: [stripThumbnailSuffix(extractPath(target))],
  }
}
