import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'

import { openSubscriberFile } from '../../../../src/import-export/import/csv/subscriber-csv.ts'
import { SourceError } from '../../../../src/import-export/import/source/import-source.ts'

const clock = { afterTurn: (task: () => void) => void setImmediate(task) }

async function parse(text: string | Uint8Array, name = 'list.csv') {
  const rows = []
  const file = await openSubscriberFile(name, Buffer.from(text), clock)
  for await (const row of file.rows()) rows.push(row)
  return rows
}

async function read(text: string | Uint8Array, name?: string) {
  const rows = await parse(text, name)
  return rows.map(({ subscriber }) =>
    subscriber ? `${subscriber.email} ${subscriber.state}` : '?',
  )
}

const ghost = `id,email,name,note,subscribed_to_emails,complimentary_plan,stripe_customer_id,created_at,deleted_at,labels
1,a@x.org,Zoë,"two
lines",true,,,2021-04-14T10:00:00.000Z,,"one,two"
2,b@x.org,,,false,,,2021-04-15T10:00:00.000Z,,
`
const both = ['a@x.org each', 'b@x.org left']

test.each<[string, string | Uint8Array, readonly string[]]>([
  ['Ghost', ghost, both],
  ['Ghost, saved as UTF-16', Buffer.from(`\uFEFF${ghost}`, 'utf16le'), both],
  ['Ghost, saved in a code page', Buffer.from(ghost, 'latin1'), both],
  [
    'Substack',
    `email,active_subscription,expiry,plan,email_disabled,created_at
a@x.org,false,,other,false,2021-04-14T10:00:00.000Z
b@x.org,true,,yearly,true,2021-04-14T10:00:00.000Z
7@deletion-request.substack.com,false,,other,false,`,
    both,
  ],
  ['Mailchimp', 'Email Address,OPTIN_TIME\na@x.org,2021-04-14 10:00:00', ['a@x.org each']],
  ["Mailchimp's unsubscribed list", 'Email Address,UNSUB_TIME\nb@x.org,', ['b@x.org left']],
  ["Mailchimp's bounced list", 'Email Address,CLEAN_TIME\nc@x.org,2021-04-14', ['c@x.org dropped']],
  [
    'a German spreadsheet with a title',
    'Leser, 2024\r\n\r\nE-Mail;subscribed_to_emails\r\n a@x.org ;WAHR\r\n;\r\nb@x.org;FALSCH\r\n',
    both,
  ],
  [
    'other spellings',
    'Email,emailDisabled,Opted out on\na@x.org,false,\nb@x.org,true,\nc@x.org,false,May',
    [...both, '?'],
  ],
  ['a plain list', "Ana <a@x.org>\n'=1+1@x.org\n", ['a@x.org each', '=1+1@x.org each']],
  [
    'rows that are unclear',
    'email,status\na@x.org,paused\n"a,b@x.org",active\nb@x.org\nc@x.org,,left',
    ['?', '?', '?', '?'],
  ],
  [
    'status values under an unknown name',
    'email,Phase\na@x.org,Active\nb@x.org,OPTED_OUT\nc@x.org,resting\nd@x.org,',
    [...both, '?', '?'],
  ],
  [
    'an unknown value among known ones',
    'email,kind\na@x.org,regular\nb@x.org,complained\nc@x.org,paused',
    [...both, '?'],
  ],
  [
    'two status columns',
    'email,A,B\na@x.org,subscribed,active\nb@x.org,subscribed,unconfirmed',
    both,
  ],
  [
    'a consent column',
    'email,Wants newsletter?\na@x.org,yes\nb@x.org,no\nc@x.org,',
    [...both, '?'],
  ],
  ['a negated consent column', 'email,No emails\na@x.org,0\nb@x.org,1', both],
  [
    'a missing confirmation date',
    'email,confirmed_at\na@x.org,2020-01-01\nb@x.org,',
    ['a@x.org each', '?'],
  ],
  [
    'a remark in free text',
    'email,Notes\na@x.org,neighbour\nb@x.org,asked to unsubscribe',
    ['a@x.org each', '?'],
  ],
  [
    'columns that only resemble a status',
    'email,Last name,State,Clicks,Unsubscribe URL\na@x.org,Junk,Ohio,0,https://x.org/1234',
    ['a@x.org each'],
  ],
  ['an email column in another language', 'Imię;Adres\nAna;a@x.org', ['a@x.org each']],
  ['no header', 'Ana,a@x.org,subscribed\nBen,b@x.org,unsubscribed', both],
  [
    'tabs with empty and quoted cells',
    'a\tb\temail\tstatus\n\t"1\t2"\ta@x.org\tactive\n\t\tb@x.org\tleft',
    both,
  ],
  [
    'a quoted cell that ends in a comma',
    'note,email,status\n"one, ",a@x.org,active\n"""x"", ""y""", "b@x.org",left',
    both,
  ],
  [
    'a title that names the status',
    'Unsubscribed in May\nemail,name\nb@x.org,Ben',
    ['b@x.org left'],
  ],
])('reads %s', async (_name, file, expected) => {
  expect(await read(file)).toEqual(expected)
})

test.each([
  ['nonsubscribed_members_export_1.csv', 'left'],
  ['2024 Unsubscribes (1).csv', 'left'],
  ['suppressionList.txt', 'left'],
  ['hard-bounces.csv', 'dropped'],
  ['subscribers-cleaned-up.csv', 'each'],
])('the file name %s means %s', async (name, state) => {
  expect(await read('Email Address\nb@x.org', name)).toEqual([`b@x.org ${state}`])
})

test('finds a status column whose first value is far down the file', async () => {
  const rows = await read(`email,x\n${'a@x.org,\n'.repeat(2_000)}b@x.org,unsubscribed`)
  expect(rows.slice(-2)).toEqual(both)
})

test.each([
  ['an unnamed yes/no column', 'a@x.org,true\nb@x.org,false', '“#2”'],
  ['a yes/no column of unknown meaning', 'email,Post\na@x.org,ja\nb@x.org,nein', '“Post”'],
  ['two unnamed email columns', 'From,To\na@x.org,b@x.org', 'No single column'],
  ['an unclosed quote', 'email,name\na@x.org,"Ana\nb@x.org,Ben', 'Row 2'],
  ['an oversized row', `email\na@x.org\n${','.repeat(300_000)}`, 'Row 3'],
])('rejects a file with %s', async (_name, file, reason) => {
  await expect(read(file)).rejects.toThrow(reason)
})

test.each([
  [
    ['2021-04-14 10:00:00', '01/02/2021', 'soon'],
    ['2021-04-14T10:00Z', undefined, undefined],
  ],
  [
    ['2021/4/5', '5 April 2021'],
    ['2021-04-05', '2021-04-05'],
  ],
  [
    ['01/02/2021', '13/02/2021'],
    ['2021-02-01', '2021-02-13'],
  ],
  [['2021-04-14 10:00:00.25 +0200 CEST'], ['2021-04-14T08:00:00.250Z']],
])('reads or reports the dates %j', async (cells, expected) => {
  const rows = await parse(`email,created_at\n${cells.map((cell) => `a@x.org,${cell}`).join('\n')}`)
  expect(rows.map((row) => [row.subscriber?.createdMs, row.hasUnreadableDate])).toEqual(
    expected.map((date) => [date && Date.parse(date), date === undefined]),
  )
})

test('yields to the event loop while it parses', async () => {
  const afterTurn = vi.fn(clock.afterTurn)
  await openSubscriberFile('', Buffer.from('a@x.org\n'.repeat(20_000)), { afterTurn })
  expect(afterTurn.mock.calls.length).toBeGreaterThan(20)
})

test('malformed input is rejected with a reason or yields only valid rows', async () => {
  const part = fc.constantFrom('email', 'a@x.org', 'no', ...',;\t"\n\r <>\0é'.split(''))
  const property = fc.property(fc.array(part, { maxLength: 30, size: 'max' }), (parts) =>
    read(`email\n${parts.join('')}`).then(
      (rows) => rows.every((row) => /^(?:\?|[^\s",]+@[^\s",]+ \w+)$/.test(row)),
      (error: unknown) => error instanceof SourceError,
    ),
  )
  await fc.assert(property, { seed: 1, numRuns: 100 })
})
