import { describe, expect, test } from 'vitest'

import { toShortHash } from '../../../buckets/media/urls.ts'
import { limits } from '../../../src/common/limits.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { overrideLimits } from '../../support/limits.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { readMediaBytes } from '../../support/read-media-bytes.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'

const imageBytes = (size: number, seed = 31): Uint8Array =>
  Uint8Array.from({ length: size }, (_, n) => (n * seed) % 251)
const metadata = { name: 'a.png', contentType: 'image/png', by: 'ann' }

/** Rewrites a file in a legacy format, without `field` or index entries. */
async function storeWithout(field: string, riak: RiakKv, hash: string): Promise<void> {
  const at = { type: 'media', bucket: 'blog', key: hash }
  const { siblings, context } = (await riak.get(at))!
  const old = JSON.parse(new TextDecoder().decode(siblings[0]!.value)) as Record<string, unknown>
  const value = new TextEncoder().encode(JSON.stringify({ ...old, [field]: undefined }))
  await riak.put(at, { value, contentType: 'application/json' }, { context })
}

describe('media files', () => {
  test.each([
    ...[0, 1, 1_000, 1_001, 3_050].map((size) => [size, 1_000] as const),
    [limits.mediaChunkBytesMax + 1, limits.mediaChunkBytesMax] as const,
  ])(
    'a %i-byte file in chunks of %i bytes round-trips in full and by range',
    async (size, chunkBytes) => {
      overrideLimits({ mediaChunkBytesMax: chunkBytes })
      const blog = await blogOn(memoryRiak())
      const bytes = imageBytes(size)
      const { file, isNew } = await blog.media.put({ ...metadata, bytes })
      expect([file.hash.length, file.byteLength, file.name, isNew]).toEqual([
        64,
        size,
        'a.png',
        true,
      ])
      expect(Buffer.compare((await readMediaBytes(blog.media, file.hash))!, bytes)).toBe(0)
      const opened = (await blog.media.open(file.hash))!
      for (const [start, end] of [
        [0, 1],
        [chunkBytes - 1, chunkBytes + 2],
        [1, size],
        [size - 1, size],
      ] as const) {
        if (start < 0 || end > size || start >= end) continue
        const pieces: Uint8Array[] = []
        for await (const piece of opened.bytes(start, end)) pieces.push(piece)
        expect(Buffer.compare(Buffer.concat(pieces), bytes.subarray(start, end))).toBe(0)
      }
    },
  )

  test('a range read fetches only the chunks that it needs', async () => {
    overrideLimits({ mediaChunkBytesMax: 1_000 })
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(5_000) })
    const opened = (await blog.media.open(file.hash))!
    const before = riak.counts()['get'] ?? 0
    for await (const piece of opened.bytes(3_050, 3_060)) expect(piece.length).toBe(10)
    expect((riak.counts()['get'] ?? 0) - before).toBe(1)
  })

  test('a repeated upload is deduplicated and only adds its uploader', async () => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const blog = await blogOn(riak, { clock })
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    const puts = riak.counts()['put']
    clock.advance(60_000)
    await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    expect(riak.counts()['put']).toBe(puts)
    const again = await blog.media.put({ ...metadata, bytes: imageBytes(10), by: 'bob' })
    expect(again).toEqual({ file, isNew: false })
    const copy = await blog.media.put({ ...metadata, bytes: imageBytes(10), name: 'A.png' })
    expect(copy).toEqual({ file, isNew: false })
    expect(riak.counts()['put']).toBe(puts! + 1)
  })

  test('reads distinguish a missing chunk, a corrupt chunk and an unknown hash', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { hash } = (await blog.media.put({ ...metadata, bytes: imageBytes(10) })).file
    const at = { type: 'media', bucket: 'blog', key: `${hash}/0` }
    const { context } = (await riak.get(at))!
    const bytes = { value: imageBytes(11).subarray(1), contentType: 'application/octet-stream' }
    await riak.put(at, bytes, { context })
    await expect(readMediaBytes(blog.media, hash)).rejects.toMatchObject({
      code: 'BLOG_UNREADABLE_VALUE',
    })
    riak.faults.inject({ call: 'get', key: `${hash}/0`, times: 2 }, { kind: 'not-found' })
    await expect(readMediaBytes(blog.media, hash)).rejects.toMatchObject({ code: 'BLOG_UNSETTLED' })
    expect(await blog.media.open('0'.repeat(64))).toBeUndefined()
    expect(await blog.media.open('../x')).toBeUndefined()
  })

  test('a corrupt chunk fails the stream before its end', async () => {
    overrideLimits({ mediaChunkBytesMax: 1_000 })
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { hash } = (await blog.media.put({ ...metadata, bytes: imageBytes(2_050) })).file
    const at = { type: 'media', bucket: 'blog', key: `${hash}/1` }
    const { context } = (await riak.get(at))!
    const bytes = { value: new Uint8Array(1_000), contentType: 'application/octet-stream' }
    await riak.put(at, bytes, { context })
    let received = 0
    const read = async (): Promise<void> => {
      for await (const piece of (await blog.media.open(hash))!.bytes()) received += piece.length
    }
    await expect(read()).rejects.toMatchObject({ code: 'BLOG_UNREADABLE_VALUE' })
    expect(received).toBeLessThan(2_050)
  })
})

describe('a short media URL', () => {
  const digits = (file: { shortName?: string }): string => /(\w{12})\./.exec(file.shortName!)![1]!

  test('resolves to its file and is cached after the first read', async () => {
    const riak = memoryRiak()
    const { file } = await (await blogOn(riak)).media.put({ ...metadata, bytes: imageBytes(10) })
    expect(file.shortName).toMatch(/^a-[0-9a-v]{12}\.png$/)
    const blog = await blogOn(riak)
    const reads = async (): Promise<number> => {
      const before = riak.counts()['get'] ?? 0
      expect(await readMediaBytes(blog.media, digits(file))).toEqual(Buffer.from(imageBytes(10)))
      return (riak.counts()['get'] ?? 0) - before
    }
    expect([await reads(), await reads()]).toEqual([3, 2])
    expect(await blog.media.open('vvvvvvvvvvvv')).toBeUndefined()
  })

  test('is assigned to a legacy file when it is uploaded again', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    await storeWithout('shortName', riak, file.hash)
    await riak.delete({ type: 'media', bucket: 'blog', key: `short/${digits(file)}` })
    expect((await blog.media.open(file.hash))?.shortName).toBeUndefined()
    const again = await blog.media.put({ ...metadata, bytes: imageBytes(10), name: 'b.png' })
    expect(again.file.shortName).toBe(file.shortName)
    expect((await (await blogOn(riak)).media.open(digits(file)))?.hash).toBe(file.hash)
  })

  test('is not assigned if another file owns the hash prefix', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    const hash = (await blog.media.put({ ...metadata, bytes: imageBytes(11) })).file.hash
    await blog.erasures.erase(
      { kind: 'post', id: await createPostWithImage(blog, `/media/${hash}/a`) },
      'ann',
    )
    const key = `short/${digits({ shortName: `${toShortHash(hash)}.png` })}`
    await blogOn(riak)
    const value = new TextEncoder().encode(JSON.stringify({ schema: 1, hashes: [file.hash] }))
    await riak.put(
      { type: 'media', bucket: 'blog', key },
      { value, contentType: 'application/json' },
    )
    const again = (await blog.media.put({ ...metadata, bytes: imageBytes(11) })).file
    expect([again.hash, again.shortName]).toEqual([hash, undefined])
  })

  test('is equivalent to the long URL when an erasure checks for references', async () => {
    const blog = await blogOn(memoryRiak())
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    const one = await createPostWithImage(blog, `/media/${file.shortName!}`)
    const other = await createPostWithImage(blog, `/media/${file.hash}/a.png`)
    await blog.erasures.erase({ kind: 'post', id: one }, 'ann')
    expect(await blog.media.open(file.hash)).toBeDefined()
    const last = await createPostWithImage(blog, `/media/${file.shortName!}`)
    await blog.erasures.erase({ kind: 'post', id: other }, 'ann')
    expect(await blog.media.open(file.hash)).toBeDefined()
    await blog.erasures.erase({ kind: 'post', id: last }, 'ann')
    expect(await blog.media.open(file.hash)).toBeUndefined()
    expect(await blog.media.open(digits(file))).toBeUndefined()
  })

  async function createPostWithImage(blog: Blog, path: string): Promise<string> {
    const { post } = await blog.posts.create({ title: 'A', body: `![A](${path})` }, { by: 'ann' })
    return post.id
  }
})

describe('a resized image', () => {
  test('is erased with its original', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    const body = `![A](/media/${file.hash}/a.png)`
    const { post } = await blog.posts.create({ title: 'A', body }, { by: 'ann' })
    await blog.media.storeResized(file.hash, 480, imageBytes(5))
    await blog.media.storeResized(file.hash, 480, imageBytes(5))
    expect(await blog.media.readResized(file.hash, 480)).toEqual(imageBytes(5))
    await blog.erasures.erase({ kind: 'post', id: post.id }, 'ann')
    expect(await blog.media.readResized(file.hash, 480)).toBeUndefined()
    // Simulates another server resizing the image during the erasure.
    await blog.media.storeResized(file.hash, 480, imageBytes(5))
    expect(await blog.media.readResized(file.hash, 480)).toBeUndefined()
  })

  test('is ignored by the media library and index verification', async () => {
    const blog = await blogOn(memoryRiak())
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    await blog.media.storeResized(file.hash, 480, imageBytes(5))
    expect((await blog.media.page({ limit: 10 })).files).toEqual([file])
    expect(await blog.jobs.verify()).toEqual([])
  })
})

describe('the media library', () => {
  const names = async (blog: Blog, request: object = {}): Promise<readonly string[]> =>
    (await blog.media.page({ limit: 10, ...request })).files.map(({ name }) => name)

  test('paginates files newest first without duplicates', async () => {
    const clock = fakeClock()
    const blog = await blogOn(memoryRiak(clock), { clock })
    for (let n = 0; n < 5; n++) {
      await blog.media.put({ ...metadata, bytes: imageBytes(9, n + 2), name: `${n}.png` })
      clock.advance(1_000)
    }
    const first = await blog.media.page({ limit: 3 })
    expect(first.files.map(({ name }) => name)).toEqual(['4.png', '3.png', '2.png'])
    expect(first.files[0]).toMatchObject({ by: 'ann', addedAt: '2026-11-23T12:00:04.000Z' })
    const rest = await blog.media.page({ limit: 3, cursor: first.next! })
    expect([rest.files.map(({ name }) => name), rest.next]).toEqual([['1.png', '0.png'], null])
    expect((await blog.media.page({ limit: 5 })).next).toBeNull()
    await expect(blog.media.page({ limit: 5, cursor: 'x' })).rejects.toMatchObject({
      code: 'BLOG_BAD_REQUEST',
    })
  })

  test('searches file names, ignoring case and accents', async () => {
    const blog = await blogOn(memoryRiak())
    await blog.media.put({ ...metadata, bytes: imageBytes(1), name: 'Zoë am See.png' })
    await blog.media.put({ ...metadata, bytes: imageBytes(2), name: 'river.png' })
    expect(await names(blog, { find: 'zoe SEE' })).toEqual(['Zoë am See.png'])
    expect(await names(blog, { find: 'zoe river' })).toEqual([])
  })

  test('lists a file once after uploads on both sides of a partition', async () => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const blog = await blogOn(riak, { clock })
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    const at = { type: 'media', bucket: 'blog', key: file.hash }
    const [stored] = (await riak.get(at))!.siblings
    const value = JSON.parse(new TextDecoder().decode(stored!.value)) as { added: { atMs: number } }
    value.added.atMs += 5
    const later = 8_640_000_000_000_000 - value.added.atMs
    await riak.put(at, {
      value: new TextEncoder().encode(JSON.stringify(value)),
      contentType: 'application/json',
      indexes: [{ field: 'added_bin', value: `all/${later}/${file.hash}` }],
    })
    expect(await names(blog)).toEqual(['a.png'])
  })

  test('verify ignores the tombstone of an erased file', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    await riak.delete({ type: 'media', bucket: 'blog', key: file.hash })
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('has unindexed legacy files reported by verify and added by rebuild', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const { file } = await blog.media.put({ ...metadata, bytes: imageBytes(10) })
    await storeWithout('added', riak, file.hash)
    expect(await names(blog)).toEqual([])
    expect(await blog.jobs.verify()).toMatchObject([{ kind: 'missing', id: file.hash }])
    expect((await blog.jobs.rebuild()).written).toBe(1)
    expect(await names(blog)).toEqual(['a.png'])
    expect((await blog.media.open(file.hash))?.addedAt).toBeNull()
    expect(await blog.jobs.verify()).toEqual([])
    expect((await blog.jobs.rebuild()).written).toBe(0)
  })
})
