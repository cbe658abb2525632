/**
 * A blog that an earlier version wrote is whole in this one: its data folder, and its export.
 *
 * What they hold, and how they were made, stands in `test/golden/blog`.
 */

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'
import { bucketTypes } from '../../buckets/bucket-types.ts'
import { matchKinds } from '../../buckets/registry/lookup.ts'
import { hashEmail } from '../../buckets/subscribers/reader.ts'
import { scanStore } from '../../src/cli/commands/checks/scan-store.ts'
import { atomicFile } from '../../src/common/adapters/atomic-file.ts'
import { searchSnapshotPath } from '../../src/assembly/startup/snapshot-files.ts'
import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { systemMachine } from '../../src/assembly/startup/machine.ts'
import { systemTerminal } from '../../src/common/terminal/terminal.ts'
import { openCommandStore, type CommandStore } from '../../src/assembly/store/open-store.ts'
import { pageKeys } from '../../src/riak/index-pages.ts'
import type { Blog, PostView } from '../../src/store/blog/blog.ts'
import {
  accounts,
  closedAccount,
  comments,
  drawnTokens,
  generated,
  keptTags,
  pictureHash,
  picture,
  posts,
  records,
  settings,
  sides,
  tokens,
  unsaved,
} from './blog/words.ts'
import { searchOn } from '../support/open-search.ts'
import { freshFolder, until } from '../support/program.ts'
import { runTestRestore, newBlog, sumCounts } from '../support/round-trip.ts'
import { variants } from '../support/rounds.ts'

const golden = (name: string): string => fileURLToPath(new URL(`./blog/${name}`, import.meta.url))

/**
 * A copy of the packed data folder, opened as every command opens its store.
 *
 * @param startMs - the time at which its clock starts, for records that expire.
 */
async function openPackedStore(packed: string, startMs = Date.now()) {
  const { path, remove } = freshFolder('stored-blog')
  expect(spawnSync('tar', ['-xzf', golden(packed), '-C', path]).status).toBe(0)
  const environment = readEnvironment({ RINGPOST_DATA: join(path, 'data') })
  const system = systemMachine('error')
  const offsetMs = startMs - Date.now()
  const machine = { ...system, clock: { ...system.clock, nowMs: () => Date.now() + offsetMs } }
  const store = await openCommandStore({
    environment,
    machine,
    program: 'the test of stored blogs',
    terminal: systemTerminal(),
  })
  onTestFinished(async () => {
    await store.close()
    remove()
  })
  return { ...store, environment, machine }
}

async function postAt(blog: Blog, slug: string): Promise<PostView> {
  const found = await blog.posts.bySlug(slug)
  if (found.kind !== 'post') throw new Error(`/posts/${slug} is ${found.kind}`)
  return found.post
}

async function expectPosts(blog: Blog): Promise<void> {
  const [kettle] = posts
  const post = await postAt(blog, kettle.slug)
  const { edits, ...first } = kettle
  expect(post).toMatchObject({ ...first, ...edits[0], ...edits[1], tags: keptTags })
  expect(await blog.posts.byAlias(first.aliases[0])).toMatchObject({
    kind: 'moved',
    slug: 'kettle',
  })

  const history = await blog.posts.revisions(post.id, { limit: 10 })
  const texts = await Promise.all(
    (history?.revisions ?? []).map(async ({ id }) => blog.posts.revision(post.id, id)),
  )
  expect(texts.map((text) => [text?.title, text?.body])).toEqual([
    [edits[1].title, edits[0].body],
    [first.title, edits[0].body],
    [first.title, first.body],
  ])

  expect(await postAt(blog, 'imprint')).toMatchObject({ kind: 'page', body: 'Nobody.' })
  expect(await blog.posts.bySlug('later')).toMatchObject({ kind: 'hidden' })
  expect(await blog.posts.bySlug('sketch')).toMatchObject({ kind: 'hidden' })
  expect(await blog.posts.bySlug('away')).toMatchObject({ kind: 'gone' })
  const { entries } = await blog.listings.page({ kind: 'all' }, { limit: 10 })
  expect(entries.map(({ slug }) => slug)).toEqual(['apart', 'kettle'])
}

async function expectConflict(blog: Blog): Promise<void> {
  const { id } = await postAt(blog, 'apart')
  const [conflict, ...others] = (await blog.posts.conflicts(id)) ?? []
  expect(others).toEqual([])
  expect([conflict?.hidden.text, conflict?.shown.text].sort()).toEqual(Object.values(sides).sort())
}

async function expectTheRest(blog: Blog): Promise<void> {
  expect(await blog.settings()).toMatchObject(settings)

  const queues = await Promise.all(
    (['approved', 'pending', 'spam', 'deleted'] as const).map((status) =>
      blog.comments.queue({ status, limit: 10 }),
    ),
  )
  const found = queues.flatMap((queue) => queue.comments)
  const first = found.find(({ parent }) => parent === null)
  expect(first?.author).toBe(comments[0].author)
  expect(found).toHaveLength(comments.length)
  for (const [at, comment] of comments.entries()) {
    const parent = at === 0 ? null : first?.id
    expect(found).toContainEqual(expect.objectContaining({ ...comment, parent }))
  }

  const file = await blog.media.open(pictureHash)
  const pieces: Uint8Array[] = []
  for await (const piece of file!.bytes()) pieces.push(piece)
  expect(Buffer.concat(pieces).equals(picture.bytes)).toBe(true)
  expect(file).toMatchObject({ name: picture.name, contentType: picture.contentType })

  const { drafts } = await blog.drafts.listByAuthor('bob', { limit: 10 })
  expect(drafts.map(({ versions }) => versions[0]?.fields)).toMatchObject([unsaved])
}

type Folder = keyof typeof drawnTokens
const folders = Object.keys(drawnTokens) as Folder[]
const [newest] = folders

async function expectAccounts(blog: Blog, folder: Folder): Promise<void> {
  expect(await blog.authors.list()).toMatchObject(
    accounts.map(({ name, displayName, role }) =>
      name === closedAccount ? { name, role: 'none' } : { name, displayName, role },
    ),
  )
  // A folder's hashes all have one format, and checking each takes a third of a second.
  const signIns = folder === newest ? accounts : variants(1, accounts)
  for (const { name, password, displayName, role } of signIns) {
    const signedIn = await blog.authors.verify(name, password)
    if (name === closedAccount) expect(signedIn).toBeUndefined()
    else expect(signedIn).toMatchObject({ displayName, role })
  }
  const known = await Promise.all(
    drawnTokens[folder].map((token) => blog.tokens.authenticate(token)),
  )
  // Earlier releases did not record who created a token.
  const creator = /^0\.[3-7]\.0\./.test(folder) ? { createdBy: 'operator' } : {}
  expect(known).toEqual(tokens.map((token) => ({ ...token, ...creator })))
}

async function listKeys({ riak, blog }: CommandStore): Promise<{ type: string; key: string }[]> {
  const stored = []
  for (const { type } of bucketTypes) {
    for await (const keys of pageKeys(riak, { type, bucket: blog.site }))
      stored.push(...keys.map((key) => ({ type, key })))
  }
  return stored
}

async function expectReadableKeys(
  store: Awaited<ReturnType<typeof openPackedStore>>,
): Promise<void> {
  const stored = await listKeys(store)
  expect(stored).not.toEqual([])
  expect(stored.filter((at) => matchKinds(at).length !== 1)).toEqual([])
  const { riak, blog, machine } = store
  const scans = await scanStore({ ...machine, riak, site: blog.site, isFullScan: true })
  expect(scans.flatMap(({ unreadable }) => unreadable)).toEqual([])
}

type Generated = (typeof generated)[keyof typeof generated]

async function expectExportedRecords(blog: Blog, values: Generated): Promise<void> {
  const { workingCopies } = blog
  expect(await blog.posts.read(values.autosavedId)).toMatchObject({ status: 'draft' })
  const autosaved = await workingCopies.readChanged(values.autosavedId, 'UTC')
  expect(autosaved).toMatchObject({ values: records.autosavedDraft, writers: ['ann'] })

  const { id } = await postAt(blog, 'kettle')
  const copy = await workingCopies.readChanged(id, 'UTC')
  expect(copy?.values).toMatchObject(records.workingCopy)
  const snapshot = await workingCopies.readSnapshot(id, copy?.snapshots[0]?.id ?? '')
  expect(snapshot?.changes).toMatchObject(records.snapshot)

  const { subscribers } = await blog.subscribers.page({ limit: 10 })
  expect(subscribers.toSorted((a, b) => a.email.localeCompare(b.email))).toMatchObject(
    records.subscribers,
  )
  expect(await blog.otherSites.list()).toMatchObject([records.otherSite])
}

describe('a data folder that an earlier version wrote', () => {
  test.each(folders)(
    '%s is intact, has one kind and a readable value for each key, and has consistent listings',
    async (folder) => {
      const store = await openPackedStore(folder)
      const { blog } = store
      if (folder !== 'format-1.tar.gz') await expectReadableKeys(store)
      await expectAccounts(blog, folder)
      await expectPosts(blog)
      await expectConflict(blog)
      await expectTheRest(blog)
      await blog.settle()
      // Nobody has merged what two people saved apart; and once there was no list of all files, and none of an author's posts.
      const { id } = await postAt(blog, 'apart')
      const differences = await blog.jobs.verify()
      const others = differences.filter(({ object }) => !object.includes('/author'))
      const behind = new Set(others.map((difference) => difference.id))
      expect([id, pictureHash]).toEqual(expect.arrayContaining([...behind]))
      await blog.sweeper.sweepOnce(0)
      await blog.jobs.rebuild()
      expect(await blog.jobs.verify()).toEqual([])
    },
  )
})

describe('an export that an earlier version wrote', () => {
  test.each([
    'export.zip',
    'export-markdown.zip',
    'd67d9d79.zip',
    'adce8297.zip',
    '0.2.0.zip',
    '9b394100.zip',
    '0.3.0.zip',
    '0.4.0.zip',
    '0.5.0.zip',
    '0.6.0.zip',
    '0.7.0.zip',
    'closed-account.zip',
  ])('%s restores the entire blog, and a second restore writes nothing', async (name) => {
    const { blog } = await newBlog()
    onTestFinished(() => blog.stop())
    const { report, failed } = await runTestRestore(blog, golden(name))
    expect([report.damage, failed]).toEqual([[], []])
    await expectPosts(blog)
    await expectConflict(blog)
    await expectTheRest(blog)
    const [, values] =
      Object.entries(generated).find(([release]) => name === `${release}.zip`) ?? []
    if (values !== undefined) await expectExportedRecords(blog, values)
    expect(await blog.jobs.verify()).toEqual([])

    const again = await runTestRestore(blog, golden(name))
    const [created, updated, unchanged, lost] = sumCounts(again.report)
    expect([created, updated, lost]).toEqual([0, 0, 0])
    expect(unchanged).toBeGreaterThan(0)
  })

  test('closed-account.zip reserves the closed username', async () => {
    const { blog } = await newBlog()
    onTestFinished(() => blog.stop())
    await runTestRestore(blog, golden('closed-account.zip'))
    expect(await blog.authors.list()).toMatchObject([{ name: closedAccount, role: 'none' }])
  })
})

test.each(Object.entries(generated))(
  'the other records of %s are intact, a feed client continues from its cursor, and search loads or rebuilds its snapshot',
  async (release, values) => {
    const { blog, environment, machine } = await openPackedStore(
      `${release}.tar.gz`,
      values.atMs + 60_000,
    )
    await expectExportedRecords(blog, values)
    const { id } = await postAt(blog, 'kettle')
    expect((await blog.sessions.authenticate(values.session))?.account.name).toBe('ann')
    expect(await blog.newsletter.read()).toMatchObject({ isOn: true })
    expect((await blog.deliveries.readCounts([id])).get(id)).toMatchObject(records.deliveries)
    const reader = hashEmail(comments[0].email)
    expect(await blog.replyNotifications.readChoices(reader)).toMatchObject({ wants: false })
    expect(await blog.mentions.read(id)).toMatchObject(records.mentions)
    const views = await blog.views.report('UTC', 2)
    expect(views).toMatchObject({ posts: [[id, 1]], referrers: [[records.referrer, 1]] })

    expect(await blog.erasures.list()).toMatchObject([{ kind: 'post', by: 'ann' }])
    expect((await blog.posts.read(values.erasedId))?.title).not.toBe('Erased')
    expect(await blog.importLog.history()).toHaveLength(1)

    expect(await blog.webhooks.dispatch.targets()).toMatchObject([values.webhook])
    const { pending, recent } = await blog.webhooks.deliveries(values.webhook.id)
    expect(pending).toBeGreaterThan(0)
    // The server that wrote 0.4.0's folder attempted a second event before it stopped.
    const attempts = release === '0.4.0' ? 3 : 2
    expect(recent.map(({ status }) => status)).toEqual(Array.from({ length: attempts }, () => 503))
    expect(recent.filter(({ type }) => type === 'webhook.test')).toHaveLength(1)

    const apart = await postAt(blog, 'apart')
    const { changes } = await until('the feed has caught up', 30_000, async () => {
      const page = await blog.changeLog.read({ audience: 'public', since: values.cursor, limit: 9 })
      return !page.hasMore && page
    })
    expect(changes).toMatchObject([{ type: 'post', id: apart.id }])

    const file = atomicFile(searchSnapshotPath(environment))
    expect(await file.read()).toBeDefined()
    const search = searchOn(blog, { clock: machine.clock, file })
    onTestFinished(() => search.stop())
    search.start()
    await until('the index is complete', 30_000, () => search.state().isComplete)
    const { results } = await search.find('boils', { offset: 0, limit: 10 })
    expect(results.map(({ post }) => post.slug)).toEqual(['kettle'])
  },
)
