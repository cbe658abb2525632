import { beforeEach, describe, expect, test, vi } from 'vitest'

import { authors } from '../../../../buckets/authors/bucket.ts'
import { limits } from '../../../../src/common/limits.ts'
import { createCommentMail } from '../../../../src/deliveries/mail/comment-mail.ts'
import type { EmailMessage } from '../../../../src/deliveries/mail/email-message.ts'
import { EmailDeferred } from '../../../../src/deliveries/mail/mailer.ts'
import type { Blog, PostInput, PostView, Role } from '../../../../src/store/blog/blog.ts'
import { changeProfile } from '../../../support/change-account.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../support/partitioned-blogs.ts'
import { sentForm } from '../../../support/sent-form.ts'
import { createBlogServer, writerAt } from '../../../support/writers.ts'

let clock: FakeClock
let riak: ReturnType<typeof memoryRiak>
let blog: Blog
const send = vi.fn<(message: EmailMessage, to: string) => Promise<void>>()

const createWorker = (target: Blog) =>
  createCommentMail({
    blog: target,
    mailer: { send, verify: () => Promise.resolve() },
    url: 'https://blog.example',
    clock,
    log: recordingLog(),
  })

/** Uses a new server, so that only stored state can prevent a duplicate. */
async function poll(afterMs: number = limits.mailRetryMs): Promise<void> {
  clock.advance(afterMs)
  await createWorker(await blogOn(riak, { clock })).once()
}

const addAccount = (name: string, role: Role, target: Pick<Blog, 'authors'> = blog) =>
  target.authors.add(
    { name, role, email: `${name}@blog.example`, password: 'a good long password' },
    'tests',
  )

const create = async (input: PostInput, by = 'cy'): Promise<PostView> =>
  (await blog.posts.create({ title: 'Bread', status: 'draft', ...input }, { by })).post

async function save({ id, revision }: PostView, input: PostInput): Promise<PostView> {
  const options = { by: 'cy', mode: 'change', ifMatch: revision.split('.') } as const
  return (await blog.posts.save(id, input, options))!.post
}

const readSetting = async (target: Pick<Blog, 'authors'>, name = 'ann') =>
  (await target.authors.read(name))!.reviewEmails!

const switchTo = async (isOn: boolean, target: Pick<Blog, 'authors'>, name = 'ann') =>
  target.authors.setReviewEmails(name, { ...(await readSetting(target, name)), isOn })

const listRecipients = () => send.mock.calls.map(([, to]) => to.split('@')[0])

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  blog = await blogOn(riak, { clock })
  send.mockReset().mockResolvedValue()
  await addAccount('ann', 'editor')
})

describe('the review email', () => {
  test('names the contributor and links to the post, once for a form that is submitted twice', async () => {
    const cy = await writerAt(createBlogServer(blog), blog, 'cy', 'contributor')
    await changeProfile(blog, 'cy', { displayName: 'Cy Lund' })
    const path = `/admin/posts/${(await create({ title: '<b>Rye</b> & salt' })).id}`
    const form = sentForm(await (await cy.get(path)).text(), 'id="writing"')
    form.set('do', 'submit')
    await poll()
    expect(send).not.toHaveBeenCalled()
    for (let attempt = 0; attempt < 2; attempt++) {
      await cy.post(path, form)
      await poll()
    }
    expect(listRecipients()).toEqual(['ann'])
    const [{ subject, text, html }] = send.mock.calls[0]!
    expect(subject).toBe('“<b>Rye</b> & salt” awaiting review: Ringpost')
    expect(text).toContain(
      `Cy Lund submitted “<b>Rye</b> & salt” for review:\nhttps://blog.example${path}\n`,
    )
    expect(html).toBeUndefined()
  })

  test('is not repeated for later saves, or for a submission from a stale tab', async () => {
    const draft = await create({})
    const submitted = await save(draft, { inReview: true })
    await poll()
    await save(submitted, { body: 'Flour.', inReview: true })
    await poll()
    await save(draft, { summary: 'Stale', inReview: true })
    await poll()
    expect(listRecipients()).toEqual(['ann'])
  })

  test('is sent again if the review is cancelled and resubmitted between two polls', async () => {
    const submitted = await create({ inReview: true })
    await poll()
    await save(await save(submitted, { inReview: false }), { inReview: true })
    await save(submitted, { summary: 'Stale' })
    await poll()
    expect(new Set(send.mock.calls.map(([{ id }]) => id)).size).toBe(2)
  })

  test('skips the submitter, and accounts that are invited, closed, demoted or opted out', async () => {
    for (const name of ['boss', 'closed', 'demoted', 'off', 'self']) await addAccount(name, 'admin')
    await blog.authors.add({ name: 'invited', role: 'editor', email: 'i@blog.example' }, 'tests')
    await create({ inReview: true }, 'self')
    await blog.authors.close('closed', 'tests')
    await switchTo(false, blog, 'off')
    send.mockImplementationOnce(async () => {
      await blog.authors.setRole('demoted', 'author', 'tests')
    })
    await poll()
    expect(listRecipients()).toEqual(['ann', 'boss'])
  })

  test('combines the submissions of one poll, without those that are old or have left review', async () => {
    const old = await create({ inReview: true })
    clock.advance(limits.emailRetryPeriodMs)
    await save(old, { body: 'Edited.' })
    for (const status of ['published', 'deleted', 'draft', 'draft'] as const)
      await save(await create({ title: status, inReview: true }), { status })
    await poll()
    expect(send.mock.calls.map(([{ subject }]) => subject)).toEqual([
      '2 posts awaiting review: Ringpost',
    ])
  })

  test.each([new Error('connection refused'), new EmailDeferred('451 later')])(
    'is retried with the same id after "$message"',
    async (error) => {
      send.mockRejectedValueOnce(error)
      await create({ inReview: true })
      for (let run = 0; run < 3; run++) await poll()
      expect(send).toHaveBeenCalledTimes(2)
      expect(send.mock.calls[1]?.[0]).toEqual(send.mock.calls[0]?.[0])
    },
  )

  test('is not repeated for a submission that one poll missed', async () => {
    await create({ inReview: true })
    await poll()
    await create({ title: 'Cake', inReview: true })
    const listed = (await blog.moderatorEmails.submissions()).filter(
      ({ title }) => title === 'Cake',
    )
    vi.spyOn(blog.moderatorEmails, 'submissions').mockResolvedValueOnce(listed)
    await createWorker(blog).once()
    await poll()
    expect(send.mock.calls.map(([{ subject }]) => subject.split(' ')[0])).toEqual([
      '“Bread”',
      '“Cake”',
    ])
  })
})

describe('the review email setting', () => {
  test('is off for an account of an earlier release, also after a promotion', async () => {
    const at = { type: authors.type, bucket: 'blog', key: 'ann' }
    const { context, siblings } = (await riak.get(at))!
    const json = Buffer.from(siblings[0]!.value)
      .toString()
      .replace(/"reviewEmails:[^,]+,/, '')
    await riak.put(at, { ...siblings[0]!, value: Buffer.from(json) }, { context })
    await blog.authors.setRole('ann', 'admin', 'tests')
    await create({ inReview: true })
    await poll()
    expect(send).not.toHaveBeenCalled()
    await switchTo(true, blog)
    await poll()
    expect(listRecipients()).toEqual(['ann'])
  })

  test.each([60_000, -60_000])(
    'stays off after a concurrent opt-in with a clock skew of %i ms',
    async (skewMs) => {
      const { a, b, heal } = await partitionedBlogs(skewMs)
      await addAccount('ann', 'editor', a)
      await heal()
      await switchTo(false, a)
      await switchTo(false, b)
      await switchTo(true, b)
      await heal()
      for (const side of [a, b]) expect((await readSetting(side)).isOn).toBe(false)
      await switchTo(true, b)
      await heal()
      expect((await readSetting(a)).isOn).toBe(true)
    },
  )

  test('rejects a form that predates the opt-out, and accepts the one that it then shows', async () => {
    const ben = await writerAt(createBlogServer(blog), blog, 'ben')
    const readForm = async (page: Response) => sentForm(await page.text(), '/notifications')
    const stale = await readForm(await ben.get('/admin/account'))
    await ben.post('/admin/account/notifications', {})
    const rejected = await ben.post('/admin/account/notifications', stale)
    expect([rejected.status, (await readSetting(blog, 'ben')).isOn]).toEqual([409, false])
    const current = await readForm(rejected)
    current.set('reviewEmails', 'on')
    await ben.post('/admin/account/notifications', current)
    expect((await readSetting(blog, 'ben')).isOn).toBe(true)
  })
})
