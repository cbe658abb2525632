/** `/admin/subscribers`: turns new posts by mail on and off, shows who gets them, and takes and gives them as a file. */

import type { Child } from 'hono/jsx'

import { isReader, readerOf } from '../../../../buckets/sites/reader.ts'
import { logEntry } from '../../../import/run/import-run.ts'
import { isFrequency } from '../../../../buckets/sites/subscriber.ts'
import type { Subscriber, SubscriberState, SubscriberRow } from '../../../store/blog/blog.ts'
import { counted, useAdminWords, useSpeech } from '../../words/speech.ts'
import { fill, fillWith } from '../../words/words.ts'
import { adminPage, type AdminForm, type AdminVisit } from '../common/admin-page.tsx'
import { Button, Labelled } from '../common/field.tsx'
import { InEnglish, Notice, Pages, Tabs, linkTo } from '../common/parts.tsx'
import {
  readSubscribers,
  subscriberColumns,
  subscriberLine,
} from '../../../import/csv/subscriber-csv.ts'
import { eachBounded, retryWhileBusy, waitAtMost } from '../../../kernel/async.ts'
import { limits } from '../../../kernel/limits.ts'
import { boundaryOf, partsOf } from '../../files/multipart.ts'
import { readBody } from '../../request/read-body.ts'

export const path = '/admin/subscribers'
export const filePath = '/admin/subscribers/csv'

const states = ['each', 'weekly', 'unconfirmed', 'left', 'dropped'] as const
const pageLength = 50
/** Rows that could not be read are shown up to this number. */
const unreadMax = 20
/** The newest posts of which the page says whether they were mailed. */
const postsMax = 5

/** The subscribers of one state, or the one with the address that was typed. */
async function listed({ web, c }: AdminVisit, state: SubscriberState, skip: number) {
  const { subscribers } = web.blog
  const find = c.req.query('find') ?? ''
  if (find !== '')
    return [await subscribers.read(readerOf(find))].filter((one) => one !== undefined)
  const all: Subscriber[] = []
  for await (const each of subscribers.list(state, { skip, limit: pageLength })) all.push(each)
  return all
}

export async function show(visit: AdminVisit, imported?: SubscriberImport): Promise<Response> {
  const { web, c, speech } = visit
  const { blog } = web
  const { subscribers: words, lists, menu } = speech.admin
  const state = states.find((each) => each === c.req.query('state')) ?? 'each'
  const skip = Number(/^\d{1,9}$/.exec(c.req.query('skip') ?? '')?.[0] ?? 0)
  const find = c.req.query('find') ?? ''
  const [{ isOn, posts }, counts, people, { entries }] = await Promise.all([
    blog.newsletter.read(),
    Promise.all(states.map((each) => blog.subscribers.count(each))),
    listed(visit, state, skip),
    blog.listings.page({ kind: 'all' }, { limit: postsMax }),
  ])
  const announced = entries.flatMap(({ id, title }) =>
    posts.filter((post) => post.id === id).map(({ isMailed }) => ({ title, isMailed })),
  )
  const here = `${path}?state=${state}`
  const hasOlder = find === '' && skip + pageLength < (counts[states.indexOf(state)] ?? 0)
  return adminPage(visit, {
    title: menu.subscribers.label,
    status: imported?.refused.length ? 422 : 200,
    children: (
      <>
        {imported === undefined ? null : <Imported {...imported} />}
        {web.config.sendsMail === true ? (
          <Switch isOn={isOn} />
        ) : (
          <Notice isNeutral>{words.noMail}</Notice>
        )}
        {!isOn || announced.length === 0 ? null : (
          <ul class="sessions">
            {announced.map(({ title, isMailed }) => (
              <li>
                <p>
                  <bdi>{title}</bdi>
                  <small>{isMailed ? words.mailed : words.notMailed}</small>
                </p>
              </li>
            ))}
          </ul>
        )}
        <form class="find" method="get" action={path} role="search">
          <label for="find">{speech.words.newsletter.address}</label>
          <input id="find" name="find" type="search" value={find} autocomplete="off" />
          <button type="submit">{lists.find}</button>
        </form>
        <Tabs
          label={menu.subscribers.label}
          tabs={states.map((each, at) => ({
            path: `${path}?state=${each}`,
            words: words.states[each],
            isHere: each === state && find === '',
            count: speech.number(counts[at] ?? 0),
          }))}
        />
        {people.length === 0 ? <p class="empty">{words.none}</p> : <List people={people} />}
        <Pages
          first={skip > 0 ? [here, lists.newest] : null}
          next={hasOlder ? [`${here}&skip=${skip + pageLength}`, lists.older] : null}
        />
        <Files />
      </>
    ),
  })
}

function Switch({ isOn }: { isOn: boolean }): Child {
  const words = useAdminWords().subscribers

  return (
    <form method="post" action={path}>
      <p>{isOn ? fillWith(words.isOn, { page: linkTo('/subscribe') }) : words.isOff}</p>
      <p>
        <Button
          name="do"
          value={isOn ? 'off' : 'on'}
          class={isOn ? undefined : 'strong'}
          label={isOn ? words.turnOff : words.turnOn}
        />
      </p>
    </form>
  )
}

function List({ people }: { people: readonly Subscriber[] }): Child {
  const { admin, words, dates, comma } = useSpeech()
  return (
    <ul class="sessions">
      {people.map(({ reader, email, state, createdMs, delivery: { againMs, reply } }) => (
        <li>
          <p>
            <bdi id={`of-${reader}`}>{email}</bdi>
            <small>
              {admin.subscribers.states[state]}
              {comma}
              {dates.shortDateOfYear(new Date(createdMs).toISOString())}
            </small>
            {reply === '' ? null : (
              <small>
                {againMs === null || !isFrequency(state)
                  ? admin.subscribers.refused
                  : fill(admin.subscribers.again, {
                      time: dates.exactDate(new Date(againMs).toISOString()),
                    })}{' '}
                <InEnglish>{reply}</InEnglish>
              </small>
            )}
          </p>
          {isFrequency(state) ? (
            <form method="post" action={path}>
              <Button
                name="leave"
                value={reader}
                label={words.newsletter.leave}
                aria-describedby={`of-${reader}`}
              />
            </form>
          ) : null}
        </li>
      ))}
    </ul>
  )
}

function Files(): Child {
  const { subscribers: words, importing, menu } = useAdminWords()

  return (
    <form method="post" action={filePath} enctype="multipart/form-data" class="narrow">
      <h2>{menu.import.label}</h2>
      <p>{fillWith(words.download, { those: linkTo(filePath), all: linkTo(`${filePath}?all`) })}</p>
      <Labelled name="file" label={importing.file} hint={words.fileHint}>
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
    </form>
  )
}

function Imported({ refused, unread, rows, changed, tried }: SubscriberImport): Child {
  const speech = useSpeech()
  const words = speech.admin.subscribers
  if (refused.length > 0)
    return <Notice isBad>{fill(words.noTable, { file: speech.list(refused) })}</Notice>
  return (
    <>
      <Notice>
        {tried === undefined ? '' : `${fill(speech.admin.importing.wouldBring, { file: tried })} `}
        {changed === undefined
          ? words.goesOn
          : fill(words.imported, { rows: speech.number(rows), changed: speech.number(changed) })}
      </Notice>
      {unread.length === 0 ? null : (
        <div class="notice bad" role="alert">
          <p>{counted(speech, words.unread, unread.length)}</p>
          {unread.slice(0, unreadMax).map((row) => (
            <p>
              <code>{row.slice(0, 200)}</code>
            </p>
          ))}
        </div>
      )}
    </>
  )
}

export async function act({ web, c, form, signedIn }: AdminForm): Promise<Response> {
  const [reader, turn] = [form.get('leave') ?? '', form.get('do')]
  if (isReader(reader)) {
    await web.blog.subscribers.choose(reader, 'left', signedIn.name)
    return c.redirect(`${path}?state=left`, 303)
  }
  if (turn === 'on' || turn === 'off') await web.blog.newsletter.turn(turn === 'on', signedIn.name)
  return c.redirect(path, 303)
}

export async function takeFiles(visit: AdminVisit): Promise<Response> {
  return show(visit, await importSubscribers(visit))
}

/** Some 100,000 rows of Mailchimp. */
const filesBytesMax = 24 * 1_048_576
/** Proxies wait a minute for an answer; the rest is stored after it. */
const answerMsMax = 20_000

interface SubscriberImport {
  /** Names of files without a column of addresses: then nothing is stored. */
  readonly refused: readonly string[]
  readonly unread: readonly string[]
  readonly rows: number
  /** Rows that changed something; undefined: it goes on. */
  readonly changed: number | undefined
  /** Names of the files, where nothing was written. */
  readonly tried?: string
}

async function importSubscribers({ web, c }: AdminVisit): Promise<SubscriberImport> {
  const { blog, clock, log } = web
  const boundary = boundaryOf(c.req.raw.headers.get('content-type')) ?? ''
  const tables = partsOf(await readBody(c.req.raw, filesBytesMax), boundary).flatMap(
    ({ fileName: name, bytes }) =>
      name === undefined ? [] : [{ name, table: readSubscribers(name, bytes) }],
  )
  const refused = tables.filter(({ table }) => table === undefined).map(({ name }) => name)
  if (refused.length > 0) return { refused, unread: [], rows: 0, changed: 0 }
  const rows = tables.flatMap(({ table }) => table?.rows ?? [])
  const unread = tables.flatMap(({ table }) => table?.unread ?? [])
  // Those who have left come first: an import that ends early must not leave them subscribed.
  const rank = ({ state }: SubscriberRow): number => Number(state === 'each' || state === 'weekly')
  const files = tables.map(({ name }) => name).join(', ')
  const isDryRun = c.req.query('dry-run') !== undefined
  const entry = logEntry(blog, clock, files)
  const storing = eachBounded(
    rows.toSorted((a, b) => rank(a) - rank(b)),
    limits.storeConcurrency,
    (row) =>
      retryWhileBusy(clock, () => blog.subscribers.bring(row, { note: entry.note, isDryRun })),
  ).finally(() => entry.end())
  const failures: unknown[] = []
  const waited = await waitAtMost(clock, answerMsMax, storing, (error) => {
    failures.push(error)
    log.write('error', 'an import of subscribers ended early: import the files again', { error })
  })
  if (failures.length > 0) throw failures[0]
  const changed = waited.kind === 'done' ? waited.value.filter(Boolean).length : undefined
  return { refused, unread, rows: rows.length, changed, ...(isDryRun && { tried: files }) }
}

/** With `?all`, also those who get no mail: Ghost and Ringpost read that, others would write to them. */
export async function exportSubscribers({ web, c }: AdminVisit): Promise<Response> {
  const others = c.req.query('all') === undefined ? [] : (['left', 'dropped'] as const)

  const lines = [subscriberColumns]
  for (const state of ['each', 'weekly', ...others] as const) {
    for await (const each of web.blog.subscribers.list(state)) lines.push(subscriberLine(each))
  }
  const day = new Date(web.clock.nowMs()).toISOString().slice(0, 10)
  return c.body(lines.join(''), 200, {
    'content-type': 'text/csv; charset=utf-8',
    'content-disposition': `attachment; filename="subscribers-${day}.csv"`,
  })
}
