/**
 * Decides who owns a post: its creator, and the user whose username was assigned as its byline, in any letter case.
 *
 * A default byline, which was filled in from the creator's display name, grants nothing. Posts record it in
 * `PostValue.defaultByline`. For those that do not, it is inferred from the history and the creator's account.
 */

import { authors, isAccountName, listDisplayNames } from '../../../buckets/authors/bucket.ts'
import {
  isEmptyDraft,
  isReference,
  type PostValue,
  type Revision,
} from '../../../buckets/posts/schema.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { PostView } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import type { History } from './history.ts'
import type { MergedPost } from './merged-post.ts'
import type { PostSource } from './post-source.ts'

/** `uncertain`: the byline is the username, but may not refer to that user. It permits editing, but not erasure. */
type Ownership = 'creator' | 'assigned' | 'uncertain' | 'none'

/** The revision that introduced a byline. */
interface BylineOrigin extends Pick<Revision, 'author' | 'clock'> {
  readonly kind: 'edit' | 'creation' | 'emptyDraft'
}

/** Cached origins, by revision. An open editor checks access on every sync, and must not reread the history. */
const originsMax = 10_000

export const matchesUsername = (byline: string, name: string): boolean =>
  byline.toLowerCase() === name

/** @returns undefined if the result depends on where the byline came from. */
function classifyByNames(
  { author, startedBy }: Pick<PostView, 'author' | 'startedBy'>,
  name: string,
): Ownership | undefined {
  if (startedBy === name) return 'creator'
  if (!matchesUsername(author, name)) return 'none'
  if (startedBy === systemActors.importer) return 'assigned'
  // The name of an API token, which differs from the username in letter case.
  return startedBy === author ? 'uncertain' : undefined
}

interface OwnershipOptions extends StoreCore {
  readonly source: PostSource
  readonly history: History
  /** Returns the ids of the erasures of a username. */
  readonly readErasures: (name: string) => Promise<readonly string[]>
}

export class PostOwnership {
  readonly #options: OwnershipOptions
  readonly #origins = createLruCache<BylineOrigin>(originsMax)

  constructor(options: OwnershipOptions) {
    this.#options = options
  }

  /** See `Posts.isOwner`. */
  async isOwner(
    post: Pick<PostView, 'id' | 'author' | 'startedBy'>,
    name: string,
  ): Promise<boolean> {
    const known = classifyByNames(post, name)
    if (known !== undefined) return known !== 'none'
    const read = await this.#options.source.read(post.id, 'edit')
    if (read === undefined) throw unsettled(`post ${post.id}`)
    return read.merged !== undefined && (await this.classify(read.merged, name)) !== 'none'
  }

  /** @throws StoreError if the byline may be a default one, and the evidence is unavailable. */
  async classify(merged: MergedPost, name: string): Promise<Ownership> {
    const post = merged.forAuthors
    const known = classifyByNames(post, name)
    if (known !== undefined) return known
    const { defaultByline } = merged.value
    // Changing `sam` back to the default "Sam" revokes the handover.
    if (defaultByline === post.author && post.author !== name) return 'none'
    // A crosspost starts with the byline of another site, which has its own usernames.
    const isDefault = defaultByline === post.author || post.carries !== undefined
    // defence: default-byline
    if (isDefault) return (await this.#findOrigin(merged))?.kind === 'edit' ? 'assigned' : 'none'
    return defaultByline === undefined ? this.#infer(merged, name) : 'assigned'
  }

  async #infer(merged: MergedPost, name: string): Promise<Ownership> {
    const { author, startedBy } = merged.forAuthors
    const isLastEditor = merged.value.heads.some(
      (head) => !isReference(head) && head.author === name,
    )
    // Only this user's own deferred save is reachable, and it has their username as a placeholder.
    if (startedBy === undefined && merged.view.provisional !== undefined && isLastEditor)
      return 'uncertain'
    const search = this.#findOrigin(merged)
    const origin = await search.catch(ignoreStoreError)
    if (origin?.kind === 'edit') return 'assigned'
    const creator = startedBy ?? (await search)?.author
    if (creator === undefined) return 'uncertain'
    if (creator === name) return 'creator'
    // The editor stores an empty draft with nothing that was typed.
    if (origin?.kind === 'emptyDraft') return 'none'
    if (!isAccountName(creator)) return 'assigned'
    const [found, erasures] = await Promise.all([
      this.#options.objects.find(authors, creator, 'edit', `the account ${creator}`),
      this.#options.readErasures(creator),
    ])
    const account = found?.value
    // The display names of an erased creator are unknown.
    // defence: inferred-default-byline
    if (erasures.length > 0 || (account && listDisplayNames(account).includes(author))) {
      // Throws if the history is unavailable, because an edit may have assigned the same name.
      await search
      return 'none'
    }
    // A stored account may lack its former names.
    const isRenamed = account !== undefined && account.displayName.clock > (origin?.clock ?? 0)
    return isRenamed ? 'uncertain' : 'assigned'
  }

  /**
   * Follows the byline back through the history.
   * @returns undefined if a revision is lost.
   * @throws StoreError
   */
  async #findOrigin({ value, view }: MergedPost): Promise<BylineOrigin | undefined> {
    const toKey = (ids: readonly string[]): string => `${value.id}/${ids.join()}`
    let ids: readonly string[] = value.heads.map(({ id }) => id)
    const key = toKey(ids)
    const { author: byline } = view.fields
    let child: Revision | undefined
    let origin = this.#origins.get(`${key} ${byline}`)
    while (origin === undefined) {
      const revisions = await this.#readApplied(value, ids)
      const same = revisions.find((revision) => revision?.fields.author === byline)
      if (same !== undefined) {
        child = same
        ids = same.parents
        origin =
          ids.length === 0
            ? toOrigin(same, isEmptyDraft(same.fields) ? 'emptyDraft' : 'creation')
            : this.#origins.get(`${toKey(ids)} ${byline}`)
      } else if (child !== undefined && revisions.length > 0 && !revisions.includes(undefined)) {
        // The server copies a crosspost's byline from its original.
        origin = toOrigin(child, child.author === systemActors.server ? 'creation' : 'edit')
      } else {
        await this.#options.cluster.assertSettled(`the history of post ${value.id}`)
        return undefined
      }
    }
    this.#origins.set(`${key} ${byline}`, origin)
    return origin
  }

  /** Reads revisions. A deferred save is replaced by its base, because its own byline may be a placeholder. */
  async #readApplied(
    value: PostValue,
    ids: readonly string[],
  ): Promise<readonly (Revision | undefined)[]> {
    const reads = ids.map(async (id) => {
      const revision = await this.#options.history.find(value, id)
      const base = revision?.parents.length === 0 ? revision.fields.deferred?.base : undefined
      return base === undefined ? [revision] : this.#readApplied(value, base)
    })
    return (await Promise.all(reads)).flat()
  }
}

function toOrigin({ author, clock }: Revision, kind: BylineOrigin['kind']): BylineOrigin {
  return { kind, author, clock }
}
