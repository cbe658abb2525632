import { beforeEach, describe, expect, test, vi } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { confirmIfAsked, sentForm } from '../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

let app: TestApp
let session: { readonly cookie: string }

beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  session = await startSession(app.blog, 'ann')
})

const send = (path: string, fields: Record<string, string>): Promise<Response> =>
  app.form(path, fields, { ...session, 'sec-fetch-site': 'same-origin' })
const read = async (path: string): Promise<string> => (await app.get(path, session)).text()
const addStarterType = (kind: string): Promise<Response> =>
  send('/admin/kinds', { do: 'begin', kind })

const recipeRows = {
  'title-0': 'Makes',
  'use-0': 'line',
  'field-0': 'recipeYield',
  'title-1': 'Minutes',
  'use-1': 'number',
  'field-1': 'cookTime',
  'title-2': 'Ingredients',
  'use-2': 'lines',
  'field-2': 'recipeIngredient',
  'title-3': 'Steps',
  'use-3': 'lines',
  'field-3': 'recipeInstructions',
}

const jsonLdIn = (html: string) => {
  const text = /<script type="application\/ld\+json">(.*?)<\/script>/s.exec(html)?.[1] ?? ''
  return JSON.parse(text) as { readonly '@graph'?: readonly Record<string, unknown>[] }
}

describe('the content types page', () => {
  test('adds a built-in type, whose fields then appear in the editor', async () => {
    expect((await addStarterType('recipe')).headers.get('location')).toBe(
      '/admin/kinds?kind=recipe&done=saved',
    )
    const page = await read('/admin/kinds?kind=recipe')
    expect(page).toContain('value="Ingredients"')
    expect(await findHtmlErrors(page)).toEqual([])
    const { post } = await app.blog.posts.create({ title: 'Soup' }, { by: 'ann' })
    const editor = await read(`/admin/posts/${post.id}`)
    expect(editor).toContain('name="data.recipe.recipeIngredient"')
    expect(await findHtmlErrors(editor)).toEqual([])
  })

  test('adds custom fields, keeps their names when relabelled and removes emptied rows', async () => {
    await send('/admin/kinds', { do: 'make', title: 'Book' })
    const fields = { do: 'save', kind: 'book', title: 'Book' }
    await send('/admin/kinds', {
      ...fields,
      'title-0': 'Number of pages',
      'use-0': 'number',
      'field-0': '',
      'title-1': 'Out of print',
      'use-1': 'tick',
      'field-1': '',
    })
    await send('/admin/kinds', {
      ...fields,
      'title-0': 'Pages',
      'use-0': 'number',
      'field-0': 'numberOfPages',
      'title-1': '',
      'use-1': 'tick',
      'field-1': 'outOfPrint',
    })
    expect((await app.blog.settings()).kinds).toEqual([
      {
        name: 'book',
        schema: {
          type: 'object',
          title: 'Book',
          properties: { numberOfPages: { type: 'number', title: 'Pages' } },
        },
      },
    ])
  })

  describe('the key of a new field', () => {
    /** Replaces all fields of the type `ad` with one new field, and returns its key. */
    async function replaceField(title: string): Promise<string | undefined> {
      await send('/admin/kinds', { do: 'make', title: 'Ad' })
      const form = { do: 'save', kind: 'ad', title: 'Ad' }
      await send('/admin/kinds', form)
      await send('/admin/kinds', { ...form, 'title-0': title })
      return Object.keys((await app.blog.settings()).kinds[0]?.schema.properties ?? {})[0]
    }

    test.each([
      ['Телефон', 'Вес'],
      ['Phone', 'Phone (офис)'],
      ['Price (€)', 'Price ($)'],
    ])('is that of the removed %s only for the same label, not for %s', async (removed, added) => {
      const key = await replaceField(removed)
      expect(await replaceField(added)).not.toBe(key)
      expect(await replaceField(removed.toUpperCase())).toBe(key)
      await send('/admin/kinds', { do: 'remove', kind: 'ad' })
      expect(await replaceField(added)).not.toBe(key)
    })

    test.each(['Вес', '2', 'Field 2', '☎'])(
      'is not one that 0.6.0 gave to non-Latin labels, for %s',
      async (title) => expect(await replaceField(title)).toMatch(/^field2?[\dA-F][\da-f]{5}$/),
    )
  })

  test('merges concurrent changes to a type, even after a validation error', async () => {
    await addStarterType('recipe')
    const mine = sentForm(await read('/admin/kinds?kind=recipe'), 'class="narrow"')
    const theirs = new URLSearchParams(mine)
    mine.set('title-1', 'Minutes')
    theirs.set('title-5', 'Stars')
    theirs.set('template', 'Of {{stars}}')
    await send('/admin/kinds', { ...Object.fromEntries(theirs), do: 'save' })
    const rejected = await send('/admin/kinds', {
      ...Object.fromEntries(mine),
      title: '',
      do: 'save',
    })
    expect(rejected.status).toBe(422)
    const again = sentForm(await rejected.text(), 'class="narrow"')
    await send('/admin/kinds', { ...Object.fromEntries(again), title: 'Dish', do: 'save' })
    const [kind] = (await app.blog.settings()).kinds
    expect(kind?.schema).toMatchObject({ title: 'Dish', 'x-template': 'Of {{stars}}' })
    const names = Object.values(kind?.schema.properties ?? {}).map(({ title }) => title)
    expect(names).toEqual(expect.arrayContaining(['Minutes', 'Stars']))
    expect(names).toHaveLength(6)
  })

  test('stores the checkbox for pages as x-kind, which a stale form leaves unchanged', async () => {
    await addStarterType('event')
    const openForm = async () =>
      Object.fromEntries(sentForm(await read('/admin/kinds?kind=event'), 'class="narrow"'))
    const save = async (form: Record<string, string>) => {
      expect((await send('/admin/kinds', { ...form, do: 'save' })).status).toBe(303)
      return (await app.blog.settings()).kinds[0]?.schema
    }
    const unchecked = await openForm()
    await save({ ...unchecked, items: 'page' })
    expect(await save({ ...unchecked, title: 'Gig' })).toMatchObject({
      title: 'Gig',
      'x-kind': 'page',
    })
    const checked = await openForm()
    const { items, ...cleared } = checked
    expect(items).toBe('page')
    await save(cleared)
    expect(await save({ ...checked, title: 'Show' })).not.toHaveProperty('x-kind')
  })

  test('creates one type for a non-Latin name, however often the form is submitted', async () => {
    const schema = { type: 'object', title: '歌', properties: {} } as const
    await app.blog.changeSettings({ kinds: [{ name: 'kind-1', schema }] }, 'ann')
    const create = async (title: string) =>
      (await send('/admin/kinds', { do: 'make', title })).headers.get('location')
    expect(await create('歌')).toBe('/admin/kinds?kind=kind-1&done=saved')
    expect(await create('本')).toBe(await create('本'))
    expect((await app.blog.settings()).kinds).toHaveLength(2)
  })

  describe('a new type whose name is taken', () => {
    const create = async (title: string) => {
      const location = (await send('/admin/kinds', { do: 'make', title })).headers.get('location')
      return /kind=([\w-]+)/.exec(location ?? '')?.[1] ?? ''
    }

    test.each([
      ['C++ tip', 'C# tip'],
      ['Tip 歌', 'Tip 本'],
      ['5 tips', '10 tips'],
    ])('by %s gets its own for %s, and gets it again after a removal', async (first, second) => {
      const names = [await create(first), await create(second)] as const
      expect([await create(first.toUpperCase()), await create(second)]).toEqual(names)
      const { kinds } = await app.blog.settings()
      expect(kinds.map(({ schema }) => schema.title).sort()).toEqual([first, second].sort())
      for (const kind of names) await send('/admin/kinds', { do: 'remove', kind })
      const seen = await app.blog.settingsVersion()
      await send('/admin/kinds', { do: 'make', title: second, seen })
      expect((await app.blog.settings()).kinds).toMatchObject([{ name: names[1] }])
    })

    test.each(['Book', '本'])('by a renamed %s gets its own', async (title) => {
      const kind = await create(title)
      await send('/admin/kinds', { do: 'save', kind, title: 'Novel' })
      expect(await create(title)).not.toBe(kind)
      expect((await app.blog.settings()).kinds).toHaveLength(2)
    })
  })

  describe('Remove', () => {
    async function pressRemove(): Promise<string> {
      const form = sentForm((await read('/admin/kinds')).split('class="sessions"')[1]!, '')
      return (await send('/admin/kinds', { ...Object.fromEntries(form), do: 'remove' })).text()
    }

    test('asks first, and names the number of items that are not deleted', async () => {
      await addStarterType('recipe')
      expect(await pressRemove()).toContain('0 items have this type.')
      const published = { status: 'published' } as const
      for (const fields of [
        published,
        { ...published, kind: 'page' },
        { ...published, unlisted: true },
        { ...published, publishedAt: '2999-01-01T00:00:00Z' },
        { status: 'draft' },
        { ...published, type: 'event' },
      ] as const)
        await app.blog.posts.create({ title: 'Soup', type: 'recipe', ...fields }, { by: 'ann' })
      const page = await pressRemove()
      expect(page).toContain('<p>5 items have this type.')
      expect(await findHtmlErrors(page)).toEqual([])
      expect((await app.blog.settings()).kinds).toHaveLength(1)
      await send('/admin/kinds', Object.fromEntries(sentForm(page, 'id="confirm-loss"')))
      expect((await app.blog.settings()).kinds).toEqual([])
    })

    test('gives a lower bound if some posts cannot be counted', async () => {
      await addStarterType('recipe')
      await app.blog.posts.create({ title: 'Soup', type: 'recipe' }, { by: 'ann' })
      const outage = new OperationError('BLOG_UNSETTLED', 'A node is down.')
      vi.spyOn(app.blog.listings, 'query').mockRejectedValueOnce(outage)
      expect(await pressRemove()).toContain('At least 1 item has this type.')
    })
  })

  test('keeps the changes to a built-in type when it is added again', async () => {
    await addStarterType('recipe')
    await send('/admin/kinds', { do: 'save', kind: 'recipe', title: 'Dish' })
    await addStarterType('recipe')
    expect((await app.blog.settings()).kinds).toMatchObject([{ schema: { title: 'Dish' } }])
  })

  test('preserves post data when a type is removed', async () => {
    await addStarterType('recipe')
    const data = { cookTime: 20 }
    const { post } = await app.blog.posts.create(
      { title: 'Soup', type: 'recipe', data },
      { by: 'ann' },
    )
    await send('/admin/kinds', { do: 'remove', kind: 'recipe' })
    expect((await app.blog.settings()).kinds).toEqual([])
    const html = await read(`/admin/posts/${post.id}`)
    expect(html).toContain('this content type has been removed')
    const form = { was: post.revision, copy: '', writer: 'ann', kind: 'recipe', title: 'Good soup' }
    await send(`/admin/posts/${post.id}`, form)
    expect(await app.blog.posts.read(post.id)).toMatchObject({ title: 'Good soup', data })
  })
})

describe('a post with a custom content type', () => {
  const form = {
    was: '',
    writer: 'ann',
    kind: 'recipe',
    title: 'Soup',
    zone: 'UTC',
    do: 'publish',
    copy: '',
  }

  test('exposes its fields in the page, JSON-LD, feed and API', async () => {
    await addStarterType('recipe')
    const id = app.blog.posts.freshId()
    const step = await send(`/admin/posts/${id}`, {
      ...form,
      'data.recipe.cookTime': '20',
      'data.recipe.recipeIngredient': 'a leek\r\n\r\n <b>salt</b> \r\n',
      'data.event.location': 'not of this kind',
    })
    const saved = await confirmIfAsked(step, (fields) =>
      send(`/admin/posts/${id}`, Object.fromEntries(fields)),
    )
    expect(saved.status).toBe(303)
    const page = await read('/posts/soup')
    expect(page).toContain('<dt>Cook time (minutes)</dt><dd dir="auto">20</dd>')
    expect(page).toContain('<li dir="auto">&lt;b&gt;salt&lt;/b&gt;</li>')
    expect(await findHtmlErrors(page)).toEqual([])
    expect(jsonLdIn(page)['@graph']?.[1]).toMatchObject({
      '@type': 'Recipe',
      name: 'Soup',
      cookTime: 'PT20M',
      recipeIngredient: ['a leek', '<b>salt</b>'],
    })
    expect(await read('/feed.json')).toContain('<li dir=\\"auto\\">a leek</li>')
    const response = (await (await app.get(`/api/posts/${id}`)).json()) as object
    expect(response).toMatchObject({
      type: 'recipe',
      data: { cookTime: 20, recipeIngredient: ['a leek', '<b>salt</b>'] },
    })
  })

  test('shows a field error and preserves the input for an invalid value', async () => {
    await addStarterType('recipe')
    const id = app.blog.posts.freshId()
    const rejected = await send(`/admin/posts/${id}`, { ...form, 'data.recipe.cookTime': 'long' })
    const html = await rejected.text()
    expect(rejected.status).toBe(422)
    expect(html).toContain('id="data.recipe.cookTime-error">Must be a number.')
    expect(html).toContain('value="long"')
  })

  test('is unchanged by an unmodified form, even in a non-UTC time zone', async () => {
    await addStarterType('event')
    await app.blog.changeSettings({ timeZone: 'Asia/Tokyo' }, 'ann')
    const { post } = await app.blog.posts.create(
      { title: 'Party', type: 'event', data: { startDate: '2026-12-24T09:00:00.000Z' } },
      { by: 'ann' },
    )
    const html = await read(`/admin/posts/${post.id}`)
    expect(html).toContain('value="2026-12-24T18:00"')
    await send(`/admin/posts/${post.id}`, {
      ...{
        was: post.revision,
        copy: '',
        writer: 'ann',
        kind: 'event',
        title: 'Party',
        zone: 'Asia/Tokyo',
        author: 'ann',
      },
      'data.event.startDate': '2026-12-24T18:00',
    })
    expect(await app.blog.posts.read(post.id)).toEqual(post)
  })

  test('merges concurrent changes to different fields', async () => {
    const first = { title: 'Soup', type: 'recipe', data: { cookTime: 20, recipeYield: '2' } }
    const { post } = await app.blog.posts.create(first, { by: 'ann' })
    const save = (data: Record<string, string | number>): Promise<unknown> =>
      app.blog.posts.save(post.id, { data }, { ifMatch: [post.revision], mode: 'change', by: 'x' })
    await save({ cookTime: 30, recipeYield: '2' })
    await save({ cookTime: 20, recipeYield: '4' })
    expect((await app.blog.posts.read(post.id))?.data).toEqual({ cookTime: 30, recipeYield: '4' })
  })

  test('is rendered with its type’s template, which escapes field values', async () => {
    await addStarterType('recipe')
    const kind = { do: 'save', kind: 'recipe', title: 'Recipe', ...recipeRows }
    const rejected = await send('/admin/kinds', { ...kind, template: 'In {{time}}' })
    expect(await rejected.text()).toContain('{{time}} in the template does not match any field')
    const template = [
      '## Ready in {{cookTime}} minutes',
      'From {{cookTime}} to {{recipeYield}}',
      '',
      '- {{recipeIngredient}}',
      '{{text}}',
      '## Steps',
      '1. {{recipeInstructions}}',
    ]
    await send('/admin/kinds', { ...kind, template: template.join('\r\n') })
    const input = {
      title: 'Soup',
      type: 'recipe',
      body: '## Steps\n\nHot.',
      status: 'published' as const,
      data: { cookTime: 20, recipeIngredient: ['a *leek*', '<b>salt</b>', '[x](javascript:1)'] },
    }
    await app.blog.posts.create(input, { by: 'ann' })
    const html = await read('/posts/soup')
    expect(await findHtmlErrors(html)).toEqual([])
    expect(html).toMatch(/Ready in 20 minutes.*<li>a \*leek\*<\/li>.*Hot\..*Steps/s)
    expect(html).toContain('<li>&lt;b&gt;salt&lt;/b&gt;</li>')
    expect(html).toContain('<li>[x](javascript:1)</li>')
    expect(html).not.toContain('From')
    expect(await read('/feed.atom')).toContain('Ready in 20 minutes')
  })

  test('gets a resolvable conflict from concurrent changes to one field', async () => {
    await addStarterType('recipe')
    const first = { title: 'Soup', type: 'recipe', data: { cookTime: 20, recipeYield: '2' } }
    const { post } = await app.blog.posts.create(first, { by: 'ann' })
    const save = (cookTime: number, by: string) => {
      const data = { ...first.data, cookTime }
      return app.blog.posts.save(
        post.id,
        { data },
        { ifMatch: [post.revision], mode: 'change', by },
      )
    }
    await save(30, 'ann')
    expect((await save(45, 'bob'))?.merge).toBe('conflict')
    const path = `/admin/posts/${post.id}/conflicts`
    const html = await read(path)
    expect(html).toContain('changed the field “Cook time (minutes)”')
    expect(await findHtmlErrors(html)).toEqual([])
    const merged = await app.blog.posts.read(post.id)
    expect([merged?.data?.['cookTime'], merged?.conflicts.length]).toEqual([45, 1])
    await send(path, { [`answer-${merged?.conflicts[0]?.id}`]: 'hidden' })
    const settled = await app.blog.posts.read(post.id)
    expect([settled?.data, settled?.conflicts]).toEqual([{ ...first.data, cookTime: 30 }, []])
  })
})
