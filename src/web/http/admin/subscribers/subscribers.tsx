/** `/admin/subscribers`: turns the newsletter on and off, and lists, imports and exports subscribers. */

import type { Child } from 'hono/jsx'

import { isEmailHash } from '../../../../../buckets/subscribers/reader.ts'
import { isFrequency } from '../../../../../buckets/subscribers/subscriber.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import type { Subscriber, SubscriberState } from '../../../../store/blog/blog.ts'
import { subscriberStates } from '../../../../store/blog/subscriber-operations.ts'
import { useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { Button, Labelled, Hidden, formatValidationError } from '../common/field.tsx'
import {
  InEnglish,
  Notice,
  Pagination,
  Tabs,
  linkTo,
  UnreadableRecords,
} from '../common/components.tsx'
import { emailSetupPath } from './email-setup.tsx'
import {
  subscriberColumns,
  subscriberLine,
} from '../../../../import-export/import/csv/subscriber-csv.ts'
import { Form } from '../../pages/form.tsx'
import { readDisplayedVersion } from '../common/displayed-version.ts'
import { Deliveries, describePause, readDeliveries, restoreOrResend } from './delivery.tsx'
import { findSubscribers, type SubscriberList } from './find-subscribers.ts'
import { withQuery } from '../common/paths.ts'
import { ImportSummary } from './import-summary.tsx'
import { importSubscribers, type SubscriberImport } from './import-subscribers.ts'
import { explainDataLoss } from '../common/cluster-notice.ts'
import { findIncompleteNodes } from '../../../../store/blog/actions/data-loss.ts'

export const path = '/admin/subscribers'
export const filePath = '/admin/subscribers/csv'

const pageLength = 50

async function listSubscribers(
  { web }: AdminContext,
  state: SubscriberState,
  skip: number,
): Promise<SubscriberList> {
  const people: Subscriber[] = []
  const unread: string[] = []
  for await (const each of web.blog.subscribers.list(state, { skip, limit: pageLength }, unread))
    people.push(each)
  return { people, unread, next: null }
}

export async function show(
  context: AdminContext,
  {
    imported,
    notice,
    formError,
    status = 200,
  }: { imported?: SubscriberImport; notice?: string; formError?: string; status?: number } = {},
): Promise<Response> {
  const { web, c, locale } = context
  const { blog } = web
  const { subscribers: messages, lists, menu, moderation } = locale.admin
  const state = subscriberStates.find((each) => each === c.req.query('state')) ?? 'each'
  const skip = Number(/^\d{1,9}$/.exec(c.req.query('skip') ?? '')?.[0] ?? 0)
  const find = c.req.query('find')?.trim() ?? ''
  const cursor = c.req.query('cursor')
  const [newsletter, counts, { people, unread, next }] = await Promise.all([
    blog.newsletter.read(),
    Promise.all(subscriberStates.map((each) => blog.subscribers.count(each))),
    find === '' ? listSubscribers(context, state, skip) : findSubscribers(web, find, cursor),
  ])
  const [everyPost = 0, weekly = 0] = counts
  context.subscriberCount.set(everyPost + weekly)
  const done = new Map(Object.entries(messages.done)).get(c.req.query('done') ?? '')
  // Unavailable posts must not hide the subscribers, or the result of an action.
  const deliveries = (await readDeliveries(context, newsletter).catch(ignoreStoreError)) ?? []
  const listUrl = `${path}?state=${state}`
  const hasOlder = find === '' && skip + pageLength < (counts[subscriberStates.indexOf(state)] ?? 0)
  const notFound = cursor === undefined ? moderation.notFound : moderation.noMoreResults
  return adminPage(context, {
    title: menu.subscribers.label,
    status: imported?.kind === 'rejected' || formError !== undefined ? 422 : status,
    children: (
      <>
        {imported === undefined ? null : <ImportSummary result={imported} />}
        <Notice>{notice ?? done}</Notice>
        <Notice isBad>{formError}</Notice>
        <Notice isBad>{explainDataLoss(context)}</Notice>
        <Notice isNeutral>{describePause(newsletter, locale)}</Notice>
        {web.config.sendsMail === true ? (
          <Switch isOn={newsletter.isOn} displayedVersion={newsletter.version} />
        ) : (
          <Notice isNeutral>
            {messages.emailNotConfigured} <a href={emailSetupPath}>{messages.emailSetup}</a>
          </Notice>
        )}
        <Deliveries posts={deliveries} action={path} />
        <form class="find" method="get" action={path} role="search">
          <label for="find">{locale.messages.newsletter.email}</label>
          <input id="find" name="find" type="search" value={find} autocomplete="off" />
          <button type="submit">{lists.search}</button>
        </form>
        <Tabs
          label={menu.subscribers.label}
          tabs={subscriberStates.map((each, at) => ({
            path: `${path}?state=${each}`,
            label: messages.states[each],
            isCurrent: each === state && find === '',
            count: locale.number(counts[at] ?? 0),
          }))}
        />
        {state === 'dropped' && people.length > 0 ? <RestoreAll /> : null}
        <UnreadableRecords ids={unread} />
        {people.length + unread.length === 0 && next === null ? (
          <p class="empty">{find === '' ? messages.none : fill(notFound, { words: find })}</p>
        ) : null}
        {people.length === 0 ? null : <List people={people} />}
        {next === null ? null : (
          <p>
            {fillWith(messages.searchContinues, {
              more: linkTo(withQuery(path, { find, cursor: next })),
            })}
          </p>
        )}
        <Pagination
          first={skip > 0 ? [listUrl, lists.newest] : null}
          next={hasOlder ? [`${listUrl}&skip=${skip + pageLength}`, lists.older] : null}
        />
        <ImportForm />
      </>
    ),
  })
}

function Switch({
  isOn,
  displayedVersion,
}: {
  isOn: boolean
  displayedVersion: string | undefined
}): Child {
  const messages = useAdminMessages().subscribers

  return (
    <Form action={path} class="panel setting">
      <Hidden seen={displayedVersion} />
      <p>{isOn ? fillWith(messages.isOn, { page: linkTo('/subscribe') }) : messages.isOff}</p>
      <p>
        <Button
          name="do"
          value={isOn ? 'off' : 'on'}
          class={isOn ? undefined : 'strong'}
          label={isOn ? messages.turnOff : messages.turnOn}
        />
      </p>
    </Form>
  )
}

function RestoreAll(): Child {
  const messages = useAdminMessages().subscribers
  return (
    <Form action={path}>
      <p>{messages.restoreHint}</p>
      <p>
        <Button name="restore" value="all" label={messages.restoreAll} />
      </p>
    </Form>
  )
}

function LastFailure({ state, delivery, missed = [] }: Subscriber): Child {
  const { admin, dates } = useLocale()
  if (delivery.reply === '') return null
  const retries = [delivery.againMs, ...missed.map(({ retryMs }) => retryMs)].filter(
    (ms) => ms !== null,
  )
  return (
    <small>
      {retries.length === 0 || !isFrequency(state)
        ? admin.subscribers.notDelivered
        : fill(admin.subscribers.nextAttempt, {
            time: dates.exactDate(new Date(Math.min(...retries)).toISOString()),
          })}{' '}
      <InEnglish>{delivery.reply}</InEnglish>
    </small>
  )
}

function List({ people }: { people: readonly Subscriber[] }): Child {
  return (
    <ul class="sessions">
      {people.map((subscriber) => (
        <Row {...subscriber} />
      ))}
    </ul>
  )
}

function Row(subscriber: Subscriber): Child {
  const { admin, messages: publicMessages, dates, comma } = useLocale()
  const {
    reader,
    email,
    state,
    createdMs,
    version,
    delivery,
    question,
    isRestorable = false,
  } = subscriber
  return (
    <li>
      <p>
        <bdi id={`of-${reader}`}>{email}</bdi>
        <small>
          {admin.subscribers.states[state]}
          {comma}
          {dates.exactDate(new Date(createdMs).toISOString())}
        </small>
        <LastFailure {...subscriber} />
      </p>
      {isFrequency(state) || isRestorable ? (
        <Form action={path}>
          {isRestorable ? (
            <Hidden seen={version} frequency={delivery.frequency ?? question?.frequency} />
          ) : null}
          <Button
            name={isRestorable ? 'restore' : 'leave'}
            value={reader}
            label={isRestorable ? admin.subscribers.restore : publicMessages.newsletter.unsubscribe}
            aria-describedby={`of-${reader}`}
          />
        </Form>
      ) : null}
    </li>
  )
}

function ImportForm(): Child {
  const { subscribers: messages, importing, menu } = useAdminMessages()

  return (
    <Form action={filePath} enctype="multipart/form-data" class="narrow">
      <h2>{menu.import.label}</h2>
      <p>
        {fillWith(messages.download, { those: linkTo(filePath), all: linkTo(`${filePath}?all`) })}
      </p>
      <Labelled name="file" label={importing.file} hint={messages.fileHint}>
        <input
          id="file"
          name="file"
          type="file"
          accept=".csv,.tsv,.txt"
          required
          multiple
          aria-describedby="file-hint"
        />
      </Labelled>
      <p class="acts">
        <Button class="strong" label={importing.import} />{' '}
        <Button formaction={`${filePath}?dry-run`} label={importing.dryRun} />
      </p>
    </Form>
  )
}

export async function submit(request: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = request
  const notice = await restoreOrResend(request)
  if (notice !== undefined) return show(request, { notice })
  const reader = form.get('leave') ?? ''
  const turn = form.get('do')
  if (isEmailHash(reader)) {
    await web.blog.subscribers.choose(reader, 'left', signedIn.name)
    return c.redirect(`${path}?state=left&done=left`, 303)
  }
  if (turn !== 'on' && turn !== 'off') return c.redirect(path, 303)
  try {
    await web.blog.newsletter.setEnabled(turn === 'on', signedIn.name, {
      seen: readDisplayedVersion(form),
    })
  } catch (error) {
    return show(request, { formError: formatValidationError(error, request.locale) })
  }
  return c.redirect(`${path}?done=${turn}`, 303)
}

export async function uploadFiles(context: AdminContext): Promise<Response> {
  return show(context, { imported: await importSubscribers(context) })
}

/**
 * `?all` includes inactive subscribers. Ghost and Ringpost honour their status, but other services would email them.
 */
export async function exportSubscribers(context: AdminContext): Promise<Response> {
  const { web, c } = context
  if ((await findIncompleteNodes(web.blog)) !== undefined) return show(context, { status: 503 })
  const others = c.req.query('all') === undefined ? [] : (['left', 'dropped'] as const)

  const unread: string[] = []
  const lines = [subscriberColumns]
  for (const state of ['each', 'weekly', ...others] as const) {
    for await (const each of web.blog.subscribers.list(state, undefined, unread))
      lines.push(subscriberLine(each))
  }
  const day = new Date(web.clock.nowMs()).toISOString().slice(0, 10)
  const suffix = unread.length === 0 ? '' : `-incomplete-${unread.length}-unreadable`
  return c.body(lines.join(''), 200, {
    'content-type': 'text/csv; charset=utf-8',
    'content-disposition': `attachment; filename="subscribers-${day}${suffix}.csv"`,
  })
}
