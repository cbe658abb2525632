/** Determines the side effects of a save: emails to subscribers, and other people's changes going live. */

import {
  isListed,
  isPublic,
  normaliseFields,
  pickPostFields,
  type PostFields,
} from '../../../../buckets/post-fields.ts'
import { mapConcurrent } from '../../../kernel/async.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import type { EmailForecast, PostInput, PostView } from '../../../store/blog/blog.ts'
import { checkPostInput } from '../../../store/blog/post-input.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'

/** The number of a draft's revisions that are searched for co-authors. */
const revisionsSearched = 20

export interface IntendedSave {
  readonly id: string
  /** Undefined if the post is new or unreachable. */
  readonly post: PostView | undefined
  readonly input: PostInput
  /** The accounts whose changes to the working copy are in `input`. */
  readonly writers?: readonly string[] | undefined
  /** The saved content has been published before, so its authors' changes are not new. */
  readonly wasPublished?: boolean
}

export interface Consequences {
  /** The post after the save. */
  readonly next: PostFields & { readonly id: string }
  readonly action: 'publish' | 'schedule' | 'update'
  /** `unknown`: the store did not respond, so email may go out. */
  readonly email: EmailForecast | { readonly kind: 'unknown' }
  /** The display names of the other people whose changes go live. */
  readonly others: readonly string[]
}

/** A scheduled post also goes to those who subscribe until its date. */
export function maySendEmail({ email, action }: Consequences): boolean {
  if (email.kind !== 'email') return email.kind === 'unknown'
  return action === 'schedule' || email.recipients.each + email.recipients.weekly > 0
}

/** The saved revisions of a draft are unpublished too. Tokens and imports are not people, so they do not count. */
async function findOthers(
  { web, signedIn }: AdminContext,
  { id, post, writers = [], wasPublished = false }: IntendedSave,
) {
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
  return names.flat()
}

/** Omits saves that leave their post unpublished. @throws InvalidInputError */
export async function findConsequences(
  context: AdminContext,
  saves: readonly IntendedSave[],
): Promise<readonly Consequences[]> {
  const { blog, clock, config } = context.web
  const nowMs = clock.nowMs()
  const publications = saves
    .filter(({ post, input }) => (input.status ?? post?.status) === 'published')
    .map((save) => {
      const { id, post, input } = save
      const next = {
        ...normaliseFields(checkPostInput(input, 'change'), post && pickPostFields(post)),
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
  const [forecasts, names] = await Promise.all([
    listed.length === 0 ? [] : attempt(context, blog.newsletter.forecast(listed)),
    attempt(
      context,
      mapConcurrent(publications, limits.storeConcurrency, ({ save }) => findOthers(context, save)),
    ),
  ])
  return publications.map(({ save: { post, writers = [] }, next, becomesListed }, at) => {
    const isUpdate = !becomesListed && post?.status === 'published'
    const fallback = becomesListed && config.sendsMail === true ? 'unknown' : 'none'
    return {
      next,
      action: isUpdate ? 'update' : isPublic(next, nowMs) ? 'publish' : 'schedule',
      email: forecasts?.[listed.indexOf(next)] ?? { kind: fallback },
      others: names?.[at] ?? writers.filter((name) => name !== context.signedIn.name),
    }
  })
}
