import { Context } from 'liquidjs'
import { describe, expect, test } from 'vitest'

import { createEngine } from '../../../../../src/web/http/themes/liquid-engine.ts'
import { trustHtml } from '../../../../../src/web/http/themes/template-escaping.ts'

const title = `Ana's <x> & co`
const escaped = 'Ana&#39;s &lt;x&gt; &amp; co'
const html = '<p>Salt &amp; tea</p>\n<p>Two</p>\n'
const escapedHtml = '&lt;p&gt;Salt &amp;amp; tea&lt;/p&gt;\n&lt;p&gt;Two&lt;/p&gt;\n'
const liquid = createEngine({ 'value.liquid': '{{ value }}' })

function render(source: string, values: object = {}): string {
  const post = { title, html: trustHtml(html) }
  const globals = { title, post, posts: [post, { title, html: trustHtml(html) }], ...values }
  const context = new Context({}, liquid.options, { sync: true, globals }, { liquid })
  return String(liquid.renderSync(liquid.parse(source), context))
}

const capture = (content: string): string => `{% capture c %}${content}{% endcapture %}`
const captured = capture('{{ title }}')

describe('text', () => {
  test.each([
    '{{ title }}',
    '{{ title | escape }}',
    '{{ title | escape | xml_escape | escape_once }}',
    '{% assign text = title | escape %}{{ text }}',
    '{% echo title | escape %}',
    '{% cycle title, 1 %}',
    `${captured}{{ c }}`,
    `${captured}{{ c | escape }}`,
    `${captured}{{ c | strip_html | strip | truncate: 14 }}`,
    `${captured}{{ c | default: 'none' }}`,
    `${captured}${capture('{{ c }}')}{% echo c %}`,
    `${captured}{% cycle c, 1 %}`,
    `${captured}{% render 'value', value: c %}`,
    `${capture('<b>{{ title }}</b>')}{{ c | strip_html }}`,
    `${capture('{{ title }},{{ title }}')}{{ c | split: ',' | sort | uniq | join }}`,
    `${capture('{{ title | raw }}')}{{ c }}`,
  ])('is escaped exactly once in %s', (source) => {
    expect(render(source)).toBe(escaped)
  })

  test.each([
    ['{{ post.html | strip_html | truncate: 10, "" }}', 'Salt &amp; tea'],
    ['{{ post.html | split: "</p>" | first | strip_html }}', 'Salt &amp; tea'],
    ['{{ caption | upcase }}', 'A &amp; B'],
    ['{{ "&copy; & <" | escape_once }}', '&copy; &amp; &lt;'],
    [`${capture('{{ "a&b" }}')}{{ c | url_encode }}`, 'a%26b'],
  ])('has its entities decoded for filters in %s', (source, expected) => {
    expect(render(source, { caption: trustHtml('a &amp; b') })).toBe(expected)
  })

  test('is not markup even if it equals trusted HTML', () => {
    const source = '{{ title }}|{{ post.html | concat: title | last }}'
    expect(render(source, { title: html })).toBe(`${escapedHtml}|${escapedHtml}`)
  })

  test.each([
    [`${captured}{{ c | raw }}`, escaped],
    [`${captured}{{ c | slugify: 'none', true | raw }}`, escaped],
    ['{{ title | escape | newline_to_br | raw }}', escaped],
    ['{{ post.html | strip_html | raw }}', 'Salt &amp; tea\nTwo\n'],
    ['{{ title | raw }}', title],
    ['{% echo title | raw %}', title],
    ['{% cycle title | raw %}', title],
  ])('is Liquid’s own result with raw in %s', (source, expected) => {
    expect(render(source)).toBe(expected)
  })
})

describe('trusted HTML', () => {
  test.each([
    '{{ post.html }}',
    '{{ post.html | raw }}',
    '{% echo post.html %}',
    '{% cycle post.html, 1 %}',
    '{% render "value", value: post.html %}',
    '{{ post.html | default: "none" }}',
    '{{ nothing | default: post.html }}',
    '{{ post.html | replace: "absent", title }}',
    '{{ posts | map: "html" | last }}',
    '{{ posts | map: "html" | uniq | join }}',
    '{% assign groups = posts | group_by: "html" %}{% for group in groups %}{{ group.name }}{% endfor %}',
    `${capture('{{ post.html | raw }}')}{{ c }}`,
  ])('is printed as it is in %s', (source) => {
    expect(render(source)).toBe(html)
  })

  test.each([
    ['{{ post.html | strip | append: title }}', html.trim() + escaped],
    [`${capture('<b>{{ title }}</b>')}{{ c }}`, `<b>${escaped}</b>`],
    ['{{ title | append: "\\n" | newline_to_br }}', `${escaped}<br />\n`],
  ])('is joined with escaped text in %s', (source, expected) => {
    expect(render(source)).toBe(expected)
  })

  test.each([
    'truncate: 9',
    'slice: 0, 2',
    'replace: "Salt", title',
    'split: "Salt" | first',
    'strip | rstrip: ">"',
    'escape',
  ])('becomes text after %s', (filters) => {
    expect(render(`{{ post.html | ${filters} }}`)).toMatch(/^&lt;p[^<>]*$/)
  })

  test.each([
    '{{ value | json | raw }} {{ values | json | raw }}',
    '{% if value == blank %}b{% endif %}{% if value == empty %}e{% endif %}{% if value == "" %}s{% endif %}',
    '{% if value contains "&amp;" %}yes{% endif %}',
    '{{ value.size }} {{ value | size }} {{ value.source }} {{ value.html }} {{ value.text }}',
    '{% case value %}{% when plain %}same{% endcase %}',
    '{% assign parts = value | split: "&" %}{% for part in parts %}[{{ part | raw }}]{% endfor %}',
    '{{ value | replace: "<p>", "<p lang=en>" | default: "none" | raw }}',
  ])('behaves like a string in %s', (source) => {
    for (const plain of [html, 'a &amp; b', ' \n', '']) {
      const renderWith = (value: unknown): string =>
        render(source, { value, plain, values: [{ value }] })
      expect(renderWith(trustHtml(plain))).toBe(renderWith(plain))
    }
  })
})

describe('JSON', () => {
  test.each(['json', 'jsonify', 'inspect'])('from %s cannot end a script element', (name) => {
    const json = render(`{{ post | ${name} | raw }}`)
    expect(json).not.toMatch(/[<>&]/)
    expect(JSON.parse(json)).toEqual({ title, html })
  })

  test('from jsonify can be indented, and from json is null for a missing value', () => {
    const source = '{{ list | jsonify: 1 | raw }} {{ nothing | json }}'
    expect(render(source, { list: [1] })).toBe('[\n 1\n] null')
  })
})

test('no chain of filters and tags without raw turns a title into markup', () => {
  let seed = 1
  const pick = <T>(items: readonly T[]): T => {
    seed = (seed * 48_271) % 2_147_483_647
    return items[seed % items.length] as T
  }
  const tag = '<x onload="x">'
  const titles = [
    tag,
    '&lt;x onload=&#34;x&#34;&gt;',
    encodeURIComponent(tag),
    btoa(tag),
    `\n${tag}`,
  ]
  const names = Object.keys(liquid.filters).filter((name) => !/^(?:raw|sample)$/.test(name))
  const risky = names.filter((name) => /decode|escape|html|br$|pend|join|default|strip/.test(name))
  const values = ['title', 'v', 'post.html', 'posts']
  const args = ['', '', ': title', ': v', ': post.html', ': 9', ': "title"', ': "p", title']
  const filter = (): string => {
    const name = pick(pick([names, risky]))
    const expression = `: "i", "${pick(['i', 'title | url_decode', 'v | newline_to_br'])}"`
    return ` | ${name}${name.endsWith('_exp') ? expression : pick(args)}`
  }
  const step = (): string => {
    const chain = pick(values) + Array.from({ length: pick([1, 2, 3]) }, filter).join('')
    return pick([
      `{% assign v = ${chain} %}`,
      `{% capture v %}{{ ${chain} }}{% endcapture %}`,
      `{% capture v %}<b>{% echo ${chain} %}</b>{% endcapture %}`,
    ])
  }
  const print = '{{ v }}{% echo v %}{% cycle v %}{% for i in v %}{{ i }}{{ i.name }}{% endfor %}'
  let rendered = 0
  for (let run = 0; run < 3_000; run++) {
    const source = step() + print + step() + print
    const hostile = pick(titles)
    let output: string
    try {
      output = render(source, { title: hostile, posts: [{ title: hostile }] })
    } catch {
      // Some filters reject their arguments.
      continue
    }
    rendered++
    const rest = output.replace(/<\/?[bp]>|<br ?\/>/g, '')
    if (/[<>"]/.test(rest)) expect.fail(`${source} printed ${output}`)
  }
  expect(rendered).toBeGreaterThan(1_500)
})
