import { beforeEach, expect, test } from 'vitest'

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { undoImport } from '../../../../src/import-export/import/run/undo-import.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { addAccountUnchecked } from '../../../support/change-account.ts'
import { dumpStore } from '../../../support/dump-store.ts'
import { by, word } from '../../../support/erasable-blog.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { realClock } from '../../../support/real-clock.ts'
import { openFixture, type Fixture } from './fixture.ts'

let fixture: Fixture, blog: Blog, pass: Fixture['pass']
beforeEach(async () => {
  fixture = await openFixture()
  ;({ blog, pass } = fixture)
})

const email = 'bo@example.org'
const addAccount = (name: string) => blog.authors.add({ name, role: 'author' }, by)
const erasePerson = (id: string) => blog.erasures.erase({ kind: 'person', id }, by)
const subscribe = () => blog.subscribers.requestConfirmation(email, 'each')
const upload = (text: string) =>
  blog.media.put({ bytes: Buffer.from(text), name: 'a.txt', contentType: 'text/plain', by })
const autosave = (name: string) =>
  blog.drafts.save(fixture.other, name, { fields: { title: 'A' }, basedOn: [], replaces: [] })
const putRaw = (key: string) =>
  fixture.source.put(
    { type: 'sites', bucket: 'blog', key },
    { value: Buffer.from('{}'), contentType: 'application/json' },
  )

async function importSubscriber(address: string): Promise<void> {
  const end = await blog.importLog.begin('list.csv', Date.now())
  const row = { email: address, state: 'each', createdMs: Date.now() } as const
  await blog.subscribers.importOne(row, { note: blog.importLog.note })
  await end()
}

async function undoLastImport(): Promise<void> {
  const [last] = await blog.importLog.list()
  await undoImport(last!, { blog, clock: realClock(), isDryRun: false, onPost: () => undefined })
}

async function takeBackup() {
  const backup = memoryRiak({ ...realClock(), nowMs: () => Date.now() - 60_000 }, 9)
  await blog.settle()
  await pass({ target: backup })
  return backup
}

test.each<[string, () => Promise<unknown>]>([
  ['an account', () => addAccount('bo')],
  [
    'an account with the name of an erased one',
    () => addAccountUnchecked(fixture.source, { name: 'cy', role: 'author' }),
  ],
  ['a token', () => blog.tokens.create({ name: 'cy', scope: 'write' })],
  ['an unconfirmed subscriber', subscribe],
  [
    'a subscriber',
    () => subscribe().then(() => blog.subscribers.choose(hashEmail(email), 'each', by)),
  ],
  ['a file', () => upload('new')],
  ['a file that was uploaded again after its erasure', () => upload(`a picture of a ${word}`)],
  ['an autosave', () => autosave('bo')],
  ['a snapshot', () => putRaw(`together/${fixture.other}/snapshot-1`)],
  ['a webhook', () => blog.webhooks.create({ url: 'https://hook.example/' })],
  ['an object of a later version', () => putRaw('unknown')],
])('migration rejects a backup with unrelated deletions that lacks %s', async (_, add) => {
  await addAccount('cy')
  await erasePerson('cy')
  await blog.erasures.erase({ kind: 'post', id: fixture.id }, by)
  await importSubscriber('di@example.org')
  await undoLastImport()
  const source = await takeBackup()
  await add()
  await pass()
  const before = await dumpStore(fixture.target)
  await expect(pass({ source })).rejects.toMatchObject({ problem: 'different-blog' })
  expect(await dumpStore(fixture.target)).toEqual(before)
})

test.each<[string, () => Promise<() => Promise<unknown>>]>([
  [
    'an erased account with its session and autosave',
    async () => {
      await blog.sessions.start(await addAccount('bo'), { agent: '' })
      await autosave('bo')
      return () => erasePerson('bo')
    },
  ],
  [
    'the working copy and the delivery records of an erased post',
    async () => {
      const { id } = fixture
      for (const key of [`together/${id}/windows`, `mentions/${id}`, `deliveries/${id}`])
        await putRaw(key)
      return () => blog.erasures.erase({ kind: 'post', id }, by)
    },
  ],
  ['the subscribers of an undone import', () => importSubscriber(email).then(() => undoLastImport)],
  [
    'the outbox of a deleted webhook',
    async () => {
      const { id } = await blog.webhooks.create({ url: 'https://hook.example/' })
      return () => blog.webhooks.delete(id)
    },
  ],
  [
    'an evicted snapshot',
    async () => {
      const key = `together/${fixture.other}/snapshot-1`
      await putRaw(key)
      return async () => {
        await putRaw(`together/${fixture.other}/copy`)
        await fixture.source.delete({ type: 'sites', bucket: 'blog', key })
      }
    },
  ],
])('migration deletes %s', async (_, add) => {
  const remove = await add()
  await pass()
  await remove()
  await blog.settle()
  expect((await pass()).changes.deleted).toBeGreaterThan(0)
  expect(await dumpStore(fixture.target)).toEqual(await dumpStore(fixture.source))
})

test('migration continues from the original after a pass from a checkpoint with its own epoch', async () => {
  const source = await takeBackup()
  await (await blogOn(source)).localState.reset()
  await pass({ source })
  await pass()
  expect(await dumpStore(fixture.target)).toEqual(await dumpStore(fixture.source))
})
