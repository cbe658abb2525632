import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { lineStart } from '../../../../src/content/markdown/extensions.ts'
import { leadText } from '../../../../src/content/markdown/html-fragments.ts'
import { commentHighlightCharsMax } from '../../../../src/content/markdown/marked-rules.ts'
import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../src/content/markdown/markdown.ts'

/** Finds the tags in well-formed HTML that a browser would execute or load. */
function findUnsafeTags(html: string): string[] {
  const found: string[] = []
  const players =
    /<(audio|video) src="\/media\/[0-9a-f]{64}\/[^\s"'<>]+" controls preload="(?:none|metadata)"><\/\1>/g
  for (const [tag] of html.replace(players, '').matchAll(/<[^>]*>/g)) {
    if (
      /^<\/?(?:script|style|iframe|object|embed|svg|math|form|input|button|select|link|meta|base|template|noscript|textarea|video|audio|source|track|frame|frameset|applet|image|map|area|dialog|marquee|xmp|plaintext|listing|portal|xss)\b/i.test(
        tag,
      )
    ) {
      found.push(tag)
    }
    if (/\son\w+\s*=/i.test(tag.replace(/"[^"]*"/g, '""'))) found.push(tag)
    if (/\sstyle\s*=/i.test(tag.replace(/"[^"]*"/g, '""'))) found.push(tag)
    const bare = tag.replace(/"[^"]*"/g, '""')
    if (/\s(?:target|ping|background|lowsrc|dynsrc|contenteditable|is|popover)\b/i.test(bare)) {
      found.push(tag)
    }
    for (const [, name, value = ''] of tag.matchAll(
      /\s(href|src|srcset|cite|action|formaction|xlink:href|data)="([^"]*)"/gi,
    )) {
      if (/(?:javascript|vbscript|text\/html)/i.test(name === 'srcset' ? value : ''))
        found.push(tag)
      const url = value.replace(/[\u0000-\u0020]/g, '').toLowerCase()
      if (/^(?:javascript|vbscript|file|blob|view-source):/.test(url)) found.push(tag)
      if (url.startsWith('data:') && !(name === 'src' && url.startsWith('data:image/'))) {
        found.push(tag)
      }
    }
  }
  return found
}

const attacks = [
  '<script>alert(1)</script>',
  '<ScRiPt src=//evil.example/x.js></sCrIpT>',
  '<img src=x onerror=alert(1)>',
  '<img src="x" OnErRoR="alert(1)">',
  '<svg onload=alert(1)><script>alert(1)</script></svg>',
  '<svg><a xlink:href="javascript:alert(1)"><text>x</text></a></svg>',
  '<math><mi xlink:href="data:x,<script>alert(1)</script>">',
  '<iframe src="javascript:alert(1)"></iframe>',
  '<iframe srcdoc="<script>alert(1)</script>"></iframe>',
  '<object data="javascript:alert(1)"></object>',
  '<embed src="data:text/html,<script>alert(1)</script>">',
  '<video src="javascript:alert(1)" onloadstart="alert(1)"></video>',
  '<a href="javascript:alert(1)">x</a>',
  '<a href="jav&#x09;ascript:alert(1)">x</a>',
  '<a href=" \u0001javascript:alert(1)">x</a>',
  '<a href="JaVaScRiPt&colon;alert(1)">x</a>',
  '[x](javascript:alert(1))',
  '[x](javascript&#58;alert(1))',
  '[x](data:text/html;base64,PHNjcmlwdD5hbGVydCgxKTwvc2NyaXB0Pg==)',
  '![x](javascript:alert(1))',
  '![x](data:text/html,<script>alert(1)</script>)',
  '[x]: javascript:alert(1)\n\n[x]',
  '<javascript:alert(1)>',
  '<a href="vbscript:msgbox(1)">x</a>',
  '<form action="https://evil.example"><input name=password><button>go</button></form>',
  '<p style="background:url(javascript:alert(1));position:fixed">x</p>',
  '<style>@import "https://evil.example/x.css";</style>',
  '<link rel="stylesheet" href="https://evil.example/x.css">',
  '<meta http-equiv="refresh" content="0;url=https://evil.example">',
  '<base href="https://evil.example/">',
  '<noscript><p title="</noscript><img src=x onerror=alert(1)>"></noscript>',
  '<template><img src=x onerror=alert(1)></template>',
  '<title><img src=x onerror=alert(1)></title>',
  '<textarea><img src=x onerror=alert(1)></textarea>',
  '<!--><img src=x onerror=alert(1)>-->',
  '<![CDATA[<img src=x onerror=alert(1)>]]>',
  '<img """><script>alert(1)</script>">',
  '<<script>alert(1)//<</script>',
  '<img src="x` `<script>alert(1)</script>"` `>',
  '<details open ontoggle=alert(1)><summary>x</summary></details>',
  '<body onload=alert(1)>',
  '<h1 id="x" onclick=alert(1)>y</h1>',
  '`<img src=x onerror=alert(1)>`',
  '```html\n<script>alert(1)</script>\n```',
  '```"><script>alert(1)</script>\nx\n```',
  '# <img src=x onerror=alert(1)>',
  '|<img src=x onerror=alert(1)>|\n|-|\n|<script>alert(1)</script>|',
  'x[^1]\n\n[^1]: <img src=x onerror=alert(1)>',
  '<AlertBox onclick="alert(1)">\n<script>alert(1)</script>\n</AlertBox>',
  '<span class="hljs-x" style="position:fixed;inset:0">x</span>',
  // Mutation XSS: markup whose meaning changes when a browser parses it again.
  '<math><mtext><table><mglyph><style><!--</style><img title="--&gt;&lt;img src=1 onerror=alert(1)&gt;">',
  '<svg></p><style><a id="</style><img src=1 onerror=alert(1)>">',
  '<form><math><mtext></form><form><mglyph><style></math><img src onerror=alert(1)>',
  '<svg><style>&lt;img src=x onerror=alert(1)&gt;</style></svg>',
  '<svg><desc><noscript>&lt;/noscript&gt;&lt;img src=x onerror=alert(1)&gt;</desc></svg>',
  '<math><annotation-xml encoding="text/html"><iframe onload=alert(1)></annotation-xml></math>',
  '<select><template><style><!--</style><a rel="--></style></template></select><img src=x onerror=alert(1)>">',
  '<xmp><p title="</xmp><img src=x onerror=alert(1)>"></xmp>',
  '<plaintext><img src=x onerror=alert(1)>',
  '<listing>&lt;img src=x onerror=alert(1)&gt;</listing>',
  '<noembed><p title="</noembed><img src=x onerror=alert(1)>"></noembed>',
  '<noframes><img title="</noframes><img src=x onerror=alert(1)>"></noframes>',
  '<p title="\u0060><img src=x onerror=alert(1)>">x</p>',
  // Obfuscated URLs.
  '<a href="java&Tab;script:alert(1)">x</a>',
  '<a href="java&NewLine;script&colon;alert(1)">x</a>',
  '<a href="\u00a0javascript:alert(1)">x</a>',
  '<a href="&#14;javascript:alert(1)">x</a>',
  '<a href="java\u0000script:alert(1)">x</a>',
  '<a href="&#x6A&#x61&#x76&#x61&#x73&#x63&#x72&#x69&#x70&#x74&#x3A&#x61&#x6C&#x65&#x72&#x74&#x28&#x31&#x29">x</a>',
  '<a href="javascript\n:alert(1)">x</a>',
  '<a href="data:text/html;base64,PHNjcmlwdD4=">x</a>',
  '<img srcset="javascript:alert(1) 1x, data:text/html,<script>alert(1)</script> 2x">',
  '<blockquote cite="javascript:alert(1)">x</blockquote>',
  '<img src="data:text/html,<script>alert(1)</script>">',
  '<img src="data:image/svg+xml,<svg onload=alert(1)>" onload=alert(1)>',
  '[x](<javascript:alert(1)>)',
  '[x](\\javascript:alert(1))',
  '![x](https://e.example/"onerror="alert(1))',
  '![x](x.png "caption\\"><img src=x onerror=alert(1)>")',
  '<https://e.example/"onmouseover="alert(1)>',
  // Obscure elements and attributes.
  '<a href="#" ping="https://evil.example" target="_top" download>x</a>',
  '<table background="javascript:alert(1)"><tr><td background="javascript:alert(1)">x</td></tr></table>',
  '<button formaction="javascript:alert(1)">x</button><input autofocus onfocus=alert(1)>',
  '<marquee onstart=alert(1)>x</marquee><isindex action=javascript:alert(1)>',
  '<img lowsrc="javascript:alert(1)" dynsrc="javascript:alert(1)" src="x.png">',
  '<svg><animate attributeName=href values=javascript:alert(1) /><use href="data:image/svg+xml,x#y"/></svg>',
  '<svg><image href="x" onload=alert(1)><foreignObject><body onload=alert(1)></foreignObject></svg>',
  '<xss onpointerenter=alert(1) style=display:block>x</xss>',
  '<a class="self" href="javascript:alert(1)">x</a>',
  '<h2 id="x" class="self" onclick=alert(1)><a class="self" href="javascript:alert(1)">x</a></h2>',
  '<dialog open>x</dialog><slot name=x></slot><portal src="https://evil.example"></portal>',
  '<p is="x-evil" contenteditable popover>x</p>',
  '<map name=m><area href="javascript:alert(1)" shape=rect coords=0,0,9,9></map>',
  '<audio src=x onerror=alert(1)><track onload=alert(1)></audio>',
  '<image src=x onerror=alert(1)>',
  '<keygen autofocus onfocus=alert(1)><frameset onload=alert(1)>',
]

describe('Markdown sanitising', () => {
  test.each(attacks)('neutralises an XSS payload in a post: %s', (source) => {
    expect(findUnsafeTags(renderPostMarkdown(source))).toEqual([])
  })

  test.each(attacks)('neutralises an XSS payload in a comment: %s', (source) => {
    const html = renderCommentMarkdown(source)
    expect(findUnsafeTags(html)).toEqual([])
    expect(html).not.toMatch(/<(?:img|h[1-6]|table)\b|<[^>]* id=/)
    expect(html).not.toMatch(/<(?!code class="language-|span class="hljs-)[^>]* class=/)
  })

  test('neutralises random combinations of payloads', async () => {
    const piece = fc.oneof(
      fc.constantFrom(...attacks),
      fc.constantFrom(
        '<',
        '>',
        '"',
        "'",
        '`',
        '\n',
        '\n\n',
        '&#',
        ';',
        '\\',
        '](',
        '![',
        '<!--',
        '-->',
      ),
      fc.string({ maxLength: 8 }),
    )
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 6 }), (pieces) => {
        const source = pieces.join('')
        expect(findUnsafeTags(renderPostMarkdown(source))).toEqual([])
        expect(findUnsafeTags(renderCommentMarkdown(source))).toEqual([])
      }),
      { numRuns: 300 },
    )
  })
})

describe('renderPostMarkdown', () => {
  test('renumbers headings from h2 without skipping levels', () => {
    const html = renderPostMarkdown('### deep\n\n###### deeper\n\n# top\n\n<h4>raw</h4>\n\n## end')
    expect([...html.matchAll(/<h(\d)/g)].map((match) => match[1])).toEqual([
      '2',
      '3',
      '2',
      '3',
      '3',
    ])
  })

  test('gives headings unique ids that avoid the layout’s ids', () => {
    const html = renderPostMarkdown('# Main\n\n# Comments\n\n# Twice\n\n# Twice\n\n# Ünïcode ✓')
    const ids = [...html.matchAll(/<h2 id="([^"]*)"/g)].map((match) => match[1])
    expect(ids).toEqual(['main-1', 'comments-1', 'twice', 'twice-1', 'ünïcode-'])
  })

  test('adds a self-link to a heading unless it contains a link', () => {
    const html = renderPostMarkdown(
      '# Main\n\n## A `b`\n\n## A `b`\n\n## [out](https://e.example/)',
    )
    expect(html).toContain('<h2 id="main-1"><a class="self" href="#main-1">Main</a></h2>')
    expect(html).toContain('<h3 id="a-b-1"><a class="self" href="#a-b-1">A <code>b</code></a></h3>')
    expect(html).toContain('<h3 id="out"><a href="https://e.example/">out</a></h3>')
  })

  test('renders a player for uploaded video and drops its other attributes', () => {
    const file = `/media/${'a'.repeat(64)}/b.mp4`
    expect(
      renderPostMarkdown(`<video src="${file}" autoplay onplay="x" poster="//e.example/"></video>`),
    ).toContain(`<video src="${file}" controls preload="metadata"></video>`)
    expect(renderPostMarkdown(`<audio src="https://e.example${file}"></audio>`)).toContain(
      '<a href=',
    )
    expect(renderCommentMarkdown(`<audio src="${file}"></audio>`)).not.toContain('<audio')
  })

  test('renders adjacent images as a gallery with captions and links', () => {
    expect(
      renderPostMarkdown('![A](a.png "One & only")\n[![B](b.png)](javascript:x) ![C](c.png)'),
    ).toBe(
      '<div class="gallery">\n' +
        '<figure><img src="a.png" alt="A" decoding="async" /><figcaption>One &amp; only</figcaption></figure>\n' +
        '<figure><a><img src="b.png" alt="B" loading="lazy" decoding="async" /></a></figure>\n' +
        '<figure><img src="c.png" alt="C" loading="lazy" decoding="async" /></figure>\n</div>\n',
    )
    expect(renderPostMarkdown('![A](a.png) and ![B](b.png)')).not.toContain('gallery')
  })

  test('images in comments become links', () => {
    expect(renderCommentMarkdown('![A](/a.png "One")')).toContain('href="/a.png"')
    const both = renderCommentMarkdown('![A](/a.png) ![B](/b.png)')
    expect(both).toMatch(/^<p><a href="\/a\.png"[^>]*>A<\/a> <a href="\/b\.png"[^>]*>B<\/a><\/p>/)
  })

  test('renders a lone image with a title as a captioned figure', () => {
    expect(renderPostMarkdown('![A map](m.png "Where <we> are")')).toBe(
      '<figure><img src="m.png" alt="A map" decoding="async" />' +
        '<figcaption>Where &lt;we&gt; are</figcaption></figure>\n',
    )
    expect(renderPostMarkdown('See ![A map](m.png "Here")')).toContain('title="Here"')
    expect(renderPostMarkdown('![A map](m.png)')).toMatch(/^<p><img /)
  })

  test('keeps safe raw HTML such as details, kbd, figure, ruby and abbr', () => {
    const html =
      '<details open><summary>More</summary><p>x</p></details>\n' +
      '<figure><blockquote cite="https://e.example/">q</blockquote><figcaption>c</figcaption></figure>\n' +
      '<p><kbd>Ctrl</kbd> <abbr title="HyperText">HT</abbr> <ruby>漢<rt>kan</rt></ruby> <mark>m</mark></p>'
    expect(renderPostMarkdown(html)).toBe(html)
  })

  test.each(['$BIGCMS', '$& and $1 and $$', "C:\\path\\n and 'quotes' “typographic” — dashes…"])(
    'preserves special characters: %s',
    (text) => {
      const shown = renderPostMarkdown(`${text}\n\n    ${text}\n`)
        .replaceAll('&amp;', '&')
        .replaceAll('&#39;', "'")
      expect(shown.split(text)).toHaveLength(3)
    },
  )

  test('an ASCII diagram keeps every space', () => {
    const diagram = '+---+   +---+\n| a |-->| b |\n+---+   +---+'
    const html = renderPostMarkdown(diagram.replace(/^/gm, '    '))
    expect(html.replaceAll('&gt;', '>')).toContain(diagram)
  })

  test('highlights code unless the language is unknown or the block is too long', () => {
    expect(renderPostMarkdown('```js\nconst a = 1\n```')).toContain('hljs-keyword')
    expect(renderPostMarkdown('```erlang\nf(X) -> X.\n```')).toContain('hljs-')
    for (const [name, code] of [
      ['dockerfile', 'FROM node'],
      ['elixir', 'def f, do: 1'],
      ['haskell', 'f :: Int -> Int'],
      ['console', '$ ls'],
      ['mjs', 'const a = 1'],
      ['proto', 'message A {}'],
    ] as const) {
      expect(renderPostMarkdown(`\`\`\`${name}\n${code}\n\`\`\``)).toContain('hljs-')
    }
    expect(renderPostMarkdown('```nosuch\nconst a = 1\n```')).not.toContain('hljs-')
    expect(renderPostMarkdown(`\`\`\`js\n${'const a = 1\n'.repeat(6_000)}\`\`\``)).not.toContain(
      'hljs-',
    )
  })

  test('makes tables scrollable and aligns cells with classes', () => {
    const html = renderPostMarkdown('| a | b |\n|:-:|--:|\n| 1 | 2 |')
    expect(html).toContain('<div class="scroll" tabindex="0"><table>')
    expect(html).toContain('<td class="to-center">1</td>')
  })

  test('task lists have no form controls', () => {
    const html = renderPostMarkdown('- [x] done\n- [ ] open')
    expect(html).not.toContain('<input')
    expect(html).toContain('aria-label="done"')
  })

  test('an MDX component shows its content as Markdown, not its tag', () => {
    const html = renderPostMarkdown(
      'import X from \'./x\'\n\n<AlertBox level="warning">\n**hot**\n</AlertBox>\n',
    )
    expect(html.trim()).toBe('<p><strong>hot</strong></p>')
  })

  test('turns an unknown iframe into a link', () => {
    expect(renderPostMarkdown('<iframe src="https://video.example/1"></iframe>')).toContain(
      '<a href="https://video.example/1" class="embed">https://video.example/1</a>',
    )
  })

  test('lazy-loads all images but the first, and keeps explicit sizes', () => {
    const html = renderPostMarkdown('![a](1.png) <img src="2.png" width="20" height="10">')
    expect(html).toMatch(/<img src="1.png" alt="a" decoding="async" \/>/)
    expect(html).toMatch(/<img src="2.png" alt="" width="20" height="10" loading="lazy"/)
  })

  test('numbers footnotes by first use, with backlinks and repeated references', () => {
    const html = renderPostMarkdown('b[^b]: a[^a] b[^b] none[^none]\n\n[^a]: A\n[^b]: B *b*\n')
    expect(html).toContain('b<sup class="fn"><a href="#fn-1" id="fnref-1">1</a></sup>')
    expect(html).toContain('<li id="fn-1">B <em>b</em> <a href="#fnref-1"')
    expect(html).toContain('<li id="fn-2">A ')
    expect(html).toContain('none[^none]')
  })

  test('shows a footnote whose reference is in an image’s description', () => {
    const html = renderPostMarkdown('![Boats[^a]](1.png) at sea\n\n[^a]: A credit')
    expect(html).toMatch(/alt="Boats"[^>]*><sup class="fn"><a href="#fn-1".*A credit/s)
  })
})

test.each([
  ['创建**可复制的**PDF文档', '可复制的'],
  ['。**以后不用写了！**Xcode 4', '以后不用写了！'],
  ['**注意：**对于', '注意：'],
  ['他说**"好"**吧', '"好"'],
  ['**「はい」**です', '「はい」'],
  ['**甲**乙**丙**', '丙'],
  ['ต่อ**"อ้าง"**ต่อ', '"อ้าง"'],
  ['BUG**（已经）**。', '（已经）'],
])('renders bold next to East Asian characters: %s', (text, words) => {
  const html = renderPostMarkdown(text)
  expect(html).toContain(`<strong>${words}</strong>`)
  expect(html).not.toContain('*')
})

test.each([
  ['年。~~甲乙~~Docker **丙：**对', '甲乙'],
  ['速度~~，因为小。~~很**丙：**对', '，因为小。'],
  ['a~~b~~c', 'b'],
])('renders double tildes as strikethrough: %s', (text, words) => {
  expect(renderPostMarkdown(text)).toContain(`<del>${words}</del>`)
})

test.each(['It takes 5~10 minutes or 20~30 seconds', '30~40분, $16~$32', '第1回 ~はじめに~'])(
  'keeps a single tilde as text: %s',
  (text) => expect(renderPostMarkdown(text)).toContain(text),
)

test.each(['title', 'script', 'STYLE', 'textarea', 'xmp'])(
  'escapes an unclosed %s tag in prose',
  (name) => {
    const html = renderPostMarkdown(`Use the <${name}> tag.\n\n- Two **words**`)
    expect(html).toContain(`Use the &lt;${name}&gt; tag.`)
    expect(html).toContain('<li>Two <strong>words</strong></li>')
    expect(renderPostMarkdown(`A <${name}>b</${name}> c`)).not.toContain('&lt;')
  },
)

test.each([
  ['A Map<String, List<Int>> of names', 'A Map&lt;String, List&lt;Int&gt;&gt; of names'],
  ['Run `make` for <your package>, then <Enter>.', 'for &lt;your package&gt;, then &lt;Enter&gt;.'],
  ['Use <button> or <input>', 'Use &lt;button&gt; or &lt;input&gt;'],
  ['A file begins with <?php and ends with ?>.', 'with &lt;?php and ends with ?&gt;.'],
  ['<On Photography> is a *book*', '&lt;On Photography&gt; is a <em>book</em>'],
])('escapes angle brackets that are not HTML elements: %s', (text, shown) => {
  expect(renderPostMarkdown(text)).toContain(shown)
})

test('shows unfenced PHP code and the text after it', () => {
  const html = renderPostMarkdown('Before\n<?php\necho 1;\n\nAfter *it*')
  expect(html).toContain('&lt;?php\necho 1;</p>')
  expect(html).toContain('<p>After <em>it</em></p>')
})

test.each(['<Tabs>one</Tabs>', '<Badge text="new"> one', '<Badge /> one', 'one <ul><li>two</ul>'])(
  'does not escape components or elements with optional end tags: %s',
  (text) => expect(renderPostMarkdown(text)).not.toContain('&lt;'),
)

test('supports JSX-style self-closing elements', () => {
  const html = renderPostMarkdown('<iframe src="https://a.example/b" />\n\nOne\n\n- two\n')
  expect(html.match(/a\.example/g)).toHaveLength(2)
  expect(html).toContain('</a>\n<p>One</p>')
})

describe('Markdown extensions', () => {
  test('a footnote can have several blocks and start on the next line', () => {
    const html = renderPostMarkdown(
      'Salt[^s] and oil[^o].\n\n[^s]: From\nthe sea.\n\n    Or a mine:\n\n        dig()\n\n[^o]:\n    Of olives.\n\nEnd',
    )
    expect(html).toContain('<li id="fn-1"><p>From\nthe sea.</p>\n<p>Or a mine:</p>\n<pre')
    expect(html).toContain('<li id="fn-2">Of olives. <a href="#fnref-2"')
    expect(html).toContain('</p>\n<p>End</p>\n<div class="footnotes">')
  })

  test.each([
    ['## Q & A: C# / Go', 'q--a-c--go'],
    ['## Own {#mine}', 'mine'],
    ['## Own {: #mine .no_toc}', 'mine'],
    ['## Own\n{: #mine}', 'mine'],
    ['Own {#mine .x}\n---', 'mine'],
    ['## `a` {#mine}', 'mine'],
  ])('the heading %j gets the id %s and hides its attribute list', (source, id) => {
    const html = renderPostMarkdown(source)
    expect(html).toContain(` id="${id}">`)
    expect(html).not.toMatch(/[{}]/)
  })

  test('adds an anchor for a legacy heading id unless the id is in use', () => {
    expect(renderPostMarkdown('## Ink / Pen')).toContain(
      '<h2 id="ink--pen"><span id="ink-pen"></span>',
    )
    const html = renderPostMarkdown('## Ink / Pen\n\n## Ink Pen')
    expect(html).not.toContain('<span')
    expect(html).toContain('<h2 id="ink-pen">')
  })

  test.each([
    ['#Git-%E5%AE%89%E8%A3%85', 'there'],
    ['#git-安装！', 'there'],
    ['#_2', '*Git* 安装'],
    ['#git-安装', 'there'],
  ])('repairs a link to another platform’s heading id: %s', (to, words) => {
    const html = renderPostMarkdown(`[${words}](${to}) [x](#y)\n\n## Git 安装\n\n## End`)
    expect(decodeURI(html)).toContain('<a href="#git-安装">')
    expect(html).toContain('href="#y"')
  })

  test('a link to a heading may leave out its accents', () => {
    const html = renderPostMarkdown('[a](#-vi-du-do-thi)\n\n## Ví dụ: đồ thị')
    expect(html).toContain('<a href="#ví-dụ-đồ-thị">')
  })

  test('removes attribute lists but keeps braces in text and code', () => {
    const html = renderPostMarkdown(
      'Text.\n{: .lead #start}\n\n[a](/b){:rel="x"} ![c](/d.png){: .right} `e`{.js} {f} {.g}\n\n    {: .h}\n',
    )
    expect(html).toContain('<a id="start"></a>')
    expect(html).toContain('<code>e</code> {f} {.g}')
    expect(html).toContain('{: .h}')
    expect(html).not.toMatch(/lead|rel=|right/)
  })

  test('renders definition lists with block content', () => {
    const html = renderPostMarkdown(
      'Rye\n: A *grain*,\nalso a town.\n: A drink\n\nOat\nBarley\n\n:   For soup:\n\n    - hot\n\n    Or bread.\n\nEnd',
    )
    expect(html).toContain(
      '<dl>\n<dt>Rye</dt>\n<dd>A <em>grain</em>,\nalso a town.</dd>\n<dd>A drink</dd>\n<dt>Oat</dt>\n<dt>Barley</dt>\n<dd><p>For soup:</p>\n<ul>',
    )
    expect(html).toContain('<p>Or bread.</p></dd>\n</dl>\n<p>End</p>')
    expect(renderPostMarkdown('She said:\n:) yes\n\n: no')).not.toContain('<dl>')
  })

  test('marks up abbreviations except inside words and code', () => {
    const html = renderPostMarkdown(
      'The *UN*, `UN`, UNO and C++ <b>& UN</b>.\n\n*[UN]: United "Nations"\n*[C++]: A language',
    )
    const un = '<abbr title="United &quot;Nations&quot;">UN</abbr>'
    expect(html).toBe(
      `<p>The <em>${un}</em>, <code>UN</code>, UNO and <abbr title="A language">C++</abbr> <b>&amp; ${un}</b>.</p>\n`,
    )
  })

  test('decodes character references in a post with abbreviations', () => {
    const text = '&nbsp;a &lt;b&gt; \\&amp; &copy;'
    expect(renderPostMarkdown(`${text}\n\n*[UN]: United Nations`)).toBe(renderPostMarkdown(text))
  })

  test('omits a table’s attribute line and empty header', () => {
    const html = renderPostMarkdown('|  |  |\n|---|---|\n| a | b |\n{: .wide}\n\nEnd')
    expect(html.match(/<tr>/g)).toHaveLength(1)
    expect(html).not.toContain('<thead>')
    expect(renderPostMarkdown('![a](/b.png "C")\n{width=300 class="x"}')).toContain(
      '<figcaption>C<',
    )
  })

  test('converts MathML to plain HTML without KaTeX’s duplicate', () => {
    const math =
      '<math><semantics><mrow><mi>v</mi><mo>=</mo><mfrac><mi>s</mi><mrow><mn>2</mn><mi>t</mi></mrow></mfrac>' +
      '<msup><mi>e</mi><mn>3</mn></msup></mrow><annotation encoding="application/x-tex">v=s</annotation></semantics></math>'
    const drawn = '<span class="katex-html" aria-hidden="true">v=s</span>'
    expect(renderPostMarkdown(`So ${math}${drawn}.`)).toBe(
      '<p>So <span>v = s/(2t)e<sup>3</sup></span>.</p>\n',
    )
  })

  test('excerpts omit footnotes and their references', () => {
    const html = renderPostMarkdown('Salt[^s].\n\n[^s]: From\n\n    the sea.')
    expect(leadText(html)).toBe('Salt.')
  })
})

describe('renderCommentMarkdown', () => {
  test.each([
    ['<T> is **bold**', '&lt;T&gt; is <strong>bold</strong>'],
    ['<div>*a*', '&lt;div&gt;<em>a</em>'],
    ['<!-- a --> `b`', '&lt;!-- a --&gt; <code>b</code>'],
    ['<pre>\n*a*', '&lt;pre&gt;<br /><em>a</em>'],
  ])('escapes angle brackets and renders the Markdown after them: %j', (source, html) => {
    expect(renderCommentMarkdown(source)).toBe(`<p>${html}</p>\n`)
  })

  test('marks links as nofollow ugc', () => {
    expect(renderCommentMarkdown('[x](https://a.example) https://b.example')).toBe(
      '<p><a href="https://a.example" rel="nofollow ugc noopener">x</a> ' +
        '<a href="https://b.example" rel="nofollow ugc noopener">https://b.example</a></p>\n',
    )
  })

  test('escapes HTML and keeps line breaks', () => {
    expect(renderCommentMarkdown('if a <b> c\nd')).toBe('<p>if a &lt;b&gt; c<br />d</p>\n')
    expect(renderCommentMarkdown('<div>\nx\n</div>')).toBe(
      '<p>&lt;div&gt;<br />x<br />&lt;/div&gt;</p>\n',
    )
  })

  test('supports emphasis, code, lists and blockquotes', () => {
    const html = renderCommentMarkdown('*a* **b** `c` ~~d~~\n\n- e\n\n1. f\n\n> g\n')
    for (const part of ['<em>a</em>', '<strong>b</strong>', '<code>c</code>', '<del>d</del>']) {
      expect(html).toContain(part)
    }
    for (const part of ['<li>e</li>', '<li>f</li>', '<blockquote>\n<p>g</p>']) {
      expect(html).toContain(part)
    }
  })

  test('reduces headings to bold, images to links, and tables and alerts to text', () => {
    expect(renderCommentMarkdown('# a')).toBe('<p><strong>a</strong></p>\n')
    expect(renderCommentMarkdown('|a|\n|-|\n|b|')).toBe('<p>|a|<br />|-|<br />|b|</p>\n')
    expect(renderCommentMarkdown('![a](https://b.example/c.png)')).toBe(
      '<p><a href="https://b.example/c.png" rel="nofollow ugc noopener">a</a></p>\n',
    )
    expect(renderCommentMarkdown('> [!NOTE]\n> a')).toContain('[!NOTE]<br />a')
  })

  test.each([
    ['**注意：**对于', '<strong>注意：</strong>对于'],
    ['这是**“重点”**吗', '这是<strong>“重点”</strong>吗'],
    ['**한국어(Korean)**는', '<strong>한국어(Korean)</strong>는'],
    ['**「日本語」**は', '<strong>「日本語」</strong>は'],
    ['《**书**》和**《另一本》**。', '《<strong>书</strong>》和<strong>《另一本》</strong>。'],
    ['用__attr__修饰，**注意：**对于', '用__attr__修饰，<strong>注意：</strong>对于'],
    ['a**"b"**c 2 ** 3 ** 4', 'a**&quot;b&quot;**c 2 ** 3 ** 4'],
  ])('parses emphasis in CJK text: %s', (source, html) => {
    for (const render of [renderPostMarkdown, renderCommentMarkdown]) {
      expect(render(source).replaceAll('&quot;', '"')).toContain(html.replaceAll('&quot;', '"'))
    }
  })

  test('ends an autolink at CJK punctuation', () => {
    const html = renderPostMarkdown(
      '请看 https://example.org/a?b=c。然后（https://example.org/页）继续',
    )
    expect(html).toContain('href="https://example.org/a?b=c"')
    expect(html).toContain('>https://example.org/页</a>）继续')
    const inBrackets = renderPostMarkdown('(参考:https://example.org/a_(b)を)を、見る')
    expect(inBrackets).toContain('>https://example.org/a_(b)を</a>)を、見る')
  })

  test('highlights code until the budget is used up', () => {
    const html = renderCommentMarkdown('```js\nconst a = "<b>"\n```')
    expect(html).toContain('<code class="language-js"><span class="hljs-keyword">const</span>')
    expect(html).toContain('&lt;b&gt;')
    const long = '```js\nconst a = 1\n```\n\n'.repeat(240)
    const coloured = renderCommentMarkdown(long).match(/hljs-keyword/g)?.length ?? 0
    expect(coloured).toBe(Math.floor(commentHighlightCharsMax / 'const a = 1'.length))
  })
})

describe('lineStart', () => {
  test('searches only the current paragraph', () => {
    const note = /\n {0,3}\[\^/
    expect(lineStart('ne line\n[^a]: a note\n\nMore', note)).toBe(8)
    expect(lineStart('ne line\n \n[^a]: a note', note)).toBeUndefined()
  })
})
