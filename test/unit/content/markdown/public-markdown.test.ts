import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  renderCommentMarkdown,
  renderPost,
  renderPostMarkdown,
} from '../../../../src/content/markdown/markdown.ts'
import { toPublicMarkdown } from '../../../../src/content/markdown/public-markdown.ts'
import { removeHiddenParts } from '../../../../src/content/syntax/hidden-parts.ts'
import { readableText } from '../../../../src/search/text/readable-text.ts'
import { rounds } from '../../../support/rounds.ts'

const toPublic = (source: string): Promise<string> =>
  toPublicMarkdown(source, (text) => Promise.resolve(renderPost(text)))

const player = '<audio controls style="visibility: hidden" src="https://a.example/a.mp3">'

describe('hidden parts leave the Markdown, the page and the search text', () => {
  test.each([
    ['A\n\n<!-- SECRET -->\n\nB\n', 'A\n\nB\n'],
    ['<!--\nSECRET\n\n```\nSECRET\n-->\n# A', '# A'],
    ['A\n<!-- SECRET -->\nB', 'A\n\nB'],
    ['A\n\n<!-- SECRET', 'A'],
    ['A <!-- SECRET -->\nB', 'A\nB'],
    ['A <!-- ` > SECRET --> `b` <!-- SECRET --> `c`', 'A  `b`  `c`'],
    ['1. a\n\n<!-- SECRET -->\n\n1. b', '1. a\n\n<!-- -->\n\n1. b'],
    ['- a\n\n<!-- SECRET -->\n\n    code', '- a\n\n<!-- -->\n\n    code'],
    ['*a*<!-- SECRET -->*b*', '*a*<!-- -->*b*'],
    ['> a\n>\n> <!-- SECRET\n> SECRET -->\n> b', '> a\n>\n> <!-- -->\n> b'],
    ['<div>\n  <!-- SECRET -->\n  *a*\n</div>', '<div>\n  *a*\n</div>'],
    ['A\n\n<?note SECRET ?>\n\n<![CDATA[ SECRET ]]>\n\nB', 'A\n\nB'],
    ['A\n\n[//]: # (SECRET)\n[b]: /SECRET\n  "SECRET"', 'A'],
    ['[A]\n\n[b]: /SECRET\n[a]: /a\n[a]: /SECRET\n', '[A]\n\n[a]: /a\n'],
    ['[a](/a) `[a]`\n\n[a]: /SECRET', '[a](/a) `[a]`'],
    ['A\n\n[^a]: SECRET [b]\n\n[b]: /SECRET', 'A'],
    ['A <span hidden>[b] [^c]</span>\n\n[b]: /SECRET\n\n[^c]: SECRET', 'A'],
    ['A\n\n<div hidden>\n\n# SECRET\n\n<div>SECRET</div>\n\nSECRET\n\n</div>\n\nB', 'A\n\nB'],
    ['A\n\n<div hidden>\n\nSECRET', 'A'],
    ['A\n\n<p style="color: red; DISPLAY: none">SECRET\n\nSECRET</p>\n\nB', 'A\n\nB'],
    ["A <b style='visibility&#58;hidden'>SECRET\n\nB", 'A\n\nB'],
    ['<span hidden>SECRET</span> *A*', '*A*'],
    ['A\n\n<span hidden>SECRET</span>\n\nB', 'A\n\nB'],
    ['## A <span hidden>SECRET</span>', '## A'],
    ['<ul><li hidden>SECRET<ul><li>SECRET</ul><li>A</ul>', '<ul><li>A</ul>'],
    ['A <img hidden src="/SECRET.png">', 'A'],
    ['| a |\n|-|\n| b | <!-- SECRET -->\n| c |', '| a |\n|-|\n| b |\n| c |'],
    ['<div hidden><div role="tabpanel">SECRET</div></div>\n\nA', 'A'],
    ['<p role="tabpanel" hidden>A<b hidden>SECRET</b></p>', '<p role="tabpanel" hidden>A</p>'],
    ['<p role="tab" hidden>SECRET</p>\n\nA', 'A'],
    ['A <b controls style="visibility: hidden">SECRET</b>', 'A'],
    ...[
      'style="visibility: hidden"',
      'controls hidden style="visibility: hidden"',
      'controls style="visibility: hidden; display: none"',
    ].map((hiding) => [`A <audio ${hiding} src="https://a.example/SECRET.mp3"></audio>`, 'A']),
    [`A ${player}SECRET`, 'A'],
    [`${player}SECRET</audio>`, `${player}<!-- --></audio>`],
    ...['<source hidden src="/SECRET.mp3">', '<b hidden><source src="/SECRET.mp3"></b>'].map(
      (source) => [`${player}${source}</audio>`, `${player}<!-- --></audio>`],
    ),
    ['<meta style="display: none" content="SECRET">\n\nA', 'A'],
    ['<link hidden href="/SECRET">\n\nA', 'A'],
    ['<iframe hidden src="/SECRET"><a href="/SECRET">SECRET</a></iframe>\n\nA', 'A'],
    ['A\n\n<Note hidden>\n\nSECRET\n\n</Note>\n\nB', 'A\n\nB'],
    ['<script>\n"<!--"\n\nSECRET\n</script>\n\nA <template>SECRET</template>', 'A'],
    [
      '<video src="https://a.example/a.mp4">SECRET</video>',
      '<video src="https://a.example/a.mp4"><!-- --></video>',
    ],
    [
      'A <math><mi>x</mi><annotation>SECRET</annotation></math>',
      'A <math><mi>x</mi><!-- --></math>',
    ],
  ])('%j', async (source, expected) => {
    expect(await toPublic(source)).toBe(expected)
    expect(renderPostMarkdown(source) + readableText(source)).not.toMatch(/secret/i)
  })
})

test.each([
  '`<!-- a -->` and `<p hidden>a</p>`\r\n\r\n    [a]: /a\r\n',
  '```html\n<!-- a -->\n<script>a</script>\n\n[a]: /a\n[^a]: a\n```\n',
  '- a\n\n  ~~~\n  <div hidden>\n  ~~~',
  '\\<!-- a --> and <!-- b\n\nc -->',
  'A\n[a]: /a',
  '- A\n  [a]: /a',
  '[a], [b][] and ![c][C d][^e]\n\n[a]: /a\n[b]: /b\n[c  D]:\t/c\n\n[^e]: E',
  '> [a]: /a\n>\n> [a]\nlazy\n> b',
  '- a\n\n<!-- -->\n\n- b',
  '<Title>\n\nA\n\n</Title>',
  'The <title> and <your hidden name>, <?php echo 1 ?>',
  '<p hidden="until-found" aria-hidden="true" class="hidden" title="a hidden b">A</p>',
  '<video>\n  <source src="https://a.example/a.mp4">\n</video>',
])('%j has no hidden parts, and is returned unchanged', async (source) => {
  expect(removeHiddenParts(source)).toBe(source)
  expect(await toPublic(source)).toBe(source)
})

test.each([
  ['a used definition is hidden', '[a]\n\n<div hidden>\n\n[a]: /a\n\nSECRET\n\n</div>'],
  [
    'only the renderer finds the part',
    '<iframe src="https://youtu.be/abcdefghijk">SECRET</iframe>',
  ],
  ['a tag is malformed', '<div a<b hidden>SECRET</div>\n\nA'],
])('the sanitised HTML is returned if %s', async (_, source) => {
  const body = await toPublic(source)
  expect(body).toBe(renderPostMarkdown(source))
  expect(body).not.toContain('SECRET')
})

test.each([
  ['<div role="tabpanel" hidden="">yarn add</div>', 'yarn add'],
  ['<div role="tabpanel" style="display: none">\n\n*yarn add*\n\n</div>', '<em>yarn add</em>'],
  [`${player}</audio>`, '<audio src="https://a.example/a.mp3" controls'],
])('readers could reach %j, so it is shown', async (source, html) => {
  expect(renderPostMarkdown(source)).toContain(html)
  expect(await toPublic(source)).toBe(source)
})

describe('TeX macros in a hidden element', () => {
  const macro = String.raw`$$\newcommand{\Real}{\mathbb{R}} \def\unused{SECRET} SECRET$$`
  const use = String.raw`Let $$x \in \Real$$.`
  const alone = renderPostMarkdown(`${macro}\n\n${use}`).replace(/^.*\n/, '')

  test.each([
    `<div style="display:none">\n${macro}\n</div>`,
    `<div hidden>\n\nSECRET $$SECRET^2$$\n\n${macro}\n\n</div>`,
    `<div hidden>\n\n\`\`\`math\n${macro.slice(2, -2)}\n\`\`\`\n\n</div>`,
    `<span hidden><b hidden>${macro}</b></span>`,
  ])('apply and show nothing: %j', async (preamble) => {
    const source = `${preamble}\n\n${use}`
    const { html, warnings } = renderPost(source)
    expect(html).toContain('ℝ')
    expect([html.trim(), warnings]).toEqual([alone.trim(), []])
    expect(await toPublic(source)).toBe(html)
    expect(readableText(source)).not.toMatch(/secret/i)
  })

  test.each([
    `<!-- ${macro} -->\n\n${use}`,
    `<div hidden><!-- ${macro} --><code>${macro}</code></div>\n\n${use}`,
    `${use}\n\n<div hidden>${macro}</div>`,
  ])('do not apply from a comment, from code or backwards: %j', (source) => {
    expect(renderPostMarkdown(source)).not.toMatch(/ℝ|SECRET/)
  })

  test('change no heading id or equation number, and an invalid one is not shown', () => {
    const equation = String.raw`$$\begin{equation}\def\a{1} x\end{equation}$$`
    const write = (hidden: string): string => `## A${hidden}\n\n${equation}`
    const hidden = String.raw`<span hidden>${equation} $$\def\a{SECRET$$</span>`
    expect(renderPostMarkdown(write(hidden))).toBe(renderPostMarkdown(write('')))
  })
})

test('a reader’s comment shows all of its text, so its source hides nothing', () => {
  const html = renderCommentMarkdown(
    '<!-- one -->\n\n<p hidden>two</p>\n\n[a]: /three\n\n[a]: /four',
  )
  expect(html).toMatch(/one.*two.*three.*four/s)
})

test('the public Markdown of any post renders like its source, and has no hidden text', async () => {
  const inline = fc
    .array(
      fc.oneof(
        fc.constantFrom(
          'word',
          'two words.',
          '*em*',
          '**bold**',
          '`<!-- code -->`',
          '[used]',
          '[^used]',
          '![a](/a.png)',
        ),
        fc.constantFrom(
          '<!-- SECRET -->',
          '<span hidden>*SECRET*[^inner]</span>',
          '<noscript>SECRET</noscript>',
        ),
      ),
      { minLength: 1, maxLength: 4 },
    )
    .chain((parts) => fc.constantFrom(' ', '').map((gap) => `a${gap}${parts.join(gap)}`))
  const block = fc.oneof(
    inline,
    fc
      .tuple(fc.constantFrom('## ', '- ', '1. ', '> ', '| a |\n|-|\n| '), inline)
      .map((parts) => parts.join('')),
    fc.constantFrom('```\n<p hidden>code</p>\n```', '---', '<div>\nhtml <!-- SECRET -->\n</div>'),
    fc.constantFrom(
      ...[
        '<!-- SECRET -->',
        '<!--\nSECRET\n\nSECRET\n-->',
        '[//]: # (SECRET)',
        '[unused]: /SECRET',
      ],
      ...[
        '[^unused]: SECRET',
        '<div hidden>\n\nSECRET\n\n</div>',
        '<p style="display:none">SECRET</p>',
      ],
      '<style>\nSECRET\n</style>',
    ),
  )
  const nested = fc
    .tuple(block, fc.constantFrom(['', ''], ['', ''], ['> ', '> '], ['- ', '  ']))
    .map(([text, [first, other]]) => first + text.replaceAll('\n', `\n${other}`))
  const post = fc
    .array(nested, { minLength: 1, maxLength: 6 })
    .map(
      (blocks) => `${blocks.join('\n\n')}\n\n[used]: /used\n\n[^used]: Note\n\n[^inner]: SECRET\n`,
    )
  const render = (text: string): string => renderPostMarkdown(text).replace(/\s+/g, '')
  const sources = await fc.sample(post, { seed: 1, numRuns: rounds(100, 200) })
  let fallbacks = 0
  for (const source of sources) {
    const body = await toPublic(source)
    const html = renderPostMarkdown(source)
    expect(body + html + readableText(source), source).not.toMatch(/secret/i)
    if (body === html) fallbacks++
    else expect(render(body), source).toBe(render(source))
  }
  expect(fallbacks).toBeLessThan(sources.length / 10)
})

test.each([
  '<b hidden>',
  '<li hidden><ul>',
  '<!--',
  'a <!-- a --> ',
  '<video>a',
  '[a]: b\n',
  '[a]: b "',
  '<a b="',
  '<script>a</script>',
])('removing the hidden parts of 500 kB of %j takes linear time', (piece) => {
  const started = process.cpuUsage()
  removeHiddenParts(`hidden ]: \n\n${piece.repeat(500_000 / piece.length)}`)
  expect(process.cpuUsage(started).user / 1_000).toBeLessThan(3_000)
})
