/** Random edits in the rich-text editor, compared with the published page. */

import * as fc from 'fast-check'
import { toggleMark } from 'prosemirror-commands'
import { Slice, type Node } from 'prosemirror-model'
import { Plugin, type Command } from 'prosemirror-state'
import {
  addColumnAfter,
  addRowBefore,
  deleteColumn,
  deleteRow,
  setCellAttr,
} from 'prosemirror-tables'
import { describe, expect, it } from 'vitest'

import { isRemote } from '../../../../../../src/web/browser/rich-text/binding.ts'
import {
  clearSelection,
  clipboard,
} from '../../../../../../src/web/browser/rich-text/content/clipboard.ts'
import { insertBlocks } from '../../../../../../src/web/browser/rich-text/content/insert-blocks.ts'
import { mediaEditing } from '../../../../../../src/web/browser/rich-text/content/media-editing.ts'
import { convertText } from '../../../../../../src/web/browser/rich-text/content/pasted-text.ts'
import {
  insertCallout,
  insertCodeBlock,
  insertDivider,
  insertFootnote,
  insertTable,
} from '../../../../../../src/web/browser/rich-text/editing/commands.ts'
import { isEquivalent } from '../../../../../../src/web/browser/rich-text/markdown/compare.ts'
import {
  parseMarkdown,
  parseRange,
} from '../../../../../../src/web/browser/rich-text/markdown/parse.ts'
import { marks, nodes } from '../../../../../../src/web/browser/rich-text/schema.ts'
import { HeadlessEditor } from '../../../../../support/headless-editor.ts'
import { rounds } from '../../../../../support/rounds.ts'
import { outlineDocument, outlinePage } from './outlines.ts'

const sourceBlocks = ['<!-- a remark -->', '[guide]: /guide']

const figures = [
  '![A boat](/boat.jpg "In May")',
  '![](/plain.jpg)',
  '[![A pier](/pier.jpg \'The \\*old\\* "pier"\')](/large.jpg)',
  '![](/one.jpg "Left side")\n![](/two.jpg)',
  '<figure><img src="/a.jpg" width="300"><figcaption>By <a href="/jo" rel="me">Jo</a> &amp; <i>friends</i></figcaption></figure>',
  '> <figure>\n>   <img src="/a.jpg" alt="Oar">\n>   <figcaption>Two<br>lines</figcaption>\n> </figure>',
  '<div class="gallery"><figure><img src="/a.jpg"></figure><figure><img src="/b.jpg"><figcaption><span>Right </span><b>side</b></figcaption></figure></div>',
]

const blocks = [
  'Plain words here.',
  'Soft\nwrapped &amp; \\*escaped\\* text',
  'With **bold words**, _slanted_, ~~gone~~, `some code` and [a link](/to "Title").',
  '***Both*** and __strong *inner* text__',
  'First line\\\n&nbsp;&nbsp;second line  \nthird',
  'H<sub>2</sub>O and <kbd>Esc</kbd>',
  '## A heading',
  'Underlined\n---',
  '- tea\n- milk\n  - oat\n  - soy',
  '* loose\n\n* items\n\n  with more',
  '3. three\n4. four',
  '- [ ] open\n- [x] done',
  '> Quoted\n> lines\n>\n> - and a list',
  '> [!NOTE]\n> Take care',
  '```js\nlet a\n\n\tb()\n```',
  '1) Run:\n\n   ~~~\n   make\n   ~~~',
  'Code:\n\n    indented',
  '| Flour | Price |\n|:--|--:|\n| rye | a\\|b |',
  'a | b\n-|-\n1 | 2',
  '***',
  ...figures,
  'See https://example.com/a_b today',
  'Area $$r^2$$ holds',
  'A claim[^n].\n\n[^n]: Its note',
  'Read the [guide].\n\n[guide]: /guide',
  '<!-- a remark -->',
  '日本語の**文章。**です',
]

const texts = [
  ...['a', 'word', ' ', ' ', '   ', 'two words ', '日本', '\u3000', 'שלום', '.', '1'],
  ...Array.from('*_`~\\[]()<>&#|$!-+=:{}"'),
  ...['## ', '- ', '1. ', '> ', '---', '```\n', '[ ] ', '**b**', '`c`', '[t](/u)'],
  ...[
    '<div>',
    '[Update]: fixed',
    '&amp;',
    '$5 or $6',
    'www.example.com',
    "import a from 'b'",
    '{: .x}',
    '[guide]',
  ],
]

const formatKeys = [
  'Mod-b',
  'Mod-i',
  'Mod-e',
  'Mod-Shift-x',
  'Mod-Shift-7',
  'Mod-Shift-8',
  'Mod-Shift-9',
  'Mod-Shift-.',
  'Mod-Alt-2',
  'Mod-]',
  'Mod-[',
]
const keys = [
  'Enter',
  'Enter',
  'Shift-Enter',
  'Backspace',
  'Backspace',
  'Delete',
  'Tab',
  'Shift-Tab',
  'Home',
  'End',
  'ArrowDown',
  'ArrowUp',
  'Escape',
  'Alt-Enter',
]

const commands = {
  link: toggleMark(marks.link, { href: '/a (b)' }),
  code: insertCodeBlock('sh'),
  align: setCellAttr('align', 'center'),
  ...{
    insertTable,
    insertCallout: insertCallout('tip'),
    insertDivider,
    insertFootnote,
    addColumnAfter,
    addRowBefore,
    deleteColumn,
    deleteRow,
  },
} satisfies Record<string, Command>

const anyPost = fc
  .uniqueArray(fc.constantFrom(...blocks), { maxLength: 4 })
  .map((chosen) => chosen.join('\n\n'))
const anySelection = fc.record({
  at: fc.noBias(fc.nat(300)),
  length: fc.constantFrom(0, 0, 0, 1, 4, 12, 40),
})
const anyFormat = fc.record({ press: fc.constantFrom(...formatKeys) })
const anyStep = fc.oneof(
  { weight: 3, arbitrary: anySelection },
  { weight: 4, arbitrary: fc.record({ type: fc.noBias(fc.constantFrom(...texts)) }) },
  { weight: 3, arbitrary: fc.record({ press: fc.constantFrom(...keys) }) },
  { weight: 2, arbitrary: anyFormat },
  fc.record({ run: fc.constantFrom(...(Object.keys(commands) as (keyof typeof commands)[])) }),
  fc.record({ edit: fc.constantFrom('cut', 'paste', 'undo', 'redo') }),
  fc.record({ paste: fc.constantFrom(...blocks) }),
)

type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never

/** Remembers the document that the last local edit asked for, before the binding could alter it. */
const intent = new Plugin<Node | undefined>({
  state: {
    init: () => undefined,
    apply: (tr, last) => (tr.docChanged && !isRemote(tr) ? tr.doc : last),
  },
})

class Author extends HeadlessEditor {
  #clipboard = Slice.empty

  perform(step: Step): void {
    const { tr, doc, selection } = this.state
    if ('at' in step) {
      const from = step.at % doc.content.size
      this.selectPositions(from, Math.min(doc.content.size, from + step.length))
    } else if ('type' in step) this.type(step.type)
    else if ('press' in step) this.press(step.press)
    else if ('run' in step) this.run(commands[step.run])
    else if ('paste' in step) this.#pasteText(step.paste)
    else if (step.edit === 'paste') this.paste(this.#clipboard)
    else if (step.edit === 'cut') {
      this.#clipboard = selection.content()
      this.dispatch(tr.deleteSelection().setMeta('uiEvent', 'cut'))
    } else this.binding[step.edit]()
  }

  #pasteText(text: string): void {
    const { tr } = this.state
    const position = clearSelection(tr)
    const pasted = convertText(text) ?? []
    insertBlocks(tr, { from: position, to: position }, pasted)
    // A pasted footnote may get another label.
    const source = pasted.map((node) => node.textBetween(0, node.content.size, ' ', ' ')).join(' ')
    for (const word of source.match(/[a-z]{3}/g) ?? [])
      expect(readText(tr.doc), this.markdown).toContain(word)
    this.dispatch(tr)
  }
}

/** What such source means is up to the author, so the editor promises nothing about the page. */
function hasEditedSource(node: Node): boolean {
  if (node.type === nodes.source) return !sourceBlocks.includes(node.textContent)
  return node.type === nodes.inlineSource || node.children.some(hasEditedSource)
}

/** Deleting a definition turns its uses into text. */
function listDefinitions({ children }: Node): string {
  return children
    .map((node) =>
      node.type === nodes.source ? node.textContent : String(node.attrs['label'] ?? ''),
    )
    .join('')
}

const readText = (doc: Node): string => doc.textContent.replace(/\s/g, '')

describe('random edits in the rich-text editor', { timeout: 60_000 }, () => {
  it('keep every typed character, and give the page the text and structure of the editor', async () => {
    const property = fc.property(
      anyPost,
      fc.array(anyStep, { maxLength: 25, size: 'max' }),
      (post, steps) => {
        const author = new Author(post, [intent, clipboard, mediaEditing])
        expect(author.markdown).toBe(post)
        for (const step of steps) {
          const before = author.state
          author.perform(step)
          const { state, markdown } = author
          if (state.doc === before.doc) continue
          state.doc.check()
          const intended = intent.getState(state)!
          if (hasEditedSource(intended)) return
          if (
            intended !== intent.getState(before) &&
            listDefinitions(intended) === listDefinitions(before.doc)
          )
            expect(readText(state.doc), markdown).toBe(readText(intended))
          if (
            listDefinitions(intended) !== listDefinitions(before.doc) &&
            hasEditedSource(state.doc)
          )
            return
          expect(outlinePage(author.html), markdown).toEqual(outlineDocument(state.doc))
          // An empty caption exists only while the caret is in it.
          const { parent } = state.selection.$head
          if (parent.type === nodes.figure && readText(parent) === '') continue
          expect(isEquivalent(parseMarkdown(markdown), state.doc), markdown).toBe(true)
        }
        expect(author.rejections).toBe(0)
      },
    )
    await fc.assert(property, { numRuns: rounds(40, 150) })
  })

  it('converge without losing a word while a co-author changes the syntax', async () => {
    const anySyntaxChange = fc.oneof(
      anyFormat,
      fc.record({ run: fc.constantFrom('link', 'addColumnAfter', 'addRowBefore', 'insertTable') }),
    )
    const anyTurn = fc.tuple(anySelection, anySyntaxChange, fc.noBias(fc.nat(300)))
    const property = fc.property(
      anyPost,
      fc.array(fc.tuple(anyTurn, anyTurn), { maxLength: 4 }),
      (post, rounds) => {
        const first = new Author(post)
        const second = new Author(first)
        // Each word is one ideograph, so that the other author cannot type inside it.
        const words: string[] = []
        for (const turns of rounds) {
          turns.forEach(([selection, change, at], index) => {
            const word = String.fromCodePoint(0x4e00 + words.length)
            words.push(word)
            for (const step of [selection, change, { at, length: 0 } as const, { type: word }])
              [first, second][index]!.perform(step)
          })
          first.receive(second)
          second.receive(first)
          expect(first.markdown).toBe(second.markdown)
        }
        for (const author of [first, second]) {
          // A source block is reparsed once the caret has left it.
          author.selectPositions(0).selectPositions(author.state.doc.content.size)
          const { doc, selection } = author.state
          const isInSource = selection.$head.parent.type === nodes.source
          expect(
            isInSource || isEquivalent(doc, parseMarkdown(author.markdown)),
            author.markdown,
          ).toBe(true)
          for (const word of words) expect(JSON.stringify(doc), author.markdown).toContain(word)
        }
      },
    )
    await fc.assert(property, { numRuns: rounds(40, 150) })
  })
})

describe('parsing random Markdown', () => {
  it('gives a valid document whose blocks cover the text, with ordered spans', async () => {
    const anyPart = fc.oneof(
      fc.constantFrom(...blocks),
      fc.constantFrom(...texts),
      fc.constantFrom('\n', '\n\n', '\n> ', '\n  ', '\t', '\r\n', '😀'),
    )
    const property = fc.property(
      fc.array(fc.noBias(anyPart), { maxLength: 12, size: 'max' }),
      (parts) => {
        const text = parts.join('')
        let end = 0
        for (const { from, to, node, spans } of parseRange(
          text,
          { from: 0, to: text.length },
          'auto',
        ).blocks) {
          node.check()
          const offsets = [end, from, ...spans.map((offset) => from + offset), to]
          expect(offsets).toEqual(offsets.toSorted((a, b) => a - b))
          expect(text.slice(end, from).trim()).toBe('')
          end = to
        }
        expect(text.slice(end).trim()).toBe('')
      },
    )
    await fc.assert(property, { numRuns: rounds(200, 500) })
  })
})
