/** Receiving Webmentions whose source page is served by a local HTTP server. */

import { once } from 'node:events'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { gzipSync } from 'node:zlib'
import { afterEach, beforeEach, expect, test } from 'vitest'

import { publicDownloads } from '../../src/common/adapters/public-downloads.ts'
import { fillSampleBlog } from '../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../support/test-app.ts'

const target = 'https://blog.example/posts/short'

let app: TestApp
let server: Server
let handler: RequestListener
let source: string

beforeEach(async () => {
  server = createServer((request, response) => handler(request, response)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  source = `http://127.0.0.1:${(server.address() as AddressInfo).port}/note`
  app = openTestApp({ downloads: publicDownloads({ isAllowed: (host) => host === '127.0.0.1' }) })
  await fillSampleBlog(app.blog)
})

afterEach(() => {
  server.closeAllConnections()
  server.close()
})

const sendMention = async (): Promise<string> =>
  (await app.form('/webmention', { source, target })).text()
const findMention = async () =>
  (await app.blog.comments.queue({ status: 'pending', limit: 5, find: 'note' })).comments[0]

test('verifies a redirected, gzipped, windows-1251 source and removes the mention after a 410', async () => {
  handler = ({ url }, response) => {
    if (url === '/note') return void response.writeHead(301, { location: '/notes/1' }).end()
    const headers = {
      'content-type': 'text/html; charset=windows-1251',
      'content-encoding': 'gzip',
    }
    const title = Buffer.from('\xd5\xeb\xe5\xe1', 'latin1')
    const page = Buffer.concat([
      Buffer.from('<title>'),
      title,
      Buffer.from(`</title><a href="${target}">`),
    ])
    response.writeHead(200, headers).end(gzipSync(page))
  }
  expect(await sendMention()).toContain('Thank you')
  expect((await findMention())?.body).toContain('[Хлеб]')
  handler = (_request, response) => void response.writeHead(410).end()
  expect(await sendMention()).toContain('removed')
  expect(await findMention()).toBeUndefined()
})
