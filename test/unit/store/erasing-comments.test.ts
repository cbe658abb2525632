/** A comment that was written while signed in has no email address, and is erased by the name of its account. */

import { beforeEach, expect, test } from 'vitest'

import { erasureStages } from '../../../buckets/erasures/bucket.ts'
import { unpaced } from '../../../src/common/jobs/background-pace.ts'
import type { Blog, ExportRecord } from '../../../src/store/blog/blog.ts'
import type { StoredErasures } from '../../../src/store/erasing/erasures.ts'
import { addAccountUnchecked } from '../../support/change-account.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { splitOff } from '../../support/partitioned-blogs.ts'
import { until } from '../../support/program.ts'
import { createPost } from '../../support/save-post.ts'
import { findObjectsContaining } from '../../support/stored-bytes.ts'

const name = 'quokka'
const email = `${name}@example.org`
const account = { name, email, role: 'author', password: 'twelve green bottles' } as const
const person = { kind: 'person', id: name } as const

let riak: MemoryRiakKv
let blog: Blog
let postId: string

const comment = (on: Blog, body: string, by = name) =>
  on.comments.add(postId, { author: 'Q.', body }, { verdict: 'approved', account: by })

const listBodies = async ({ comments }: Blog): Promise<readonly string[]> =>
  (await comments.ofPost(postId, { limit: 9 })).comments.map(({ body }) => body)

async function nextMillisecond(): Promise<void> {
  const nowMs = Date.now()
  await until('the clock has advanced', 5_000, () => Date.now() > nowMs)
}

async function copyExport(from: Blog, to: Blog, type?: ExportRecord['type']): Promise<void> {
  for await (const step of from.backups.walk({ addresses: true }))
    if (step.kind === 'copy' && (type ?? step.copy.type) === step.copy.type)
      await to.backups.restore(step.copy)
}

/** Leaves a verified erasure, and a comment that it has missed. */
async function eraseAsIn070(): Promise<void> {
  const { other, heal } = await splitOff(riak, 0)
  await comment(other, 'missed')
  const record = await blog.erasures.erase(person, 'ana')
  const at = { type: 'sites', bucket: 'blog', key: `erasures/${record?.id}` }
  const stored = JSON.parse(Buffer.from((await riak.get(at))!.siblings[0]!.value).toString())
  const value = Buffer.from(JSON.stringify({ ...stored, stage: erasureStages.verified }))
  await riak.put(at, { value, contentType: 'application/json' })
  await heal()
  await nextMillisecond()
  expect(await listBodies(blog)).toContain('missed')
}

beforeEach(async () => {
  riak = memoryRiak()
  blog = await blogOn(riak)
  await blog.authors.add(account, 'ana')
  postId = (await createPost(blog, { body: 'The sky is blue.' })).id
  await blog.settle()
})

test.each([name, email])('erasing %s takes her comments, and no namesake’s', async (id) => {
  await comment(blog, 'hers')
  await comment(blog, 'a colleague’s', 'ben')
  await blog.comments.add(postId, { author: name, body: 'a guest’s' }, { verdict: 'approved' })
  const target = { kind: 'person', id } as const
  expect(await blog.erasures.preview(target)).toMatchObject({ counts: { comments: 1 } })
  expect(await blog.erasures.erase(target, 'ana')).toMatchObject({ counts: { comments: 1 } })
  await blog.erasures.reapply()
  expect((await listBodies(blog)).toSorted()).toEqual(['a colleague’s', 'a guest’s'])
})

test('an older export does not restore them', async () => {
  const { other } = await splitOff(riak, 0)
  await comment(other, 'only in the export')
  await blog.erasures.erase(person, 'ana')
  await copyExport(other, blog)
  expect(await findObjectsContaining(riak, 'only in the export')).toEqual([])
})

test.each<[string, () => Promise<unknown>]>([
  ['`erase again`', () => blog.erasures.reapply()],
  ['the nightly check', () => (blog.erasures as StoredErasures).reapply(unpaced)],
])('%s completes an earlier erasure, and spares a later account of that name', async (_, run) => {
  await eraseAsIn070()
  await addAccountUnchecked(riak, account)
  await comment(blog, 'by the later account')
  await run()
  expect(await listBodies(blog)).toEqual(['by the later account'])
  expect(await findObjectsContaining(riak, 'missed')).toEqual([])
  expect(await blog.erasures.reapply()).toBe(0)
})

test('`erase again` completes it in a restored blog, which has no erasure records', async () => {
  await eraseAsIn070()
  const restored = await blogOn(memoryRiak())
  await copyExport(blog, restored)
  await restored.settle()
  expect(await listBodies(restored)).toEqual(['missed'])
  await restored.erasures.reapply()
  expect(await listBodies(restored)).toEqual([])
})

test('another blog’s erasure of the same username takes no comments of this blog’s user', async () => {
  await comment(blog, 'hers')
  const another = await blogOn(memoryRiak())
  await another.authors.add({ ...account, email: '' }, 'ana')
  await another.erasures.erase(person, 'ana')
  await copyExport(another, blog, 'sites')
  await blog.erasures.reapply()
  expect(await listBodies(blog)).toEqual(['hers'])
})

test('erasing a later account with its posts keeps those of the name’s earlier holder', async () => {
  const create = async () => (await blog.posts.create({ title: 'Notes' }, { by: name })).post.id
  const earlier = await create()
  await eraseAsIn070()
  await addAccountUnchecked(riak, account)
  const later = await create()
  await blog.erasures.erase({ ...person, withPosts: true }, 'ana')
  await blog.erasures.reapply()
  expect(await blog.posts.read(earlier)).toBeDefined()
  expect(await blog.posts.read(later)).toBeUndefined()
})
