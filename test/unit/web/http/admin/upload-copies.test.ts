/** Uploading bytes that the blog already has never renames the file, and only some users may restore it that way. */

import { describe, expect, test } from 'vitest'

import { sha256 } from '../../../../../src/common/encoding/ids.ts'
import type { Role } from '../../../../../src/store/blog/blog.ts'
import {
  apiToken,
  appToken,
  metaWeblogClient,
  micropubClient,
} from '../../../../support/app-client.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../../support/partitioned-blogs.ts'
import { createBlogServer, writerAt } from '../../../../support/writers.ts'

const content = '%PDF-1.4\nPrices.\n%%EOF\n'
const hash = sha256(content)
const stored = { bytes: Buffer.from(content), contentType: 'application/pdf', by: 'owner' }

async function openSite(role: Role) {
  const blog = await blogOn(memoryRiak())
  const server = createBlogServer(blog)
  const user = await writerAt(server, blog, 'cleo', role)
  const { file } = await blog.media.put({ ...stored, name: 'prices.pdf' })
  const body = new FormData()
  body.set('file', new File([content], 'Avoid.pdf'))
  const viaAdmin = async (accept: string) => {
    const account = await blog.authors.read('cleo')
    const { token } = await blog.sessions.start(account!, { agent: 'a test' })
    const headers = { cookie: `ringpost_session=${token}`, 'sec-fetch-site': 'same-origin', accept }
    return (await server.request('/admin/media', { method: 'POST', headers, body })).text()
  }
  const viaMicropub = async (token: string) =>
    (await micropubClient(server, token).send(body, '/micropub/media')).text()
  const uploads = {
    'the form': () => viaAdmin('text/html'),
    'the editor': () => viaAdmin('application/json'),
    Micropub: async () => viaMicropub(await appToken(server, user, 'create media')),
    async MetaWeblog() {
      const call = metaWeblogClient(server, await appToken(server, user, 'create media'))
      const sent = { name: 'Avoid.pdf', bits: btoa(content) }
      return JSON.stringify(await call('newMediaObject', 'blog', sent))
    },
  }
  return { blog, file, uploads, viaMicropub }
}

describe.each(['the form', 'the editor', 'Micropub', 'MetaWeblog'] as const)(
  'a copy sent with %s',
  (way) => {
    test('leaves the file as it is', async () => {
      const { blog, file, uploads } = await openSite('contributor')
      await uploads[way]()
      expect((await blog.media.page({ limit: 10, by: 'cleo' })).files).toEqual([file])
    })

    test.each(['contributor', 'author'] as const)(
      'tells a %s to ask an editor for a deleted file',
      async (role) => {
        const { blog, uploads } = await openSite(role)
        await blog.media.remove(hash, 'owner')
        expect(await uploads[way]()).toContain('Ask an editor')
        expect(await blog.media.open(hash)).toBeUndefined()
      },
    )

    test('restores a deleted file for an editor', async () => {
      const { blog, uploads } = await openSite('editor')
      await blog.media.remove(hash, 'owner')
      await uploads[way]()
      expect((await blog.media.open(hash))?.name).toBe('Avoid.pdf')
    })
  },
)

test('an API token restores a deleted file from an app', async () => {
  const { blog, viaMicropub } = await openSite('contributor')
  await blog.media.remove(hash, 'owner')
  await viaMicropub(await apiToken(blog))
  expect(await blog.media.open(hash)).toBeDefined()
})

test('concurrent first uploads converge on one name', async () => {
  const { a, b, heal } = await partitionedBlogs()
  await a.media.put({ ...stored, name: 'prices.pdf' })
  await b.media.put({ ...stored, name: 'list.pdf' })
  await heal()
  for (const { media } of [a, b]) expect((await media.open(hash))?.name).toBe('list.pdf')
})
