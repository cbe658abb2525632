/** `/admin/webhooks`: the list of webhooks, and with `?id=` the recent deliveries of one. */

import type { Child } from 'hono/jsx'

import type { DeliveryAttempt } from '../../../../../buckets/webhooks/bucket.ts'
import { OperationError } from '../../../../common/errors.ts'
import type { CreatedWebhook, WebhookDeliveries, WebhookView } from '../../../../store/blog/blog.ts'
import { defaultEventTypes, siteChangedType } from '../../../../store/blog/webhook-operations.ts'
import { useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { requireFound } from '../../request/problem.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import { explainUnsettled } from '../common/cluster-notice.ts'
import { CopyableValue, InEnglish, Notice, SavedAt } from '../common/components.tsx'
import {
  ButtonForm,
  Checkbox,
  createFieldProps,
  Field,
  Hidden,
  Submit,
  toFieldErrors,
  type FormErrors,
} from '../common/field.tsx'
import { createWebhook, sendTestEvent } from './actions.ts'

export const path = '/admin/webhooks'

interface FormState extends FormErrors {
  readonly created?: CreatedWebhook
  readonly submitted?: URLSearchParams
}

type Entry = WebhookView & WebhookDeliveries

export function show(context: AdminContext): Promise<Response> {
  const id = context.c.req.query('id')
  return id === undefined ? showList(context) : showDeliveries(context, id)
}

async function showList(context: AdminContext, state: FormState = {}): Promise<Response> {
  const { web, c, locale } = context
  const messages = locale.admin.webhooks
  const { webhooks } = web.blog
  const views = await webhooks.list()
  const entries = await Promise.all(
    views.map(async (view) => ({ ...view, ...(await webhooks.deliveries(view.id)) })),
  )
  return adminPage(context, {
    title: locale.admin.menu.webhooks.label,
    status: state.submitted === undefined ? 200 : 422,
    script: state.created && web.assets.copyScript.path,
    children: (
      <>
        {c.req.query('done') === 'delete' ? <Notice>{messages.deleted}</Notice> : null}
        <Notice isBad>{state.formError}</Notice>
        {state.created && (
          <CopyableValue id="secret" value={state.created.secret} label={messages.created} />
        )}
        <p>{messages.intro}</p>
        {web.blog.ring.isSteady() ? null : (
          <p class="hint">{explainUnsettled(context, messages.clusterDegraded)}</p>
        )}
        {entries.length === 0 ? (
          <p class="empty">{messages.none}</p>
        ) : (
          <WebhookList entries={entries} />
        )}
        {entries.length === 0 ? null : <p class="hint">{messages.secretHint}</p>}
        <NewWebhook {...state} formId={`${web.clock.nowMs()}-${web.clock.monotonicMs()}`} />
      </>
    ),
  })
}

async function showDeliveries(
  context: AdminContext,
  id: string,
  test?: DeliveryAttempt,
): Promise<Response> {
  const { webhooks } = context.web.blog
  const messages = context.locale.admin.webhooks
  const entry = { ...requireFound(await webhooks.get(id)), ...(await webhooks.deliveries(id)) }
  return adminPage(context, {
    title: context.locale.admin.menu.webhooks.label,
    children: (
      <>
        {test && (
          <Notice isBad={test.error !== null}>
            {test.error === null ? messages.testDelivered : messages.testFailed}
          </Notice>
        )}
        <p>
          <a href={path}>{messages.all}</a>
        </p>
        <WebhookList entries={[entry]} isDetail />
        <h2>{messages.recent}</h2>
        {entry.recent.length === 0 ? (
          <p class="empty">{messages.noDeliveries}</p>
        ) : (
          <ul class="sessions">
            {entry.recent.map((attempt) => (
              <Delivery {...attempt} />
            ))}
          </ul>
        )}
      </>
    ),
  })
}

function WebhookList({
  entries,
  isDetail = false,
}: {
  entries: readonly Entry[]
  isDetail?: boolean
}): Child {
  const messages = useAdminMessages().webhooks
  return (
    <ul class="sessions webhooks">
      {entries.map(({ id, url, events, includePrivate, repeats, pending, recent: [last] }) => (
        <li>
          <p>
            <strong dir="ltr" id={`url-${id}`}>
              {url}
            </strong>
            <small>
              {events.join() === defaultEventTypes.join() ? (
                messages.allEvents
              ) : (
                <code>{events.join(', ')}</code>
              )}
            </small>
            {includePrivate ? <small>{messages.includesPrivate}</small> : null}
            {repeats ? null : <small>{messages.skipsRepeats}</small>}
            {last && (
              <small>{last.error === null ? messages.lastDelivered : messages.lastFailed}</small>
            )}
            {last?.status === 410 ? <small>{messages.gone}</small> : null}
            {pending > 0 ? (
              <small>{fill(messages.pending, { number: String(pending) })}</small>
            ) : null}
          </p>
          {isDetail ? null : (
            <a href={`${path}?id=${id}`} aria-describedby={`url-${id}`}>
              {messages.recent}
            </a>
          )}
          {(['test', 'delete'] as const).map((action) => (
            <ButtonForm
              action={path}
              fields={{ id }}
              name="do"
              value={action}
              label={messages[action]}
              aria-describedby={`url-${id}`}
            />
          ))}
        </li>
      ))}
    </ul>
  )
}

function Delivery({ id, type, atMs, attempt, durationMs, status, error }: DeliveryAttempt): Child {
  const messages = useAdminMessages().webhooks
  const { comma } = useLocale()
  return (
    <li>
      <p>
        <code>{type}</code> <strong>{error === null ? messages.delivered : messages.failed}</strong>{' '}
        (<InEnglish>{error ?? status}</InEnglish>)
        <small>
          <SavedAt at={new Date(atMs).toISOString()} />
          {comma}
          {fill(messages.attempt, { number: String(attempt), duration: String(durationMs) })}
        </small>
        <small>
          <code>{id}</code>
        </small>
      </p>
    </li>
  )
}

function NewWebhook({ errors, submitted, formId }: FormState & { formId: string }): Child {
  const messages = useAdminMessages().webhooks
  const fieldProps = createFieldProps({ url: submitted?.get('url') ?? '' }, errors)
  const eventsError = errors?.get('events')
  return (
    <Form action={path} class="narrow">
      <h2>{messages.create}</h2>
      {/* Submitting the form twice creates only one webhook. */}
      <Hidden formId={formId} />
      <Field {...fieldProps('url')} type="url" label={messages.url} isRequired />
      <Checkbox
        name="rebuild"
        value="on"
        isOn={submitted?.has('rebuild') === true}
        label={messages.rebuild}
        hint={messages.rebuildHint}
      />
      <fieldset aria-describedby={eventsError && 'events-error'}>
        <legend>{messages.events}</legend>
        <p class="hint">{messages.eventsHint}</p>
        {eventsError && (
          <p class="error" id="events-error">
            {eventsError}
          </p>
        )}
        {defaultEventTypes.map((type) => (
          <p>
            <label>
              <input
                type="checkbox"
                name="events[]"
                value={type}
                checked={submitted?.getAll('events[]').includes(type) ?? true}
              />{' '}
              <code>{type}</code>
            </label>
          </p>
        ))}
      </fieldset>
      <Checkbox
        name="includePrivate"
        value="on"
        isOn={submitted?.has('includePrivate') === true}
        label={messages.includePrivate}
        hint={messages.includePrivateHint}
      />
      <Checkbox
        name="skipRepeats"
        value="on"
        isOn={submitted?.has('skipRepeats') ?? true}
        label={messages.skipRepeats}
        hint={messages.skipRepeatsHint}
      />
      <Submit label={messages.createButton} does="create" />
    </Form>
  )
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, form, field, locale, signedIn } = context
  const id = field('id')
  if (field('do') === 'test') return showDeliveries(context, id, await sendTestEvent(web, id))
  if (field('do') === 'delete') {
    await web.blog.webhooks.delete(id)
    return c.redirect(`${path}?done=delete`, 303)
  }
  const input = {
    url: field('url'),
    events: form.has('rebuild') ? [siteChangedType] : form.getAll('events[]'),
    includePrivate: form.has('includePrivate'),
    repeats: !form.has('skipRepeats'),
  }
  try {
    const created = await createWebhook(web, input, [signedIn.sessionId, field('formId')])
    return await showList(context, { created })
  } catch (error) {
    const isReused = error instanceof OperationError && error.code === 'BLOG_KEY_REUSED'
    const problem = isReused
      ? { formError: locale.admin.webhooks.alreadySubmitted }
      : { errors: toFieldErrors(error, locale) }
    return showList(context, { ...problem, submitted: form })
  }
}
