/**
 * Notices about a post's autosaves. The newest is loaded into the form, with a button to discard it. If the post was
 * saved later, the autosave is only offered. Older autosaves are in the history.
 */

import type { Child } from 'hono/jsx'

import { defaultFields, type PostFields } from '../../../../buckets/post-fields.ts'
import type { DraftVersion, PostView } from '../../../store/blog/blog.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { fillWith, type AdminMessages } from '../../i18n/messages.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { historyPath, editorPath, postsPath } from '../common/paths.ts'
import { TextDifferences, FieldDifferences } from '../diff/diff-view.tsx'
import { SavedAt, linkTo } from '../common/components.tsx'
import { getPostId } from '../common/post-access.ts'
import { toFormValues } from './post-form.ts'
import { matchesStoredPost } from './store-autosave.ts'
import { Button } from '../common/field.tsx'
import { oneLine } from '../../../kernel/text.ts'

/** Reads the autosaves that differ from the saved post, newest first. */
export async function readAutosaves(
  context: AdminContext,
  post: PostView | undefined,
): Promise<readonly DraftVersion[]> {
  const { web, signedIn } = context
  const draft = await web.blog.drafts
    .read(getPostId(context), signedIn.name)
    .catch(ignoreStoreError)
  return (draft?.versions ?? []).filter(
    ({ fields }) => !matchesStoredPost(toFormValues(fields), post),
  )
}

export async function readArchivedAutosaves(
  context: AdminContext,
): Promise<readonly DraftVersion[]> {
  const { drafts } = context.web.blog
  return (
    (await drafts.older(getPostId(context), context.signedIn.name).catch(ignoreStoreError)) ?? []
  )
}

/** @returns the autosave to load into the form, or undefined if the saved post is newer. */
export function autosaveToLoad(
  [newest]: readonly DraftVersion[],
  post: PostView | undefined,
): DraftVersion | undefined {
  if (newest === undefined || post === undefined) return newest
  const isBasedOnCurrent = newest.basedOn.join('.') === post.revision
  return isBasedOnCurrent || newest.savedAt > post.savedAt ? newest : undefined
}

/** The fields as a save would store them, ignoring the status, which buttons set, and the seconds of the date. */
function asSaved(fields: PostFields, post: PostView): PostFields {
  const minute = (time: string | null): string | undefined => time?.slice(0, 16)
  const isSameDate = minute(fields.publishedAt) === minute(post.publishedAt)
  const publishedAt = isSameDate ? post.publishedAt : fields.publishedAt
  return { ...fields, status: post.status, publishedAt }
}

/** Shows how an autosave differs from the saved post. */
export function AutosaveDiff(props: {
  readonly version: DraftVersion
  readonly post: PostView | undefined
}): Child {
  const { version, post } = props
  const { fields } = version
  const before = post ?? { ...defaultFields, author: fields.author }
  const messages = useAdminMessages().unsaved
  return (
    <details>
      <summary>{messages.different}</summary>
      <FieldDifferences before={before} after={post ? asSaved(fields, post) : fields} />
      {before.body === fields.body ? null : (
        <TextDifferences
          before={before.body}
          after={fields.body}
          view="one"
          names={[messages.saved, messages.notSaved]}
        />
      )}
    </details>
  )
}

export interface AutosaveNoticeProps {
  readonly postId: string
  readonly versions: readonly DraftVersion[]
  readonly post: PostView | undefined
  /** The version that is in the form. */
  readonly chosen: DraftVersion | undefined
  readonly hasOlder: boolean
}

function LoadedAutosave({
  version,
  post,
}: {
  version: DraftVersion
  post: PostView | undefined
}): Child {
  const time = <SavedAt at={version.savedAt} />
  const messages = useAdminMessages().unsaved
  if (post === undefined) {
    return (
      <>
        <p>{fillWith(messages.typed, { time })}</p>
        <p class="acts">
          <Button name="drop" value={version.id} label={messages.discard} />
        </p>
      </>
    )
  }
  const isPublished = post.status === 'published'
  const last = (text: string): Child => <strong>{text}</strong>
  return (
    <>
      <p>
        {fillWith(isPublished ? messages.lastTypedPublished : messages.lastTyped, { last, time })}
      </p>
      <AutosaveDiff version={version} post={post} />
      <p class="acts">
        <Button
          name="take"
          value="saved"
          label={isPublished ? messages.backToPublished : messages.backToSaved}
        />
      </p>
    </>
  )
}

function OfferedAutosave({
  version,
  post,
}: {
  version: DraftVersion
  post: PostView | undefined
}): Child {
  const messages = useAdminMessages().unsaved
  return (
    <>
      <p>
        {fillWith(messages.offered, {
          here: (text) => <strong>{text}</strong>,
          time: <SavedAt at={version.savedAt} />,
        })}{' '}
        {post !== undefined && version.basedOn.join('.') !== post.revision
          ? messages.offeredOld
          : null}
      </p>
      <AutosaveDiff version={version} post={post} />
      <p class="acts">
        <Button name="take" value={version.id} label={messages.continue} />
        <Button name="drop" value={version.id} label={messages.putAside} />
      </p>
    </>
  )
}

/** Rendered inside the editor form, so that its buttons also submit the current content. */
export function AutosaveNotice({
  postId,
  versions,
  post,
  chosen,
  hasOlder,
}: AutosaveNoticeProps): Child {
  const [newest] = versions
  const shown = chosen ?? newest
  if (shown === undefined) return <></>
  const isMore = hasOlder || versions.some((version) => version !== shown)
  return (
    <div class="notice unsaved-texts">
      {chosen === undefined ? (
        <OfferedAutosave version={shown} post={post} />
      ) : (
        <LoadedAutosave version={chosen} post={post} />
      )}
      {isMore ? (
        <p>
          {fillWith(useAdminMessages().unsaved.earlier, {
            history: linkTo(`${historyPath(postId)}#typed`),
          })}
        </p>
      ) : null}
    </div>
  )
}

/** The number of unfinished posts listed above a new post. */
const unfinishedOffered = 3

/** A post that this user has started but not published. */
export interface Unfinished {
  readonly postId: string
  readonly title: string
  /** ISO 8601 UTC. */
  readonly at: string
}

/** Labels an autosave with its title or its first words. */
export function draftName(
  { title, body }: Pick<PostFields, 'title' | 'body'>,
  { unsaved }: AdminMessages,
): string {
  const excerpt = oneLine(body.slice(0, 300).replace(/[#*_`>|~]+/g, ' '))
  return oneLine(title) || Array.from(excerpt).slice(0, 60).join('') || unsaved.untitled
}

/** Reads autosaves and drafts, most recently changed first. Unreadable ones are omitted. */
export async function readUnfinished({
  web,
  signedIn,
  locale,
}: AdminContext): Promise<Unfinished[]> {
  const { drafts, adminPosts } = web.blog
  const limit = unfinishedOffered
  const [autosaves, saved] = await Promise.all([
    drafts.listByAuthor(signedIn.name, { limit }).catch(ignoreStoreError),
    adminPosts.page({ shelf: 'draft', by: signedIn.name, limit }).catch(ignoreStoreError),
  ])
  const found = new Map<string, Unfinished>()
  for (const { id, title, savedAt } of saved?.posts ?? []) {
    found.set(id, { postId: id, title, at: savedAt })
  }
  for (const { postId, versions } of autosaves?.drafts ?? []) {
    const [newest] = versions
    if (newest === undefined) continue
    const title = draftName(newest.fields, locale.admin)
    found.set(postId, { postId, title, at: newest.savedAt })
  }
  return [...found.values()].sort((a, b) => (a.at < b.at ? 1 : -1)).slice(0, limit)
}

export function UnfinishedPosts({ texts }: { texts: readonly Unfinished[] }): Child {
  if (texts.length === 0) return <></>

  return (
    <div class="notice ask">
      <p>{fillWith(useAdminMessages().unsaved.unfinished, { posts: linkTo(postsPath) })}</p>
      <ul>
        {texts.map(({ postId, title, at }) => (
          <li>
            <a href={editorPath(postId)} dir="auto">
              {title}
            </a>
            , <SavedAt at={at} />
          </li>
        ))}
      </ul>
    </div>
  )
}
