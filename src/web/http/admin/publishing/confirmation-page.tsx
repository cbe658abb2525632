/** The page of the publish step. It needs no JavaScript. */

import type { Child } from 'hono/jsx'

import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { limits } from '../../../../common/limits.ts'
import type { EmailMessage } from '../../../../deliveries/mail/email-message.ts'
import { postPath } from '../../urls/links.ts'
import { contentSecurityPolicy } from '../../request/security.ts'
import { formatPlural } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, contentLanguage, type AdminFormContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'
import { Notice, SavedAt } from '../common/components.tsx'
import { Button, Hidden } from '../common/field.tsx'
import { accountPath } from '../common/paths.ts'
import { compareBodies } from '../diff/compare-bodies.ts'
import { FieldDifferences, InlineComparison } from '../diff/diff-view.tsx'
import { previewWarnings } from '../common/preview-warnings.tsx'
import { maySendEmail, type Consequences } from './consequences.ts'
import type { StepNotice } from './email-preview.ts'

/** The fields that this page adds to the form. */
const ownFields = new Set([
  'confirmed',
  'plan',
  'audience',
  'lastAudience',
  'step',
  'at',
  'shownAt',
])

interface Confirmation {
  readonly posts: readonly Consequences[]
  readonly emails: readonly EmailMessage[]
  readonly version: string
  /** The signed `Plan`. */
  readonly plan: string
  readonly isWebOnly: boolean
  /** The user's selection so far. A page that offers no email passes it on without applying it. */
  readonly lastAudience: string | undefined
  readonly notice: StepNotice | undefined
}

type Props = Confirmation & { readonly context: AdminFormContext }

/** Only the editor's form has a date. This button comes first, because Enter in the field activates the first button. */
function DatePicker({ context: { form, locale } }: Pick<Props, 'context'>): Child {
  const { editor, publishing } = locale.admin
  const at = form.get('at') ?? ''
  return (
    <div class="field publish-date">
      <label for="at">{fill(editor.date, { zone: form.get('zone') || 'UTC' })}</label>
      <p class="acts">
        <input id="at" name="at" type="datetime-local" value={at} aria-describedby="at-hint" />
        <Button name="step" value="date" label={publishing.changeDate} />
      </p>
      <small id="at-hint">{editor.dateHint}</small>
      <Hidden shownAt={at} />
    </div>
  )
}

async function renderChanges(context: AdminFormContext, post: Consequences): Promise<Child> {
  const { base, next } = post
  if (base === undefined) return null
  const { autosaves } = context.locale.admin
  const { kinds } = context.web.layoutCache.cached().settings
  // The summary shows the status and the date, but not that the date has changed since the user saw it.
  const { publishedAt } = post.save.reviewed ?? next
  const before = { ...base, status: next.status, publishedAt }
  // Without an earlier version, the diff is the whole post.
  return (
    <details class="changes" open={base.title + base.body !== ''}>
      <summary>{autosaves.viewChanges}</summary>
      <FieldDifferences before={before} after={next} kinds={kinds} />
      <InlineComparison rows={await compareBodies(context, before, next)} />
    </details>
  )
}

function Summary({ context, post }: { context: AdminFormContext; post: Consequences }): Child {
  const { next, others, email } = post
  const { locale } = context
  const messages = locale.admin.publishing
  return (
    <section class="panel">
      <h2 dir="auto" lang={contentLanguage(context)}>
        {next.title}
      </h2>
      <p class="url" dir="ltr">
        {context.web.config.publicUrl + decodeURIComponent(postPath(next))}
      </p>
      <dl>
        <dt>{messages.date}</dt>
        <dd>{next.publishedAt === null ? messages.now : <SavedAt at={next.publishedAt} />}</dd>
        <dt>{messages.changes}</dt>
        <dd>
          {others.length === 0
            ? messages.noOthers
            : fill(messages.others, { names: locale.list(others) })}
        </dd>
        {maySendEmail(post) ? null : (
          <>
            <dt>{messages.email}</dt>
            <dd>{email.kind === 'backdated' ? messages.backdated : messages.noEmail}</dd>
          </>
        )}
      </dl>
    </section>
  )
}

/** @returns undefined if the subscribers cannot be counted. */
function countRecipients({ posts }: Props): Record<'total' | 'weekly', number> | undefined {
  const counts = posts.flatMap(({ email }) => (email.kind === 'email' ? [email.recipients] : []))
  if (counts.length === 0) return undefined
  const weekly = Math.max(...counts.map((count) => count.weekly))
  return { weekly, total: weekly + Math.max(...counts.map(({ each }) => each)) }
}

function describeRecipients(props: Props): string {
  const { locale } = props.context
  const messages = locale.admin.publishing
  const counts = countRecipients(props)
  if (counts === undefined) return messages.recipientsUnknown
  const { total, weekly } = counts
  const sentence = formatPlural(locale, messages.recipients, total)
  return weekly === 0 ? sentence : `${sentence} ${formatPlural(locale, messages.weekly, weekly)}`
}

/** The stylesheet shows the label for the selected audience. */
function ConfirmButton(props: Props & { readonly action: Consequences['action'] }): Child {
  const { locale } = props.context
  const messages = locale.admin.publishing
  const label = messages.confirm[props.action]
  if (props.emails.length === 0) return <Button id="confirm" class="strong" label={label} />
  // The recipients of a scheduled post are not known until its date.
  const counts = props.action === 'publish' ? countRecipients(props) : undefined
  return (
    <button type="submit" id="confirm" class="strong">
      <span class="for-email">
        {counts === undefined
          ? `${label} · ${messages.webAndEmail}`
          : formatPlural(locale, messages.publishAndEmail, counts.total)}
      </span>
      <span class="for-web">{label}</span>
    </button>
  )
}

function Audience(props: Props): Child {
  const messages = props.context.locale.admin.publishing
  return (
    <fieldset>
      <legend>{messages.audience}</legend>
      <label class="panel">
        <input type="radio" name="audience" value="email" checked={!props.isWebOnly} />
        <strong>{messages.webAndEmail}</strong> <small>{describeRecipients(props)}</small>
      </label>
      <label class="panel">
        <input type="radio" name="audience" value="web" checked={props.isWebOnly} />
        <strong>{messages.webOnly}</strong> <small>{messages.noEmail}</small>
      </label>
    </fieldset>
  )
}

function TestSend({ context: { web, signedIn, locale } }: Props): Child {
  const messages = locale.admin.publishing
  const { email } = signedIn.account
  if (web.sendEmail === undefined) return null
  const account = (text: Child): Child => (
    <a href={accountPath} target="_blank">
      {text}
    </a>
  )
  return (
    <p class="acts">
      <Button name="step" value="test" label={messages.test} aria-describedby="test-hint" />
      <small id="test-hint">
        {email === ''
          ? fillWith(messages.testNoEmail, { account })
          : fill(messages.testTo, { email })}
      </small>
    </p>
  )
}

function EmailPreview(props: Props): Child {
  const messages = props.context.locale.admin.publishing
  return (
    <section class="email-preview" aria-labelledby="email-preview">
      <h2 id="email-preview">{messages.preview}</h2>
      {props.emails.map(({ blog, subject, html }) => (
        <figure class="panel">
          <figcaption>
            <strong dir="auto">{subject}</strong> <small dir="auto">{blog}</small>
          </figcaption>
          <iframe title={subject} sandbox="allow-same-origin" srcdoc={html}></iframe>
        </figure>
      ))}
      <TestSend {...props} />
    </section>
  )
}

export async function confirmationPage(
  context: AdminFormContext,
  confirmation: Confirmation,
): Promise<Response> {
  const { posts, emails, version, plan, notice } = confirmation
  const props = { ...confirmation, context }
  const messages = context.locale.admin.publishing
  const { pathname, search } = new URL(context.c.req.url)
  const [first = 'publish', ...different] = new Set(posts.map(({ action }) => action))
  const action = different.length === 0 ? first : 'publish'
  const warnings = await mapConcurrent(posts, limits.storeConcurrency, ({ next }) =>
    attempt(
      context,
      context.web.rendered.preview(next).then((rendered) => previewWarnings(context, rendered)),
    ),
  )
  const changes = posts.length === 1 && posts[0] ? await renderChanges(context, posts[0]) : null
  return adminPage(context, {
    title: messages.titles[action],
    script: context.web.assets.publishStepScript.path,
    // The preview frames inherit this policy, and emails have inline styles.
    headers: {
      'content-security-policy': contentSecurityPolicy({
        scripts: [],
        hasOwnScript: true,
        hasInlineStyles: emails.length > 0,
      }),
    },
    children: (
      <>
        <Notice isBad={notice?.isBad === true}>{notice?.text}</Notice>
        {posts.some((post) => post.goesOffline) && <Notice isBad>{messages.goesOffline}</Notice>}
        <Form id="publish-step" class="publish-step" action={pathname + search}>
          {[...context.form].map(([name, value]) =>
            ownFields.has(name) ? null : <input type="hidden" name={name} value={value} />,
          )}
          <Hidden confirmed={version} plan={plan} />
          <div>
            {posts.map((post, at) => (
              <>
                <Summary context={context} post={post} />
                {warnings[at]}
              </>
            ))}
            {changes}
            {context.form.has('at') && <DatePicker context={context} />}
            {emails.length === 0 ? (
              <Hidden lastAudience={props.lastAudience} />
            ) : (
              <Audience {...props} />
            )}
            <p
              id="publish-actions"
              class="acts"
              role="group"
              aria-label={messages.titles[action]}
              tabindex={-1}
            >
              <ConfirmButton {...props} action={action} />
              <Button name="step" value="back" label={messages.back} />
            </p>
          </div>
          {emails.length === 0 ? null : <EmailPreview {...props} />}
        </Form>
      </>
    ),
  })
}
