import { createHmac, createSecretKey } from 'node:crypto'
import { expect, test } from 'vitest'

import { checkConfig } from '../../../../src/web/http/context/check-config.ts'
import { createApp, openBlog } from '../../../../src/index.ts'
import { cryptoRandom } from '../../../../src/common/adapters/crypto-random.ts'
import { memoryRiak, recordingLog } from '../../../support/open-blog.ts'

const valid = { publicUrl: 'https://blog.example', secret: 's'.repeat(32) }
/** As called from JavaScript. */
const create = createApp as (options?: object) => ReturnType<typeof createApp>

const openMemoryBlog = () => openBlog({ riak: memoryRiak(), site: 'blog', isSingleNode: true })

test.each([
  [undefined, 'config must be an object with publicUrl and secret'],
  [{}, 'config.publicUrl must be the URL'],
  [{ ...valid, publicUrl: 'blog.example' }, 'config.publicUrl must be the URL'],
])('createApp rejects the config %j', async (config, message) => {
  const blog = await openMemoryBlog()
  expect(() => create({ blog, config })).toThrow(message)
})

test.each([
  ['publicUrl', 'localhost:3000'],
  ['secret', ''],
  ['secret', undefined],
  ['trustProxy', -1],
  ['trustProxy', 'loopback'],
  ['sendsMail', 'false'],
  ['sharedCacheSeconds', 'five'],
  ['setup', false],
])('createApp warns about %s: %j, and serves pages', async (name, value) => {
  const log = recordingLog()
  const app = create({ blog: await openMemoryBlog(), log, config: { ...valid, [name]: value } })
  expect((await app.request('/')).status).toBe(200)
  expect(JSON.stringify(log.lines)).toContain(`config.${name} must be`)
  await app.close()
})

test('a binary secret signs with its exact bytes, and an empty secret never signs', () => {
  const sign = (key: string | Buffer) => createHmac('sha256', key).digest('hex')
  const signWithConfig = (secret: unknown) =>
    sign(checkConfig({ ...valid, secret }, recordingLog(), cryptoRandom()).secret)
  const bytes = Buffer.alloc(32, 0xfe)
  for (const secret of [bytes, new Uint8Array(bytes), createSecretKey(bytes)])
    expect(signWithConfig(secret)).toBe(sign(bytes))
  for (const secret of ['', Buffer.alloc(0)])
    expect(signWithConfig(secret)).not.toBe(signWithConfig(secret))
})

test('createApp names a forgotten await', () => {
  expect(() => create({ blog: Promise.resolve(), config: valid })).toThrow('await openBlog')
  expect(() => create()).toThrow('await openBlog')
})

test('createApp accepts a trailing slash, and warns about a short secret and unknown options', async () => {
  const log = recordingLog()
  const config = { publicUrl: 'https://blog.example/', secret: 'short', trustproxy: 1 }
  const app = createApp({ blog: await openMemoryBlog(), log, config })
  expect(await (await app.request('/robots.txt')).text()).toContain(
    'https://blog.example/sitemap.xml',
  )
  expect(JSON.stringify(log.lines)).toMatch(
    /config\.trustproxy is ignored.*config\.secret can be guessed/,
  )
})
