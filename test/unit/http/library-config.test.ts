import { expect, test } from 'vitest'

import { createApp } from '../../../src/index.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'

const valid = { publicUrl: 'https://blog.example', secret: 's'.repeat(32) }
/** As called from JavaScript. */
const create = createApp as (options?: object) => ReturnType<typeof createApp>

test.each([
  [undefined, 'config must be an object with publicUrl and secret'],
  [{}, /config\.publicUrl must be .*\nconfig\.secret must be/],
  [{ ...valid, publicUrl: 'localhost:3000' }, 'config.publicUrl must be the URL'],
  [{ ...valid, secret: '' }, 'config.secret must be a random string'],
  [{ ...valid, trustProxy: -1 }, 'config.trustProxy must be the number'],
  [{ ...valid, trustProxy: 'loopback' }, 'config.trustProxy must be the number'],
  [{ ...valid, sendsMail: 'false' }, 'config.sendsMail must be true or false'],
])('createApp rejects the config %j', async (config, message) => {
  const blog = await blogOn(memoryRiak())
  expect(() => create({ blog, config })).toThrow(message)
})

test('createApp names a forgotten await', () => {
  expect(() => create({ blog: Promise.resolve(), config: valid })).toThrow('await openBlog')
  expect(() => create()).toThrow('await openBlog')
})

test('createApp accepts a trailing slash, and warns about a short secret and unknown options', async () => {
  const log = recordingLog()
  const config = { publicUrl: 'https://blog.example/', secret: 'short', trustproxy: 1 }
  const app = createApp({ blog: await blogOn(memoryRiak()), log, config })
  expect(await (await app.request('/robots.txt')).text()).toContain(
    'https://blog.example/sitemap.xml',
  )
  expect(JSON.stringify(log.lines)).toMatch(
    /config\.trustproxy is ignored.*config\.secret can be guessed/,
  )
})
