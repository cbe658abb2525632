import { readFileSync } from 'node:fs'
import { beforeEach, describe, expect, test, vi } from 'vitest'

import { createApp } from '../../../../../src/web/http/app.tsx'
import type { Blog, Role } from '../../../../../src/store/blog/blog.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../support/open-blog.ts'
import { realClock } from '../../../../support/real-clock.ts'

const mail = 'reader@example.org'
let riak: ReturnType<typeof memoryRiak>
let blog: Blog
let request: (path: string, fields?: Record<string, string>) => Promise<Response>
let cookie = ''
let commentId = ''
let postId = ''

beforeEach(async () => {
  riak = memoryRiak()
  blog = await blogOn(riak)
  await signIn('ann', 'admin')
  const { post } = await blog.posts.create(
    { title: 'Herons', body: 'A heron', status: 'published' },
    { by: 'ann' },
  )
  postId = post.id
  for (const body of ['first', 'second']) {
    const comment = { author: 'Rea', email: mail, url: '', body }
    const added = await blog.comments.add(postId, comment, { verdict: 'approved' })
    commentId = added?.comment.id ?? ''
  }
  const app = createApp({
    blog,
    clock: realClock(),
    log: recordingLog(),
    config: { publicUrl: 'https://blog.example', secret: 'x'.repeat(40), trustProxy: 0 },
  })
  request = async (path, fields) =>
    app.fetch(
      new Request(`https://blog.example${path}`, {
        headers: { cookie, 'sec-fetch-site': 'same-origin' },
        ...(fields === undefined ? {} : { method: 'POST', body: new URLSearchParams(fields) }),
      }),
    )
})

async function signIn(name: string, role: Role): Promise<void> {
  const account = await blog.authors.add({ name, role, password: 'a few good words' }, 'set-up')
  const { token } = await blog.sessions.start(account, { agent: 'test' })
  cookie = `__Host-ringpost_session=${token}`
}

const page = async (response: Response): Promise<string> => {
  const html = await response.text()
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

describe('/admin/erasing', () => {
  test('says what the store’s files retain, and links the manual’s procedure for Riak', async () => {
    await blog.erasures.erase({ kind: 'comment', id: commentId }, 'ann')
    const html = await page(await request('/admin/erasing'))
    expect(html).toMatch(
      /Riak keeps erased data.*href="#(force-compaction-on-a-cluster)".*id="\1"/s,
    )
    const manual = readFileSync('docs/erasing.md', 'utf8')
    const code = [...html.matchAll(/<pre[^>]*><code>([^<]*)/g)].flatMap(([, text = '']) =>
      text.split('\n'),
    )
    expect(code).toHaveLength(5)
    for (const line of code) expect(manual).toContain(line)

    vi.spyOn(blog.erasures, 'oldValues').mockResolvedValue({ state: 'no-room', missingMb: 12 })
    expect(await page(await request('/admin/erasing'))).toContain('Free 12 MB')
  })

  test('previews a person’s data and erases it only after confirmation', async () => {
    const found = await page(await request('/admin/erasing', { do: 'find', who: mail }))
    expect(found).toContain('<strong>2 comments</strong>')
    const sent = { do: 'erase', kind: 'person', id: mail }
    const unconfirmed = await request('/admin/erasing', { ...sent, sure: 'yes' })
    expect(unconfirmed.status).toBe(422)
    expect(await page(unconfirmed)).toContain('Nothing has been erased')
    expect((await blog.comments.ofPost(postId, { limit: 9 })).total).toBe(2)

    const done = await request('/admin/erasing', { ...sent, sure: ' Erase ' })
    expect(done.status).toBe(303)
    const list = await page(await request(done.headers.get('location') ?? ''))
    expect(list).toContain('Erased: 2 comments.')
    expect(list).toContain('by ann')
    expect(list).not.toContain(mail)
    expect((await blog.comments.ofPost(postId, { limit: 9 })).total).toBe(0)
  })

  test('shows progress and refreshes while an erasure is running', async () => {
    const id = '01HZ0000000000000000000000'
    const counts = { posts: 1, revisions: 1, drafts: 0, comments: 90_000, files: 0, accounts: 0 }
    const long = { id, at: '2026-01-02T03:04:05Z', by: 'ann', kind: 'post', counts } as const
    const running = vi.spyOn(blog.erasures, 'running')
    running.mockReturnValue([{ ...long, commentsErased: 30_000, hasFailed: false }])
    const response = await request(`/admin/erasing?done=${id}`)
    expect(response.headers.get('refresh')).toBe('2')
    expect(await page(response)).toMatch(/Erasing .*<progress value="30000" max="90000"/)
    running.mockReturnValue([{ ...long, commentsErased: 30_000, hasFailed: true }])
    const failed = await request(`/admin/erasing?done=${id}`)
    expect([failed.headers.get('refresh'), await page(failed)]).toEqual([
      null,
      expect.stringContaining('Run it again'),
    ])
  })

  test('lists an erasure as pending while nodes are down', async () => {
    await request('/admin/erasing')
    riak.setHealth(1, 3)
    const sent = await request('/admin/erasing', {
      do: 'erase',
      kind: 'comment',
      id: commentId,
      sure: 'erase',
    })
    const html = await page(await request(sent.headers.get('location') ?? ''))
    expect(html).toContain('Pending: this erasure')
    expect(html).not.toContain('Erased: ')
  })

  test('accepts the pasted URL of a comment or post', async () => {
    const find = async (who: string): Promise<string> =>
      page(await request('/admin/erasing', { do: 'find', who }))
    expect(await find(`https://blog.example/posts/herons#comment-${commentId}`)).toContain(
      'Rea: second',
    )
    for (const link of ['https://blog.example/posts/herons', `/admin/posts/${postId}`, postId]) {
      expect(await find(link)).toContain('1 post, 1 revision, 2 comments')
    }
    expect(await find('nobody@example.org')).toContain('No matching account')
  })

  test('is linked from the editor and moderation queue for administrators only', async () => {
    const spam = { author: 'Zoe', email: '', url: '', body: 'buy pills' }
    const held = await blog.comments.add(postId, spam, { verdict: 'spam' })
    const links = async (path: string): Promise<readonly string[]> =>
      [...(await page(await request(path))).matchAll(/href="(\/admin\/erasing\?[^"]*)"/g)].map(
        ([, link = '']) => link,
      )
    const [postLink = '', ...more] = await links(`/admin/posts/${postId}`)
    const [commentLink = ''] = await links('/admin/comments?status=spam')
    expect(more).toEqual([])
    expect(await page(await request(postLink))).toContain('1 post, 1 revision, 3 comments')
    expect(await page(await request(commentLink))).toContain('Zoe: buy pills')
    expect(await blog.comments.read(held?.comment.id ?? '')).toMatchObject({ status: 'spam' })
    expect((await request('/admin/erasing?post=01HZ0000000000000000000000')).status).toBe(404)

    await signIn('eve', 'editor')
    expect(await links(`/admin/posts/${postId}`)).toEqual([])
    expect(await links('/admin/comments')).toEqual([])
  })

  test('reads other posts only after it has recorded the erasure of a post with a file', async () => {
    const upload = { bytes: Buffer.from('a'), name: 'a.txt', contentType: 'text/plain', by: 'ann' }
    const { file } = await blog.media.put(upload)
    const body = `[A file](/media/${file.hash}/a.txt)`
    const { id } = (await blog.posts.create({ title: 'Files', body }, { by: 'ann' })).post
    await blog.settle()
    const [get, put] = [vi.spyOn(riak, 'get'), vi.spyOn(riak, 'put')]

    const confirmation = await page(await request(`/admin/erasing?post=${id}`))
    expect(confirmation).toContain('1 post, 1 revision, up to 1 file')
    const sent = await request('/admin/erasing', { do: 'erase', kind: 'post', id, sure: 'erase' })
    const recorded = put.mock.calls.findIndex(([{ key }]) => key.startsWith('erasures/'))
    const scanned = get.mock.calls.findIndex(([at]) => at.type === 'posts' && at.key === postId)
    expect(get.mock.invocationCallOrder[scanned]).toBeGreaterThan(
      put.mock.invocationCallOrder[recorded] ?? Infinity,
    )
    expect(await page(await request(sent.headers.get('location') ?? ''))).toContain(
      'Erased: 1 post, 1 revision, 1 file.',
    )
  })

  test('does not erase the current user’s account', async () => {
    const sent = { do: 'erase', kind: 'person', id: 'ann', sure: 'erase' }
    expect(await page(await request('/admin/erasing', sent))).toContain(
      'You cannot erase your own account',
    )
    expect(await blog.authors.read('ann')).toMatchObject({ role: 'admin' })
  })

  test('invalidates every cached page that showed the erased post', async () => {
    expect(await (await request('/posts/herons')).text()).toContain('A heron')
    await request('/admin/erasing', { do: 'erase', kind: 'post', id: postId, sure: 'erase' })
    const gone = await request('/posts/herons')
    expect(gone.status).toBe(404)
    expect(await (await request('/')).text()).not.toContain('Herons')
  })
})
