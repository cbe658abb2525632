/** The `Disk` port's contract, for the memory and LevelDB implementations. */

import { spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { statSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { OperationError } from '../../../src/common/errors.ts'
import type { Disk, DiskChange, DiskRange } from '../../../src/common/ports.ts'
import { openLevelDisk } from '../../../src/common/adapters/level-disk.ts'
import { MemoryDisk } from '../../../src/common/adapters/memory-disk.ts'
import { canMount, readOnly } from '../../support/read-only-folder.ts'

const folders: string[] = []
const folder = (): string => {
  const path = mkdtempSync(join(tmpdir(), 'ringpost-disk-'))
  folders.push(path)
  return path
}
afterAll(() => {
  for (const path of folders) rmSync(path, { recursive: true, force: true })
})

const b = (text: string): Uint8Array => Buffer.from(text, 'latin1')
const put = (key: string, value: string): DiskChange => ({
  kind: 'put',
  key: b(key),
  value: b(value),
})
const del = (key: string): DiskChange => ({ kind: 'del', key: b(key) })
const show = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1')
async function all(disk: Disk, range: DiskRange): Promise<string[]> {
  const found: string[] = []
  for await (const [key, value] of disk.scan(range)) found.push(`${show(key)}=${show(value)}`)
  return found
}
const everything = { gte: b(''), lt: b('\xff\xff\xff\xff') }

const kinds: [string, () => Promise<Disk>][] = [
  ['memory', () => Promise.resolve(new MemoryDisk())],
  ['LevelDB', () => openLevelDisk({ folder: folder() })],
]

describe.each(kinds)('%s disk', (_, open) => {
  test('reads written keys and omits deleted ones', async () => {
    const disk = await open()
    await disk.write([put('a', '1'), put('b', ''), put('\0', 'zero')], { sync: false })
    expect(await disk.get(b('a'))).toEqual(Buffer.from('1'))
    expect((await disk.get(b('b')))?.length).toBe(0)
    await disk.write([del('a'), put('b', '2')], { sync: true })
    expect(await disk.get(b('a'))).toBeUndefined()
    expect(show((await disk.get(b('b'))) ?? b(''))).toBe('2')
    await disk.close()
  })

  test('scans in byte order and honours gte, lt, limit and keysOnly', async () => {
    const disk = await open()
    await disk.write(
      ['b', 'a', '\xff', 'c', 'aa', ''].filter(Boolean).map((k) => put(k, k)),
      { sync: false },
    )
    expect(await all(disk, { gte: b('a'), lt: b('c') })).toEqual(['a=a', 'aa=aa', 'b=b'])
    expect(await all(disk, { gte: b('a'), lt: b('c'), limit: 2 })).toEqual(['a=a', 'aa=aa'])
    expect(await all(disk, { gte: b('x'), lt: b('z') })).toEqual([])
    expect((await all(disk, { ...everything, keysOnly: true })).length).toBe(5)
    await disk.close()
  })

  test('scans a snapshot that concurrent writes do not affect', async () => {
    const disk = await open()
    const names = Array.from({ length: 1_500 }, (__, n) => `k${String(n).padStart(4, '0')}`)
    await disk.write(
      names.map((name) => put(name, 'old')),
      { sync: false },
    )
    const found: string[] = []
    for await (const [key, value] of disk.scan(everything)) {
      if (found.length === 0) {
        await disk.write(
          [...names.slice(700).map(del), put('k0001', 'new'), put('k0000x', 'new')],
          { sync: false },
        )
      }
      found.push(`${show(key)}=${show(value)}`)
    }
    expect(found).toEqual(names.map((name) => `${name}=old`))
    expect((await all(disk, everything)).length).toBe(701)
    await disk.close()
  })

  test('allows scans to be abandoned repeatedly', async () => {
    const disk = await open()
    await disk.write([put('a', '1'), put('b', '2')], { sync: false })
    for (let round = 0; round < 50; round++) {
      for await (const entry of disk.scan(everything)) {
        expect(show(entry[0])).toBe('a')
        break
      }
    }
    await disk.close()
  })

  test('applies the last change to a key within a batch', async () => {
    const disk = await open()
    await disk.write([put('a', '1'), put('a', '2'), put('b', '1'), del('b')], { sync: false })
    expect(await all(disk, everything)).toEqual(['a=2'])
    await disk.close()
  })

  test('getMany preserves order, including missing and repeated keys', async () => {
    const disk = await open()
    const names = Array.from({ length: 20 }, (__, n) => `k${n}`)
    await disk.write(
      names.map((name) => put(name, `${name}!`)),
      { sync: false },
    )
    for (const requested of [[], ['k3'], ['k9', 'gone', 'k9'], [...names, 'gone', ...names]]) {
      const values = await disk.getMany(requested.map(b))
      expect(values.map((value) => (value === undefined ? '' : show(value)))).toEqual(
        requested.map((name) => (name === 'gone' ? '' : `${name}!`)),
      )
    }
    await disk.close()
  })

  test('rejects operations after close', async () => {
    const disk = await open()
    await disk.close()
    await expect(disk.get(b('a'))).rejects.toThrow()
    for (const count of [1, 100]) {
      const keys = Array.from({ length: count }, () => b('a'))
      await expect(Promise.resolve(disk.getMany(keys))).rejects.toThrow()
    }
    await expect(disk.write([put('a', '1')], { sync: false })).rejects.toThrow()
  })
})

describe('memory disk', () => {
  test('behaves like a sorted map for any sequence of changes', async () => {
    const keys = fc.stringMatching(/^[ab\0]{0,3}$/)
    const change = fc.record({
      key: keys,
      value: fc.option(fc.string({ maxLength: 2 }), { nil: undefined }),
    })
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 60 }), keys, keys, async (changes, from, to) => {
        const disk = new MemoryDisk()
        const model = new Map<string, string>()
        for (const { key, value } of changes) {
          await disk.write([value === undefined ? del(key) : put(key, value)])
          if (value === undefined) model.delete(key)
          else model.set(key, value)
        }
        const expected = [...model]
          .filter(([key]) => key >= from && key < to)
          .toSorted(([x], [y]) => (x < y ? -1 : 1))
        expect(await all(disk, { gte: b(from), lt: b(to) })).toEqual(
          expected.map(([key, value]) => `${key}=${show(b(value))}`),
        )
      }),
    )
  })

  test('keeps 100,000 randomly inserted keys sorted', async () => {
    const disk = new MemoryDisk()
    const count = 100_000
    const name = (n: number): string => `k${String((n * 7_919) % count).padStart(6, '0')}`
    for (let n = 0; n < count; n += 1_000) {
      await disk.write(Array.from({ length: 1_000 }, (_, at) => put(name(n + at), 'v')))
    }
    let last = ''
    let seen = 0
    for await (const [key] of disk.scan(everything)) {
      const next = show(key)
      if (next <= last) expect.fail(`${next} after ${last}`)
      last = next
      seen++
    }
    expect(seen).toBe(count)
    expect(await disk.get(b('k000777'))).toBeDefined()
  })
})

describe.skipIf(!canMount())('LevelDB in a read-only directory', () => {
  const tryWrite = (disk: Disk) => () =>
    disk.write([put('after', 'taken')], { sync: true }).then(() => 'taken', String)
  const views = (): string[] =>
    readdirSync(tmpdir()).filter((name) => name.startsWith('ringpost-view-'))

  test('stays readable after a failed write and resumes writes on recovery', async () => {
    const at = folder()
    const disk = await openLevelDisk({ folder: at })
    await disk.write([put('before', 'kept')], { sync: true })
    const release = readOnly(at)
    const ignore = (): void => undefined
    process.on('SIGXFSZ', ignore)
    spawnSync('prlimit', ['--pid', String(process.pid), '--fsize=20000:'])
    const large = disk.write([put('large', 'x'.repeat(50_000))], { sync: true })
    await expect(large).rejects.toThrow(`${at} is not writable: its disk is read-only`)
    spawnSync('prlimit', ['--pid', String(process.pid), '--fsize=unlimited:'])
    process.off('SIGXFSZ', ignore)
    expect(await all(disk, everything)).toEqual(['before=kept'])
    release()
    await expect.poll(tryWrite(disk), { timeout: 10_000 }).toBe('taken')
    expect(await all(disk, everything)).toEqual(['after=taken', 'before=kept'])
    await disk.close()
  })

  test('opens for reading despite incomplete table files', async () => {
    const at = folder()
    const first = await openLevelDisk({ folder: at })
    await first.write([put('before', 'kept')], { sync: true })
    await first.close()
    // LevelDB has not recorded these file numbers, so it will reuse them.
    for (const next of [4, 5, 6]) writeFileSync(join(at, `00000${next}.ldb`), 'begun')
    readOnly(at)
    const disk = await openLevelDisk({ folder: at })
    expect(await all(disk, everything)).toEqual(['before=kept'])
    await disk.close()
  })

  test('opens for reading without copying the store, and resumes writes on recovery', async () => {
    const at = folder()
    const first = await openLevelDisk({ folder: at, writeBufferBytes: 1_048_576 })
    for (let n = 0; n < 40; n++) {
      const change = { kind: 'put', key: Buffer.of(n % 16, n), value: randomBytes(65_536) } as const
      await first.write([change], { sync: true })
    }
    await first.close()
    const before = readdirSync(at)
    const known = views()
    const release = readOnly(at)
    const disk = await openLevelDisk({ folder: at })
    const [view = ''] = views().filter((name) => !known.includes(name))
    expect((await all(disk, everything)).length).toBe(40)
    await expect(disk.write([put('a', '1')], { sync: true })).rejects.toThrow(
      `${at} is not writable: its disk is read-only; check dmesg for the cause`,
    )
    // These misses would trigger a compaction.
    for (let n = 0; n < 3_000; n++) await disk.get(Buffer.of(n % 16, 255, n >> 8, n))
    const copied = readdirSync(join(tmpdir(), view), { withFileTypes: true })
      .filter((file) => file.isFile() && file.name.endsWith('.ldb'))
      .map((file) => statSync(join(tmpdir(), view, file.name)).size)
    expect(copied.reduce((sum, size) => sum + size, 0)).toBeLessThan(2 * 1_048_576)
    release()
    expect(readdirSync(at)).toEqual(before)
    await expect.poll(tryWrite(disk), { timeout: 10_000 }).toBe('taken')
    expect(views()).not.toContain(view)
    await disk.close()
    const again = await openLevelDisk({ folder: at })
    expect((await all(again, everything)).length).toBe(41)
    await again.close()
  })

  test('does not resume writes if another process has written meanwhile', async () => {
    const at = folder()
    await (await openLevelDisk({ folder: at })).close()
    const release = readOnly(at)
    const disk = await openLevelDisk({ folder: at })
    release()
    const other = await openLevelDisk({ folder: at })
    await other.write([put('a', 'theirs')], { sync: true })
    await other.close()
    await expect(disk.write([put('a', 'mine')], { sync: true })).rejects.toThrow(
      `another process wrote to ${at}`,
    )
    await disk.close()
  })

  test('fails to open if there is no store yet', async () => {
    const at = folder()
    const release = readOnly(at)
    await expect(openLevelDisk({ folder: at })).rejects.toThrow('Read-only file system')
    release()
  })
})

describe('LevelDB disk', () => {
  test('persists data across a reopen', async () => {
    const at = folder()
    const first = await openLevelDisk({ folder: at })
    await first.write([put('a', '1')], { sync: true })
    await first.close()
    const second = await openLevelDisk({ folder: at })
    expect(show((await second.get(b('a'))) ?? b(''))).toBe('1')
    await second.close()
  })

  test('compacts into large files to limit write amplification', async () => {
    const at = folder()
    const writeBufferBytes = 1_048_576
    const disk = await openLevelDisk({ folder: at, writeBufferBytes })
    const value = randomBytes(65_536)
    const largest = (): number =>
      Math.max(...readdirSync(at).map((file) => statSync(join(at, file)).size))
    for (let n = 0; n < 640; n++) {
      // Each batch spans the whole key range, as hashed ids do.
      const key = Buffer.of(n % 16, n >> 8, n)
      await disk.write([{ kind: 'put', key, value }], { sync: false })
    }
    await vi.waitFor(() => expect(largest()).toBeGreaterThan(3 * writeBufferBytes), 20_000)
    await disk.close()
  }, 30_000)

  test('does not compact because of reads of missing keys in a new store', async () => {
    const at = folder()
    const countLogLines = (what: RegExp): number =>
      readFileSync(join(at, 'LOG'), 'latin1').match(what)?.length ?? 0
    const readMissingKeys = async (disk: Disk): Promise<void> => {
      for (let n = 0; n < 2_000; n++) await disk.get(Buffer.of(n % 16, 255, n >> 8, n))
    }
    const disk = await openLevelDisk({ folder: at, writeBufferBytes: 1_048_576 })
    // Two overlapping files: each miss searches both, which counts towards a seek compaction.
    for (let n = 0; n < 40; n++) {
      const change = { kind: 'put', key: Buffer.of(n % 16, n), value: randomBytes(65_536) } as const
      await disk.write([change], { sync: false })
    }
    await vi.waitFor(() => expect(countLogLines(/bytes OK/g)).toBe(2), 20_000)
    await readMissingKeys(disk)
    await disk.close()
    expect(countLogLines(/Compacting/g)).toBe(0)
    // After reopening there is no Bloom filter, so the misses reach LevelDB.
    const again = await openLevelDisk({ folder: at })
    await readMissingKeys(again)
    await vi.waitFor(() => expect(countLogLines(/Compacting/g)).toBeGreaterThan(0), 20_000)
    await again.close()
  }, 50_000)

  test('rejects a directory that is already open, and names it', async () => {
    const at = folder()
    const first = await openLevelDisk({ folder: at })
    const error = await openLevelDisk({ folder: at }).catch((e: unknown) => e)
    expect(error).toBeInstanceOf(OperationError)
    expect((error as OperationError).code).toBe('BLOG_UNAVAILABLE')
    expect((error as OperationError).message).toBe(
      `the data folder ${at} is in use by another process`,
    )
    await first.close()
  })

  test.skipIf(!existsSync('/dev/full'))(
    'resumes writes after a full disk without losing acknowledged data',
    async () => {
      const at = folder()
      const disk = await openLevelDisk({ folder: at, writeBufferBytes: 65_536 })
      await disk.write([put('before', 'kept')], { sync: true })
      const names = Array.from({ length: 90 }, (_, at) => String(at + 5).padStart(6, '0'))
      const full = names.map((name) => join(at, `${name}.ldb`))
      for (const name of full) symlinkSync('/dev/full', name)
      const fill = async (): Promise<void> => {
        for (let turn = 0; turn < 50; turn++) {
          await disk.write([put(`${turn}`, randomBytes(60_000).toString('latin1'))], { sync: true })
        }
      }
      await expect(fill()).rejects.toThrow()
      for (const name of full) rmSync(name, { force: true })
      const after = () =>
        disk.write([put('after', 'taken')], { sync: true }).then(() => 'taken', String)
      await expect.poll(after, { timeout: 10_000 }).toBe('taken')
      const values = await disk.getMany([b('before'), b('after')])
      expect(values.map((value) => show(value!))).toEqual(['kept', 'taken'])
      await disk.close()
    },
  )

  test.skipIf(spawnSync('prlimit', ['--version']).status !== 0)(
    'keeps writes acknowledged after a partial write, across a reopen',
    async () => {
      const limitFiles = (bytes: number | 'unlimited'): void => {
        spawnSync('prlimit', ['--pid', String(process.pid), `--fsize=${bytes}:`])
      }
      const ignore = (): void => undefined
      process.on('SIGXFSZ', ignore)
      const at = folder()
      const disk = await openLevelDisk({ folder: at })
      await disk.write([put('before', 'kept')], { sync: true })
      limitFiles(20_000)
      const large = disk.write([put('large', 'x'.repeat(50_000))], { sync: true })
      await expect(large.finally(() => limitFiles('unlimited'))).rejects.toThrow('too large')
      const after = () =>
        disk.write([put('after', 'taken')], { sync: true }).then(() => 'taken', String)
      await expect.poll(after, { timeout: 10_000 }).toBe('taken')
      await disk.close()
      process.off('SIGXFSZ', ignore)
      const again = await openLevelDisk({ folder: at })
      const values = await again.getMany([b('before'), b('after')])
      expect(values.map((value) => value && show(value))).toEqual(['kept', 'taken'])
      await again.close()
    },
  )

  test('rejects a directory that cannot be created, and names it', async () => {
    const error = await openLevelDisk({ folder: '/dev/null/x' }).catch((e: unknown) => e)
    expect((error as OperationError).message).toContain('/dev/null/x cannot be opened')
  })

  test('getMany works with both synchronous and asynchronous reads', async () => {
    const quick = await openLevelDisk({ folder: folder(), slowReadMs: Infinity })
    const slow = await openLevelDisk({ folder: folder(), slowReadMs: 0 })
    for (const disk of [quick, slow]) await disk.write([put('a', '1')], { sync: false })
    const keys = [b('a'), b('gone'), b('a')]
    for (const disk of [quick, slow]) {
      expect(await disk.getMany(keys)).toEqual([Buffer.from('1'), undefined, Buffer.from('1')])
    }
    await slow.close()
    await expect(Promise.resolve(slow.getMany(keys))).rejects.toThrow()
    await quick.close()
  })

  test.each([
    ['quick', Infinity],
    ['slow', 0],
  ])('concurrent gets each return their own value (%s)', async (_, slowReadMs) => {
    const disk = await openLevelDisk({ folder: folder(), slowReadMs })
    await disk.write(
      Array.from({ length: 100 }, (_, n) => put(`k${n}`, `v${n}`)),
      { sync: false },
    )
    const values = await Promise.all(Array.from({ length: 120 }, (_, n) => disk.get(b(`k${n}`))))
    expect(values.map((value) => (value === undefined ? '' : show(value)))).toEqual(
      Array.from({ length: 120 }, (_, n) => (n < 100 ? `v${n}` : '')),
    )
    await disk.close()
  })
})
