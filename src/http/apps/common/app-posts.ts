/**
 * Reads and saves posts for an app.
 *
 *     the app reads or writes a post ─▶ its token remembers the revision ─▶ its next change is based on that one
 *
 * Neither protocol lets an app say which text it has edited. So the store merges its change with what others saved since,
 * as it does for an editor that was open for long.
 */

import type { PostFields } from '../../../../buckets/post-fields.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import type { PostInput, PostView, Saved, TokenHolder } from '../../../store/blog/blog.ts'
import { postPath } from '../../common/links.ts'
import type { Web } from '../../common/web.ts'
import { excerpt, plainText } from '../../markdown/html-cuts.ts'
import { renderPostMarkdown } from '../../markdown/markdown.ts'
import { AppError } from './app-error.ts'
import { demandGrant, demandPublishGrant, grantsOf, isOwnPost } from './rights.ts'

export interface AppVisit {
  readonly web: Web
  readonly holder: TokenHolder
}

const noteTitleCharsMax = 60
/** So much of a note is rendered to find its first words. */
const noteStartChars = 1_000
/** Versions that are looked through for the status that a deleted post had. */
const revisionsBack = 20

/** The title of a post that came without one: its first words. Empty where it has none. */
export function firstWords(markdown: string): string {
  const words = plainText(renderPostMarkdown(markdown.slice(0, noteStartChars)))
  // The cut may go through an emoji.
  return excerpt(words, noteTitleCharsMax).replace(/\p{Cs}/u, '')
}

/** A draft has no page yet, and apps open this address in a browser: it is that of the editor. */
export function addressOf({ links }: Web, post: PostView): string {
  return links.absolute(post.status === 'draft' ? `/admin/posts/${post.id}` : postPath(post))
}

/** Pages have smaller copies of a picture, and exports take it along, where a text names it by its path. */
export function withOwnPaths({ links }: Web, text: string): string {
  return text.replace(/(?<=\]\(<?|\bsrc=["'])https?:\/\/[^\s/]+(?=\/media\/)/g, (origin) =>
    origin === links.origin ? '' : origin,
  )
}

/** @throws AppError where there is none, or it is somebody else's. */
export async function demandPost({ web, holder }: AppVisit, id: string): Promise<PostView> {
  const seen = holder.known.get(id)?.split('.') ?? []
  const post = await web.blog.posts.read(id, { seen })
  if (post === undefined) throw new AppError('invalid_request', 'This blog has no such post.')
  if (isOwnPost(holder, post)) return post
  throw new AppError(
    'forbidden',
    `This post is not by ${holder.name}, who may change only their own.`,
  )
}

/** Where this fails, the next change is based on an older revision, or on the latest. */
async function remember(
  { web, holder }: AppVisit,
  revisions: readonly (readonly [post: string, revision: string])[],
): Promise<void> {
  await web.blog.apps.remember(holder, new Map(revisions)).catch(ignoreStoreError)
}

/** Call it for all posts whose text the app gets. */
export function handOut(visit: AppVisit, posts: readonly PostView[]): Promise<void> {
  return remember(
    visit,
    posts.map(({ id, revision }) => [id, revision]),
  )
}

async function noted(visit: AppVisit, { post, own }: Saved): Promise<PostView> {
  await remember(visit, [[post.id, own.join('.')]])
  return post
}

/** With the scope `draft` alone, it is a draft whatever the app asks for. */
export async function createPost(visit: AppVisit, input: PostInput): Promise<PostView> {
  const { web, holder } = visit
  demandGrant(holder, ['create', 'draft'])
  const { title = '', body = '', publishedAt } = input
  if (`${title}${body}`.trim() === '') {
    throw new AppError('invalid_request', 'A post needs a title, a text or a file.')
  }
  const { dates } = (await web.frames.load()).speech
  const day = publishedAt ?? new Date(web.clock.nowMs()).toISOString()
  const fields: PostInput = {
    author: holder.app?.account.displayName ?? holder.name,
    ...input,
    title: title.trim() || firstWords(body) || dates.longDate(day),
    status: grantsOf(holder).includes('create') ? (input.status ?? 'published') : 'draft',
  }
  return noted(visit, await web.blog.posts.create(fields, { by: holder.name }))
}

async function save(
  { web, holder }: AppVisit,
  id: string,
  revision: string,
  change: PostInput,
): Promise<Saved> {
  const options = { ifMatch: revision.split('.'), mode: 'change', by: holder.name } as const
  const saved = await web.blog.posts.save(id, change, options)
  if (saved === undefined) throw new AppError('invalid_request', 'This blog has no such post.')
  return saved
}

/** @param change - is given the post as the app knows it, and returns the fields that are to be others. */
export async function changePost(
  visit: AppVisit,
  post: PostView,
  change: (known: PostFields) => PostInput,
): Promise<PostView> {
  if (post.status === 'deleted') throw new AppError('invalid_request', 'This post is deleted.')
  const revision = visit.holder.known.get(post.id) ?? post.revision
  const isOlder = revision !== post.revision
  const older = isOlder ? await visit.web.blog.posts.revision(post.id, revision) : undefined
  const known = older ?? post
  const fields = change(known)
  demandPublishGrant(visit.holder, post, fields, visit.web.clock.nowMs())
  return noted(visit, await save(visit, post.id, revision, fields))
}

export async function deletePost(visit: AppVisit, post: PostView): Promise<void> {
  await save(visit, post.id, post.revision, { status: 'deleted' })
}

/** Gives it the status that it had; a draft where that is not known. */
export async function undeletePost(visit: AppVisit, post: PostView): Promise<PostView> {
  if (post.status !== 'deleted') return post
  const { posts } = visit.web.blog
  let status: PostFields['status'] = 'draft'
  for (const { id } of (await posts.revisions(post.id, { limit: revisionsBack }))?.revisions ??
    []) {
    const before = (await posts.revision(post.id, id))?.status
    if (before === 'deleted') continue
    status = before ?? status
    break
  }
  const saved = await save(visit, post.id, post.revision, { status })
  // An app that has read the deleted post would delete it again with its next change.
  return visit.holder.known.get(post.id) === post.revision ? noted(visit, saved) : saved.post
}
