import { expect, test } from 'vitest'
import { convertCallouts } from '../../../../../src/import-export/import/markdown/callouts.ts'
import { rewriteProse } from '../../../../../src/import-export/import/text/literals.ts'

const convert = (text: string): string => rewriteProse(text, convertCallouts)

const tip = '> [!TIP]\n> **Mind the gap**\n>\n> Two words.\n>\n> - a'

test.each([
  ['VitePress', '::: tip Mind the gap\nTwo words.\n\n- a\n:::'],
  ['Docusaurus', ':::tip[Mind the gap]\n\nTwo words.\n\n- a\n\n:::'],
  ['Docusaurus (title attribute)', ':::tip{title="Mind the gap"}\nTwo words.\n\n- a\n:::'],
  ['Quarto', '::: {.callout-tip title="Mind the gap"}\nTwo words.\n\n- a\n:::'],
  ['MkDocs', '!!! tip "Mind the gap"\n\n    Two words.\n\n    - a\n'],
  ['Obsidian', '> [!hint]+ Mind the gap\n> Two words.\n>\n> - a'],
])('converts a %s callout to an alert', (_program, text) => {
  expect(convert(text).trim()).toBe(tip)
})

test.each([
  [':::message', 'NOTE'],
  [':::message alert', 'CAUTION'],
  [':::note info', 'NOTE'],
  [':::note warn', 'WARNING'],
  [':::note alert', 'CAUTION'],
])('maps the Zenn or Qiita callout %s to its alert type', (box, alert) => {
  expect(convert(`${box}\nMind.\n:::`).trim()).toBe(`> [!${alert}]\n> Mind.`)
})

test.each([
  ['::: details The answer\n42\n:::', '<details><summary>The answer</summary>\n\n42\n\n</details>'],
  ['??? note "A < B"\n    42', '<details><summary>A &lt; B</summary>\n\n42\n\n</details>'],
])('converts a collapsible callout to a details element: %s', (text, rendered) => {
  expect(convert(text).trim()).toBe(rendered)
})

test("puts each tab's name above its content", () => {
  expect(convert('::: code-tabs#shell\n@tab Rye\nOne\n@tab:active Oat#b\nTwo\n:::').trim()).toBe(
    '**Rye**\n\nOne\n\n**Oat**\n\nTwo',
  )
})

test('keeps code inside a callout, and following text outside it', () => {
  const text = '!!! warning\n    ```sh\n    ls\n      -a\n    ```\nAfter.'
  expect(convert(text)).toBe('\n> [!WARNING]\n> ```sh\n> ls\n>   -a\n> ```\n\nAfter.')
})

test('converts callouts nested in callouts and lists', () => {
  const text = '- a\n\n  ::: tip\n  b\n\n  :::: danger\n  c\n  ::::\n  :::\n- d'
  const rendered = convert(text).replace(/\n{2,}/g, '\n')
  expect(rendered).toBe('- a\n  > [!TIP]\n  > b\n  >\n  >\n  > > [!CAUTION]\n  > > c\n- d')
})

test('unwraps tabs and columns', () => {
  const tabs = '=== "C"\n\n    ```c\n    a\n    ```\n\n=== "Go"\n\n    b\n\nEnd'
  expect(
    convert(tabs)
      .replace(/\n{2,}/g, '\n')
      .trim(),
  ).toBe('**C**\n```c\na\n```\n**Go**\nb\nEnd')
  expect(convert('::: {.column width=50%}\na\n:::').trim()).toBe('a')
})

test.each([
  'a ::: b',
  '::: tip without an end\na',
  '!!! no indentation\nbelow',
  '```\n::: tip\na\n:::\n```',
  'Title\n===\n\n    code',
  '> [!NOTE]\n> As GitHub writes it.',
  ':::',
])('leaves text that is not a callout unchanged: %j', (text) => {
  expect(convert(text)).toBe(text)
})
