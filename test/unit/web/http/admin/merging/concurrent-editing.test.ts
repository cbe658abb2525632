/**
 * Concurrent editing problems reported for other CMSs, each named after its report. They run on two servers that share
 * a store, using plain forms.
 */

import { beforeEach, describe, expect, test } from 'vitest'

import type { Blog, PostView } from '../../../../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../../../../support/open-blog.ts'
import {
  openEditorSession,
  plainText,
  createBlogServer,
  writerAt,
} from '../../../../../support/writers.ts'
import type { Server, Writer } from '../../../../../support/writers.ts'

let blogs: readonly [Blog, Blog]
let servers: readonly [Server, Server]
let ana: Writer
let ben: Writer

beforeEach(async () => {
  const riak = memoryRiak()
  blogs = [await blogOn(riak), await blogOn(riak)]
  servers = [createBlogServer(blogs[0]), createBlogServer(blogs[1])]
  ana = await writerAt(servers[0], blogs[0], 'ana')
  ben = await writerAt(servers[1], blogs[1], 'ben')
})

const paragraphs = ['One.', 'Two.', 'Three.', 'Four.', 'Five.', 'Six.']

async function published(body = paragraphs.join('\n\n')): Promise<PostView> {
  const input = { title: 'Together', body, status: 'published' } as const
  return (await blogs[0].posts.create(input, { by: 'ana' })).post
}

const readCurrent = async (post: PostView): Promise<PostView> =>
  (await blogs[1].posts.read(post.id))!

test('TryGhost/Ghost#4769: six concurrent edits of one post all survive', async () => {
  const post = await published()
  const others = await Promise.all(
    ['cleo', 'dan', 'eve', 'finn'].map((name, at) =>
      writerAt(servers[at % 2]!, blogs[at % 2]!, name),
    ),
  )
  const writers = [ana, ben, ...others]
  const texts = await Promise.all(writers.map((writer) => openEditorSession(writer, post.id)))
  let notice = ''
  for (const [at, text] of texts.entries()) {
    text.type('body', (body) =>
      body.replace(paragraphs[at]!, `${paragraphs[at]!} ${writers[at]!.name}`),
    )
    notice = await text.press('keep')
  }
  expect((await readCurrent(post)).body).toBe(
    paragraphs.map((each, at) => `${each} ${writers[at]!.name}`).join('\n\n'),
  )
  // The last author's notice names the others.
  for (const { name } of writers.slice(1, 5)) expect(notice).toContain(name)
})

describe('TryGhost/Ghost#8328 and #8898: a save based on an old revision', () => {
  test('is merged and shows a notice', async () => {
    const post = await published()
    const [hers, his] = await Promise.all([
      openEditorSession(ana, post.id),
      openEditorSession(ben, post.id),
    ])
    hers.type('body', (body) => body.replace('One.', 'First.'))
    his.type('title', () => 'All together')
    await hers.press('keep')
    expect(await his.press('keep')).toMatch(/Merged changes by ana ?\. Changed the content\./i)
    expect(await readCurrent(post)).toMatchObject({ title: 'All together', conflicts: [] })
    expect((await readCurrent(post)).body).toContain('First.')
  })

  test('returns 200 from the API instead of 500 or 409', async () => {
    const post = await published()
    const { token } = await blogs[0].tokens.create({ name: 'program', scope: 'write' })
    const send = (server: Server, change: object): Response | Promise<Response> =>
      server.request(`/api/posts/${post.id}`, {
        method: 'PATCH',
        headers: {
          authorization: `Bearer ${token}`,
          'content-type': 'application/json',
          'if-match': `"${post.revision}"`,
        },
        body: JSON.stringify(change),
      })
    await send(servers[0], { title: 'Hers' })
    const response = await send(servers[1], { tags: ['his'] })
    expect([response.status, response.headers.get('ringpost-merge')]).toEqual([200, 'clean'])
  })
})

test('TryGhost/Ghost#30514: a conflicting save preserves both versions', async () => {
  const post = await published()
  const [hers, his] = await Promise.all([
    openEditorSession(ana, post.id),
    openEditorSession(ben, post.id),
  ])
  hers.type('body', (body) => body.replace('One.', 'Her long and careful beginning.'))
  his.type('body', (body) => body.replace('One.', 'His.'))
  await hers.press('keep')
  expect(await his.press('keep')).toMatch(/conflict/i)
  expect((await readCurrent(post)).body).toMatch(/^Her long and careful beginning\./)
  const page = await (await ana.get(`/admin/posts/${post.id}/conflicts`)).text()
  expect(plainText(page)).toContain('Her long and careful beginning')
  expect(plainText(page)).toContain('His')
})

test('WordPress/gutenberg#16854: a second editor does not lock out the first', async () => {
  const post = await published()
  const first = await openEditorSession(ana, post.id)
  first.type('body', (body) => `${body}\n\nWritten before he came.`)
  const second = await openEditorSession(ben, post.id)
  second.type('body', (body) => body.replace('One.', 'Written while she wrote.'))
  await second.press('keep')
  await first.press('keep')
  const { body, conflicts } = await readCurrent(post)
  expect(conflicts).toEqual([])
  expect(body).toMatch(/^Written while she wrote\..*Written before he came\.$/s)
})

test('linuxfoundation/lfevents#962: a stale editor does not overwrite newer changes', async () => {
  const post = await published()
  const forgotten = await openEditorSession(ana, post.id)
  for (const each of paragraphs.slice(0, 3)) {
    const text = await openEditorSession(ben, post.id)
    text.type('body', (body) => body.replace(each, `${each} Corrected.`))
    await text.press('keep')
  }
  // Submit the stale form unchanged, then again with an edit.
  await forgotten.press('keep')
  forgotten.type('body', (body) => body.replace('Six.', 'Half a dozen.'))
  await forgotten.press('keep')
  expect((await readCurrent(post)).body).toBe(
    'One. Corrected.\n\nTwo. Corrected.\n\nThree. Corrected.\n\nFour.\n\nFive.\n\nHalf a dozen.',
  )
})

test('decaporg/decap-cms#1500: publishing concurrently preserves both edits', async () => {
  const { post } = await blogs[0].posts.create(
    { title: 'Entry', body: paragraphs.join('\n\n') },
    { by: 'ana' },
  )
  const [hers, his] = await Promise.all([
    openEditorSession(ana, post.id),
    openEditorSession(ben, post.id),
  ])
  hers.type('body', (body) => body.replace('Two.', 'Two, by her.'))
  his.type('body', (body) => body.replace('Five.', 'Five, by him.'))
  // The slower author is asked to review the post that has just been published.
  await Promise.all([hers, his].map((session) => session.press('publish', { mayAskAgain: true })))
  const { body, status } = await readCurrent(post)
  expect(status).toBe('published')
  expect(body).toContain('Two, by her.')
  expect(body).toContain('Five, by him.')
})

test('TryGhost/Ghost#10691: the API accepts a returned ETag or * in If-Match', async () => {
  const post = await published()
  const { token } = await blogs[0].tokens.create({ name: 'program', scope: 'write' })
  const authorization = `Bearer ${token}`
  const at = `/api/posts/${post.id}`
  const read = await servers[0].request(at, { headers: { authorization } })
  const change = async (tag: string, match: string): Promise<Response> =>
    servers[1].request(at, {
      method: 'PATCH',
      headers: { authorization, 'content-type': 'application/json', 'if-match': match },
      body: JSON.stringify({ summary: tag }),
    })
  const first = await change('one', read.headers.get('etag')!)
  const second = await change('two', first.headers.get('etag')!)
  const third = await change('three', '*')
  expect([first.status, second.status, third.status]).toEqual([200, 200, 200])
  expect(((await third.json()) as { summary: string }).summary).toBe('three')
})

describe('a partitioned cluster', () => {
  test.each(['with', 'without'])(
    'converges %s the working copy, and loses no edit',
    async (mode) => {
      const [left, right] = [memoryRiak(), memoryRiak()]
      const sides = [await blogOn(left), await blogOn(right)] as const
      const dora = await writerAt(createBlogServer(sides[0]), sides[0], 'dora')
      const emil = await writerAt(createBlogServer(sides[1]), sides[1], 'emil')
      const input = {
        title: 'Together',
        body: paragraphs.join('\n\n'),
        status: 'published',
      } as const
      const { post } = await sides[0].posts.create(input, { by: 'dora' })
      await left.exchangeWith(right)

      const hers = await openEditorSession(dora, post.id)
      hers.type('body', (body) => body.replace('One.', 'One, she says.').replace('Six.', 'Seven.'))
      await hers.press('keep')
      const his = await openEditorSession(emil, post.id)
      his.type('body', (body) =>
        body.replace('Three.', 'Three, he says.').replace('Six.', 'Eight.'),
      )
      await his.press('keep')
      const gone = await openEditorSession(emil, post.id)
      await gone.press('delete')

      await left.exchangeWith(right, ({ type }) => mode === 'with' || type !== 'sites')
      const [one, two] = await Promise.all(sides.map((blog) => blog.posts.read(post.id)))
      expect(one?.revision).toBe(two?.revision)
      expect(one?.body).toBe(
        'One, she says.\n\nTwo.\n\nThree, he says.\n\nFour.\n\nFive.\n\nEight.',
      )
      expect(one?.status).toBe('draft')
      const page = plainText(await (await dora.get(`/admin/posts/${post.id}/conflicts`)).text())
      expect(page).toContain('emil deleted this post while dora was editing it')
      expect(page).toContain('dora and emil changed the same passage')
      expect(page).toContain('Seven')
    },
  )
})
