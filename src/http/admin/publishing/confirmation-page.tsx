/** The page of the publish step. It needs no JavaScript. */

import type { Child } from 'hono/jsx'

import type { EmailMessage } from '../../../mail/email-message.ts'
import { contentSecurityPolicy } from '../../request/security.ts'
import { formatPlural } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { adminPage, contentLanguage, type AdminFormContext } from '../common/admin-page.tsx'
import { Notice, SavedAt } from '../common/components.tsx'
import { Button, Hidden } from '../common/field.tsx'
import { accountPath } from '../common/paths.ts'
import { maySendEmail, type Consequences } from './consequences.ts'
import type { StepNotice } from './email-preview.ts'

/** The fields that this page adds to the form. */
const ownFields = new Set(['confirmed', 'audience', 'step'])

interface Confirmation {
  readonly posts: readonly Consequences[]
  readonly emails: readonly EmailMessage[]
  readonly version: string
  readonly isWebOnly: boolean
  readonly notice: StepNotice | undefined
}

type Props = Confirmation & { readonly context: AdminFormContext }

function Summary({ context, post }: { context: AdminFormContext; post: Consequences }): Child {
  const { next, others, email } = post
  const { locale } = context
  const messages = locale.admin.publishing
  return (
    <section class="panel">
      <h2 dir="auto" lang={contentLanguage(context)}>
        {next.title}
      </h2>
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

function describeRecipients({ context: { locale }, posts }: Props): string {
  const messages = locale.admin.publishing
  const counts = posts.flatMap(({ email }) => (email.kind === 'email' ? [email.recipients] : []))
  if (counts.length === 0) return messages.recipientsUnknown
  const weekly = Math.max(...counts.map((count) => count.weekly))
  const total = formatPlural(
    locale,
    messages.recipients,
    weekly + Math.max(...counts.map(({ each }) => each)),
  )
  return weekly === 0 ? total : `${total} ${formatPlural(locale, messages.weekly, weekly)}`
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
  if (web.sendLetter === undefined) return null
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

export function confirmationPage(
  context: AdminFormContext,
  confirmation: Confirmation,
): Promise<Response> {
  const { posts, emails, version, notice } = confirmation
  const props = { ...confirmation, context }
  const messages = context.locale.admin.publishing
  const { pathname, search } = new URL(context.c.req.url)
  const [first = 'publish', ...different] = new Set(posts.map(({ action }) => action))
  const action = different.length === 0 ? first : 'publish'
  return adminPage(context, {
    title: messages.titles[action],
    // The preview frames inherit this policy, and emails have inline styles.
    headers: {
      'content-security-policy': contentSecurityPolicy({
        scripts: [],
        hasInlineStyles: emails.length > 0,
      }),
    },
    children: (
      <>
        <Notice isBad={notice?.isBad === true}>{notice?.text}</Notice>
        <form id="publish-step" class="publish-step" method="post" action={pathname + search}>
          {[...context.form].map(([name, value]) =>
            ownFields.has(name) ? null : <input type="hidden" name={name} value={value} />,
          )}
          <Hidden confirmed={version} />
          <div>
            {posts.map((post) => (
              <Summary context={context} post={post} />
            ))}
            {emails.length === 0 ? null : <Audience {...props} />}
            <p class="acts">
              <Button id="confirm" class="strong" label={messages.confirm[action]} />
              <Button name="step" value="back" class="quiet" label={messages.back} />
            </p>
          </div>
          {emails.length === 0 ? null : <EmailPreview {...props} />}
        </form>
      </>
    ),
  })
}
