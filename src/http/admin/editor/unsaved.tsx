/**
 * Notices about a post's autosaves. The newest is loaded into the form, with a button to discard it. If the post was
 * saved later, the autosave is only offered. Older autosaves are in the history.
 */

import type { Child } from 'hono/jsx'

import { defaultFields, type PostFields } from '../../../../buckets/post-fields.ts'
import type { DraftVersion, PostView } from '../../../store/blog/blog.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { useAdminWords } from '../../words/speech.ts'
import { fillWith, type AdminWords } from '../../words/words.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { historyPath, editorPath, postsPath } from '../common/addresses.ts'
import { TextDifferences, FieldDifferences } from '../differences/differences.tsx'
import { SavedAt, linkTo } from '../common/parts.tsx'
import { postIdOf } from '../common/own-post.ts'
import { typedOf } from './post-form.ts'
import { isAsStored } from './typed-kept.ts'
import { Button } from '../common/field.tsx'
import { oneLine } from '../../../kernel/text.ts'

/** Reads the autosaves that differ from the saved post, newest first. */
export async function readUnsaved(
  visit: AdminContext,
  post: PostView | undefined,
): Promise<readonly DraftVersion[]> {
  const { web, signedIn } = visit
  const draft = await web.blog.drafts.read(postIdOf(visit), signedIn.name).catch(ignoreStoreError)
  return (draft?.versions ?? []).filter(({ fields }) => !isAsStored(typedOf(fields), post))
}

export async function readOlder(visit: AdminContext): Promise<readonly DraftVersion[]> {
  const { drafts } = visit.web.blog
  return (await drafts.older(postIdOf(visit), visit.signedIn.name).catch(ignoreStoreError)) ?? []
}

/** @returns the autosave to load into the form, or undefined if the saved post is newer. */
export function newestText(
  [newest]: readonly DraftVersion[],
  post: PostView | undefined,
): DraftVersion | undefined {
  if (newest === undefined || post === undefined) return newest
  const isOfNow = newest.basedOn.join('.') === post.revision
  return isOfNow || newest.savedAt > post.savedAt ? newest : undefined
}

/** The fields as a save would store them, ignoring the status, which buttons set, and the seconds of the date. */
function asSaved(fields: PostFields, post: PostView): PostFields {
  const minute = (time: string | null): string | undefined => time?.slice(0, 16)
  const isSameDate = minute(fields.publishedAt) === minute(post.publishedAt)
  const publishedAt = isSameDate ? post.publishedAt : fields.publishedAt
  return { ...fields, status: post.status, publishedAt }
}

/** Shows how an autosave differs from the saved post. */
export function WhatIsDifferent(props: {
  readonly version: DraftVersion
  readonly post: PostView | undefined
}): Child {
  const { version, post } = props
  const { fields } = version
  const before = post ?? { ...defaultFields, author: fields.author }
  const words = useAdminWords().unsaved
  return (
    <details>
      <summary>{words.different}</summary>
      <FieldDifferences before={before} after={post ? asSaved(fields, post) : fields} />
      {before.body === fields.body ? null : (
        <TextDifferences
          before={before.body}
          after={fields.body}
          view="one"
          names={[words.saved, words.notSaved]}
        />
      )}
    </details>
  )
}

export interface UnsavedProps {
  readonly postId: string
  readonly versions: readonly DraftVersion[]
  readonly post: PostView | undefined
  /** The version that is in the form. */
  readonly chosen: DraftVersion | undefined
  readonly hasOlder: boolean
}

function Chosen({ version, post }: { version: DraftVersion; post: PostView | undefined }): Child {
  const time = <SavedAt at={version.savedAt} />
  const words = useAdminWords().unsaved
  if (post === undefined) {
    return (
      <>
        <p>{fillWith(words.typed, { time })}</p>
        <p class="acts">
          <Button name="drop" value={version.id} label={words.discard} />
        </p>
      </>
    )
  }
  const isOut = post.status === 'published'
  const last = (text: string): Child => <strong>{text}</strong>
  return (
    <>
      <p>{fillWith(isOut ? words.lastTypedPublished : words.lastTyped, { last, time })}</p>
      <WhatIsDifferent version={version} post={post} />
      <p class="acts">
        <Button
          name="take"
          value="saved"
          label={isOut ? words.backToPublished : words.backToSaved}
        />
      </p>
    </>
  )
}

function Offered({ version, post }: { version: DraftVersion; post: PostView | undefined }): Child {
  const words = useAdminWords().unsaved
  return (
    <>
      <p>
        {fillWith(words.offered, {
          here: (text) => <strong>{text}</strong>,
          time: <SavedAt at={version.savedAt} />,
        })}{' '}
        {post !== undefined && version.basedOn.join('.') !== post.revision
          ? words.offeredOld
          : null}
      </p>
      <WhatIsDifferent version={version} post={post} />
      <p class="acts">
        <Button name="take" value={version.id} label={words.continue} />
        <Button name="drop" value={version.id} label={words.putAside} />
      </p>
    </>
  )
}

/** Rendered inside the editor form, so that its buttons also submit the current content. */
export function Unsaved({ postId, versions, post, chosen, hasOlder }: UnsavedProps): Child {
  const [newest] = versions
  const shown = chosen ?? newest
  if (shown === undefined) return <></>
  const isMore = hasOlder || versions.some((version) => version !== shown)
  return (
    <div class="notice unsaved-texts">
      {chosen === undefined ? (
        <Offered version={shown} post={post} />
      ) : (
        <Chosen version={chosen} post={post} />
      )}
      {isMore ? (
        <p>
          {fillWith(useAdminWords().unsaved.earlier, {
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
  { unsaved }: AdminWords,
): string {
  const words = oneLine(body.slice(0, 300).replace(/[#*_`>|~]+/g, ' '))
  return oneLine(title) || Array.from(words).slice(0, 60).join('') || unsaved.untitled
}

/** Reads autosaves and drafts, most recently changed first. Unreadable ones are omitted. */
export async function readUnfinished({
  web,
  signedIn,
  locale,
}: AdminContext): Promise<Unfinished[]> {
  const { drafts, desk } = web.blog
  const limit = unfinishedOffered
  const [typed, saved] = await Promise.all([
    drafts.of(signedIn.name, { limit }).catch(ignoreStoreError),
    desk.page({ shelf: 'draft', by: signedIn.name, limit }).catch(ignoreStoreError),
  ])
  const found = new Map<string, Unfinished>()
  for (const { id, title, savedAt } of saved?.posts ?? []) {
    found.set(id, { postId: id, title, at: savedAt })
  }
  for (const { postId, versions } of typed?.drafts ?? []) {
    const [newest] = versions
    if (newest === undefined) continue
    const title = draftName(newest.fields, locale.admin)
    found.set(postId, { postId, title, at: newest.savedAt })
  }
  return [...found.values()].sort((a, b) => (a.at < b.at ? 1 : -1)).slice(0, limit)
}

export function UnfinishedTexts({ texts }: { texts: readonly Unfinished[] }): Child {
  if (texts.length === 0) return <></>

  return (
    <div class="notice ask">
      <p>{fillWith(useAdminWords().unsaved.unfinished, { posts: linkTo(postsPath) })}</p>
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
