/**
 * `POST /admin/posts/ID/typing`: the autosave endpoint. The response contains any concurrent saves, merged with the
 * submitted content.
 */

import {
  pickPostFields,
  normaliseFields,
  type PostFields,
} from '../../../../buckets/post-fields.ts'
import { mergeSides, type Side } from '../../../../buckets/posts/merge-fields.ts'
import type { ContentType } from '../../../../buckets/sites/content-types.ts'
import type { PostView, RevisionSummary } from '../../../store/blog/blog.ts'
import { renderToText } from '../../pages/layout.tsx'
import { speechOf, type AdminFormContext } from '../common/admin-page.tsx'
import { demandWriter, postIdOf, readOwnOrNew } from '../common/own-post.ts'
import { readForSave } from './edit-access.ts'
import { ignoreUnsettled } from '../../../kernel/errors.ts'
import { inputOf, namesIn, readBasis, readTyped, type Typed, typedOf } from './post-form.ts'
import { type SaveAnswer, CameInNow, namedSaves } from './save-notice.tsx'
import { patchesOf } from './text-patches.ts'
import { keepTyped, readVersions } from './typed-kept.ts'
import { readOlder, readUnsaved, Unsaved } from './unsaved.tsx'
import { barProps, barParts } from './writing-bar.tsx'

/** Saves that are searched for the names of authors whose changes were merged. */
const savesNamed = 10

/** Applies the form's values to their base revision. */
function fieldsFrom(typed: Typed, base: PostFields, kinds: readonly ContentType[]): PostFields {
  const { publishedAt, ...input } = inputOf(typed, kinds, base)
  const date = publishedAt === undefined ? {} : { publishedAt: timeOr(publishedAt, base) }
  return normaliseFields({ ...input, ...date }, base)
}

/** An incomplete date is ignored. */
function timeOr(time: string | null, base: PostFields): string | null {
  return time === null || !Number.isNaN(Date.parse(time)) ? time : base.publishedAt
}

const sideOf = (id: string, fields: PostFields): Side => ({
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
function bringIn(
  typed: Typed,
  base: PostFields,
  stored: PostFields,
  kinds: readonly ContentType[],
): Typed | undefined {
  const mine = fieldsFrom(typed, base, kinds)
  const merged = mergeSides(sideOf('base', base), sideOf('stored', stored), sideOf('mine', mine))
  if (merged.conflicts.length > 0) return undefined
  const before = typedOf(mine, typed.zone)
  const after = typedOf(merged.fields, typed.zone)
  const texts = namesIn(typed, before, after).map((name) => [
    name,
    (before[name] === after[name] ? typed[name] : after[name]) ?? '',
  ])
  return Object.fromEntries(texts) as Typed
}

/** Has the fields of a save response if there were concurrent saves; otherwise only `parts`. */
interface TypingAnswer extends Partial<SaveAnswer> {
  /** The stored post as form values. */
  readonly saved?: Typed
  readonly parts: SaveAnswer['parts']
}

/** The latest saves since `was`, newest first. */
async function savesSince(
  { web }: AdminFormContext,
  post: PostView,
  was: string,
): Promise<readonly RevisionSummary[]> {
  const found = await web.blog.posts
    .revisions(post.id, { limit: savesNamed })
    .catch(ignoreUnsettled)
  const all = found?.revisions ?? []
  const at = all.findIndex(({ id }) => id === was)
  return (at === -1 ? all : all.slice(0, at)).filter(({ parents }) => parents.length < 2)
}

async function newsFor(visit: AdminFormContext, post: PostView): Promise<TypingAnswer> {
  const [was, ...others] = readBasis(visit.form)
  // Merge here only if there is a single base revision. Otherwise the next save merges.
  if (was === undefined || others.length > 0 || was === post.revision) return { parts: {} }
  const base = await visit.web.blog.posts.revision(post.id, was).catch(ignoreUnsettled)
  if (base === undefined || post.isPending) return { parts: {} }
  const typed = readTyped(visit.form)
  const saves = await savesSince(visit, post, was)
  const cameIn = await namedSaves(
    visit,
    saves.map((save) => ({ ...save, fields: save.changed })),
  )
  const { kinds } = (await visit.web.frames.load()).settings
  const merged = bringIn(typed, base, pickPostFields(post), kinds)
  const speech = await speechOf(visit.web, visit.c, typed.zone)
  const isOwn = saves.length > 0 && saves.every(({ by }) => by === visit.signedIn.name)
  const said = renderToText(
    <CameInNow cameIn={cameIn} isMerged={merged !== undefined} isOwn={isOwn} />,
    speech,
  )
  if (merged === undefined) return { parts: { said } }
  const { standing, acts } = barParts(barProps(visit, post), speech)
  return {
    was: post.revision,
    typed: merged,
    saved: typedOf(post, typed.zone),
    patches: patchesOf(typed.body, merged.body),
    parts: { said, standing, acts },
  }
}

export async function keep(visit: AdminFormContext): Promise<Response> {
  const { c, form } = visit
  demandWriter(visit)
  const post =
    readBasis(form).length === 0 ? await readOwnOrNew(visit, true) : (await readForSave(visit)).post
  // Content recovered from a closed tab may already be stored.
  const isLeft = form.has('left')
  const before = isLeft ? await readUnsaved(visit, post) : []
  await keepTyped(visit, post, before)
  // During collaboration, the shared document merges saves itself.
  const hasNoNews = post === undefined || form.has('shared')
  if (!isLeft) return c.json(hasNoNews ? { parts: {} } : await newsFor(visit, post))
  const [versions, older] = await Promise.all([readUnsaved(visit, post), readOlder(visit)])
  // Exclude the version that the tab already shows.
  const here = readVersions(form, 'here')
  const props = {
    postId: postIdOf(visit),
    versions: versions.filter(({ id }) => !here.includes(id)),
    post,
    chosen: undefined,
    hasOlder: older.length > 0,
  }
  return c.json({ parts: { unsaved: renderToText(<Unsaved {...props} />, visit.locale) } })
}
