/**
 * `/admin/posts/ID/history` and `/compare`: lists, compares and restores revisions.
 *
 *     GET   history   the revision graph, newest first
 *     GET   compare   two revisions, or one and the current post
 *     POST  history   restores a revision or deletes an autosave ─303─▶ history
 *
 * Invariant: no revision is deleted. Restoring creates a new revision, based on the one that the page showed and merged
 * with later saves.
 */

import type { Child } from 'hono/jsx'
import { isDeepStrictEqual } from 'node:util'

import { pickEditableFields } from '../../../../buckets/post-fields.ts'
import type { PostFields } from '../../../../buckets/posts/schema.ts'
import type { PostInput, PostView } from '../../../store/blog/blog.ts'
import type { RevisionView } from '../../../store/blog/revision-views.ts'
import type { Web } from '../../context/app-context.ts'
import { existing, WebError } from '../../request/problem.ts'
import { useAdminWords } from '../../words/speech.ts'
import { type AdminWords, fill, fillWith } from '../../words/words.ts'
import { comparePath, editorPath, historyPath } from '../common/addresses.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { noteSeen, seenOf, demandOwnPost, postIdOf, readOwnPost } from '../common/own-post.ts'
import { Tabs, SavedAt } from '../common/parts.tsx'
import { namesOf } from '../common/names.ts'
import { TextDifferences, FieldDifferences } from '../differences/differences.tsx'
import { readBasis } from '../editor/post-form.ts'
import { readOlder, readUnsaved, WhatIsDifferent } from '../editor/unsaved.tsx'
import { HistoryPage } from './history-page.tsx'
import { Button, Hidden } from '../common/field.tsx'

/** Revisions on a page of a post's history. */
const historyPageRevisions = 50

/** @param texts - this user's autosaves of the post, newest first. */
function TypedTexts({ postId, post, texts }: Awaited<ReturnType<typeof typedTexts>>): Child {
  if (texts.length === 0) return null
  const words = useAdminWords().history
  return (
    <section id="typed" aria-labelledby="typed-title">
      <h2 id="typed-title">{words.typed}</h2>
      <p>{words.typedWhat}</p>
      <ul class="typed">
        {texts.map((version) => (
          <li>
            <h3>
              <SavedAt at={version.savedAt} />
            </h3>
            <WhatIsDifferent version={version} post={post} />
            <form method="post" action={historyPath(postId)} class="acts">
              <a class="button" href={`${editorPath(postId)}?draft=${version.id}`}>
                {words.continue}
              </a>
              <Button name="drop" value={version.id} label={words.delete} />
            </form>
          </li>
        ))}
      </ul>
    </section>
  )
}

/** A revision, or the post as it is now. */
interface Text {
  /** A revision's id, or `now`. */
  readonly id: string
  /** The author's display name. */
  readonly who: string
  /** ISO 8601 UTC. */
  readonly savedAt: string
  readonly fields: PostFields
}

function Who({ text, label }: { text: Text; label: string }): Child {
  const { current, version } = useAdminWords().compare
  const time = <SavedAt at={text.savedAt} />
  return (
    <div>
      <dt>{label}</dt>
      <dd>{fillWith(text.id === 'now' ? current : version, { name: text.who, time })}</dd>
    </div>
  )
}

/** The button is shown only next to the differences that it would make. */
function BringBack({ post, restore }: { post: PostView; restore: string }): Child {
  const words = useAdminWords().compare
  return (
    <form method="post" action={historyPath(post.id)} class="bring-back">
      <Hidden was={post.revision} restore={restore} />
      <p>
        <button class="strong" type="submit">
          {words.restore}
        </button>
      </p>
      <p class="hint">{words.restoreWhat}</p>
    </form>
  )
}

function named({ title }: PostView, { history: words }: AdminWords): string {
  return title === '' ? words.untitled : fill(words.quoted, { title })
}

async function typedTexts(visit: AdminContext, post: PostView | undefined) {
  const [unsaved, older] = await Promise.all([readUnsaved(visit, post), readOlder(visit)])
  return { postId: postIdOf(visit), post, texts: [...unsaved, ...older] }
}

/** The history of a post that has only autosaves, which are private to their author. */
async function typedAlone(visit: AdminContext): Promise<Response> {
  const typed = await typedTexts(visit, undefined)
  const { locale } = visit
  const words = locale.admin.history
  if (typed.texts.length === 0) throw new WebError('BLOG_NOT_FOUND')
  return adminPage(visit, {
    title: words.newTitle,
    children: (
      <>
        <p>
          <a href={editorPath(typed.postId)}>{words.back}</a>
        </p>
        <TypedTexts {...typed} />
      </>
    ),
  })
}

export async function history(visit: AdminContext): Promise<Response> {
  const { web, c, locale } = visit
  const post = await readOwnPost(visit)
  if (post === undefined) return typedAlone(visit)
  const cursor = c.req.query('cursor')
  const found = await web.blog.posts.revisions(post.id, {
    limit: historyPageRevisions,
    seen: seenOf(c.req.raw.headers, post.id),
    cursor,
  })
  const page = existing(found)
  return adminPage(visit, {
    title: fill(locale.admin.history.title, { post: named(post, locale.admin) }),
    children: (
      <>
        <HistoryPage
          post={post}
          {...page}
          isContinued={cursor !== undefined}
          isBroughtBack={c.req.query('back') !== undefined}
          displayNameOf={await namesOf(visit, page.revisions)}
        />
        {cursor === undefined ? <TypedTexts {...await typedTexts(visit, post)} /> : null}
      </>
    ),
  })
}

const revisionOf = async ({ blog }: Web, post: PostView, id: string): Promise<RevisionView> =>
  existing(await blog.posts.revisionAt(post.id, id), 'This post has no such revision.')

/** @param requested - a revision id, or `now`. */
async function readText(visit: AdminContext, post: PostView, asked: string): Promise<Text> {
  if (asked === 'now' || asked === post.revision) {
    return { id: 'now', who: '', savedAt: post.savedAt, fields: post }
  }
  const found = await revisionOf(visit.web, post, asked)
  return { ...found, who: (await namesOf(visit, [found]))(found.by) }
}

export async function compare(visit: AdminContext): Promise<Response> {
  const { c, locale } = visit
  const post = await demandOwnPost(visit)
  const [before, after] = await Promise.all([
    readText(visit, post, c.req.query('a') ?? 'now'),
    readText(visit, post, c.req.query('b') ?? 'now'),
  ])
  const view = c.req.query('view') === 'two' ? 'two' : 'one'
  const pathOf = (how: 'one' | 'two'): string =>
    comparePath(post.id, before.id, after.id, how === 'two' ? how : undefined)
  const isTextSame = before.fields.body === after.fields.body
  const isSame = isDeepStrictEqual(before.fields, after.fields)
  const words = locale.admin.compare
  return adminPage(visit, {
    title: fill(words.title, { post: named(post, locale.admin) }),
    children: (
      <>
        <p>
          <a href={historyPath(post.id)}>{words.back}</a> ·{' '}
          <a href={comparePath(post.id, after.id, before.id, view === 'two' ? 'two' : undefined)}>
            {words.swap}
          </a>
        </p>
        <dl class="fields">
          <Who text={before} label={words.from} />
          <Who text={after} label={words.to} />
        </dl>
        {before.id === 'now' && after.id !== 'now' && !isSame ? (
          <BringBack post={post} restore={after.id} />
        ) : null}
        <FieldDifferences before={before.fields} after={after.fields} />
        {isTextSame ? (
          <p class="empty">{isSame ? words.same : words.sameText}</p>
        ) : (
          <>
            <h2>{words.text}</h2>
            <Tabs
              label={words.how}
              tabs={[
                { path: pathOf('one'), words: words.one, isHere: view === 'one' },
                { path: pathOf('two'), words: words.two, isHere: view === 'two' },
              ]}
            />
            <TextDifferences
              before={before.fields.body}
              after={after.fields.body}
              view={view}
              names={[words.from, words.to]}
            />
          </>
        )}
      </>
    ),
  })
}

export async function bringBack(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = visit
  const dropped = form.get('drop')
  if (dropped !== null) {
    const id = postIdOf(visit)
    await web.blog.drafts.settle(id, signedIn.name, [dropped])
    return c.redirect(`${historyPath(id)}#typed`, 303)
  }
  const post = await demandOwnPost(visit)
  const old = await revisionOf(web, post, form.get('restore') ?? '')
  // Restoring leaves the post's URLs, date, byline and visibility unchanged.
  const {
    slug: _slug,
    aliases: _aliases,
    publishedAt: _date,
    author: _byline,
    pinned: _pinned,
    unlisted: _unlisted,
    status,
    ...text
  } = pickEditableFields(old.fields)
  // The status stays as it is now, unless the post is deleted.
  const input: PostInput = { ...text, ...(post.status === 'deleted' ? { status } : {}) }
  const was = readBasis(form)
  const saved = await web.blog.posts.save(post.id, input, {
    ifMatch: was.length === 0 ? '*' : was,
    mode: 'change',
    by: signedIn.name,
  })
  if (saved !== undefined) noteSeen(visit, saved.post)
  return c.redirect(`${historyPath(post.id)}?back`, 303)
}
