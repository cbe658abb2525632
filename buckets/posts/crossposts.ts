/**
 * What a crosspost copies from its original, and the secondary index that finds it by that original. Pure.
 *
 * The title, byline and tags follow the original while they equal the values in `carries`. Any other value is the site's
 * own. The status is always the site's own, so following the original can never undo a retraction.
 */

import { isSameJson } from '../canonical-json.ts'
import { sortedUnique } from '../lattice.ts'
import { normaliseTags, tagDisplayNames } from '../names.ts'
import type { Crosspost, PostFields } from './fields/post-fields.ts'
import { isReference, type PostValue } from './schema.ts'

type CopiedFields = Pick<PostFields, 'title' | 'author' | 'tags' | 'tagNames' | 'carries'>
export type CopiedValues = Required<Pick<Crosspost, 'title' | 'author' | 'tags'>>

export function pickCopiedValues(post: CopiedFields): CopiedValues {
  return { title: post.title, author: post.author, tags: tagDisplayNames(post) }
}

/** Keeps only those of `values` whose field the site has not overridden. */
export function omitOverridden(post: CopiedFields, values: Partial<CopiedValues>): typeof values {
  const own = pickCopiedValues(post)
  const names = ['title', 'author', 'tags'] as const
  const followed = names.filter(
    (name) => name in values && isSameJson(own[name], post.carries?.[name] ?? null),
  )
  return Object.fromEntries(followed.map((name) => [name, values[name]]))
}

/** Replaces `carries`, and with it the fields that follow the original. */
export function withOriginal<T extends CopiedFields>(post: T, carries: Crosspost): T {
  const { tags, ...texts } = omitOverridden(post, carries)
  if (tags === undefined) return { ...post, ...texts, carries }
  const { tagNames: _replaced, ...others } = post
  return { ...others, ...texts, ...normaliseTags(tags), carries } as T
}

/** Merges two concurrent records of the original's state. One that hides the crosspost wins, and otherwise the later one. */
export function mergeCarries(
  base: Crosspost | undefined,
  earlier: Crosspost,
  later: Crosspost,
): Crosspost {
  const changed = [later, earlier].filter((side) => !isSameJson(side, base ?? null))
  return changed.find(({ hiddenBy }) => hiddenBy !== undefined) ?? changed[0] ?? later
}

export const crosspostIndexField = 'carries_bin'
/** Site names are ASCII. */
export const crosspostIndexRange = { from: '!', to: '~' } as const

export interface IndexedCrosspost extends Pick<Crosspost, 'site' | 'post'> {
  /**
   * What else, besides a write to the original, can change the crosspost: its `site` being added again, the time
   * `hiddenUntil`, or the removal of its site (`listed`). Nothing does while it is `retracted` here.
   */
  readonly state: string
}

/** `<site>/<post>/<state>` for each head. */
export function crosspostIndexTerms({ heads }: PostValue): readonly string[] {
  const terms = heads.flatMap((head) => {
    if (isReference(head) || head.fields.carries === undefined) return []
    const { site, post, hiddenBy, hiddenUntil = 'listed' } = head.fields.carries
    const state = hiddenBy === 'site' ? hiddenBy : hiddenUntil
    return [`${site}/${post}/${head.fields.status === 'published' ? state : 'retracted'}`]
  })
  return sortedUnique(terms)
}

export function parseCrosspostTerm(term: string): IndexedCrosspost {
  const [site = '', post = '', state = ''] = term.split('/')
  return { site, post, state }
}
