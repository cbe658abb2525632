import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Note } from '../../../../../src/import-export/import/text/notes.ts'
import { convertMdx } from '../../../../../src/import-export/import/markdown/mdx.ts'
import { rewriteProse } from '../../../../../src/import-export/import/text/literals.ts'

let notes: Note[]
const convert = (text: string): string =>
  rewriteProse(text, (masked) => convertMdx(masked, (notes = [])), 'mdx')

describe('convertMdx', () => {
  test.each([
    ['import a from \'./a.png\'\n\n<Image src={a} alt="An a" />\n', '![An a](<./a.png>)\n'],
    [
      "import a from './a.png'\n<img src={a.src} alt='x' className=\"wide\" />\n",
      '![x](<./a.png>)\n',
    ],
    ['<Picture src={import("../b.jpg")} alt="[b]" />', '![\\[b\\]](<../b.jpg>)'],
    ['<iframe src="/a" height={9} /> After', '<iframe src="/a"></iframe> After'],
    ['<Clip src="./a.mp4" loop />', '<video src="./a.mp4" controls></video>'],
    ['<Image src="/c.png" />', '![](</c.png>)'],
    ['<Figure src="/c.png" alt="A" caption="B" />', '![A](</c.png> "B")'],
    ['<TabItem value="rye">\n  One\n</TabItem>', '**rye**\n\nOne\n'],
    ['<YouTube id="dQw4w9WgXcQ" />', '<https://www.youtube.com/watch?v=dQw4w9WgXcQ>'],
    ['See <Link href="/a b">*this* one</Link>.', 'See [*this* one](</a b>).'],
    ['<LinkCard title="More" href="/more" />', '[More](</more>)'],
    ['A <Mark>b</Mark> <Mark>c</Mark>\n<Mark>d</Mark> <Mark>e</Mark>', 'A b c\nd e'],
    [
      '<Aside type="tip" title="Mind">\n  **All**\n\n  of it\n</Aside>\n\nText',
      '> **Mind**\n>\n> **All**\n>\n> of it\n\nText',
    ],
    ['<Alert title="!">Words</Alert>', '> Words\n'],
    [
      '<div className="x" style={{ color: "red" }}>\n\ntext\n\n</div>',
      '<div class="x">\n\ntext\n\n</div>',
    ],
    ["a{' '}b {/* not\nthis */}c", 'a b c'],
    ['export const meta = {\n  a: 1,\n}\n\nText', 'Text'],
    ['1 < 2 and a<b and <https://a.example>', '1 < 2 and a<b and <https://a.example>'],
    ['`<Tag />` and\n\n```jsx\n<Tag />\n```\n', '`<Tag />` and\n\n```jsx\n<Tag />\n```\n'],
  ])('converts %j to %j', (text, markdown) => {
    expect(convert(text)).toBe(markdown)
  })

  test('labels each tab and leaves its code unchanged', () => {
    const tabs = `<Tabs>
  <TabItem label="npm">
    \`\`\`jsx
    <App run={() => 1} />
      deeper
    \`\`\`
  </TabItem>
  <TabItem label="yarn">yarn</TabItem>
</Tabs>
`
    expect(convert(tabs)).toBe(
      '**npm**\n\n```jsx\n<App run={() => 1} />\n  deeper\n```\n\n**yarn**\n\nyarn\n',
    )
  })

  test('removes a component without content and reports it once', () => {
    expect(convert('<Counter client:load />\n\nText <Counter /> here')).toBe('Text  here')
    expect(notes.map(({ text }) => text)).toEqual([
      '<Counter> cannot be rendered without its JavaScript',
    ])
  })

  test('never throws or duplicates text on random input', async () => {
    const pieces = [
      '<A>',
      '</A>',
      '<B x={1}',
      '/>',
      '{',
      '}',
      '"',
      '`',
      '```\n',
      '\n',
      '  ',
      'word',
      '<img src={a} ',
      '>',
    ]
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 30 }), (parts) => {
        const text = parts.join('')
        const countWords = (found: string): number => found.split('word').length
        expect(countWords(convert(text))).toBeLessThanOrEqual(countWords(text))
      }),
    )
  })
})
