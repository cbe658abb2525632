/**
 * The Micropub endpoint and its media endpoint.
 *
 * Source: W3C Recommendation "Micropub", 23 May 2017; `post-status`, `visibility`, `mp-slug`, `q=category` and the list of
 * posts are extensions of indieweb.org/Micropub-extensions.
 */

import type { Context } from 'hono'
import { z } from 'zod'

import { mediaPath } from '../../../../buckets/media/urls.ts'
import { limits } from '../../../kernel/limits.ts'
import { containsAll, decodeUri, parseUrl, parseSearchTerms } from '../../../kernel/text.ts'
import type { PostView } from '../../../store/blog/blog.ts'
import { appPaths } from '../../urls/links.ts'
import type { AppContext } from '../../context/app-context.ts'
import { parseBoundary } from '../../files/multipart.ts'
import { storeUpload, type UploadedFile } from '../../files/uploads.ts'
import type { Env } from '../../request/env.ts'
import {
  AppError,
  checked,
  reply,
  TwoTokensError,
  withJsonErrors,
  type Handler,
} from '../common/app-error.ts'
import * as posts from '../common/app-posts.ts'
import { listAccesses, recordServed, type AppVisit } from '../common/accesses.ts'
import { withBody } from '../common/body.ts'
import { listPosts } from '../common/post-list.ts'
import { bearerToken, demandGrant, demandHolder, toRead, toUpload } from '../common/rights.ts'
import { changePost, type AppEdit } from '../editing/change-post.ts'
import { convertContent, mediaProperties } from './entry-text.ts'
import { entryOf, fieldsFrom, updated } from './entry.ts'
import {
  readSubmission,
  type MicropubRequest,
  type Properties,
  type Submission,
} from './request.ts'

const pagingSchema = z.object({
  limit: z.coerce.number().int().min(1).catch(20),
  // Skipped posts are read, so deeper pages need the cursor.
  offset: z.coerce.number().int().min(0).max(10_000).default(0),
  after: z.string().default(''),
})

/** Finds a post by its current or former public URL, or its editor URL. */
async function postAt(visit: AppVisit, address: string): Promise<PostView> {
  const { blog, links } = visit.web
  const url = parseUrl(address)
  const path = url?.host === new URL(links.origin).host ? url.pathname : ''
  const [, inEditor, name] = /^\/(admin\/)?(?:posts|pages)\/([^/]+)\/?$/.exec(path) ?? []
  if (name === undefined)
    throw new AppError('invalid_request', 'url does not identify a post on this blog.')
  const id = inEditor === undefined ? await blog.posts.findOwnerId({ slug: decodeUri(name) }) : name
  return posts.demandPost(visit, id ?? '')
}

function sourceOf(web: AppContext, post: PostView, wanted: readonly string[] = []): object {
  const properties = { ...entryOf(web, post), url: [posts.addressOf(web, post)] }
  if (wanted.length === 0) return { type: ['h-entry'], properties }
  const chosen = Object.entries(properties).filter(([name]) => wanted.includes(name))
  return { properties: Object.fromEntries(chosen) }
}

async function source(visit: AppVisit, asked: URLSearchParams): Promise<object> {
  demandGrant(visit.holder, toRead)
  const url = asked.get('url')
  if (url === null) {
    const page = await listPosts(visit, checked(pagingSchema, Object.fromEntries(asked)))
    const items = page.posts.map((post) => sourceOf(visit.web, post))
    return { items, ...(page.after !== undefined && { paging: { after: page.after } }) }
  }
  const post = await postAt(visit, url)
  const wanted = [...asked.getAll('properties[]'), ...asked.getAll('properties')]
  await recordServed(visit, [post], 'read')
  return sourceOf(visit.web, post, wanted)
}

export const query: Handler = withJsonErrors(async (web, c) => {
  const holder = await demandHolder(web, bearerToken(c.req.raw.headers))
  const asked = new URL(c.req.url).searchParams
  // Apps test their token with a request that has no query.
  switch (asked.get('q') ?? 'config') {
    case 'config':
      return reply({
        'media-endpoint': web.links.absolute(appPaths.media),
        'syndicate-to': [],
        visibility: ['public', 'unlisted'],
        q: ['config', 'source', 'syndicate-to', 'category'],
      })
    case 'syndicate-to':
      return reply({ 'syndicate-to': [] })
    case 'category': {
      const words = parseSearchTerms(asked.get('filter') ?? '')
      const names = (await web.blog.listings.tags()).map(({ name }) => name)
      return reply({ categories: names.filter((name) => containsAll([name], words)) })
    }
    case 'source':
      return reply(await source({ web, holder }, asked))
    default:
      throw new AppError('invalid_request', 'q must be config, source, syndicate-to or category.')
  }
})

/** A token in the header is verified before the body is read. */
async function receive(
  web: AppContext,
  { req: { raw: request } }: Context<Env>,
  act: (visit: AppVisit, submission: Submission) => Promise<Response>,
): Promise<Response> {
  const token = bearerToken(request.headers)
  const byHeader = token === undefined ? undefined : await demandHolder(web, token)
  const type = request.headers.get('content-type')
  const withFiles = limits.mediaBytesMax + limits.uploadFormBytesMax
  const bytesMax = parseBoundary(type) === undefined ? limits.requestBytesMax : withFiles
  return withBody(web, request, bytesMax, async (body) => {
    const submission = await readSubmission(type, body)
    if (token !== undefined && (submission.token ?? token) !== token) throw new TwoTokensError()
    return act({ web, holder: byHeader ?? (await demandHolder(web, submission.token)) }, submission)
  })
}

/** @returns the file's URL. */
async function store({ web, holder }: AppVisit, sent: UploadedFile): Promise<string> {
  const { file } = await storeUpload(web.blog.media, sent, holder.name)
  return web.links.absolute(mediaPath(file))
}

async function create(visit: AppVisit, sent: Properties, { files }: Submission): Promise<PostView> {
  demandGrant(visit.holder, ['create', 'draft'])
  const entry = { ...(await convertContent(visit.web, sent)) }
  for (const file of files.filter(({ property }) => mediaProperties.includes(property))) {
    entry[file.property] = [...(entry[file.property] ?? []), await store(visit, file)]
  }
  return posts.createPost(visit, fieldsFrom(visit.web, entry))
}

async function toEdit(
  { web, holder }: AppVisit,
  post: PostView,
  request: MicropubRequest,
): Promise<AppEdit> {
  const replace = await convertContent(web, request.replace)
  const add = await convertContent(web, request.add)
  const isForm = 'content' in replace
  const wasServed = listAccesses(holder, post.id).some(({ revision }) => revision === post.revision)
  return {
    isForm,
    // The tag list of a stale form must not remove tags that the app was never served.
    hasExplicitTags: wasServed || !isForm || !('category' in replace),
    change(base) {
      const entry = entryOf(web, base)
      // A stated status counts even if this server already has it: the post may be public elsewhere.
      const stated = ['post-status', 'visibility'].filter((name) => name in replace || name in add)
      return fieldsFrom(web, updated(entry, { ...request, replace, add }), entry, stated)
    },
  }
}

async function carryOut(visit: AppVisit, submission: Submission): Promise<Response> {
  const { web, holder } = visit
  const request = submission.request()
  const { action } = request
  if (action === 'create') {
    if (!request.type.includes('h-entry')) {
      throw new AppError('invalid_request', 'Only posts of type h-entry are supported.')
    }
    const post = await create(visit, request.properties, submission)
    return reply(undefined, 201, { location: posts.addressOf(web, post) })
  }
  demandGrant(holder, [action === 'update' ? 'update' : 'delete'])
  const before = await postAt(visit, request.url)
  if (action === 'delete') {
    await posts.deletePost(visit, before)
    return reply(undefined, 204)
  }
  if (action === 'update' && (request.replace ?? request.add ?? request.delete) === undefined) {
    throw new AppError('invalid_request', 'An update must be JSON with replace, add or delete.')
  }
  const post = await (action === 'undelete'
    ? posts.undeletePost(visit, before)
    : changePost(visit, before, await toEdit(visit, before, request)))
  const location = posts.addressOf(web, post)
  return location === request.url ? reply(undefined, 204) : reply(undefined, 201, { location })
}

export const write: Handler = withJsonErrors((web, c) => receive(web, c, carryOut))

export const upload: Handler = withJsonErrors((web, c) =>
  receive(web, c, async (visit, { files }) => {
    demandGrant(visit.holder, toUpload)
    const file = files.find(({ property }) => property === 'file')
    if (file === undefined) throw new AppError('invalid_request', 'Send a form with a part "file".')
    const url = await store(visit, file)
    return reply({ url }, 201, { location: url })
  }),
)
