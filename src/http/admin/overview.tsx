/** `/admin`: the dashboard. */

import type { Child } from 'hono/jsx'

import { ignoreStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { BoundedCount, CommentStatus, PostStatusFilter } from '../../store/blog/blog.ts'
import { useAdminWords } from '../words/speech.ts'
import { fill } from '../words/words.ts'
import { editorPath, newPostPath, openConflictsPath, postsPath } from './common/addresses.ts'
import {
  adminPage,
  type AdminContext,
  openConflicts,
  waitingComments,
} from './common/admin-page.tsx'
import { type Figure, Figures, atLeast } from './common/parts.tsx'
import { reaches } from './common/signed-in.ts'
import { draftName } from './editor/unsaved.tsx'
import { describePause } from './subscribers/delivery.tsx'
import { path as subscribersPath } from './subscribers/subscribers.tsx'
import { viewsSection } from './views/views.tsx'

interface Linked {
  /** Shown after the link. */
  readonly detail?: string
  readonly words: string
  readonly path: string
}

async function readDashboard(visit: AdminContext) {
  const { web, signedIn, locale } = visit
  const words = locale.admin.overview
  const { blog } = web
  const isAdmin = reaches(signedIn.role, 'admin')
  const by = reaches(signedIn.role, 'editor') ? undefined : signedIn.name
  const mayModerate = reaches(signedIn.role, 'editor')
  const count = (shelf: PostStatusFilter): Promise<BoundedCount | undefined> =>
    blog.desk.count(shelf, by).catch(ignoreStoreError)
  const unsavedTexts = blog.drafts.of(signedIn.name, { limit: 1 })
  const countComments = async (status: CommentStatus): Promise<BoundedCount | undefined> =>
    mayModerate ? blog.comments.queueCount(status).catch(ignoreStoreError) : undefined
  const [unsaved, waiting, conflicts, published, scheduled, drafts, comments, spam, site] =
    await Promise.all([
      unsavedTexts.catch(ignoreStoreError),
      waitingComments(visit),
      openConflicts(visit),
      count('published'),
      count('scheduled'),
      count('draft'),
      countComments('approved'),
      countComments('spam'),
      isAdmin ? siteNeeds(visit) : [],
    ])
  const unsavedNeeds = (unsaved?.drafts ?? []).map(({ postId, versions: [newest] }) => {
    const title = newest === undefined ? '' : draftName(newest.fields, locale.admin)
    return { words: fill(words.unsaved, { title }), path: editorPath(postId) }
  })
  return {
    needs: [
      ...unsavedNeeds,
      ...need(words.conflicts, conflicts, openConflictsPath),
      ...need(words.waiting, waiting, '/admin/comments'),
      ...site,
    ],
    figures: [
      ...figure(words.published, published, `${postsPath}?shelf=published`),
      ...figure(words.drafts, drafts, `${postsPath}?shelf=draft`),
      ...figure(words.scheduled, scheduled, `${postsPath}?shelf=scheduled`),
      ...figure(words.comments, comments, '/admin/comments?status=approved'),
      ...figure(words.spam, spam, '/admin/comments?status=spam'),
    ],
  }
}

function need(phrase: string, count: string | undefined, path: string): readonly Linked[] {
  return count === undefined ? [] : [{ words: fill(phrase, { count }), path }]
}

function figure(name: string, found: BoundedCount | undefined, path: string): readonly Figure[] {
  return found === undefined ? [] : [{ name, value: atLeast(found), path }]
}

/** Alerts for administrators: store problems, a paused newsletter and an overdue backup. */
async function siteNeeds({ web, locale }: AdminContext): Promise<readonly Linked[]> {
  const { blog, clock } = web
  const words = locale.admin.overview
  const [backupMs, health, posts, accounts, newsletter] = await Promise.all([
    blog.copies.exportedAtMs().catch(ignoreStoreError),
    blog.health(),
    blog.desk.count('published').catch(ignoreStoreError),
    blog.authors.list().catch(ignoreStoreError),
    blog.newsletter.read().catch(ignoreStoreError),
  ])
  const pause = newsletter && describePause(newsletter, locale)
  const path = '/admin/cluster'
  // If there has been no backup, measure from the creation of the first account.
  const begun = accounts?.map(({ createdAt }) => Date.parse(createdAt)) ?? []
  const isOld = clock.nowMs() - (backupMs ?? Math.min(...begun)) > limits.exportAgeNoteMs
  return [
    ...(health.isSettled ? [] : [{ words: words.storeAway, path }]),
    ...(pause === undefined
      ? []
      : [{ words: locale.admin.menu.subscribers.label, detail: pause, path: subscribersPath }]),
    // An empty blog has nothing to lose.
    ...(isOld && posts?.count !== 0 ? [{ words: words.noBackup, path }] : []),
  ]
}

function Attention({ needs }: { needs: readonly Linked[] }): Child {
  if (needs.length === 0) return <p>{useAdminWords().overview.nothing}</p>
  return (
    <div class="notice ask">
      <ul>
        {needs.map(({ words, path, detail }) => (
          <li>
            <a href={path}>{words}</a>
            {detail === undefined ? null : `: ${detail}`}
          </li>
        ))}
      </ul>
    </div>
  )
}

const may = { admin: undefined, editor: 'mayEdit', author: 'mayWrite' } as const

/** Links to the pages that are not in the main menu. */
function Doors({ locale, menu }: AdminContext): Child {
  const doors = menu.flatMap(({ path, name }) => {
    const entry = locale.admin.menu[name]
    return 'about' in entry ? [{ path, ...entry }] : []
  })
  if (doors.length === 0) return null
  return (
    <ul class="doors">
      {doors.map(({ path, label, about }) => (
        <li>
          <a href={path}>
            {label} <small>{about}</small>
          </a>
        </li>
      ))}
    </ul>
  )
}

export async function overview(visit: AdminContext): Promise<Response> {
  const { signedIn, locale } = visit
  const words = locale.admin.overview
  const [{ needs, figures }, views] = await Promise.all([readDashboard(visit), viewsSection(visit)])
  const rights = may[signedIn.role]
  return adminPage(visit, {
    title: fill(words.title, { name: signedIn.displayName }),
    children: (
      <>
        <p class="begin">
          <a class="button strong" href={newPostPath}>
            {words.newPost}
          </a>
        </p>
        {rights === undefined ? null : <p>{words[rights]}</p>}
        <Attention needs={needs} />
        <Figures figures={figures} />
        {views}
        <Doors {...visit} />
      </>
    ),
  })
}
