/** How the editor and the Conflicts page present edit conflicts. */

import { describe, expect, test } from 'vitest'

import { partitionedBlogs } from '../../../../../support/partitioned-blogs.ts'
import { createPost, savePost } from '../../../../../support/save-post.ts'
import {
  createBlogServer,
  openEditorSession,
  plainText,
  writerAt,
} from '../../../../../support/writers.ts'

async function setUp(body: string) {
  const { a, b, heal } = await partitionedBlogs()
  const blogs = { ada: a, ben: b }
  const writers = {
    ada: await writerAt(createBlogServer(a), a, 'ada'),
    ben: await writerAt(createBlogServer(b), b, 'ben'),
  }
  const post = await createPost(a, { body })
  await heal()
  const path = `/admin/posts/${post.id}`
  const read = async (url: string) =>
    (await (await writers.ada.get(url)).text()).split('class="conflict"').slice(1).map(plainText)
  return {
    saved: (by: 'ada' | 'ben', text: string) => savePost(blogs[by], post, { body: text }, { by }),
    typed: async (by: 'ada' | 'ben', text: string) => {
      const session = await openEditorSession(writers[by], post.id)
      session.type('body', () => text)
      await session.press('keep')
    },
    choose: async (resolution: string, index: number) => {
      const { conflicts, revision: was } = (await a.posts.read(post.id))!
      const resolve = JSON.stringify({ id: conflicts[index]!.id, resolution, was, isLive: true })
      await writers.ada.post(`${path}/conflicts`, { resolve })
      return (await a.posts.read(post.id))!
    },
    useAllHidden: async () => {
      await heal()
      const { conflicts } = (await a.posts.read(post.id))!
      const choices = Object.fromEntries(conflicts.map(({ id }) => [`answer-${id}`, 'hidden']))
      await writers.ada.post(`${path}/conflicts`, { ...choices, live: 'yes' })
      return a.posts.read(post.id)
    },
    editMerged: async (from: string, to: string) => {
      const merged = (await a.posts.read(post.id))!
      await savePost(a, merged, { body: merged.body.replace(from, to) })
    },
    /** Lets both servers find the conflicts, and then checks the text of each on both pages. */
    expectConflicts: async (...patterns: RegExp[]) => {
      await heal()
      for (const writer of Object.values(writers)) await writer.get(path)
      await heal()
      for (const url of [path, `${path}/conflicts`])
        expect(await read(url)).toEqual(
          patterns.map((each): unknown => expect.stringMatching(each)),
        )
    },
  }
}

describe.each(['saved', 'typed'] as const)('conflicts between %s edits', (way) => {
  test('show each author’s changes in one order, and then the full texts', async () => {
    const write = (price: number, hour: number) =>
      `It costs ${price} today.\n\nCome by.\n\nOpen at ${hour} daily.`
    const { [way]: edit, expectConflicts } = await setUp(write(5, 9))
    await edit('ben', write(7, 10))
    await edit('ada', write(6, 8))
    await expectConflicts(
      /ada and ben .*ada .*costs 5 6 .* ben .*costs 5 7 .*Show full text ada It costs 6 today. ben It costs 7 today. .*Original text It costs 5 today./,
      /ada and ben .*ada .*at 9 8 .* ben .*at 9 10 .*Original text Open at 9 daily./,
    )
  })

  test('label the Markdown source if the formatted text hides a difference', async () => {
    const { [way]: edit, expectConflicts } = await setUp('See the mill. <!-- old -->')
    for (const by of ['ada', 'ben'] as const) await edit(by, `See the mill. <!-- ${by} -->`)
    await expectConflicts(/Markdown See the mill. <!-- old ada -->/)
  })

  test('name the deleted text that a move would restore', async () => {
    const [start, call, rest] = [
      'Welcome all.',
      'Call me on 555 1234 tonight.',
      'We bake daily.\n\nClosing words.',
    ]
    const { [way]: edit, expectConflicts } = await setUp([start, call, rest].join('\n\n'))
    await edit('ada', [start, rest].join('\n\n'))
    await edit('ben', [start, rest, call].join('\n\n'))
    await expectConflicts(new RegExp(`ada .*${call}.* ben .*Restores “${call}” .*ben’s version`))
  })

  test('name all the deleted words that “Keep both” would restore', async () => {
    const { [way]: edit, expectConflicts } = await setUp(
      'To reserve a table, call Jo on 555 1234 before noon.',
    )
    await edit('ada', 'To reserve a table, call Jo before noon.')
    await edit('ben', 'Jo takes all our bookings on 555 1234 every single morning.')
    await expectConflicts(/Keep both Restores “(?=[^”]*before noon)(?=[^”]*555 1234)/)
  })

  const url = 'https://example.org/staff/jo/private-number'
  const label = 'Jo at her front door in 12 Harbour Street'
  test.each([
    ['URL of a removed link', `[Ring Jo](${url})`, 'Ring Jo', url],
    ['URL of a replaced link', `[Ring Jo](${url})`, '[Ring Jo](/contact)', url],
    ['removed title of a link', `[Ring Jo](/jo "${label}")`, '[Ring Jo](/jo)', label],
    ['replaced alt text', `Ring ![${label}](/jo.png)`, 'Ring ![Portrait](/jo.png)', label],
  ])('name the %s that a choice would restore', async (_, original, changed, restored) => {
    const write = (start: string, day: string) => `${start} or [write](/mail) before ${day}.`
    const { [way]: edit, expectConflicts } = await setUp(write(original, 'Friday'))
    await edit('ada', write(changed, 'Sunday'))
    await edit('ben', write(original, 'Monday'))
    await expectConflicts(new RegExp(`^[^“]*ada’s version[^“]* ben [^“]*Restores “${restored}” `))
  })

  test('end a shortened quotation with one ellipsis', async () => {
    const write = (colour: string) => `We reached the island on a ${colour} afternoon in spring.`
    const { [way]: edit, expectConflicts } = await setUp(`Hello.\n\n${write('grey')}\n\nBye.`)
    await edit('ada', 'Hello.\n\nBye.')
    await edit('ben', `Hello.\n\n${write('wet')}\n\nBye.`)
    await expectConflicts(/Restores “We reached the island on a…”/)
  })
})

test('a passage with both typed and saved conflicting edits is listed once', async () => {
  const { saved, typed, expectConflicts } = await setUp('It costs 5 today.')
  await typed('ada', 'It costs 6 today.')
  await typed('ben', 'It costs 7 today.')
  await saved('ben', 'It costs 8 today.')
  await expectConflicts(/costs 6 today/)
})

test('a conflict that both sides of a partition have saved is listed and resolved once', async () => {
  const { saved, choose, expectConflicts } = await setUp('It costs 5 today.')
  for (const by of ['ada', 'ben'] as const)
    for (const price of [6, 7]) await saved(by, `It costs ${price} today.`)
  await expectConflicts(/costs 6 today/)
  expect(await choose('hidden', 0)).toMatchObject({ body: 'It costs 6 today.', conflicts: [] })
})

describe('a saved move with a merged edit between its ends', () => {
  const call = 'Call me on 555 1234 tonight.'
  const write = (position: number, when: string) =>
    [
      'Welcome all.',
      'Come by.',
      'Bring a bag.',
      `We bake ${when}.`,
      'Cards work.',
      'Park outside.',
      'Goodbye.',
    ]
      .toSpliced(position, 0, call)
      .join('\n\n')

  async function setUpMove() {
    const blog = await setUp(write(0, 'daily'))
    await blog.saved('ada', write(2, 'weekly'))
    await blog.saved('ben', write(6, 'daily'))
    await blog.expectConflicts(/ada .*Come by. Call me.* ben .*outside. Call me.*Show full text/)
    return blog
  }

  test.each([
    ['hidden', 0, 2],
    ['hidden', 1, 2],
    ['shown', 0, 6],
  ])('is resolved at both ends by choosing %s for end %i', async (resolution, end, position) => {
    const { choose } = await setUpMove()
    const body = write(position, 'weekly')
    expect(await choose(resolution, end)).toMatchObject({ body, conflicts: [] })
  })

  test('accepts only the shown side after one end was edited', async () => {
    const { choose, editMerged, expectConflicts } = await setUpMove()
    await editMerged('tonight', 'tomorrow')
    await expectConflicts(/Call me/)
    for (const end of [0, 1]) expect((await choose('hidden', end)).conflicts).toHaveLength(2)
    const body = write(6, 'weekly').replace('tonight', 'tomorrow')
    expect(await choose('shown', 0)).toMatchObject({ body, conflicts: [] })
  })
})

test.each([
  ['Welcome.\n\n', '\n\n'],
  ['- Welcome.\n- ', '\n- '],
  ['', '\n\n'],
])(
  'one request restores two hidden passages after %j in their original order',
  async (start, gap) => {
    const [call, bake] = ['Call me at work tonight.', 'We bake rye bread daily.']
    const body = start + call + gap + bake
    const { saved, useAllHidden } = await setUp(
      body.replace('work', 'home').replace('rye', 'fresh'),
    )
    await saved('ada', start + call)
    await saved('ben', start + bake)
    expect(await useAllHidden()).toMatchObject({ body, conflicts: [] })
  },
)
