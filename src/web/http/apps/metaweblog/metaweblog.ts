/**
 * The MetaWeblog API, for older apps. The password must be a token, never an account password, so this endpoint cannot
 * bypass the login rate limit. `system.multicall` is not supported.
 *
 * Source: "RFC: MetaWeblog API", 2002; Blogger API 1.0; Really Simple Discovery 1.0.
 */

import type { Context } from 'hono'
import { z } from 'zod'

import { mediaPath } from '../../../../../buckets/media/urls.ts'
import { defaultFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import type { Grant } from '../../admin/apps/authorization.ts'
import { appPaths, tagPath } from '../../urls/links.ts'
import type { AppContext } from '../../context/app-context.ts'
import { storeUpload } from '../../files/uploads.ts'
import { escapeHtml } from '../../../../common/encoding/text.ts'
import { getHeads } from '../../../../common/blog/heads.ts'
import type { Env } from '../../request/env.ts'
import { AppError, validate, toFailure } from '../common/app-error.ts'
import * as posts from '../common/app-posts.ts'
import { listAccesses, recordServed, type TokenContext } from '../common/accesses.ts'
import { withBody } from '../common/body.ts'
import { listPosts } from '../common/post-list.ts'
import { requireGrant, requireToken, readGrants, uploadGrants } from '../common/permissions.ts'
import { changePost } from '../editing/change-post.ts'
import { readStructChanges, toPostStruct } from './post-struct.ts'
import { readCall, writeFault, writeResult, type XmlValue } from './xml-rpc.ts'

/** A file of 24 MiB in base64. It is in memory four times while it is read. */
const callBytesMax = 34_000_000
/** The number of recent revisions whose timestamps an app may still hold as a draft's date. */
const recentRevisionsMax = 50
/** The conventional XML-RPC fault code for an unknown method. */
const unknownMethod = -32_601

/**
 * @param params - the parameters after the credentials.
 * @param id - the blog or post id that precedes them.
 */
type MethodHandler = (
  context: TokenContext,
  params: readonly XmlValue[],
  id: string,
) => Promise<XmlValue>

interface Method {
  /** The token needs one of these scopes. If omitted, any token is accepted. */
  readonly grants?: readonly Grant[]
  /** The number of parameters before the credentials. Defaults to 1. */
  readonly leading?: number
  readonly run: MethodHandler
}

const isSet = (flag: XmlValue | undefined): boolean => flag === true || flag === 1

const getUsersBlogs: MethodHandler = async ({ web: { blog, links } }) => [
  {
    blogid: blog.site,
    blogName: (await blog.settings()).title,
    url: links.absolute('/'),
    xmlrpc: links.absolute(appPaths.xmlRpc),
  },
]

const newPost: MethodHandler = async (context, [struct, publish]) => {
  const fields = readStructChanges(context.web, struct, isSet(publish), defaultFields)
  return (await posts.createPost(context, fields)).id
}

const editPost: MethodHandler = async (context, [struct, publish], id) => {
  const post = await posts.requirePost(context, id)
  const page = { limit: recentRevisionsMax, seen: getHeads(post) }
  const history = await context.web.blog.posts.revisions(id, page)
  const times = [post.savedAt, ...(history?.revisions.map(({ savedAt }) => savedAt) ?? [])]
  await changePost(context, post, {
    change: (base) => readStructChanges(context.web, struct, isSet(publish), base, times),
    isForm: true,
    hasExplicitTags: false,
  })
  return true
}

const getPost: MethodHandler = async (context, _params, id) => {
  const post = await posts.requirePost(context, id)
  if (post.status === 'deleted') throw new AppError('invalid_request', 'This post is deleted.')
  // Open Live Writer also calls this after each save, for the permalink, without updating its editor.
  const followsSave = listAccesses(context.holder, id).some(
    ({ use, revision }) => use === 'blocked' && revision === post.revision,
  )
  await recordServed(context, [post], followsSave ? 'read' : 'opened')
  return toPostStruct(context.web, post)
}

const getRecentPosts: MethodHandler = async (context, [count = 20]) => {
  const page = await listPosts(context, { limit: validate(z.coerce.number().int(), count) })
  return page.posts.map((post) => toPostStruct(context.web, post))
}

const deletePost: MethodHandler = async (context, _params, id) => {
  await posts.deletePost(context, await posts.requirePost(context, id))
  return true
}

const getCategories: MethodHandler = async ({ web: { blog, links } }) =>
  (await blog.listings.tags()).map(({ tag, name }) => ({
    categoryId: tag,
    categoryName: name,
    title: name,
    description: name,
    htmlUrl: links.absolute(tagPath(tag)),
    rssUrl: links.absolute(`${tagPath(tag)}/feed.atom`),
  }))

const newMediaObject: MethodHandler = async ({ web, holder }, [struct]) => {
  const { name, bits } = validate(z.object({ name: z.string(), bits: z.string() }), struct)
  const sent = { name, bytes: Buffer.from(bits, 'base64') }
  const { file } = await storeUpload(web.blog.media, sent, holder.name, {
    isByToken: holder.app === undefined,
    role: holder.app?.account.role,
  })
  return { url: web.links.absolute(mediaPath(file)), file: file.name, type: file.contentType }
}

const methods: ReadonlyMap<string, Method> = new Map<string, Method>([
  ['blogger.getUsersBlogs', { run: getUsersBlogs }],
  ['metaWeblog.getUsersBlogs', { run: getUsersBlogs }],
  ['metaWeblog.newPost', { run: newPost }],
  ['metaWeblog.editPost', { run: editPost, grants: ['update'] }],
  ['metaWeblog.getPost', { run: getPost, grants: readGrants }],
  ['metaWeblog.getRecentPosts', { run: getRecentPosts, grants: readGrants }],
  ['blogger.deletePost', { run: deletePost, grants: ['delete'], leading: 2 }],
  ['metaWeblog.deletePost', { run: deletePost, grants: ['delete'], leading: 2 }],
  ['metaWeblog.getCategories', { run: getCategories }],
  ['metaWeblog.newMediaObject', { run: newMediaObject, grants: uploadGrants }],
])

async function dispatch(web: AppContext, body: Buffer): Promise<string> {
  const { method, params } = readCall(body)
  const { run, grants, leading = 1 } = methods.get(method) ?? {}
  if (run === undefined) {
    return writeFault(
      unknownMethod,
      `Unknown method. Supported methods: ${[...methods.keys()].join(', ')}.`,
    )
  }
  const [id, _name, password, ...others] = params.slice(leading - 1)
  const holder = await requireToken(web, typeof password === 'string' ? password.trim() : '')
  if (grants !== undefined) requireGrant(holder, grants)
  return writeResult(await run({ web, holder }, others, typeof id === 'string' ? id : ''))
}

function xmlResponse(xml: string, type: string): Response {
  const headers = { 'content-type': `${type}; charset=utf-8`, 'cache-control': 'private, no-store' }
  return new Response(`<?xml version="1.0" encoding="UTF-8"?>\n${xml}\n`, { headers })
}

/**
 * Faults are sent with status 200 and use an HTTP status as their code. Code 403 makes apps prompt for the password.
 */
export async function call(web: AppContext, c: Context<Env>): Promise<Response> {
  const xml = await withBody(web, c, callBytesMax, (body) => dispatch(web, body)).catch(
    (error: unknown) => {
      const { status, code, description } = toFailure(web, c, error)
      return writeFault(
        code === 'invalid_token' || code === 'unauthorized'
          ? 403
          : code === 'forbidden'
            ? 401
            : status,
        description,
      )
    },
  )
  return xmlResponse(xml, 'text/xml')
}

export function rsd({ blog, links }: AppContext): Response {
  const [home, api] = ['/', appPaths.xmlRpc].map((path) => escapeHtml(links.absolute(path)))
  const xml = `<rsd version="1.0" xmlns="http://archipelago.phrasewise.com/rsd"><service>
<engineName>Ringpost</engineName><engineLink>${home}</engineLink><homePageLink>${home}</homePageLink>
<apis><api name="MetaWeblog" preferred="true" apiLink="${api}" blogID="${blog.site}"/></apis>
</service></rsd>`
  return xmlResponse(xml, 'application/rsd+xml')
}

/** Open Live Writer looks for this at a fixed path. Without it, it HTML-escapes titles. */
export function manifest(): Response {
  const xml = `<manifest xmlns="http://schemas.microsoft.com/wlw/manifest/weblog"><options>
<clientType>Metaweblog</clientType>
<requiresHtmlTitles>No</requiresHtmlTitles>
<supportsPassword>No</supportsPassword>
</options></manifest>`
  return xmlResponse(xml, 'application/wlwmanifest+xml')
}
