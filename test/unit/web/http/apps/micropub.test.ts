/** The numbers in titles refer to the server tests of micropub.rocks. */

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'

import { limits } from '../../../../../src/common/limits.ts'
import type { Blog, PostView } from '../../../../../src/store/blog/blog.ts'
import { apiToken, micropubClient, type MicropubClient } from '../../../../support/app-client.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createBlogServer, type Server } from '../../../../support/writers.ts'

const images = {
  'image/jpeg': Buffer.from('ffd8ffe000104a46494600010100000100010000ffd9', 'hex'),
  'image/png': Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
    'base64',
  ),
  'image/gif': Buffer.from('R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==', 'base64'),
}
const pier = 'https://pictures.example/pier.jpg'
const mast = 'https://pictures.example/mast.jpg'

const riak = memoryRiak()
let blog: Blog
let server: Server
let token: string
let app: MicropubClient
beforeAll(async () => {
  blog = await blogOn(riak, { isSingleNode: true })
  server = createBlogServer(blog)
  token = await apiToken(blog)
  app = micropubClient(server, token)
})
afterAll(() => blog.stop())

const entry = (properties: object): object => ({ type: ['h-entry'], properties })
const page = async (url: string): Promise<string> => (await server.request(url)).text()
const statusAndError = async (response: Response): Promise<string> =>
  `${response.status} ${((await response.json()) as { error: string }).error}`

async function stored(url: string): Promise<PostView> {
  const id = await blog.posts.findOwnerId({ slug: url.split('/').at(-1)! })
  return (await blog.posts.read(id!))!
}

function withFiles(fields: Record<string, string>, ...files: [string, Buffer][]): FormData {
  const form = new FormData()
  for (const [name, value] of Object.entries(fields)) form.append(name, value)
  for (const [name, bytes] of files) form.append(name, new Blob([new Uint8Array(bytes)]), 'boat')
  return form
}

describe('Micropub creates a post', () => {
  test.each<[string, string | object, readonly string[]]>([
    ['100 from a form', 'h=entry&content=Low+tide+at+six', ['<p>Low tide at six</p>']],
    [
      '101 with two tags',
      'h=entry&content=Two&category[]=sea&category[]=sky',
      ['/tags/sea', '/tags/sky'],
    ],
    ['104 with a photo', `h=entry&content=Pier&photo=${pier}`, [`<img src="${pier}"`]],
    ['107 with one tag', 'h=entry&content=One&category=sand', ['/tags/sand']],
    ['200 from JSON', entry({ content: ['High tide at noon'] }), ['<p>High tide at noon</p>']],
    [
      '201 with two tags',
      entry({ content: ['Both'], category: ['oar', 'keel'] }),
      ['/tags/oar', '/tags/keel'],
    ],
    [
      '202 with HTML, but no script',
      entry({ content: [{ html: '<p>A <b>big</b> <i>wave</i><script>x()</script></p>' }] }),
      ['<p>A <strong>big</strong> <em>wave</em></p>'],
    ],
    ['203 with a photo', entry({ content: ['Mast'], photo: [mast] }), [`<img src="${mast}"`]],
    [
      '204 with a nested object and its date',
      entry({
        content: ['Soup'],
        published: ['2017-05-31T12:03:36-07:00'],
        checkin: [
          {
            type: ['h-card'],
            properties: {
              name: ['The Galley'],
              url: ['https://galley.example/'],
              latitude: [54.3],
            },
          },
        ],
      }),
      ['<p>Soup</p>', '>The Galley</a>', '2017-05-31T19:03:36'],
    ],
    [
      '205 with a photo and alt text',
      entry({ photo: [{ value: pier, alt: 'A [wet] pier' }] }),
      ['alt="A [wet] pier"'],
    ],
    [
      '206 with two photos',
      entry({ content: ['Views'], photo: [pier, mast] }),
      [`src="${pier}"`, `src="${mast}"`],
    ],
    [
      'as a reply',
      'content=Yes&in-reply-to=https://other.example/1&mood=calm',
      ['href="https://other.example/1"'],
    ],
  ])('%s', async (_, body, parts) => {
    const html = await page(await app.create(body))
    for (const part of parts) expect(html).toContain(part)
  })

  test.each([
    ['300 with one file', 'photo', ['image/jpeg']],
    ['301 with two files', 'photo[]', ['image/png', 'image/gif']],
  ] as const)('%s', async (_, name, types) => {
    const files = types.map((type): [string, Buffer] => [name, images[type]])
    const url = await app.create(withFiles({ h: 'entry', content: 'Dusk' }, ...files))
    const sources = [...(await page(url)).matchAll(/<img src="(\/media\/[^"]+)"/g)]
    const responses = await Promise.all(sources.map(async ([, path]) => server.request(path!)))
    expect(responses.map(({ headers }) => headers.get('content-type'))).toEqual(types)
  })
})

describe('Micropub updates', () => {
  test.each<[string, object, object, object]>([
    [
      '400 replace the text',
      {},
      { replace: { content: ['After'] } },
      { body: 'After', title: 'After' },
    ],
    ['401 add a tag', { category: ['a'] }, { add: { category: ['b'] } }, { tags: ['a', 'b'] }],
    ['402 add the first tag', {}, { add: { category: ['a'] } }, { tags: ['a'] }],
    [
      '403 remove a tag',
      { category: ['a', 'B'] },
      { delete: { category: ['b'] } },
      { tags: ['a'] },
    ],
    ['404 remove all tags', { category: ['a', 'b'] }, { delete: ['category'] }, { tags: [] }],
    [
      'preserve the title and photo when replacing the content',
      { name: ['Harbour'], photo: [pier] },
      { replace: { content: ['After'] } },
      { title: 'Harbour', body: `After\n\n![](<${pier}>)` },
    ],
    [
      'remove one photo',
      { photo: [pier, mast] },
      { delete: { photo: [pier] } },
      { body: `Before\n\n![](<${mast}>)` },
    ],
  ])('%s', async (_, properties, change, after) => {
    const url = await app.create(entry({ content: ['Before'], ...properties }))
    expect((await app.send({ action: 'update', url, ...change })).status).toBe(204)
    expect(await stored(url)).toMatchObject(after)
  })

  test('405 are rejected unless their values are arrays', async () => {
    const url = await app.create('content=Stays')
    for (const replace of ['words', { content: 'words' }, undefined]) {
      expect(await statusAndError(await app.send({ action: 'update', url, replace }))).toBe(
        '400 invalid_request',
      )
    }
    expect((await stored(url)).body).toBe('Stays')
  })

  test('are merged with saves made since the app’s read, on any server', async () => {
    const text = (first: string, last: string): string => `${first}\n\nMiddle.\n\n${last}`
    const { post } = await blog.posts.create(
      { title: 'Shared', body: text('One.', 'Two.'), status: 'published' },
      { by: 'ann' },
    )
    const url = 'https://blog.example/posts/shared'
    await app.source(url)
    const theirs = { body: text('One, by Ann.', 'Two.'), tags: ['hers'] }
    await blog.posts.save(post.id, theirs, { ifMatch: '*', mode: 'change', by: 'ann' })
    const second = await blogOn(riak, { isSingleNode: true })
    const elsewhere = micropubClient(createBlogServer(second), token)
    for (const last of ['Two, by the app.', 'Two, by the app, again.']) {
      await elsewhere.send({
        action: 'update',
        url,
        replace: { content: [text('One.', last)], category: [] },
      })
      expect(await stored(url)).toMatchObject({
        body: text('One, by Ann.', last),
        tags: ['hers'],
        conflicts: [],
      })
    }
    await elsewhere.send({
      action: 'update',
      url,
      replace: { content: [text('One, not so.', 'Two, by the app, again.')] },
    })
    expect((await stored(url)).conflicts).toHaveLength(1)
    await second.stop()
  })

  test('change nothing when the app writes back what it read', async () => {
    const url = await app.create(
      entry({
        content: ['*A* note'],
        photo: [{ value: pier, alt: 'a_b' }],
        'like-of': [mast],
        audio: ['/media/a.mp3'],
      }),
    )
    const before = await stored(url)
    const replace = await app.source(url)
    expect(replace).toMatchObject({
      content: ['*A* note'],
      photo: [{ value: pier, alt: 'a_b' }],
      'like-of': [mast],
    })
    expect(replace).not.toHaveProperty('name')
    expect((await app.send({ action: 'update', url, replace })).status).toBe(204)
    expect((await stored(url)).revision).toBe(before.revision)
  })
})

test.each([
  ['500, 502 a form', (action: string, url: string) => `action=${action}&url=${url}`],
  ['501, 503 JSON', (action: string, url: string) => ({ action, url })],
])('%s deletes and undeletes a post', async (_, request) => {
  const url = await app.create('content=Ebb+and+flow')
  expect((await app.send(request('delete', url))).status).toBe(204)
  expect((await server.request(url)).status).toBe(410)
  expect((await app.send(request('undelete', url))).status).toBe(204)
  expect((await server.request(url)).status).toBe(200)
})

test('a Micropub draft stays hidden after undelete, and gets its public URL when published', async () => {
  const url = await app.create('name=Plans&content=Soon&post-status=draft&mp-slug=next-summer')
  expect(url).toMatch(/\/admin\/posts\/\w{26}$/)
  for (const action of ['delete', 'undelete']) await app.send({ action, url })
  expect((await server.request('/posts/next-summer')).status).toBe(404)
  const response = await app.send({
    action: 'update',
    url,
    replace: { 'post-status': ['published'] },
  })
  expect([response.status, response.headers.get('location')]).toEqual([
    201,
    'https://blog.example/posts/next-summer',
  ])
  expect((await server.request('/posts/next-summer')).status).toBe(200)
})

test('an unlisted Micropub post is reachable by URL but absent from the feed', async () => {
  const url = await app.create('content=Between+us&visibility=unlisted')
  expect(await page(url)).toContain('Between us')
  expect(await page('/feed.atom')).not.toContain('Between us')
})

describe('Micropub queries', () => {
  test('600, 601 return the media endpoint and no syndication targets', async () => {
    expect(await (await app.query('q=config')).json()).toMatchObject({
      'media-endpoint': 'https://blog.example/micropub/media',
    })
    expect(await (await app.query('q=syndicate-to')).json()).toEqual({ 'syndicate-to': [] })
  })

  test('602, 603 return full or partial source, recent posts and tags', async () => {
    const url = await app.create(
      entry({ content: ['As it was sent'], category: ['Ropes', 'knots'] }),
    )
    const properties = { content: ['As it was sent'], category: ['knots', 'Ropes'] }
    expect(await (await app.query(`q=source&url=${url}`)).json()).toMatchObject({
      type: ['h-entry'],
      properties,
    })
    const some = await app.query(`q=source&properties[]=content&properties[]=category&url=${url}`)
    expect(await some.json()).toEqual({ properties })
    expect(await (await app.query('q=source&limit=1')).json()).toMatchObject({
      items: [{ properties }],
    })
    await blog.settle()
    expect(await (await app.query('q=category&filter=rop')).json()).toEqual({
      categories: ['Ropes'],
    })
  })
})

test.each(Object.entries(images))(
  '700 to 702 the media endpoint accepts %s',
  async (type, bytes) => {
    const response = await app.send(withFiles({}, ['file', bytes]), '/micropub/media')
    expect(response.status).toBe(201)
    const file = await server.request(response.headers.get('location')!)
    expect([file.status, file.headers.get('content-type')]).toEqual([200, type])
  },
)

describe('Micropub tokens', () => {
  test('800 to 802 are accepted in the header or body, and are not stored', async () => {
    const url = await micropubClient(server, '').create(
      `content=Signed+below&access_token=${token}`,
    )
    expect((await app.source(url))['content']).toEqual(['Signed below'])
    expect(JSON.stringify([await app.source(url), await stored(url)])).not.toContain(token)
  })

  test('803 to 805 must be present, valid, sufficient and unambiguous', async () => {
    const before = (await blog.adminPosts.page({ statusFilter: 'published', limit: 1 })).posts
    const sendAs = async (other: string): Promise<string> =>
      statusAndError(await micropubClient(server, other).send('content=No'))
    expect(await sendAs('')).toBe('401 unauthorized')
    expect(await sendAs(`${token.slice(0, -4)}AAAA`)).toBe('401 invalid_token')
    expect(await sendAs(await apiToken(blog, 'read'))).toBe('401 insufficient_scope')
    const twice = await app.send(`content=No&access_token=${await apiToken(blog)}`)
    expect([twice.status, await twice.text()]).toEqual([400, ''])
    expect((await blog.adminPosts.page({ statusFilter: 'published', limit: 1 })).posts).toEqual(
      before,
    )
  })

  test('are verified before a large body is read in full', async () => {
    const large: [string, Buffer] = [
      'file',
      Buffer.concat([images['image/gif'], Buffer.alloc(limits.postFormBytesMax)]),
    ]
    const anonymous = micropubClient(server, '')
    let sentBytes = 0
    const endless = new ReadableStream({
      pull(controller) {
        sentBytes += 65_536
        controller.enqueue(new Uint8Array(65_536))
      },
    })
    const headers = { 'content-type': 'multipart/form-data; boundary=x' }
    const init = { method: 'POST', headers, body: endless, duplex: 'half' } as RequestInit
    expect((await server.request('/micropub/media', init)).status).toBe(401)
    expect(sentBytes).toBeLessThan(1.1 * limits.postFormBytesMax)
    expect(
      (await anonymous.send(withFiles({ access_token: token }, large), '/micropub/media')).status,
    ).toBe(201)
  })
})

test.each([
  'h=entry',
  'h=event&name=Regatta',
  'content=Secret&visibility=private',
  'content=Secret&post-status=private',
  'content=Late&published=tomorrow',
  'content=Odd&photo=javascript:alert(1)',
  'action=delete&url=https://other.example/posts/shared',
  'action=delete&url=https://blog.example/posts/none-such',
  'action=burn',
])('Micropub rejects %s', async (body) => {
  expect(await statusAndError(await app.send(body))).toBe('400 invalid_request')
})

test('a draft that an app publishes takes the slug of a deleted post, and keeps it through later edits', async () => {
  const send = async (body: object): Promise<string> => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const response = await server.request('/micropub', {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    })
    expect(response.ok).toBe(true)
    return response.headers.get('location') ?? ''
  }
  const properties = { name: ['Slipway'], content: ['First'] }
  const deleted = await send(entry(properties))
  await send({ action: 'delete', url: deleted })
  const url = await send(entry({ ...properties, 'post-status': ['draft'] }))
  await send({ action: 'update', url, replace: { 'post-status': ['published'] } })
  await send({ action: 'update', url, replace: { content: ['Second'] } })
  expect(await stored(deleted)).toMatchObject({ slug: 'slipway', body: 'Second', conflicts: [] })
})

test('a Micropub date without a time starts in the time zone of the site', async () => {
  await blog.changeSettings({ timeZone: 'Asia/Tokyo' }, 'ann')
  onTestFinished(async () => {
    await blog.changeSettings({ timeZone: 'UTC' }, 'ann')
  })
  await page('/')
  const url = await app.create('h=entry&content=Dawn&published=2020-05-08')
  expect((await stored(url)).publishedAt).toBe('2020-05-07T15:00:00.000Z')
})
