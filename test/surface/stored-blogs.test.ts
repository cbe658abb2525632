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
import { readEnvironment } from '../../src/bootstrap/environment.ts'
import { systemMachine } from '../../src/bootstrap/machine.ts'
import { systemTerminal } from '../../src/terminal/terminal.ts'
import { openStore, type OpenStore } from '../../src/commands/store/open-store.ts'
import { pageKeys } from '../../src/riak/index-pages.ts'
import type { Blog, PostView } from '../../src/store/blog/blog.ts'
import {
  accounts,
  closedAccount,
  comments,
  drawnTokens,
  keptTags,
  pictureHash,
  picture,
  posts,
  settings,
  sides,
  tokens,
  unsaved,
} from '../golden/blog/words.ts'
import { freshFolder } from '../support/program.ts'
import { runTestRestore, newBlog, sumCounts } from '../support/round-trip.ts'

const golden = (name: string): string =>
  fileURLToPath(new URL(`../golden/blog/${name}`, import.meta.url))

/** A copy of the packed data folder, opened as every command opens its store. */
async function openPackedStore(packed: string): Promise<OpenStore> {
  const { path, remove } = freshFolder('stored-blog')
  expect(spawnSync('tar', ['-xzf', golden(packed), '-C', path]).status).toBe(0)
  const store = await openStore({
    environment: readEnvironment({ RINGPOST_DATA: join(path, 'data') }),
    machine: systemMachine('error'),
    program: 'the test of stored blogs',
    terminal: systemTerminal(),
  })
  onTestFinished(async () => {
    await store.close()
    remove()
  })
  return store
}

const openFolder = async (packed: string): Promise<Blog> => (await openPackedStore(packed)).blog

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

async function expectAccounts(blog: Blog, folder: Folder): Promise<void> {
  for (const { name, password, displayName, role } of accounts) {
    const signedIn = await blog.authors.verify(name, password)
    if (name === closedAccount) expect(signedIn).toBeUndefined()
    else expect(signedIn).toMatchObject({ displayName, role })
  }
  const known = await Promise.all(
    drawnTokens[folder].map((token) => blog.tokens.authenticate(token)),
  )
  expect(known).toEqual(tokens)
}

describe('a data folder that an earlier version wrote', () => {
  test.each(Object.keys(drawnTokens) as Folder[])(
    '%s is intact and has consistent listings',
    async (folder) => {
      const blog = await openFolder(folder)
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
  test.each(['export.zip', 'export-markdown.zip', 'd67d9d79.zip'])(
    '%s restores the entire blog, and a second restore writes nothing',
    async (name) => {
      const { blog } = await newBlog()
      onTestFinished(() => blog.stop())
      const { report, failed } = await runTestRestore(blog, golden(name))
      expect([report.damage, failed]).toEqual([[], []])
      await expectPosts(blog)
      await expectConflict(blog)
      await expectTheRest(blog)
      expect(await blog.jobs.verify()).toEqual([])

      const again = await runTestRestore(blog, golden(name))
      const [created, updated, unchanged, lost] = sumCounts(again.report)
      expect([created, updated, lost]).toEqual([0, 0, 0])
      expect(unchanged).toBeGreaterThan(0)
    },
  )
})

test.each(['format-2.tar.gz', 'd67d9d79.tar.gz'])(
  'every key in %s has one kind',
  async (packed) => {
    const { riak, blog } = await openPackedStore(packed)
    const stored: { type: string; key: string }[] = []
    for (const { type } of bucketTypes) {
      for await (const keys of pageKeys(riak, { type, bucket: blog.site }))
        stored.push(...keys.map((key) => ({ type, key })))
    }
    expect(stored).not.toEqual([])
    expect(stored.filter((at) => matchKinds(at).length !== 1)).toEqual([])
  },
)
