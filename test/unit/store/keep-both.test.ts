import { describe, expect, test } from 'vitest'

import { keepBoth } from '../../../src/store/blog/conflicts/keep-both.ts'
import { applyResolutions, offersBoth } from '../../../src/store/blog/conflicts/resolution.ts'
import { createOn, openTab, postId, readCopy } from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sideOn } from '../../support/partitioned-blogs.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { createPost, savePost } from '../../support/save-post.ts'

const wrap = (text: string): string => `Start here.\n\n${text}\n\nEnd there.`
const code = (text: string, language = 'js'): string => `\`\`\`${language}\n${text}\n\`\`\``
const table = '| Tea | Price |\n| --- | --- |\n'
const [owls, rain, bread] = [
  'Owls hunt mice at night.',
  'Rain fills the well.',
  'Bread needs time.',
]

/** The base, the earlier edit, the later edit, and the result. */
type Case = readonly [name: string, ...texts: string[]]

/** Both change the number `#` in `line`. */
function renumber(name: string, around: string, line: string, separator: string): Case {
  const [base = '', hers = '', his = ''] = ['15', '37', '26'].map((each) => line.replace('#', each))
  return [
    name,
    ...[base, hers, his, hers + separator + his].map((each) => around.replace('@', each)),
  ]
}

const offered: readonly Case[] = [
  renumber('a paragraph', '@', 'It is fresh. It costs # euros.', '\n\n'),
  renumber('a table row', `${table}@\n| Black | 4 |`, '| Green. Best hot | # |', '\n'),
  renumber('a line of code', code('start()\n\n@\n\nstop()'), 'log("Done. Waiting", #)', '\n'),
  renumber('an image', '@', '![A boat. Photo by Jo](/a#.jpg)', '\n\n'),
  renumber('a wrapped link', '@', 'See [the boat.\nPhoto by Jo](/a#.jpg)', '\n\n'),
  renumber('a numbered item', '1. Mix\n@\n3. Serve', '2. Bake # minutes', '\n'),
  renumber('a sentence within an item', `- ${owls}\n@\n- ${rain}`, '  They eat # a day.', '\n'),
  renumber('a quoted paragraph', `> ${owls}\n>\n@`, '> They eat # a day.', '\n>\n'),
  renumber('an underlined heading', '@', 'Top # teas\n===', '\n\n'),
  [
    'two new functions',
    ...[
      '',
      '\nif (b) {\n  two()\n}',
      '\nfor (c) {\n  six()\n}',
      '\nif (b) {\n  two()\n}\nfor (c) {\n  six()\n}',
    ].map((added) => code(`start()${added}`)),
  ],
  [
    'two new code blocks',
    owls,
    ...[code('one()'), code('two()'), `${code('one()')}\n\n${code('two()')}`].map(
      (added) => `${owls}\n\n${added}`,
    ),
  ],
  [
    'a new row, and a new row with a paragraph',
    ...[
      '',
      `\n| Red | 5 |\n\n${owls}`,
      '\n| White | 6 |',
      `\n| Red | 5 |\n| White | 6 |\n\n${owls}`,
    ].map((added) => `${table}| Black | 4 |${added}`),
  ],
  [
    'two insertions with the same first paragraph',
    'Facts',
    ...[rain, bread, `${rain}\n\n${bread}`].map((added) => `Facts\n\n${owls}\n\n${added}`),
  ],
]

const omitted: readonly Case[] = [
  [
    'a table’s header',
    ...['Price', 'Cost', 'Euros'].map((word) => `${table.replace('Price', word)}| Black | 4 |`),
    `${table.replace('Price', 'Cost')}\n${table.replace('Price', 'Euros')}| Black | 4 |`,
  ],
  [
    'two moves of a paragraph',
    ...[
      [owls, rain, bread, 'Tea is hot.'],
      [rain, bread, owls, 'Tea is hot.'],
      [rain, bread, 'Tea is hot.', owls],
      [rain, bread, 'Tea is hot.', owls],
    ].map((all) => all.join('\n\n')),
  ],
  [
    'a move with different rewordings',
    ...[
      [owls, rain, bread],
      [rain, bread, owls.replace('mice', 'voles')],
      [owls.replace('mice', 'rats'), rain, bread],
      [owls.replace('mice', 'rats'), rain, bread, owls.replace('mice', 'voles')],
    ].map((all) => all.join('\n\n')),
  ],
]

describe.for([...offered, ...omitted])('keeping both versions of %s', (each) => {
  const [body = '', hers = '', his = '', text] = each.slice(1).map(wrap)
  const expected = { text, isOffered: offered.includes(each) }

  test('gives valid Markdown after two saves', async () => {
    const blog = await blogOn(memoryRiak())
    const base = await createPost(blog, { body })
    await savePost(blog, base, { body: hers })
    const post = await savePost(blog, base, { body: his })
    const [conflict] = (await blog.posts.conflicts(post.id))!
    const choices = new Map([[conflict!.id, { resolution: 'both', customText: '' } as const]])
    expect({
      text: applyResolutions(post, [conflict!], choices).input.body ?? post.body,
      isOffered: offersBoth(conflict!, post.body),
    }).toEqual(expected)
  })

  test('gives the same text after offline typing', async () => {
    const a = await sideOn(fakeClock())
    await createOn([a], { title: 'Tea', body })
    const [ann, ben] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ben')]
    ann.set('body', hers)
    ben.set('body', his)
    await ann.sync()
    await ben.sync()
    const { id, text: from, combined: to, canCombine } = (await readCopy(a, postId)).overlaps[0]!
    await a.workingCopies.resolveOverlap(postId, 'ann', id, { from, to })
    await ann.sync()
    expect({ text: ann.body.toJSON(), isOffered: canCombine }).toEqual(expected)
  })
})

test.for([
  ['to a distant paragraph', `${owls} ${rain}\n\n${bread}\n\nBye.@`],
  ['to the next paragraph', `${owls} ${rain}\n\n${bread}@\n\nBye.`],
  ['within its paragraph', `${owls} ${rain}@\n\n${bread}\n\nBye.`],
] as const)('keeping both is not offered for a sentence that moved %s', ([, moved]) => {
  const call = ' Call Jo on 555 0100 for tickets.'
  const base = `${owls}${call} ${rain}\n\n${bread}\n\nBye.`
  for (const sentence of [call, call.replace('Call', 'Ring')]) {
    const edits = [base.replace(' on 555 0100', ''), moved.replace('@', sentence)]
    for (const versions of [edits, edits.toReversed()])
      expect(keepBoth({ base, versions }).isOffered).toBe(false)
  }
})

test('keeping three versions without a base has their shared lines once', () => {
  const versions = [2, 3, 4].map((count) => `- tea\n- ${count} eggs\n- milk`)
  expect(keepBoth({ versions }).text).toBe('- tea\n- 2 eggs\n- 3 eggs\n- 4 eggs\n- milk')
})

test('keeping both languages of a code block opens the block once', () => {
  const versions = [code('one()', 'ts'), code('one()', 'jsx')]
  expect(keepBoth({ base: code('one()'), versions }).text).toBe(versions[0])
})

test.for([
  ['table', (rows: string) => table + rows],
  ['code block', code],
] as const)('keeping both versions of a moved %s repeats only its frame', ([, frame]) => {
  const block = (price: number) => frame(`| Black | 4 |\n| Green | ${price} |`)
  const prose = [owls, rain, bread, 'Tea is hot.'].join('\n\n')
  const versions = [`${prose}\n\n${block(2)}`, `${block(3)}\n\n${prose}`]
  expect(keepBoth({ base: `${block(1)}\n\n${prose}`, versions })).toEqual({
    text: `${versions[1]}\n\n${frame('| Green | 2 |')}`,
    isOffered: false,
  })
})
