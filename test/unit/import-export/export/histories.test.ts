/** Export and import preserve any revision history that concurrent servers can produce. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'

import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'

import { posts } from '../../../../buckets/posts/bucket.ts'
import { revisions } from '../../../../buckets/posts/schema.ts'
import { histories } from '../../../support/histories.ts'
import { rounds } from '../../../support/rounds.ts'
import {
  runTestRestore,
  runTestExport,
  exportsFolder,
  newBlog,
} from '../../../support/round-trip.ts'

const folder = exportsFolder()
const id = '01ARZ3NDEKTSV4RRFFQ69G5FAV'
const contentType = 'application/json'
afterAll(() => {
  folder.remove()
})

test('exporting, importing and re-exporting any history gives identical bytes', async () => {
  let n = 0
  await fc.assert(
    fc.property(histories(), async ({ servers, saved }) => {
      const { blog, riak } = await newBlog()
      for (const revision of saved.values()) {
        const at = { type: 'revisions', bucket: 'blog', key: `${id}/${revision.id}` }
        await riak.put(at, { value: revisions.encode(revision), contentType })
      }
      // Store each server's value as a sibling.
      for (const value of servers) {
        const at = { type: 'posts', bucket: 'blog', key: id }
        const indexes = posts.indexes(value)
        await riak.put(at, { value: posts.encode({ ...value, id }), contentType, indexes })
      }
      await blog.sweeper.sweepOnce(0)
      await blog.settle()
      const destination = folder.at(`h${++n}`)
      const first = await runTestExport(blog, destination)
      expect(first.missing).toEqual([])
      const { blog: other } = await newBlog()
      const { failed } = await runTestRestore(other, destination)
      expect(failed).toEqual([])
      await runTestExport(other, `${destination}-again`)
      const records = (at: string): string => readFileSync(join(at, 'blog.ndjson'), 'utf8')
      expect(records(`${destination}-again`)).toBe(records(destination))
      expect(await other.posts.read(id)).toEqual(await blog.posts.read(id))
    }),
    { numRuns: rounds(6, 100) },
  )
})

test('an export during concurrent writes includes every revision’s parents and every comment’s post', async () => {
  const { blog } = await newBlog()
  const input = (n: number) => ({ title: `Post ${n}`, body: `${n}`, status: 'published' as const })
  const first = await Promise.all(
    Array.from({ length: rounds(10, 30) }, (_, n) => blog.posts.create(input(n), { by: 'ann' })),
  )
  let isDone = false
  const write = async (): Promise<void> => {
    for (let n = 100; !isDone && n < 500; n++) {
      // Yield to the export's file I/O.
      await new Promise(setImmediate)
      const { post } = await blog.posts.create(input(n), { by: 'ann' })
      const old = first[n % first.length]!.post.id
      for (const to of [post.id, old]) {
        const change = { body: `${n} again` }
        await blog.posts.save(to, change, { ifMatch: '*', mode: 'change', by: 'bob' })
        await blog.comments.add(to, { author: 'R', body: `${n}` }, { verdict: 'approved' })
      }
    }
  }
  const writing = write()
  const destination = folder.at('while')
  const { missing } = await runTestExport(blog, destination)
  isDone = true
  await writing
  expect(missing).toEqual([])
  const records = readFileSync(join(destination, 'blog.ndjson'), 'utf8').trim().split('\n')
  const parsed = records.map(
    (line) =>
      JSON.parse(line) as {
        key: string
        type: string
        value: { parents?: string[]; heads?: { id: string; parents: string[] }[] }
      },
  )
  const keys = new Set(parsed.map(({ type, key }) => `${type}/${key}`))
  for (const { type, key, value } of parsed) {
    const [post] = key.split('/')
    const heads = new Set(
      parsed
        .find((each) => each.type === 'posts' && each.key === post)
        ?.value.heads?.map(({ id: head }) => head),
    )
    if (type === 'comments') expect(keys).toContain(`posts/${post}`)
    const parents =
      type === 'posts' ? (value.heads ?? []).flatMap((head) => head.parents) : (value.parents ?? [])
    if (type === 'revisions' || type === 'posts') {
      for (const parent of parents) {
        expect(
          heads.has(parent) || keys.has(`revisions/${post}/${parent}`),
          `${key}: ${parent}`,
        ).toBe(true)
      }
    }
  }
  expect((await runTestRestore((await newBlog()).blog, destination)).failed).toEqual([])
})
