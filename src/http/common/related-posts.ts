/**
 * What a post's page shows of its relations: who mentions it, the series it is a part of or begins, its translations.
 *
 *     its own relations ─▶ the series, the original      two reads each, three series at most
 *     its names         ─▶ who is related to it          one read a name; more for a few hundred
 *
 * The number of reads does not depend on the number of related posts.
 */

import { partOf, slugOfTarget, translationOf, type Relation } from '../../../buckets/relations.ts'
import { languageTag } from '../../kernel/languages.ts'
import type { Log } from '../../kernel/ports.ts'
import type { Blog, PostEntry, PostView, RelatedEntry, SlugAnswer } from '../../store/blog/blog.ts'
import { upperFirst } from '../../kernel/text.ts'

/** Posts in "Mentioned in", and series that a post says it is a part of. */
const mentionsShown = 6
const seriesShown = 3

type Named = Pick<PostEntry, 'slug' | 'kind' | 'title'>

export interface Series {
  readonly title: string
  /** The post that introduces it; undefined: nobody wrote one. */
  readonly about: Named | undefined
  /** The number of this part, if it has one. */
  readonly place: number | undefined
  readonly before: Named | undefined
  readonly after: Named | undefined
}

export interface Translation extends Named {
  /** BCP 47. */
  readonly language: string
}

export interface RelatedToPost {
  readonly mentions: readonly RelatedEntry[]
  readonly mentionsTotal: number
  readonly parts: readonly RelatedEntry[]
  readonly series: readonly Series[]
  /** The post itself among them; empty: it has none. */
  readonly translations: readonly Translation[]
  /** Addresses under which others name it: a change there changes the page. */
  readonly slugs: readonly string[]
}

export const unrelated: RelatedToPost = {
  mentions: [],
  mentionsTotal: 0,
  parts: [],
  series: [],
  translations: [],
  slugs: [],
}

interface Deps {
  readonly blog: Pick<Blog, 'posts' | 'relations'>
  readonly log: Log
  /** The blog's language, for texts that are no translations. */
  readonly language: string
}

/** @returns undefined where it cannot be read now: the page is shown without it. */
export async function relatedToPost(
  deps: Deps,
  post: PostView,
): Promise<RelatedToPost | undefined> {
  try {
    return await read(deps, post)
  } catch (error) {
    deps.log.write('debug', 'relations could not be read', { id: post.id, error: String(error) })
    return undefined
  }
}

async function read(deps: Deps, post: PostView): Promise<RelatedToPost> {
  const { relations } = deps.blog
  const names = await relations.namesOf(post)
  const own = post.relations ?? []
  const original = own.find(({ type, to }) => type === translationOf && slugOfTarget(to))
  const [toIt, series, siblings] = await Promise.all([
    relations.to(names, mentionsShown),
    Promise.all(
      own
        .filter(({ type }) => type === partOf)
        .slice(0, seriesShown)
        .map((relation) => seriesOf(deps, post, relation)),
    ),
    original && translationsOf(deps, original.to),
  ])
  const translations =
    siblings ?? (toIt.translations.length === 0 ? [] : withOriginal(deps, post, toIt.translations))
  return {
    // A text may link to a former address of its own.
    mentions: toIt.others.filter(({ id }) => id !== post.id),
    mentionsTotal: toIt.total,
    parts: toIt.parts,
    series,
    translations,
    slugs: names.flatMap((name) => slugOfTarget(name) ?? []),
  }
}

/** The post that a target names, and all its names. */
async function postAt({ blog }: Deps, target: string) {
  const slug = slugOfTarget(target)
  if (slug === undefined) return { names: [target] }
  const answer = await answerAt(blog, slug)
  if (answer.kind !== 'post' || answer.post.unlisted === true) return { names: [target] }
  const names = new Set([target, ...(await blog.relations.namesOf(answer.post))])
  return { post: answer.post, names: [...names] }
}

async function seriesOf(deps: Deps, post: PostView, part: Relation): Promise<Series> {
  const { post: about, names } = await postAt(deps, part.to)
  const { before, after } = await deps.blog.relations.beside(names, { ...post, relations: [part] })
  const title = about?.title ?? titleOf(part.to)
  const place = part.properties?.['place']
  return { title, about, place: typeof place === 'number' ? place : undefined, before, after }
}

/** `post:riak-from-scratch` → `Riak from scratch`. */
function titleOf(target: string): string {
  return upperFirst(target.replace(/^[a-z]+:/, '').replaceAll('-', ' '))
}

async function translationsOf(deps: Deps, target: string): Promise<readonly Translation[]> {
  const { post, names } = await postAt(deps, target)
  const { translations } = await deps.blog.relations.to(names, 0)
  return post === undefined ? inLanguages(translations) : withOriginal(deps, post, translations)
}

function withOriginal(
  { language }: Deps,
  post: PostView,
  translations: readonly RelatedEntry[],
): readonly Translation[] {
  const { slug, kind, title } = post
  return [{ slug, kind, title, language }, ...inLanguages(translations)]
}

function inLanguages(translations: readonly RelatedEntry[]): readonly Translation[] {
  return translations.flatMap(({ slug, kind, title, relations }) => {
    const language = languageOf(relations)
    return language === undefined ? [] : [{ slug, kind, title, language }]
  })
}

/** The language of a translation, where its author says a real one. */
export function languageOf(relations: readonly Relation[] = []): string | undefined {
  const said = relations.find(({ type }) => type === translationOf)?.properties?.['language']
  return typeof said === 'string' ? languageTag(said) : undefined
}

/** What is at an address; a former one leads on to the present one. */
export async function answerAt({ posts }: Pick<Blog, 'posts'>, slug: string): Promise<SlugAnswer> {
  const answer = await posts.bySlug(slug)
  return answer.kind === 'moved' ? posts.bySlug(answer.slug) : answer
}
