/**
 * `/admin/handover?byline=`: hands over the posts with one byline. Without a byline, it lists the posts that only a
 * byline gave up to 0.6.0, each with that user.
 */

import type { Child } from 'hono/jsx'

import { unquoteByline } from '../../../../../buckets/names.ts'
import { isOwner } from '../../../../../buckets/posts/handovers.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { UnseenRetractionError } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import {
  findByByline,
  proposeHandovers,
  type ProposedHandover,
} from '../../../../store/blog/actions/bylines.ts'
import type { Blog } from '../../../../store/blog/blog.ts'
import { formatPlural, useAdminMessages } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import { explainUnsettled } from '../common/cluster-notice.ts'
import { Notice } from '../common/components.tsx'
import { Button, Field, Hidden, Submit } from '../common/field.tsx'
import { bulkHandoverPath, editorPath } from '../common/paths.ts'
import { parseHandoverVersion, readRecipient, RecipientField } from './form.tsx'

/** Blogs without such posts. Only 0.6.0 can add one, so they are not searched again. */
const upgraded = new WeakSet<Blog>()

/** Whether a user has lost a post that only a byline gave them, and nobody has decided about it yet. */
export async function hasLostPosts(blog: Blog): Promise<boolean> {
  if (upgraded.has(blog)) return false
  const unread: string[] = []
  const { done } = await proposeHandovers(blog, unread).next()
  if (done === true && unread.length === 0 && blog.ring.isSteady()) upgraded.add(blog)
  return done !== true
}

/** Lists the posts that `to` does not own yet. The rest appear once these are handed over. */
async function listRows(
  blog: Blog,
  { byline, to }: Choice,
  unread: string[],
): Promise<readonly ProposedHandover[]> {
  const rows: ProposedHandover[] = []
  const found =
    byline === undefined ? proposeHandovers(blog, unread) : findByByline(blog, byline, unread)
  for await (const each of found) {
    const row = 'post' in each ? each : { post: each, to: '' }
    if (to === '' || !isOwner(row.post, to)) rows.push(row)
    if (rows.length === limits.handoverPostsMax) break
  }
  return rows
}

interface Choice {
  readonly byline: string | undefined
  readonly to: string
}

function Row({ post, to }: ProposedHandover): Child {
  const { handover: messages, autosaves, tokens } = useAdminMessages()
  const { id, title, startedBy, handover } = post
  const details = [
    to && fill(messages.lostBy, { name: to }),
    startedBy && fill(tokens.details.createdBy, { name: startedBy }),
    handover &&
      (handover.to
        ? fill(messages.handedTo, { name: handover.to })
        : `${messages.label}: ${messages.nobody}`),
  ]
  const value = [id, to, ...(handover?.version ?? [])].join(' ')
  return (
    <label class="handover">
      <input type="checkbox" name="post[]" value={value} checked={handover === undefined} />{' '}
      <a href={editorPath(id)}>{title || autosaves.untitled}</a>{' '}
      <small>{details.filter(Boolean).join(' · ')}</small>
    </label>
  )
}

async function render(
  context: AdminContext,
  choice: Choice,
  result?: Child,
  error?: string,
): Promise<Response> {
  const { web, locale } = context
  const { byline, to } = choice
  const messages = locale.admin.handover
  const unread: string[] = []
  const [rows, accounts] = await Promise.all([
    listRows(web.blog, choice, unread),
    web.blog.authors.list([]),
  ])
  const isComplete = unread.length === 0 && web.blog.ring.isSteady()
  return adminPage(context, {
    title: messages.bulkTitle,
    children: (
      <>
        {result}
        {isComplete ? null : <p class="hint">{explainUnsettled(context, messages.incomplete)}</p>}
        <form method="get" action={bulkHandoverPath} class="narrow">
          <Hidden to={to} />
          <Field
            name="byline"
            label={messages.byline}
            value={unquoteByline(byline ?? '')}
            isRequired
          />
          <p>
            <Button label={messages.find} />
          </p>
        </form>
        {rows.length === 0 ? (
          result === undefined && <p>{messages.noPosts}</p>
        ) : (
          <Form id="handovers" action={bulkHandoverPath}>
            <Hidden byline={byline} />
            {byline === undefined ? <p>{messages.upgrade}</p> : null}
            {rows.map((row) => (
              <Row {...row} />
            ))}
            {byline === undefined ? (
              <div class="acts">
                <Button class="strong" label={messages.title} />
                <Button name="do" value="dismiss" label={messages.dismiss} />
              </div>
            ) : (
              <>
                <RecipientField accounts={accounts} chosen={to} error={error} />
                <Submit label={messages.title} />
              </>
            )}
          </Form>
        )}
      </>
    ),
  })
}

export function show(context: AdminContext): Promise<Response> {
  const { byline, to = '' } = context.c.req.query()
  return render(context, { byline: byline?.trim() || undefined, to })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, form, field, locale } = context
  const to = await readRecipient(context, field('to'))
  const isTakingBack = to === '' && field('byline') !== ''
  const selected = form
    .getAll('post[]')
    .filter((value) => !isTakingBack || parseHandoverVersion(value).length > 0)
    .slice(0, limits.handoverPostsMax)
  const { handover: messages, faults } = locale.admin
  const choice = { byline: field('byline') || undefined, to }
  if (isTakingBack && selected.length === 0)
    return render(context, choice, null, messages.chooseUser)
  const results = await mapConcurrent(selected, limits.storeConcurrency, async (value) => {
    const [id = '', proposed = ''] = value.split(' ')
    const recipient =
      field('do') === 'dismiss' ? '' : to || (await readRecipient(context, proposed))
    try {
      return (
        (await web.blog.posts.handOver(id, recipient, parseHandoverVersion(value))) !== undefined
      )
    } catch (error) {
      if (error instanceof UnseenRetractionError) return false
      throw error
    }
  })
  const count = results.filter(Boolean).length
  const result = (
    <>
      <Notice>{formatPlural(locale, messages.changed, count)}</Notice>
      <Notice isBad>{count < selected.length ? faults.unseenRetraction : undefined}</Notice>
    </>
  )
  return render(context, choice, result)
}
