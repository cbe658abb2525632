import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'

import { newsletterKey, newsletters } from '../../../../../../buckets/subscribers/newsletter.ts'
import { createApp } from '../../../../../../src/web/http/app.tsx'
import { OperationError } from '../../../../../../src/common/errors.ts'
import type { Blog, PostInput } from '../../../../../../src/store/blog/blog.ts'
import { changeProfile } from '../../../../../support/change-account.ts'
import { apiToken } from '../../../../../support/app-client.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../../../support/partitioned-blogs.ts'
import { realClock } from '../../../../../support/real-clock.ts'
import { bulkPublishForm, sentForm } from '../../../../../support/sent-form.ts'
import { plainText, writerAt, type Server, type Writer } from '../../../../../support/writers.ts'

let riak: ReturnType<typeof memoryRiak>
let blog: Blog
let server: Server
let ada: Writer
const sendEmail = vi.fn<(email: object, to: string) => Promise<void>>()

beforeEach(async () => {
  const clock = realClock()
  const config = {
    publicUrl: 'https://blog.example',
    trustProxy: 0,
    secret: 'secret',
    sendsMail: true,
  }
  sendEmail.mockReset().mockResolvedValue()
  riak = memoryRiak()
  blog = await blogOn(riak, { isSingleNode: true })
  server = createApp({ blog, clock, log: recordingLog(), config, sendEmail })
  ada = await writerAt(server, blog, 'ada')
  await blog.newsletter.setEnabled(true, 'ada')
  for (const state of ['each', 'weekly', 'left'] as const)
    await blog.subscribers.importOne({ email: `${state}@example.org`, state, createdMs: undefined })
})
afterEach(() => blog.stop())

const create = async (input: PostInput = {}, by = 'ada') =>
  (await blog.posts.create({ title: 'Bread', body: 'Flour', ...input }, { by })).post.id

interface Step {
  readonly status: number
  readonly html: string
  readonly text: string
  confirm(fields?: Record<string, string>): Promise<Step>
}

async function submit(
  path: string,
  form: URLSearchParams,
  fields: Record<string, string> = {},
): Promise<Step> {
  for (const [name, value] of Object.entries(fields)) form.set(name, value)
  const response = await ada.post(path, form)
  const html = await response.text()
  const confirm: Step['confirm'] = (more) => submit(path, sentForm(html, 'id="publish-step"'), more)
  return { status: response.status, html, text: plainText(html), confirm }
}

async function publish(id: string, fields: Record<string, string> = {}): Promise<Step> {
  const path = `/admin/posts/${id}`
  return submit(path, sentForm(await (await ada.get(path)).text(), 'id="writing"'), {
    do: 'publish',
    ...fields,
  })
}

async function isEmailed(id: string): Promise<boolean | undefined> {
  await blog.settle()
  await blog.newsletter.announce()
  return (await blog.newsletter.read()).posts.find((post) => post.id === id)?.isMailed
}

describe('the publish step', () => {
  test.each(['email', 'web'])(
    'publishes exactly the submitted text, with the audience %s',
    async (audience) => {
      const id = await create()
      const body = '\n"Rye" &amp; <b>salt</b>\n\n</form></iframe>  '
      const step = await publish(id, { body })
      expect(step.text).toContain(
        '2 subscribers will get an email. 1 will get it in the weekly digest.',
      )
      expect(step.html).toMatch(/srcdoc="[^"]*Rye/)
      expect(await blog.posts.read(id)).toMatchObject({ status: 'draft' })
      await step.confirm({ audience })
      expect(await blog.posts.read(id)).toMatchObject({ status: 'published', body })
      expect(await isEmailed(id)).toBe(audience === 'email')
    },
  )

  test.each<[string, PostInput]>([
    ['a page', { kind: 'page' }],
    ['an unlisted post', { unlisted: true }],
  ])('appears for the first publication of %s, but not for an update', async (_name, input) => {
    const id = await create(input)
    const step = await publish(id)
    expect(await blog.posts.read(id)).toMatchObject({ status: 'draft' })
    await step.confirm()
    expect((await publish(id, { do: 'keep', body: 'Rye' })).status).toBe(303)
    expect(await blog.posts.read(id)).toMatchObject({ status: 'published', body: 'Rye' })
  })

  test('appears again with both users’ changes if the post is saved before it is confirmed', async () => {
    const id = await create()
    const step = await publish(id, { title: 'Rye' })
    await blog.posts.save(id, { body: 'Salt' }, { ifMatch: '*', mode: 'change', by: 'ben' })
    const again = await step.confirm()
    expect(again.text).toContain('nothing was published')
    expect(again.html).toContain('<ins>Salt</ins>')
    expect(await blog.posts.read(id)).toMatchObject({ status: 'draft' })
    await again.confirm()
    expect(await blog.posts.read(id)).toMatchObject({
      status: 'published',
      title: 'Rye',
      body: 'Salt',
    })
  })

  test('returns to the editor if the post is deleted before it is confirmed', async () => {
    const id = await create()
    const step = await publish(id, { body: 'Rye' })
    await blog.posts.save(id, { status: 'deleted' }, { ifMatch: '*', mode: 'change', by: 'ben' })
    expect((await step.confirm()).status).toBe(303)
    expect(await blog.posts.read(id)).toMatchObject({ status: 'deleted' })
    expect((await blog.workingCopies.read(id, 'UTC'))?.values.body).toBe('Rye')
  })

  test('accepts Schedule twice without reporting a change', async () => {
    const step = await publish(await create({ publishedAt: '2998-01-01T00:00:00Z' }))
    expect([(await step.confirm()).status, (await step.confirm()).status]).toEqual([303, 303])
  })

  test('appears for a draft’s other buttons if the post has been published since', async () => {
    const id = await create()
    const was = (await blog.posts.read(id))!.revision
    await blog.posts.save(id, { status: 'published' }, { ifMatch: '*', mode: 'change', by: 'ada' })
    const step = await publish(id, { do: 'cancel-review', was, body: 'Private' })
    expect(step.text).toContain('Publish these changes?')
    expect(await blog.posts.read(id)).toMatchObject({ body: 'Flour' })
  })

  test('appears without a newsletter, and names the other users who changed the post', async () => {
    await blog.newsletter.setEnabled(false, 'ada')
    await writerAt(server, blog, 'ben')
    expect((await publish(await create())).text).toContain('No changes by other users.')
    const step = await publish(await create({}, 'ben'))
    expect(step.text).toContain('Includes changes by ben. Email No email will be sent.')
    expect((await step.confirm()).status).toBe(303)
  })

  test('appears when Unlisted is turned off', async () => {
    const id = await create({ status: 'published', unlisted: true })
    await (await publish(id, { do: 'keep', unlisted: '' })).confirm({ audience: 'web' })
    expect(await isEmailed(id)).toBe(false)
  })

  test('shows the date of a backdated draft and says that it is not emailed', async () => {
    const id = await create({ publishedAt: '2024-04-02T10:00:00Z' })
    const step = await publish(id)
    expect(step.text).toMatch(/2024.*No email will be sent, because the date is in the past/)
    expect((await step.confirm()).status).toBe(303)
    expect(await isEmailed(id)).toBeUndefined()
  })

  test('remembers the audience of a scheduled post and lets the publisher change it', async () => {
    const id = await create({ publishedAt: '2998-01-01T00:00:00Z' })
    await (await publish(id)).confirm({ audience: 'web' })
    const step = await publish(id, { do: 'keep', at: '' })
    expect(sentForm(step.html, 'id="publish-step"').get('audience')).toBe('web')
    await step.confirm({ audience: 'email' })
    expect(await isEmailed(id)).toBe(true)
  })

  test('offers both audiences while the subscribers cannot be counted', async () => {
    vi.spyOn(blog.subscribers, 'count').mockRejectedValue(
      new OperationError('BLOG_UNSETTLED', 'down'),
    )
    const step = await publish(await create())
    expect(step.text).toContain('They cannot be counted right now.')
    expect((await step.confirm()).status).toBe(303)
  })

  test('is not shown for an invalid form', async () => {
    expect((await publish(await create(), { at: 'soon' })).status).toBe(422)
  })

  test('sends a limited number of test emails to the publisher, and publishes nothing', async () => {
    await changeProfile(blog, 'ada', { email: 'ada@example.org' })
    const id = await create()
    const step = await publish(id, { title: 'Unsaved' })
    const sendTest = async () => (await step.confirm({ step: 'test' })).text
    sendEmail.mockRejectedValueOnce(new Error('554 No'))
    expect(await sendTest()).toContain('Mail server: 554 No')
    for (let count = 0; count < 4; count++) expect(await sendTest()).toContain('Test email sent')
    expect(await sendTest()).toContain('Too many test emails')
    expect(sendEmail).toHaveBeenCalledTimes(5)
    expect(sendEmail.mock.lastCall).toMatchObject([
      { subject: '[Test] Unsaved' },
      'ada@example.org',
    ])
    expect(await blog.posts.read(id)).toMatchObject({ status: 'draft' })
  })

  test('of a bulk action appears again if a post changes before it is confirmed', async () => {
    const ids = [await create(), await create()] as const
    const step = await submit(
      '/admin/posts',
      new URLSearchParams(await bulkPublishForm(blog, ...ids)),
    )
    await blog.posts.save(ids[0], { title: 'Changed' }, { ifMatch: '*', mode: 'change', by: 'ada' })
    const again = await step.confirm({ audience: 'web' })
    expect(again.text).toContain('nothing was published')
    expect(await blog.posts.read(ids[1])).toMatchObject({ status: 'draft' })
    await again.confirm()
    for (const id of ids) expect(await isEmailed(id)).toBe(false)
  })
})

describe('undoing a bulk Unpublish', () => {
  /** @returns a function that presses Undo. */
  async function unpublish(id: string): Promise<() => Promise<Step>> {
    const { headers } = await ada.post('/admin/posts', { do: 'draft', every: id })
    const undo = new URL(headers.get('location')!, 'https://blog.example').searchParams.get('done')!
    return () => submit('/admin/posts', new URLSearchParams({ undo }))
  }

  test('needs confirmation if the post would be emailed', async () => {
    const id = await create({ status: 'published' })
    const step = await (await unpublish(id))()
    expect(await blog.posts.read(id)).toMatchObject({ status: 'draft' })
    await step.confirm({ audience: 'web' })
    expect(await blog.posts.read(id)).toMatchObject({ status: 'published', webOnly: true })
  })

  test('of another user’s post needs confirmation only if it was edited since', async () => {
    await blog.newsletter.setEnabled(false, 'ada')
    await writerAt(server, blog, 'ben')
    const id = await create({ status: 'published' }, 'ben')
    expect((await (await unpublish(id))()).status).toBe(303)
    const undo = await unpublish(id)
    await blog.posts.save(id, { body: 'Rye' }, { ifMatch: '*', mode: 'change', by: 'ben' })
    const step = await undo()
    expect(step.text).toContain('Includes changes by ben.')
    await step.confirm()
    expect(await blog.posts.read(id)).toMatchObject({ status: 'published', body: 'Rye' })
  })
})

describe('web only', () => {
  test('can be changed while a post is scheduled, even if a placeholder announcement is stored', async () => {
    const publishedAt = new Date(Date.now() + 86_400_000).toISOString()
    const id = await create({ status: 'published', webOnly: true, publishedAt })
    const at = { type: newsletters.type, bucket: 'blog', key: newsletterKey }
    const { context, siblings } = (await riak.get(at))!
    const stored = JSON.parse(Buffer.from(siblings[0]!.value).toString()) as object
    const posts = [{ id, atMs: Date.now(), isMailed: false, isPlaceholder: true }]
    const value = Buffer.from(JSON.stringify({ ...stored, posts }))
    await riak.put(at, { value, contentType: 'application/json' }, { context })
    await blog.posts.save(
      id,
      { webOnly: false, publishedAt: null },
      { ifMatch: '*', mode: 'change', by: 'ada' },
    )
    expect(await isEmailed(id)).toBe(true)
  })
  test.each([true, undefined])('is %s in the API after a PUT that omits it', async (webOnly) => {
    const headers = {
      authorization: `Bearer ${await apiToken(blog)}`,
      'content-type': 'application/json',
      'if-match': '*',
    }
    const call = async (method: string, path: string, json?: object) =>
      (
        await server.request(`/api/posts${path}`, { method, headers, body: JSON.stringify(json) })
      ).json() as Promise<{ id: string; webOnly?: boolean }>
    const { id } = await call('POST', '', { title: 'Bread', webOnly })
    expect(
      (await call('PUT', `/${id}`, { title: 'Bread', body: 'Rye', status: 'published' })).webOnly,
    ).toBe(webOnly)
    expect(await isEmailed(id)).toBe(!webOnly)
    expect(await call('GET', `/${id}/delivery`)).toEqual({
      sent: 0,
      pending: webOnly ? 0 : 2,
      failed: 0,
    })
    const page = plainText(await (await ada.get(`/admin/posts/${id}/delivery`)).text())
    expect(page).toContain(webOnly ? 'This post is web only' : 'Pending')
  })

  test('is final once the post is public', async () => {
    const id = await create({ status: 'published', webOnly: true })
    await blog.posts.save(id, { webOnly: false }, { ifMatch: '*', mode: 'change', by: 'ada' })
    expect(await isEmailed(id)).toBe(false)
  })

  test.each([-60_000, 60_000])(
    'wins over a concurrent “Web and email” (clock skew %i ms)',
    async (skewMs) => {
      const { a, b, heal } = await partitionedBlogs(skewMs)
      const { id } = (await a.posts.create({ title: 'Bread', webOnly: true }, { by: 'ada' })).post
      await heal()
      const options = { ifMatch: '*', mode: 'change', by: 'ada' } as const
      await a.posts.save(id, { status: 'published', webOnly: true }, options)
      await b.posts.save(id, { status: 'published', webOnly: false }, options)
      await heal()
      expect(await b.posts.read(id)).toMatchObject({ status: 'published', webOnly: true })
      expect(await b.newsletter.post(id)).toBeUndefined()
    },
  )
})
