import { beforeEach, describe, expect, test } from 'vitest'

import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { createPost, savePost, useHiddenVersions } from '../../support/save-post.ts'

let blog: Blog
beforeEach(async () => {
  blog = await blogOn(memoryRiak())
})

async function saveConcurrently(initial: PostInput, changes: PostInput[]): Promise<PostView> {
  const base = await createPost(blog, initial)
  for (const change of changes) await savePost(blog, base, change)
  return (await blog.posts.read(base.id))!
}

const readSides = async ({ id }: PostView) =>
  (await blog.posts.conflicts(id))!.map(({ hidden, shown }) => [hidden.text, shown.text])

const part = (place: number) => ({ type: 'part-of', to: 'post:series', properties: { place } })
const cites = (slug: string) => ({ type: 'cites', to: `post:${slug}` })

test('two changes to one relation conflict, and resolving it leaves other relations alone', async () => {
  const post = await saveConcurrently({ relations: [part(1)] }, [
    { relations: [part(4)] },
    { relations: [cites('a'), { ...part(1), properties: { place: 1, note: 'intro' } }] },
  ])
  expect(await readSides(post)).toEqual([
    ['part of: series (4)', 'part of: series (1; note = intro)'],
  ])
  expect(JSON.stringify(post.conflicts)).not.toContain('series')
  expect(await useHiddenVersions(blog, post)).toMatchObject({
    relations: [cites('a'), part(4)],
    conflicts: [],
  })
})

test('two new spellings of one tag conflict', async () => {
  const post = await saveConcurrently({ tags: ['riak'] }, [
    { tags: ['RIAK'] },
    { tags: ['Riak', 'Tea'] },
  ])
  expect(post.tagNames).toEqual(['Riak', 'Tea'])
  expect(await readSides(post)).toEqual([['RIAK', 'Riak']])
  expect((await useHiddenVersions(blog, post)).tagNames).toEqual(['RIAK', 'Tea'])
})

describe.each(['forward', 'reverse'])('with two saves in %s order', (order) => {
  const merge = (initial: PostInput, ...changes: PostInput[]): Promise<PostView> =>
    saveConcurrently(initial, order === 'forward' ? changes : changes.toReversed())
  const recipe = { type: 'recipe', data: { cookTime: 5 } }
  const data = { cookTime: 5, steps: ['Stir'] }

  test('changes to different relations merge cleanly', async () => {
    const post = await merge(
      { relations: [cites('a'), part(1)] },
      { relations: [cites('c'), part(1)] },
      { relations: [cites('a'), cites('b'), part(2)] },
    )
    expect(post).toMatchObject({ relations: [cites('b'), cites('c'), part(2)], conflicts: [] })
  })

  test('a changed relation survives its removal, with a conflict', async () => {
    const post = await merge({ relations: [part(1)] }, { relations: [part(2)] }, { relations: [] })
    expect(post.relations).toEqual([part(2)])
    expect((await useHiddenVersions(blog, post)).relations).toBeUndefined()
  })

  test('a new custom field survives the removal of the type, with a conflict', async () => {
    const post = await merge(recipe, { data }, { type: '' })
    expect(post).toMatchObject({ type: 'recipe', data })
    expect(await readSides(post)).toEqual([['', 'recipe']])
    expect((await useHiddenVersions(blog, post)).type).toBeUndefined()
  })

  test('a new custom field conflicts with another type, whose fields are kept too', async () => {
    const event = { type: 'event', data: { venue: 'Hall' } }
    const post = await merge(recipe, { data }, event)
    expect(post).toMatchObject({ type: 'recipe', data })
    expect(await useHiddenVersions(blog, post)).toMatchObject(event)
  })

  test('the fields of a new type survive the removal of the old type', async () => {
    const post = await merge(recipe, { type: 'event', data }, { type: '' })
    expect(post).toMatchObject({ type: 'event', data, conflicts: [{ part: 'type' }] })
  })

  test('removing the type merges cleanly with an edit of the body', async () => {
    const post = await merge(recipe, { body: 'New' }, { type: '' })
    expect([post.type, post.data, post.conflicts]).toEqual([undefined, undefined, []])
  })

  test('a changed feed id survives an edit of the body', async () => {
    expect((await merge({ feedId: 'a' }, { feedId: 'b' }, { body: 'New' })).feedId).toBe('b')
  })
})

test('custom fields survive a save whose base is permanently lost', async () => {
  const riak = memoryRiak()
  const server = await blogOn(riak, { isSingleNode: false })
  const post = await createPost(server, { type: 'recipe' })
  riak.setHealth(2, 3)
  await savePost(server, post, { data: { cookTime: 5 } }, { ifMatch: ['a1'.repeat(32)] })
  riak.setHealth(3, 3)
  expect(await (await blogOn(riak)).posts.read(post.id)).toMatchObject({
    isPending: false,
    data: { cookTime: 5 },
  })
})
