/** The publish step does what it showed, or asks again. */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'

import { createApp } from '../../../../../../src/web/http/app.tsx'
import { OperationError } from '../../../../../../src/common/errors.ts'
import type { Blog, PostInput } from '../../../../../../src/store/blog/blog.ts'
import { SyncClient } from '../../../../../../src/common/collaboration/client.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../../support/open-blog.ts'
import { patientClock } from '../../../../../support/patient-clock.ts'
import { pairwise } from '../../../../../support/rounds.ts'
import { bulkPublishForm, sentForm } from '../../../../../support/sent-form.ts'
import { plainText, writerAt, type Server, type Writer } from '../../../../../support/writers.ts'

type Fields = Record<string, string>

const hourMs = 3_600_000
const down = new OperationError('BLOG_UNSETTLED', 'down')
let skippedMs: number
const clock = { ...patientClock(), nowMs: () => Date.now() + skippedMs }
const inHours = (hours: number): string => new Date(clock.nowMs() + hours * hourMs).toISOString()

let riak: ReturnType<typeof memoryRiak>
let blog: Blog
let server: Server
let ada: Writer
let tabs = 0
const started: Blog[] = []

/** Later requests go to the new server. */
async function startServer(store = riak): Promise<void> {
  const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 's', sendsMail: true }
  blog = await blogOn(store, { isSingleNode: true, clock })
  started.push(blog)
  server = createApp({ blog, clock, log: recordingLog(), config })
}

beforeEach(async () => {
  skippedMs = 0
  riak = memoryRiak()
  await startServer()
  ada = await writerAt({ request: (...request) => server.request(...request) }, blog, 'ada')
  await blog.subscribers.importOne({ email: 'a@example.org', state: 'each', createdMs: undefined })
})
afterEach(() => Promise.all(started.splice(0).map((each) => each.stop())))

const create = async (input: PostInput = {}) =>
  (await blog.posts.create({ title: 'Bread', body: 'Flour', ...input }, { by: 'ada' })).post.id
const save = (id: string, input: PostInput) =>
  blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ben' })
const read = async (id: string) => (await blog.posts.read(id))!

/** Types in a new editor tab, and returns its form. */
async function type(id: string, fields: Fields = {}, account = 'ada'): Promise<Fields> {
  const { workingCopies } = blog
  const tab = new SyncClient({
    state: (await workingCopies.open(id, await read(id), 'UTC')).state,
    window: String(++tabs).padStart(16, '0'),
    send: async (request) => ({
      ...(await workingCopies.sync(id, request, { account, zone: 'UTC', authorize() {} })),
      others: [],
    }),
  })
  for (const [name, value] of Object.entries(fields)) tab.set(name, value)
  await tab.sync()
  return tab.capture()
}

async function submit(path: string, form: Fields) {
  const response = await ada.post(path, form)
  const html = await response.text()
  return {
    status: response.status,
    location: response.headers.get('location') ?? '',
    text: plainText(html),
    readForm: (id = 'publish-step'): Fields => Object.fromEntries(sentForm(html, `id="${id}"`)),
    slugs: [...html.matchAll(/class="url"[^>]*>[^<]*\/posts\/([^<]*)/g)].map(([, slug]) => slug),
    confirm: (more: Fields = {}) =>
      submit(path, { ...Object.fromEntries(sentForm(html, 'id="publish-step"')), ...more }),
  }
}

const openForm = async (id: string): Promise<Fields> =>
  Object.fromEntries(sentForm(await (await ada.get(`/admin/posts/${id}`)).text(), 'id="writing"'))
const press = (id: string, form: Fields) => submit(`/admin/posts/${id}`, { do: 'publish', ...form })
const publish = async (id: string, fields: Fields = {}) =>
  press(id, { ...(await openForm(id)), ...fields })
const publishAll = async (...ids: string[]) =>
  submit('/admin/posts', await bulkPublishForm(blog, ...ids))

const follow = async ({ location }: { location: string }) =>
  plainText(await (await ada.get(location)).text())

async function isEmailed(id: string): Promise<boolean> {
  await blog.settle()
  await blog.newsletter.announce()
  return (await blog.newsletter.read()).posts.some((post) => post.id === id && post.isMailed)
}

const ways: [string, (id: string) => ReturnType<typeof submit>][] = [
  ['Publish with JavaScript', async (id) => press(id, await type(id))],
  ['Publish without JavaScript', publish],
  ['bulk Publish', publishAll],
]

const removals = [
  { how: 'saved text in a revision', add: save, remove: save },
  { how: 'saved text in the working copy', add: save, remove: type },
  { how: 'unsaved text', add: type, remove: type },
]

test.each(
  pairwise(
    ways.flatMap(([way, openStep]) =>
      ['title', 'body', 'summary'].flatMap((field) =>
        removals.map((removal) => ({ way, openStep, field, ...removal })),
      ),
    ),
    ({ way, field, how }) => [way, field, how],
  ),
)('$way asks again if the $field loses $how', async ({ openStep, field, add, remove }) => {
  const id = await create()
  await add(id, { [field]: 'Call 5550199 today' })
  const step = await openStep(id)
  await remove(id, { [field]: 'Call today' })
  const again = await step.confirm()
  expect(again.text).toMatch(/nothing was published.* was edited/)
  expect((await read(id)).status).toBe('draft')
  await again.confirm()
  expect(await read(id)).toMatchObject({ status: 'published', [field]: 'Call today' })
})

describe.each(ways)('%s', (_name, openStep) => {
  test.each<[Fields, PostInput]>([
    [{ tags: '' }, { tags: [] }],
    [{ unlisted: 'yes' }, { unlisted: true }],
    [{ at: '2998-01-01T00:00' }, { publishedAt: '2998-01-01T00:00:00.000Z' }],
  ])('asks again after %j in the working copy', async (typed, expected) => {
    const id = await create({ tags: ['private'] })
    const step = await openStep(id)
    await type(id, typed)
    await (await step.confirm()).confirm()
    expect(await read(id)).toMatchObject({ status: 'published', ...expected })
  })

  test('asks again if another post takes the URL', async () => {
    const id = await create()
    await type(id, { title: 'Rye' })
    const step = await openStep(id)
    await create({ title: 'Rye', status: 'published' })
    const again = await step.confirm()
    expect(again.text).toContain('Another post now uses /posts/rye,')
    await again.confirm()
    expect([again.slugs, (await read(id)).slug]).toEqual([['rye-2'], 'rye-2'])
  })

  test('keeps the numbered URL that it showed if the plain one becomes free', async () => {
    const [other, id] = [await create({ status: 'published' }), await create()]
    const step = await openStep(id)
    await save(other, { status: 'deleted' })
    await step.confirm()
    expect(await read(id)).toMatchObject({ status: 'published', slug: 'bread-2' })
  })

  test('asks again if the scheduled date has passed', async () => {
    const step = await openStep(await create({ publishedAt: inHours(0.1) }))
    skippedMs = hourMs / 2
    expect((await step.confirm()).text).toMatch(/has passed.*Publish now/)
  })

  test('sends no email for a post that was scheduled before the newsletter was on', async () => {
    const id = await create({ publishedAt: inHours(500) })
    await (await openStep(id)).confirm()
    await blog.newsletter.setEnabled(true, 'ada')
    skippedMs = 501 * hourMs
    expect([(await read(id)).status, await isEmailed(id)]).toEqual(['published', false])
  })

  test.each([true, false])('asks again if the newsletter is switched to %s', async (isOn) => {
    await blog.newsletter.setEnabled(!isOn, 'ada')
    const id = await create()
    const step = await openStep(id)
    await blog.newsletter.setEnabled(isOn, 'ada')
    const again = await step.confirm()
    expect(again.text).toContain(isOn ? 'can now be emailed' : 'can no longer be emailed')
    await again.confirm()
    expect([(await read(id)).status, await isEmailed(id)]).toEqual(['published', isOn])
  })

  test('saves once after a double click and a later retry on another server', async () => {
    await create({ title: 'Rye', status: 'published' })
    const id = await create()
    await type(id, { title: 'Rye', body: 'Call 5550199' })
    const step = await openStep(id)
    const responses = await Promise.all([step.confirm(), step.confirm()])
    await save(id, { body: 'Call' })
    await startServer()
    responses.push(await step.confirm())
    expect(responses.map(({ status }) => status)).toEqual([303, 303, 303])
    expect(await read(id)).toMatchObject({ status: 'published', slug: 'rye-2', body: 'Call' })
    expect((await blog.posts.revisions(id, { limit: 9 }))?.revisions).toHaveLength(3)
  })

  test('publishes as shown while the slugs and the newsletter cannot be checked', async () => {
    const id = await create()
    await type(id, { title: 'Rye' })
    const step = await openStep(id)
    vi.spyOn(blog.posts, 'forecastSlug').mockRejectedValue(down)
    vi.spyOn(blog.newsletter, 'forecast').mockRejectedValue(down)
    await step.confirm()
    expect(await read(id)).toMatchObject({ status: 'published', slug: 'rye', webOnly: true })
  })
})

describe('the editor’s publish step', () => {
  test.each(['Flour and salt', 'Rye\n\nFlour\n\nSalt'])(
    'leaves the additions in %j unpublished',
    async (body) => {
      const id = await create()
      const step = await press(id, await type(id))
      await type(id, { body })
      await step.confirm()
      expect(await read(id)).toMatchObject({ status: 'published', body: 'Flour' })
    },
  )

  test.each<Fields>([{}, { step: 'test' }, { at: '2998-01-01T00:00' }])(
    'drops removed text from a stale form and keeps its edits when submitted with %j',
    async (fields) => {
      const id = await create()
      await type(id, { body: 'Call 5550199 today' })
      const form = await openForm(id)
      await type(id, { body: 'Call 5550199 today\n\nNotes' })
      const step = await press(id, { ...form, body: 'Please Call 5550199 today' })
      await type(id, { body: 'Please Call today\n\nNotes' })
      await (await step.confirm(fields)).confirm()
      expect(await read(id)).toMatchObject({
        status: 'published',
        body: 'Please Call today\n\nNotes',
      })
    },
  )

  test.each<[string, Fields]>([
    ['Flour', {}],
    ['', { step: 'back' }],
  ])(
    'merges a form’s edit of autosaved text once if the saved body is %j and the step is submitted with %j',
    async (body, fields) => {
      const id = await create({ body })
      await type(id, { body: 'Call today' })
      const form = await openForm(id)
      await type(id, { body: 'Call today\n\nNotes' }, 'ben')
      const step = await press(id, { ...form, body: 'Please Call today' })
      const editor = { location: `/admin/posts/${id}` }
      expect(await type(id)).toMatchObject({ body: 'Please Call today\n\nNotes' })
      await step.confirm(fields)
      expect(await follow(editor)).not.toContain('Continue editing')
      expect((await type(id))['body']?.match(/Please/g)).toHaveLength(1)
    },
  )

  test('asks again before an update if a co-author has removed their text', async () => {
    const id = await create({ status: 'published' })
    await type(id, { body: 'Flour 5550199 salt' }, 'ben')
    const step = await publish(id, { do: 'keep' })
    await type(id, { body: 'Flour salt' }, 'ben')
    await (await step.confirm()).confirm()
    expect((await read(id)).body).toBe('Flour salt')
  })

  test('is accepted by a server that has not received the latest typing', async () => {
    const id = await create()
    await type(id, { body: 'Flour, salt' })
    const isolated = memoryRiak()
    isolated.copyFrom(riak)
    const step = await press(id, await type(id, { body: 'Flour, salt, rye', summary: 'New' }))
    await startServer(isolated)
    await step.confirm()
    expect(await read(id)).toMatchObject({ body: 'Flour, salt, rye', summary: 'New' })
  })

  test('is accepted while the post and its working copy cannot be read', async () => {
    const id = await create()
    const step = await publish(id)
    vi.spyOn(blog.posts, 'read').mockRejectedValueOnce(down)
    vi.spyOn(blog.workingCopies, 'read').mockRejectedValue(down)
    await step.confirm()
    expect((await read(id)).status).toBe('published')
  })

  test('shows the saved date and the permanent URL of an unreachable post', async () => {
    const id = await create({ publishedAt: inHours(5) })
    const form = await openForm(id)
    vi.spyOn(blog.posts, 'read').mockRejectedValue(down)
    vi.spyOn(blog.posts, 'forecastSlug').mockRejectedValue(down)
    const step = await press(id, form)
    expect(step.text).toContain('Ready to schedule?')
    expect(step.slugs).toEqual([id.toLowerCase()])
  })

  test('creates a new post once if it is confirmed twice', async () => {
    await create()
    const id = blog.posts.freshId()
    const step = await press(id, { ...(await openForm(`${id}?new`)), title: 'Bread' })
    expect([(await step.confirm()).status, (await step.confirm()).status]).toEqual([303, 303])
    expect((await blog.posts.revisions(id, { limit: 9 }))?.revisions).toHaveLength(1)
  })

  test('publishes nothing without its plan', async () => {
    const id = await create()
    await (await publish(id)).confirm({ plan: '' })
    expect(await read(id)).toMatchObject({ status: 'draft' })
  })
})

describe.each(['web', 'email'])('the selected audience %s', (audience) => {
  let id: string
  beforeEach(async () => {
    await blog.newsletter.setEnabled(true, 'ada')
    id = await create({ webOnly: audience === 'email' })
  })
  const changeDate = async (at: string) =>
    (await publish(id)).confirm({ audience, at, step: 'date' })

  test('survives a past date, with or without Go back', async () => {
    const step = await changeDate('2020-01-01T00:00')
    expect((await step.confirm({ at: '', step: 'date' })).readForm()).toMatchObject({ audience })
    const { location } = await step.confirm({ step: 'back' })
    expect(await openForm(location.replace('/admin/posts/', ''))).toMatchObject({ audience })
  })

  test('survives an invalid date', async () => {
    const form = (await changeDate('20277-01-01T00:00')).readForm('writing')
    expect((await press(id, { ...form, at: '' })).readForm()).toMatchObject({ audience })
  })
})

describe('the publish step of a scheduled post', () => {
  let id: string
  beforeEach(async () => {
    await blog.newsletter.setEnabled(true, 'ada')
    id = await create({ status: 'published', publishedAt: inHours(5) })
  })

  test.each<[string, () => Promise<unknown>]>([
    ['a co-author', () => save(id, { webOnly: true })],
    ['another tab', async () => (await publish(id, { do: 'keep' })).confirm({ audience: 'web' })],
  ])('asks again if %s has chosen Web only', async (_who, chooseWebOnly) => {
    const step = await publish(id, { do: 'keep' })
    await chooseWebOnly()
    const again = await step.confirm()
    expect(again.text).toContain('was set to “Web only”')
    expect((await read(id)).webOnly).toBe(true)
    expect((await again.confirm()).status).toBe(303)
    expect((await read(id)).webOnly).toBeUndefined()
  })

  test('reports an early release as a publication', async () => {
    const step = await publish(id, { do: 'keep', at: '' })
    expect(await follow(await step.confirm())).toContain('Post published.')
  })
})

describe.each(['a new post', 'a draft', 'a stale form'])(
  'text typed without JavaScript in %s',
  (kind) => {
    const date = { step: 'date', at: '2998-01-01T00:00' }
    test.each<[string, Fields[]]>([
      ['Go back', [{ step: 'back' }]],
      ['Change date and Go back', [date, { step: 'back' }]],
      ['two confirmations', [{}, {}]],
      ['Change date and confirmation', [date, {}]],
    ])('is stored by the publish step, and appears once after %s', async (_name, buttons) => {
      const id = kind === 'a new post' ? blog.posts.freshId() : await create()
      const form = await openForm(`${id}?new`)
      const notes = kind === 'a stale form' ? 'Notes\n\n' : ''
      if (notes !== '') await type(id, { body: `${notes}Flour` }, 'ben')
      const typed = { title: 'Rye', body: 'Flour and salt', summary: 'Dark' }
      const expected = { ...typed, body: notes + typed.body }
      const readCopy = async () => (await blog.workingCopies.read(id, 'UTC'))?.values
      let step = await press(id, { ...form, ...typed })
      expect(await openForm(`${id}?new`)).toMatchObject({ title: 'Rye' })
      for (const fields of buttons) {
        expect(await readCopy()).toMatchObject(expected)
        const next = await step.confirm(fields)
        expect(next.status).toBe(fields === date ? 200 : 303)
        if (fields === date) step = next
      }
      expect(await readCopy()).toMatchObject({
        ...expected,
        ...(buttons[0] === date && { at: date.at }),
      })
      const isConfirmed = buttons.at(-1)?.['step'] === undefined
      expect(await read(id)).toMatchObject(
        isConfirmed ? { ...typed, status: 'published' } : { status: 'draft' },
      )
      const copy = await blog.workingCopies.read(id, 'UTC')
      expect(copy?.isChanged).toBe(!isConfirmed || notes !== '')
    })
  },
)

test.each(['cached', 'reloaded'])(
  'a new post that is corrected after Back to its %s form, without JavaScript, has only the corrected text',
  async (page) => {
    const id = blog.posts.freshId()
    const form = { ...(await openForm(`${id}?new`)), title: 'Rye' }
    await press(id, { ...form, body: 'Mix the flower.\n\nBake it.', summary: 'Dark' })
    const corrected = { body: 'Mix the flour.\n\nBake it.', summary: '' }
    const again = page === 'cached' ? form : await openForm(`${id}?new`)
    await (await press(id, { ...again, ...corrected })).confirm()
    expect(await read(id)).toMatchObject({ ...corrected, status: 'published' })
    expect(await blog.workingCopies.read(id, 'UTC')).toMatchObject({
      values: corrected,
      isChanged: false,
    })
  },
)

describe('a confirmation after a change of status', () => {
  test.each([
    ['deleted', 'was deleted in the meantime'],
    ['draft', 'was set to draft in the meantime'],
  ] as const)('says that the status is now %s', async (status, message) => {
    const id = await create()
    const step = await publish(id)
    await save(id, { status: 'published' })
    await save(id, { status })
    expect(await follow(await step.confirm())).toContain(message)
  })

  test('says that a co-author has published the post', async () => {
    const id = await create()
    const step = await publish(id, { body: 'Rye' })
    await save(id, { status: 'published' })
    const again = await step.confirm()
    expect(again.text).toContain('was published in the meantime')
    expect(again.text).not.toContain('nothing was published')
    await again.confirm()
    expect((await read(id)).body).toBe('Rye')
  })
})

describe('bulk Publish of several posts', () => {
  test('gives posts with the same title the distinct URLs that it showed', async () => {
    const deleted = await create({ status: 'published' })
    const ids = [await create(), await create(), await create(), await create()]
    await save(deleted, { status: 'deleted' })
    for (const id of ids.slice(2)) await type(id, { title: 'Rye' })
    const step = await publishAll(...ids)
    expect(step.slugs).toEqual(['bread', 'bread-3', 'rye', 'rye-2'])
    await step.confirm()
    expect((await Promise.all(ids.map(read))).map(({ slug }) => slug)).toEqual(step.slugs)
  })

  test('publishes the remaining posts when it is retried after a failure', async () => {
    const step = await publishAll(await create(), await create())
    vi.spyOn(blog.posts, 'save').mockRejectedValueOnce(down)
    await step.confirm()
    const { location } = await step.confirm()
    expect(await (await ada.get(location)).text()).toContain('2 posts published')
  })

  test('asks again if one of them is deleted', async () => {
    const ids = [await create(), await create()] as const
    const step = await publishAll(...ids)
    await save(ids[0], { status: 'deleted' })
    await (await step.confirm()).confirm()
    expect((await read(ids[1])).status).toBe('published')
  })
})

describe('the slug of a scheduled post', () => {
  test('follows a new title after confirmation, even if an earlier date has passed', async () => {
    const id = await create({ status: 'published', publishedAt: inHours(1) })
    await save(id, { publishedAt: inHours(5) })
    skippedMs = 2 * hourMs
    const step = await publish(id, { do: 'keep', title: 'Rye' })
    await step.confirm()
    expect([step.slugs, (await read(id)).slug]).toEqual([['rye'], 'rye'])
  })

  test.each<PostInput>([{ status: 'published' }, { slug: 'typed' }, { slugSource: 'user' }])(
    'ignores a new title if the post once had %j',
    async (input) => {
      const id = await create(input)
      await save(id, { status: 'published', publishedAt: inHours(5) })
      await publish(id, { do: 'keep', title: 'Rye' })
      expect(await read(id)).toMatchObject({ title: 'Rye', slug: input.slug ?? 'bread' })
    },
  )
})
