/**
 * `POST /admin/posts`: bulk actions (publish, unpublish, delete, tag), tag renaming, and undo for both.
 *
 * Each post gets an ordinary save of only the changed fields, which merges with concurrent edits.
 */

import type { Child } from 'hono/jsx'

import { tagDisplayNames, tagKey, tagName } from '../../../../buckets/names.ts'
import { isPublic } from '../../../../buckets/post-fields.ts'
import { mapConcurrent } from '../../../kernel/async.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import { isId } from '../../../kernel/ids.ts'
import type { PostInput, PostView } from '../../../store/blog/blog.ts'
import { counted, useAdminWords, useSpeech } from '../../words/speech.ts'
import type { AdminFormContext, AdminContext } from '../common/admin-page.tsx'
import { Button } from '../common/field.tsx'
import { demandRole, mayWrite } from '../common/signed-in.ts'
import { openSealed, seal } from '../common/sealed.ts'
import { findPosts, listPath, readListView, type ListView } from './find-posts.ts'
import { tagsTyped, tagsWritten } from './post-form.ts'

/** The maximum number of posts on a page of the list. */
const tickedMax = 2 * limits.adminPagePosts
/** Proxies time out after a minute. Remaining posts are renamed when the user submits again. */
const renameMsMax = 20_000
/** The number of recent revisions that are searched for the tag rename. */
const savesLookedAt = 5

/** A change of one post. `tag` and `untag` are comma-separated lists, as in the editor; other tags stay as they are. */
type Change = Pick<PostInput, 'status' | 'publishedAt'> & {
  readonly tag?: string
  readonly untag?: string
}

interface Outcome {
  readonly changed: number
  readonly failed: number
  /** The status that the bulk action set. Absent after tagging, renaming and undoing. */
  readonly status?: Change['status'] | undefined
  /** Posts that were to be published, and wait for a future date. */
  readonly scheduled?: number
  /** The inverse change for each post. */
  readonly undo: readonly (readonly [id: string, change: Change])[]
  /** Whether the rename, or its undo, has posts left to process. */
  readonly isMore?: boolean
  /** Undo data for a rename. It may affect thousands of posts, so they are identified from their histories. */
  readonly renamed?: Renamed
}

interface Renamed {
  /** Keys of the tags. */
  readonly from: string
  readonly to: string
  /** The period in which the rename ran, in epoch ms. */
  readonly sinceMs: number
  readonly untilMs: number
  /** The position at which an unfinished undo resumes. */
  readonly cursor?: string | undefined
}

const purpose = 'many posts 1'

const outcomeIn = ({ web }: AdminContext, sealed = ''): Outcome | undefined =>
  openSealed(purpose, sealed, web.config.secret) as Outcome | undefined

/** @returns the fields to save and the inverse change, or undefined if nothing would change. */
function plan(post: PostView, change: Change): { input: PostInput; back: Change } | undefined {
  const { tag = '', untag = '', ...publication } = change
  if (publication.status !== undefined) {
    if (publication.status === post.status) return undefined
    // Publishing dates a post that has no date.
    const undated = post.publishedAt === null ? { publishedAt: null } : {}
    return { input: publication, back: { status: post.status, ...undated } }
  }
  const names = tagDisplayNames(post)
  // The field suggests existing tags without quotes, also those with a comma.
  const parse = (text: string): readonly string[] =>
    names.includes(text) ? [text] : tagsTyped(text).slice(0, limits.tagsMax + 1)
  const unwanted = new Set(parse(untag).map(tagKey))
  const removed = names.filter((name) => unwanted.has(tagKey(name)))
  const kept = names.filter((name) => !removed.includes(name))
  const keptKeys = new Set(kept.map(tagKey))
  const added = parse(tag).filter((name) => !keptKeys.has(tagKey(name)))
  const back = { tag: tagsWritten(removed), untag: tagsWritten(added) }
  if (back.tag === back.untag) return undefined
  const tags = [...kept, ...added]
  // Feed readers would otherwise show every retagged post as updated.
  return { input: { tags, tagNames: tags, revisedAt: post.updatedAt }, back }
}

async function changeEach(visit: AdminContext, changes: Outcome['undo']): Promise<Outcome> {
  const { web, signedIn } = visit
  const undo: (readonly [string, Change])[] = []
  let failed = 0
  let scheduled = 0
  await mapConcurrent(changes, limits.storeConcurrency, async ([id, change]) => {
    const post = await web.blog.posts.read(id).catch(ignoreStoreError)
    // Crossposts are managed on their own page, because deleting one cannot be undone.
    if (post === undefined || post.carries !== undefined || !mayWrite(signedIn, post))
      return failed++
    if (change.status === 'published' && !isPublic({ ...post, ...change }, web.clock.nowMs()))
      scheduled++
    const planned = plan(post, change)
    // The post may be public on replicas that this server has not read.
    const { status = 'published' } = change
    const input = planned?.input ?? (status === 'published' ? undefined : { status })
    if (input === undefined) return undefined
    const how = { ifMatch: post.revision.split('.'), mode: 'change', by: signedIn.name } as const
    const saved = await web.blog.posts.save(id, input, how).catch(ignoreStoreError)
    return saved === undefined ? failed++ : planned && undo.push([id, planned.back])
  })
  return { changed: undo.length, failed, scheduled, undo }
}

/** Changes the posts with a tag until the time limit. @returns the outcome, and a cursor if posts remain. */
async function changeTagged(
  visit: AdminContext,
  { tag, cursor }: Pick<ListView, 'tag' | 'cursor'>,
  changeOf: (id: string) => Promise<Change | undefined>,
) {
  const { clock } = visit.web
  const untilMs = clock.monotonicMs() + renameMsMax
  const tagged = { ...readListView(() => undefined), tag }
  let changed = 0
  let failed = 0
  do {
    const page = await findPosts(visit, { ...tagged, cursor })
    const changes = await mapConcurrent(page.posts, limits.storeConcurrency, async ({ id }) => {
      const change = await changeOf(id)
      return change === undefined ? [] : [[id, change] as const]
    })
    const done = await changeEach(visit, changes.flat())
    changed += done.changed
    failed += done.failed + page.unread.length
    cursor = page.next ?? undefined
  } while (cursor !== undefined && clock.monotonicMs() < untilMs)
  return { cursor, outcome: { changed, failed, undo: [], isMore: cursor !== undefined } }
}

/** Renames a tag and redirects its old URL. Renaming to an existing tag merges the two. */
async function rename(visit: AdminFormContext, from: string, name: string): Promise<Outcome> {
  const { blog, clock } = visit.web
  await demandRole(visit.web, visit.c, 'editor')
  const to = tagKey(name)
  // A rename that took several requests is undone as a whole.
  const begun = outcomeIn(visit, visit.form.get('begun') ?? '')?.renamed
  const sinceMs = begun?.from === from && begun.to === to ? begun.sinceMs : clock.nowMs()
  const { outcome } = await changeTagged(visit, { tag: from, cursor: undefined }, () =>
    Promise.resolve({ untag: tagsWritten([from]), tag: tagsWritten([name]) }),
  )
  if (outcome.changed === 0) return outcome
  if (to !== from) await blog.leadToTags(new Map([[from, to]]), { replace: true })
  return { ...outcome, renamed: { from, to, sinceMs, untilMs: clock.nowMs() } }
}

async function unrename(visit: AdminContext, renamed: Renamed): Promise<Outcome> {
  await demandRole(visit.web, visit.c, 'editor')
  const { posts } = visit.web.blog
  const { from, to, sinceMs, untilMs } = renamed
  const { outcome, cursor } = await changeTagged(
    visit,
    { tag: to, cursor: renamed.cursor },
    async (id) => {
      const { revisions = [] } = (await posts.revisions(id, { limit: savesLookedAt })) ?? {}
      const [parent] =
        revisions.findLast(({ by, savedAt, changed }) => {
          const isThen = Date.parse(savedAt) >= sinceMs && Date.parse(savedAt) <= untilMs
          return isThen && by === visit.signedIn.name && changed.includes('tags')
        })?.parents ?? []
      const before = parent === undefined ? undefined : await posts.revision(id, parent)
      if (before?.tags.includes(from) !== true) return undefined
      const hadBoth = from !== to && before.tags.includes(to)
      return {
        tag: tagsWritten([tagName(before, from)]),
        ...(hadBoth ? {} : { untag: tagsWritten([to]) }),
      }
    },
  )
  if (cursor !== undefined) return { ...outcome, renamed: { ...renamed, cursor } }
  if (from !== to && outcome.changed > 0)
    await reverseRedirect(visit, renamed).catch(ignoreStoreError)
  return outcome
}

/** A redirect to itself cancels the old one. The other tag redirects only if no post has it any more. */
async function reverseRedirect(visit: AdminContext, { from, to }: Renamed): Promise<void> {
  const { posts } = await findPosts(visit, { ...readListView(() => undefined), tag: to })
  const redirects = new Map([[from, from]])
  if (posts.length === 0) redirects.set(to, from)
  await visit.web.blog.leadToTags(redirects, { replace: true })
}

function changeAsked(form: URLSearchParams): Change {
  const asked = form.get('do')
  if (asked === 'published' || asked === 'draft' || asked === 'deleted') return { status: asked }
  const tag = (form.get('tag') ?? '').trim()
  return asked === 'untag' ? { untag: tag } : { tag }
}

export async function changeMany(visit: AdminFormContext): Promise<Response> {
  const { web, c, form } = visit
  let view = readListView((name) => c.req.query(name))
  const name = (form.get('rename') ?? '').trim()
  let outcome: Outcome
  if (form.has('undo')) {
    const { undo = [], renamed } = outcomeIn(visit, form.get('undo') ?? '') ?? {}
    outcome = {
      ...(await (renamed ? unrename(visit, renamed) : changeEach(visit, undo))),
      undo: [],
    }
    if (renamed !== undefined) view = { ...view, cursor: undefined, tag: renamed.from }
  } else if (view.tag !== undefined && name !== '') {
    outcome = await rename(visit, view.tag, name)
    const isDone = outcome.isMore === false && outcome.failed === 0
    view = { ...view, cursor: undefined, tag: isDone ? tagKey(name) : view.tag }
  } else {
    const ticked = form.has('every') ? (form.get('every') ?? '').split(' ') : form.getAll('post[]')
    const change = changeAsked(form)
    const ids = [...new Set(ticked.filter(isId))].slice(0, tickedMax)
    const changes = ids.map((id) => [id, change] as const)
    outcome = { ...(await changeEach(visit, changes)), status: change.status }
  }
  return c.redirect(listPath(view, seal(purpose, outcome, web.config.secret)), 303)
}

/** Reports the outcome of a bulk action, with an Undo button. */
export function Done({ visit, view }: { visit: AdminContext; view: ListView }): Child {
  const sealed = visit.c.req.query('done')
  const outcome = outcomeIn(visit, sealed)
  if (outcome === undefined) return null
  const { changed, failed, undo, renamed, scheduled = 0, isMore = false } = outcome
  const { locale: speech } = visit
  const { posts: words, moderation } = speech.admin
  // Scheduled posts are not public yet, so the notice must not call them published.
  const summary =
    outcome.status === undefined || scheduled > 0
      ? words.changed
      : words.statusChanged[outcome.status]
  return (
    <div class={failed > 0 ? 'notice bad' : 'notice'} role={failed > 0 ? 'alert' : 'status'}>
      <p>
        {changed + failed + scheduled === 0 ? words.unchanged : null}
        {changed + failed === 0 ? null : counted(speech, summary, changed)}{' '}
        {scheduled === 0 ? null : `${counted(speech, words.stillScheduled, scheduled)} `}
        {failed === 0 ? null : counted(speech, words.failed, failed)}{' '}
        {isMore ? (renamed?.cursor === undefined ? words.renameAgain : words.undoAgain) : null}
      </p>
      {undo.length === 0 && renamed === undefined ? null : (
        <form method="post" action={listPath(view)} class="acts">
          <Button name="undo" value={sealed} label={moderation.undo} />
        </form>
      )}
    </div>
  )
}

/** The bulk action buttons. @param props.ids - the ids of all selectable posts on the page. */
export function ManyBar({ view, ids }: { view: ListView; ids: readonly string[] }): Child {
  const speech = useSpeech()
  const { posts: words, bar, moderation } = useAdminWords()
  const isDeleted = view.shelf === 'deleted'
  return (
    <fieldset class="bar">
      <legend class="unseen">{moderation.several}</legend>
      <input type="checkbox" id="every" name="every" value={ids.join(' ')} />
      <label for="every">{counted(speech, words.every, ids.length)}</label>
      <div class="for-ticked">
        <span class="acts">
          {/* First, because Enter in the field presses the first button. */}
          <input
            name="tag"
            type="text"
            list="known-tags"
            maxlength={limits.tagCharsMax}
            aria-label={words.tag}
            placeholder={words.tag}
          />
          <Button name="do" value="tag" label={words.addTag} />
          <Button name="do" value="untag" label={words.removeTag} />
        </span>
        <span class="acts">
          <Button name="do" value="published" label={bar.acts.publish} />
          <Button
            name="do"
            value="draft"
            label={isDeleted ? bar.acts.restore : bar.acts.unpublish}
          />
          {isDeleted ? null : (
            <Button name="do" value="deleted" class="danger" label={bar.acts.delete} />
          )}
        </span>
      </div>
    </fieldset>
  )
}

export function RenameTag(props: { visit: AdminContext; view: ListView; name: string }): Child {
  const { visit, view, name } = props
  const words = useAdminWords().posts
  return (
    <form method="post" action={listPath(view)} class="find rename">
      <input type="hidden" name="begun" value={visit.c.req.query('done')} />
      <label for="rename">{words.renameTo}</label>
      <input
        id="rename"
        name="rename"
        type="text"
        value={name}
        list="known-tags"
        maxlength={limits.tagCharsMax}
        aria-describedby="rename-hint"
        required
      />
      <Button label={words.rename} />
      <p class="hint" id="rename-hint">
        {words.renameHint}
      </p>
    </form>
  )
}
