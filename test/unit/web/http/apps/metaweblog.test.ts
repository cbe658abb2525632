import { afterAll, beforeAll, expect, test } from 'vitest'

import { readCall } from '../../../../../src/web/http/apps/metaweblog/xml-rpc.ts'
import type { XmlStruct, XmlValue } from '../../../../../src/web/http/apps/metaweblog/xml-rpc.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import {
  apiToken,
  metaWeblogClient,
  sendXml,
  xmlCall,
  xmlParams,
  type MetaWeblogClient,
} from '../../../../support/app-client.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createBlogServer, writerAt, type Server } from '../../../../support/writers.ts'

let blog: Blog
let server: Server
let token: string
beforeAll(async () => {
  blog = await blogOn(memoryRiak(), { isSingleNode: true })
  server = createBlogServer(blog)
  token = await apiToken(blog)
})
afterAll(() => blog.stop())

const send = (body: string): Promise<XmlValue> => sendXml(server, body)
const call: MetaWeblogClient = (...args) => metaWeblogClient(server, token)(...args)

test('a MetaWeblog app discovers the blog, publishes with an image, lists and deletes', async () => {
  const [, rsd] = /rel="EditURI"[^>]* href="([^"]+)"/.exec(
    await (await server.request('/')).text(),
  )!
  expect(await (await server.request(rsd!)).text()).toContain(
    'apiLink="https://blog.example/xmlrpc"',
  )
  expect(await call('getUsersBlogs', '')).toMatchObject([
    { blogid: 'blog', url: 'https://blog.example/' },
  ])
  const bits = 'R0lGODlhAQABAAAAACH5BAEKAAEALAAA\nAAABAAEAAAICTAEAOw=='
  const { url } = (await call('newMediaObject', 'blog', { name: 'dot.gif', bits })) as {
    url: string
  }
  expect((await server.request(url)).headers.get('content-type')).toBe('image/gif')

  const dateCreated = new Date('2020-02-03T04:05:06Z')
  const post = {
    title: 'Fish & chips',
    description: `<p><img src="${url}"></p>`,
    categories: ['Food'],
    mt_keywords: 'sea, salt',
    dateCreated,
  }
  const id = (await call('newPost', 'blog', post, true)) as string
  expect(await (await server.request('/posts/fish-chips')).text()).toContain(
    `<img src="${new URL(url).pathname}"`,
  )
  expect(await call('getRecentPosts', 'blog', 5)).toMatchObject([
    { postid: id, title: post.title, categories: ['Food', 'salt', 'sea'], dateCreated },
  ])
  await blog.settle()
  expect(await call('getCategories', 'blog')).toContainEqual(
    expect.objectContaining({ title: 'Food' }),
  )
  expect(
    await send(xmlCall('blogger.deletePost', xmlParams(['', id, 'anybody', token, true]))),
  ).toBe(true)
  expect((await server.request('/posts/fish-chips')).status).toBe(410)
})

test.each(['published', 'draft'] as const)(
  'a MetaWeblog round trip leaves a %s post unchanged',
  async (status) => {
    const body = '# A  <b>\n\n    code & ]]> \u001b 🐟\n\nNote[^1]  \n\n[^1]: &amp; $x_1$\n'
    const relations = [{ type: 'cites', to: 'https://other.example/' }]
    const fields = {
      title: `Whole ${status}`,
      body,
      summary: 'In short',
      tags: ['C, and C++'],
      aliases: [`old/${status}`],
      relations,
      commentsClosed: true,
      status,
    }
    const { post } = await blog.posts.create(fields, { by: 'ann' })
    const struct = (await call('getPost', post.id)) as XmlStruct
    expect(await call('editPost', post.id, struct, status === 'published')).toBe(true)
    expect(await blog.posts.read(post.id)).toEqual(post)
  },
)

test('a MetaWeblog edit is merged with a concurrent save', async () => {
  const id = (await call(
    'newPost',
    'blog',
    { title: 'Ours', description: 'A.\n\nB.\n\nC.' },
    false,
  )) as string
  const struct = (await call('getPost', id)) as XmlStruct
  await blog.posts.save(
    id,
    { title: 'Hers', body: 'A, too.\n\nB.\n\nC.' },
    { ifMatch: '*', mode: 'change', by: 'ann' },
  )
  await call('editPost', id, { ...struct, description: 'A.\n\nB.\n\nC, too.' }, false)
  expect(await blog.posts.read(id)).toMatchObject({
    title: 'Hers',
    body: 'A, too.\n\nB.\n\nC, too.',
    status: 'draft',
    publishedAt: null,
  })
})

test('MetaWeblog rejects account passwords and tokens with an insufficient scope', async () => {
  await writerAt(server, blog, 'ann', 'admin')
  const newPost = (password: string): Promise<XmlValue> =>
    send(xmlCall('metaWeblog.newPost', xmlParams(['blog', 'ann', password, { title: 'No' }, true])))
  expect(await newPost('the words of ann')).toMatchObject({ faultCode: 403 })
  expect(await newPost(await apiToken(blog, 'read'))).toMatchObject({ faultCode: 401 })
})

test('XML-RPC rejects entities, multicall, deep nesting and malformed documents', async () => {
  const validCall = xmlCall('metaWeblog.getUsersBlogs', xmlParams(['', '', token]))
  for (const xml of [
    `<!DOCTYPE methodCall [<!ENTITY a "b">]>${validCall}`,
    validCall.slice(0, -30),
    xmlCall('metaWeblog.getPost', '<value>'.repeat(1_000)),
    xmlCall('metaWeblog.getPost', '<param><value><string>a <b>tag</b></string></value></param>'),
  ]) {
    expect(await send(xml)).toMatchObject({ faultCode: 400 })
  }
  expect(await send(xmlCall('system.multicall', ''))).toMatchObject({ faultCode: -32_601 })
})

test('XML-RPC accepts other encodings and untyped string values', () => {
  const params =
    '<param><value>Gr\u00fc\u00df &#x1F41F; <![CDATA[<!DOCTYPE html>]]></value></param>'
  const xml = `<?xml version="1.0" encoding="ISO-8859-1"?>${xmlCall('any', params)}`
  expect(readCall(Buffer.from(xml, 'latin1')).params).toEqual(['Grüß 🐟 <!DOCTYPE html>'])
})
