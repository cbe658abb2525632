import { expect, test } from 'vitest'
import { readMarkdownPost } from '../../../../../src/import-export/import/markdown/markdown-post.ts'
import type { SourcePost } from '../../../../../src/import-export/import/source/import-source.ts'

function readPost(yaml: string): SourcePost {
  const text = `---\ntitle: Rye\ndate: 2020-01-02\n${yaml}\n---\nText`
  const read = readMarkdownPost({ path: 'rye.md', text, changedAtMs: 0, nowMs: Date.now() })
  if (read.kind !== 'post') throw new Error(read.reason)
  return read.post
}

test.each([
  ['excerpt: A _dark_ [**rye** loaf](/rye_(bread)) ![Loaf](a.png)', 'A dark rye loaf'],
  ['excerpt: See [this]({{ site.url }}/a){:.wide} &amp; <em>that</em>', 'See this & that'],
  ['summary: |\n  ## Rye\n\n  > Bake ~~9~~ 8\n\n  - loaves', 'Rye Bake 8 loaves'],
  ['description: Use `<b>*a*</b>` for List<T>', 'Use <b>*a*</b> for List<T>'],
  ['description: <del>9</del> 10<sup>6</sup> CO<sub>2</sub> bubbles', '10⁶ CO₂ bubbles'],
  ['excerpt: See [the mill][m], a[i][j] and `[b][c]`', 'See the mill, a[i][j] and [b][c]'],
  ['description: Why __init__ exists', 'Why __init__ exists'],
  ['summary: 1. a_b_c, 2*3*4, 5~6 or 7~8', '1. a_b_c, 2*3*4, 5~6 or 7~8'],
  ['summary: If $a^*<b^*\\,$ *holds*', 'If $a^*<b^*\\,$ holds'],
])('converts %j to a plain summary', (yaml, summary) => {
  expect(readPost(yaml).summary).toBe(summary)
})

test.each([
  [
    'summary: "One\nrule: bake \\"caf\\u00e9\\"\n#1 first"',
    { summary: 'One rule: bake "café" #1 first' },
  ],
  ["summary: 'It''s\nrye' # wrapped", { summary: "It's rye" }],
  ['author:\n  name: "Ann\n  Bee"', { author: 'Ann Bee' }],
  ['tags: [oat,\nrye\n]', { tags: ['oat', 'rye'] }],
])('reads the wrapped YAML value %j without a warning', (yaml, fields) => {
  expect(readPost(yaml)).toMatchObject({ ...fields, notes: [] })
})

test('does not publish a draft whose flag is between two stray quotes', () => {
  expect(readPost("summary: 'Tis rye\ndraft: true\nlead: The bakers'").status).toBe('draft')
})
