/** Converts Lexical (Ghost 5 and 6), Mobiledoc (Ghost 2 to 4) and their cards to Markdown. */

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import type { Note } from '../../../../../src/import-export/import/text/notes.ts'
import { readLexical } from '../../../../../src/import-export/import/ghost/lexical.ts'
import { readMobiledoc } from '../../../../../src/import-export/import/ghost/mobiledoc.ts'
import { joinBodyParts } from '../../../../../src/import-export/import/ghost/ghost-source.ts'

type Node = Readonly<Record<string, unknown>>

const textNode = (text: string, format = 0): Node => ({ type: 'extended-text', text, format })
const parentNode = (type: string, children: readonly Node[], more: Node = {}): Node => ({
  type,
  children,
  version: 1,
  ...more,
})

function lexical(...nodes: readonly Node[]): string {
  const notes: Note[] = []
  const pieces = readLexical(JSON.stringify({ root: parentNode('root', nodes) }), notes)
  if (pieces === undefined) throw new Error('invalid Lexical document')
  return joinBodyParts(pieces, 'markdown', notes).trimEnd()
}

function mobiledoc(document: Node): string {
  const full = { version: '0.3.1', atoms: [], cards: [], markups: [], sections: [], ...document }
  const pieces = readMobiledoc(JSON.stringify(full), [])
  if (pieces === undefined) throw new Error('invalid Mobiledoc document')
  return joinBodyParts(pieces, 'markdown', []).trimEnd()
}

describe('readLexical', () => {
  test('converts paragraphs, headings, quotes, line breaks and inline formats', () => {
    const line = parentNode('paragraph', [
      textNode('plain '),
      textNode('bold', 1),
      textNode(' '),
      textNode('slanted', 2),
      textNode(' '),
      textNode('gone', 4),
      textNode(' '),
      textNode('code <b>', 16),
      { type: 'linebreak' },
      textNode('next & last'),
    ])
    expect(lexical(line)).toBe('plain **bold** *slanted* ~~gone~~ `code <b>`\\\nnext & last')
    expect(lexical(parentNode('extended-heading', [textNode('Title')], { tag: 'h3' }))).toBe(
      '### Title',
    )
    expect(lexical(parentNode('extended-quote', [textNode('Said')]))).toBe('> Said')
    expect(lexical(parentNode('aside', [textNode('Beside')]))).toBe('> Beside')
    expect(lexical({ type: 'horizontalrule' })).toMatch(/^(?:---|\*\*\*)$/)
    expect(
      lexical(parentNode('paragraph', [textNode('H', 0), textNode('2', 32), textNode('O')])),
    ).toContain('<sub>2</sub>')
  })

  test('converts all three link types', () => {
    const link = (type: string, url: string): Node => parentNode(type, [textNode('there')], { url })
    expect(lexical(parentNode('paragraph', [link('link', 'https://a.example/?b=1&c=2')]))).toBe(
      '[there](https://a.example/?b=1&c=2)',
    )
    expect(lexical(parentNode('paragraph', [link('autolink', 'https://a.example/')]))).toContain(
      '(https://a.example/)',
    )
    expect(lexical(parentNode('paragraph', [link('at-link', 'https://a.example/')]))).toContain(
      '[there]',
    )
  })

  test('converts bulleted, numbered, nested and task lists', () => {
    const item = (children: readonly Node[], more: Node = {}): Node =>
      parentNode('listitem', children, more)
    const inner = parentNode('list', [item([textNode('inner')])], { listType: 'bullet', tag: 'ul' })
    const list = parentNode(
      'list',
      [item([textNode('one')]), item([inner]), item([textNode('two')])],
      {
        listType: 'bullet',
        tag: 'ul',
      },
    )
    expect(lexical(list)).toMatch(/^- one\n+ {2}- inner\n+- two$/)
    const numbered = parentNode('list', [item([textNode('third')])], {
      listType: 'number',
      tag: 'ol',
      start: 3,
    })
    expect(lexical(numbered)).toBe('3. third')
    const boxes = parentNode(
      'list',
      [item([textNode('done')], { checked: true }), item([textNode('open')], { checked: false })],
      {
        listType: 'check',
      },
    )
    expect(lexical(boxes)).toMatch(/- \[x\] done\n+- \[ \] open/)
  })

  const cards: readonly (readonly [string, Node, RegExp])[] = [
    [
      'a linked image with a caption',
      {
        type: 'image',
        src: '__GHOST_URL__/content/images/a.png',
        alt: 'A map',
        title: '',
        caption: '<span>By <a href="https://a.example">Ann</a></span>',
        href: 'https://b.example',
      },
      /^<figure><a href="https:\/\/b\.example"><img src="__GHOST_URL__\/content\/images\/a\.png" alt="A map"><\/a><figcaption>By <a href="https:\/\/a\.example">Ann<\/a><\/figcaption><\/figure>$/,
    ],
    [
      'a gallery',
      {
        type: 'gallery',
        images: [{ src: '/a.png', alt: 'A', caption: '<span>One</span>' }, { src: '/b.png' }],
        caption: 'Both',
      },
      /^!\[A\]\(\/a\.png "One"\)\n!\[\]\(\/b\.png\)\n\n\*Both\*$/,
    ],
    [
      'a code block with a language',
      { type: 'codeblock', code: 'if (a < b) {\n\n}', language: 'js', caption: 'How' },
      /^```js\nif \(a < b\) \{\n\n\}\n```\n\n\*How\*$/,
    ],
    [
      'a Markdown card verbatim',
      { type: 'markdown', markdown: '## Mine\n\n* a\n* b' },
      /^## Mine\n\n\* a\n\* b$/,
    ],
    [
      'an HTML card verbatim',
      { type: 'html', html: '<div class="x">\n\n<b>own</b></div>' },
      /^<div class="x">\n<b>own<\/b><\/div>$/,
    ],
    [
      'a bookmark',
      {
        type: 'bookmark',
        url: 'https://a.example/x',
        metadata: { title: 'A page', description: 'About <it>', author: 'Ann', publisher: 'A' },
        caption: '',
      },
      /> \*\*\[A page\]\(https:\/\/a\.example\/x\)\*\*[\s\S]*About \\?<it\\?>|&lt;it/,
    ],
    [
      'an embedded video',
      {
        type: 'embed',
        url: 'https://v.example/1',
        html: '<iframe src="https://v.example/e/1"></iframe>',
        metadata: {},
      },
      /<iframe src="https:\/\/v\.example\/e\/1">/,
    ],
    [
      'an embedded social media post to its text',
      {
        type: 'embed',
        url: 'https://t.example/1',
        html: '<blockquote>x</blockquote><script src="//t"></script>',
        metadata: { title: 'A word' },
      },
      /^> x$/,
    ],
    [
      'an embedded script to a link',
      {
        type: 'embed',
        url: 'https://t.example/1',
        html: '<div id="t"></div><script src="//t"></script>',
        metadata: { title: 'A word' },
      },
      /^\[A word\]\(https:\/\/t\.example\/1\)$/,
    ],
    [
      'a callout',
      { type: 'callout', calloutEmoji: '💡', calloutText: '<b>Mind</b> this' },
      /^> 💡 \*\*Mind\*\* this$/,
    ],
    [
      'a callout with several paragraphs',
      { type: 'callout', calloutEmoji: '💡', calloutText: '<p dir="ltr">Mind</p><p>this</p>' },
      /^> 💡 Mind\n>\n> this$/,
    ],
    [
      'a toggle',
      { type: 'toggle', heading: 'More', content: '<p>Hidden</p>' },
      /<details><summary>More<\/summary>[\s\S]*Hidden/,
    ],
    [
      'a button',
      { type: 'button', buttonText: 'Go', buttonUrl: 'https://a.example' },
      /^\[Go\]\(https:\/\/a\.example\)$/,
    ],
    ['a header', { type: 'header', header: 'Big', subheader: 'Small' }, /^## Big\n\nSmall$/],
    [
      'a product',
      {
        type: 'product',
        productTitle: 'Pen',
        productDescription: '<p>Blue</p>',
        productRatingEnabled: true,
        productStarRating: 4,
        productButton: 'Buy',
        productUrl: 'https://a.example',
      },
      /^#### Pen\n\n★★★★☆\n\nBlue\n\n\[Buy\]\(https:\/\/a\.example\)$/,
    ],
    [
      'an audio card',
      { type: 'audio', src: '/content/media/a.mp3', title: 'Talk' },
      /Talk\n\n<audio src="\/content\/media\/a\.mp3"/,
    ],
    [
      'a video card',
      { type: 'video', src: '/content/media/a.mp4', caption: 'See' },
      /<video src="\/content\/media\/a\.mp4"[\s\S]*\*See\*/,
    ],
    [
      'a looping video card with a thumbnail',
      { type: 'video', src: '/a.mp4', thumbnailSrc: '/a.png', loop: true },
      /<video src="\/a\.mp4" poster="\/a\.png" loop/,
    ],
    [
      'a file',
      { type: 'file', src: '/content/files/a.pdf', fileTitle: 'Paper', fileCaption: 'All of it' },
      /^\[Paper\]\(\/content\/files\/a\.pdf\)\\\nAll of it$/,
    ],
    [
      'a call to action',
      {
        type: 'call-to-action',
        textValue: '<p>Join</p>',
        buttonText: 'Now',
        buttonUrl: 'https://a.example',
      },
      /> Join\n>\n> \[Now\]\(https:\/\/a\.example\)/,
    ],
  ]
  test.each(cards)('converts %s', (_what, node, expected) => {
    expect(lexical(node)).toMatch(expected)
  })

  test.each([
    [
      'the button of a header',
      { type: 'header', header: 'Big', buttonEnabled: false, buttonText: 'Go', buttonUrl: '/a' },
      '## Big',
    ],
    [
      'the button of a product',
      {
        type: 'product',
        productTitle: 'Pen',
        productButtonEnabled: false,
        productButton: 'Buy',
        productUrl: 'https://a.example',
      },
      '#### Pen',
    ],
    [
      'the button and the sponsor of a call to action',
      {
        type: 'call-to-action',
        textValue: '<p>Join</p>',
        showButton: false,
        buttonText: 'Learn more',
        buttonUrl: 'https://a.example',
        hasSponsorLabel: false,
        sponsorLabel: '<p>SPONSORED</p>',
      },
      '> Join',
    ],
    [
      'the button of a sign-up form',
      { type: 'signup', header: 'Letters', buttonText: 'Subscribe', disclaimer: 'No spam' },
      '## Letters\n\nNo spam',
    ],
  ])('omits a disabled or unusable element: %s', (_what, node, expected) => {
    expect(lexical(node)).toBe(expected)
  })

  test('skips and reports email-only and paywall cards', () => {
    const notes: Note[] = []
    const nodes = [{ type: 'email', html: '<p>Dear member</p>' }, { type: 'paywall' }]
    expect(readLexical(JSON.stringify({ root: parentNode('root', nodes) }), notes)).toEqual([])
    expect(notes).toHaveLength(2)
  })

  test('keeps the text of unknown cards and reports them', () => {
    const notes: Note[] = []
    const card = {
      type: 'poll-2031',
      version: 3,
      question: 'Which <b>one</b> is it?',
      size: 'wide',
    }
    const pieces = readLexical(JSON.stringify({ root: parentNode('root', [card]) }), notes) ?? []
    expect(joinBodyParts(pieces, 'markdown', notes)).toBe('Which one is it?\n')
    expect(notes.map(({ kind }) => kind)).toEqual(['unknown cards converted to plain text'])
  })

  test('preserves all text in randomly generated trees', async () => {
    const leaf = fc.record({
      type: fc.constantFrom('text', 'extended-text'),
      text: fc.stringMatching(/^[a-z]{3,8}$/),
      format: fc.integer({ min: 0, max: 255 }),
    })
    const types = ['paragraph', 'quote', 'list', 'listitem', 'extended-heading', 'link', 'layout-9']
    const tree = fc.letrec<{ node: Node }>((tie) => ({
      node: fc.oneof(
        { depthSize: 'small', withCrossShrink: true },
        leaf,
        fc
          .record({
            type: fc.constantFrom(...types),
            children: fc.array(tie('node'), { maxLength: 4 }),
          })
          .map((node) => (node.type === 'link' ? { ...node, url: '#x' } : node)),
      ),
    })).node
    const collectText = (node: unknown): string => {
      const { text = '', children = [] } = node as { text?: string; children?: readonly unknown[] }
      return text + children.map(collectText).join('')
    }
    await fc.assert(
      fc.property(fc.array(tree, { maxLength: 5 }), (nodes) => {
        const root = parentNode('root', nodes)
        const pieces = readLexical(JSON.stringify({ root }), []) ?? []
        const plain = pieces.map(({ text }) => text.replace(/<[^>]*>/g, '')).join('')
        // A link without text shows its URL.
        expect(plain.replace(/\s|#x/g, '')).toBe(collectText(root))
      }),
    )
  })

  test('returns undefined for invalid or too deeply nested documents, and ignores invalid nodes', () => {
    const deep = '{"type":"quote","children":['.repeat(5_000) + ']}'.repeat(5_000)
    expect(readLexical(`{"root":{"children":[${deep}]}}`, [])).toBeUndefined()
    for (const text of ['', '{', '[]', '{"root":1}', 'null', '{"root":{"children":{}}}'])
      expect(readLexical(text, [])).toBeUndefined()
    for (const child of ['1', 'null', '[]', '{}', '{"type":7}', '{"__proto__":{"x":1}}'])
      expect(readLexical(`{"root":{"children":[${child}]}}`, [])).toEqual([])
  })
})

describe('readMobiledoc', () => {
  test('converts sections, overlapping markups, links, soft returns, lists and images', () => {
    expect(
      mobiledoc({
        atoms: [
          ['soft-return', '', {}],
          ['mention', '@ann', {}],
        ],
        markups: [['strong'], ['em'], ['a', ['href', 'https://a.example']]],
        sections: [
          [1, 'h2', [[0, [], 0, 'Title']]],
          [
            1,
            'p',
            [
              [0, [], 0, 'a '],
              [0, [0], 0, 'bold '],
              [0, [1], 2, 'both'],
              [1, [], 0, 0],
              [0, [2], 1, 'link'],
              [0, [], 0, ' '],
              [1, [], 0, 1],
            ],
          ],
          [3, 'ol', [[[0, [], 0, 'one']], [[0, [], 0, 'two']]]],
          [2, 'https://a.example/x.png'],
          [1, 'blockquote', [[0, [], 0, 'Said']]],
        ],
      }),
    ).toBe(
      '## Title\n\na **bold *both***\\\n[link](https://a.example) @ann\n\n1. one\n2. two\n\n' +
        '![](https://a.example/x.png)\n\n> Said',
    )
  })

  test('converts cards with legacy names', () => {
    expect(
      mobiledoc({
        cards: [
          ['card-markdown', { markdown: 'Mine *too*' }],
          ['code', { code: 'x', language: 'sh' }],
          ['hr', {}],
          ['paywall', {}],
        ],
        sections: [
          [10, 0],
          [10, 1],
          [10, 2],
          [10, 3],
          [10, 99],
        ],
      }),
    ).toMatch(/^Mine \*too\*\n\n```sh\nx\n```\n\n(?:---|\*\*\*)$/)
  })

  test('does not throw on arbitrary JSON', async () => {
    await fc.assert(
      fc.property(fc.json({ maxDepth: 4 }), (json) => {
        readMobiledoc(
          `{"sections":[[1,"p",${json}],[3,"ul",${json}],[10,${json}]],"cards":[${json}]}`,
          [],
        )
        readLexical(`{"root":{"children":[${json}]}}`, [])
      }),
    )
  })

  test('does not throw on an object in place of a number', () => {
    const invalid = '{"toString":"","valueOf":""}'
    const marker = `[${invalid},[${invalid}],${invalid},${invalid}]`
    expect(
      readMobiledoc(
        `{"sections":[[${invalid}],[1,"p",[${marker},[1,[],${invalid},${invalid}],[0,[],0,"Words"]]],[3,"ul",[[${marker}]]],[10,${invalid}]],"cards":[[${invalid},${invalid}]]}`,
        [],
      ),
    ).toContainEqual({ kind: 'html', text: '<p>Words</p>' })
  })
})
