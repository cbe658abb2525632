/** Choosing an author in the admin decides only the sentences that collide, however the edits met. */

import { beforeEach, describe, expect, test } from 'vitest'

import type { PostView } from '../../../../../../src/store/blog/blog.ts'
import { parseAttributes } from '../../../../../../src/testing/simulator/clients/sent-form.ts'
import {
  createOn,
  openTab,
  postId,
  readPost,
  replicatePost,
  requestMs,
  saveTab,
} from '../../../../../support/editor-tabs.ts'
import { fakeClock } from '../../../../../support/fake-clock.ts'
import { sidesOn, type TimedSide } from '../../../../../support/partitioned-blogs.ts'
import { buttonField } from '../../../../../support/sent-form.ts'
import {
  createBlogServer,
  plainText,
  submitAndConfirm,
  writerAt,
  type Writer,
} from '../../../../../support/writers.ts'
import { staggered } from '../../../../../support/rounds.ts'

const wrap = (passage: string) =>
  ['Welcome aboard.', passage, 'See you soon.'].filter(Boolean).join('\n\n')
const call = ' Call 555 0142 to book.'
const dogs = ' Dogs are welcome.'
const write = (price: number, middle = '', end = '') =>
  wrap(`The hire costs ${price} euros.${middle} We sail at noon.${end}`)

const original = write(480, call)
const edits = { ann: write(450), ben: write(520, call, dogs) }
const results = { ann: write(450, '', dogs), ben: write(520, '', dogs) }
const authors = ['ann', 'ben'] as const

let blogs: TimedSide[]
let a: TimedSide
let b: TimedSide
let writers: Writer[]
let base: PostView

beforeEach(async () => {
  blogs = [a, b] = await sidesOn(fakeClock())
  base = await createOn([a, b], {
    title: 'Canal',
    body: original,
    status: 'published',
    publishedAt: '2020-01-01T00:00:00.000Z',
  })
  writers = await Promise.all(
    authors.map((name, at) => writerAt(createBlogServer(blogs[at]!), blogs[at]!, name)),
  )
})

const load = async (page = '', server = 0) =>
  (await writers[server]!.get(`/admin/posts/${postId}${page}`)).text()

function findChoice(html: string, author: string): string {
  const [button = ''] = new RegExp(`<button [^>]*>(?:Use|Keep) ${author}’s`).exec(html) ?? []
  return parseAttributes(button).get('value')!
}

function submit(resolve: string, server = 0): Promise<Response> {
  a.clock.advance(requestMs)
  return submitAndConfirm(writers[server]!, `/admin/posts/${postId}/conflicts`, { resolve })
}

const readBody = async () => (await openTab(a, postId, 'ann')).body.toJSON()

async function heal(): Promise<void> {
  await replicatePost(b, a, postId)
  await load()
  await replicatePost(a, b, postId)
}

async function save(texts: Readonly<Record<string, string>>, from = base): Promise<void> {
  const options = { ifMatch: from.revision.split('.'), mode: 'change' } as const
  for (const [by, body] of Object.entries(texts)) {
    a.clock.advance(requestMs)
    await a.posts.save(postId, { body }, { ...options, by })
  }
}

async function typeApart(texts: typeof edits, pressesUpdate: boolean): Promise<void> {
  await openTab(a, postId, 'ann')
  await replicatePost(a, b, postId)
  for (const [server, author] of authors.entries()) {
    const tab = await openTab(blogs[server]!, postId, author)
    tab.set('body', texts[author])
    await (pressesUpdate ? saveTab(blogs[server]!, postId, tab, author) : tab.sync())
  }
  a.clock.advance(60_000)
}

const collisions = [
  ['saved', () => save(edits)],
  ['typed', () => typeApart(edits, false)],
  ['both typed and saved', () => typeApart(edits, true)],
] as const

describe.each(collisions)('a conflict that is %s', (how, collide) => {
  const row = collisions.findIndex(([each]) => each === how)

  beforeEach(async () => {
    await collide()
    await heal()
  })

  test.each(
    staggered(row, 2, [
      ['ann', ''],
      ['ben', '/conflicts'],
    ] as const),
  )('is asked once, and keeps the other edits if %s is chosen', async (author, page) => {
    const html = await load(page)
    expect(html.split('class="conflict"')).toHaveLength(2)
    expect(html).toContain('keeps the other author’s edits')
    for (const row of html.split('class="version compared"').slice(1, 3))
      expect(row.split('<button')[0]).toMatch(
        /costs <del>480.*"shared"><del>[^<]*555 0142.*"shared"><ins>[^<]*Dogs/,
      )

    await submit(findChoice(html, author))
    for (const each of ['', '/conflicts']) expect(await load(each)).not.toContain('name="resolve"')
    await saveTab(a, postId, await openTab(a, postId, 'ann'))
    expect(await readPost(a, postId)).toMatchObject({ body: results[author], conflicts: [] })
  })

  test.each(staggered(row + 1, 2, authors))(
    'keeps the other edits once if ann and %s are chosen concurrently',
    async (second) => {
      for (const [server, author] of ['ann', second].entries())
        await submit(findChoice(await load('', server), author), server)
      await heal()
      const html = await load('/conflicts')
      if (second === 'ann') expect(html).not.toContain('name="resolve"')
      // Different choices are a new conflict, unless one of them kept the shown sentence.
      if (html.includes('name="resolve"')) await submit(findChoice(html, 'ann'))
      expect(await load('/conflicts')).not.toContain('name="resolve"')
      expect([results.ann, results[second]]).toContain(await readBody())
    },
  )
})

describe('typing after a conflict has appeared', () => {
  async function typeMore(from: string | RegExp, to: string): Promise<string> {
    await typeApart(edits, false)
    await heal()
    const tab = await openTab(a, postId, 'ann')
    tab.set('body', tab.body.toJSON().replace(from, to))
    await tab.sync()
    return load()
  }

  test.each(authors)('in another sentence is kept if %s is chosen', async (author) => {
    const html = await typeMore('are welcome.', 'are very welcome. Cats are not.')
    expect(html).not.toContain('Only the current text')
    await submit(findChoice(html, author))
    expect(await readBody()).toBe(
      results[author].replace('are welcome.', 'are very welcome. Cats are not.'),
    )
  })

  test('in the disputed words is only in the current text, and the hint says so', async () => {
    const html = await typeMore(/costs .* euros/, 'costs 500 euros')
    expect(html).toContain('Only the current text')
    expect(html).not.toContain('keeps the other')
  })
})

test('a chosen deletion that is both typed and saved is not asked again', async () => {
  await typeApart({ ann: wrap(''), ben: edits.ben }, true)
  await heal()
  await submit(findChoice(await load(), 'ann'))
  expect(await readBody()).toBe(wrap(''))
  expect(await load('/conflicts')).not.toContain('name="resolve"')
})

describe('a saved conflict', () => {
  const listResolutions = async () =>
    [...(await load('/conflicts')).matchAll(/resolution&quot;:&quot;(\w+)/g)].map(
      ([, each]) => each,
    )

  test('submits a result that equals a side as that side', async () => {
    await save({ ann: write(450, call), ben: write(520, call, dogs) })
    expect(await listResolutions()).toEqual(['own', 'shown', 'both'])
  })

  test('has a row for the text that readers see if both choices change it', async () => {
    await save(edits)
    const { body } = await readPost(a, postId)
    const html = await load('/conflicts')
    expect(html).not.toContain('(current)')
    await submit(buttonField(html, 'Keep the current text')['resolve']!)
    expect(await readPost(a, postId)).toMatchObject({ body, conflicts: [] })
  })

  test('quotes all that “Keep both” restores, also a word that a new sentence repeats', async () => {
    await save({ ann: edits.ann, ben: write(520, call, ' Dogs have to wait outside.') })
    const text = plainText(await load('/conflicts'))
    expect(text.match(/(?:Keep both )?Restores “.*?”/g)).toEqual([
      `Keep both Restores “${call.trim()}”`,
    ])
  })

  test('starts a new version from the text that has the other edits', async () => {
    await save(edits)
    const [, text] = /<textarea[^>]*>\n?([^<]*)/.exec(await load('/conflicts'))!
    expect(Object.values(results)).toContain(wrap(text!))
  })

  test('offers whole sides if the passage has three versions', async () => {
    await save({ ...edits, cho: write(600, call).replace('noon', 'dawn') })
    expect(await listResolutions()).not.toContain('own')
    expect(await load('/conflicts')).not.toContain('keeps the other')
  })

  test('offers only the current text if the passage was edited since', async () => {
    await save(edits)
    const post = await readPost(a, postId)
    await save({ cho: post.body.replace('noon', 'dawn') }, post)
    expect(await listResolutions()).toEqual(['shown'])
  })

  test('does not present a superseded choice as text that the user wrote', async () => {
    await save(edits)
    const html = await load()
    await submit(findChoice(html, 'ann'))
    const page = await (await submit(findChoice(html, 'ben'))).text()
    expect(plainText(page)).toContain('already been resolved')
    expect(page).not.toContain('<textarea')
    expect((await readPost(a, postId)).body).toBe(results.ann)
  })
})
