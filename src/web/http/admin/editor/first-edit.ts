/**
 * Makes a new post a draft at its first edit, by storing an empty first revision.
 *
 * Invariant: that revision holds only what the editor opened with, such as the byline, and nothing that was typed. Every
 * tab and server therefore stores the same one, and later saves descend from it. If it arrives late or again, it is an
 * ancestor already. Next to an unrelated first revision, it is the merge base, and changes nothing.
 */

import { toOwnByline } from '../../../../../buckets/bylines.ts'
import { defaultFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import { isEmptyDraft } from '../../../../../buckets/posts/schema.ts'
import { InvalidInputError } from '../../../../common/errors.ts'
import { parseHeads } from '../../../../common/blog/heads.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import { emptyVersion, type SyncState } from '../../../../common/collaboration/protocol.ts'
import { lookUp, type Lookup } from '../../../../common/cluster/lookup.ts'
import { getTimeZone } from '../../queries/current-draft.ts'
import type { AdminFormContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'
import { saveOrPublish } from '../publishing/publish.ts'
import { buildInput } from './build-input.ts'
import { emptyFormValues } from './post-form.ts'

/** The number of recent revisions among which the empty one is looked for. */
const revisionsSearched = 20

/**
 * Call only for the owner of a working copy that has no revision. After a failure, the next sync tries again.
 *
 * @returns undefined if the draft was not stored.
 */
export async function createDraft(
  context: AdminFormContext,
  id: string,
  { epoch, saved }: SyncState,
): Promise<PostView | undefined> {
  try {
    const input = await buildInput(context, id, { ...emptyFormValues, ...saved }, 'new')
    // The version tells the working copy that none of its changes are in this revision.
    const options = { isEmpty: true, together: { mark: emptyVersion(epoch), writers: [] } }
    const saves = [{ id, post: undefined, input, options }]
    const result = await attempt(context, saveOrPublish(context, saves))
    return result instanceof Response ? undefined : result?.[0]?.post
  } catch (error) {
    // The fields of a duplicated draft can be invalid. The first save reports them.
    if (error instanceof InvalidInputError) return undefined
    throw error
  }
}

/**
 * Like `createDraft`, for a request that is not a sync.
 *
 * @param isSynced - the form shows edits that a server has acknowledged, although this one may not find them.
 * @returns undefined unless this user has edited the post, and its working copy has no revision.
 */
export async function createDraftIfEdited(
  context: AdminFormContext,
  id: string,
  isSynced = false,
): Promise<PostView | undefined> {
  const { web, signedIn } = context
  const initial = { ...defaultFields, author: toOwnByline(signedIn.displayName) }
  const { copy, state, isStored } = await web.blog.workingCopies.open(id, initial, getTimeZone(web))
  const isEdited = isStored ? copy.isChanged && copy.owner === signedIn.name : isSynced
  return isEdited ? createDraft(context, id, state) : undefined
}

/** @returns the id of the post's empty first revision, if it has one. */
export function findEmptyRevision(
  { web }: AdminFormContext,
  { id, revision }: PostView,
): Promise<Lookup<string>> {
  const page = { limit: revisionsSearched, seen: parseHeads(revision) }
  const search = async () => {
    const history = await web.blog.posts.revisions(id, page)
    return history?.revisions.find((each) => each.parents.length === 0 && isEmptyDraft(each))?.id
  }
  return lookUp(search())
}
