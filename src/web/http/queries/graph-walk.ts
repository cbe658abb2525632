/**
 * Breadth-first traversal of the relations between published posts. The nodes at each depth are read concurrently, with
 * a few store calls each.
 *
 * A traversal is bounded by nodes, calls and time. Nodes that were not fully expanded are listed in `unfinished`, so a
 * partial result is always recognisable.
 */

import { isListed } from '../../../../buckets/posts/fields/post-fields.ts'
import {
  collectAllRelations,
  parseLinkHost,
  kindOfTarget,
  slugOfTarget,
  tagged,
  targetKey,
  writtenBy,
  type Relation,
  type TargetKind,
} from '../../../../buckets/posts/fields/relations.ts'
import { tagName } from '../../../../buckets/names.ts'
import { mapConcurrent, waitAtMost } from '../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import { isId } from '../../../common/encoding/ids.ts'
import type { PostEntry, PostView } from '../../../store/blog/blog.ts'
import { postPath, tagPath } from '../urls/links.ts'
import { followSlug } from '../page-data/related-posts.ts'
import type { AppContext } from '../context/app-context.ts'

/** The limits on store calls and duration per traversal. */
const graphCallsMax = 2_000
const graphMs = 3_000

export type Direction = 'in' | 'out' | 'both'

interface GraphRequest {
  /** `post:ID`, `post:SLUG`, `tag:KEY`, or any other relation target. */
  readonly from: string
  /** The relation types to follow. Empty means all except `tagged` and `written-by`, which every post has. */
  readonly follow: readonly string[]
  readonly direction: Direction
  readonly depth: number
  /** The maximum number of nodes, including the start. */
  readonly limit: number
}

export interface GraphNode {
  /** `post:ID` for an existing post, otherwise the relation's target. */
  readonly id: string
  readonly kind: TargetKind
  readonly title: string
  /** A local path or an external URL. Null if the node has no page. */
  readonly path: string | null
  readonly depth: number
}

interface GraphRelation extends Omit<Relation, 'to'> {
  readonly from: string
  readonly to: string
}

export interface Graph {
  readonly nodes: readonly GraphNode[]
  readonly relations: readonly GraphRelation[]
  /** The ids of nodes that were not fully expanded because of a limit or a store error. */
  readonly unfinished: readonly string[]
}

type GraphSources = Pick<AppContext, 'blog' | 'clock' | 'links'>

/**
 * @param post - the start post, which need not be public.
 * @returns undefined if the start post is missing or not public.
 * @throws the store's error if the start is unreadable.
 */
export async function walkGraph(
  web: GraphSources,
  request: GraphRequest,
  post?: PostView,
): Promise<Graph | undefined> {
  const walk = new GraphWalk(web, request)
  const start = await walk.start(post)
  if (start === undefined) return undefined
  const walking = walk.from(start)
  await waitAtMost(web.clock, graphMs, walking, (error) => {
    ignoreStoreError(error)
  })
  return walk.end()
}

/** Returns a predicate that recognises this blog's host. */
function isOwnHost({ links }: Pick<AppContext, 'links'>): (host: string) => boolean {
  const own = parseLinkHost(links.publicUrl)
  return (host) => host === own
}

type PostRef = Pick<PostEntry, 'id' | 'slug' | 'kind' | 'title'>

class GraphWalk {
  readonly #web: GraphSources
  readonly #request: GraphRequest
  readonly #nodes = new Map<string, GraphNode>()
  readonly #relations = new Map<string, GraphRelation>()
  readonly #unfinished = new Set<string>()
  /** Posts that were read during the traversal. */
  readonly #posts = new Map<string, PostView>()
  #calls = 0
  #isOver = false

  constructor(web: GraphSources, request: GraphRequest) {
    this.#web = web
    this.#request = request
  }

  async start(known?: PostView): Promise<GraphNode | undefined> {
    const { from } = this.#request
    if (known !== undefined) this.#posts.set(known.id, known)
    const post = await this.#readPost(from)
    if (post !== undefined) return this.#addPost(post, 0)
    return this.#target(targetKey(from), 0)
  }

  async from(start: GraphNode): Promise<void> {
    let level: readonly GraphNode[] = [start]
    for (let depth = 1; depth <= this.#request.depth && level.length > 0; depth++) {
      // Nodes that are not expanded before the deadline stay in this set.
      for (const { id } of level) this.#unfinished.add(id)
      await mapConcurrent(level, limits.storeConcurrency, (node) => this.#expand(node, depth))
      level = [...this.#nodes.values()].filter((node) => node.depth === depth)
    }
  }

  /** What was found so far; nothing is added after this. */
  end(): Graph {
    this.#isOver = true
    const relations = [...this.#relations.values()]
    return { nodes: [...this.#nodes.values()], relations, unfinished: [...this.#unfinished] }
  }

  async #expand(node: GraphNode, depth: number): Promise<void> {
    const { direction } = this.#request
    try {
      const completed = await Promise.all([
        direction === 'in' ? true : this.#followOutgoing(node, depth),
        direction === 'out' ? true : this.#followIncoming(node, depth),
      ])
      if (!this.#isOver && completed.every(Boolean)) this.#unfinished.delete(node.id)
    } catch (error) {
      ignoreStoreError(error)
    }
  }

  /**
   * Follows outgoing relations.
   * @returns whether all were added.
   */
  async #followOutgoing(node: GraphNode, depth: number): Promise<boolean> {
    const post = await this.#readPost(node.id)
    if (post === undefined) return node.kind !== 'post' || parseNodePostId(node.id) === undefined
    const wanted = collectAllRelations(post, isOwnHost(this.#web)).filter(({ type }) =>
      this.#isWanted(type),
    )
    const added = await mapConcurrent(wanted, limits.storeConcurrency, async (relation) => {
      if (!this.#mayCall()) return false
      const target = await this.#target(relation.to, depth, post)
      return target === undefined || this.#relate(node, target, relation)
    })
    return added.every(Boolean)
  }

  /**
   * Follows incoming relations.
   * @returns whether all were added.
   */
  async #followIncoming(node: GraphNode, depth: number): Promise<boolean> {
    const { blog } = this.#web
    const post = await this.#readPost(node.id)
    const names = post === undefined ? [node.id] : await blog.relations.namesOf(post)
    const added = await Promise.all([
      ...names.map((name) => this.#pages(node, depth, (at) => blog.relations.page(name, at))),
      node.kind === 'tag' && this.#request.follow.includes(tagged)
        ? this.#pages(node, depth, async (at) => {
            const tag = node.id.slice('tag:'.length)
            const { entries, next } = await blog.listings.page({ kind: 'tag', tag }, at)
            const relations = [{ type: tagged, to: node.id }]
            return { entries: entries.map((entry) => ({ ...entry, relations })), next }
          })
        : true,
    ])
    return added.every(Boolean)
  }

  async #pages(
    node: GraphNode,
    depth: number,
    read: (at: { readonly limit: number; readonly cursor?: string | undefined }) => Promise<{
      readonly entries: readonly (PostRef & { readonly relations: readonly Relation[] })[]
      readonly next: string | null
    }>,
  ): Promise<boolean> {
    let cursor: string | undefined
    do {
      if (!this.#mayCall()) return false
      const { entries, next } = await read({ limit: limits.apiLimitMax, cursor })
      for (const entry of entries) {
        for (const relation of entry.relations.filter(({ type }) => this.#isWanted(type))) {
          const source = this.#addPost(entry, depth)
          if (source === undefined || !this.#relate(source, node, relation)) return false
        }
      }
      cursor = next ?? undefined
    } while (cursor !== undefined)
    return true
  }

  #isWanted(type: string): boolean {
    const { follow } = this.#request
    return follow.length === 0 ? type !== tagged && type !== writtenBy : follow.includes(type)
  }

  #mayCall(): boolean {
    this.#calls += 1
    return !this.#isOver && this.#calls <= graphCallsMax
  }

  /** @returns false if the traversal has already ended. */
  #relate(from: GraphNode, to: GraphNode, { type, properties }: Relation): boolean {
    if (this.#isOver) return false
    // A post may link to one of its own former slugs.
    if (from === to) return true
    const relation = { from: from.id, to: to.id, type }
    const key = `${from.id} ${type} ${to.id}`
    this.#relations.set(key, properties === undefined ? relation : { ...relation, properties })
    return true
  }

  /** Returns the node's post, or undefined if it is missing or not listed. */
  async #readPost(node: string): Promise<PostView | undefined> {
    const id = parseNodePostId(node)
    if (id === undefined) return undefined
    const known = this.#posts.get(id)
    if (known !== undefined) return known
    const post = await this.#web.blog.posts.read(id)
    if (post === undefined || !isListed(post, this.#web.clock.nowMs())) return undefined
    this.#posts.set(id, post)
    return post
  }

  /**
   * Resolves a target to a node.
   * @returns undefined if it is not public or the node limit is reached.
   */
  async #target(to: string, depth: number, by?: PostView): Promise<GraphNode | undefined> {
    const slug = slugOfTarget(to)
    if (slug !== undefined) {
      // The starting node comes from the request, and any other target from a post.
      const includeDraftSlugs = by !== undefined
      const resolution = await followSlug(this.#web.blog, slug, { includeDraftSlugs })
      if (resolution.kind === 'post' && resolution.post.unlisted !== true) {
        this.#posts.set(resolution.post.id, resolution.post)
        return this.#addPost(resolution.post, depth)
      }
      // The start must exist; a relation may lead to a post that is still to be written.
      if (resolution.kind !== 'none' || depth === 0) return undefined
    }
    return to === '' ? undefined : this.#add(createTargetNode(to, depth, by))
  }

  #addPost({ id, slug, kind, title }: PostRef, depth: number): GraphNode | undefined {
    return this.#add({
      id: `post:${id}`,
      kind: 'post',
      title,
      path: postPath({ slug, kind }),
      depth,
    })
  }

  #add(node: GraphNode): GraphNode | undefined {
    const known = this.#nodes.get(node.id)
    if (known !== undefined) return known
    if (this.#isOver || this.#nodes.size >= this.#request.limit) return undefined
    this.#nodes.set(node.id, node)
    return node
  }
}

/** Extracts the id from `post:ID`. Undefined for any other node. */
export function parseNodePostId(node: string): string | undefined {
  const name = slugOfTarget(node)
  return name !== undefined && isId(name) ? name : undefined
}

/** @param by - a referring post, which supplies a tag's display name. */
function createTargetNode(to: string, depth: number, by: PostView | undefined): GraphNode {
  const kind = kindOfTarget(to)
  const name = kind === 'web' ? to : to.slice(kind.length + 1)
  if (kind === 'web') return { id: to, kind, title: to, path: to, depth }
  const title = kind === 'tag' && by !== undefined ? tagName(by, name) : name.replaceAll('-', ' ')
  const path =
    kind === 'tag' ? tagPath(name) : kind === 'media' ? `/media/${encodeURIComponent(name)}` : null
  return { id: to, kind, title, path, depth }
}
