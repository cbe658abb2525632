import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'

import { afterAll, expect, test } from 'vitest'

import {
  runTestRestore,
  runTestExport,
  exportsFolder,
  newBlog,
} from '../../../support/round-trip.ts'
import { readMediaBytes } from '../../../support/read-media-bytes.ts'

const folder = exportsFolder()
afterAll(() => {
  folder.remove()
})

test('a Markdown export resolves both short and long media URLs to exported files', async () => {
  const { blog } = await newBlog()
  const bytes = new Uint8Array([1, 2, 3])
  const about = { contentType: 'image/png', by: 'ann' }
  const { file } = await blog.media.put({ ...about, bytes, name: 'My boat.png' })
  const body = `![A](/media/${file.shortName!})\n\n![B](/media/${file.hash}/My%20boat.png)\n`
  const input = { title: 'Boats', body, status: 'published' } as const
  const { post } = await blog.posts.create(input, { by: 'ann' })
  const destination = folder.at('boats')
  await runTestExport(blog, destination, { layout: 'markdown' })

  const at = join(destination, 'posts', readdirSync(join(destination, 'posts'))[0]!, 'index.md')
  const links = [...readFileSync(at, 'utf8').matchAll(/\((\.\.[^)]+)\)/g)].map(([, to]) => to!)
  expect(links).toHaveLength(2)
  for (const link of links) expect(existsSync(join(dirname(at), decodeURI(link))), link).toBe(true)

  const { blog: empty } = await newBlog()
  const { report, failed } = await runTestRestore(empty, destination)
  expect([failed, report.damage]).toEqual([[], []])
  expect((await empty.posts.read(post.id))?.body).toBe(body)
  const digits = /\w{12}(?=\.)/.exec(file.shortName!)![0]
  expect(await readMediaBytes(empty.media, digits)).toEqual(Buffer.from(bytes))
})

test('the posts folder of a Markdown export contains no private records', async () => {
  const { blog } = await newBlog()
  await blog.posts.create({ title: 'Boats', status: 'published' }, { by: 'ann' })
  const destination = folder.at('for-hugo')
  await runTestExport(blog, destination, { layout: 'markdown' })
  const published = readdirSync(join(destination, 'posts'), {
    recursive: true,
    withFileTypes: true,
  })
  expect(published.filter((each) => each.isFile()).map(({ name }) => name)).toEqual(['index.md'])
})

test('a Markdown export handles post and file names that are too long for the file system', async () => {
  const { blog } = await newBlog()
  const title = '長'.repeat(120)
  const { post } = await blog.posts.create({ title, status: 'published' }, { by: 'ann' })
  expect(post.slug).toBe(title)
  const about = { contentType: 'image/png', by: 'ann', bytes: new Uint8Array([1]) }
  await blog.media.put({ ...about, name: `${title}.png` })
  const destination = folder.at('long-names')
  expect((await runTestExport(blog, destination, { layout: 'markdown' })).missing).toEqual([])
  const { blog: empty } = await newBlog()
  expect((await runTestRestore(empty, destination)).failed).toEqual([])
  expect((await empty.posts.read(post.id))?.title).toBe(title)
})
