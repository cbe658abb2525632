/** Ben saves a phone number together with a retraction. Ann's tab has his text, but has not learned of his save. */

import { expect, test } from 'vitest'

import type { CapturedSave, PostInput } from '../../../src/store/blog/blog.ts'
import { toFormValues } from '../../../src/store/blog/input/form-values.ts'
import { createOn, openTab, postId, requestMs } from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sideOn } from '../../support/partitioned-blogs.ts'

const body = 'Beat 2 eggs.'
const [early, late] = ['2040-01-01T00:00:00.000Z', '2041-01-01T00:00:00.000Z']

type Settings = Pick<
  PostInput,
  'status' | 'unlisted' | 'commentsClosed' | 'webOnly' | 'publishedAt'
>

/** Ann removes the number again, and saves with her settings. */
async function saveAfterBen(his: Settings, hers: Settings, initial: Settings = {}) {
  const a = await sideOn(fakeClock())
  const base = await createOn([a], {
    title: 'Bread',
    body,
    status: 'published',
    publishedAt: early,
    ...initial,
  })
  const ben = await openTab(a, postId, 'ben')
  ben.set('body', `Call 555 0100.\n\n${body}`)
  const shown = ben.capture()
  await ben.sync()
  const ann = await openTab(a, postId, 'ann')
  ann.set('body', `${body} Stir.`)
  const { copy: version, body: text } = ann.capture()
  await ann.sync()

  a.clock.advance(requestMs)
  const { posts, workingCopies } = a
  const options = { ifMatch: [base.revision], mode: 'change' } as const
  const together = { mark: shown.copy, writers: ['ben'] }
  const bens = await posts.save(
    postId,
    { body: shown.body, ...his },
    { ...options, by: 'ben', together },
  )
  const input = { body: text, ...hers }
  const save: CapturedSave = {
    account: 'ann',
    version,
    basedOn: options.ifMatch,
    values: toFormValues({ ...base, ...input }, 'UTC'),
    status: hers.status,
  }
  const { parents } = await workingCopies.inspectSave(postId, save)
  const saved = await posts.save(postId, input, { ...options, by: 'ann', parents })
  return { post: saved!.post, isDescendant: parents.includes(bens!.post.revision) }
}

const retractions: [name: string, retraction: Settings, reversal: Settings][] = [
  ['unpublishing', { status: 'draft' }, { status: 'published' }],
  ['unlisting', { unlisted: true }, { unlisted: false }],
  ['closing of comments', { commentsClosed: true }, { commentsClosed: false }],
  ['postponement', { publishedAt: late }, { publishedAt: early }],
]

test.each<(typeof retractions)[number]>([
  ...retractions,
  ['choice of web only', { webOnly: true }, { webOnly: false }],
])(
  'a save that includes a co-author’s text does not reverse their unseen %s',
  async (_, retraction, reversal) => {
    expect(await saveAfterBen(retraction, reversal)).toMatchObject({
      post: retraction,
      isDescendant: false,
    })
  },
)

test('a save that includes a co-author’s text conflicts with their unseen deletion', async () => {
  const { post } = await saveAfterBen({ status: 'deleted' }, { status: 'draft' })
  expect(post).toMatchObject({ status: 'draft', conflicts: [{ field: 'status' }] })
})

test.each<(typeof retractions)[number]>([...retractions, ['deletion', { status: 'deleted' }, {}]])(
  'a save that agrees with a co-author’s unseen %s can remove their text',
  async (_, retraction) => {
    const { post } = await saveAfterBen(retraction, retraction)
    expect(post).toMatchObject({ ...retraction, body: `${body} Stir.`, conflicts: [] })
  },
)

test('a save that reverses a retraction of its own base can remove a co-author’s text', async () => {
  const { post } = await saveAfterBen({}, { unlisted: false }, { unlisted: true })
  expect([post.body, post.unlisted]).toEqual([`${body} Stir.`, undefined])
})
