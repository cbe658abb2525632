/** The parts of the JSON API's responses that the simulator reads, and requests that several workloads send. */

import { z } from 'zod'

import { relationsSchema } from '../../../../buckets/posts/fields/post-fields.ts'
import type { Relation } from '../../../../buckets/posts/fields/relations.ts'
import { initialBody } from '../model/text.ts'
import type { Client, HeaderMap, HttpRequest } from './client.ts'

export interface PostEntry {
  readonly id: string
  readonly slug: string
  readonly title: string
  readonly tags: readonly string[]
}

export interface PostFields extends Omit<PostEntry, 'id'> {
  readonly body: string
  readonly status: 'draft' | 'published' | 'deleted'
  readonly unlisted: boolean
  readonly commentsClosed: boolean
  readonly pinned: boolean
  readonly language: string
  readonly math: boolean
  readonly type: string
  readonly data: Readonly<Record<string, unknown>>
  readonly relations: readonly Relation[]
}

export interface Post extends PostFields {
  readonly id: string
  readonly revision: string
}

type NewPost = Partial<PostFields & { publishedAt: string; kind: 'page'; author: string }>

export interface Comment {
  readonly id: string
  readonly author: string
  readonly body: string
  readonly status: string
}

export interface Conflicts {
  readonly ids: readonly string[]
  readonly fields: readonly string[]
  /** Both sides of every open conflict. */
  readonly text: string
}

const entry = z.object({
  id: z.string(),
  slug: z.string(),
  title: z.string(),
  tags: z.array(z.string()),
})

export const listingSchema: z.ZodType<readonly PostEntry[]> = z
  .object({ posts: z.array(entry) })
  .transform(({ posts }) => posts)

export const postSchema: z.ZodType<Post> = entry.extend({
  revision: z.string(),
  body: z.string(),
  status: z.enum(['draft', 'published', 'deleted']),
  unlisted: z.boolean(),
  commentsClosed: z.boolean(),
  pinned: z.boolean(),
  language: z.string(),
  math: z.boolean(),
  type: z.string().default(''),
  data: z.record(z.string(), z.unknown()).default({}),
  relations: relationsSchema.default([]),
})

export const commentSchema: z.ZodType<Comment> = z.object({
  id: z.string(),
  author: z.string(),
  body: z.string(),
  status: z.string(),
})

export const commentsSchema: z.ZodType<readonly Comment[]> = z
  .object({ comments: z.array(commentSchema) })
  .transform(({ comments }) => comments)

const side = z.object({ text: z.string() })

export const conflictsSchema: z.ZodType<Conflicts> = z
  .object({
    conflicts: z.array(
      z.object({
        id: z.string(),
        field: z.string(),
        part: z.string().optional(),
        hidden: side,
        shown: side,
      }),
    ),
  })
  .transform(({ conflicts }) => ({
    ids: conflicts.map(({ id }) => id),
    fields: conflicts.map(({ field, part }) => part ?? field),
    text: conflicts.map(({ hidden, shown }) => `${hidden.text} | ${shown.text}`).join('\n'),
  }))

export const bearer = (token: string): HeaderMap => ({ authorization: `Bearer ${token}` })

export function createPostRequest(token: HeaderMap, key: string, fields: NewPost): HttpRequest {
  return {
    to: 'POST /api/posts',
    headers: { ...token, 'idempotency-key': key },
    json: { title: key, body: initialBody, status: 'published', ...fields },
  }
}

export async function createPost(
  client: Client,
  token: HeaderMap,
  title: string,
  fields: NewPost = {},
): Promise<Post> {
  return (await client.request(createPostRequest(token, title, fields))).parse(postSchema)
}

export function savePostRequest(
  method: 'PATCH' | 'PUT' | 'DELETE',
  token: HeaderMap,
  base: Post,
  json?: object,
): HttpRequest {
  const headers = { ...token, 'if-match': `"${base.revision}"` }
  return { to: `${method} /api/posts/${base.id}`, headers, json }
}

export function eraseRequest(
  token: HeaderMap,
  kind: 'post' | 'comment' | 'person',
  id: string,
): HttpRequest {
  return { to: 'POST /api/erasures', headers: token, json: { kind, id } }
}

export function signInRequest(name: string, password: string): HttpRequest {
  return { to: 'POST /admin/login', form: { name, password } }
}

interface NewToken {
  readonly id: string
  readonly token: string
}

export const tokenSchema: z.ZodType<NewToken> = z.object({ id: z.string(), token: z.string() })

export async function createToken(
  client: Client,
  headers: HeaderMap,
  name: string,
): Promise<NewToken> {
  const json = { name, scope: 'read' }
  return (await client.request({ to: 'POST /api/tokens', headers, json })).parse(tokenSchema)
}
