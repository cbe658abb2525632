/** Servers with a store each, as on the sides of a partition, and editor tabs for one post. */

import type { Clock } from '../../src/common/ports.ts'
import type { Blog, PostInput, PostView } from '../../src/store/blog/blog.ts'
import { emptyFormValues, toPostInput } from '../../src/store/blog/input/form-values.ts'
import { SyncClient } from '../../src/common/collaboration/client.ts'
import { blogOn, memoryRiak } from './open-blog.ts'
import { realClock } from './real-clock.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'

export const postId = '01HZZZZZZZ0000000000000000'

export class EditorServers {
  /** Shifts the wall clock. */
  offsetMs = 0
  /** The time that passes with each request. */
  stepMs = 2_000
  readonly #servers: { readonly riak: MemoryRiakKv; readonly blog: Blog }[] = []
  #elapsedMs = 0
  #tabs = 0
  #postId = postId
  /** Advances only with each request, so that runs are repeatable. */
  readonly clock: Clock = {
    ...realClock(),
    nowMs: () => Date.UTC(2030, 0) + this.#elapsedMs + this.offsetMs,
    monotonicMs: () => this.#elapsedMs,
  }

  async start(count: number, input: PostInput): Promise<PostView> {
    while (this.#servers.length < count) {
      const seed = this.#servers.length
      const riak = memoryRiak(this.clock)
      this.#servers.push({ riak, blog: await blogOn(riak, { clock: this.clock, seed }) })
    }
    const post = await this.switchToNewPost(input, postId)
    for (let to = 1; to < count; to++) await this.replicate(0, to)
    return post
  }

  /** Creates a post on the first server. The other methods then apply to that post. */
  async switchToNewPost(
    input: PostInput,
    id = this.blog().posts.freshId(),
    by = 'ann',
  ): Promise<PostView> {
    this.#postId = id
    return (await this.blog().posts.create(input, { by, id })).post
  }

  async stop(): Promise<void> {
    await Promise.all(this.#servers.splice(0).map(({ blog }) => blog.stop()))
    this.#elapsedMs = this.#tabs = this.offsetMs = 0
  }

  blog(server = 0): Blog {
    this.#elapsedMs += this.stepMs
    return this.#servers[server]!.blog
  }

  riak(server = 0): MemoryRiakKv {
    return this.#servers[server]!.riak
  }

  wait(ms: number): void {
    this.#elapsedMs += ms
  }

  async readPost(server = 0): Promise<PostView> {
    return (await this.blog(server).posts.read(this.#postId))!
  }

  async openTab(account: string, server = 0, zone = 'UTC'): Promise<SyncClient> {
    const post = await this.readPost(server)
    const { state } = await this.blog(server).workingCopies.open(this.#postId, post, zone)
    const editor = { account, zone, authorize: () => undefined }
    const tab = new SyncClient({
      state,
      window: String(++this.#tabs).padStart(16, '0'),
      send: (request) => this.blog(server).workingCopies.sync(this.#postId, request, editor),
    })
    await tab.sync()
    return tab
  }

  async editByApi({ revision }: PostView, input: PostInput, server = 0): Promise<PostView> {
    const options = { ifMatch: revision.split('.'), mode: 'change', by: 'api' } as const
    return (await this.blog(server).posts.save(this.#postId, input, options))!.post
  }

  /** Saves what the tab shows. The tab learns of the revision with its next sync. */
  async save(tab: SyncClient, server = 0, by = 'ann', body = tab.body.toJSON()): Promise<void> {
    const shown = { ...tab.capture(), body }
    await tab.sync()
    const { posts, workingCopies } = this.blog(server)
    const { writers, resolves } = await workingCopies.prepareSave(this.#postId, by, shown.copy)
    const saved = await posts.save(
      this.#postId,
      toPostInput({ ...emptyFormValues, ...shown }, []),
      {
        ifMatch: shown.was.split('.'),
        together: { mark: shown.copy, writers },
        resolves,
        mode: 'change',
        by,
      },
    )
    await workingCopies.finishSave(this.#postId, shown.copy, saved!.post.revision)
  }

  /** The content of the snapshots that the account is notified of. */
  async readOffers(account: string, server = 0, wanted = 'conflict') {
    const { workingCopies } = this.blog(server)
    const { snapshots } = (await workingCopies.read(this.#postId, 'UTC'))!
    return Promise.all(
      snapshots
        .filter(({ reason, offeredTo }) => reason === wanted && offeredTo.includes(account))
        .filter(({ dismissedBy }) => !dismissedBy.includes(account))
        .map(async ({ id }) => (await workingCopies.readSnapshot(this.#postId, id))?.changes),
    )
  }

  /** Delivers the post, its revisions and its working copy. */
  async replicate(from: number, to: number): Promise<void> {
    const [source, target] = [this.#servers[from]!.riak, this.#servers[to]!.riak]
    await source.replicateTo(
      target,
      ({ type, key }) =>
        ['revisions', 'posts', 'sites'].includes(type) && key.includes(this.#postId),
    )
  }
}
