/**
 * `POST /admin/posts/ID/typing`: stores a private draft, for tabs running an older release and for their browser
 * backups. The response contains any concurrent saves, merged with the submitted content.
 */

import { pickPostFields, type PostFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import { mergePostFields, type Side } from '../../../../../buckets/posts/merge-fields.ts'
import type { ContentType } from '../../../../../buckets/sites/content-types.ts'
import type { PostView, RevisionSummary } from '../../../../store/blog/blog.ts'
import { renderToText } from '../../pages/layout.tsx'
import { negotiateLocale, type AdminFormContext } from '../common/admin-page.tsx'
import { requireSameUser, getPostId, readEditableOrNewPost } from '../common/post-access.ts'
import { readForSave } from './edit-access.ts'
import { ignoreUnsettled } from '../../../../common/errors.ts'
import {
  applyFormValues,
  collectFieldNames,
  readBaseRevisions,
  readFormValues,
  type PostFormValues,
  toFormValues,
} from './post-form.ts'
import { type SaveResponse, IncomingChangesNotice, describeSaves } from './save-notice.tsx'
import { computePatches } from './text-patches.ts'
import { storeAutosave, readVersions } from './store-autosave.ts'
import { readArchivedAutosaves, readAutosaves, renderAutosaveNotice } from './autosave-notices.tsx'
import { toolbarProps, renderToolbarParts } from './toolbar.tsx'

/** The number of recent revisions that are searched for the authors of merged changes. */
const revisionsSearched = 10

const toMergeSide = (id: string, fields: PostFields): Side => ({
  fields,
  conflicts: [],
  revisions: [{ id, fields }],
  origins: new Map(),
})

/**
 * Three-way merge of the form's values and the stored post.
 *
 * @returns the new form values, or undefined on a conflict, which the next save will record. Fields that nobody else
 *   changed stay exactly as entered.
 */
function mergeIntoForm(
  values: PostFormValues,
  base: PostFields,
  stored: PostFields,
  kinds: readonly ContentType[],
): PostFormValues | undefined {
  const mine = applyFormValues(values, base, kinds)
  const merged = mergePostFields(
    toMergeSide('base', base),
    toMergeSide('stored', stored),
    toMergeSide('mine', mine),
  )
  if (merged.conflicts.length > 0) return undefined
  const before = toFormValues(mine, values.zone)
  const after = toFormValues(merged.fields, values.zone)
  const texts = collectFieldNames(values, before, after).map((name) => [
    name,
    (before[name] === after[name] ? values[name] : after[name]) ?? '',
  ])
  return Object.fromEntries(texts) as PostFormValues
}

/** Has the fields of a save response if there were concurrent saves; otherwise only `parts`. */
interface AutosaveResponse extends Partial<SaveResponse> {
  /** The stored post as form values. */
  readonly saved?: PostFormValues
  readonly parts: SaveResponse['parts']
}

/** The latest saves since `was`, newest first. */
async function savesSince(
  { web }: AdminFormContext,
  post: PostView,
  was: string,
): Promise<readonly RevisionSummary[]> {
  const found = await web.blog.posts
    .revisions(post.id, { limit: revisionsSearched })
    .catch(ignoreUnsettled)
  const all = found?.revisions ?? []
  const at = all.findIndex(({ id }) => id === was)
  return (at === -1 ? all : all.slice(0, at)).filter(({ parents }) => parents.length < 2)
}

async function mergeConcurrentSaves(
  context: AdminFormContext,
  post: PostView,
): Promise<AutosaveResponse> {
  const [was, ...others] = readBaseRevisions(context.form)
  // Merge here only if there is a single base revision. Otherwise the next save merges.
  if (was === undefined || others.length > 0 || was === post.revision) return { parts: {} }
  const base = await context.web.blog.posts.revision(post.id, was).catch(ignoreUnsettled)
  if (base === undefined || post.isPending) return { parts: {} }
  const values = readFormValues(context.form)
  const saves = await savesSince(context, post, was)
  const cameIn = await describeSaves(
    context,
    saves.map((save) => ({ ...save, fields: save.changed })),
  )
  const { kinds } = (await context.web.layoutCache.load()).settings
  const merged = mergeIntoForm(values, base, pickPostFields(post), kinds)
  const locale = await negotiateLocale(context.web, context.c, values.zone)
  const said = renderToText(
    <IncomingChangesNotice cameIn={cameIn} isMerged={merged !== undefined} />,
    locale,
  )
  if (merged === undefined) return { parts: { said } }
  const { standing, acts } = renderToolbarParts(toolbarProps(context, post), locale)
  return {
    was: post.revision,
    typed: merged,
    saved: toFormValues(post, values.zone),
    patches: computePatches(values.body, merged.body),
    parts: { said, standing, acts },
  }
}

export async function autosave(context: AdminFormContext): Promise<Response> {
  const { c, form } = context
  requireSameUser(context)
  const post =
    readBaseRevisions(form).length === 0
      ? await readEditableOrNewPost(context, true)
      : (await readForSave(context)).post
  // Content recovered from a closed tab may already be stored.
  const isRecovered = form.has('left')
  const before = isRecovered ? await readAutosaves(context, post) : []
  await storeAutosave(context, post, before)
  // During collaboration, the shared document merges saves itself.
  const skipsMerge = post === undefined || form.has('shared')
  if (!isRecovered)
    return c.json(skipsMerge ? { parts: {} } : await mergeConcurrentSaves(context, post))
  const [versions, older] = await Promise.all([
    readAutosaves(context, post),
    readArchivedAutosaves(context),
  ])
  // Exclude the version that the tab already shows.
  const shownIds = readVersions(form, 'here')
  const props = {
    postId: getPostId(context),
    versions: versions.filter(({ id }) => !shownIds.includes(id)),
    post,

    hasOlder: older.length > 0,
  }
  const notice = await renderAutosaveNotice(context, props)
  return c.json({ parts: { unsaved: renderToText(notice, context.locale) } })
}
