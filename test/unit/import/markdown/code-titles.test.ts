import { expect, test } from 'vitest'
import { withCodeTitles } from '../../../../src/import/markdown/code-blocks.ts'

const rendered = 'One\n\n*src/my_app.js*\n\n```js\na\n```\n'

test.each([
  ['Qiita and Zenn', 'js:src/my_app.js'],
  ['Gatsby', 'js:title=src/my_app.js'],
  ['Docusaurus', 'js title="src/my_app.js"'],
  ['Nextra', 'js filename="src/my_app.js"'],
  ['VitePress', 'js [src/my_app.js]'],
])('moves a code title in the syntax of %s above the block', (_program, info) => {
  expect(withCodeTitles(`One\n\`\`\`${info}\na\n\`\`\`\n`)).toBe(rendered)
  expect(withCodeTitles(`One\n\n\`\`\`${info}\na\n\`\`\`\n`)).toBe(rendered)
})

test.each([
  ['```:実行例 その1\na\n```', '*実行例 その1*\n\n```\na\n```'],
  ['```diff js:a.js\n+ b\n```', '*a.js*\n\n```diff js\n+ b\n```'],
  ['```py title="__init__.py" {1,3}\na\n```', '*\\_\\_init\\_\\_.py*\n\n```py {1,3}\na\n```'],
  ['- One\n\n  ```sh:run.sh\n  a\n  ```', '- One\n\n  *run.sh*\n\n  ```sh\n  a\n  ```'],
])('converts the code title in %j to %j', (text, expected) => {
  expect(withCodeTitles(text)).toBe(expected)
})

test.each(['js', 'js:no-line-numbers', 'js {1,3}', 'js [1,3]', '{r, eval=FALSE}', 'c++ ins="a"'])(
  'leaves a code block without a title unchanged: %s',
  (info) => {
    const text = `One\n\`\`\`${info}\n\`\`\`js:a.js\n\`\`\`\n`
    expect(withCodeTitles(text)).toBe(text)
  },
)
