/** One blog behind the API and the library, for tests that send the same save through both. */

import { InvalidInputError } from '../../src/common/errors.ts'
import type { Clock } from '../../src/common/ports.ts'
import { createStore } from '../../src/library/create-store.ts'
import type { Post, Store } from '../../src/library/store.ts'
import type { Blog, PostInput } from '../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'
import { interceptRiak, type Hooks } from './intercept-riak.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from './open-blog.ts'
import { searchOn } from './open-search.ts'
import { createBlogServer, type Server } from './writers.ts'

/** What the posts of the API and the library have in common. */
export type ReadPost = Omit<Post, 'authors' | 'isPublic' | 'isPending' | 'webOnly'> & {
  readonly webOnly?: boolean
}
export type Base = Pick<Post, 'id' | 'revision'>

/** A way to save. Invalid input is an `InvalidInputError` in all of them. */
export interface Client {
  readonly name: 'PUT' | 'PATCH' | 'update'
  readonly create: (fields: object) => Promise<ReadPost>
  readonly read: (post: Pick<Base, 'id'>) => Promise<ReadPost>
  readonly save: (base: Base, sent: object, idempotencyKey?: string) => Promise<ReadPost>
  /** Whether the last save was stored without being merged. */
  readonly wasPending: () => boolean
}

export interface SavingBlog extends Readonly<Record<Client['name'], Client>> {
  readonly blog: Blog
  readonly riak: MemoryRiakKv
  readonly clock: FakeClock
  /** They affect only this server. */
  readonly hooks: Hooks
  readonly server: Server
  readonly store: Store
  readonly token: string
  readonly auth: Record<string, string>
  /** Somebody else's save on the latest revision. Its custom fields are not validated. */
  readonly edit: (id: string, fields: PostInput) => Promise<unknown>
  /** @param to - such as `GET /api/posts`. @param headers - by default, the token. */
  readonly send: (to: string, json?: object, headers?: Record<string, string>) => Promise<Response>
  /** Like `send`, but returns the JSON, and throws unless the request succeeds. */
  readonly call: <T = ReadPost>(...request: Parameters<SavingBlog['send']>) => Promise<T>
  /** Waits until search finds every public post. */
  readonly index: () => Promise<void>
  readonly close: () => Promise<void>
}

const declare = (name: string, ...fields: string[]) => {
  const properties = Object.fromEntries(fields.map((field) => [field, { type: 'string' } as const]))
  return { name, schema: { type: 'object', title: name, properties } as const }
}

/**
 * The site is in Los Angeles. It has the content types `book` (`isbn`, `pages`) and `card` (`city`, `zip`).
 *
 * @param other - another server whose store and clock to share.
 */
export async function openSavingBlog(other?: SavingBlog): Promise<SavingBlog> {
  const clock = other?.clock ?? fakeClock()
  const riak = other?.riak ?? memoryRiak(clock)
  const hooks: Hooks = {}
  // A save waits for the listing writer, which pauses between puts.
  const after: Clock['after'] = (ms, task) => {
    if (ms >= 100) return clock.after(ms, task)
    const immediate = setImmediate(task)
    return { cancel: () => clearImmediate(immediate) }
  }
  const blog = await blogOn(interceptRiak(riak, hooks), {
    clock: { ...clock, after },
    isSingleNode: false,
  })
  const { token } = other ?? (await blog.tokens.create({ name: 'robot', scope: 'write' }))
  const auth = { authorization: `Bearer ${token}` }
  const kinds = [declare('book', 'isbn', 'pages'), declare('card', 'city', 'zip')]
  if (!other) await blog.changeSettings({ timeZone: 'America/Los_Angeles', kinds }, 'ann')
  const search = searchOn(blog, { clock })
  const server = createBlogServer(blog, undefined, { clock, search, rendersInline: true })
  const store = createStore(blog, {
    clock,
    log: recordingLog(),
    rendersInline: true,
    startSearch: async () => search,
    disconnect: () => search.stop().then(() => blog.stop()),
  })
  let isSearching = false
  let isPending = false
  const wasPending = () => isPending

  const send: SavingBlog['send'] = async (to, json, headers = auth) => {
    const [method = '', path = ''] = to.split(' ')
    return server.request(path, {
      method,
      headers: { ...(json && { 'content-type': 'application/json' }), ...headers },
      ...(json && { body: JSON.stringify(json) }),
    })
  }

  async function call<T = ReadPost>(...request: Parameters<typeof send>): Promise<T> {
    const response = await send(...request)
    const json: unknown = await response.json()
    isPending = response.headers.get('ringpost-merge') === 'pending'
    if (response.ok) return json as T
    const { errors } = json as { errors?: InvalidInputError['issues'] }
    if (response.status === 422 && errors) throw new InvalidInputError(errors)
    throw new Error(`${request[0]}: ${JSON.stringify(json)}`)
  }

  const overHttp = (name: 'PUT' | 'PATCH'): Client => ({
    name,
    wasPending,
    create: (fields) => call('POST /api/posts', fields),
    read: ({ id }) => call(`GET /api/posts/${id}`),
    save: ({ id, revision }, sent, key) =>
      call(`${name} /api/posts/${id}`, sent, {
        ...auth,
        'if-match': revision,
        ...(key && { 'idempotency-key': key }),
      }),
  })

  const update: Client = {
    name: 'update',
    wasPending,
    create: (fields) => store.posts.create(fields as Post),
    read: async ({ id }) => (await store.posts.get(id))!,
    async save({ id, revision }, sent, idempotencyKey) {
      const options = idempotencyKey === undefined ? {} : { idempotencyKey }
      const saved = await store.posts.update({ id, revision }, sent, options)
      isPending = saved.isPending
      return saved
    },
  }

  return {
    blog,
    riak,
    clock,
    hooks,
    server,
    store,
    token,
    auth,
    send,
    call,
    edit: (id, fields) => blog.posts.save(id, fields, { by: 'ann', ifMatch: '*', mode: 'change' }),
    async index() {
      if (!isSearching) search.start()
      isSearching = true
      await search.flush?.(10_000)
    },
    close: () => store.close(),
    PUT: overHttp('PUT'),
    PATCH: overHttp('PATCH'),
    update,
  }
}
