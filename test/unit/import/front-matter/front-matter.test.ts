import { describe, expect, test } from 'vitest'
import { readFrontMatter } from '../../../../src/import/front-matter/front-matter.ts'
import type {
  MetadataTable,
  MetadataValue,
} from '../../../../src/import/front-matter/parse-metadata.ts'

const plain = (value: MetadataValue): unknown => {
  if (typeof value === 'string') return value
  if (value instanceof Map) {
    return Object.fromEntries(
      [...(value as MetadataTable)].map(([name, one]) => [name, plain(one)]),
    )
  }
  return (value as readonly MetadataValue[]).map(plain)
}
const headOf = (text: string): unknown => {
  const read = readFrontMatter(text)
  return read.kind === 'head' ? plain(read.head) : read
}

describe('front matter', () => {
  test('YAML between dashes is read, and the text after it kept as it is', () => {
    expect(readFrontMatter('---\ntitle: Hello\n---\n\n\n  indented\ntext\n')).toEqual({
      kind: 'head',
      head: new Map([['title', 'Hello']]),
      body: '  indented\ntext\n',
    })
  })

  test.each([
    ['a number', 'title: 1.10', '1.10'],
    ['a year', 'title: 2020', '2020'],
    ['a truth', 'title: Yes', 'Yes'],
    ['a date with a zone', 'title: 2013-02-08T00:00:00+01:00', '2013-02-08T00:00:00+01:00'],
    ['quotes', `title: 'It''s: here'`, "It's: here"],
    ['a folded text', 'title: >\n  two\n  lines', 'two lines\n'],
  ])('a YAML scalar stays the text that stands there (%s)', (_what, source, expected) => {
    expect(headOf(`---\n${source}\n---\n`)).toEqual({ title: expected })
  })

  test('blanks of a page that it was copied from are blanks; in a value they stay', () => {
    const text = '---\ntitle:\u00A0A\u00A0b\ntags:\n\u00A0\u00A0-\u00A0x\n  - y\n---\nText'
    const read = readFrontMatter(text)
    expect(read.kind === 'head' && [...read.head]).toEqual([
      ['title', 'A\u00A0b'],
      ['tags', ['x', 'y']],
    ])
  })

  test('names are compared without case, the first of two wins', () => {
    expect(headOf('---\nTitle: One\ntitle: Two\n---\n')).toEqual({ title: 'One' })
  })

  test.each(['~', 'null', '""', ''])('a value that says nothing is left out (%s)', (value) => {
    expect(headOf(`---\ntitle: ${value}\nslug: s\n---\n`)).toEqual({ slug: 's' })
  })

  test('TOML between plus signs is read: tables, lists, local and zoned times as written', () => {
    const source = `+++
title = "Hello"
date = 2020-01-31
updated = 2020-01-31T10:00:00+02:00
draft = true
[taxonomies]
tags = ["a", "b"]
+++
Text`
    expect(headOf(source)).toEqual({
      title: 'Hello',
      date: '2020-01-31',
      updated: '2020-01-31T10:00:00.000+02:00',
      draft: 'true',
      taxonomies: { tags: ['a', 'b'] },
    })
  })

  test.each([
    ['no fence', 'Just a text\n---\nwith a rule'],
    ['a rule that nothing closes', '---\nProse goes on, and on.\n'],
    ['prose between two rules', '---\nOnly some words here.\n---\nmore'],
    ['prose that is broken YAML', '---\n*emphasis* and [a link](x)\n---\n'],
  ])('a text that only looks like a head is a text (%s)', (_what, text) => {
    expect(readFrontMatter(text)).toEqual({ kind: 'none', body: text })
  })

  test.each([
    ['a list', '---\n- a\n- b\n---\n', /is a list/],
    ['no closing line', '---\ntitle: A\n\nText', /no closing line/],
    ['broken TOML', '+++\ntitle = Hello\n+++\n', /^broken TOML.*line 2/],
    ['data of Clojure', '{:title "A"\n :draft? true}\n\nText', /Clojure/],
    ['broken JSON', '{ "title": "A", }\nText', /^broken JSON/],
    ['TOML without an end', '+++\ntitle = "A"\n', /no closing line/],
    ['a program', '---js\nconst title = "A"\n---\nText', /is a program \(js\), and is not run/],
    [
      'aliases that explode',
      `---\na: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]\nd: [*c,*c,*c,*c,*c,*c,*c,*c,*c]\n---\n`,
      /^broken YAML/,
    ],
  ])('what cannot be read is named, never a text (%s)', (_what, text, reason) => {
    const read = readFrontMatter(text)
    expect(read.kind).toBe('broken')
    expect(read.kind === 'broken' && read.reason).toMatch(reason)
    expect(read.kind === 'broken' && read.reason).not.toContain('\n')
  })

  test.each([
    ['a colon', 'title: Bread: how I bake it', 'Bread: how I bake it'],
    ['a colon at its end', 'title: What I need:', 'What I need:'],
    ['a bracket', 'title: [Review] A good oven', '[Review] A good oven'],
    ['an @', 'title: @ann and me', '@ann and me'],
    ['a star', 'title: *Really* good', '*Really* good'],
    ['a backtick', 'title: `make` it', '`make` it'],
    ['a percent sign', 'title: %d of it', '%d of it'],
    ['quotes within quotes', 'title: "He said "yes" to me"', 'He said "yes" to me'],
    ['an apostrophe within them', "title: 'It's here'", "It's here"],
    ['a word in quotes', 'title: "Yes" he said', '"Yes" he said'],
    ['two words in quotes', 'title: "A" and "B"', '"A" and "B"'],
    ['an open quote', 'title: "Hello', 'Hello'],
    ['a value that goes on', 'title: "It goes\non here."', 'It goes on here.'],
  ])('what people write with %s is the value, and is told', (_what, line, title) => {
    const read = readFrontMatter(`---\n${line}\ndate: 2020-01-01\ntags:\n  - a\n  - b\n---\nText`)
    expect(read).toMatchObject({ kind: 'head', body: 'Text' })
    expect(read.kind === 'head' && [...read.head]).toEqual([
      ['title', title],
      ['date', '2020-01-01'],
      ['tags', ['a', 'b']],
    ])
    expect(read.kind === 'head' && read.odd).toEqual([line.split('\n')[0]])
  })

  test.each([
    ['title: A\n draft: true'],
    ['title: A\n\tdraft: true'],
    ['title: A\ndraft:true'],
    ['title: A\ndraft = true'],
    ['title: A: b\ndraft true'],
    ['title: A\ndraft: true\ndraft: false'],
    ['title: "A\ndraft: true'],
  ])('a slip of the pen hides no line that says draft: %j', (source) => {
    const read = readFrontMatter(`---\n${source}\n---\nText`)
    const draft = read.kind === 'head' ? read.head.get('draft') : undefined
    expect([draft].flat()).toContain('true')
  })

  test.each([
    ['blank lines', '\n \n---\ntitle: A\n---\nText'],
    ['a remark', '<!-- for the linter -->\n---\ntitle: A\n---\nText'],
    ['signs that nobody sees', '\u200B\uFEFF---\ntitle: A\n---\nText'],
    ['more dashes', '-----\ntitle: A\n-----\nText'],
    ['dashes that a program made long', '\u2014-\ntitle: A\n\u2014-\nText'],
    ['its language', '---yaml\ntitle: A\n---\nText'],
    ['TOML between dashes', '---toml\ntitle = "A"\n---\nText'],
    ['JSON between dashes', '---json\n{ "title": "A" }\n---\nText'],
    ['JSON of Hexo', ';;;\n"title": "A"\n;;;\nText'],
    ['JSON of Hugo after a blank line', '\n{\n  "title": "A"\n}\n\nText'],
    ['nothing before it, and dashes behind it', 'title: A\n---\nText'],
    ['nothing around it', 'Title: A\n\nText'],
    ['a remark around it', '<!--\n.. title: A\n-->\n\nText'],
    ['a remark around indented names', '<!--\n    .. title: A\n    .. slug:\n-->\n\nText'],
    ['two dots before its names', '.. title: A\n\nText'],
  ])('a head is one with %s', (_what, text) => {
    expect(readFrontMatter(text)).toMatchObject({ kind: 'head', body: 'Text' })
    expect(headOf(text)).toEqual({ title: 'A' })
  })

  test('without dashes, values are texts as they are; what is indented goes on', () => {
    const text = 'Title: "A": b\nSummary: One\n    and two\nTags: a, b\nTags: c\n\nText: more\n'
    expect(headOf(text)).toEqual({ title: '"A": b', summary: 'One and two', tags: ['a, b', 'c'] })
  })

  test.each([
    'Note: this is a text.\n\nMore',
    'Title: of a chapter\n====\nMore',
    'Warning: hot\nDate: today\n\nMore',
    '\u2014 said she\n\nMore',
  ])('words with a colon are words: %j', (text) => {
    expect(readFrontMatter(text)).toEqual({ kind: 'none', body: text })
  })

  test('an empty head is a head', () => {
    expect(headOf('---\n---\nText')).toEqual({})
  })
})
