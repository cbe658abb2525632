import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { openLevelDisk } from '../../../src/common/adapters/level-disk.ts'
import { freshFolder } from '../../support/program.ts'

/** Has no repetition, so that compression leaves it readable. */
const secret = 'Zq8xWv3Kj7Hg'
const allKeys = { gte: Buffer.of(), lt: Buffer.of(0xff, 0xff) }

async function openWithSecret() {
  const { path, remove } = freshFolder('compact-level')
  const disk = await openLevelDisk({ folder: path })
  onTestFinished(() => disk.close().then(remove))
  const put = (key: string, value: string) =>
    disk.write([{ kind: 'put', key: Buffer.from(key), value: Buffer.from(value) }], { sync: false })
  const findSecret = () =>
    readdirSync(path).filter((name) => readFileSync(join(path, name)).includes(secret))
  await put('a', secret)
  expect(findSecret()).toHaveLength(1)
  return { disk, put, findSecret }
}

test('compaction removes an old value that shares a file with its replacement, and keeps concurrent writes', async () => {
  const { disk, put, findSecret } = await openWithSecret()
  await put('a', 'new')
  await Promise.all([disk.compact(), put('b', 'concurrent')])
  expect(findSecret()).toEqual([])
  const values: string[] = []
  for await (const [, value] of disk.scan(allKeys)) values.push(Buffer.from(value).toString())
  expect(values).toEqual(['new', 'concurrent'])
})

test('compaction removes an old value despite overlapping slow scans', async () => {
  const { disk, put, findSecret } = await openWithSecret()
  await disk.compact()
  expect(findSecret()).toHaveLength(1)
  const scanSlowly = async () => {
    for await (const _ of disk.scan(allKeys)) await setTimeout(200)
  }
  // The first scan can see the old value. The second only keeps its file open.
  const firstScan = scanSlowly()
  await put('a', 'new')
  await Promise.all([disk.compact(), firstScan, setTimeout(150).then(scanSlowly)])
  expect(findSecret()).toEqual([])
})
