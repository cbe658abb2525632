/** Records writes to posts and comments at each server's store, through which HTTP requests and direct calls both pass. */

import type { Observer } from './simulator/clients/observer.ts'
import type { Write } from './simulator/model/history.ts'
import { checkHomePage, verifyIndexes } from './simulator/workloads/maintenance.ts'
import { mergeClocks } from './simulator/world/causality.ts'
import type { Server, System } from './simulator/world/system.ts'
import type { Blog, MergeOutcome, PostView } from '../store/blog/blog.ts'
import { RecordedComment } from './recorded-comment.ts'
import { RecordedPost } from './recorded-post.ts'

/** Sends one request on behalf of these writes, and records what it can have seen. */
async function send<T>(
  server: Server,
  writes: readonly (Write | undefined)[],
  request: () => Promise<T>,
): Promise<T> {
  const id = server.nextRequestId()
  const recorded = writes.filter((write) => write !== undefined)
  const updateClocks = (): void => {
    for (const write of recorded)
      write.serverClock = mergeClocks(write.serverClock, server.causalClock)
  }
  for (const write of recorded) write.requests.push(id)
  // The request never returns if the server crashes.
  updateClocks()
  return request().finally(updateClocks)
}

interface RecorderOptions {
  /** Names the write that is starting. By default, writes are numbered. */
  readonly label?: () => string
  readonly onCreate?: (post: PostView) => void
}

export class WriteRecorder {
  readonly #system: System
  readonly #options: RecorderOptions
  readonly #posts = new Map<string, RecordedPost>()
  readonly #comments = new Map<string, RecordedComment>()
  readonly #erasedIds = new Set<string>()
  readonly #merges = new Map<unknown, MergeOutcome>()
  #count = 0

  constructor(system: System, options: RecorderOptions = {}) {
    this.#options = options
    this.#system = system
  }

  /** The checks of the recorded writes, the home page and the indexes. */
  checks(): readonly ((observer: Observer) => Promise<void>)[] {
    // Erasing a post also erases its comments.
    const comments = [...this.#comments.values()].filter(
      ({ postId }) => !this.#erasedIds.has(postId),
    )
    const models = [...this.#posts.values(), ...comments]
    return [...models.map((model) => model.check.bind(model)), checkHomePage, verifyIndexes]
  }

  /** How the save that returned this value was merged. The posts of a `Store` do not include that. */
  findMerge(result: unknown): string {
    if (!(result instanceof Object)) return 'none'
    if ('merge' in result) return String(result.merge)
    if ('isPending' in result && result.isPending === true) return 'pending'
    return this.#merges.get(Reflect.get(result, 'revision')) ?? 'none'
  }

  attach(blog: Blog, server: Server): void {
    this.#recordPosts(blog, server)
    this.#recordComments(blog, server)
    this.#recordErasures(blog, server)
    this.#recordRestores(blog)
  }

  #nextLabel({ name }: Server): string {
    const label = this.#options.label?.() ?? `write #${++this.#count}`
    return `${label} on ${name}`
  }

  #recordPosts({ posts }: Blog, server: Server): void {
    const original = { ...posts }
    posts.create = async (input, options) => {
      const label = this.#nextLabel(server)
      const request = server.nextRequestId()
      const result = await original.create(input, options)
      const { id } = result.post
      // A retried creation adds nothing to the first.
      if (this.#posts.has(id)) return result
      this.#options.onCreate?.(result.post)
      const model = new RecordedPost(id)
      this.#posts.set(id, model)
      const write = model.addCreation(label, result)
      write.requests.push(request)
      write.serverClock = server.causalClock
      model.acknowledge(write, result)
      return result
    }
    posts.save = async (id, input, options) => {
      const model = this.#posts.get(id)
      if (model === undefined) return original.save(id, input, options)
      const everything = this.#system.servers
        .map(({ causalClock }) => causalClock)
        .reduce(mergeClocks)
      const write = model.addSave(this.#nextLabel(server), input, options, everything)
      const result = await send(server, [write], () => original.save(id, input, options))
      if (result === undefined) return result
      model.acknowledge(write, result)
      this.#merges.set(result.post.revision, result.merge)
      return result
    }
  }

  #recordComments({ comments }: Blog, server: Server): void {
    const original = { ...comments }
    comments.add = async (...args) => {
      const label = this.#nextLabel(server)
      const result = await original.add(...args)
      if (result === undefined) return result
      const { comment } = result
      const model = this.#comments.get(comment.id) ?? new RecordedComment(comment)
      this.#comments.set(comment.id, model)
      if (comment.status !== 'approved') model.addDecision(label, comment.status)
      return result
    }
    comments.edit = (id, ...rest) => {
      const write = this.#comments.get(id)?.addEdit(this.#nextLabel(server))
      return send(server, [write], () => original.edit(id, ...rest))
    }
    comments.moderate = async (id, status, ...rest) => {
      const write = this.#comments.get(id)?.addDecision(this.#nextLabel(server), status)
      const result = await send(server, [write], () => original.moderate(id, status, ...rest))
      if (write !== undefined) write.isAcknowledged = result?.status === status
      return result
    }
    comments.moderateMany = async (selections, status, by) => {
      const label = this.#nextLabel(server)
      const writes = new Map(
        selections.map(({ id }) => [id, this.#comments.get(id)?.addDecision(label, status)]),
      )
      const results = await send(server, [...writes.values()], () =>
        original.moderateMany(selections, status, by),
      )
      for (const { id, outcome } of results) {
        const write = writes.get(id)
        if (write !== undefined) write.isAcknowledged = outcome === 'done'
      }
      return results
    }
  }

  #recordErasures({ erasures }: Blog, server: Server): void {
    const original = { ...erasures }
    erasures.erase = async (target, ...rest) => {
      const label = this.#nextLabel(server)
      this.#erasedIds.add(target.id)
      if (target.kind === 'person') this.#forget()
      const write =
        this.#posts.get(target.id)?.history.retract(label, 'post exists') ??
        this.#comments.get(target.id)?.history.retract(label, 'comment exists')
      const result = await send(server, [write], () => original.erase(target, ...rest))
      if (write !== undefined) write.isAcknowledged = result !== undefined
      return result
    }
  }

  #recordRestores({ backups }: Blog): void {
    const original = { ...backups }
    backups.restore = (...args) => {
      this.#forget()
      return original.restore(...args)
    }
    backups.undoRestore = (...args) => {
      this.#forget()
      return original.undoRestore(...args)
    }
  }

  /** For operations that can change any post or comment in ways that the models cannot predict. */
  #forget(): void {
    this.#posts.clear()
    this.#comments.clear()
  }
}
