/** Assembles a `Store` on an open blog. */

import { z } from 'zod'

import { OperationError } from '../common/errors.ts'
import { limits } from '../common/limits.ts'
import type { Clock } from '../common/ports.ts'
import type { Blog } from '../store/blog/blog.ts'
import { parseArgument } from './arguments.ts'
import { createCommentMethods } from './comments.ts'
import { createPostMethods } from './posts.ts'
import type { ChangePage, Store } from './store.ts'

const changeQuerySchema = z.strictObject({
  since: z
    .string()
    .nullish()
    .transform((since) => since ?? undefined),
  limit: z.int().min(1).max(limits.changesLimitMax).default(limits.apiLimitMax),
})

async function listChanges({ changeLog }: Blog, query: unknown = {}): Promise<ChangePage> {
  const request = parseArgument('query', changeQuerySchema, query)
  const { changes, next, hasMore, isSettled } = await changeLog.read({
    ...request,
    audience: 'all',
  })
  return {
    changes: changes.map(({ type, id, postId, action }) => ({ type, id, postId, action })),
    next,
    hasMore,
    isSettled,
  }
}

type Method = (...args: never[]) => Promise<unknown>

/** @param disconnect - called once, after the last call has ended. */
export function createStore(blog: Blog, clock: Clock, disconnect: () => Promise<void>): Store {
  const calls = new Set<Promise<unknown>>()
  let closing: Promise<void> | undefined

  const track =
    (method: Method): Method =>
    async (...args) => {
      if (closing !== undefined) throw new OperationError('BLOG_BAD_REQUEST', 'the store is closed')
      const call = method(...args)
      calls.add(call)
      // Results share objects with the store's caches, which the caller must not be able to modify.
      return structuredClone(await call.finally(() => calls.delete(call)))
    }

  const trackAll = <Methods extends Record<string, Method>>(methods: Methods): Methods =>
    Object.fromEntries(
      Object.entries(methods).map(([name, method]) => [name, track(method)]),
    ) as Methods

  return {
    posts: trackAll(createPostMethods(blog, clock)),
    comments: trackAll(createCommentMethods(blog)),
    tags: trackAll({ list: async () => ({ tags: await blog.listings.tags() }) }),
    changes: trackAll({ list: (query?: unknown) => listChanges(blog, query) }),
    close: () => (closing ??= Promise.allSettled(calls).then(disconnect)),
  }
}
