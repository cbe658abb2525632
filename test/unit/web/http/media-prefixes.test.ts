/** An upload's URL has the base path in the API, and names the file whatever its prefix. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import sharp from 'sharp'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'

import { mediaPath } from '../../../../buckets/media/urls.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { removeMediaPrefixes } from '../../../../src/store/blog/actions/media-prefixes.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { renderNewsletter } from '../../../support/newsletter-email.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import {
  exportsFolder,
  newBlog,
  runTestExport,
  runTestRestore,
} from '../../../support/round-trip.ts'
import { createPost } from '../../../support/save-post.ts'
import { openTestApp } from '../../../support/test-app.ts'
import { createBlogServer } from '../../../support/writers.ts'

const create = { width: 30, height: 20, channels: 3, background: 'grey' } as const
const png = { bytes: await sharp({ create }).png().toBuffer(), name: 'a.png' }
/** Its name has the form of an upload's. */
const foreign = '/shop/media/header-illustration.png'

let blog: Blog
let image: string
let hash: string

beforeEach(async () => {
  blog = await blogOn(memoryRiak())
  const { file } = await blog.media.put({ ...png, contentType: 'image/png', by: 'ann' })
  image = mediaPath(file)
  hash = file.hash
})

test('the API returns an upload’s URL with the base path', async () => {
  const app = openTestApp({ publicUrl: 'https://example.com/blog' })
  onTestFinished(() => app.close())
  await app.blog.media.put({ ...png, contentType: 'image/png', by: 'ann' })
  const listed = await (await app.send('GET', '/blog/api/media')).json()
  expect(listed).toMatchObject({ media: [{ url: `/blog${image}` }] })
})

test('only a relative path that ends in a stored file’s name loses its prefix', async () => {
  const resized = image.replace('/media', '/media/800')
  for (const path of [image, `${image}?format=jpeg#a`, resized, `/media/${hash}/a.png`])
    for (const prefix of ['/blog', '/a/b.c', '/en/media', '..', '../..', 'blog'])
      expect(await removeMediaPrefixes(blog.media, prefix + path)).toBe(path)
  const prefixes = ['', 'https://a.example/b', '//a.example', '//a.example/b', '/go?to=/blog']
  const others = [foreign, '/assets/media/x.png', `/blog${image}/more`, `/blog${image}x`]
  for (const url of [...prefixes.map((prefix) => prefix + image), ...others])
    expect(await removeMediaPrefixes(blog.media, url)).toBe(url)
})

test.each(['', '/blog', '/news'])('a pasted URL works on a blog at "%s"', async (base) => {
  const url = `https://example.com${base}`
  const audio = { bytes: Buffer.alloc(77, 7), name: 'a.mp3', contentType: 'audio/mpeg', by: 'ann' }
  const episode = mediaPath((await blog.media.put(audio)).file)
  const body = `![A](/blog${image}) ![B](${foreign}) \`/blog${image}\`\n\n<audio src="/blog${episode}"></audio>`
  await blog.changeSettings({ look: { logo: `/blog${image}` } }, 'ann')
  const email = await renderNewsletter(blog, { slug: 'tea', body }, url)
  expect(email.html.split(`src="${url}${image}"`)).toHaveLength(3)
  await blog.settle()
  const server = createBlogServer(blog, url)
  const read = async (path: string) => (await server.request(base + path)).text()
  const html = await read('/posts/tea')
  expect(html).toContain(`<img src="${base}${image}" width="30" height="20"`)
  expect(html).toMatch(new RegExp(`<img class="logo" src="${base}${image}"[^>]* width="30"`))
  expect(html).toContain(`<meta property="og:image" content="${url}${image}">`)
  expect(html).toContain(`<audio src="${base}${episode}"`)
  expect(html).toContain(`<img src="${foreign}"`)
  expect(html).toContain(`<code>/blog${image}</code>`)
  expect(await read('/feed.rss')).toContain(`<enclosure url="${url}${episode}" length="77"`)
  expect(JSON.parse(await read('/api/posts'))).toMatchObject({ posts: [{ cover: url + image }] })
  expect((await blog.media.usage(hash, undefined)).postIds).toHaveLength(1)
})

test('a post is shown, but not cached, while its file cannot be read', async () => {
  const { id } = await createPost(blog, { body: `![A](/old${image})` })
  const server = createBlogServer(blog)
  const read = async () => {
    const headers = { 'cache-control': 'no-cache' }
    return (await server.request(`/api/posts/${id}`, { headers })).text()
  }
  const open = vi.spyOn(blog.media, 'open')
  open.mockRejectedValue(new OperationError('BLOG_UNSETTLED', 'a node is down'))
  expect(await read()).toContain(`src=\\"/old${image}`)
  open.mockRestore()
  expect(await read()).toContain(`src=\\"${image}`)
})

test('an export links to the file, and a restore keeps the stored text', async () => {
  const body = `![A](/blog${image}) ![B](${foreign})`
  const { id } = await createPost(blog, { title: 'Tea', body })
  const folder = exportsFolder()
  onTestFinished(() => folder.remove())
  const path = folder.at('markdown')
  await runTestExport(blog, path, { layout: 'markdown' })
  const file = join(path, 'posts', readdirSync(join(path, 'posts'))[0] ?? '', 'index.md')
  const text = readFileSync(file, 'utf8')
  expect(text).toContain(`![A](../..${image}) ![B](${foreign})`)
  expect(readFileSync(path + image)).toEqual(png.bytes)
  writeFileSync(file, text.replace('title: Tea', 'title: Chai'))
  const restored = await newBlog()
  await runTestRestore(restored.blog, path)
  expect(await restored.blog.posts.read(id)).toMatchObject({ title: 'Chai', body })
})
