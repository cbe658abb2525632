/** Finds the file behind a link, in the folder or on the old site, or reports why it is not imported. */

import { posix } from 'node:path'
import { contentTypeFromName } from '../../../../buckets/media/file-types.ts'
import { parseMediaId } from '../../../../buckets/media/urls.ts'
import { parseUrl } from '../../../common/encoding/text.ts'
import { relativeTo, type Site } from '../sites/site.ts'
import type { FetchedMedia } from '../source/fetched-media.ts'
import { isMarkdownName, isTextName } from '../source/file-names.ts'
import { lostUrls, missingFiles, type ImportedFile } from '../source/import-source.ts'
import { unknownSite } from '../source/resolve-files.ts'
import { textBytesMax, type SourceFolder } from '../source/source-folder.ts'
import { isImagePath, markdownLink } from '../text/links.ts'
import { rewriteProse } from '../text/literals.ts'
import type { Note } from '../text/notes.ts'
import {
  stripOrigin,
  stripLinkPrefix,
  toAlias,
  toLinkPrefix,
  withScheme,
  type OldSiteUrl,
} from '../text/old-site.ts'
import { extractPath } from '../text/slugs.ts'
import { findImage, locateFile, resolveInFolder } from './images.ts'

export interface LinkContext {
  readonly files: SourceFolder
  readonly site: Site | undefined
  readonly oldSite: OldSiteUrl
  /** Undefined if nothing is downloaded. */
  readonly fetched: FetchedMedia | undefined
  /** The linking post's file, and its URL on the old site. */
  readonly path: string
  readonly oldUrl: string | undefined
}

/** Where hosted platforms keep the images of their blogs. */
const platformHost =
  /^(?:(?:cdn-images-\d|miro)\.medium\.com|substackcdn\.com|(?:substack-post-media|dev-to-uploads)\.s3\.amazonaws\.com|cdn\.hashnode\.com|static\.wixstatic\.com|[\w.-]+\.website-files\.com|i\.snap\.as)$/

/** An autolink to a file, but not a link destination in angle brackets. */
const fileAutolink = /(?<!\][(:]\s{0,9})<(https?:\/\/[^\s<>/]+\/[^\s<>]*\.(?!html?>)\w{2,4})>/g

/** Converts autolinks to the site's own files to inline links, whose destination can become a local path. */
export function expandFileAutolinks(body: string, oldSite: OldSiteUrl): string {
  if (!body.includes('<http')) return body
  return rewriteProse(body, (masked) =>
    masked.replace(fileAutolink, (autolink, url: string) =>
      stripOrigin(url, oldSite) === undefined ? autolink : markdownLink(url, url),
    ),
  )
}

export async function findLinkedFile(
  context: LinkContext,
  target: string,
  notes: Note[],
): Promise<ImportedFile | undefined> {
  const { files, site, oldSite, fetched, path } = context
  const local = stripOrigin(target, oldSite)
  if (local === undefined) return findOnOtherHost(context, target, notes)
  if (/^\s*[#?]/.test(local)) return undefined
  const oldPath = resolveOldPath(context, local)
  const candidates = listCandidates(context, local)
  const problems: Note[] = []
  for (const candidate of candidates) {
    const file = await findImage(files, path, candidate, problems, site?.isVault)
    if (file !== undefined)
      return oldPath === undefined ? file : { ...file, oldPaths: [extractPath(oldPath)] }
  }
  const text = target.slice(0, 200)
  if (contentTypeFromName(extractPath(local)) === undefined) {
    if (await hasStaticFile(context, candidates))
      notes.push({
        kind: lostUrls.unsupported,
        text: `${text} is in the folder: host it elsewhere and change the link`,
      })
    else if (local !== target && /\.(?!html?$|php$|xml$)[a-z]\w{1,3}$/i.test(extractPath(local)))
      notes.push({ kind: lostUrls.remote, text })
    return undefined
  }
  const [problem] = problems
  if (
    fetched !== undefined &&
    oldPath !== undefined &&
    problem?.kind !== missingFiles.largeImages &&
    parseMediaId(local) === undefined
  ) {
    const isUrl = local !== target || (local.startsWith('/') && site?.addsBasePath !== true)
    const url = parseUrl(isUrl ? withScheme(target) : oldPath, parseUrl(oldSite.origin ?? ''))
    if (url !== undefined) {
      const file = await fetched.fetch(url.href, notes)
      return file && { ...file, oldPaths: [extractPath(oldPath)] }
    }
    notes.push({ kind: unknownSite, text: `the file ${text}` })
  }
  if (problem !== undefined) notes.push(problem)
  else if (local !== target)
    notes.push({
      kind: lostUrls.remote,
      text: `${text} is not in the folder: download it with --fetch-media`,
    })
  return undefined
}

/** @returns the URL path that a browser requested for the link, if it is known. */
function resolveOldPath(
  { oldSite: { basePath }, oldUrl }: LinkContext,
  local: string,
): string | undefined {
  const base = toLinkPrefix(basePath)
  if (local.startsWith('/')) return local.startsWith(`${base}/`) ? local : base + local
  const page = toPageUrl(oldUrl, basePath)
  return page && parseUrl(local, `http://localhost${page}`)?.pathname
}

/** The path that a post's relative links start from. */
export function toPageUrl(oldUrl: string | undefined, basePath: string): string | undefined {
  if (!oldUrl) return undefined
  return `${toLinkPrefix(basePath)}/${toAlias(oldUrl)}`.replace(/(?<!\.html?|\/)$/, '/')
}

/** The link as written, without the site's base path, in each static folder, and beside the post or its translations. */
function listCandidates(
  { site, oldSite, oldUrl, path: file }: LinkContext,
  local: string,
): readonly string[] {
  const translations = site?.listTranslationPaths?.(file) ?? []
  if (!local.startsWith('/'))
    return [local, ...translations.map((other) => `/${posix.dirname(other)}/${local}`)]
  const path = stripLinkPrefix(local, oldSite.basePath).slice(1)
  const bundles = oldUrl
    ? [file, ...translations].map(
        (page) => [page.replace(/(?:\/_?index(?:\.[\w-]+)?)?\.\w+$/, ''), toAlias(oldUrl)] as const,
      )
    : []
  const mounted = [...(site?.staticFolders ?? []), ...bundles].flatMap(([folder, at]) => {
    const inner = relativeTo(at, path)
    return inner === undefined || folder === '' ? [] : [`/${folder}/${inner}`]
  })
  return [...new Set([local, `/${path}`, ...mounted])]
}

/** Whether the link leads to a file that the generator copied unchanged, which excludes the source of a page. */
async function hasStaticFile(
  { files, path }: LinkContext,
  candidates: readonly string[],
): Promise<boolean> {
  for (const candidate of candidates) {
    const target = candidate.replace(/[?#].*/s, '').replace(/(?<=\w\/)$/, 'index.html')
    const inside = resolveInFolder(path, target) ?? ''
    // `public` may be the generator's output, which has every page.
    const isOutput =
      isTextName(inside) &&
      (await files.find(`public/${inside}`)) !== undefined &&
      (await files.find('public/index.html')) !== undefined
    if (isMarkdownName(inside) || isOutput) continue
    const file = await locateFile(files, path, target, inside, false)
    if (file === undefined) continue
    const mayBePage =
      (isTextName(inside) || /\.(?:xml|json)$/.test(inside)) && file.byteLength <= textBytesMax
    return (
      !mayBePage ||
      !/^(?:---|\+\+\+)\s/.test(new TextDecoder().decode((await file.bytes()).subarray(0, 8)))
    )
  }
  return false
}

async function findOnOtherHost(
  context: LinkContext,
  target: string,
  notes: Note[],
): Promise<ImportedFile | undefined> {
  const { files, path, fetched } = context
  const url = parseUrl(withScheme(target))
  if (url === undefined || !/^https?:$/.test(url.protocol)) return undefined
  if (fetched !== undefined && platformHost.test(url.host)) return fetched.fetch(url.href, notes)
  if (contentTypeFromName(url.pathname) === undefined) return undefined
  const text = target.slice(0, 200)
  // The host may be an earlier domain of the site, or an unrelated site with the same path.
  if ((await findImage(files, path, url.pathname, [])) !== undefined)
    notes.push({
      kind: lostUrls.remote,
      text: `${text} is also in the folder: if that was your site, import again with --old-site ${url.host}`,
    })
  else if (fetched !== undefined && isImagePath(url.pathname))
    notes.push({ kind: 'images on other sites, which are not downloaded', text })
  return undefined
}
