/** `/admin`: the dashboard. */

import type { Child } from 'hono/jsx'

import { hasRole } from '../../../common/blog/roles.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { BoundedCount, CommentStatus, PostStatusFilter } from '../../../store/blog/blog.ts'
import { useAdminMessages } from '../i18n/locale.ts'
import { fill } from '../i18n/messages.ts'
import {
  accountPath,
  bulkHandoverPath,
  editorPath,
  newPostPath,
  openConflictsPath,
  postsPath,
  tokensPath,
} from './common/paths.ts'
import {
  adminPage,
  type AdminContext,
  countOpenConflicts,
  countPendingComments,
} from './common/admin-page.tsx'
import { attempt } from './common/best-effort.ts'
import { explainUnsettled } from './common/cluster-notice.ts'
import { draftName } from './common/post-name.ts'
import { type Stat, Stats, formatCount } from './common/components.tsx'
import { hasLostPosts } from './handovers/by-byline.tsx'
import { activitySection } from './recent-activity.tsx'
import { readOwnChanges } from './editor/autosave-notices.tsx'
import { describePause } from './subscribers/delivery.tsx'
import { path as subscribersPath } from './subscribers/subscribers.tsx'
import { viewsSection } from './views/views.tsx'

interface Alert {
  /** Shown after the link. */
  readonly detail?: string
  readonly message: string
  readonly path: string
}

async function readDashboard(context: AdminContext) {
  const { web, signedIn, locale } = context
  const messages = locale.admin.dashboard
  const { blog } = web
  const isAdmin = hasRole(signedIn.role, 'admin')
  const by = hasRole(signedIn.role, 'editor') ? undefined : signedIn.name
  const mayModerate = hasRole(signedIn.role, 'editor')
  const count = (status: PostStatusFilter): Promise<BoundedCount | undefined> =>
    blog.adminPosts.count(status, by, signedIn.name).catch(ignoreStoreError)
  const autosaves = blog.drafts.listByAuthor(signedIn.name, { limit: 1 }, [])
  const countComments = async (status: CommentStatus): Promise<BoundedCount | undefined> =>
    mayModerate ? blog.comments.queueCount(status).catch(ignoreStoreError) : undefined
  const [
    copies,
    unsaved,
    waiting,
    conflicts,
    review,
    published,
    scheduled,
    drafts,
    comments,
    spam,
    site,
  ] = await Promise.all([
    readOwnChanges(context, 1),
    autosaves.catch(ignoreStoreError),
    countPendingComments(context),
    countOpenConflicts(context),
    mayModerate ? count('review') : undefined,
    count('published'),
    count('scheduled'),
    count('draft'),
    countComments('approved'),
    countComments('spam'),
    isAdmin ? readSiteAlerts(context) : [],
  ])
  const privateDrafts = (unsaved?.drafts ?? []).flatMap(({ postId, versions }) =>
    versions.map(({ fields }) => ({ postId, values: fields })),
  )
  const autosaveAlerts = privateDrafts.slice(0, 1).map(({ postId, values }) => {
    const title = draftName(values, locale.admin)
    return { message: fill(messages.unsaved, { title }), path: editorPath(postId) }
  })
  // The working copy of a draft is the draft itself, so it needs no attention.
  const unpublishedAlerts = copies
    .filter(({ isPublished }) => isPublished)
    .map(({ postId, values }) => ({
      message: locale.admin.workingCopy.unpublished,
      detail: draftName(values, locale.admin),
      path: editorPath(postId),
    }))
  return {
    needs: [
      ...unpublishedAlerts,
      ...autosaveAlerts,
      ...toAlert(messages.conflicts, conflicts, openConflictsPath),
      ...(review?.count
        ? toAlert(messages.review, formatCount(review), `${postsPath}?shelf=review`)
        : []),
      ...toAlert(messages.pendingComments, waiting, '/admin/comments'),
      ...site,
      ...(web.sendEmail !== undefined && signedIn.account.email === ''
        ? [{ message: messages.noEmail, path: accountPath }]
        : []),
    ],
    figures: [
      ...toStat(messages.published, published, `${postsPath}?shelf=published`),
      ...toStat(messages.drafts, drafts, `${postsPath}?shelf=draft`),
      ...toStat(messages.scheduled, scheduled, `${postsPath}?shelf=scheduled`),
      ...toStat(messages.comments, comments, '/admin/comments?status=approved'),
      ...toStat(messages.spam, spam, '/admin/comments?status=spam'),
    ],
  }
}

function toAlert(message: string, count: string | undefined, path: string): readonly Alert[] {
  return count === undefined ? [] : [{ message: fill(message, { count }), path }]
}

function toStat(name: string, found: BoundedCount | undefined, path: string): readonly Stat[] {
  return found === undefined ? [] : [{ name, value: formatCount(found), path }]
}

/** Alerts for administrators: store problems, lost access, a full search index, a paused newsletter and an overdue backup. */
async function readSiteAlerts(context: AdminContext): Promise<readonly Alert[]> {
  const { web, locale } = context
  const { blog, clock } = web
  const messages = locale.admin.dashboard
  const [backupMs, health, posts, accounts, newsletter, tokens, needsHandovers] = await Promise.all(
    [
      blog.backups.exportedAtMs().catch(ignoreStoreError),
      blog.health(),
      blog.adminPosts.count('published').catch(ignoreStoreError),
      blog.authors.list([]).catch(ignoreStoreError),
      blog.newsletter.read().catch(ignoreStoreError),
      attempt(context, blog.tokens.list([], { withStopped: true })),
      attempt(context, hasLostPosts(blog)),
    ],
  )
  const pause = newsletter && describePause(newsletter, locale)
  const stopped = tokens?.filter(({ isStopped }) => isStopped).map(({ name }) => name) ?? []
  const path = '/admin/cluster'
  // If there has been no backup, measure from the creation of the first account.
  const creationTimes = accounts?.map(({ createdAt }) => Date.parse(createdAt)) ?? []
  const isOld = clock.nowMs() - (backupMs ?? Math.min(...creationTimes)) > limits.exportAgeNoteMs
  return [
    ...(health.isSettled && blog.ring.isSteady()
      ? []
      : [{ message: explainUnsettled(context, messages.clusterDegraded), path }]),
    ...(stopped.length === 0
      ? []
      : [
          { message: messages.tokensStopped, detail: stopped.join(locale.comma), path: tokensPath },
        ]),
    ...(needsHandovers === true ? [{ message: messages.lostPosts, path: bulkHandoverPath }] : []),
    ...(web.search?.state().isFull === true
      ? [{ message: messages.searchFull, detail: messages.searchFullAdvice, path }]
      : []),
    ...(pause === undefined
      ? []
      : [{ message: locale.admin.menu.subscribers.label, detail: pause, path: subscribersPath }]),
    // An empty blog has nothing to lose.
    ...(isOld && posts?.count !== 0 ? [{ message: messages.noBackup, path }] : []),
  ]
}

function Alerts({ needs }: { needs: readonly Alert[] }): Child {
  if (needs.length === 0) return <p>{useAdminMessages().dashboard.nothingToDo}</p>
  return (
    <div class="notice ask">
      <ul>
        {needs.map(({ message: label, path, detail }) => (
          <li>
            <a href={path}>{label}</a>
            {detail === undefined ? null : `: ${detail}`}
          </li>
        ))}
      </ul>
    </div>
  )
}

const roleHints = {
  admin: undefined,
  editor: 'mayEdit',
  author: 'mayWrite',
  contributor: 'mayDraft',
} as const

/** Links to the pages that configure the blog. */
function Shortcuts({ locale: { admin }, menu }: AdminContext): Child {
  const shortcuts = menu.filter(({ name, under }) => under !== undefined || name === 'appearance')
  return (
    <ul class="shortcuts">
      {shortcuts.map(({ path, name }) => (
        <li>
          <a href={path}>{admin.menu[name].label}</a>
        </li>
      ))}
    </ul>
  )
}

export async function showDashboard(context: AdminContext): Promise<Response> {
  const { signedIn, locale } = context
  const messages = locale.admin.dashboard
  const [{ needs, figures }, activity, views] = await Promise.all([
    readDashboard(context),
    activitySection(context),
    viewsSection(context),
  ])
  const rights = roleHints[signedIn.role]
  return adminPage(context, {
    title: fill(messages.title, { name: signedIn.displayName }),
    children: (
      <>
        <p class="begin">
          <a class="button strong" href={newPostPath}>
            {messages.newPost}
          </a>
        </p>
        {rights === undefined ? null : <p>{messages[rights]}</p>}
        <Alerts needs={needs} />
        <Stats figures={figures} />
        {activity}
        {views}
        <Shortcuts {...context} />
      </>
    ),
  })
}
