/** `Store.posts`. */

import { z } from 'zod'

import { tagDisplayNames } from '../../buckets/names.ts'
import { mapFlags, pickFlags } from '../../buckets/post-fields.ts'
import { OperationError, ignoreProvisionalAbsence } from '../kernel/errors.ts'
import { systemActors } from '../kernel/reserved-names.ts'
import type { Blog, PostEntry as ListedPost, PostView } from '../store/blog/blog.ts'
import { withValidatedData } from '../store/blog/post-data.ts'
import { pagingShape, parseArgument, parseId, parseWriteOptions } from './arguments.ts'
import type { Post, PostChange, PostEntry, Store } from './store.ts'

const anything = z.unknown()

/** Unknown fields are rejected, because a mistyped name would drop its text. */
const fieldsSchema = z
  .strictObject({
    ...{ title: anything, body: anything, summary: anything, slug: anything, status: anything },
    ...{ tags: anything, tagNames: anything, kind: anything, author: anything, type: anything },
    ...{ publishedAt: anything, relations: anything, data: anything },
    ...mapFlags(() => z.boolean()),
    webOnly: z.boolean(),
    language: z.string(),
    resolves: z.array(z.string()),
    // The store ignores these, so a post can be passed back as it was read.
    ...{ id: anything, revision: anything, updatedAt: anything, conflicts: anything },
  } satisfies Record<keyof Post | 'resolves', z.ZodType>)
  .partial()

const baseSchema = z.object(
  { id: z.string(), revision: z.string().min(1) },
  'must be the post that you edited, or its id and revision',
)

const time = z
  .union([z.iso.date(), z.iso.datetime({ offset: true })], 'must be an ISO 8601 date or time')
  .transform((text) => Date.parse(text))

const querySchema = z
  .strictObject({
    status: z.enum(['draft', 'scheduled', 'published', 'deleted', 'conflict']),
    slug: z.string().min(1),
    tag: z.string().min(1),
    author: z.string().min(1),
    kind: z.enum(['post', 'page']),
    type: z.string().min(1),
    from: time,
    before: time,
    order: z.enum(['newest', 'oldest']),
  })
  .partial()
  .extend(pagingShape)

/** Includes the saves that readers do not see yet. */
const authorView = { seen: [] }

function toEntry(post: PostView | ListedPost): PostEntry {
  const { id, revision, title, slug, summary, tags, kind, author, publishedAt, updatedAt } = post
  return {
    ...{ id, revision, title, slug, summary, kind, author, publishedAt, updatedAt, tags },
    tagNames: tagDisplayNames(post),
    status: 'status' in post ? post.status : 'published',
  }
}

function toPost(post: PostView): Post {
  const { body, language = '', relations = [], type = '', data = {}, webOnly = false } = post
  return {
    ...toEntry(post),
    ...{ body, language, relations, type, data, webOnly },
    ...pickFlags(post),
    conflicts: post.conflicts.map(({ id, field }) => ({ id, field })),
  }
}

export function createPostMethods(blog: Blog): Store['posts'] {
  const validate = (fields: PostChange, id?: string) =>
    withValidatedData({ posts: blog.posts, readSettings: () => blog.settings() }, fields, id)

  const update: Store['posts']['update'] = async (base, change, options) => {
    const { id, revision } = parseArgument('base', baseSchema, base)
    const { resolves = [] } = parseArgument('change', fieldsSchema, change)
    const { by = systemActors.operator, idempotencyKey } = parseWriteOptions(options)
    const saved = await blog.posts.save(id, await validate(change, id), {
      ifMatch: revision.split('.'),
      mode: 'change',
      by,
      resolves,
      idempotencyKey,
    })
    if (saved === undefined) throw new OperationError('BLOG_NOT_FOUND', `there is no post ${id}`)
    return toPost(saved.post)
  }

  return {
    async create(fields, options) {
      parseArgument('fields', fieldsSchema, fields)
      const { by, idempotencyKey } = parseWriteOptions(options)
      const input = await validate({ ...fields, author: fields.author ?? by ?? '' })
      const saved = await blog.posts.create(input, {
        by: by ?? systemActors.operator,
        ...(idempotencyKey !== undefined && { idempotencyKey }),
      })
      return toPost(saved.post)
    },

    async get(id) {
      const post = await blog.posts
        .read(parseId('id', id), authorView)
        .catch(ignoreProvisionalAbsence)
      return post && toPost(post)
    },

    async list(query = {}) {
      const { from, before, ...filters } = parseArgument('query', querySchema, query)
      const page = await blog.listings.query({ ...filters, fromMs: from, beforeMs: before })
      return { posts: page.posts.map(toEntry), next: page.next, incomplete: page.isIncomplete }
    },

    update,

    delete: (base, options) => update(base, { status: 'deleted' }, options),

    conflicts: (id) =>
      blog.posts.conflicts(parseId('id', id), authorView).catch(ignoreProvisionalAbsence),

    async siblings(id) {
      const found = await blog.posts.siblings(parseId('id', id)).catch(ignoreProvisionalAbsence)
      return found && { ...found, merged: found.merged && toPost(found.merged) }
    },
  }
}
