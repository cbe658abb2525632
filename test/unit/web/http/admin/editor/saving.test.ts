/** Saves from editors and forms that have missed later edits or revisions. */

import { beforeEach, describe, expect, test, vi } from 'vitest'

import { SyncClient } from '../../../../../../src/common/collaboration/client.ts'
import { OperationError } from '../../../../../../src/common/errors.ts'
import type { PostInput } from '../../../../../../src/store/blog/blog.ts'
import { bulkPublishForm, confirmIfAsked, sentForm } from '../../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../../support/test-app.ts'

type Fields = Record<string, string>

const body = 'A loaf costs 5 euros.\n\nBeat 2 eggs.'
const withPhone = `Call 555 0100.\n\n${body}`

let app: TestApp
let id: string
let tabs = 0
const sessions: Record<string, Fields> = {}

beforeEach(async () => {
  app = openTestApp()
  for (const name of ['ann', 'ben']) {
    await addAccount(app.blog, name, 'editor')
    sessions[name] = { 'sec-fetch-site': 'same-origin', ...(await startSession(app.blog, name)) }
  }
  id = app.blog.posts.freshId()
  await app.blog.posts.create({ title: 'Post', body, status: 'published' }, { by: 'ann', id })
})

const readPost = async () => (await app.blog.posts.read(id))!
const readCopy = async () => (await app.blog.workingCopies.read(id, 'UTC'))!
const editByApi = (input: PostInput) =>
  app.blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'api' })
const submit = (fields: Fields, account = 'ann') =>
  app.form(`/admin/posts/${id}`, fields, sessions[account])
const readForm = async (response: Response, name = 'writing'): Promise<Fields> =>
  Object.fromEntries(sentForm(await response.text(), `id="${name}"`))
const openForm = async () => readForm(await app.get(`/admin/posts/${id}`, sessions['ann']))
const confirm = async (step: Response) => submit(await readForm(step, 'publish-step'))

/** @returns a function that types in the tab and returns its form. */
async function openTab(account: string) {
  const { workingCopies } = app.blog
  const tab = new SyncClient({
    state: (await workingCopies.open(id, await readPost(), 'UTC')).state,
    window: String(++tabs).padStart(16, '0'),
    send: (request) => workingCopies.sync(id, request, { account, zone: 'UTC', authorize() {} }),
  })
  return async (fields: Fields, { isOnline = true } = {}): Promise<Fields> => {
    for (const [name, value] of Object.entries(fields)) tab.set(name, value)
    const form = tab.capture()
    app.clock.advance(20_000)
    if (isOnline) await tab.sync()
    return form
  }
}

describe('Updates that a tab captures before its first response', () => {
  test.each([
    [
      [withPhone, body],
      [0, 1],
    ],
    [
      [withPhone, body],
      [0, 1, 0, 1],
    ],
    [
      [withPhone, `${body} Stir.`],
      [1, 0],
    ],
    [
      [withPhone, body, withPhone],
      [0, 1, 2],
    ],
  ])('publish the last of %j if they arrive in the order %j', async (bodies, order) => {
    const type = await openTab('ann')
    const forms: Fields[] = []
    for (const text of bodies)
      forms.push(await type({ body: text }, { isOnline: forms.length === 0 }))
    for (const at of order) {
      expect((await submit(forms[at]!)).status).toBe(303)
      await type({})
    }
    expect(await readPost()).toMatchObject({ body: bodies.at(-1), conflicts: [] })
    expect((await readCopy()).isChanged).toBe(false)
  })

  test('do not publish a removed tag if the first arrives last', async () => {
    const type = await openTab('ann')
    const forms = [await type({ tags: 'oops' }), await type({ tags: '' })]
    for (const form of forms.toReversed()) await submit(form)
    expect((await readPost()).tags).toEqual([])
  })

  test('apply a deletion that the version of an earlier release does not show', async () => {
    const first = await (await openTab('ann'))({ body: withPhone })
    for (const form of [first, { ...first, body }, first]) await submit(form)
    expect((await readPost()).body).toBe(body)
  })

  test('need no confirmation if the author continues a word', async () => {
    const type = await openTab('ann')
    const form = await type({ body: `${body} Sti` })
    await type({ body: `${body} Stir` })
    await submit(form)
    expect((await readPost()).body).toBe(`${body} Sti`)
  })
})

test.each(['draft', 'delete'])(
  'Publish does not reverse a co-author’s %s whose text it includes',
  async (his) => {
    const bens = await (await openTab('ben'))({ body: withPhone })
    const anns = await (await openTab('ann'))({ body: `${withPhone} Stir.` })
    await submit({ ...bens, do: his }, 'ben')
    await confirmIfAsked(await submit({ ...anns, do: 'publish' }), (step) =>
      submit(Object.fromEntries(step)),
    )
    expect((await readPost()).status).toBe(his === 'draft' ? 'draft' : 'deleted')
  },
)

describe.each([
  ['an editor', async (fields: Fields) => (await openTab('ann'))(fields)],
  ['a form', async (fields: Fields) => ({ ...(await openForm()), ...fields })],
])('Update in %s', (_name, edit) => {
  test.each(['title', 'body', 'summary'])(
    'asks if a co-author has deleted text from the %s',
    async (name) => {
      const type = await openTab('ben')
      const before = (await type({}))[name]!
      await type({ [name]: `555 ${before}` })
      const form = await edit({ tags: 'bread' })
      await type({ [name]: before })
      await confirm(await submit(form))
      expect(await readPost()).toMatchObject({ [name]: before, tags: ['bread'] })
    },
  )

  test('merges with a saved deletion without asking', async () => {
    const form = await edit({ body: `${body} Stir.` })
    await editByApi({ body: 'Beat 2 eggs.' })
    await submit(form)
    expect((await readPost()).body).toBe('Beat 2 eggs. Stir.')
  })
})

describe('a form without JavaScript', () => {
  test.each<Fields>([{ do: 'keep' }, { do: 'draft' }, { store: 'yes' }])(
    'replaces its edits after Back, and ignores a retry, with %j',
    async (button) => {
      const form = { ...(await openForm()), ...button }
      const first = { ...form, body: 'Beat 2 eggs. Add flower.', summary: 'First' }
      const second = { ...form, body: `${body} Add flour.` }
      for (const each of [first, first, second, second])
        expect((await submit(each)).status).toBe(303)
      expect(await readCopy()).toMatchObject({
        values: { body: second.body, summary: '' },
        overlaps: [],
      })
      expect(await readPost()).toMatchObject({
        body: 'do' in button ? second.body : body,
        summary: '',
        conflicts: [],
      })
    },
  )

  test('asks before it returns to an earlier submission, which may be a delayed retry', async () => {
    const form = await openForm()
    const first = { ...form, body: 'Beat 2 eggs.' }
    for (const each of [first, form]) await submit(each)
    const step = await submit(first)
    expect((await readPost()).body).toBe(body)
    await confirm(step)
    expect((await readPost()).body).toBe(first.body)
  })

  test('replaces the settings that it saved before Back', async () => {
    const form = await openForm()
    for (const value of ['rye', 'oat', '']) {
      await submit({ ...form, summary: value, tags: value })
      expect(await readPost()).toMatchObject({ summary: value, tags: value ? [value] : [] })
      expect((await readCopy()).isChanged).toBe(false)
    }
  })

  test('asks after Back if a co-author has deleted what it added', async () => {
    const form = await openForm()
    await submit({ ...form, body: withPhone, store: 'yes' })
    await (
      await openTab('ben')
    )({ body })
    for (const ending of ['Stir.', 'Stir.', 'Bake.'])
      expect((await submit({ ...form, body: `${withPhone} ${ending}` })).status).toBe(200)
    expect((await readPost()).body).toBe(body)
    expect((await readCopy()).values.body).toBe(`${body} Bake.`)
  })

  test.each([
    ['keeps what it added when it is retried', 'large brown loaf'],
    ['removes a word that it added after Back', 'large loaf'],
  ])('%s, although a co-author has moved the paragraph', async (_, words) => {
    const [form, rest] = [await openForm(), 'Beat 2 eggs.']
    const store = (loaf: string) =>
      submit({ ...form, body: body.replace('loaf', loaf), store: 'yes' })
    await store('large brown loaf')
    const type = await openTab('ben')
    await type({ body: rest })
    await type({ body: `${rest}\n\nA large brown loaf costs 5 euros.` })
    await store(words)
    expect(await readCopy()).toMatchObject({
      values: { body: `${rest}\n\nA ${words} costs 5 euros.` },
      overlaps: [],
    })
  })

  test('of an earlier release is stored by the publish step, and publishes only its own text', async () => {
    await editByApi({ status: 'draft' })
    const { displayed: _displayed, ...form } = await openForm()
    await (
      await openTab('ben')
    )({ body: withPhone })
    const step = await submit({ ...form, body: `${body} Stir.`, do: 'publish' })
    expect((await readCopy()).values.body).toBe(`${withPhone} Stir.`)
    await confirm(step)
    expect((await readPost()).body).toBe(`${body} Stir.`)
    expect((await readCopy()).values.body).toBe(`${withPhone} Stir.`)
  })

  test('keeps the edits of the same user’s other page', async () => {
    const [one, other] = [await openForm(), await openForm()]
    await submit({ ...one, body: withPhone })
    await submit({ ...other, body: `${body} Stir.`.replaceAll('\n', '\r\n') })
    expect((await readPost()).body).toBe(`${withPhone} Stir.`)
  })

  test('continues from its edits after it was rejected', async () => {
    const rejected = await submit({ ...(await openForm()), title: '', body: `${body} Stri.` })
    expect(rejected.status).toBe(422)
    await (
      await openTab('ann')
    )({ body: `${withPhone} Stri.` })
    await submit({ ...(await readForm(rejected)), title: 'Post', body: `${body} Stir.` })
    expect(await readCopy()).toMatchObject({ values: { body: `${withPhone} Stir.` }, overlaps: [] })
  })

  test('merges once into a working copy of another epoch', async () => {
    const form = { ...(await openForm()), body: `${body} Stir.`, tags: 'rye' }
    await editByApi({ title: 'Bread' })
    await (
      await openTab('ben')
    )({ body: withPhone, tags: 'wheat' })
    await submit(form)
    await confirm(await submit(form))
    const post = await readPost()
    expect(post).toMatchObject({ title: 'Bread', body: `${withPhone} Stir.` })
    expect(post.tags.toSorted()).toEqual(['rye', 'wheat'])
  })

  test.each(['', 'damaged'])('is saved if its document is %j', async (displayed) => {
    await submit({ ...(await openForm()), displayed, body: withPhone })
    expect((await readPost()).body).toBe(withPhone)
  })

  test('is stored without publishing while the post is unreachable', async () => {
    const form = await openForm()
    vi.spyOn(app.blog.posts, 'read').mockRejectedValue(new OperationError('BLOG_UNSETTLED', 'down'))
    await submit({ ...form, body: withPhone, store: 'yes' })
    expect((await readCopy()).values.body).toBe(withPhone)
  })

  test('is saved while the working copy is unreachable', async () => {
    for (const name of ['receiveForm', 'inspectSave'] as const)
      vi.spyOn(app.blog.workingCopies, name).mockRejectedValue(
        new OperationError('BLOG_UNSETTLED', 'down'),
      )
    await submit({ ...(await openForm()), body: withPhone })
    expect((await readPost()).body).toBe(withPhone)
  })
})

describe('an open overlap', () => {
  async function editPrice(): Promise<Fields> {
    const form = await openForm()
    await (
      await openTab('ben')
    )({ body: body.replace('5', '7') })
    return { ...form, body: body.replace('5', '6') }
  }

  test.each<['draft' | 'published', Fields]>([
    ['published', { do: 'keep' }],
    ['draft', { do: 'publish' }],
    ['draft', { do: 'publish', at: '2998-01-01T00:00' }],
  ])('stops the save of a %s post with %j, and keeps both versions', async (status, fields) => {
    await editByApi({ status })
    const response = await submit({ ...(await editPrice()), ...fields })
    expect(response.headers.get('location')).toBe(`/admin/posts/${id}?blocked`)
    expect(await readPost()).toMatchObject({ body, status })
    expect((await readCopy()).overlaps[0]?.versions).toHaveLength(2)
  })

  test('stops an open publish step and bulk Publish', async () => {
    await editByApi({ status: 'draft' })
    const step = await submit({ ...(await openForm()), do: 'publish' })
    await submit({ ...(await editPrice()), store: 'yes' })
    expect((await confirm(step)).headers.get('location')).toContain('?blocked')
    const bulk = await app.form(
      '/admin/posts',
      await bulkPublishForm(app.blog, id),
      sessions['ann'],
    )
    const list = await app.get(bulk.headers.get('location')!, sessions['ann'])
    expect(await list.text()).toContain('was not published because it has an edit conflict')
    expect((await readPost()).status).toBe('draft')
  })

  test('stops an editor or form that displayed it, even if the working copy is unreadable', async () => {
    await submit({ ...(await editPrice()), store: 'yes' })
    vi.spyOn(app.blog.workingCopies, 'inspectSave').mockRejectedValue(
      new OperationError('BLOG_UNSETTLED', 'down'),
    )
    for (const form of [await openForm(), await (await openTab('ann'))({})])
      expect((await submit(form)).headers.get('location')).toContain('?blocked')
  })

  test.each([
    ['a form', openForm],
    ['an editor', async () => (await openTab('ann'))({})],
  ])('is not saved from %s that missed its resolution', async (_, open) => {
    await submit({ ...(await editPrice()), store: 'yes' })
    const stale = await open()
    const overlap = (await readCopy()).overlaps[0]!
    // This choice deletes no word of the joined text.
    const to = overlap.text.replace(/(\d) (\d)/, '$1 or $2')
    await app.blog.workingCopies.resolveOverlap(id, 'ben', overlap.id, { from: overlap.text, to })

    await confirm(await submit(stale))
    expect((await readPost()).body).toMatch(/costs \d or \d euros/)
    await submit({ ...stale, do: 'draft' })
    expect(await readPost()).toMatchObject({ status: 'draft', conflicts: [] })
  })

  test('does not stop unpublishing, which saves no text', async () => {
    await submit({ ...(await editPrice()), do: 'draft' })
    expect(await readPost()).toMatchObject({ body, status: 'draft' })
  })
})

describe('an unused footnote', () => {
  const published = `${body}[^a]\n\n[^a]: By phone.`
  const typed = `${published}\n\n[^b]: He was fired.`
  const typeInTab = async (fields: Fields = {}) =>
    (await openTab('ann'))({ body: typed, ...fields })
  const typeInForm = async () => ({ ...(await openForm()), body: typed.replaceAll('\n', '\r\n') })

  async function publishInList(): Promise<void> {
    const send = (fields: Fields) => app.form('/admin/posts', fields, sessions['ann'])
    await send(await readForm(await send(await bulkPublishForm(app.blog, id)), 'publish-step'))
  }

  const update = async (text = typed) =>
    submit({ ...(await typeInTab({ body: text })), do: 'keep' })

  async function expectOnlyInCopy(saved = published, text = typed): Promise<void> {
    expect(await readPost()).toMatchObject({ status: 'published', body: saved, conflicts: [] })
    expect(await readCopy()).toMatchObject({ isChanged: false, values: { body: text } })
    expect(await app.blog.workingCopies.readChanged(id, 'UTC')).toBeUndefined()
    expect((await openForm())['body']?.replaceAll('\r', '')).toBe(text)
  }

  async function expectOnlyInSnapshot(cause = 'discard'): Promise<void> {
    expect(await readPost()).toMatchObject({ status: 'published', body: published, conflicts: [] })
    const copy = await readCopy()
    expect(copy).toMatchObject({ isChanged: false, values: { body: published } })
    const snapshots = copy.snapshots.filter(({ reason }) => reason === cause)
    expect(snapshots).toHaveLength(1)
    await submit({ ...(await openForm()), revert: snapshots[0]!.id })
    expect((await readCopy()).values.body).toBe(typed)
  }

  describe.each<[string, () => Promise<Fields>, () => Promise<void>]>([
    ['the editor', typeInTab, expectOnlyInCopy],
    ['a form without JavaScript', typeInForm, expectOnlyInCopy],
    [
      'a form without its document',
      async () => ({ ...(await typeInForm()), displayed: '' }),
      expectOnlyInSnapshot,
    ],
    [
      'a form without a version',
      async () => ({ title: 'Post', body: typed, was: (await readPost()).revision, copy: '' }),
      expectOnlyInSnapshot,
    ],
  ])('in %s', (source, type, expectKept) => {
    test('is kept unpublished on Update, even if that is sent twice', async () => {
      const form = { ...(await type()), do: 'keep' }
      for (const each of [form, form]) expect((await submit(each)).status).toBe(303)
      await expectKept()
    })

    test('is kept unpublished on Publish, even if that is confirmed twice', async () => {
      await editByApi({ status: 'draft' })
      const step = await readForm(
        await submit({ ...(await type()), do: 'publish' }),
        'publish-step',
      )
      for (const each of [step, step]) expect((await submit(each)).status).toBe(303)
      await (source === 'a form without a version' ? expectOnlyInSnapshot() : expectOnlyInCopy())
    })
  })

  test('stays in the working copy when the post is scheduled', async () => {
    await editByApi({ status: 'draft' })
    await confirm(await submit({ ...(await typeInTab({ at: '2099-01-01T10:00' })), do: 'publish' }))
    expect((await readPost()).publishedAt).toMatch(/^2099/)
    await expectOnlyInCopy()
  })

  test('stays in the working copy when the post list publishes the draft', async () => {
    await editByApi({ status: 'draft' })
    await typeInTab()
    await publishInList()
    await expectOnlyInCopy()
  })

  test('stays in the working copy if it is the only change', async () => {
    await submit({ ...(await typeInTab({ body: published })), do: 'keep' })
    await submit({ ...(await typeInTab()), do: 'keep' })
    await expectOnlyInCopy()
  })

  test('stays in a saved draft, but not in the revision that the post list publishes', async () => {
    await submit({ ...(await typeInTab()), do: 'draft' })
    expect((await readPost()).body).toBe(typed)
    await publishInList()
    await expectOnlyInCopy()
  })

  test.each([
    ['restores the reference', `Gossip[^b] ${typed}`, `Gossip[^b] ${typed}`],
    ['types in it', `${typed} Or not.`, published],
  ])('is intact for a tab that %s, and has missed an Update', async (_, text, saved) => {
    await update(`Gossip[^b] ${typed}`)
    await typeInTab()
    const type = await openTab('ben')
    await update()
    await type({ body: text })
    await submit({ ...(await type({})), do: 'keep' }, 'ben')
    await expectOnlyInCopy(saved, text)
  })

  // `@` stands for the footnote.
  test.each([
    ['appends a paragraph', 'One.\n\n@', 'One.\n\nTwo.', 'One.\n\nTwo.\n\n@'],
    ['adds similar words', 'One.\n\n@', 'One.\n\nHe was hired.', 'One.\n\nHe was hired.\n\n@'],
    ['replaces the body', 'One.\n\n@', 'Other text\n', 'Other text\n\n@\n'],
    ['edits around it', 'One a.\n\n@\n\nTwo a.', 'One b.\n\nTwo b.', 'One b.\n\n@\n\nTwo b.'],
    ['opens a code block', 'One.\n\n@', 'One.\n\n```\ncode', '@\n\nOne.\n\n```\ncode'],
    ['reuses its label', 'One.\n\n@', 'One[^b]\n\n[^b]: New.', 'One[^b]\n\n[^b]: New.\n\n@'],
    ['restores it', '@\n\nOne.', 'One.[^b]\n\n@', 'One.[^b]\n\n@'],
  ])('is kept once after an outside edit that %s', async (_, before, edit, after) => {
    const expand = (text: string) => text.replace('@', '[^b]: He was fired.')
    await update(expand(before))
    await editByApi({ body: expand(edit) })
    await expectOnlyInCopy(expand(edit), expand(after))
    expect((await submit({ ...(await openForm()), do: 'keep' })).status).toBe(303)
    await expectOnlyInCopy(expand(edit), expand(after))
  })

  test('becomes an unpublished change if an outside edit refers to it', async () => {
    await update()
    await editByApi({ body: `Gossip[^b] ${published}` })
    expect(await readCopy()).toMatchObject({
      isChanged: true,
      values: { body: `Gossip[^b] ${typed}` },
    })
  })

  test('moves to a snapshot when the working copy is discarded', async () => {
    await update()
    await app.blog.workingCopies.discard(id, (await readCopy()).version)
    await expectOnlyInSnapshot()
  })

  test('moves to a snapshot when another epoch replaces the working copy', async () => {
    // The epoch that started from the older revision wins.
    const { workingCopies } = app.blog
    const { state } = await workingCopies.open(id, await readPost(), 'UTC')
    await editByApi({ body: published })
    await update()
    const tab = new SyncClient({
      state,
      window: 'f'.repeat(16),
      send: (request) =>
        workingCopies.sync(id, request, { account: 'ben', zone: 'UTC', authorize() {} }),
    })
    for (const title of ['Other', 'Post']) {
      tab.set('title', title)
      app.clock.advance(20_000)
      await tab.sync()
    }
    await expectOnlyInSnapshot('superseded')
  })

  test('needs no confirmation in an Update that was captured before the previous one was saved', async () => {
    const type = await openTab('ann')
    const forms = [await type({ body: typed }), await type({ body: `Hello. ${typed}` })]
    for (const form of forms) expect((await submit({ ...form, do: 'keep' })).status).toBe(303)
    expect((await readPost()).body).toBe(`Hello. ${published}`)
    expect((await readCopy()).isChanged).toBe(false)
  })

  test.each([
    ['refers to it', `Gossip[^b] ${typed}`],
    ['types in it', `${typed} Or not.`],
  ])('stays in the working copy if somebody %s after pressing Update', async (_, later) => {
    const form = await typeInTab()
    await typeInTab({ body: later })
    await submit({ ...form, do: 'keep' })
    expect((await readPost()).body).toBe(published)
    expect((await readCopy()).values.body).toBe(later)
  })

  test('is omitted, unlike a similar line that the page shows as a heading', async () => {
    const heading = 'Text\n[^c]: A heading\n---\n\nMore text'
    await submit({
      ...(await typeInTab({ body: `${heading}\n\n[^b]: He was fired.` })),
      do: 'keep',
    })
    expect((await readPost()).body).toBe(heading)
    expect((await readCopy()).isChanged).toBe(false)
  })

  test('stays in a body that the API has saved, also when the post list tags it', async () => {
    await editByApi({ body: typed })
    await app.form('/admin/posts', { do: 'tag', tag: 'bread', 'post[]': id }, sessions['ann'])
    expect(await readPost()).toMatchObject({ body: typed, tags: ['bread'] })
  })
})
