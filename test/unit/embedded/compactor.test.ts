import { mkdirSync, readdirSync } from 'node:fs'
import files from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'

import { openStoreFiles } from '../../../src/assembly/store/store-files.ts'
import { openLevelDisk } from '../../../src/common/adapters/level-disk.ts'
import { requestCompaction } from '../../../src/embedded/commands/compaction-requests.ts'
import { compactionPollMs, Compactor } from '../../../src/embedded/commands/compactor.ts'
import { firstNode as node, levelFolder } from '../../../src/embedded/commands/node-file.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { recordingLog } from '../../support/open-blog.ts'
import { freshFolder, until } from '../../support/program.ts'

let dataFolder: string

beforeEach(() => {
  const { path, remove } = freshFolder('compactor')
  dataFolder = path
  mkdirSync(levelFolder(dataFolder), { recursive: true })
  return remove
})

const oldValues = () => openStoreFiles(dataFolder).oldValues()
const sizes = { bytesBefore: 0, bytesAfter: 0 }

async function start(implementation = async () => sizes) {
  const [clock, log, compact] = [fakeClock(), recordingLog(), vi.fn(implementation)]
  const compactor = new Compactor({ compact, dataFolder, node, clock, log })
  await compactor.start()
  /** @returns the number of compactions so far. */
  async function poll(): Promise<number> {
    clock.advance(compactionPollMs)
    await until('the poll has ended', 30_000, () => clock.pending > 0)
    return compact.mock.calls.length
  }
  return { compactor, log, poll }
}

test('compacts once for a batch of requests, and not without one', async () => {
  const { poll } = await start()
  expect(await poll()).toBe(0)
  await Promise.all([requestCompaction(dataFolder), requestCompaction(dataFolder)])
  expect(await poll()).toBe(0)
  await requestCompaction(dataFolder)
  expect(await oldValues()).toEqual({ state: 'scheduled' })
  expect([await poll(), await poll(), await poll()]).toEqual([0, 1, 1])
  expect(await oldValues()).toEqual({ state: 'removed' })
})

test('compacts within 90 s while requests keep arriving', async () => {
  const { poll } = await start()
  let compactions = 0
  for (let elapsedMs = 0; elapsedMs < 90_000; elapsedMs += compactionPollMs) {
    await requestCompaction(dataFolder)
    compactions = await poll()
  }
  expect(compactions).toBe(1)
})

test('a request during a compaction stays due, also for the next process', async () => {
  await requestCompaction(dataFolder)
  const { compactor } = await start(() => requestCompaction(dataFolder).then(() => sizes))
  await compactor.compactIfDue()
  compactor.stop()
  const { poll } = await start()
  expect([await poll(), await poll()]).toEqual([0, 1])
})

test('without room, rewrites nothing, accepts writes, warns once and retries', async () => {
  const disk = await openLevelDisk({ folder: levelFolder(dataFolder) })
  onTestFinished(() => disk.close())
  const put = () =>
    disk.write([{ kind: 'put', key: Buffer.from('a'), value: Buffer.from('b') }], { sync: false })
  await put()
  // `vi.mock` would miss a module that another test file has already loaded.
  const full = Object.assign(await files.statfs(dataFolder), { bavail: 0 })
  const statfs = vi.spyOn(files, 'statfs').mockResolvedValue(full)
  syncBuiltinESMExports()
  const freeDisk = (): void => {
    statfs.mockRestore()
    syncBuiltinESMExports()
  }
  onTestFinished(freeDisk)
  const { log, poll } = await start(() => disk.compact())
  await requestCompaction(dataFolder)
  expect([await poll(), await poll(), await poll()]).toEqual([0, 1, 2])
  expect(readdirSync(levelFolder(dataFolder)).filter((name) => name.endsWith('.ldb'))).toEqual([])
  expect(log.lines).toHaveLength(1)
  expect(JSON.stringify(log.lines)).toContain('free 9 MB')
  expect(await oldValues()).toEqual({ state: 'no-room', missingMb: 9 })
  await put()
  freeDisk()
  await poll()
  expect(await oldValues()).toEqual({ state: 'removed' })
})
