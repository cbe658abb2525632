import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import { atomicFile } from '../../../src/common/adapters/atomic-file.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ringpost-file-'))
})
afterEach(() => {
  rmSync(folder, { recursive: true, force: true })
})

describe('atomicFile', () => {
  test('creates its directory and reads the contents back into shared memory', async () => {
    const file = atomicFile(join(folder, 'deep', 'er', 'index'))
    expect(await file.read()).toBeUndefined()
    const bytes = new Uint8Array(new SharedArrayBuffer(3_000_001)).map((_, at) => at % 251)
    await file.replace(bytes)
    const read = await file.read()
    expect(Buffer.compare(Buffer.from(read ?? []), Buffer.from(bytes))).toBe(0)
    expect(read?.buffer).toBeInstanceOf(SharedArrayBuffer)
  })

  test('uses mode 0600 and leaves no temporary file', async () => {
    const path = join(folder, 'index')
    await atomicFile(path).replace(Uint8Array.of(1, 2, 3))
    expect(statSync(path).mode & 0o777).toBe(0o600)
    expect(readdirSync(folder)).toEqual(['index'])
  })

  test('keeps the later of two concurrent writes', async () => {
    const path = join(folder, 'index')
    const file = atomicFile(path)
    await Promise.all([file.replace(new Uint8Array(2_000_000)), file.replace(Uint8Array.of(7))])
    expect([...readFileSync(path)]).toEqual([7])
  })

  test('keeps the old contents after an interrupted write', async () => {
    const path = join(folder, 'index')
    const file = atomicFile(path)
    await file.replace(Uint8Array.of(1))
    // Simulate a crash during a write.
    writeFileSync(`${path}.new`, 'half of it')
    expect(await file.read()).toEqual(Uint8Array.of(1))
    await file.replace(Uint8Array.of(2))
    expect([...readFileSync(path)]).toEqual([2])
  })

  test('propagates read errors other than ENOENT', async () => {
    await expect(atomicFile(folder).read()).rejects.toThrow()
  })
})
