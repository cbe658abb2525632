import { beforeEach, describe, expect, test } from 'vitest'

import type { PostInput } from '../../../../../../src/store/blog/blog.ts'
import { overlapsMax } from '../../../../../../src/store/working-copies/overlaps/records.ts'
import { SyncClient } from '../../../../../../src/common/collaboration/client.ts'
import type {
  EditorSyncResponse,
  SyncState,
} from '../../../../../../src/common/collaboration/protocol.ts'
import {
  bulkPublishForm,
  buttonField,
  confirmIfAsked,
  sentForm,
} from '../../../../../support/sent-form.ts'
import { loadSharedDocument, sharedPostId } from '../../../../../support/shared-documents.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../../support/test-app.ts'
import { findHtmlErrors } from '../../../../../support/validate-html.ts'
import { plainText } from '../../../../../support/writers.ts'

type Session = Record<string, string>

const body = 'The first paragraph has a typo.\n\nHere it ends.'
const json = { accept: 'application/json' }

let app: TestApp
let ann: Session
let ben: Session
let cho: Session
let id: string
let path: string
let tabs = 0

async function signIn(name: string, role: 'editor' | 'author'): Promise<Session> {
  await addAccount(app.blog, name, role)
  return { 'sec-fetch-site': 'same-origin', ...(await startSession(app.blog, name)) }
}

function useNewId(): void {
  id = app.blog.posts.freshId()
  path = `/admin/posts/${id}`
}

beforeEach(async () => {
  app = openTestApp()
  ann = await signIn('ann', 'editor')
  ben = await signIn('ben', 'editor')
  cho = await signIn('cho', 'author')
  useNewId()
  await app.blog.posts.create({ title: 'Post', body, status: 'published' }, { by: 'ann', id })
})

const show = async (url: string, as = ann): Promise<string> => (await app.get(url, as)).text()
const readForm = async (as = ann, url = path) => sentForm(await show(url, as), 'id="writing"')
const readPost = async () => (await app.blog.posts.read(id))!
const editByApi = (input: PostInput) =>
  app.blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'api' })
const submit = async (fields: Record<string, string> | URLSearchParams, as = ann) =>
  confirmIfAsked(await app.form(path, fields, as), (step) => app.form(path, step, as))

async function openTab(as: Session): Promise<SyncClient<EditorSyncResponse>> {
  const state = /data-sync="([^"]*)"/.exec(await show(path, as))![1]!.replaceAll('&quot;', '"')
  return new SyncClient({
    state: JSON.parse(state) as SyncState,
    window: String(++tabs).padStart(16, '0'),
    async send(request) {
      app.clock.advance(2_000)
      const response = await app.form(
        `${path}/sync`,
        { sync: JSON.stringify(request) },
        { ...as, ...json },
      )
      if (!response.ok) throw new Error(`status ${response.status}`)
      return (await response.json()) as EditorSyncResponse
    },
  })
}

async function append(as: Session, text: string) {
  const tab = await openTab(as)
  tab.body.insert(tab.body.length, text)
  await tab.sync()
  return tab
}

test('undoing a bulk publication keeps the date that the draft had only autosaved', async () => {
  useNewId()
  await app.blog.posts.create({ title: 'Draft', status: 'draft' }, { by: 'ann', id })
  const tab = await openTab(ann)
  tab.set('at', '2020-05-01T09:00')
  await tab.sync()
  const send = (form: Record<string, string> | URLSearchParams) =>
    app.form('/admin/posts', form, ann)
  const done = await confirmIfAsked(await send(await bulkPublishForm(app.blog, id)), send)
  expect((await readPost()).status).toBe('published')
  await send({
    undo: new URLSearchParams(done.headers.get('location')!.split('?')[1]).get('done')!,
  })
  expect(await readPost()).toMatchObject({
    status: 'draft',
    publishedAt: '2020-05-01T09:00:00.000Z',
  })
})

describe('custom fields', () => {
  const data = { town: 'Kiel', startDate: '2031-05-08T10:00:00.000Z', seats: 10 }
  beforeEach(async () => {
    const properties = {
      town: { type: 'string', title: 'Venue' },
      startDate: { type: 'string', format: 'date-time', title: 'Starts' },
      seats: { type: 'integer', title: 'Seats' },
      isFree: { type: 'boolean', title: 'Free entry' },
      acts: { type: 'array', items: { type: 'string' }, title: 'Acts' },
    } as const
    const kinds = [
      { name: 'event', schema: { type: 'object', title: 'Event', properties } },
    ] as const
    await app.blog.changeSettings({ timeZone: 'Asia/Tokyo', kinds }, 'ann')
    await editByApi({ type: 'event', data })
  })

  /** Each row of a comparison, as its label and its old and new text. */
  const readRows = (html: string) =>
    [...html.matchAll(/<dt>([^<]*)<\/dt><dd><bdi>(.*?)<\/bdi>/gs)].map(([, label, diff = '']) => [
      label,
      ...[/<ins>.*?<\/ins>/gs, /<del>.*?<\/del>/gs].map((other) =>
        plainText(diff.replace(other, '').replace(/<[^>]*>/g, '')).trim(),
      ),
    ])
  async function compareWith(input: PostInput): Promise<string> {
    const { revision } = await readPost()
    const { post } = (await editByApi(input))!
    return show(`${path}/compare?a=${revision}&b=${post.revision}`)
  }

  test('are compared one by one, with their labels and the site’s time', async () => {
    const changed = { startDate: '2031-05-08T11:00:00.000Z', isFree: true, town: '<i>Ulm' }
    const html = await compareWith({ data: { ...data, ...changed } })
    expect(readRows(html)).toEqual([
      ['Venue', 'Kiel', '<i>Ulm'],
      ['Starts', 'May 8, 2031, 19:00 GMT+9', 'May 8, 2031, 20:00 GMT+9'],
      ['Free entry', 'no', 'yes'],
    ])
    expect(html).not.toContain('identical')
    expect(await findHtmlErrors(html)).toEqual([])
    expect(await compareWith({})).toContain('The revisions are identical')
  })

  test('are compared if only a list’s order, an undeclared field or the type differs', async () => {
    await editByApi({ data: { acts: ['Choir', 'Band'] } })
    const reordered = await compareWith({ data: { acts: ['Band', 'Choir'], old: 1 } })
    expect(readRows(reordered)).toEqual([
      ['Acts', 'Choir Band', 'Band Choir'],
      ['old', '', '1'],
    ])
    await editByApi({ data: {} })
    expect(readRows(await compareWith({ type: '' }))).toEqual([['Type', 'Event', 'Post']])
  })

  test('are compared in the unpublished changes and on the publish step', async () => {
    const tab = await openTab(ben)
    tab.set('data.event.seats', '12')
    await tab.sync()
    const form = await readForm()
    form.set('do', 'keep')
    const step = await (await app.form(path, form, ann)).text()
    for (const html of [await show(`${path}/changes`), step]) {
      expect(readRows(html)).toEqual([['Seats', '10', '12']])
      expect(html).not.toContain('identical')
    }
  })

  const readNotice = async (as: Session) =>
    /Another edit changed.*?<p class="acts">/s
      .exec(await show(path, as))?.[0]
      .replace(/<[^>]*>/g, '')

  test('that two people changed are reported only to the one whose value lost', async () => {
    const [anns, bens] = [await openTab(ann), await openTab(ben)]
    anns.set('data.event.town', 'Ulm')
    bens.set('data.event.town', 'Bonn')
    await anns.sync()
    await bens.sync()
    const kept = bens.fields()['data.event.town']
    const [winner, loser, lost] = kept === 'Ulm' ? [ann, ben, 'Bonn'] : [ben, ann, 'Ulm']
    expect(await readNotice(loser)).toContain(
      `Venue: your value “${lost}” was replaced by “${kept}”.`,
    )
    expect(await readNotice(winner)).toBeUndefined()
    expect(await findHtmlErrors(await show(path, loser))).toEqual([])
  })

  test('are not reported as replaced to the author whose Update then made them current', async () => {
    const [anns, bens] = [await readForm(ann), await readForm(ben)]
    for (const [form, as, town] of [
      [anns, ann, 'Ulm'],
      [bens, ben, 'Bonn'],
    ] as const) {
      form.set('data.event.town', town)
      form.set('do', 'keep')
      await submit(form, as)
    }
    expect((await readPost()).data).toMatchObject({ town: 'Bonn' })
    expect(await readNotice(ben)).toBeUndefined()
    expect(plainText(await show(path, ann))).toMatch(/changed the field “Venue”.*Ulm.*Bonn/)
  })

  test('that a save replaced are each reported to their own author', async () => {
    for (const [as, name, value] of [
      [ann, 'data.event.startDate', '2031-05-09T09:00'],
      [ben, 'data.event.seats', '12'],
    ] as const) {
      const tab = await openTab(as)
      tab.set(name, value)
      await tab.sync()
    }
    await editByApi({ data: { ...data, seats: 20, startDate: '2031-06-01T00:00:00.000Z' } })
    expect(await readNotice(ann)).toMatch(
      /\)\.Starts: your value “May 9, 2031, 09:00 GMT\+9” was replaced by “Jun 1, 2031, 09:00 GMT\+9”\.$/,
    )
    expect(await readNotice(ben)).toMatch(/\)\.Seats: your value “12” was replaced by “20”\.$/)
  })
})

describe('an edit conflict', () => {
  const edited = (word: string) => body.replace('typo', word)
  const readBody = async () => (await app.blog.workingCopies.read(id, 'UTC'))?.values.body

  async function typeOverlap() {
    const [anns, bens] = [await openTab(ann), await openTab(ben)]
    anns.set('body', edited('flaw'))
    bens.set('body', edited('slip'))
    await bens.sync()
    app.clock.advance(60_000)
    const html = (await anns.sync()).parts!['unsaved']!
    const choose = async (label: string): Promise<unknown> =>
      (
        await app.form(
          path,
          { ...anns.capture(), ...buttonField(html, label) },
          { ...ann, ...json },
        )
      ).json()
    return { anns, html, choose }
  }

  async function saveConcurrently(hers: PostInput, his: PostInput): Promise<void> {
    const options = { ifMatch: [(await readPost()).revision], mode: 'change' } as const
    await app.blog.posts.save(id, hers, { ...options, by: 'ann' })
    await app.blog.posts.save(id, his, { ...options, by: 'ben' })
  }

  test('is reported by a sync, the editor, the Conflicts page and the post list', async () => {
    const { html } = await typeOverlap()
    const pages = [await show(path, ben), await show(`${path}/conflicts`)]
    for (const each of [html, ...pages]) {
      expect(each).toMatch(/<bdi>Ann<(?:(?!<bdi>).)*<ins>flaw</)
      expect(each).toMatch(/<bdi>Ben<(?:(?!<bdi>).)*<ins>slip</)
      expect(each).not.toContain('name="dismiss"')
    }
    for (const page of pages) expect(await findHtmlErrors(page)).toEqual([])
    expect(await show('/admin/posts')).toContain('>1 conflict<')
  })

  /** Ann changes 100 to 150 and Ben to 200, which joins to 250. @returns Ben's tab. */
  async function typePrices(paragraphs = 1) {
    const lines = Array.from(
      { length: paragraphs },
      (_, at) => `Box b${at} now costs 100 euros.\n\nSee s${at}.`,
    )
    await editByApi({ status: 'draft', title: 'Only 100 euros', body: lines.join('\n\n') })
    const [anns, bens] = [await openTab(ann), await openTab(ben)]
    for (const [tab, offset, digit] of [
      [anns, 1, '5'],
      [bens, 0, '2'],
    ] as const) {
      for (const text of [tab.body, tab.body.doc!.getText('title')])
        for (const { index } of text.toJSON().matchAll(/100 euros/g)) {
          text.delete(index + offset, 1)
          text.insert(index + offset, digit)
        }
      await tab.sync()
      app.clock.advance(60_000)
    }
    expect(await readBody()).toContain('250 euros')
    return bens
  }

  const listPrices = (text: string) => [
    ...new Set(text.replace(/<\/?(?:ins|mark)>|<del>.*?<\/del>/g, '').match(/\d+(?= euros)/g)),
  ]
  const readPreviewLink = async () => /\/preview\/[^"<]*key=[^"<]*/.exec(await show(path))![0]
  const preview = (tab: SyncClient, as = ben) => app.form(`/admin/preview/${id}`, tab.capture(), as)

  test('appears as one author’s version outside the editor', async () => {
    await typePrices()
    const duplicate = `/admin/posts/${app.blog.posts.freshId()}?new&like=${id}`
    const pages = [
      await readPreviewLink(),
      `/admin/preview/${id}`,
      '/admin',
      '/admin/posts',
      duplicate,
    ]
    for (const url of pages) expect.soft(listPrices(await show(url)), url).toEqual(['200'])
    const response = await app.send('GET', `/api/posts/${id}/working-copy`)
    expect(listPrices(await response.text())).toEqual(['200', '150'])
  })

  test('shows a joined word that nobody wrote beside the button that keeps it', async () => {
    await typePrices()
    for (const url of [path, `${path}/conflicts`])
      expect(plainText(await show(url))).toContain('costs 100 250 euros. Keep the current text')
  })

  test('has a row for the current text if that only combines words of the versions', async () => {
    await editByApi({ body: 'We sail on Monday at noon.' })
    const [anns, bens] = [await openTab(ann), await openTab(ben)]
    for (const [tab, day] of [
      [anns, 'Friday'],
      [bens, 'Saturday'],
    ] as const) {
      tab.body.delete(11, 6)
      tab.body.insert(11, day)
      await tab.sync()
      app.clock.advance(60_000)
    }
    const row = /(Friday Saturday|Saturday Friday) at noon\. Keep the current text/
    for (const url of [path, `${path}/conflicts`]) expect(plainText(await show(url))).toMatch(row)
  })

  test('has no row or button for a current text that equals a version', async () => {
    const { anns, html } = await typeOverlap()
    expect(html).toMatch(/1 of 3.*2 of 3.*3 of 3.*Current text/s)
    anns.set('body', edited('flaw'))
    await anns.sync()
    for (const url of [path, `${path}/conflicts`]) {
      const page = await show(url)
      expect(page).toMatch(/2 of 2.*Use Ben’s version/s)
      expect(page).not.toMatch(/current text/i)
    }
  })

  test('appears with every version, but not as joined text, on the page that offers to discard it', async () => {
    await typePrices()
    const html = await show(`${path}/changes`)
    for (const text of ['Only', 'now costs'])
      for (const price of [150, 200])
        expect(html).toContain(`${text} <del>100</del> <ins>${price}</ins> euros`)
    expect(html).not.toMatch(/250 euros|>250<|name="resolve"/)
    expect(await findHtmlErrors(html)).toEqual([])
  })

  test('between typing and a later save shows the typing on the page that offers to discard it', async () => {
    const tab = await openTab(ann)
    tab.set('body', edited('flaw'))
    await tab.sync()
    await editByApi({ body: edited('slip') })
    const html = await show(`${path}/changes`)
    expect(html).toContain('<ins>flaw</ins>')
    expect(html).not.toContain('identical')
  })

  test('appears as one version in the editor’s preview, with unsent typing, only for those who may edit', async () => {
    const tab = await typePrices()
    tab.body.insert(tab.body.length, ' Unsent')
    const html = await (await preview(tab)).text()
    expect(listPrices(html)).toEqual(['200'])
    expect(html).toMatch(/2 conflicts to resolve.*Unsent/s)
    expect((await preview(tab, cho)).status).toBe(403)
  })

  test('whose versions were not recorded replaces the preview with a notice', async () => {
    const tab = await typePrices(overlapsMax + 1)
    for (const html of [await show(await readPreviewLink()), await (await preview(tab)).text()]) {
      expect(html).not.toContain('costs')
      expect(html).toContain('cannot be previewed')
    }
  })

  test('between saves keeps an edit that was saved after its page was shown, once', async () => {
    await saveConcurrently({ body: edited('flaw') }, { body: edited('slip') })
    const html = await show(`${path}/conflicts`)
    const choose = (label: string) => app.form(`${path}/conflicts`, buttonField(html, label), ann)
    await editByApi({ body: edited('slip').replace('Here', 'Book early.\n\nHere') })
    const expected = { body: edited('flaw').replace('Here', 'Book early.\n\nHere'), conflicts: [] }
    for (let click = 0; click < 2; click++)
      expect((await choose('Use Ann’s version')).status).toBe(303)
    expect(await (await choose('Keep both')).text()).toContain('already been resolved')
    expect(await readPost()).toMatchObject(expected)
  })

  test('is resolved once, keeps later typing, and publishes nothing', async () => {
    const { anns, choose } = await typeOverlap()
    anns.body.insert(4, 'very ')
    await anns.sync()
    expect(await choose('Use Ben’s version')).toHaveProperty(
      'outcome.status',
      expect.stringContaining('Click “Update”'),
    )
    expect(await choose('Use Ann’s version')).toHaveProperty(
      'outcome.error',
      expect.stringContaining('already been resolved'),
    )
    expect((await anns.sync()).parts?.['unsaved']).toBe('')
    expect(await readBody()).toBe(edited('slip').replace('first', 'very first'))
    expect((await readPost()).body).toBe(body)
  })

  test('leads with the current text, without “Keep both”, once its versions lack later typing', async () => {
    const { anns, html } = await typeOverlap()
    expect(html).not.toContain('Only the current text')
    await anns.sync()
    anns.set('body', edited('mistake'))
    await anns.sync()
    const page = await show(path)
    expect(page).toMatch(/Only the current text.*Keep the current text.*Use Ann’s version/s)
    expect(page).not.toContain('Keep both')
  })

  test.each(['typed', 'saved'])(
    'in a %s caption shows no HTML source, and no “Keep both” that repeats the image',
    async (how) => {
      const figure = (caption: string) =>
        `<figure><img src="/a.jpg" alt="Pier"><figcaption>${caption}</figcaption></figure>`
      const [ours, theirs] = [figure('At <em>noon</em>'), figure('At <strong>dusk</strong>')]
      await editByApi({ body: '![Pier](/a.jpg "At dawn")' })
      if (how === 'saved') await saveConcurrently({ body: ours }, { body: theirs })
      else {
        const [anns, bens] = [await openTab(ann), await openTab(ben)]
        anns.set('body', ours)
        bens.set('body', theirs)
        for (const tab of [anns, bens]) await tab.sync()
      }
      const page = await show(`${path}/conflicts`)
      expect(page).toContain('<ins><em>noon</em></ins>')
      expect(page).not.toContain('Keep both')
      expect(
        page.split(/Current text|Show full text|Write a new version/)[0]?.replace(/<[^>]*>/g, ''),
      ).not.toContain('figcaption')
    },
  )

  test('names the author of a saved version that the server has since merged', async () => {
    const tab = await openTab(ann)
    tab.set('body', edited('flaw'))
    await tab.sync()
    await saveConcurrently({ title: 'Renamed' }, { body: edited('slip') })
    expect(await show(path)).toContain('Use Ben’s version')
  })

  test('that is both typed and saved is shown once, and closed by Update', async () => {
    const [anns, bens] = [await openTab(ann), await openTab(ben)]
    anns.set('body', edited('flaw'))
    bens.set('body', edited('slip'))
    for (const [by, tab] of [
      ['ann', anns],
      ['ben', bens],
    ] as const) {
      const { body, was, copy } = tab.capture()
      const together = { mark: copy, writers: [by] }
      await tab.sync()
      await app.blog.posts.save(id, { body }, { ifMatch: [was], mode: 'change', by, together })
      app.clock.advance(60_000)
    }
    expect((await readPost()).conflicts).toHaveLength(1)
    const html = await show(path)
    expect(html).toContain('1 conflict to resolve')
    await app.form(`${path}/conflicts`, buttonField(html, 'Use Ann’s version'), ann)
    expect((await anns.sync()).parts?.['unsaved']).toContain('click “Update”')
    const page = await show(`${path}/conflicts`)
    expect(page).toContain('click “Update”')
    expect(page).not.toContain('name="resolve"')
    // A text of neither side may be an unchecked join, so the saved versions stay available.
    anns.set('body', edited('flawslip'))
    await anns.sync()
    expect(await show(`${path}/conflicts`)).toContain('<ins>slip</ins>')
    anns.set('body', edited('flaw'))
    await anns.sync()
    await submit({ ...anns.capture(), do: 'keep' })
    expect(await readPost()).toMatchObject({ body: edited('flaw'), conflicts: [] })
  })

  test('can be corrected by hand without JavaScript', async () => {
    const { html } = await typeOverlap()
    const form = { ...Object.fromEntries(await readForm()), body: edited('mistake') }
    const response = await app.form(
      path,
      { ...form, ...buttonField(html, 'Keep the current text') },
      ann,
    )
    const page = await show(response.headers.get('location')!)
    expect(page).toContain('Conflict resolved.')
    expect(page).not.toContain('name="resolve"')
    expect(await readBody()).toBe(edited('mistake'))
  })

  test('is resolved on the Conflicts page only by somebody who may edit the post', async () => {
    const choice = buttonField((await typeOverlap()).html, 'Keep both')
    for (const url of [path, `${path}/conflicts`])
      expect((await app.form(url, choice, cho)).status).toBe(403)
    const response = await app.form(`${path}/conflicts`, choice, ben)
    expect(await show(response.headers.get('location')!)).toContain('Click “Update”')
    expect((await readBody())?.match(/\b(?:flaw|slip)\b/g)?.sort()).toEqual(['flaw', 'slip'])
  })

  test('between saves is resolved in the editor without publishing the working copy', async () => {
    const tab = await append(ann, ' Unfinished')
    await saveConcurrently({ body: edited('flaw') }, { body: edited('slip') })
    const choice = buttonField((await tab.sync()).parts!['unsaved']!, 'Use Ann’s version')
    await app.form(path, { ...tab.capture(), ...choice }, { ...ann, ...json })
    expect(await readPost()).toMatchObject({ body: edited('flaw'), conflicts: [] })
    expect(await readBody()).toBe(`${edited('flaw')} Unfinished`)
  })

  test('about the status leads from the editor to a publish step for the saved text', async () => {
    await editByApi({ status: 'draft' })
    await saveConcurrently({ status: 'published' }, { status: 'draft', body: 'Saved.' })
    const tab = await append(ann, ' Unfinished')
    const choice = buttonField(await show(path), 'Use Ann’s version')
    const step = await app.form(path, { ...tab.capture(), ...choice }, ann)
    expect((await readPost()).status).toBe('draft')
    await confirmIfAsked(step, (form) => app.form(path, form, ann))
    expect(await readPost()).toMatchObject({ status: 'published', body: 'Saved.', conflicts: [] })
    expect(await readBody()).toBe('Saved. Unfinished')
  })

  test('is listed by the API, which can publish the working copy once it is resolved', async () => {
    const url = `/api/posts/${id}/working-copy`
    const read = () => app.send('GET', url)
    expect(await (await read()).json()).toMatchObject({
      isChanged: false,
      fields: { body },
      overlaps: [],
    })
    const { choose } = await typeOverlap()
    expect((await app.get(url)).status).toBe(401)
    const response = await read()
    expect(response.headers.get('cache-control')).toBe('private, no-store')
    expect(await response.json()).toMatchObject({
      isChanged: true,
      overlaps: [
        {
          field: 'body',
          versions: expect.arrayContaining([{ text: expect.stringContaining('a flaw.') }]),
        },
      ],
    })
    await choose('Use Ann’s version')
    const { fields, revision } = (await (await read()).json()) as {
      fields: PostInput
      revision: string
    }
    await app.send('PATCH', `/api/posts/${id}`, fields, {
      headers: { 'if-match': revision },
    })
    expect(await (await read()).json()).toMatchObject({
      isChanged: false,
      fields: { body: edited('flaw') },
      overlaps: [],
    })
  })
})

describe('a published post', () => {
  test('names who has unpublished changes in the editor and the list, and shows them as a diff', async () => {
    const tab = await append(ben, ' Unfinished')
    expect((await tab.sync()).parts?.['unpublished']).toContain('Unpublished changes by Ben')
    for (const url of [path, '/admin/posts', `${path}/changes`, `${path}/history`]) {
      const html = await show(url)
      expect(html).toContain('Unpublished changes by Ben')
      expect(await findHtmlErrors(html)).toEqual([])
    }
    expect(await show(`${path}/changes`)).toMatch(/<ins> ?Unfinished/)
    expect(await show('/posts/post')).not.toContain('Unfinished')
  })

  test('is updated with exactly what the publisher was shown', async () => {
    const bens = await append(ben, ' Seen.')
    const shown = (await openTab(ann)).capture()
    bens.body.insert(0, 'Unseen. ')
    bens.set('summary', 'Unseen')
    await bens.sync()
    expect(await (await app.form(path, shown, { ...ann, ...json })).json()).toEqual({
      confirm: true,
    })
    await submit(shown)
    expect(await readPost()).toMatchObject({ body: `${body} Seen.`, summary: '' })
    expect((await app.blog.posts.revisions(id, { limit: 1 }))?.revisions[0]?.with).toEqual(['ben'])
    await bens.sync()
    expect(bens.capture()).toMatchObject({ body: `Unseen. ${body} Seen.`, summary: 'Unseen' })
    await submit(bens.capture(), ben)
    expect(await show(path)).not.toContain('Unpublished changes')
  })

  test('is not changed by Ctrl+S in a tab that still shows it as a draft', async () => {
    await editByApi({ status: 'draft' })
    const tab = await append(ann, ' Half a sen')
    await editByApi({ status: 'published' })
    await submit({ ...tab.capture(), do: 'draft', ifDraft: 'yes' })
    expect(await readPost()).toMatchObject({ body, status: 'published' })
    expect((await readForm()).get('body')).toContain('Half a sen')
  })

  test('has no unpublished changes after an update that had no effect', async () => {
    const tab = await openTab(ann)
    tab.set('tags', ' , ')
    await tab.sync()
    await submit(tab.capture())
    expect(await show(path)).not.toContain('Unpublished changes')
  })
})

describe('Discard', () => {
  const fields = { title: 'Retitled', tags: 'boats', slug: 'moved', summary: 'In short' }
  const readValues = async () => (await app.blog.workingCopies.read(id, 'UTC'))?.values

  /** @returns the editor page that the request redirects to. */
  async function discard(form: Record<string, string>): Promise<string> {
    const response = await submit({ ...form, discard: 'yes' })
    expect(await readValues()).toMatchObject({ title: 'Post', body, tags: '' })
    return show(response.headers.get('location')!)
  }

  test('offers to restore the body and all fields, and keeps later edits', async () => {
    const tab = await append(ann, ' Regret')
    for (const [name, value] of Object.entries(fields)) tab.set(name, value)
    await tab.sync()
    const html = await discard(tab.capture())
    const bens = await openTab(ben)
    bens.body.insert(0, 'Later. ')
    await bens.sync()
    for (let click = 0; click < 2; click++) await submit(buttonField(html, 'Restore changes'))
    expect(await readValues()).toMatchObject({ ...fields, body: `Later. ${body} Regret` })
    expect(await readPost()).toMatchObject({ title: 'Post', body })
  })

  test('without JavaScript, restores input that was first sent with the discard', async () => {
    await append(ann, ' Regret')
    const typed = { ...fields, body: `${body} Regret, and more` }
    const form = { ...Object.fromEntries(await readForm()), ...typed }
    await discard(form)
    const html = await discard(form)
    expect(html).not.toContain('Restore my text')
    const next = Object.fromEntries(sentForm(html, 'id="writing"'))
    await submit({ ...next, ...buttonField(html, 'Restore changes') })
    expect(await readValues()).toMatchObject(typed)
  })

  test('shows an excerpt of each discarded change in the history', async () => {
    await discard((await append(ann, ' A **bold** regret')).capture())
    const tab = await openTab(ann)
    tab.set('title', 'Bad <title>')
    await tab.sync()
    const editor = await discard(tab.capture())
    const history = await show(/href="([^"]+\/history)"/.exec(editor)![1]!)
    expect(history).toContain('A bold regret')
    expect(history).toContain('Bad &lt;title&gt;')
  })

  test('succeeds if the form cannot be stored', async () => {
    await append(ann, ' Regret')
    const form = { ...Object.fromEntries(await readForm()), summary: 'x'.repeat(200_000) }
    expect(await discard(form)).toContain('Restore changes')
  })

  test('does not offer an earlier snapshot if there was nothing to discard', async () => {
    await discard((await append(ann, ' Regret')).capture())
    expect(await discard((await openTab(ann)).capture())).not.toContain('Restore changes')
  })

  test('keeps a stale tab from restoring or publishing the text, but not from unpublishing', async () => {
    const anns = await append(ann, ' Regret')
    const bens = await openTab(ben)
    const stale = bens.capture()
    await submit({ ...anns.capture(), discard: 'yes' })
    const rejected = await submit(stale, ben)
    expect([rejected.status, await rejected.text()]).toEqual([
      409,
      expect.stringContaining('Regret'),
    ])
    await bens.sync()
    expect(bens.body.toJSON()).toBe(body)
    expect(await show(path, ben)).not.toContain('Restore my text')
    await submit({ ...stale, do: 'draft' }, ben)
    expect(await readPost()).toMatchObject({ body, status: 'draft' })
  })

  test('lets only its author recover text typed during the discard', async () => {
    const bens = await openTab(ben)
    await submit({ ...(await append(ann, ' Regret')).capture(), discard: 'yes' })
    bens.body.insert(0, 'Offline. ')
    const { parts } = await bens.sync()
    const restore = /name="restore" value="(\w+)"/.exec(parts!['unsaved']!)![1]!
    expect((await show(path)) + (await show(`${path}/history`))).not.toContain(restore)
    expect((await app.get(`${path}/changes?snapshot=${restore}`, ann)).status).toBe(404)
    expect((await submit({ restore })).status).toBe(404)
    await append(ann, ' Later')
    await submit({ restore }, ben)
    expect((await openTab(ann)).body.toJSON()).toBe(`Offline. ${body} Later`)
    expect(await show(path, ben)).not.toContain('Restore my text')
  })
})

test('text that a co-author pasted over can be restored from the history', async () => {
  await append(ann, ' An essay')
  const bens = await openTab(ben)
  bens.set('body', 'Clipboard')
  await bens.sync()
  const revert = /snapshot=(\w+)">Before a large deletion/.exec(await show(`${path}/history`))![1]!
  expect(await findHtmlErrors(await show(`${path}/changes?snapshot=${revert}`))).toEqual([])
  await submit({ revert })
  await bens.sync()
  expect([bens.body.toJSON(), (await readPost()).body]).toEqual([`${body} An essay`, body])
})

describe('a draft', () => {
  const send = (form: URLSearchParams) => app.form('/admin/posts', form, ann)
  const publishInBulk = async () =>
    confirmIfAsked(await send(new URLSearchParams(await bulkPublishForm(app.blog, id))), send)
  beforeEach(() => editByApi({ status: 'draft' }))

  test('is listed, previewed, duplicated and bulk-published from its working copy', async () => {
    const tab = await append(ann, ' Essay')
    tab.set('title', 'Final title')
    await tab.sync()
    expect(await show('/admin/posts')).toContain('Final title')
    const link = /href="(\/preview\/[^"]+)"/.exec(await show(path))![1]!
    const duplicate = `/admin/posts/${app.blog.posts.freshId()}?new&like=${id}`
    for (const url of [link, `/admin/preview/${id}`, duplicate])
      expect(await show(url)).toContain('ends. Essay')
    expect((await readPost()).body).toBe(body)
    await publishInBulk()
    expect(await readPost()).toMatchObject({
      title: 'Final title',
      body: `${body} Essay`,
      status: 'published',
    })
    expect(await show(path)).not.toContain('Unpublished changes')
  })

  test('is not bulk-published while its working copy is invalid', async () => {
    const tab = await openTab(ann)
    tab.set('title', '')
    await tab.sync()
    expect((await publishInBulk()).status).toBe(303)
    expect((await readPost()).status).toBe('draft')
  })
})

describe('a new post', () => {
  beforeEach(useNewId)

  test('is listed and shared between tabs before its first save, which duplicates nothing', async () => {
    const [first, second] = [await append(cho, 'Hello'), await openTab(cho)]
    expect(await show('/admin/posts', cho)).toContain(path)
    second.set('title', 'Greeting')
    const shown = second.capture()
    await second.sync()
    first.body.insert(5, 'oo')
    await first.sync()
    await submit({ ...shown, do: 'draft' }, cho)
    await first.sync()
    expect(first.capture()).toMatchObject({
      body: 'Hellooo',
      slug: '',
      was: (await readPost()).revision,
    })
    expect(await readPost()).toMatchObject({ slug: 'greeting', author: 'Cho', conflicts: [] })
  })

  test('can be restored from the history after it was discarded', async () => {
    await submit({ title: 'Greeting', author: 'Cho', kind: 'post', copy: '', do: 'draft' }, cho)
    await submit({ discard: 'yes', copy: (await append(cho, 'Hello')).capture().copy }, cho)
    const revert = /snapshot=(\w+)">Discarded/.exec(await show(`${path}/history`, cho))![1]!
    const html = await show(`${path}/changes?snapshot=${revert}`, cho)
    await submit(sentForm(html, 'class="bring-back"', { button: ['revert', revert] }), cho)
    await show(path, cho)
    expect(app.logged).toEqual([])
    expect((await openTab(cho)).capture()).toMatchObject({ body: 'Hello', author: 'Cho' })
  })

  test('is inaccessible to other authors', async () => {
    const early = await openTab(cho)
    const { copy } = (await append(ann, 'Secret')).capture()
    await expect(early.sync()).rejects.toThrow('status 403')
    for (const page of ['', '/changes', '/history'])
      expect((await app.get(path + page, cho)).status).toBe(403)
    expect((await submit({ discard: 'yes', copy }, cho)).status).toBe(403)
    expect((await submit({ title: 'Mine', kind: 'post', copy: '', do: 'draft' }, cho)).status).toBe(
      403,
    )
  })
})

describe('the form without JavaScript', () => {
  test('shows the working copy, and removes from it what the author removes', async () => {
    const tab = await append(ben, ' Keep. Drop.')
    const form = await readForm()
    form.set('body', form.get('body')!.replace(' Drop.', ''))
    await submit(form)
    await tab.sync()
    expect([tab.body.toJSON(), (await readPost()).body]).toEqual([`${body} Keep.`, `${body} Keep.`])
  })

  test.each(['do', 'store'])('merges with later typing when submitted with %s', async (button) => {
    await append(ben, ' One')
    const form = await readForm()
    const tab = await append(ben, ' Two')
    form.set('body', form.get('body')!.replace('typo', 'fix'))
    form.set(button, 'keep')
    await submit(form)
    await tab.sync()
    const fixed = body.replace('typo', 'fix')
    expect(tab.body.toJSON()).toBe(`${fixed} One Two`)
    expect((await readPost()).body).toBe(button === 'do' ? `${fixed} One` : body)
  })
})

test('unsaved edits in a stored shared document are offered once, only to their author', async () => {
  await loadSharedDocument(app.blog.riak, 'resumed')
  id = sharedPostId
  path = `/admin/posts/${id}`
  expect(await show(path)).not.toContain('and cold')
  expect((await readForm(ben)).get('body')).not.toContain('and cold')
  const take = /name="take" value="(\w+)"/.exec(await show(path, ben))![1]!
  await editByApi({ title: 'Renamed' })
  await submit({ take }, ben)
  expect((await openTab(ann)).capture()).toMatchObject({
    body: 'The sky is blue and wide.\n\nGrass is green and tall.\n\nSnow is white and cold.\n',
    title: 'Renamed',
  })
  expect(await show(path, ben)).not.toContain('name="take"')
})

describe('the sync endpoint', () => {
  test('rejects users who lack or have lost access to the post', async () => {
    const sync = JSON.stringify((await append(ben, ' Secret')).closingRequest())
    await app.blog.authors.setRole('ben', 'author', 'ann')
    const responses = [ben, cho, { ...ann, cookie: '' }].map((as) =>
      app.form(`${path}/sync`, { sync }, { ...as, ...json }),
    )
    expect((await Promise.all(responses)).map(({ status }) => status)).toEqual([401, 403, 401])
  })

  test.each([
    [{ window: 'none' }, 400],
    [{ epoch: 'none' }, 400],
    [{ update: 'nonsense' }, 422],
    [{ epoch: `${'9'.repeat(16)}-0-0-${'0'.repeat(16)}` }, 422],
    [{ vector: '/w==' }, 422],
  ])('rejects the malformed request %j', async (change, status) => {
    const sync = JSON.stringify({ ...(await openTab(ann)).closingRequest(), ...change })
    expect((await app.form(`${path}/sync`, { sync }, { ...ann, ...json })).status).toBe(status)
  })

  test('attributes an edit to its sender even if editedBy is empty', async () => {
    const tab = await append(ben, '')
    tab.body.delete(0, 4)
    app.clock.advance(2_000)
    await app.form(
      `${path}/sync`,
      { sync: JSON.stringify({ ...tab.closingRequest(), editedBy: [] }) },
      { ...ben, ...json },
    )
    expect(await show(path)).toContain('Unpublished changes by Ben')
  })
})
