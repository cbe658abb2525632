/** Exports report missing objects. Imports report damage and restore the rest. */

import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { afterAll, beforeEach, describe, expect, test } from 'vitest'

import { ArchiveError } from '../../../../src/import-export/export/archive.ts'
import { readManifestAt } from '../../../../src/import-export/export/archive-reader.ts'
import { DestinationInUseError } from '../../../../src/import-export/export/workspace.ts'
import { openExportArchive } from '../../../../src/import-export/import/restore/export-archive.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import {
  runTestRestore,
  runTestExport,
  exportsFolder,
  newBlog,
  sumCounts,
} from '../../../support/round-trip.ts'

const folder = exportsFolder()
let blog: Blog
let riak: MemoryRiakKv
let postId: string
let n = 0
let destination: string

beforeEach(async () => {
  ;({ blog, riak } = await newBlog())
  const { post } = await blog.posts.create(
    { title: 'One', body: 'first', status: 'published' },
    { by: 'ann' },
  )
  postId = post.id
  await blog.posts.save(postId, { body: 'second' }, { ifMatch: '*', mode: 'change', by: 'ann' })
  await blog.posts.create({ title: 'Two', body: 'b', status: 'published' }, { by: 'ann' })
  await blog.comments.add(
    postId,
    { author: 'R', email: 'r@example.org', body: 'c' },
    { verdict: 'approved' },
  )
  await blog.media.put({
    bytes: new Uint8Array([1, 2, 3]),
    name: 'a.png',
    contentType: 'image/png',
    by: 'ann',
  })
  await blog.settle()
  destination = folder.at(`e${++n}`)
})
afterAll(() => {
  folder.remove()
})

describe('an export', () => {
  test('is byte-identical for an unchanged blog, except for the manifest', async () => {
    await runTestExport(blog, destination)
    await runTestExport(blog, `${destination}-again`)
    const readChecksums = (at: string): string => readFileSync(join(at, 'SHA256SUMS'), 'utf8')
    expect(readChecksums(`${destination}-again`)).toBe(readChecksums(destination))
  })

  test('is marked incomplete and lists a referenced object that is missing', async () => {
    riak.faults.inject({ call: 'get', type: 'revisions', times: Infinity }, { kind: 'not-found' })
    const { manifest, missing } = await runTestExport((await reopenBlog()).blog, destination)
    expect(manifest.complete).toBe(false)
    expect(missing).toEqual([expect.stringContaining(`revisions/${postId}/`)])
    expect(manifest.gaps).toEqual(missing)
  })

  test('reports and preserves unreadable values, which are restored to quarantine', async () => {
    const bytes = new TextEncoder().encode('no JSON \u0000')
    await riak.put(
      { type: 'posts', bucket: 'blog', key: '01ARZ3NDEKTSV4RRFFQ69G5FAV' },
      { value: bytes, contentType: 'application/json' },
    )
    const { manifest, missing } = await runTestExport(blog, destination)
    expect(manifest.complete).toBe(false)
    expect(missing[0]).toContain('posts/01ARZ3NDEKTSV4RRFFQ69G5FAV: it cannot be read')
    const { blog: other } = await newBlog()
    const { report } = await runTestRestore(other, destination)
    expect(report.of.quarantine.created).toBe(1)
    expect(report.of.posts).toMatchObject({ created: 2, failed: 0 })
  })

  test('can omit email and IP addresses, and importing it keeps the stored ones', async () => {
    await runTestExport(blog, destination, { addresses: false })
    expect(readFileSync(join(destination, 'blog.ndjson'), 'utf8')).not.toContain('r@example.org')
    const { report } = await runTestRestore(blog, destination)
    expect(report.of.comments.unchanged).toBe(1)
    const [comment] = (await blog.comments.queue({ status: 'approved', limit: 5 })).comments
    expect(comment).toMatchObject({ email: 'r@example.org', status: 'approved' })
  })

  test('never overwrites other files, and replaces an older export only with --replace', async () => {
    mkdirSync(destination)
    writeFileSync(join(destination, 'letter.txt'), 'mine')
    await expect(runTestExport(blog, destination, { replace: true })).rejects.toThrow(
      DestinationInUseError,
    )
    rmSync(join(destination, 'letter.txt'))
    await runTestExport(blog, destination)
    await expect(runTestExport(blog, destination)).rejects.toThrow(/--replace/)
    await runTestExport(blog, destination, { replace: true })
    expect(existsSync(`${destination}.partial`)).toBe(false)
  })

  test('cleans up after an interrupted run and restores the previous export', async () => {
    await runTestExport(blog, destination)
    const partial = `${destination}.partial`
    mkdirSync(partial)
    writeFileSync(join(partial, 'owner.json'), '{"pid":2147483646}')
    renameSync(destination, join(partial, 'old'))
    await expect(runTestExport(blog, destination)).rejects.toThrow(/contains an export from/)
    expect(existsSync(join(destination, 'manifest.json'))).toBe(true)
    mkdirSync(partial)
    writeFileSync(join(partial, 'letter.txt'), 'mine')
    await expect(runTestExport(blog, destination, { replace: true })).rejects.toThrow(
      /move it elsewhere/,
    )
  })

  test('succeeds after a full disk left an empty owner file', async () => {
    mkdirSync(`${destination}.partial`)
    writeFileSync(join(`${destination}.partial`, 'owner.json'), '')
    await runTestExport(blog, destination)
    expect(existsSync(join(destination, 'manifest.json'))).toBe(true)
    expect(existsSync(`${destination}.partial`)).toBe(false)
  })
})

describe.each([
  ['.zip', 'json'],
  ['', 'markdown'],
] as const)('replacing the export "blog%s" in the %s layout', (extension, layout) => {
  /** @returns the number of posts in each export that was kept beside the new one. */
  async function replaceWith(source: Blog): Promise<readonly number[]> {
    const path = join(destination, `blog${extension}`)
    await runTestExport(source, path, { replace: true, layout })
    const names = readdirSync(dirname(path)).filter((name) => name !== basename(path))
    for (const name of names) expect(name).toMatch(new RegExp(`^blog-\\d{4}-[\\dT-]+${extension}$`))
    const kept = await Promise.all(names.map((name) => readManifestAt(join(destination, name))))
    return kept.map((read) => (read.kind === 'manifest' ? read.manifest.counts.posts : -1)).sort()
  }

  test('leaves one file after a new, a deleted and an erased post', async () => {
    await replaceWith(blog)
    await blog.posts.create({ title: 'Three' }, { by: 'ann' })
    expect(await replaceWith(blog)).toEqual([])
    await blog.posts.save(
      postId,
      { status: 'deleted' },
      { ifMatch: '*', mode: 'change', by: 'ann' },
    )
    expect(await replaceWith(blog)).toEqual([])
    await blog.erasures.erase({ kind: 'post', id: postId }, 'ann')
    expect(await replaceWith(blog)).toEqual([])
  })

  test('keeps the previous export once if the new one has other posts, however many', async () => {
    await replaceWith(blog)
    const { blog: other } = await newBlog()
    for (const title of ['A', 'B', 'C']) await other.posts.create({ title }, { by: 'ann' })
    expect(await replaceWith(other)).toEqual([2])
    expect(await replaceWith(other)).toEqual([2])
    expect(await replaceWith((await newBlog()).blog)).toEqual([2, 3])
  })

  test('keeps the last complete export once while the new ones are incomplete', async () => {
    await replaceWith(blog)
    riak.faults.inject({ call: 'get', type: 'revisions', times: Infinity }, { kind: 'not-found' })
    const { blog: damaged } = await reopenBlog()
    expect(await replaceWith(damaged)).toEqual([2])
    expect(await replaceWith(damaged)).toEqual([2])
  })
})

describe('importing an export', () => {
  test('writes nothing the second time', async () => {
    await runTestExport(blog, destination)
    const { blog: other, riak: store } = await newBlog()
    await runTestRestore(other, destination)
    const puts = store.counts()['put']
    const { report } = await runTestRestore(other, destination)
    expect(sumCounts(report).slice(0, 2)).toEqual([0, 0])
    expect(store.counts()['put']).toBe(puts)
  })

  test('merges with edits made in the target blog', async () => {
    await runTestExport(blog, destination)
    const { blog: other } = await newBlog()
    await runTestRestore(other, destination)
    await other.posts.save(postId, { title: 'Theirs' }, { ifMatch: '*', mode: 'change', by: 'bob' })
    await blog.posts.save(postId, { body: 'ours' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    await runTestExport(blog, `${destination}-later`)
    const { report } = await runTestRestore(other, `${destination}-later`)
    expect(report.of.posts).toMatchObject({ updated: 1, unchanged: 1 })
    expect(await other.posts.read(postId)).toMatchObject({ title: 'Theirs', body: 'ours' })
  })

  test('applies manual edits to a Markdown file', async () => {
    await runTestExport(blog, destination, { layout: 'markdown' })
    const day = (await blog.posts.read(postId))!.publishedAt!.slice(0, 10)
    const file = join(destination, 'posts', `${day}-one`, 'index.md')
    writeFileSync(file, readFileSync(file, 'utf8').replace('second', 'by hand'))
    const { blog: other } = await newBlog()
    const { report, failed } = await runTestRestore(other, destination)
    expect(failed).toEqual([])
    expect(report.edited).toMatchObject({ updated: 1 })
    expect(await other.posts.read(postId)).toMatchObject({ title: 'One', body: 'by hand' })
    expect((await runTestRestore(other, destination)).report.edited).toMatchObject({
      updated: 0,
      unchanged: 1,
    })
  })

  test('reads edited times in the time zone of the site', async () => {
    const time = { type: 'string', format: 'date-time', title: 'Time' } as const
    const schema = {
      type: 'object',
      title: 'Event',
      properties: { starts: time, ends: time },
    } as const
    const kinds = [{ name: 'event', schema }]
    await blog.changeSettings({ timeZone: 'America/New_York', kinds }, 'ann')
    const input = { type: 'event', data: { ends: '2020-03-02' }, publishedAt: '2020-01-01T12:00Z' }
    await blog.posts.save(postId, input, { ifMatch: '*', mode: 'change', by: 'ann' })
    await runTestExport(blog, destination, { layout: 'markdown' })
    const file = join(destination, 'posts', '2020-01-01-one', 'index.md')
    const text = readFileSync(file, 'utf8').replace(/^date: .*/m, 'date: 2020-03-01')
    writeFileSync(file, text.replace('data:', 'data:\n  starts: 2020-03-01 19:00'))
    const { blog: other } = await newBlog()
    await runTestRestore(other, destination)
    expect(await other.posts.read(postId)).toMatchObject({
      publishedAt: '2020-03-01T05:00:00.000Z',
      data: { starts: '2020-03-02T00:00:00.000Z', ends: '2020-03-02' },
    })
  })

  test('rejects only the record whose hash does not match', async () => {
    await runTestExport(blog, destination)
    const file = join(destination, 'blog.ndjson')
    writeFileSync(file, readFileSync(file, 'utf8').replace('"body":"first"', '"body":"forged"'))
    const { blog: other } = await newBlog()
    const { report, failed } = await runTestRestore(other, destination)
    expect(failed).toEqual([expect.stringContaining('does not match its hash')])
    expect(report.damage).toEqual(['blog.ndjson: checksum mismatch'])
    expect(report.of.posts.created).toBe(2)
  })

  test('restores the complete records of a truncated file and counts the broken one', async () => {
    await runTestExport(blog, destination)
    const file = join(destination, 'blog.ndjson')
    truncateSync(file, readFileSync(file).length - 40)
    const { report } = await runTestRestore((await newBlog()).blog, destination)
    expect(report.broken).toBe(1)
    expect(report.damage[0]).toContain('checksum mismatch')
    expect(report.of.posts.created).toBe(2)
  })

  test.each([
    [
      'a newer format',
      (at: string) => {
        rewrite(join(at, 'manifest.json'), '"ringpostExport": 1', '"ringpostExport": 2')
      },
      /format 2.*up to 1/,
    ],
    [
      'a missing checksum file',
      (at: string) => rmSync(join(at, 'SHA256SUMS')),
      /SHA256SUMS is missing/,
    ],
  ])('rejects %s with an explanation', async (_what, corrupt, message) => {
    await runTestExport(blog, destination)
    corrupt(destination)
    const opening = openExportArchive(destination)
    await expect(opening).rejects.toThrow(ArchiveError)
    await expect(opening).rejects.toThrow(message)
  })

  test('does not follow symlinks or paths outside the folder', async () => {
    await runTestExport(blog, destination)
    const outside = folder.at(`outside${n}`)
    renameSync(join(destination, 'blog.ndjson'), outside)
    symlinkSync(outside, join(destination, 'blog.ndjson'))
    appendFileSync(join(destination, 'SHA256SUMS'), `${'0'.repeat(64)}  ../outside${n}\n`)
    const { report } = await runTestRestore((await newBlog()).blog, destination)
    expect(report.of.posts.created).toBe(0)
    const damage = report.damage.join('\n')
    expect(damage).toContain('blog.ndjson is not a regular file')
    expect(damage).toContain('not a valid checksum entry')
  })

  test('reports a truncated zip', async () => {
    const zip = `${destination}.zip`
    await runTestExport(blog, zip)
    truncateSync(zip, readFileSync(zip).length - 30)
    await expect(openExportArchive(zip)).rejects.toThrow(/not a complete zip file/)
  })

  test('stops at the line length limit', async () => {
    await runTestExport(blog, destination)
    writeFileSync(join(destination, 'blog.ndjson'), 'x'.repeat(5_000_000))
    const { report } = await runTestRestore((await newBlog()).blog, destination)
    expect(report.damage.join('\n')).toContain('checksum mismatch')
    expect(report.of.posts.created).toBe(0)
  })
})

/** Opens the same store with empty caches. */
async function reopenBlog(): Promise<{ readonly blog: Blog }> {
  const { blogOn } = await import('../../../support/open-blog.ts')
  return { blog: await blogOn(riak) }
}

function rewrite(file: string, from: string, to: string): void {
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))
}
