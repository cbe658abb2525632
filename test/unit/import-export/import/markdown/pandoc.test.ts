/** Converts Quarto and R Markdown posts. */
import { describe, expect, test } from 'vitest'
import { renderPostMarkdown } from '../../../../../src/content/markdown/markdown.ts'
import { readMarkdownPost } from '../../../../../src/import-export/import/markdown/markdown-post.ts'

const head = '---\ntitle: Rye\ndate: 2021-02-03\n---\n'
const convert = (text: string, path = 'rye.qmd') => {
  const read = readMarkdownPost({ path, text: head + text, changedAtMs: 0, nowMs: Date.now() })
  if (read.kind !== 'post') throw new Error(read.reason)
  return read.post
}
const render = (text: string): string => renderPostMarkdown(convert(text).body)

test.each([
  ['10^3^ g of C~2~H~5~OH', '<p>10<sup>3</sup> g of C<sub>2</sub>H<sub>5</sub>OH</p>\n'],
  [
    '[Salt]{.mark}, [oil]{.underline} and [rye]{#a .b}',
    '<p><mark>Salt</mark>, <u>oil</u> and rye</p>\n',
  ],
  ['[a](/b){.external target="_blank"} `x^2^`', '<p><a href="/b">a</a> <code>x^2^</code></p>\n'],
  ['$x^2+y^2$, $a~b~c$ and 5^2^', '<p>$x^2+y^2$, $a~b~c$ and 5<sup>2</sup></p>\n'],
  ['$$\na^2+b^2\n$$ {#eq-a}', renderPostMarkdown('$$a^2+b^2$$')],
  ['#. One\n#. Two', '<ol>\n<li>One</li>\n<li>Two</li>\n</ol>\n'],
  ['| Roses are\n|   red', '<p>Roses are<br />red</p>\n'],
])('converts the pandoc syntax in %j', (text, html) => {
  expect(render(text)).toBe(html)
})

test('uses the label of a standalone image as its caption', () => {
  expect(
    render('![Rye in *May*](https://a.example/r.png){width=50% fig-alt="A field"}\n\nOne'),
  ).toContain('alt="A field" decoding="async" /><figcaption>')
  expect(render('One ![Rye](https://a.example/r.png){width=50%} two')).toMatch(
    /^<p>One <img[^>]*> two<\/p>\n$/,
  )
})

test('converts grid and simple tables with their captions', () => {
  const drawn = render(
    '+-----+-----+\n| Rye | Sum |\n+=====+=====+\n| one | 1   |\n|     | 2   |\n+-----+-----+\n\n: Prices {#tbl-a}\n\nEnd',
  )
  expect(drawn).toContain('<th scope="col">Rye</th>')
  expect(drawn).toContain('1<br />2')
  expect(drawn).toContain('<p><em>Prices</em></p>\n<p>End</p>')
  const simple = render('Rye     Sum\n------  ----\none     1\ntwo     2\n\nEnd')
  expect(simple).toContain('<th scope="col">Sum</th>')
  expect(simple).toContain('<tr><td>two</td><td>2</td></tr>')
  expect(simple).not.toContain('<h2')
})

describe('executable code cells', () => {
  test.each([
    ['```{r}\n#| label: a\n#| fig-cap: B\nplot(1)\n```', '```r\nplot(1)\n```'],
    ['```{r, echo=FALSE, fig.cap="A"}\nplot(1)\n```', ''],
    ['```{python}\n#| include: false\nplot(1)\n```', ''],
    ['```{.python .numberLines}\nplot(1)\n```', '```python\nplot(1)\n```'],
    ['```{mermaid}\n%%| fig-width: 6\na --> b\n```', '```mermaid\na --> b\n```'],
    ['```{=html}\n<b>One</b>\n```', '<b>One</b>'],
    ['```{=latex}\n\\newpage\n```', ''],
    ['```{r}\nknitr::opts_chunk$set(echo = FALSE)\n```\n\n```{r}\nplot(1)\n```', ''],
    ['```python\n#| echo: false\n```', '```python\n#| echo: false\n```'],
  ])('keeps only the visible code of %j', (text, body) => {
    expect(convert(text).body.trim()).toBe(body)
  })

  test('reports output that is missing from the file', () => {
    const kinds = (text: string): readonly string[] => convert(text).notes.map(({ kind }) => kind)
    expect(kinds('```{r}\nplot(1)\n```')).toEqual(['posts with missing code output'])
    expect(kinds('```{r, eval=FALSE}\nplot(1)\n```')).toEqual([])
  })
})

test('renders Markdown inside HTML, and shows a triple-brace shortcode literally', () => {
  expect(render('<figure>\n<figcaption>\n    By [Ann](/ann)\n</figcaption>\n</figure>')).toContain(
    '<figcaption>\n<p>By <a href="/ann">Ann</a></p>',
  )
  expect(render('`{{{< video a.mp4 >}}}`')).toBe('<p><code>{{&lt; video a.mp4 &gt;}}</code></p>\n')
})

test("takes a callout's title from its heading, and drops print-only content", () => {
  expect(convert('::: {.callout-tip collapse="true"}\n## Salt\nA pinch.\n:::').body.trim()).toBe(
    '> [!TIP]\n> **Salt**\n>\n> A pinch.',
  )
  const text =
    'One\n\n::: {.content-visible when-format="pdf"}\nInk\n:::\n\n::: {.content-hidden when-format="pdf"}\nLink\n:::\n\n::: {.hidden}\nWax\n:::'
  expect(render(text)).toBe('<p>One</p>\n<p>Link</p>\n')
})
