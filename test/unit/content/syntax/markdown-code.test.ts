import * as fc from 'fast-check'
import { Marked } from 'marked'
import { expect, test } from 'vitest'

import { createFootnotes } from '../../../../src/content/markdown/markdown-extra.ts'
import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../src/content/markdown/markdown.ts'
import { postSyntax } from '../../../../src/content/markdown/post-syntax.ts'
import { codeRanges, isInFencedCode } from '../../../../src/content/syntax/markdown-code.ts'

/** Replaces each `@` with a unique word, and expects the same words in code as the page's lexer finds there. */
function expectSameCode(template: string): void {
  const text = template.replace(/@/g, (_, at: number) => `w${at}`)
  const marked = new Marked(...postSyntax(text, createFootnotes()))
  const expected: string[] = []
  // `walkTokens` does not visit the tokens of definition lists.
  JSON.stringify(marked.lexer(text), (_, token: { type?: string; raw: string } | null) => {
    if (token?.type === 'code' || token?.type === 'codespan') expected.push(token.raw)
    return token
  })
  const found = codeRanges(text).map((range) => text.slice(...range))
  expect(found.join().match(/w\d+/g), JSON.stringify(text)).toEqual(expected.join().match(/w\d+/g))
}

const leaf = fc.constantFrom(
  ...['@', '@\n@', '@ `@` @', '``@ ` @`` @', '@ ` @', '\\`@ `@\\` @', '@ <b title="`">@</b>'],
  ...[
    '```@\n@\n```',
    '~~~\n@\n\n```\n@\n~~~~',
    '  ````\n@\n```\n````',
    '```\n@',
    '```\n@\n``` @',
    '```\n@\n    ```\n@\n```',
  ],
  ...['    @', '\t@', '    ```\n    @', '# @ ` @', '***', '@ ` @\n==='],
  ...['<div>\n`@`\n</div>', '<pre>\n\n    @\n</pre>', '<!--\n\n```\n@ -->', '<img src="a">'],
  '| @ | @ |\n|---|:-:|\n| `@` | ` @ |\n| `@ | @` |',
)
/** The prefixes of a container's first line and of its other lines. */
const prefixes = fc.constantFrom(
  ['> ', '> '],
  ['>', '>'],
  ['- ', '  '],
  ['1. ', '   '],
  ['12) ', '    '],
  ['*\t', '\t'],
  [' +  ', '    '],
)

/**
 * The scanner follows CommonMark. marked departs from it for tabs in nested containers, and for lazy lines that follow
 * no paragraph, so neither is generated.
 */
function generateBlocks(depth: number): fc.Arbitrary<string> {
  const container = (): fc.Arbitrary<string> =>
    fc
      .tuple(prefixes, generateBlocks(depth - 1), fc.boolean())
      .filter(([, content]) => depth === 1 || !content.includes('\t'))
      .map(([[first, other], content, isLazy]) => {
        const paragraph = `@ \`@\n${isLazy ? '' : other}@\` @\n${other}\n${other}`
        const start = isLazy || /^\s/.test(content) ? paragraph : ''
        return `\n${first}${start}${content.replaceAll('\n', `\n${other}`)}\n`
      })
  const block = depth === 0 ? leaf : fc.oneof(leaf, container())
  return fc
    .array(fc.tuple(block, fc.constantFrom('\n', '\n\n')), { minLength: 1, maxLength: 3 })
    .map((parts) =>
      parts
        .flat()
        .join('')
        .replace(/^\n|\n+$/g, ''),
    )
}

test('finds the same code as marked in generated Markdown', async () => {
  await fc.assert(
    fc.property(
      fc.oneof(generateBlocks(1), generateBlocks(2)),
      fc.constantFrom('\n', '\r\n'),
      (text, newline) => expectSameCode(text.replaceAll('\n', newline)),
    ),
    { seed: 1, numRuns: 500 },
  )
})

test.each([
  '- ```\n  @\n  ```\n\n@\n\n```\n@\n```',
  '1. @\n   ```\n@\n   ```\n@',
  '1. @\n   ```\n   @\n@\n   ```\n@',
  '- @\n\t- @\n\n\t\t@\n\t\t```\n\t\t@\n\t\t```\n\n\t\t\t@',
  '- @\n  <img src="a">\n  ```\n  @\n  ```',
  '> `@\n@`\n\n@',
  '[^a]: @\n\n    @\n\n        @\n\n    ```\n    @\n    ```\n@',
  '@\n: @\n\n    @\n\n  ```\n  @\n  ```',
  '<Tabs>\n```\n@\n```\n</Tabs>',
  '<div><pre>\n\n    @\n</pre></div>\n\n    @',
  '<div><pre>\n\n    @',
  '@\n{: .lead}\n    @',
  '[a]: /b\n    @',
])('finds the same code as marked in %j', expectSameCode)

test('renders a formula after a quote that ends its unclosed fence', () => {
  expect(renderPostMarkdown('> ```\n> a\n\n$$x^2$$')).toContain('<math')
})

test.each(['> ~~~\n> @\n> ~~~', '>     @', '<pre>\n@\n</pre>'])(
  'adds no escapes to the code in %j',
  (template) => {
    expect(renderPostMarkdown(template.replace('@', '$a_1*b$'))).toContain('$a_1*b$')
  },
)

test('keeps TeX as typed after a tag in a comment', () => {
  expect(renderCommentMarkdown('<div> $a_1 *b* c$')).toContain('$a_1 *b* c$')
})

test.each([
  ['```\n', true],
  ['- ```\n  - a', true],
  ['- ```\n  a\n  ```\n- b', false],
  ['````\n```\n- a', true],
  ['```\na\n```', false],
])('a cursor after %j is in fenced code: %s', (text, expected) => {
  expect(isInFencedCode(text, text.length)).toBe(expected)
})
