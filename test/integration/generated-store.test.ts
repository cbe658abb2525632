/** Benchmarks write their large stores directly to disk. The result must match an import through a node. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'

import { blogTenant } from '../../src/assembly/store/tenant.ts'
import { startEmbeddedNode, type RunningNode } from '../../src/embedded/commands/embedded-node.ts'
import { systemMachine } from '../../src/assembly/startup/machine.ts'
import { decodeObject } from '../../src/embedded/objects/object-codec.ts'
import { KeyReader } from '../../src/embedded/objects/disk-keys.ts'
import { importAll } from '../../src/import-export/import/run/import-run.ts'
import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import { openLevelDisk } from '../../src/common/adapters/level-disk.ts'
import { makeStore } from '../bench/generate-store.ts'
import { toSourceItem, sizePosts } from '../bench/size-posts.ts'
import { blogOn } from '../support/open-blog.ts'
import { rounds } from '../support/rounds.ts'

const count = rounds(50, 1_000)
const system = systemMachine('error')
const nowMs = system.clock.nowMs()
// Freeze the clock so that stored timestamps are equal.
const machine = { ...system, clock: { ...system.clock, nowMs: () => nowMs } }
const { clock, random, log } = machine
const folders: string[] = []

async function startNode(): Promise<{ readonly folder: string; readonly node: RunningNode }> {
  const folder = mkdtempSync(join(tmpdir(), 'ringpost-made-'))
  folders.push(folder)
  const as = { lifetime: 'command', program: 'a test' } as const
  const node = await startEmbeddedNode({
    tenant: blogTenant,
    machine,
    dataFolder: folder,
    pbPort: 0,
    isOpen: true,
    sync: false,
    javascript: false,
    ...as,
  })
  return { folder, node }
}

async function importStore(): Promise<string> {
  const { folder, node } = await startNode()
  const riak = await connectRiak({ nodes: [`${node.pb.host}:${node.pb.port}`], clock, random, log })
  const blog = await blogOn(riak, { clock, isAlone: true })
  const noop = (): undefined => undefined
  async function* posts() {
    for (const post of sizePosts(count)) yield await Promise.resolve(toSourceItem(post))
  }
  const report = await importAll(
    { progressUnit: 'files', plan: () => Promise.resolve({ total: count, posts }) },
    {
      blog,
      clock,
      listener: { read: noop, found: noop, failed: noop, noted: noop, done: noop },
    },
  )
  expect(report).toMatchObject({ created: count, failed: 0 })
  await blog.stop()
  await riak.stop()
  await node.stop()
  return folder
}

async function generateStore(): Promise<string> {
  const { folder, node } = await startNode()
  await node.stop()
  await makeStore(folder, count, clock)
  return folder
}

/** Parses the entries of a listing or listing segment. */
function parseEntries(key: string, text: string): readonly string[] {
  const { entries } = JSON.parse(text) as { entries: readonly { clock: number }[] }
  const listing = key.replace(/\/S-.*$/, '')
  // A generated store has no import undo log.
  if (listing === 'import/log') return []
  // The clock of a tag count varies between imports.
  const isCount = listing.startsWith('catalog/')
  return entries.map((entry) => {
    return `${listing} ${JSON.stringify(isCount ? { ...entry, clock: 0 } : entry)}`
  })
}

/** Counts the stored values, ignoring vector clocks and how listings are split into segments. */
async function readContents(folder: string): Promise<ReadonlyMap<string, number>> {
  const disk = await openLevelDisk({ folder: join(folder, 'riak/dev1/leveldb') })
  const found = new Map<string, number>()
  const add = (text: string): void => {
    found.set(text, (found.get(text) ?? 0) + 1)
  }
  for await (const [key, value] of disk.scan({ gte: Buffer.from('i'), lt: Buffer.from('j') })) {
    expect([...value]).toEqual([0])
    add(Buffer.from(key).toString('latin1'))
  }
  for await (const [key, bytes] of disk.scan({ gte: Buffer.from('o'), lt: Buffer.from('p') })) {
    const reader = new KeyReader(key)
    const type = Buffer.from(reader.part()).toString()
    reader.part()
    const name = Buffer.from(reader.rest()).toString()
    const { values } = decodeObject(bytes)
    // A retried put may have left an identical sibling.
    const texts = new Set(values.map((each) => Buffer.from(each.value).toString()))
    for (const text of texts) {
      if (type !== 'indexes') add(`${key[2]} ${type} ${name} ${text}`)
      else for (const entry of parseEntries(name, text)) add(entry)
    }
  }
  await disk.close()
  return found
}

let stores: readonly [imported: string, made: string]
beforeAll(async () => {
  stores = [await importStore(), await generateStore()]
}, 120_000)
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true })
})

test('a generated benchmark store has the same contents as an import of the same posts', async () => {
  const [first, second] = await Promise.all(stores.map(readContents))
  const missing = [...first!].filter(([text, times]) => second!.get(text) !== times)
  const added = [...second!].filter(([text, times]) => first!.get(text) !== times)
  expect({ missing: missing.slice(0, 3), added: added.slice(0, 3) }).toEqual({
    missing: [],
    added: [],
  })
  expect(first!.size).toBeGreaterThan(10 * count)
})
