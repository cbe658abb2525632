import { expect, test, vi } from 'vitest'

import { leadText, plainText } from '../../../../src/content/markdown/html-fragments.ts'
import { isHeavyPost, renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import { MathPlaceholders } from '../../../../src/content/markdown/math/placeholders.ts'
import { withPunctuation } from '../../../../src/content/markdown/punctuation.ts'
import { simplifyForEmail } from '../../../../src/web/http/subscribers/email-markup.ts'
import { contrast } from '../../../../src/common/blog/colours.ts'
import { containsTex, findFormulas } from '../../../../src/content/syntax/tex.ts'
import { unescapeHtml } from '../../../../src/common/encoding/text.ts'
import { emptySettings } from '../../../../src/store/blog/blog.ts'

const r = String.raw
const render = (source: string): string => renderPostMarkdown(source, { math: true })
const listTex = (html: string): string[] =>
  Array.from(html.matchAll(/x-tex">([^<]*)/g), ([, tex = '']) => unescapeHtml(tex))

test.each([
  ['$$a*b*c$$', 'a*b*c', true],
  ['So\n$$\na\n=\nb\n$$\nholds', 'a\n=\nb', true],
  ['> $$\n> a\n> - b\n> $$', 'a\n- b', true],
  ['```math\na < b\n```', 'a < b', true],
  ['- ```sh\n  ls\n  ```\n\n$$k$$', 'k', true],
  [r`$$\begin{alignat}{2}10&x\end{alignat}$$`, r`\begin{alignat}{2}10&x\end{alignat}`, true],
  ['$$\n\na = 1\n\n+ b\n$$', 'a = 1\n\n+ b', true],
  ['Let $$n$$ be odd', 'n', false],
])('renders %j without the math setting', (source, tex, isDisplay) => {
  const html = renderPostMarkdown(source)
  expect(listTex(html)).toEqual([tex])
  expect(html.includes('display="block"')).toBe(isDisplay)
})

test.each([
  ['**$k^*$** and $j^*$', ['k^*', 'j^*']],
  ['The $n$th costs $5 ($\\pi$)', ['n', r`\pi`]],
  [r`\(\{1\}\) or \(9\%\)`, [r`\{1\}`, r`9\%`]],
  [r`\[ a \\[2pt] b_1 \]`, [r`a \\[2pt] b_1`]],
  [r`\\(\\sum\_{i} a\\)`, [r`\sum_{i} a`]],
  [r`\\\[\\pi r^2\\\]`, [r`\pi r^2`]],
  [r`\begin{align*}a&=1\\b&=2\end{align*}`, [r`\begin{align*}a&=1\\b&=2\end{align*}`]],
  [r`\begin{multline}a+\\b\end{multline}`, [r`\begin{multline}a+\\b\end{multline}`]],
  ['| A |\n|---|\n| $|z|^2$ |', ['|z|^2']],
  ['<div>$a &lt; b$</div>', ['a < b']],
  ['1. One\n\n    $ e^x $', ['e^x']],
  ['Note[^a]\n\n[^a]: $`t_0`$', ['t_0']],
  [r`$\ell^2 $, $ \sqrt{y}$, $ z $ and $k>1,$`, [r`\ell^2`, r`\sqrt{y}`, 'z', 'k>1,']],
  [
    '$O(k log k)$, $$m log m$$ and $base times h$ for $k$',
    ['O(k log k)', 'm log m', 'base times h', 'k'],
  ],
  [r`H$_2$O, 5$\mu$m, 2$^{8}$ and $\sim$40`, ['_2', r`\mu`, '^{8}', r`\sim`]],
  [r`It costs $5 and $\pi$ more`, [r`\pi`]],
  [r`$\exp\left\\{x\right\\}$`, [r`\exp\left\{x\right\}`]],
  [r`In $f($\|$S$\|$)$ or $g($n$)$ moves`, ['f(', 'S', ')', 'g(', ')']],
  [r`For $j \notin${'$'}{a} and $S=${'$'}{3, 4}`, [r`j \notin`, 'S=']],
  [r`Up to $2\times$faster if $j \le$10, or $n-$ fold`, [r`2\times`, r`j \le`, 'n-']],
  ['Set $EDITOR to match ^vi$ and then $x^2$ or $AB$', ['x^2', 'AB']],
  [
    r`$dx dy dz$, $x in S$, $e ^x$, $net cost = unit price * n$ and $AB \text{ is as long as } CD$`,
    ['dx dy dz', 'x in S', 'e ^x', 'net cost = unit price * n', r`AB \text{ is as long as } CD`],
  ],
  [
    r`$t \in [$0, 1$]$, $m \to $5, $ax, by, cz$ and $Pr(A or B)$`,
    [r`t \in [`, ']', r`m \to`, 'ax, by, cz', 'Pr(A or B)'],
  ],
  [r`Take $y = 1 \text{ if $x_{1}$ is odd}$ or $z$`, [r`y = 1 \text{ if $x_{1}$ is odd}`, 'z']],
  [r`$P($wet$|$rain$)$ on $\{$u, v$\}$`, ['P(', '|', ')', r`\{`, r`\}`]],
  ['A $d$D grid is $3^{d}$x larger if $d>$1, for $4 or $6', ['d', '3^{d}', 'd>']],
  [r`So $3^2=$9 is in $A = \{$8, 9$\}$`, ['3^2=', r`A = \{`, r`\}`]],
  ['设$x$为$latex y^2&s=2$', ['x', 'y^2']],
])('detects %j, and renders it only with the math setting', (source, formulas) => {
  expect(containsTex(source)).toBe(true)
  expect(listTex(render(source))).toEqual(formulas)
  expect(renderPostMarkdown(source)).not.toContain('<math')
})

test.each([
  'From $5 to $10, $5-$10, US$7 or 8$.',
  '$BIGCMS and $OTHER_CMS, $HOME/$USER, $a_1$b, $? and $!',
  "Call $('p').append($('b'))",
  'Tickets ($3 each), R$ 15',
  'Either 5 $ or 8 $ here',
  '$$\n\nThe room has 9 m^2.\n\n$$',
  'Either $ 5 or $ 8, and "$" or "$"',
  'Use $PATH or $(pwd), $_GET or $_POST, and Outer$Inner$Class',
  'Print $SHELL and anchor the pattern as bash$ there',
  'Try $name or end$',
  'Try $i and stop at end$',
  'Both $USER, root$ and more',
  'Does $TERM match ^xterm$?',
  r`Is $ARG_1 like \bword\b$ or not`,
  r`Put $1 in ^(\w+)$`,
  r`Either ^[a-f]+$ or ^\d{2}$`,
  'Either /^a.*$/ or /b+$/',
  'Either /[ab]$/ or /^c$/',
  'Take ${name} and end$',
  'Take $(date) and end$',
  'Take $this->name and end$',
  'Join ${a}:${b}, $c${d}, $e=${f} and ${g + 1}-${h + 1}',
  'Call $f($x) or $run($)',
  'It is $20 per m^2 or 18$ in bulk',
  'Задайте $HOME и закончите на foo$',
  '设置$HOME，并以foo$结尾',
  'Try $LANG (or end$)',
  'Run s/ *$// and s/y+$//',
  'Run $ ls and then $ cd',
  'Cheap is $, fair is $$ and dear is $$$. We chose $$.',
  '| A | B |\n|---|---|\n| Inn | $$ |\n| Bar | $$ |',
  r`See \[1\], \[sic\] and \$x^2\$.`,
  '`$x^2$`\n\n~~~\n$$x^2$$\n~~~\n\n    $$x^2$$',
  '[a](/b/$x_1$) https://a.example/$x_1$',
])('leaves %j as text', (source) => {
  expect(containsTex(source)).toBe(false)
  expect(render(source)).not.toMatch(/<math|class="tex"/)
  expect(render(source)).toBe(renderPostMarkdown(source))
})

test('keeps the source in attributes, HTML code and heading ids', () => {
  const html = render('## Why $n^2$\n\n![$a"<b$](/a.png) <code>$x^2$</code>')
  expect(html).toContain('id="why-n2"')
  expect(html).toContain('alt="$a&quot;&lt;b$"')
  expect(html).toContain('<code>$x^2$</code>')
  expect(listTex(html)).toEqual(['n^2'])
})

test('shows invalid TeX as escaped source', () => {
  expect(render(r`$\oops{<b>}$`)).toMatch(
    /^<p><code class="tex" title="[^"<]+">\$\\oops\{&lt;b&gt;\}\$<\/code>/,
  )
})

test('lists the formulas that it shows as source, except those in code', () => {
  const formulas = new MathPlaceholders(r`$a$, $\oops$ and <code>$\other$</code>`)
  formulas.render(formulas.extract(true))
  expect(formulas.errors).toEqual([
    { source: r`$\oops$`, message: expect.stringContaining(r`\oops`) as unknown },
  ])
})

test('TeX cannot add links, images, styles or console output', () => {
  const log = vi.spyOn(console, 'log')
  const html = render(
    r`$$\href{/a}{b}\htmlId{a}{b}\pmb{c}\message{d}\text{<img>}\tag{1}\label{a}$$ $\includegraphics{a.png}$`,
  )
  expect(html).toContain('<math')
  expect(html).not.toMatch(/ (?:href|src|id|style)=|<img/)
  expect(log).not.toHaveBeenCalled()
  log.mockRestore()
})

test('shares macros within a post, but not between posts', () => {
  const source = r`$\newcommand{\R}{Q}\DeclareMathOperator{\rk}{rank}$ and $\rk\R$`
  expect(render(source)).toContain('<mi>Q</mi>')
  expect(isHeavyPost(source)).toBe(true)
  expect(render(r`$\rk$`)).not.toContain('<math')
})

test('numbers equations and resolves forward references', () => {
  const html = render(
    r`\eqref{z} \begin{align}a\\b\nonumber\\c\tag{C}\end{align} \begin{equation}d\label{z}\end{equation}`,
  )
  expect(html.match(/(?<=<mtext[^>]*>)\(\w\)/g)).toEqual(['(2)', '(1)', '(C)', '(2)'])
})

/** The text of each row's number, and then of each reference. */
function listNumbers(source: string): string[] {
  const numbers = /<mtd class="tml-number">(.*?)<\/mtd>|<semantics><mrow><mtext>(.*?)<\/mtext>/g
  return Array.from(render(source).matchAll(numbers), ([, row, reference]) =>
    (row ?? reference ?? '').replace(/<[^>]*>/g, ''),
  )
}

test.each([
  [
    'long tags and tags with math',
    r`\begin{gather*}a\tag{${'long'.repeat(20)}}\\b\\c\tag{$\dagger$}\label{c}\end{gather*} \ref{c}`,
    [`(${'long'.repeat(20)})`, '', '(†)', '†'],
  ],
  [
    'a commented row',
    '\\begin{gather}a\\\\\n% b\\\\\nc\\label{c}\\end{gather} \\eqref{c}',
    ['(1)', '(2)', '(2)'],
  ],
  ['a row break in parentheses', r`\begin{gather}(a\\b)\end{gather}`, ['(1)', '(2)']],
  [
    'rows from a macro',
    r`$\def\two{a\\b}$ \begin{gather}\two\label{b}\end{gather} \eqref{b}`,
    ['(1)', '(2)', '(2)'],
  ],
  [
    'labels that differ only in punctuation or are not Latin',
    r`\begin{align}\label{1.1}a&=b\\c\label{11}\\d\label{式}\end{align} \ref{1.1} \ref{11} $\ref{式}$`,
    ['(1)', '(2)', '(3)', '1', '2', '3'],
  ],
  [
    'one number for several lines',
    r`\begin{multline}a\\b\label{m}\end{multline} $$c\\d\tag{T}\label{t}$$ \ref{m} \ref{t}`,
    ['(1)', '(T)', '1', 'T'],
  ],
])('numbers equations with %s', (_name, source, numbers) => {
  expect(listNumbers(source)).toEqual(numbers)
})

test('shows a reference to an unknown label as source', () => {
  expect(render(r`\eqref{gone}`)).toContain('title="No numbered equation has the label gone"')
})

test.each([
  r`\ce{2H2 + O2 -> 2H2O}`,
  r`x \in \[1, 2\]`,
  r`E_\hat n`,
  r`\DeclareMathOperator*{\P}{\mathbb{P}}\newcommand{\u} [1] {\mathbf{#1}} \P\u v`,
  r`\renewcommand{\fresh}{x}\fresh`,
  r`\red{a}\text{b\dots\boxed{c}}`,
  r`\begin{eqnarray}a&\le&b\end{eqnarray}`,
  r`\begin{CD}A@>>>B\\@VVV@VVV\\C@>>>D\end{CD}`,
  r`a&=(b\\&+c)`,
])('renders %s', (tex) => {
  expect(listTex(render(`$$${tex}$$`))).toEqual([tex])
})

test.each([
  [r`\pmb{u}`, 'class="tml-bold"'],
  [r`\textcolor{#336699}{u}`, 'mathcolor="#336699"'],
  [r`\textcolor{navy}{u}`, 'class="tml-hue-8"'],
  [r`\textcolor{black}{u}`, 'class="tml-black"'],
  [r`\textcolor{transparent}{u}`, 'mathcolor="transparent"'],
  [r`\colorbox{yellow}{u}`, 'mathcolor="#000000"'],
  [r`\colorbox{black}{\textcolor{yellow}{u}}`, 'mathcolor="#ffff00">'],
  [r`\rule{1em}{1em}`, 'mathbackground="currentcolor"'],
  [r`\boxed{u}`, 'class="tml-fbox"'],
  [r`\begin{array}{c|c}u&v\end{array}`, 'tml-rule-right'],
  [r`\overline{u}`, '<mo>‾</mo></mover>'],
])('keeps the appearance of %s without an inline style', (tex, markup) => {
  const html = render(`$${tex}$`)
  expect(html).toContain(markup)
  expect(html).not.toContain(' style=')
})

test('uses Unicode letters for font variants', () => {
  expect(plainText(render(r`$\mathbb{RE}\mathcal{LO}\mathbf{v}\boldsymbol\omega$`))).toBe('ℝ𝔼ℒ𝒪𝐯𝝎')
})

test.each([
  ['endless recursion', r`\def\a{\a}\a`],
  ['a large recursive macro', r`\def\a{\a ${'x'.repeat(5_000)}}\a`],
  ['doubling arguments', r`\def\a#1{\a{#1#1}}\a x`],
  ['many copies of an argument', r`\def\a#1{${'#1'.repeat(2_000)}}\a{${'x'.repeat(5_000)}}`],
  ['a column count in a macro', r`\def\n{99999}\let\b\begin\b{alignat}{\n\n}a\end{alignat}`],
  ['a redefined limit', r`\gdef\@prepare{}(\def\a#1{\a{#1#1}}\a x`],
  ['doubling arguments after an unclosed bracket', r`(x\\\def\a#1{\a{#1#1}}\a x`],
  [
    'millions of padded cells',
    r`\begin{matrix}${'&'.repeat(4_000)}${r`\\`.repeat(2_500)}\end{matrix}`,
  ],
  ['nested overlaps', `${r`\mathllap{`.repeat(40)}x${'}'.repeat(40)}`],
  ['nested cancellations', `${r`\cancelto{0}{`.repeat(40)}x${'}'.repeat(40)}`],
  ['a billion columns', r`\begin{alignat}{999999999}a\end{alignat}`],
])('shows a formula with %s as source, and renders the next one', (_name, tex) => {
  expect(listTex(render(`$$${tex}$$\n\n$$y$$`))).toEqual(['y'])
})

test('limits the total amount of math in a post', () => {
  const { length } = listTex(render('$x$ '.repeat(10_000)))
  expect(length).toBeGreaterThan(5_000)
  expect(length).toBeLessThan(10_000)
})

test('limits the total number of table cells in a post', () => {
  const table = r`$$\begin{matrix}${'&'.repeat(150)}${r`\\`.repeat(150)}\end{matrix}$$`
  expect(listTex(render(`${table}\n\n`.repeat(5) + '$y$'))).toHaveLength(3)
})

test.each(['$a ', r`\(`, r`\[`, r`\\[`, r`\begin{align}`, '<a b="', '> '])(
  'scans many unclosed %j in linear time',
  (part) => {
    expect(findFormulas(`${part.repeat(50_000)} $5`, true)).toEqual([])
  },
  5_000,
)

test('excerpts, emails and quotation marks treat a formula as part of its sentence', () => {
  const html = render(r`"Take $x^2$" or $\frac{a}{b''}$`)
  expect(plainText(html)).toMatch(/^"Take x\^2" or a\//)
  expect(simplifyForEmail(html)).toContain(r`x<sup>2</sup></span>" or <code>\frac{a}{b''}</code>`)
  const page = withPunctuation(`<article class="post">${html}</article>`, emptySettings)
  expect(page).toContain('</math>” or')
  expect(listTex(page)).toEqual(listTex(html))
})

test.each([
  [r`\binom{a}{2}`, 'C(a, 2)'],
  [r`3\frac{1}{4}`, '3 1/4'],
  [r`\frac{1}{2}x`, '(1/2)x'],
  [r`\frac{a}{b}^2`, '(a/b)^2'],
  [r`2\sqrt[3]{x}`, '2∛x'],
  [r`\sqrt[n]{x}`, '(x^(1/n))'],
  [r`\overline{z} + \hat{y}`, 'z\u0305 + y\u0302'],
  [r`\cancel{x}y`, '…'],
  [r`\pmb{v}\phantom{w}`, 'v'],
  [r`{x^2}^3`, '(x^2)^3'],
  [r`\begin{pmatrix}1\\2\end{pmatrix}`, '(1; 2)'],
])('emails show %s as TeX, and excerpts as %s', (tex, text) => {
  const html = render(`$${tex}$`)
  expect(plainText(html)).toBe(text)
  expect(simplifyForEmail(html)).toContain(`<code>${tex}</code>`)
})

test.each([
  [r`$\ce{C2H5OH}$`, 'C₂H₅OH'],
  [r`$\ce{H2CO3 -> 2H+ + CO3^2-}$`, 'H₂CO₃ → 2 H⁺ + CO₃²⁻'],
  [r`$\ce{^{235}U}$`, '²³⁵U'],
  [r`$\pu{8 mol-1}$`, '8 mol⁻¹'],
  [r`$\mathrm{d}x$`, 'dx'],
  [r`$x^2y$`, 'x^2 y'],
  [r`$\sqrt{2}x$`, '√2 x'],
  [r`$a \bmod b$`, 'a mod b'],
  [r`$\frac{a+1}{b}$`, '(a + 1)/b'],
  [r`3$\frac{1}{4}$`, '3 1/4'],
  [r`$\frac{1}{4}$th`, '1/4 th'],
  [r`So \begin{align}a&=1\label{a}\\b&=2&c&=3\end{align}`, 'So a = 1; b = 2, c = 3'],
  [r`$$\begin{bmatrix}1&-2\\3&4\end{bmatrix}$$`, '[1, − 2; 3, 4]'],
  [r`$$\sum_{i=1}^n i \tag{S}$$`, '∑_(i = 1)^n i'],
  [r`See $\oops{x}$ here`, 'See … here'],
  ['<math><mn>3</mn><mfrac><mn>1</mn><mn>4</mn></mfrac></math>', '3 1/4'],
  ['<math><mfrac linethickness="0"><mi>a</mi><mn>2</mn></mfrac></math>', 'a; 2'],
])('the excerpt of %s is %s', (source, text) => {
  expect(plainText(render(source))).toBe(text)
})

test.each([
  [r`v_\min + v^ \log`, r`v_{\min} + v^{\log}`],
  [r`a_\colon b`, r`a_{\colon} b`],
  [r`\DeclareMathOperator{\rk}{rk} a_\rk b`, r`a_{\operatorname{rk}} b`],
  [r`\text{oar_length & $b_1$}_2`, r`\text{oar\_length \& $b_1$}_2`],
  [r`\begin{matrix}\text{a & b}&c\end{matrix}`, r`\begin{matrix}\text{a \& b}&c\end{matrix}`],
  [r`\textcolor{#11223380}{a}`, r`\textcolor{#112233}{a}`],
  [r`\color{#11223300}a`, r`\color{transparent}a`],
  [r`\url{a.example/b_c%20#d}`, r`\texttt{a.example/b\_c\%20\#d}`],
  [r`\kaBlue{a}\kaGreen{b}\mintC{c}`, r`\blue{a}\green{b}\teal{c}`],
])('the formula %s renders like %s', (lenient, strict) => {
  const mathml = (tex: string): string => render(`$$${tex}$$`).replace(/<annotation[^]*/, '')
  expect(mathml(lenient)).toContain('<math')
  expect(mathml(lenient)).toBe(mathml(strict))
})

test('the excerpt of a very long formula contains no TeX', () => {
  expect(leadText(render(`So $$${r`\alpha+`.repeat(1_200)}${'x'.repeat(1_100)}$$`))).toBe('So …')
})

test.each(['green', 'yellow', 'Apricot', 'gold', 'RoyalBlue', 'white', '#0ff'])(
  'the colour %s is readable on a light page',
  (name) => {
    const [, colour = ''] = /mathcolor="(#\w{6})"/.exec(render(r`$\color{${name}}x$`)) ?? []
    expect(contrast(colour, '#f2efe8')).toBeGreaterThan(4.5)
  },
)
