/** Determines the side effects of a save: a first publication, emails, and other people's changes going live. */

import {
  defaultFields,
  isListed,
  isPublic,
  normaliseFields,
  pickPostFields,
  type PostFields,
} from '../../../../../buckets/posts/fields/post-fields.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import type {
  CreateOptions,
  EmailForecast,
  PostInput,
  PostView,
  SaveOptions,
} from '../../../../store/blog/blog.ts'
import { checkPostInput } from '../../../../store/blog/input/post-input.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'
import type { Baseline } from './later-edits.ts'

/** The number of a draft's revisions that are searched for co-authors. */
const revisionsSearched = 20

/** A save of only these fields retags the post, and publishes nothing. */
const tagFields = new Set(['tags', 'tagNames', 'revisedAt'])

export interface IntendedSave {
  readonly id: string
  /** Undefined if the post is new or unreachable. */
  readonly post: PostView | undefined
  readonly input: PostInput
  /** Without `ifMatch`, the post is created. */
  readonly options:
    | Omit<SaveOptions, 'by' | 'mode'>
    | Pick<CreateOptions, 'together' | 'isSlugImplicit' | 'isEmpty'>
  /** `input` was read from the store, so it can change although the form does not. */
  readonly isFromStore?: boolean
  /** The user pressed Update, on a page that showed the post as published. */
  readonly isUpdate?: boolean
  /** What the user last saw, if the post has changed since. */
  readonly reviewed?: PostFields | undefined
  /** The form was updated with edits that were made while the publish step was open. */
  readonly isEditedSinceStep?: boolean
  readonly baseline?: Baseline | undefined
  /** The post's date according to the form. Used if the post is unreachable. */
  readonly savedDate?: string | undefined
  /** The accounts whose changes to the working copy are in `input`. */
  readonly writers?: readonly string[] | undefined
  /** The saved content has been published before, here or on another site, so nothing in it is private. */
  readonly wasPublished?: boolean
  /** `input` equals a version of the working copy. */
  readonly isInWorkingCopy?: boolean
  /** Unused footnotes stay, because the hidden side of an open conflict may refer to them. */
  readonly keepsFootnotes?: boolean
  /** The body with the unused footnotes that `input` omits, if it is stored nowhere else. */
  readonly bodyToArchive?: string
}

export interface Consequences {
  readonly save: IntendedSave
  /** The post after the save. */
  readonly next: PostFields & { readonly id: string }
  readonly action: 'publish' | 'schedule' | 'update'
  /** `unknown`: the store did not respond, so email may go out. */
  readonly email: EmailForecast | { readonly kind: 'unknown' }
  /** The display names of the other people whose changes go live. */
  readonly others: readonly string[]
  /** The content to compare `next` with, to show those changes. */
  readonly base: PostFields | undefined
  /** The save publishes or schedules the post, releases it before its date, or lists it. */
  readonly isMorePublic: boolean
  /** The post enters the listings now or at its date, which is when a post is emailed. */
  readonly becomesListed: boolean
  /** A future date hides a post that readers can see now. */
  readonly goesOffline: boolean
  /** The save must be confirmed even if it sends no email. */
  readonly needsConfirmation: boolean
}

/** A scheduled post also goes to those who subscribe until its date. */
export function maySendEmail({ email, action }: Consequences): boolean {
  if (email.kind !== 'email') return email.kind === 'unknown'
  return action === 'schedule' || email.recipients.each + email.recipients.weekly > 0
}

/** The saved revisions of a draft are unpublished too. Tokens and imports are not people, so they do not count. */
async function findOthers(
  { web, signedIn }: AdminContext,
  { id, post, writers = [], wasPublished = false, reviewed }: IntendedSave,
): Promise<Pick<Consequences, 'others' | 'base'>> {
  const { posts, authors } = web.blog
  const isDraft = post !== undefined && post.status !== 'published'
  const history =
    isDraft && !wasPublished
      ? await posts.revisions(id, { limit: revisionsSearched }).catch(ignoreStoreError)
      : undefined
  const savers = (history?.revisions ?? [])
    .filter(({ changed }) => changed.includes('title') || changed.includes('body'))
    .flatMap((revision) => [revision.by, ...(revision.with ?? [])])
  const others = [...new Set([...writers, ...savers])].filter((name) => name !== signedIn.name)
  const names = await mapConcurrent(others, limits.storeConcurrency, async (name) => {
    const account = await authors.read(name).catch(ignoreStoreError)
    return account?.displayName ?? (writers.includes(name) ? name : [])
  })
  const found = names.flat()
  if (reviewed !== undefined || found.length === 0) return { others: found, base: reviewed }
  if (post?.status === 'published') return { others: found, base: post }
  const own = history?.revisions.find(({ by }) => by === signedIn.name)
  const base = own && (await posts.revisionAt(id, own.id).catch(ignoreStoreError))?.fields
  return { others: found, base: base ?? defaultFields }
}

function isMorePublic(post: PostView | undefined, next: PostFields, nowMs: number): boolean {
  if (post?.status !== 'published') return true
  const isReleased = !isPublic(post, nowMs) && isPublic(next, nowMs)
  return isReleased || (post.unlisted === true && next.unlisted !== true)
}

/**
 * Omits saves that leave their post unpublished, or only retag it.
 * @throws InvalidInputError
 */
export async function findConsequences(
  context: AdminContext,
  saves: readonly IntendedSave[],
): Promise<readonly Consequences[]> {
  const { blog, clock, config } = context.web
  const nowMs = clock.nowMs()
  const publications = saves
    .filter(({ post, input }) => (input.status ?? post?.status) === 'published')
    .filter(({ input }) => Object.keys(input).some((name) => !tagFields.has(name)))
    .map((save) => {
      const { id, post, input, savedDate = null } = save
      const before = post ? pickPostFields(post) : { ...defaultFields, publishedAt: savedDate }
      const next = {
        ...normaliseFields(checkPostInput(input, 'change'), before),
        id,
      }
      const wasListed = post?.kind === 'post' && isListed(post, nowMs)
      return {
        save,
        next,
        becomesListed: !wasListed && next.kind === 'post' && next.unlisted !== true,
      }
    })
  const listed = publications.filter(({ becomesListed }) => becomesListed).map(({ next }) => next)
  const [forecasts, changes] = await Promise.all([
    listed.length === 0 ? [] : attempt(context, blog.newsletter.forecast(listed)),
    attempt(
      context,
      mapConcurrent(publications, limits.storeConcurrency, ({ save }) => findOthers(context, save)),
    ),
  ])
  return publications.map(({ save, next, becomesListed }, at) => {
    const { post, writers = [], wasPublished = false, isUpdate = false } = save
    const isWider = isMorePublic(post, next, nowMs)
    const goesOffline = post !== undefined && isPublic(post, nowMs) && !isPublic(next, nowMs)
    const fallback = becomesListed && config.sendsMail === true ? 'unknown' : 'none'
    const email = forecasts?.[listed.indexOf(next)] ?? { kind: fallback }
    const { others, base } = changes?.[at] ?? {
      others: writers.filter((name) => name !== context.signedIn.name),
      base: undefined,
    }
    const isRoutine = isUpdate && !isWider && !goesOffline && email.kind !== 'backdated'
    const staysAsItIs = !becomesListed && !isWider && !goesOffline
    return {
      save,
      next,
      becomesListed,
      action: staysAsItIs ? 'update' : isPublic(next, nowMs) ? 'publish' : 'schedule',
      email,
      others,
      base,
      isMorePublic: isWider,
      goesOffline,
      needsConfirmation: others.length > 0 || !(wasPublished || isRoutine),
    }
  })
}

export function forecastSlug(
  { web }: AdminContext,
  { input, options }: IntendedSave,
  next: Consequences['next'],
  taken: readonly string[] = [],
): Promise<string> {
  const isSlugImplicit = options.isSlugImplicit ?? input.slug === undefined
  return web.blog.posts.forecastSlug(next, { isSlugImplicit, taken })
}

/** Returns the distinct slugs that publishing gives the posts. A new slug is undefined if the store does not respond. */
export async function forecastSlugs(
  context: AdminContext,
  posts: readonly Consequences[],
): Promise<readonly (string | undefined)[]> {
  const forecastAll = async () => {
    const slugs = await mapConcurrent(posts, limits.storeConcurrency, ({ save, next }) =>
      forecastSlug(context, save, next).catch(ignoreStoreError),
    )
    const taken: string[] = []
    for (const [at, { save, next }] of posts.entries()) {
      const slug = slugs[at] ?? ''
      const isDuplicate = slug !== '' && taken.includes(slug)
      taken.push(isDuplicate ? await forecastSlug(context, save, next, taken) : slug)
    }
    return taken
  }
  const slugs = await attempt(context, forecastAll())
  return posts.map(
    ({ save, next }, at) => slugs?.[at] || (next.slug === save.post?.slug ? next.slug : undefined),
  )
}
