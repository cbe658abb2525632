/**
 * All published posts, what they are related to, and how: for graph databases.
 *
 *     first pass:  posts ─▶ nodes of posts, tags, people, pages elsewhere
 *     second pass: posts ─▶ relations, now that each address is known to lead to a post or to none
 *
 * Held in memory: ids and addresses, some 100 bytes a post.
 */

import { isListed } from '../../../buckets/post-fields.ts'
import {
  allRelationsOf,
  kindOfTarget,
  slugOfTarget,
  targetKey,
} from '../../../buckets/relations.ts'
import type { Relation, TargetKind } from '../../../buckets/relations.ts'
import { tagName } from '../../../buckets/tags.ts'
import { batchesOf } from '../../kernel/async.ts'
import type { Blog, PostView } from '../../store/blog/blog.ts'

export interface NodeItem {
  readonly id: string
  readonly kind: TargetKind
  readonly title: string
  /** Only posts have it; ISO 8601 UTC. */
  readonly publishedAt?: string
  /** The whole address of its page; absent: it has none. */
  readonly url?: string
}

export interface RelationItem extends Relation {
  readonly from: string
}

export type GraphItem = { readonly node: NodeItem } | { readonly relation: RelationItem }

export interface GraphSource {
  readonly blog: Pick<Blog, 'walk'>
  readonly nowMs: number
  /** The blog's address, without a slash at its end. */
  readonly url: string
  /** Called with the id of a post that cannot be read now. */
  readonly missing: (id: string) => void
}

export async function* graphItems(source: GraphSource): AsyncGenerator<GraphItem> {
  const ids = new Set<string>()
  const bySlug = new Map<string, string>()
  const others = new Map<string, NodeItem>()
  for await (const post of publishedPosts(source, source.missing)) {
    ids.add(post.id)
    for (const slug of post.formerSlugs ?? []) if (!bySlug.has(slug)) bySlug.set(slug, post.id)
    for (const slug of [post.slug, post.id.toLowerCase()]) bySlug.set(slug, post.id)
    for (const { to } of relationsOfPost(source, post)) {
      if (!others.has(to)) others.set(to, nodeOfTarget(source, to, post))
    }
    yield { node: nodeOfPost(source, post) }
  }
  const idOf = (to: string): string => {
    const id = bySlug.get(slugOfTarget(to) ?? '')
    return id === undefined ? to : `post:${id}`
  }
  for (const node of others.values()) if (idOf(node.id) === node.id) yield { node }
  for await (const post of publishedPosts(source, () => undefined)) {
    // Published since the first pass, or met a second time.
    if (!ids.delete(post.id)) continue
    for (const relation of relationsOfPost(source, post)) {
      const { type, to, properties } = relation
      // One that appeared since the first pass has no node.
      if (!others.has(to)) continue
      const item = { from: `post:${post.id}`, type, to: idOf(to) }
      yield { relation: properties === undefined ? item : { ...item, properties } }
    }
  }
}

/** A post that is saved meanwhile may come twice. */
async function* publishedPosts(
  { blog, nowMs }: GraphSource,
  missing: (id: string) => void,
): AsyncGenerator<PostView> {
  const seen = new Set<string>()
  for await (const page of blog.walk.changedSince(0)) {
    const ids = page.map(({ id }) => id).filter((id) => !seen.has(id))
    for (const id of ids) seen.add(id)
    // Some at a time: a page of whole texts may be a gigabyte.
    for (const part of batchesOf(ids, postsAtOnce)) {
      const found = await blog.walk.look(part)
      for (const id of part) {
        const news = found.get(id)
        if (news === undefined) missing(id)
        else if (news.isErased !== true && isListed(news.post, nowMs)) yield news.post
      }
    }
  }
}

const postsAtOnce = 32

function relationsOfPost({ url }: GraphSource, post: PostView): readonly Relation[] {
  const own = new URL(url).host
  return allRelationsOf(post, (host) => host === own)
}

function nodeOfPost({ url }: GraphSource, post: PostView): NodeItem {
  const { id, kind, slug, title, publishedAt } = post
  const page = `${url}/${kind}s/${encodeURIComponent(slug)}`
  const node = { id: `post:${id}`, kind: 'post', title, url: page } as const
  return publishedAt === null ? node : { ...node, publishedAt }
}

/** @param by - a post that names it, which knows how tags and people are written. */
function nodeOfTarget({ url }: GraphSource, to: string, by: PostView): NodeItem {
  const kind = kindOfTarget(to)
  if (kind === 'web') return { id: to, kind, title: to, url: to }
  const name = to.slice(kind.length + 1)
  if (kind === 'tag') {
    return {
      id: to,
      kind,
      title: tagName(by, name),
      url: `${url}/tags/${encodeURIComponent(name)}`,
    }
  }
  const isAuthor = kind === 'person' && targetKey(`person:${by.author}`) === to
  return { id: to, kind, title: isAuthor ? by.author : name.replaceAll('-', ' ') }
}
