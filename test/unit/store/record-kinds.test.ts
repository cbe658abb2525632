/** Export, restore, erasure, migration and `doctor` do with each kind of record what the registry declares. */

import { beforeAll, describe, expect, test } from 'vitest'

import { bucketTypes } from '../../../buckets/bucket-types.ts'
import { quarantine, quarantineKey } from '../../../buckets/quarantine/bucket.ts'
import { recordKinds } from '../../../buckets/registry/kinds.ts'
import {
  findKind,
  getErasureRule,
  isExported,
  loadBucket,
  matchKind,
} from '../../../buckets/registry/lookup.ts'
import { parseExportedType, type RecordKind } from '../../../buckets/registry/record-kind.ts'
import { scanStore } from '../../../src/cli/commands/checks/scan-store.ts'
import { migrate } from '../../../src/import-export/migrate/migrate.ts'
import { pageKeys } from '../../../src/riak/index-pages.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import type { Blog, ExportRecord } from '../../../src/store/blog/blog.ts'
import { removeObjects } from '../../../src/store/objects/remove.ts'
import { fillErasable, type FilledBlog } from '../../support/erasable-blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import {
  examplePerson,
  examplePost,
  storedExamples,
  type StoredExample,
} from '../../support/stored-examples.ts'

type Stored = Omit<StoredExample, 'file'>

const site = 'blog'
const unknown = { type: 'sites', key: 'from-a-newer-version/1', text: '{"schema":2}' }

async function put(riak: RiakKv, { type, key, text }: Stored): Promise<void> {
  const at = { type, bucket: site, key }
  if (type === 'counters') await riak.updateCounter(at, Number(text))
  else if ((await riak.get(at)) === undefined)
    await riak.put(at, { value: Buffer.from(text), contentType: 'application/json' })
}

/** A blog with a record of every kind. The examples stand in for the kinds that the fixture lacks. */
async function fill(): Promise<FilledBlog> {
  const filled = await fillErasable(memoryRiak())
  const { riak, blog, id } = filled
  const comment = { author: 'Ana', email: examplePerson.email, url: '', body: 'Well said.' }
  await blog.comments.add(id, comment, { verdict: 'approved' })
  await blog.settle()
  const present = new Set((await readStore(riak)).map(findKind))
  // If two examples have the same key, the last one is stored. This gives the account an email address.
  for (const { type, key, text } of storedExamples.toReversed()) {
    const kind = findKind({ type, key })
    if (present.has(kind) && kind?.name !== 'autosave') continue
    await put(riak, {
      type,
      key: key.replace(examplePost, id),
      text: text.replaceAll(examplePost, id),
    })
  }
  await put(riak, unknown)
  await blog.authors.add({ name: 'gone', role: 'author' }, 'ben')
  await blog.authors.close('gone', 'ben')
  return filled
}

async function readStore(riak: RiakKv): Promise<readonly Stored[]> {
  const stored: Stored[] = []
  for (const { type } of bucketTypes) {
    for await (const keys of pageKeys(riak, { type, bucket: site })) {
      for (const key of keys) {
        const siblings = (await riak.get({ type, bucket: site, key }))?.siblings ?? []
        const values = siblings.filter(({ isTombstone }) => !isTombstone)
        const text = values.map(({ value }) => Buffer.from(value).toString()).join('\n')
        if (values.length > 0) stored.push({ type, key, text })
      }
    }
  }
  return stored
}

async function exportRecords(blog: Blog, addresses = true): Promise<readonly ExportRecord[]> {
  const records: ExportRecord[] = []
  for await (const step of blog.backups.walk({ addresses }))
    if (step.kind === 'copy') records.push(step.copy)
  return records
}

const listNames = (kinds: readonly (RecordKind | undefined)[]): readonly string[] =>
  [...new Set(kinds.map((kind) => kind?.name ?? 'unknown'))].sort()

const isSameKey = (a: Pick<Stored, 'type' | 'key'>) => (b: Pick<Stored, 'type' | 'key'>) =>
  a.type === b.type && a.key === b.key

describe('an export', () => {
  test('holds exactly the exported kinds, and of people only closed usernames without addresses', async () => {
    const { blog } = await fill()
    const exported = recordKinds.filter(isExported)
    expect(listNames((await exportRecords(blog)).map(findKind))).toEqual(listNames(exported))
    const withoutAddresses = (await exportRecords(blog, false)).map(findKind)
    expect(listNames(withoutAddresses.filter((kind) => kind?.owner === 'person'))).toEqual([
      'account',
    ])
  })

  test('lists the kinds in the order that readers of format 1 expect', async () => {
    const names = (await exportRecords((await fill()).blog)).map((each) => findKind(each)?.name)
    const order = ['post', 'settings', 'other-sites', 'snapshot', 'working-copy', 'subscriber']
    order.push('file', 'quarantined-value', 'spam-counter')
    expect([...new Set(names)].filter((name) => order.includes(name ?? ''))).toEqual(order)
  })

  test.each([
    { type: 'sites', key: 'webhooks' },
    { type: 'authors', key: 'ann' },
  ])('omits the quarantined bytes of $type/$key, which holds secrets', async (at) => {
    const riak = memoryRiak()
    const original = { ...at, bucket: site, bytes: Buffer.from('secret') }
    const value = { ...original, schema: 1, contentType: '', reason: '', copiedAtMs: 1 } as const
    const text = Buffer.from(quarantine.encode(value)).toString()
    await put(riak, { type: 'quarantine', key: quarantineKey(value), text })
    const types = (await exportRecords(await blogOn(riak))).map(({ type }) => type)
    expect(types).toEqual(['counters'])
  })
})

describe('a restore', () => {
  test('stores the kinds that are exported by merge byte for byte, once', async () => {
    const { blog, riak } = await fill()
    const isMerged = (at: Pick<Stored, 'type' | 'key'>) => findKind(at)?.export === 'merge'
    const targetRiak = memoryRiak()
    const target = await blogOn(targetRiak)
    for (const record of (await exportRecords(blog)).filter(isMerged)) {
      expect(await target.backups.compare(record)).toBe('created')
      expect(await target.backups.restore(record)).toBe('created')
      expect(await target.backups.restore(record)).toBe('unchanged')
    }
    const restored = (await readStore(targetRiak)).filter(isMerged)
    expect(restored).toEqual((await readStore(riak)).filter(isMerged))
    expect(restored).not.toEqual([])
  })

  test('rejects omitted and unknown kinds, also in a dry run', async () => {
    const { backups } = await blogOn(memoryRiak())
    for (const example of [...storedExamples, unknown]) {
      const [kind, type] = [findKind(example), parseExportedType(example.type)]
      if (type === undefined || (kind !== undefined && isExported(kind))) continue
      const record = { type, key: example.key, json: example.text }
      await expect(backups.restore(record)).rejects.toThrow('restores no record with this key')
      await expect(backups.compare(record)).rejects.toThrow('restores no record with this key')
    }
  })
})

describe.each(['post', 'person'] as const)('erasing a %s', (target) => {
  const select = (rule: string) =>
    recordKinds.filter((each) => getErasureRule(each, target) === rule)

  async function erase() {
    const { riak, blog, id: postId } = await fill()
    const id = target === 'post' ? postId : examplePerson.name
    const [before, records] = [await readStore(riak), await exportRecords(blog)]
    await blog.erasures.erase({ kind: target, id }, 'ben')
    await blog.settle()
    const isDeleted = (at: Pick<Stored, 'type' | 'key'>): boolean => {
      const match = matchKind(at)
      const named = target === 'post' ? match?.post : match?.account
      return match !== undefined && named === id && select('delete').includes(match.kind)
    }
    const after = await readStore(riak)
    // The example of an autosave names another post than its key, so it cannot be restored.
    for (const record of records.filter(isDeleted))
      if (!record.json.includes('"postId":"p"')) await blog.backups.restore(record)
    return { before, after, restored: await readStore(riak), isDeleted }
  }
  let result: Awaited<ReturnType<typeof erase>>
  beforeAll(async () => {
    result = await erase()
  })

  test('deletes its records of every kind whose rule is delete, and a restore skips them', () => {
    const { before, after, restored, isDeleted } = result
    expect(listNames(before.filter(isDeleted).map(findKind))).toEqual(listNames(select('delete')))
    expect(after.filter(isDeleted)).toEqual([])
    expect(restored.filter(isDeleted)).toEqual([])
  })

  test('changes a record of every kind whose rule is custom', () => {
    const { before, after } = result
    const changed = before.filter((each) => after.find(isSameKey(each))?.text !== each.text)
    const names = listNames(changed.map(findKind))
    expect(listNames(select('custom')).filter((name) => !names.includes(name))).toEqual([])
  })

  test('deletes only what the rules name', () => {
    const { before, after, isDeleted } = result
    const deleted = before.filter((each) => !after.some(isSameKey(each)) && !isDeleted(each))
    const custom: readonly unknown[] = select('custom')
    expect(deleted.filter((each) => !custom.includes(findKind(each)))).toEqual([])
  })
})

test('deleting a kind that is declared as never deleted is a programming error', async () => {
  const store = { riak: memoryRiak(), site }
  await expect(removeObjects(store, 'sites', ['newsletter'])).rejects.toThrow('newsletter')
})

test('a migration copies every kind except those of the cluster, and unknown keys', async () => {
  const { riak: source, blog } = await fill()
  await blog.stop()
  const target = memoryRiak()
  const ignore = (): void => undefined
  await migrate({
    source,
    target,
    sites: [site],
    clock: realClock(),
    random: seededRandom(3),
    isSourceSettled: () => true,
    openTargetBlog: () => blogOn(target),
    listener: { onPhase: ignore, onObject: ignore, onNotice: ignore },
  })
  const copied = recordKinds.filter(({ owner }) => owner !== 'cluster')
  expect(listNames((await readStore(target)).map(findKind))).toEqual(
    listNames([...copied, undefined]),
  )
})

describe('doctor --all', () => {
  async function listUnreadable(stored: readonly Stored[]): Promise<readonly Stored[]> {
    const riak = memoryRiak()
    for (const each of stored) await put(riak, each)
    const context = { riak, site, clock: realClock(), random: seededRandom(3), isFullScan: true }
    return (await scanStore(context)).flatMap(({ type, unreadable }) =>
      unreadable.map(({ key, reason }) => ({ type, key, text: reason })),
    )
  }

  test('accepts every stored example, and a key of a newer version', async () => {
    expect(await listUnreadable([...storedExamples, unknown])).toEqual([])
  })

  test('reports a corrupt value of every kind that has a schema', async () => {
    const corrupt = storedExamples.filter(({ type }) => type !== 'counters')
    const unreadable = await listUnreadable(corrupt.map((each) => ({ ...each, text: '[]' })))
    const buckets = await Promise.all(recordKinds.map(loadBucket))
    const parsed = recordKinds.filter((_, index) => buckets[index] !== undefined)
    expect(listNames(unreadable.map(findKind))).toEqual(listNames(parsed))
  })
})
