/**
 * What authors and programs do to a post's working copy. A server batches keystrokes and caches polls by its clock, so each
 * request that can write first advances the blog's clock.
 */

import { SyncClient } from '../../src/common/collaboration/client.ts'
import type { SyncRequest } from '../../src/common/collaboration/protocol.ts'
import type { PostInput, PostView } from '../../src/store/blog/blog.ts'
import { emptyFormValues, toPostInput } from '../../src/store/blog/input/form-values.ts'
import type { FakeClock } from './fake-clock.ts'
import type { TimedSide } from './partitioned-blogs.ts'
import { savePost } from './save-post.ts'

export const postId = '01HZZZZZZZ0000000000000000'

export const requestMs = 2_000
const pageLoadMs = 4_000

interface TabOptions {
  readonly zone?: string
  /** The time before each of the tab's requests. Live typing needs a short one. */
  readonly stepMs?: number
}

/** Creates a post on the first blog, and replicates it to the others. */
export async function createOn(
  blogs: readonly TimedSide[],
  input: PostInput,
  { id = postId, by = 'ann' } = {},
): Promise<PostView> {
  const first = blogs[0]!
  first.clock.advance(requestMs)
  const { post } = await first.posts.create(input, { by, id })
  for (const other of blogs.slice(1)) await replicatePost(first, other, id)
  return post
}

/** Delivers a post, its revisions and its working copy. */
export async function replicatePost(from: TimedSide, to: TimedSide, id: string): Promise<void> {
  await from.store.replicateTo(
    to.store,
    ({ type, key }) => ['revisions', 'posts', 'sites'].includes(type) && key.includes(id),
  )
}

export function editByApi(blog: TimedSide, base: PostView, input: PostInput): Promise<PostView> {
  blog.clock.advance(requestMs)
  return savePost(blog, base, input, { by: 'api' })
}

export function sendSync(
  blog: TimedSide,
  id: string,
  account: string,
  request: SyncRequest,
  { zone = 'UTC', stepMs = requestMs }: TabOptions = {},
) {
  blog.clock.advance(stepMs)
  return blog.workingCopies.sync(id, request, { account, zone, authorize: () => undefined })
}

/** A tab's number is its Yjs client id, which orders concurrent insertions. It must not depend on earlier tests. */
const tabCounts = new WeakMap<FakeClock, number>()

export async function openTab(
  blog: TimedSide,
  id: string,
  account: string,
  options: TabOptions = {},
): Promise<SyncClient> {
  blog.clock.advance(pageLoadMs)
  const post = await readPost(blog, id)
  const { state } = await blog.workingCopies.open(id, post, options.zone ?? 'UTC')
  const number = (tabCounts.get(blog.clock) ?? 0) + 1
  tabCounts.set(blog.clock, number)
  const tab = new SyncClient({
    state,
    window: String(number).padStart(16, '0'),
    send: (request) => sendSync(blog, id, account, request, options),
  })
  await tab.sync()
  return tab
}

/** Saves what the tab shows. The tab learns of the revision with its next sync. */
export async function saveTab(
  { clock, posts, workingCopies }: TimedSide,
  id: string,
  tab: SyncClient,
  by = 'ann',
  body = tab.body.toJSON(),
): Promise<void> {
  const shown = { ...tab.capture(), body }
  await tab.sync()
  clock.advance(requestMs)
  const { writers, resolves } = await workingCopies.prepareSave(id, by, shown.copy)
  const saved = await posts.save(id, toPostInput({ ...emptyFormValues, ...shown }, []), {
    ifMatch: shown.was.split('.'),
    together: { mark: shown.copy, writers },
    resolves,
    mode: 'change',
    by,
  })
  await workingCopies.finishSave(id, shown.copy, saved!.post.revision)
}

export const readPost = async (blog: TimedSide, id: string) => (await blog.posts.read(id))!

export const readCopy = async (blog: TimedSide, id: string) =>
  (await blog.workingCopies.read(id, 'UTC'))!

/** The content of the snapshots that the account is notified of. */
export async function readOffers(
  blog: TimedSide,
  id: string,
  account: string,
  wanted = 'conflict',
) {
  const { snapshots } = await readCopy(blog, id)
  return Promise.all(
    snapshots
      .filter(({ reason, offeredTo }) => reason === wanted && offeredTo.includes(account))
      .filter(({ dismissedBy }) => !dismissedBy.includes(account))
      .map(async (each) => (await blog.workingCopies.readSnapshot(id, each.id))?.changes),
  )
}
