/** A site-wide retraction wins over later writes from the other side of a partition. */

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { largerJson } from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import { mergeSites, siteSchema, type SiteValue } from '../../../buckets/sites/bucket.ts'
import { buildOriginsField } from '../../../buckets/sites/comment-origins.ts'
import { limitToKeys } from '../../../buckets/sites/theme-register.ts'
import type { Blog, SettingsChange } from '../../../src/store/blog/blog.ts'
import { mergeLaws } from '../../support/laws.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

type Write = (blog: Blog) => Promise<unknown>

/** Runs `retract` and, a minute later, `concurrent` on separate replicas of an object. @returns a blog that sees both. */
async function diverge(key: string, setUp: Write, retract: Write, concurrent: Write) {
  const clock = fakeClock()
  const [a, b] = [memoryRiak(), memoryRiak()]
  await setUp(await blogOn(a, { clock }))
  b.copyFrom(a)
  await retract(await blogOn(a, { clock }))
  clock.advance(60_000)
  await concurrent(await blogOn(b, { clock }))
  await b.replicateTo(a, (at) => at.key === key)
  return blogOn(a, { clock })
}

const set =
  (...changes: SettingsChange[]): Write =>
  async (blog) => {
    for (const change of changes) await blog.changeSettings(change, 'ann')
  }

test.each<[SettingsChange, SettingsChange]>([
  [{ comments: 'closed' }, { comments: 'open' }],
  [{ commentDays: 7 }, { commentDays: 30 }],
  [{ commentDays: 7 }, { commentDays: null }],
  [{ webmentions: 'off' }, { webmentions: 'on' }],
  [{ views: 'off' }, { views: 'on' }],
  [{ commentOrigins: [] }, { commentOrigins: ['https://a.example'] }],
  [{ about: '' }, { about: 'I live in Bonn.' }],
  [{ aboutPicture: '' }, { aboutPicture: '/me.png' }],
])('%j wins over a concurrent %j, and can then be reversed', async (strict, lenient) => {
  const blog = await diverge('settings', set(lenient), set(strict), set(strict, lenient))
  expect(await blog.settings()).toMatchObject(strict)
  expect(await blog.changeSettings(lenient, 'ann')).toMatchObject(lenient)
})

describe('comment origins', () => {
  const [a, b, c] = ['https://a.example', 'https://b.example', 'https://c.example']

  test('concurrent removals and additions of different origins all apply', async () => {
    const blog = await diverge(
      'settings',
      set({ commentOrigins: [a, b] }),
      set({ commentOrigins: [b] }),
      set({ commentOrigins: [a, c] }),
    )
    expect((await blog.settings()).commentOrigins).toEqual([c])
  })

  test('an older server, which keeps the larger JSON, prefers a removal to the list before it', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const save = async (commentOrigins: string[], by: string) => {
      await blog.changeSettings({ commentOrigins }, by)
      const { siblings } = (await riak.get({ type: 'sites', bucket: 'blog', key: 'settings' }))!
      return siteSchema.parse(JSON.parse(Buffer.from(siblings[0]!.value).toString()))
        .commentOrigins!
    }
    const [before, after] = [await save([a], 'zoe'), await save([], 'ann')]
    expect(largerJson(before, after).entries).toMatchObject([{ allowed: { value: null } }])
  })
})

test('a deleted content type stays deleted after a concurrent edit', async () => {
  const properties = { steps: { type: 'string' } } as const
  const define = (title: string) =>
    set({ kinds: [{ name: 'recipe', schema: { type: 'object', title, properties } }] })
  const remove = set({ kinds: [{ name: 'recipe', schema: null }] })
  const blog = await diverge('settings', define('Recipe'), remove, define('Dish'))
  expect((await blog.settings()).kinds).toEqual([])
  await define('Meal')(blog)
  expect((await blog.settings()).kinds).toHaveLength(1)
})

test('the newsletter stays off after it was switched on concurrently', async () => {
  const on: Write = (blog) => blog.newsletter.setEnabled(true, 'ann')
  const off: Write = (blog) => blog.newsletter.setEnabled(false, 'ann')
  const blog = await diverge('newsletter', on, off, (other) => off(other).then(() => on(other)))
  expect((await blog.newsletter.read()).isOn).toBe(false)
  await on(blog)
  expect((await blog.newsletter.read()).isOn).toBe(true)
})

test('a removed site stays removed after its URL was changed concurrently', async () => {
  const add = (url: string) => (blog: Blog) => blog.otherSites.add({ name: 'garden', url }, 'ann')
  const remove: Write = (blog) => blog.otherSites.remove('garden', 'ann')
  const blog = await diverge('others', add('https://a.example'), remove, add('https://b.example'))
  expect(await blog.otherSites.list()).toEqual([])
  await add('https://c.example')(blog)
  expect(await blog.otherSites.list()).toEqual([{ name: 'garden', url: 'https://c.example' }])
})

describe('settings with retractions', () => {
  const write = fc.record({
    value: fc.constantFrom(null, 7, 30),
    clock: fc.integer({ min: 1, max: 5 }),
    by: fc.constant('ann'),
  })
  const commentDays = fc
    .tuple(write, fc.array(fc.tuple(write, fc.uuid()), { maxLength: 2 }))
    .map(([first, rest]) =>
      rest.reduce((seen, [next, nonce]) => writeRetractable(seen, next, nonce), first),
    )
  const entry = fc.record({
    origin: fc.constantFrom('https://a.example', 'https://b.example'),
    allowed: fc
      .tuple(write, fc.uuid())
      .map(([{ value, ...rest }, nonce]) =>
        writeRetractable(undefined, { ...rest, value: value !== null || null }, nonce),
      ),
  })
  const commentOrigins = fc
    .tuple(entry, entry)
    .map(([a, b]) => buildOriginsField([a], [b]).commentOrigins!)
  const values: fc.Arbitrary<SiteValue> = fc.record(
    { schema: fc.constant(1), commentDays, commentOrigins, isPartial: fc.constant(true) },
    { requiredKeys: ['schema'] },
  )
  mergeLaws(mergeSites, values)
})

describe('the theme', () => {
  const patch =
    (key: 'css' | 'icon', value: string): Write =>
    (blog) =>
      blog.changeSettings({ look: { [key]: value } }, 'ann', { lookKeys: [key] })
  const look = { preset: 'poster', icon: '/icon.png' }

  test.each([
    ['another key', set({ look }), patch('css', 'p{}'), { preset: 'poster', css: 'p{}' }],
    ['the whole theme', set({ look }), set({ look: { icon: '/b.png' } }), { icon: '/b.png' }],
  ])('merges the removal of a key with a later write of %s', async (_, setUp, later, merged) => {
    const blog = await diverge('settings', setUp, patch('icon', ''), later)
    expect((await blog.settings()).look).toEqual(merged)
  })

  test('keeps the keys that a server could not read', async () => {
    const blog = await diverge('settings', set(), set({ look }), patch('css', 'p{}'))
    expect((await blog.settings()).look).toEqual({ ...look, css: 'p{}' })
  })

  const text = fc.constantFrom('a', 'b')
  const write = fc
    .record({
      value: fc.record({ css: text, icon: text }, { requiredKeys: [], noNullPrototype: true }),
      clock: fc.integer({ min: 1, max: 4 }),
      by: text,
      isWhole: fc.boolean(),
      removed: fc.constantFrom('css', 'icon'),
    })
    .map(({ isWhole, removed, ...register }): SiteValue => {
      const keys = [removed, ...Object.keys(register.value)]
      return { schema: 1, look: isWhole ? register : limitToKeys(register, keys) }
    })
  mergeLaws(
    mergeSites,
    fc.array(write, { minLength: 1, maxLength: 3 }).map((writes) => writes.reduce(mergeSites)),
  )
})
