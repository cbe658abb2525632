import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'

import {
  findImages,
  removeImage,
  readImageTexts,
  replaceImage,
} from '../../../../../../src/web/browser/editor/source-images.ts'
import { htmlToMarkdown } from '../../../../../../src/import-export/import/html/html-to-markdown.ts'
import { applyChanges } from '../../../../../../src/web/browser/rich-text/markdown/changes.ts'
import { clipboard } from '../../../../../../src/web/browser/rich-text/content/clipboard.ts'
import { insertBlocks } from '../../../../../../src/web/browser/rich-text/content/insert-blocks.ts'
import { setLink } from '../../../../../../src/web/browser/rich-text/content/links.ts'
import { mediaEditing } from '../../../../../../src/web/browser/rich-text/content/media-editing.ts'
import { parseMarkdown } from '../../../../../../src/web/browser/rich-text/markdown/parse.ts'
import { createOn, openTab, postId } from '../../../../../support/editor-tabs.ts'
import { fakeClock } from '../../../../../support/fake-clock.ts'
import { sideOn } from '../../../../../support/partitioned-blogs.ts'
import { HeadlessEditor } from '../../../../../support/headless-editor.ts'
import { staggered } from '../../../../../support/rounds.ts'

const open = (source: string | HeadlessEditor | Y.Doc) =>
  new HeadlessEditor(source, [mediaEditing, clipboard])
const titled = (caption: string): string => `![Kiln](/a.jpg "${caption}")`
const figure = (caption: string, image = '<img src="/a.jpg" alt="Kiln">'): string =>
  `<figure>${image}<figcaption>${caption}</figcaption></figure>`
const hot = titled('Hot')

test.each([
  ['a plain caption stays a title', hot, ' "&" <3', titled('Hot \\"&\\" <3')],
  ['a title keeps its spelling', "![](</a.jpg>  '1\\*2‸')", '3', "![](</a.jpg>  '1\\*23')"],
  ['Alt+Enter starts a caption', '![Kiln](/a.jpg)', '⟨ArrowLeft⟩⟨Alt-Enter⟩Hot', hot],
  ['an emptied caption keeps the caret', titled('‸Cold‸'), '⟨Backspace⟩Hot', hot],
  ['emphasis turns a title into HTML', titled('A & ‸B‸'), '⟨Mod-i⟩', figure('A &amp; <em>B</em>')],
  ['a caption stays HTML without its emphasis', titled('‸Hot‸'), '⟨Mod-b⟩⟨Mod-b⟩', figure('Hot')],
  ['Select All selects only the caption', `a\n\n${titled('Cold')}`, '⟨Mod-a⟩Hot', `a\n\n${hot}`],
  [
    'a Markdown link typed in a caption is converted',
    hot,
    ' [Jo](/jo).',
    figure('Hot <a href="/jo">Jo</a>.'),
  ],
  ['a tag typed in a caption stays text', figure('a'), '</figure>', figure('a&lt;/figure&gt;')],
  ['a footnote typed in a caption stays text', hot, '[^1]', titled('Hot[^1]')],
  ['Shift+Enter breaks a caption’s line', hot, '⟨Shift-Enter⟩b', figure('Hot<br>b')],
  ['Enter in a caption continues below the image', titled('H‸ot'), '\nb', `${hot}\n\nb`],
  ['Enter at a caption’s start continues above the image', titled('‸Hot'), '\nb', `b\n\n${hot}`],
  [
    'Enter goes to a gallery’s next caption',
    `${titled('Hot‸')}\n![](/b.jpg)`,
    '\nb',
    `${hot}\n![](/b.jpg "b")`,
  ],
  [
    'Down stops on the image and in its caption',
    `a‸\n\n${hot}`,
    '⟨ArrowDown⟩⟨ArrowDown⟩!',
    `a\n\n${titled('Hot!')}`,
  ],
  ['Up enters an empty caption', '![Kiln](/a.jpg)\n\nb', '⟨ArrowUp⟩Hot', `${hot}\n\nb`],
  ['Enter in a caption goes to the text below', `${titled('Hot‸')}\n\nb`, '\na', `${hot}\n\nab`],
  ['a list starts below a caption', hot, '⟨Mod-Shift-8⟩a', `${hot}\n\n- a`],
  [
    'Up from a figure selects the image above',
    `![](/b.jpg)\n\n${hot}`,
    '⟨ArrowUp⟩⟨ArrowUp⟩⟨Delete⟩',
    hot,
  ],
  ['Up leaves a figure at the start of the post', hot, '⟨ArrowUp⟩⟨ArrowUp⟩a', `a\n\n${hot}`],
  ['typing does not replace a selected figure', hot, '⟨ArrowUp⟩b', `${hot}\n\nb`],
  ['Backspace does not join text to a caption', `${hot}\n\n‸b`, '⟨Backspace⟩', `${hot}\n\nb`],
  ['a second Backspace deletes the figure', `${hot}\n\n‸b`, '⟨Backspace⟩⟨Backspace⟩', 'b'],
  [
    'a deleted selection does not join text to a caption',
    `${titled('Hot‸')}\n\na‸b`,
    '⟨Delete⟩',
    `${hot}\n\nb`,
  ],
  [
    'a replaced selection does not join a caption to text',
    `a‸b\n\n${titled('‸Hot')}`,
    'cd',
    `acd\n\n${hot}`,
  ],
])('%s', (_, source, keys, expected) => {
  expect(open(source).type(keys).markdown).toBe(expected)
})

describe.each([
  [
    'WordPress',
    '<figure id="attachment_7"><a href="/large.jpg"><img width="300" src="/a.jpg" alt="Kiln"></a> <figcaption id="c7">By <a href="/jo">Jo</a></figcaption></figure>',
  ],
  ['Ghost', figure('<span>By </span><a href="/jo"><span>Jo</span></a>')],
  ['Medium', figure('By <a href="/jo">Jo</a>')],
  [
    'Substack',
    figure(
      'By <a href="/jo">Jo</a>',
      '<a href="/large.jpg"><div><picture><source type="image/webp"><img src="/a.jpg" alt="Kiln"></picture></div></a>',
    ),
  ],
  [
    'indented HTML',
    "<figure>\n  <img alt='Kiln' src='/a.jpg' />\n  <figcaption>\n    <p>By <a href='/jo'>Jo</a></p>\n  </figcaption>\n</figure>",
  ],
])('a figure from %s', (_, source) => {
  test('opens as an image, and typing changes only its caption', () => {
    const editor = open(source)
    expect(editor.state.doc.toString()).toBe('doc(gallery(figure("By ", link("Jo"))))')
    expect(editor.placeAfter('By').type(' our').markdown).toBe(source.replace('By', 'By our'))
  })

  test('keeps its other attributes when its alt text changes', () => {
    const editor = open(source)
    editor.dispatch(editor.state.tr.setNodeAttribute(1, 'alt', 'A "kiln"'))
    expect(editor.markdown).toBe(source.replace('Kiln', 'A &quot;kiln&quot;'))
  })

  test('is found as the cover, and removed with its caption', () => {
    const post = `${source}\n\n![](/b.jpg)`
    const images = findImages(post)
    expect(images.map(({ destination: { from, to } }) => post.slice(from, to))).toEqual([
      '/a.jpg',
      '/b.jpg',
    ])
    expect(removeImage(post, images[0]!)).toEqual({ from: 0, to: source.length + 2, insert: '' })
  })
})

test.each([
  figure('a', '<video src="/a.mp4"></video>'),
  figure('a', '<img src="/a.jpg">Other text'),
  figure('<ul><li>a</li></ul>'),
  `${figure('a')}\nOther text`,
])('a figure with other content opens as source: %s', (source) => {
  expect(parseMarkdown(source).child(0).type.name).toBe('source')
})

test('a formatted caption changes nothing else on the page', () => {
  const editor = open(`[${titled('‸Hot‸')}](/large.jpg)`)
  const before = editor.html.trim()
  expect(editor.press('Mod-i').html).toBe(before.replace('Hot', '<em>Hot</em>'))
})

test('a link on a selected figure goes around its image', () => {
  const editor = open(hot).press('ArrowUp')
  editor.dispatch(setLink(editor.state, '/shop'))
  expect(editor.markdown).toBe(`[${hot}](/shop)`)
})

test.each([0, 1])(
  'typing in a title survives its conversion to HTML by author %i, and Undo',
  (index) => {
    const first = open(titled('Hot kiln'))
    const authors = [first, open(first)]
    const [formatter, typist] = [authors[index]!, authors[1 - index]!]
    formatter.select('Hot').press('Mod-b')
    typist.placeAfter('kiln').type(' today')
    expect(formatter.receive(typist).markdown).toBe(figure('<strong>Hot</strong> kiln today'))
    formatter.binding.undo()
    expect(formatter.markdown).toBe(figure('Hot kiln today'))
  },
)

test.each([
  ['*ter*', figure('Hot<em>ter</em>')],
  ['![](/b.jpg)', `${hot}\n\n![](/b.jpg)\n\n`],
  ['a\n\nb', `${hot}\n\na\n\nb`],
])('pastes %j in or below a caption', (pasted, expected) => {
  const editor = open(hot)
  const { tr, selection } = editor.state
  insertBlocks(tr, selection, parseMarkdown(pasted).children)
  editor.dispatch(tr)
  expect(editor.markdown).toBe(expected)
})

test('a caption is published if its image was directly below a callout’s marker', () => {
  const editor = open('> [!NOTE]\n> ![](/a.jpg)').type('⟨ArrowLeft⟩⟨Alt-Enter⟩Hot')
  expect(editor.html).toContain('<figcaption>Hot</figcaption>')
})

const bare = '![Kiln](/a.jpg)'
const openCaption = '⟨ArrowLeft⟩⟨Alt-Enter⟩'

test.each([bare, '![](</a.jpg>) ![](/b.jpg)', `[${bare}](/x)`, `> [!NOTE]\n> ${bare}`])(
  'opening and leaving an empty caption writes nothing: %j',
  (image) => {
    const editor = open(`${image}‸\n\nEnd`).type(openCaption)
    expect(editor.state.selection.$head.parent.type.name).toBe('figure')
    expect(editor.undoManager.canUndo()).toBe(false)
    expect(editor.placeAfter('En').type('!').markdown).toBe(`${image}\n\nEn!d`)
  },
)

test.each([
  bare,
  `${bare}\n\n${bare}`,
  `${bare} ${bare}`,
  `[${bare}](/x) [${bare}](/y)`,
  '![Kiln][k]',
  '[![*a*](</a.jpg> )][k]',
  `> ${bare}`,
  `${bare}{width=20}`,
])('arrow keys write nothing on their way through %j', (image) => {
  const editor = open(`Top‸\n\n${image}\n\nEnd\n\n[k]: /a.jpg`)
  editor.type('⟨ArrowDown⟩'.repeat(4)).placeAfter('End').type('⟨ArrowUp⟩'.repeat(2))
  expect(editor.undoManager.canUndo()).toBe(false)
})

test('Enter in an empty caption adds only a paragraph', () => {
  expect(open(bare).type(`${openCaption}\nb`).markdown).toBe(`${bare}\n\nb`)
})

test.each([
  [bare, `${openCaption}Hot`],
  [titled('‸A & B‸'), '⟨Mod-b⟩'],
])('Undo restores the source of %s if nobody else has edited it', (source, keys) => {
  const editor = open(source).type(keys)
  editor.binding.undo()
  expect(editor.markdown).toBe(source.replaceAll('‸', ''))
})

test.each([
  [hot, '', '![A \\[b\\]](/new.jpg)'],
  [hot, 'By "Bo"', '![A \\[b\\]](/new.jpg "By \\"Bo\\"")'],
  [figure('<b>Hot</b>'), 'Hot', figure('<b>Hot</b>', '<img src="/new.jpg" alt="A [b]">')],
  [figure('<b>Hot</b>'), 'Cold', '![A \\[b\\]](/new.jpg "Cold")'],
])(
  'replacing the cover %s offers its caption, and writes the caption %j',
  (source, caption, expected) => {
    const image = findImages(source)[0]!
    expect(readImageTexts(source, image).caption).toBe('Hot')
    const texts = { alt: 'A [b]', caption }
    expect(applyChanges(source, [replaceImage(source, image, '/new.jpg', texts)])).toBe(expected)
    expect(readImageTexts(expected, findImages(expected)[0]!)).toEqual(texts)
  },
)

test('an imported gallery opens with the formatting of its captions', () => {
  const html = `<figure class="wp-block-gallery">${figure('a')}${figure('<b>b</b>')}</figure>`
  expect(parseMarkdown(htmlToMarkdown(html)!).toString()).toBe(
    'doc(gallery(figure("a"), figure(strong("b"))))',
  )
})

describe.each([0, 1])('two authors, in client order %i', (order) => {
  function openBoth(source: string) {
    const first = open(source)
    const authors = [first, open(first)]
    const [ana, ben] = [authors[order]!, authors[1 - order]!]
    /** The updates cross, so each editor makes its own repairs. */
    function sync(): string {
      const sent = Y.encodeStateAsUpdate(ana.doc)
      ana.receive(ben)
      Y.applyUpdate(ben.doc, sent)
      for (const editor of [ana, ben]) editor.finishRepairs()
      expect(ana.receive(ben).markdown).toBe(ben.receive(ana).markdown)
      return ana.markdown
    }
    return { ana, ben, sync }
  }

  test.each([
    [figure('<em>Hot</em> kiln'), 'Hot</em> ki', '', figure('<em>Hot</em> ki!ln')],
    [hot, 'Hot', '', titled('Hot!')],
    [bare, bare, openCaption, titled('!')],
    ['Some text', 'Some', '', 'Some! text'],
  ])('the caret follows %s when it is moved', (block, place, keys, expected) => {
    const { ana, ben, sync } = openBoth(`Top\n\n${block}\n\nAfter\n\nEnd`)
    ben.placeAfter(place).type(keys)
    const moved = ana.state.doc.child(1)
    ana.dispatch(ana.state.tr.delete(5, 5 + moved.nodeSize).insert(12, moved))
    sync()
    expect(ben.type('!').markdown).toBe(`Top\n\nAfter\n\n${expected}\n\nEnd`)
  })

  test('the caret follows a caption that is cut and later pasted', () => {
    const { ana, ben, sync } = openBoth(`${hot}\n\nAfter`)
    ben.placeAfter('Hot')
    const moved = ana.state.doc.child(0)
    ana.dispatch(ana.state.tr.delete(0, moved.nodeSize))
    sync()
    ana.dispatch(ana.state.tr.insert(7, moved))
    sync()
    expect(ben.type('!').markdown).toBe(`After\n\n${titled('Hot!')}`)
  })

  test('a caption keeps its formatting when a co-author rewrites the tags before it', () => {
    const { ana, ben, sync } = openBoth(figure('Hot'))
    const bold = ben.select('Hot').press('Mod-b').markdown
    sync()
    const opening = bold.slice(0, bold.indexOf('<strong>'))
    ana.text.delete(0, opening.length)
    ana.text.insert(0, opening)
    expect(sync()).toBe(bold)
  })

  test('an empty caption stays open during edits around it and in it', () => {
    const { ana, ben, sync } = openBoth(`Top\n\n${bare}\n\nEnd`)
    ben.placeAfter(bare).type(openCaption)
    ana.type('s').placeAfter('Top').type('s')
    sync()
    ana.placeAfter(bare).type(`${openCaption}Ho`)
    sync()
    expect(ben.type('t').markdown).toBe(`Tops\n\n${hot}\n\nEnds`)
  })

  test.each([
    [bare, openCaption],
    [`![](/b.jpg)\n${bare}`, openCaption],
    [`![](/b.jpg)${bare}`, openCaption],
    [`${hot}\n${bare}`, ''],
    ['<figure><img src="/a.jpg"></figure>', ''],
  ])('both start one caption of %j, and one undoes that', (source, keys) => {
    const { ana, ben, sync } = openBoth(source)
    ana.type(`${keys}O`)
    ben.type(`${keys}T`)
    sync()
    ana.type('ne')
    ben.type('wo')
    sync()
    expect(ana.html).toMatch(/a.jpg"[^>]*><figcaption>(One ?Two|Two ?One)<\/figcaption><\/figure>/)
    ana.binding.undo()
    expect(ana.html).toMatch(/a.jpg"[^>]*><figcaption> ?Two ?<\/figcaption><\/figure>/)
  })

  test.each(['', '\n![](/b.jpg)', '\n![](/b.jpg "Cold")'])(
    'both format a plain caption that is followed by %j, and one undoes that',
    (rest) => {
      const source = titled('Hot & \\"<dry\\" kiln') + rest
      const { ana, ben, sync } = openBoth(source)
      ana.select('Hot').press('Mod-i')
      const bold = ben.select('kiln').press('Mod-b').markdown
      expect(sync()).toBe(bold.replace('Hot', '<em>Hot</em>'))
      ana.binding.undo()
      expect(sync()).toBe(bold)
    },
  )

  test.each([false, true])(
    'typed punctuation survives formatting and its Undo (seen: %s)',
    (isSeen) => {
      const { ana, ben, sync } = openBoth(titled('Hot kiln'))
      const typed = ' "the" a\\b <c &lt; & d'
      ana.select('Hot').press('Mod-i')
      if (isSeen) sync()
      ben.type(typed)
      expect(parseMarkdown(sync()).textContent).toBe(`Hot kiln${typed}`)
      ana.binding.undo()
      expect(parseMarkdown(sync()).textContent).toBe(`Hot kiln${typed}`)
      expect(ana.html).not.toContain('<em>')
    },
  )
})

type Edit = (editor: HeadlessEditor) => unknown
const embolden =
  (word: string): Edit =>
  (editor) =>
    editor.select(word).press('Mod-b')
const append =
  (keys: string): Edit =>
  (editor) =>
    editor.type(keys)

describe.each([
  [0, 'before'],
  [1, 'before'],
  [0, 'during'],
  [1, 'during'],
])(
  'a server joins caption edits, of which tab %i makes the second %s its request',
  (late, when) => {
    const plain = titled('Hot dry kiln')
    test.each<[string, string, Edit, Edit, RegExp]>(
      staggered(late + Number(when === 'during'), 2, [
        [
          'two captions',
          bare,
          append(`${openCaption}A`),
          append(`${openCaption}B`),
          /^"(A B|B A)"$/,
        ],
        [
          'a caption and its prefix',
          bare,
          append(`${openCaption}A b`),
          append(`${openCaption}A`),
          /^"(A )?A b( A)?"$/,
        ],
        [
          'equal captions',
          bare,
          append(`${openCaption}A`),
          append(`${openCaption}A`),
          /^"A( A)?"$/,
        ],
        [
          'two bold words',
          plain,
          embolden('Hot'),
          embolden('kiln'),
          /^strong."Hot"., " dry ", strong."kiln".$/,
        ],
        [
          'the same bold word',
          plain,
          embolden('kiln'),
          embolden('kiln'),
          /^"Hot dry ", strong."kiln".$/,
        ],
        [
          'bold and a quotation',
          plain,
          embolden('Hot'),
          append(' "a"'),
          /^strong."Hot"., " dry kiln \\"a\\""$/,
        ],
      ]),
    )('%s', async (_, body, first, second, expected) => {
      const a = await sideOn(fakeClock())
      await createOn([a], { title: 'Kiln', body })
      const tabs = [await openTab(a, postId, 'ana'), await openTab(a, postId, 'ben')]
      const [ana, ben] = [tabs[1 - late]!, tabs[late]!]
      const editor = open(ben.doc)
      const coauthor = open(ana.doc)
      first(coauthor)
      await ana.sync()
      const request = ben.sync()
      if (when === 'during') await Promise.resolve()
      second(editor)
      await request
      for (const tab of [ana, ben, ana, ben, ana]) {
        if (!ana.hasUncheckedJoin) coauthor.finishRepairs()
        if (!ben.hasUncheckedJoin) editor.finishRepairs()
        await tab.sync()
      }
      expect(ana.body.toJSON()).toBe(editor.markdown)
      expect(
        editor.state.doc.toString().replace(/^doc\(gallery\(figure\(|\){3}$/g, ''),
        editor.markdown,
      ).toMatch(expected)
    })
  },
)

test('a format that crosses the end of an imported span applies to the whole selection', () => {
  const editor = open(figure('<span>By </span><b>Jo</b>'))
  const from = editor.select('y ').state.selection.from
  editor.selectPositions(from, from + 'y Jo'.length).press('Mod-Shift-x')
  expect(editor.html).toMatch(/B(<\/span>)?<del>y <(b|strong)>Jo<\/(b|strong)><\/del>/)
})
