/** Every feature that reads a post's text covers every field that holds text, including newly declared ones. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'

import { afterAll, describe, expect, test } from 'vitest'

import { textFieldNames } from '../../../buckets/posts/fields/post-fields.ts'
import { toSearchPost } from '../../../src/search/search-post.ts'
import type { PostInput } from '../../../src/store/blog/blog.ts'
import { readMediaBytes } from '../../support/read-media-bytes.ts'
import { exportsFolder, newBlog, runTestExport } from '../../support/round-trip.ts'

const folder = exportsFolder()
afterAll(() => {
  folder.remove()
})

type WithText = (text: string) => PostInput

const fields: readonly (readonly [string, WithText])[] = [
  ...['body', ...textFieldNames].map(
    (name) => [name, (text: string) => ({ [name]: text })] as const,
  ),
  ['a custom field', (text) => ({ type: 'recipe', data: { note: text } })],
  ['a custom list', (text) => ({ type: 'recipe', data: { steps: ['Stir', text] } })],
]

describe.each(fields)('text in %s', (name, withText) => {
  async function publish() {
    const { blog } = await newBlog()
    const upload = { contentType: 'image/png', by: 'ann', name: 'boat.png' }
    const { file } = await blog.media.put({ ...upload, bytes: new Uint8Array([1, 2, 3]) })
    // An export has a file under this name only if a post links to it.
    const url = `/media/${file.hash}/other-name.png`
    const input = { title: 'Boats', status: 'published', ...withText(`catamaran ${url}`) } as const
    const { post } = await blog.posts.create(input, { by: 'ann' })
    return { blog, file, url, post }
  }

  test('is indexed for search', async () => {
    const { post } = await publish()
    expect(toSearchPost({ post, changedMs: 1 }, {}).text).toContain('catamaran')
  })

  test('is found in the admin post list', async () => {
    const { blog, post } = await publish()
    const page = await blog.adminPosts.page({
      statusFilter: 'published',
      find: 'catamaran',
      limit: 10,
    })
    expect(page.posts).toMatchObject([{ id: post.id }])
  })

  test('counts as a use of the file that it links to', async () => {
    const { blog, file, post } = await publish()
    expect((await blog.media.usage(file.hash)).postIds).toEqual([post.id])
  })

  test('keeps that file when another post that links to it is erased', async () => {
    const { blog, file, url } = await publish()
    const other = await blog.posts.create({ title: 'Other', body: url }, { by: 'ann' })
    await blog.erasures.erase({ kind: 'post', id: other.post.id }, 'ann')
    expect(await readMediaBytes(blog.media, file.hash)).toEqual(Buffer.from([1, 2, 3]))
  })

  test('has that file erased with its own post', async () => {
    const { blog, post } = await publish()
    const record = await blog.erasures.erase({ kind: 'post', id: post.id }, 'ann')
    expect(record?.counts.files).toBe(1)
  })

  test('has that file under the linked name in a Markdown export', async () => {
    const { blog, url } = await publish()
    const destination = folder.at(name.replaceAll(' ', '-'))
    await runTestExport(blog, destination, { layout: 'markdown' })
    expect(existsSync(join(destination, url))).toBe(true)
  })
})
