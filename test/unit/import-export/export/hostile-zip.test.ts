/** Zips are untrusted input. An import reports problems, restores what is readable and has no other effects. */

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { collectBytes } from '../../../../src/import-export/export/lines.ts'
import { openZip, zipWarningsMax } from '../../../../src/import-export/export/zip-reader.ts'
import { openExportArchive } from '../../../../src/import-export/import/restore/export-archive.ts'
import { limits } from '../../../../src/common/limits.ts'
import { craftedZip, type CraftedFile } from '../../../support/crafted-zip.ts'
import {
  runTestRestore,
  runTestExport,
  exportsFolder,
  newBlog,
  type RestoreResult,
} from '../../../support/round-trip.ts'

const folder = exportsFolder()
let n = 0
/** An export of two posts, file by file. */
let files: readonly CraftedFile[]

beforeAll(async () => {
  const { blog } = await newBlog()
  for (const title of ['One', 'Two']) {
    await blog.posts.create({ title, body: 'b', status: 'published' }, { by: 'ann' })
  }
  await blog.settle()
  const destination = folder.at('export')
  await runTestExport(blog, destination)
  files = readdirSync(destination).map((name) => ({
    name,
    bytes: readFileSync(join(destination, name)),
  }))
})
afterAll(() => {
  folder.remove()
})

function writeZip(...args: Parameters<typeof craftedZip>): string {
  const path = folder.at(`z${++n}.zip`)
  writeFileSync(path, craftedZip(...args))
  return path
}

async function importZip(...args: Parameters<typeof craftedZip>): Promise<RestoreResult> {
  return runTestRestore((await newBlog()).blog, writeZip(...args))
}

/** The export's files, with one of them modified. */
function withModifiedFile(name: string, other: Partial<CraftedFile>): readonly CraftedFile[] {
  return files.map((file) => (file.name === name ? { ...file, ...other } : file))
}

/** An export with the given records and valid checksums. */
function withRecords(text: string, sumLines?: (line: string) => string): readonly CraftedFile[] {
  const sha = (of: string): string => createHash('sha256').update(of).digest('hex')
  const line = `${sha(text)}  blog.ndjson\n`
  const sums = sumLines?.(line) ?? line
  const manifest = readText('manifest.json').replace(/"sums": "\w+"/, `"sums": "${sha(sums)}"`)
  return [
    { name: 'blog.ndjson', bytes: text },
    { name: 'SHA256SUMS', bytes: sums },
    { name: 'manifest.json', bytes: manifest },
  ]
}

function readText(name: string): string {
  const file = files.find((each) => each.name === name)
  return Buffer.from(file?.bytes ?? '').toString()
}

describe('importing a zip', () => {
  test('supports stored, deflated and ZIP64 entries', async () => {
    for (const options of [{}, { isPacked: true }, { isZip64: true, isPacked: true }]) {
      const { report, failed } = await importZip(files.map((file) => ({ ...file, ...options })))
      expect([failed, report.damage]).toEqual([[], []])
      expect(report.of.posts.created).toBe(2)
    }
  })

  test('supports a top-level folder with either path separator', async () => {
    for (const before of ['my blog/', 'my blog\\']) {
      const within = files.map((file) => ({ ...file, name: `${before}${String(file.name)}` }))
      const forks = { name: '__MACOSX/manifest.json', bytes: 'Mac' }
      const { report } = await importZip([forks, ...within])
      expect(report.damage).toEqual([])
      expect(report.of.posts.created).toBe(2)
    }
  })

  test('reports and skips paths outside the archive', async () => {
    const names = ['../../evil', '/../evil', 'C:\\..\\evil', '..\\evil', 'a/../../evil']
    const { report } = await importZip([...names.map((name) => ({ name, bytes: 'x' })), ...files])
    expect(report.damage).toHaveLength(names.length)
    expect(report.damage[0]).toBe('"../../evil": skipped because the path is outside the archive')
    expect(report.of.posts.created).toBe(2)
    const many = Array.from({ length: 50 }, (_, at) => ({ name: `../${at}`, bytes: '' }))
    const warnings = (await importZip([...many, ...files])).report.damage
    expect(warnings.slice(zipWarningsMax)).toEqual(['40 more names of this kind'])
  })

  test('rejects a symlink entry', async () => {
    const { report } = await importZip(
      withModifiedFile('blog.ndjson', { bytes: '/etc/passwd', mode: 0o120_777 }),
    )
    expect(report.damage.join('\n')).toContain('blog.ndjson is not a regular file')
    expect(report.of.posts.created).toBe(0)
  })

  test('reads neither of two entries with the same name', async () => {
    const twice = await importZip([...files, { name: 'blog.ndjson', bytes: 'other' }])
    expect(twice.report.damage.join('\n')).toContain('blog.ndjson appears more than once')
    expect(twice.report.of.posts.created).toBe(0)
    const manifests = writeZip([...files, { name: 'manifest.json', bytes: '{}' }])
    await expect(openExportArchive(manifests)).rejects.toThrow(
      'manifest.json appears more than once',
    )
  })

  test('reports encrypted entries', async () => {
    const path = writeZip(files.map((file) => ({ ...file, isEncrypted: true, isPacked: true })))
    await expect(openExportArchive(path)).rejects.toThrow('manifest.json is encrypted')
  })

  test('reports the file with a CRC mismatch', async () => {
    const { report } = await importZip(withModifiedFile('blog.ndjson', { crc: 7 }))
    expect(report.damage[0]).toContain('blog.ndjson is damaged: CRC mismatch')
    const wordPress = await openZip(writeZip([{ name: 'a.xml', bytes: '<rss/>', crc: 7 }]))
    const chunks = await wordPress.read('a.xml')
    await expect(collectBytes(chunks!, 100)).rejects.toThrow('CRC mismatch')
    await wordPress.close()
  })

  test('reports corrupt compressed data without hanging', async () => {
    const bytes = craftedZip(files.map((file) => ({ ...file, isPacked: true })))
    const at = bytes.indexOf('blog.ndjson') + 'blog.ndjson'.length
    bytes.fill(0xff, at + 20, at + 60)
    const path = folder.at(`z${++n}.zip`)
    writeFileSync(path, bytes)
    const { report } = await runTestRestore((await newBlog()).blog, path)
    expect(report.damage[0]).toMatch(/^blog\.ndjson: it cannot be read/)
  })

  test('rejects an entry whose size differs from the directory', async () => {
    const long = withModifiedFile('blog.ndjson', {
      bytes: ' '.repeat(3_000_000),
      isPacked: true,
      byteLength: 9,
    })
    expect((await importZip(long)).report.damage[0]).toMatch(/^blog\.ndjson: it cannot be read/)
    const short = withModifiedFile('blog.ndjson', { isPacked: true, byteLength: 900_000 })
    expect((await importZip(short)).report.damage[0]).toMatch(/^blog\.ndjson: it cannot be read/)
  })

  test('rejects a zip bomb before decompressing it', async () => {
    const kernel = { name: 'a', bytes: Buffer.alloc(4_000_000), crc: 0 }
    const over = Array.from({ length: 600 }, (_, at) => ({ ...kernel, name: `b${at}`, at: 0 }))
    await expect(openZip(writeZip([kernel, ...over]))).rejects.toThrow(/200 times its size/)
    const giant = { name: 'a', bytes: 'x', isPacked: true, isZip64: true, byteLength: 2 ** 45 }
    await expect(openZip(writeZip([giant, ...files]))).rejects.toThrow(/200 times its size/)
    const small = Buffer.alloc(4_000_000)
    const honest = await openZip(writeZip([{ name: 'a', bytes: small, isPacked: true }, ...files]))
    expect(honest.files).toHaveLength(files.length + 1)
    await honest.close()
  })

  test('rejects an excessive entry count before listing entries', async () => {
    const path = writeZip(files, limits.exportFilesMax + 1)
    await expect(openZip(path)).rejects.toThrow(`it holds ${limits.exportFilesMax + 1} files`)
    await expect(openZip(writeZip(files, 60_000))).rejects.toThrow(/it c|not a complete zip/)
  })

  test('does not open a nested zip', async () => {
    const { report } = await importZip([...files, { name: 'inner.zip', bytes: craftedZip(files) }])
    expect(report.damage).toEqual([])
    expect(report.of.posts.created).toBe(2)
  })

  test('decodes CP437 file names', async () => {
    const old = { name: Buffer.from([0x81, 0x62, 0x65, 0x72]), bytes: 'x' }
    const path = writeZip([old, ...files])
    const zip = await openZip(path)
    expect(zip.files[0]?.name).toBe('über')
    await zip.close()
    expect((await runTestRestore((await newBlog()).blog, path)).report.of.posts.created).toBe(2)
  })
})

describe('importing malformed records and metadata', () => {
  test('reports a deeply nested record and imports those after it', async () => {
    const records = readText('blog.ndjson')
    const nested = (deep: number): string =>
      `{"key":"k","type":"posts","value":${'['.repeat(deep)}${']'.repeat(deep)}}\n`
    const { report, failed } = await importZip(
      withRecords(nested(1_000_000) + nested(100) + records),
    )
    expect(failed).toHaveLength(2)
    expect(failed[0]).toContain('nested too deeply')
    expect(report.of.posts.created).toBe(2)
  })

  test('reads a file once even if SHA256SUMS lists it a thousand times', async () => {
    const records = readText('blog.ndjson')
    const { report } = await importZip(withRecords(records, (line) => line.repeat(1_000)))
    expect(report.of.posts).toMatchObject({ created: 2, unchanged: 0 })
    expect(report.damage[0]).toBe('SHA256SUMS, line 2: duplicate entry for blog.ndjson')
    expect(report.damage.length).toBeLessThan(limits.corruptItemsListedMax + 2)
  })

  test('reports inflated manifest counts and imports the existing posts', async () => {
    const manifest = readText('manifest.json').replace('"posts": 2', '"posts": 9000')
    const { report } = await importZip(withModifiedFile('manifest.json', { bytes: manifest }))
    expect(report.damage).toEqual(['posts: expected 9000, found 2'])
    expect(report.of.posts.created).toBe(2)
  })

  test.each([
    ['negative counts', '"posts": 2', '"posts": -2', /manifest is damaged \(counts\.posts/],
    ['an unknown layout', '"layout": "json"', '"layout": "sql"', /manifest is damaged/],
    ['a newer format', '"ringpostExport": 1', '"ringpostExport": 99', /format 99.*up to 1/],
  ])('rejects a manifest with %s', async (_what, from, to, message) => {
    const bytes = readText('manifest.json').replace(from, to)
    await expect(
      openExportArchive(writeZip(withModifiedFile('manifest.json', { bytes }))),
    ).rejects.toThrow(message)
  })
})
