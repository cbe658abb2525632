import { describe, expect, test } from 'vitest'

import { InvalidInputError } from '../../../src/common/errors.ts'
import type { SiteSettings, StoreChange } from '../../../src/store/blog/blog.ts'
import {
  parseSetting,
  settingNames,
  formatSetting,
} from '../../../src/store/blog/input/settings-text.ts'
import { onChange } from '../../support/on-change.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

async function invalidFields(work: Promise<unknown>): Promise<readonly string[]> {
  const error = await work.then(
    () => undefined,
    (caught: unknown) => caught,
  )
  return error instanceof InvalidInputError ? error.issues.map(({ field }) => field) : []
}

describe('site settings', () => {
  test('unset fields have their defaults', async () => {
    const blog = await blogOn(memoryRiak())
    expect(await blog.settings()).toMatchObject({
      title: 'Ringpost',
      language: 'en',
      timeZone: 'UTC',
      spamBefore: 0,
    })
  })

  test('a named site uses its name as the default title', async () => {
    const garden = await blogOn(memoryRiak(), { site: 'garden' })
    expect(await garden.settings()).toMatchObject({ title: 'garden', tagline: '' })
  })

  test('a change is visible on every server and leaves other fields unchanged', async () => {
    const riak = memoryRiak()
    const [one, two] = [await blogOn(riak), await blogOn(riak)]
    const events: StoreChange[] = []
    onChange(one, (change) => events.push(change))
    const after = await one.changeSettings({ title: ' Ours ', spamSince: 2004 }, 'ann')
    expect(after).toMatchObject({ title: 'Ours', spamSince: 2004, tagline: 'a blog that stays up' })
    expect(await one.settings()).toEqual(after)
    expect(await two.settings()).toEqual(after)
    expect(events).toEqual([{ kind: 'settings' }])
  })

  test('the field order of a content type is preserved across servers', async () => {
    const riak = memoryRiak()
    const fieldsOn = async (): Promise<readonly string[]> => {
      const [kind] = (await (await blogOn(riak)).settings()).kinds
      return Object.keys(kind?.schema.properties ?? {})
    }
    for (const order of [
      ['makes', 'cooking', 'steps'],
      ['steps', 'makes', 'cooking'],
    ]) {
      const properties = Object.fromEntries(
        order.map((name) => [name, { type: 'string' }] as const),
      )
      const schema = { type: 'object', title: 'Recipe', properties } as const
      await (await blogOn(riak)).changeSettings({ kinds: [{ name: 'recipe', schema }] }, 'ann')
      expect(await fieldsOn()).toEqual(order)
    }
  })

  test('concurrent changes to different fields are both preserved', async () => {
    const riak = memoryRiak()
    const [one, two] = [await blogOn(riak), await blogOn(riak)]
    await one.changeSettings({ title: 'First' }, 'ann')
    await Promise.all([
      one.changeSettings({ about: 'I am Ann.' }, 'ann'),
      two.changeSettings({ tagline: 'both of us' }, 'bob'),
    ])
    for (const blog of [one, two]) {
      expect(await blog.settings()).toMatchObject({
        title: 'First',
        about: 'I am Ann.',
        tagline: 'both of us',
      })
    }
  })

  test('a change takes effect even if the server clock is ten minutes behind', async () => {
    const riak = memoryRiak()
    const ahead = fakeClock()
    ahead.advance(600_000)
    const [early, late] = [
      await blogOn(riak, { clock: ahead }),
      await blogOn(riak, { clock: fakeClock() }),
    ]
    await early.changeSettings({ title: 'Ahead' }, 'ann')
    await late.changeSettings({ title: 'Behind' }, 'bob')
    expect((await early.settings()).title).toBe('Behind')
  })

  test('a stale replica or "not found" does not revert a change', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    await blog.changeSettings({ title: 'Old' }, 'ann')
    const at = { type: 'sites', bucket: 'blog', key: 'settings' }
    const old = (await riak.get(at))!
    await blog.changeSettings({ title: 'New' }, 'ann')
    const seen = (await riak.get(at))!
    await riak.put(at, old.siblings[0]!, { context: seen.context })
    expect((await blog.settings()).title).toBe('New')
    await riak.delete(at)
    expect((await blog.settings()).title).toBe('New')
  })

  test('a no-op change writes nothing and emits no event', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    await blog.changeSettings({ title: 'Ours' }, 'ann')
    const puts = riak.counts()['put']
    let events = 0
    onChange(blog, () => events++)
    await blog.changeSettings({ title: 'Ours', stuff: [], spamSince: null }, 'bob')
    expect(riak.counts()['put']).toBe(puts)
    expect(events).toBe(0)
  })

  test.each<[string, Partial<SiteSettings>]>([
    ['title', { title: '  ' }],
    ['tagline', { tagline: 'x'.repeat(201) }],
    ['about', { about: 'x'.repeat(20_000) }],
    ['aboutPicture', { aboutPicture: 'javascript:alert(1)' }],
    ['aboutPicture', { aboutPicture: '//evil.example/me.png' }],
    ['aboutPicture', { aboutPicture: 'http://example.org/me.png' }],
    ['aboutPicture', { aboutPicture: '/\\evil.example/me.png' }],
    ['stuff', { stuff: [{ name: 'vim', url: 'javascript:alert(1)' }] }],
    ['stuff', { stuff: [{ name: '', url: 'https://www.vim.org/' }] }],
    ['menu', { menu: [{ name: 'Imprint', url: '//evil.example' }] }],
    ['menu', { menu: Array<SiteSettings['menu'][number]>(13).fill({ name: 'x', url: '/x' }) }],
    ['language', { language: 'English, please' }],
    ['language', { language: 'german' }],
    ['spamSince', { spamSince: 2999 }],
    ['spamSince', { spamSince: Number.NaN }],
    ['spamBefore', { spamBefore: -1 }],
  ])('an invalid %s is rejected without writing (%j)', async (field, change) => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    expect(await invalidFields(blog.changeSettings({ ...change, colophon: 'x' }, 'ann'))).toEqual([
      field,
    ])
    expect(riak.counts()['put'] ?? 0).toBe(0)
  })
})

describe('settings as text', () => {
  const settings: SiteSettings = {
    title: 'Ours',
    tagline: '',
    about: 'Two\n\nparagraphs',
    aboutPicture: '/media/0/me.png',
    colophon: '',
    stuff: [
      { name: 'The Silver Searcher', url: 'https://geoff.greer.fm/ag/' },
      { name: 'vim', url: 'https://www.vim.org/' },
    ],
    menu: [{ name: 'Imprint & co', url: '/pages/imprint' }],
    language: 'de',
    timeZone: 'Europe/Berlin',
    spamSince: 2004,
    spamBefore: 123_456,
    comments: 'closed',
    commentDays: 30,
    commentOrigins: ['https://www.example.org'],
    webmentions: 'on',
    views: 'off',
    look: { preset: 'letter', accent: '#123456', blocks: [{ id: 'tags', isHidden: true }] },
    kinds: [],
  }

  test.each(settingNames)('%s round-trips through formatting and parsing', (name) => {
    expect(parseSetting(name, formatSetting(settings, name))).toEqual({ [name]: settings[name] })
  })

  test('numbers allow thousands separators and a blank year, but not words', () => {
    expect(parseSetting('spamBefore', ' 1 234 567 ')).toEqual({ spamBefore: 1_234_567 })
    expect(parseSetting('spamBefore', '1,234')).toEqual({ spamBefore: 1_234 })
    expect(parseSetting('spamSince', ' ')).toEqual({ spamSince: null })
    expect(parseSetting('spamBefore', 'many')).toEqual({ spamBefore: Number.NaN })
  })
})
