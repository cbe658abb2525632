/**
 * The real in-memory store, instrumented for HTTP tests. It counts operations and can make them slow or fail,
 * individually or all together.
 */

import { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import type { Clock, Random } from '../../src/common/ports.ts'
import type {
  Blog,
  CommentView,
  IndexSchedulerState,
  QueuedComment,
  Role,
  Scope,
  SiteSettings,
  StoreChange,
} from '../../src/store/blog/blog.ts'
import type { EventStream } from '../../src/store/objects/event-stream.ts'
import { assembleBlog } from '../../src/store/open-blog.ts'
import { cheapPasswords } from '../../src/testing/simulator/world/cheap-passwords.ts'
import { patientClock } from './patient-clock.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'

export const testPassword = 'a good long password'

export interface WatchedBlog extends Blog {
  readonly riak: MemoryRiakKv
  /** While set, every operation fails with this error. */
  failure: Error | undefined
  /** Errors for single operations, keyed like `comments.ofPost`, or `posts.read ID` for one id. */
  readonly failing: Map<string, Error>
  /** Call counts by operation. */
  readonly calls: Map<string, number>
  /** While set, every operation awaits this, to simulate a slow store. */
  delay: (() => Promise<void>) | undefined
  /** Overrides the index scheduler's state. */
  kept: IndexSchedulerState | undefined
  /** Comments that the moderation queue reports as unreadable. */
  unread: readonly string[]
  /** Field overrides by comment id, for values that validation rejects but an older version may have stored. */
  readonly stored: Map<string, Partial<QueuedComment>>
  /** The site settings, assignable without validation. */
  site_settings: SiteSettings
  spam_report: { readonly killed: number } | undefined
  /** Registers a token with exactly this value. */
  addToken(token: string, scope: Scope): void
  /** Adds an account that can sign in with {@link testPassword}. */
  addAccount(name: string, role: Role): void
  /** Starts a session and returns its `Cookie` header. */
  signIn(name: string): Promise<{ readonly cookie: string }>
  /** Emits a change event as if from another server. */
  change(change: StoreChange): void
  /**
   * Initialises this blog with a copy of another blog's data.
   *
   * @returns false if this blog has already been used or its time differs. The caller must then write the data itself.
   */
  beginWith(other: WatchedBlog): boolean
}

/** Internal state that `beginWith` needs. */
const internals = new WeakMap<WatchedBlog, Internals>()
interface Internals {
  readonly random: AscendingRandom
  readonly openedAtMs: number
}

type Call = (...args: readonly unknown[]) => unknown

/** Synchronous operations, which cannot be delayed or failed. */
const synchronous = new Set([
  ...['posts.freshId', 'comments.cursorAt', 'comments.discard'],
  ...['reports.counted', 'reports.mayBeWaiting', 'reports.onDue', 'changes.isRecheckDue'],
])
const iterables = new Set(['postScan.changedSince', 'backups.walk', 'backups.mediaChunks'])

const exampleSettings: SiteSettings = {
  title: 'Ring of Keys',
  tagline: 'Notes of a programmer',
  about: 'I write **programs**, and sometimes about them.',
  colophon: 'Built using [Ringpost](https://ringpost.example).',
  stuff: [
    { name: 'vim', url: 'https://www.vim.org/' },
    { name: 'Riak', url: 'https://riak.com/' },
  ],
  menu: [],
  aboutPicture: '',
  language: 'en',
  timeZone: 'UTC',
  spamSince: null,
  spamBefore: 0,
  comments: 'open',
  commentDays: null,
  commentOrigins: [],
  webmentions: 'off',
  views: 'on',
  look: {},
  kinds: [],
}

/** @param clock - provides the time only. The store's short timers run in real time. */
export function openWatchedBlog(clock: Clock): WatchedBlog {
  const random = ascendingRandom()
  const { nowMs, monotonicMs } = clock
  const storeClock = { ...patientClock(), nowMs, monotonicMs }
  const riak = new MemoryRiakKv({ clock: storeClock })
  const real = assembleBlog({
    riak,
    clock: storeClock,
    random,
    log: { write: () => undefined },
    passwords: cheapPasswords(),
    site: 'blog',
    url: 'https://blog.example',
    isSingleNode: true,
  })
  const tokens = new Map<string, Scope>()
  let settings = exampleSettings
  const noFields = {}
  /** Pending test setup, which every operation awaits. */
  let prepared: Promise<unknown> = Promise.resolve()

  function count(operation: string): void {
    blog.calls.set(operation, (blog.calls.get(operation) ?? 0) + 1)
  }
  async function beforeOperation(operation: string, first?: unknown): Promise<void> {
    count(operation)
    await prepared
    await blog.delay?.()
    const failure =
      blog.failure ??
      blog.failing.get(operation) ??
      blog.failing.get(`${operation} ${String(first)}`)
    if (failure) throw failure
  }

  /** Wraps a group of operations with call counting and fault injection. */
  function instrument<G extends object>(group: string, operations: G): G {
    return new Proxy(operations, {
      get(target, name) {
        const found: unknown = Reflect.get(target, name)
        if (typeof found !== 'function') return found
        const call = found.bind(target) as Call
        const operation = `${group}.${String(name)}`
        if (synchronous.has(operation)) {
          return (...args: readonly unknown[]) => {
            count(operation)
            return call(...args)
          }
        }
        if (iterables.has(operation)) {
          return async function* (...args: readonly unknown[]) {
            await beforeOperation(operation)
            yield* call(...args) as AsyncIterable<unknown>
          }
        }
        return async (...args: readonly unknown[]) => {
          await beforeOperation(operation, args[0])
          return call(...args)
        }
      },
    })
  }

  const asStored = <C extends CommentView>(comment: C): C => ({
    ...comment,
    ...blog.stored.get(comment.id),
  })
  const comments = instrument('comments', real.comments)
  const realTokens = instrument('tokens', real.tokens)
  const blog: WatchedBlog = {
    ...real,
    riak,
    failure: undefined,
    failing: new Map(),
    calls: new Map(),
    delay: undefined,
    kept: undefined,
    unread: [],
    stored: new Map(),
    spam_report: undefined,
    get site_settings() {
      return settings
    },
    set site_settings(changed) {
      settings = changed
    },
    posts: instrument('posts', real.posts),
    adminPosts: instrument('adminPosts', real.adminPosts),
    drafts: instrument('drafts', real.drafts),
    listings: instrument('listings', real.listings),
    relations: instrument('relations', real.relations),
    authors: instrument('authors', real.authors),
    sessions: instrument('sessions', real.sessions),
    media: instrument('media', real.media),
    postScan: instrument('postScan', real.postScan),
    follower: withOverrides(real.follower, {
      follow: (consumer) => instrument('changes', real.follower.follow(consumer)),
    }),
    backups: instrument('backups', real.backups),
    comments: withOverrides(comments, {
      setIdSecret: (secret) => real.comments.setIdSecret(secret),
      async queue(query) {
        const found = await comments.queue(query)
        const unread = [...found.unread, ...blog.unread]
        return { ...found, comments: found.comments.map(asStored), unread }
      },
      async ofPost(...args) {
        const found = await comments.ofPost(...args)
        return { ...found, comments: found.comments.map(asStored) }
      },
      async read(id) {
        const found = await comments.read(id)
        return found && asStored(found)
      },
      async moderateMany(picks, ...decision) {
        const failing = picks.filter(({ id }) => blog.failing.has(`comments.moderate ${id}`))
        const others = picks.filter((pick) => !failing.includes(pick))
        const decided = await comments.moderateMany(others, ...decision)
        return [...decided, ...failing.map(({ id }) => ({ id, outcome: 'failed' as const }))]
      },
    }),
    tokens: withOverrides(realTokens, {
      async authenticate(token) {
        const scope = tokens.get(token)
        if (scope === undefined) return realTokens.authenticate(token)
        await beforeOperation('tokens.authenticate')
        return { name: `holder of ${scope}`, scope }
      },
    }),
    // This fixture has a single server, so there are no remote changes.
    changes: withOverrides(real.changes, {
      isCurrent: () => false,
      caughtUp: () => Promise.resolve(),
      poll: () => Promise.resolve(false),
    }),
    indexScheduler: {
      ...real.indexScheduler,
      state: () => blog.kept ?? real.indexScheduler.state(),
      verifiedAtMs: async () => blog.kept?.verifiedAtMs ?? real.indexScheduler.verifiedAtMs(),
    },
    async settings() {
      await beforeOperation('settings')
      return settings
    },
    // The real store has not read its settings before the first change.
    declaredFields: () => real.declaredFields() ?? noFields,
    async changeSettings(...args) {
      await beforeOperation('changeSettings')
      const changed = await real.changeSettings(...args)
      settings = { ...settings, ...pick(changed, Object.keys(args[0])) }
      return settings
    },
    async spamReport() {
      await beforeOperation('spamReport')
      return blog.spam_report
    },
    async health() {
      await beforeOperation('health')
      return real.health()
    },
    addToken: (token, scope) => void tokens.set(token, scope),
    addAccount(name, role) {
      const displayName = name.charAt(0).toUpperCase() + name.slice(1)
      const profile = { displayName, email: `${name}@example.org`, password: testPassword }
      prepared = prepared.then(async () => {
        if ((await real.authors.read(name)) !== undefined)
          await real.authors.setRole(name, role, 'a test')
        else await real.authors.add({ name, role, ...profile }, 'a test')
      })
    },
    async signIn(name) {
      await prepared
      const account = await real.authors.read(name)
      if (account === undefined) throw new Error(`the test has no account ${name}`)
      const { token } = await real.sessions.start(account, { agent: 'a browser of tests' })
      return { cookie: `ringpost_session=${token}` }
    },
    change: (change) => (real.events as EventStream).emit(change),
    beginWith(other) {
      const from = internals.get(other)
      if (from === undefined || blog.calls.size > 0 || nowMs() !== from.openedAtMs) return false
      riak.copyFrom(other.riak)
      random.idCount = from.random.idCount
      return true
    },
  }
  internals.set(blog, { random, openedAtMs: nowMs() })
  return blog
}

interface AscendingRandom extends Random {
  /** The number of ids generated. */
  idCount: number
}

/** Keeps ids in creation order even while the test clock is stopped. */
function ascendingRandom(): AscendingRandom {
  const random = seededRandom(1)
  const ascending: AscendingRandom = {
    idCount: 0,
    uint32: () => random.uint32(),
    bytes(count) {
      const bytes = random.bytes(count)
      if (count >= 4) new DataView(bytes.buffer).setUint32(0, ++ascending.idCount)
      return bytes
    },
  }
  return ascending
}

function withOverrides<G extends object>(operations: G, overrides: Partial<G>): G {
  return new Proxy(operations, {
    get: (target, name) => Reflect.get(name in overrides ? overrides : target, name) as unknown,
  })
}

function pick(settings: SiteSettings, names: readonly string[]): Partial<SiteSettings> {
  return Object.fromEntries(Object.entries(settings).filter(([name]) => names.includes(name)))
}
