/**
 * `/admin/erasing`: permanently removes a post, a comment or a person's data.
 *
 *     search ──▶ preview with counts ──type "erase"──▶ erased and logged
 *
 * Email addresses are sent only in request bodies, to keep them out of logs and browser history.
 */

import type { Child } from 'hono/jsx'

import { isSlug } from '../../../../../buckets/names.ts'
import { decodeUri } from '../../../../common/encoding/text.ts'
import type {
  Blog,
  ErasureCounts,
  ErasurePreview,
  ErasureRecord,
  ErasureTarget,
  RunningErasure,
} from '../../../../store/blog/blog.ts'
import type { PostTitle } from '../../../../store/blog/erasure-operations.ts'
import {
  useDates,
  type AdminLocale,
  useAdminMessages,
  formatPlural,
  type Locale,
  useLocale,
} from '../../i18n/locale.ts'
import { english, fill, fillWith } from '../../i18n/messages.ts'
import { editorPath, erasingPath } from '../common/paths.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { explainUnsettled } from '../common/cluster-notice.ts'
import { readPostName } from '../common/post-name.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { Form } from '../../pages/form.tsx'
import { Button, Field, Submit, Hidden } from '../common/field.tsx'
import { renderStoppingTokens } from '../common/token-summary.tsx'
import { Notice, OwnedPostsLink, UnreadableRecords } from '../common/components.tsx'
import { OldValuesNotice } from './old-values.tsx'

const id = '([0-7][0-9A-HJKMNP-TV-Z]{25})'
const commentLink = new RegExp(`(?:comment-|/comments/)${id}`, 'i')
const postLink = new RegExp(`(?:^|/posts/|/preview/)${id}(?:$|[/?#])`, 'i')

/**
 * @param submitted - a URL, id, email address or username.
 * @returns undefined for the URL of an unknown post.
 */
async function resolveTarget(
  { posts }: Pick<Blog, 'posts'>,
  submitted: string,
): Promise<ErasureTarget | undefined> {
  const text = submitted.trim()
  const [, comment] = commentLink.exec(text) ?? []
  if (comment !== undefined) return { kind: 'comment', id: comment.toUpperCase() }
  const [, post] = postLink.exec(text) ?? []
  if (post !== undefined) return { kind: 'post', id: post.toUpperCase() }
  const [, slug] = /\/(?:posts|pages)\/([^/?#]+)/.exec(text) ?? []
  if (slug === undefined) return { kind: 'person', id: text }
  const requested = decodeUri(slug)
  const holder = isSlug(requested) ? await posts.findOwnerId({ slug: requested }) : undefined
  return holder === undefined ? undefined : { kind: 'post', id: holder }
}

interface FormState {
  readonly notice?: string
  readonly formError?: string
  /** The submitted search text. */
  readonly submitted?: string
  readonly found?: ErasurePreview
  /** Whether the confirmation word was missing or wrong. */
  readonly isUnconfirmed?: boolean
  readonly stoppingTokens?: Child
}

/** Accepts the confirmation word in the page's language or in English. */
function isConfirmed(submitted: string, { admin, language }: AdminLocale): boolean {
  const accepted = [admin.erasing.confirmWord, english.admin.erasing.confirmWord]
  return accepted.includes(submitted.toLocaleLowerCase(language))
}

const names = [
  'accounts',
  'posts',
  'revisions',
  'drafts',
  'comments',
  'files',
  'profiles',
  'subscriptions',
] as const

function formatCounts(counts: ErasureCounts, locale: Locale, isEstimate = false): string {
  const messages = locale.admin.erasing
  const forms = isEstimate ? { ...messages.counts, files: messages.filesAtMost } : messages.counts
  const parts = names
    .filter((name) => (counts[name] ?? 0) > 0)
    .map((name) => formatPlural(locale, forms[name], counts[name] ?? 0))
  return parts.length === 0 ? messages.nothingMore : parts.join(locale.comma)
}

function Running({ erasure }: { erasure: RunningErasure }): Child {
  const { counts, commentsErased, hasFailed } = erasure
  const locale = useLocale()
  const messages = useAdminMessages().erasing
  const what = formatCounts(counts, locale)
  if (hasFailed) return <Notice isBad>{fill(messages.interrupted, { what })}</Notice>
  return (
    <Notice isNeutral>
      {fill(messages.running, { what })}{' '}
      {counts.comments === 0 ? null : (
        <progress value={commentsErased} max={counts.comments} aria-label={messages.comments} />
      )}
    </Notice>
  )
}

function PostLinks({ posts }: { posts: readonly PostTitle[] }): Child {
  return (
    <ul>
      {posts.map(({ id, title }) => (
        <li>
          <a href={editorPath(id)}>{title || id}</a>
        </li>
      ))}
    </ul>
  )
}

function Confirm({
  found,
  isUnconfirmed,
  stoppingTokens,
}: {
  found: ErasurePreview
  isUnconfirmed: boolean
  stoppingTokens: Child
}): Child {
  const { kind, title, counts, accounts, postsLeft, postsToErase, postsKept, isRepeated } = found
  const locale = useLocale()
  const messages = useAdminMessages().erasing
  const { confirmWord } = messages
  const target = (
    <Hidden kind={kind} id={found.id} posts={found.withPosts === true ? 'yes' : undefined} />
  )
  return (
    <>
      <h2>
        {isRepeated ? messages.erasedBefore[kind] : title || useAdminMessages().autosaves.untitled}
      </h2>
      <p>
        {fillWith(accounts.length === 0 ? messages.erases : messages.erasesAccounts, {
          what: <strong>{formatCounts(counts, locale, true)}</strong>,
          accounts: accounts.join(', '),
        })}
      </p>
      {postsToErase && <PostLinks posts={postsToErase} />}
      {stoppingTokens}
      {postsLeft === 0 ? null : (
        // A separate form, so that Enter in the field below does not activate this button.
        <Form action={erasingPath}>
          {target}
          <p>
            {formatPlural(locale, messages.postsStay, postsLeft)}{' '}
            <Button name="do" value="with-posts" label={messages.withPosts} />
          </p>
        </Form>
      )}
      {postsLeft + counts.posts > 0 &&
        accounts.map((name) => (
          <p>
            <OwnedPostsLink name={name}>{fill(messages.reviewPosts, { name })}</OwnedPostsLink>
          </p>
        ))}
      {postsKept && (
        <>
          <p>{messages.postsKept}</p>
          <PostLinks posts={postsKept} />
        </>
      )}
      <Form action={erasingPath} class="narrow">
        {target}
        <Field
          name="sure"
          label={fill(messages.confirmLabel, { word: confirmWord })}
          error={isUnconfirmed ? fill(messages.notConfirmed, { word: confirmWord }) : undefined}
          isRequired
          isFirst
        />
        <div class="acts">
          <Button class="danger" name="do" value="erase" label={messages.erase} />
          <a href={erasingPath}>{messages.cancel}</a>
        </div>
      </Form>
    </>
  )
}

function Records({ records }: { records: readonly ErasureRecord[] }): Child {
  const dates = useDates()
  const locale = useLocale()
  const messages = useAdminMessages().erasing
  if (records.length === 0) return null
  return (
    <>
      <h2>{messages.log}</h2>
      <p class="hint">{messages.logHint}</p>
      <ul class="people">
        {records.map(({ at, by, kind, counts, isPending }) => (
          <li>
            <strong>{messages.kinds[kind]}</strong>: {formatCounts(counts, locale)}
            <p class="facts">{fill(messages.by, { time: dates.exactDate(at), name: by })}</p>
            {isPending === true ? <p class="hint">{messages.pending}</p> : null}
          </li>
        ))}
      </ul>
      <Form action={erasingPath}>
        <p class="hint">{messages.mayReappear}</p>
        <Button name="do" value="again" label={messages.checkAgain} />
      </Form>
    </>
  )
}

async function show(context: AdminContext, outcome: FormState = {}): Promise<Response> {
  const { web, c, locale } = context
  const messages = locale.admin.erasing
  const unread: string[] = []
  const [records, { isSettled }, oldValues] = await Promise.all([
    web.blog.erasures.list(unread),
    web.blog.health(),
    web.blog.erasures.oldValues(),
  ])
  const done =
    c.req.method === 'GET'
      ? records.find(({ id, isPending }) => id === c.req.query('done') && isPending !== true)
      : undefined
  const notice = done && fill(messages.done, { what: formatCounts(done.counts, locale) })
  const { found } = outcome
  const isRejected = outcome.formError !== undefined || outcome.isUnconfirmed === true
  const errorStatus = c.req.method === 'GET' ? 404 : 422
  const running = web.blog.erasures.running()
  const children = (
    <>
      <Notice>{outcome.notice ?? notice}</Notice>
      <Notice isBad>{outcome.formError}</Notice>
      {records.length > 0 && <OldValuesNotice oldValues={oldValues} />}
      <UnreadableRecords ids={unread} />
      {running.map((erasure) => (
        <Running erasure={erasure} />
      ))}
      {isSettled && web.blog.ring.isSteady() && found?.isPartial !== true ? null : (
        <p class="hint">{explainUnsettled(context, messages.outage)}</p>
      )}
      {found === undefined ? (
        <Form action={erasingPath} class="narrow">
          <p>{messages.intro}</p>
          <Field
            name="who"
            label={messages.target}
            value={outcome.submitted ?? ''}
            isRequired
            isFirst
          />
          <Submit label={locale.admin.lists.search} does="find" />
        </Form>
      ) : (
        <Confirm
          found={found}
          isUnconfirmed={outcome.isUnconfirmed === true}
          stoppingTokens={outcome.stoppingTokens}
        />
      )}
      <Records records={records} />
    </>
  )
  const title = locale.admin.menu.erasing.label
  const response = await adminPage(context, {
    title,
    status: isRejected ? errorStatus : 200,
    children,
  })
  // Refresh the page to show progress while the erasure runs.
  const isAwaited = running.some(({ id, hasFailed }) => id === c.req.query('done') && !hasFailed)
  if (isAwaited) response.headers.set('refresh', '2')
  return response
}

const isKind = (text: string): text is ErasureTarget['kind'] =>
  ['post', 'comment', 'person'].includes(text)

/** The editor and the moderation queue link here with an id. */
export function open(context: AdminContext): Promise<Response> {
  for (const kind of ['post', 'comment'] as const) {
    const id = context.c.req.query(kind)
    if (id !== undefined) return find(context, { kind, id }, '')
  }
  return show(context)
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, field, signedIn, locale } = context
  const messages = locale.admin.erasing

  const action = field('do')
  if (action === 'again') {
    const written = await web.blog.erasures.reapply()
    const summary = formatPlural(locale, messages.reappeared, written)
    return show(context, { notice: written === 0 ? messages.noneReappeared : summary })
  }
  if (action === 'find')
    return find(context, await resolveTarget(web.blog, field('who')), field('who'))
  const kind = field('kind')
  if (!isKind(kind)) return show(context, { formError: messages.pageOutdated })
  const withPosts = action === 'with-posts' || field('posts') === 'yes'
  const target = { kind, id: field('id'), withPosts }
  const isSure = isConfirmed(field('sure'), locale)
  if (action !== 'erase' || !isSure) return find(context, target, '', action === 'erase')
  const found = kind === 'person' ? await preview(context, target) : undefined
  if (found?.accounts.includes(signedIn.name) === true)
    return show(context, { formError: messages.ownAccount })
  const started = await web.blog.erasures.begin(target, signedIn.name)
  if (started === undefined) return show(context, { formError: messages.noLongerExists })
  return c.redirect(`${erasingPath}?done=${started.record.id}`, 303)
}

/** An exact count of the files would take a scan of all posts. */
const preview = ({ web }: AdminContext, target: ErasureTarget) =>
  web.blog.erasures.preview(target, { estimatesFiles: true })

async function find(
  context: AdminContext,
  target: ErasureTarget | undefined,
  submitted: string,
  isUnconfirmed = false,
): Promise<Response> {
  const messages = context.locale.admin.erasing
  const found = target && (await preview(context, target))
  if (found === undefined) return show(context, { formError: messages.notFound, submitted })
  if (found.accounts.includes(context.signedIn.name))
    return show(context, { formError: messages.ownAccount })
  const isUntitled = target?.kind === 'post' && found.title === ''
  const draft = isUntitled && (await context.web.blog.posts.read(target.id).catch(ignoreStoreError))
  const title = draft ? await readPostName(context, draft) : found.title
  const users = await Promise.all(
    found.accounts.map((name) => context.web.blog.authors.read(name).catch(ignoreStoreError)),
  )
  const stoppingTokens = await renderStoppingTokens(context, users, found.accounts)
  return show(context, { found: { ...found, title }, isUnconfirmed, stoppingTokens })
}
