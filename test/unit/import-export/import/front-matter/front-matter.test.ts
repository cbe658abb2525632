import { describe, expect, test } from 'vitest'
import { readFrontMatter } from '../../../../../src/import-export/import/front-matter/front-matter.ts'
import type {
  MetadataTable,
  MetadataValue,
} from '../../../../../src/import-export/import/front-matter/parse-metadata.ts'

const plain = (value: MetadataValue): unknown => {
  if (typeof value === 'string') return value
  if (value instanceof Map) {
    return Object.fromEntries(
      [...(value as MetadataTable)].map(([name, one]) => [name, plain(one)]),
    )
  }
  return (value as readonly MetadataValue[]).map(plain)
}
const parse = (text: string): unknown => {
  const read = readFrontMatter(text)
  return read.kind === 'metadata' ? plain(read.metadata) : read
}

describe('readFrontMatter', () => {
  test('parses YAML and leaves the body unchanged', () => {
    expect(readFrontMatter('---\ntitle: Hello\n---\n\n\n  indented\ntext\n')).toEqual({
      kind: 'metadata',
      metadata: new Map([['title', 'Hello']]),
      body: '  indented\ntext\n',
    })
  })

  test.each([
    ['a number', 'title: 1.10', '1.10'],
    ['a year', 'title: 2020', '2020'],
    ['a boolean', 'title: Yes', 'Yes'],
    ['a date with a zone', 'title: 2013-02-08T00:00:00+01:00', '2013-02-08T00:00:00+01:00'],
    ['quotes', `title: 'It''s: here'`, "It's: here"],
    ['a folded scalar', 'title: >\n  two\n  lines', 'two lines\n'],
  ])('keeps a YAML scalar as a string (%s)', (_what, source, expected) => {
    expect(parse(`---\n${source}\n---\n`)).toEqual({ title: expected })
  })

  test('accepts non-breaking spaces as YAML whitespace, but keeps them inside values', () => {
    const text = '---\ntitle:\u00A0A\u00A0b\ntags:\n\u00A0\u00A0-\u00A0x\n  - y\n---\nText'
    const read = readFrontMatter(text)
    expect(read.kind === 'metadata' && [...read.metadata]).toEqual([
      ['title', 'A\u00A0b'],
      ['tags', ['x', 'y']],
    ])
  })

  test('treats keys as case-insensitive, and uses the first duplicate', () => {
    expect(parse('---\nTitle: One\ntitle: Two\n---\n')).toEqual({ title: 'One' })
  })

  test.each(['~', 'null', '""', ''])('omits an empty value (%s)', (value) => {
    expect(parse(`---\ntitle: ${value}\nslug: s\n---\n`)).toEqual({ slug: 's' })
  })

  test('parses TOML tables, lists, and local and zoned dates', () => {
    const source = `+++
title = "Hello"
date = 2020-01-31
updated = 2020-01-31T10:00:00+02:00
draft = true
[taxonomies]
tags = ["a", "b"]
+++
Text`
    expect(parse(source)).toEqual({
      title: 'Hello',
      date: '2020-01-31',
      updated: '2020-01-31T10:00:00.000+02:00',
      draft: 'true',
      taxonomies: { tags: ['a', 'b'] },
    })
  })

  test.each([
    ['no fence', 'Just a text\n---\nwith a rule'],
    ['an unclosed thematic break', '---\nProse goes on, and on.\n'],
    ['prose between two thematic breaks', '---\nOnly some words here.\n---\nmore'],
    ['prose that is broken YAML', '---\n*emphasis* and [a link](x)\n---\n'],
  ])('treats text that only resembles front matter as body (%s)', (_what, text) => {
    expect(readFrontMatter(text)).toEqual({ kind: 'none', body: text })
  })

  test.each([
    ['a list', '---\n- a\n- b\n---\n', /is a list/],
    ['no closing line', '---\ntitle: A\n\nText', /no closing line/],
    ['malformed TOML', '+++\ntitle = Hello\n+++\n', /^invalid TOML.*line 2/],
    ['EDN', '{:title "A"\n :draft? true}\n\nText', /Clojure/],
    ['malformed JSON', '{ "title": "A", }\nText', /^invalid JSON/],
    ['unclosed TOML', '+++\ntitle = "A"\n', /no closing line/],
    ['JavaScript', '---js\nconst title = "A"\n---\nText', /is code \(js\), which is not executed/],
    [
      'an alias bomb',
      `---\na: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]\nd: [*c,*c,*c,*c,*c,*c,*c,*c,*c]\n---\n`,
      /^invalid YAML/,
    ],
  ])(
    'reports unreadable front matter instead of treating it as body (%s)',
    (_what, text, reason) => {
      const read = readFrontMatter(text)
      expect(read.kind).toBe('broken')
      expect(read.kind === 'broken' && read.reason).toMatch(reason)
      expect(read.kind === 'broken' && read.reason).not.toContain('\n')
    },
  )

  test.each([
    ['a colon', 'title: Bread: how I bake it', 'Bread: how I bake it'],
    ['a trailing colon', 'title: What I need:', 'What I need:'],
    ['a bracket', 'title: [Review] A good oven', '[Review] A good oven'],
    ['an @', 'title: @ann and me', '@ann and me'],
    ['an asterisk', 'title: *Really* good', '*Really* good'],
    ['a backtick', 'title: `make` it', '`make` it'],
    ['a percent sign', 'title: %d of it', '%d of it'],
    ['quotes within quotes', 'title: "He said "yes" to me"', 'He said "yes" to me'],
    ['an apostrophe in single quotes', "title: 'It's here'", "It's here"],
    ['a word in quotes', 'title: "Yes" he said', '"Yes" he said'],
    ['two words in quotes', 'title: "A" and "B"', '"A" and "B"'],
    ['an unclosed quote', 'title: "Hello', 'Hello'],
  ])('reads an invalid YAML value with %s literally and reports it', (_what, line, title) => {
    const read = readFrontMatter(`---\n${line}\ndate: 2020-01-01\ntags:\n  - a\n  - b\n---\nText`)
    expect(read).toMatchObject({ kind: 'metadata', body: 'Text' })
    expect(read.kind === 'metadata' && [...read.metadata]).toEqual([
      ['title', title],
      ['date', '2020-01-01'],
      ['tags', ['a', 'b']],
    ])
    expect(read.kind === 'metadata' && read.invalidLines).toEqual([line.split('\n')[0]])
  })

  test.each([
    ['title: A\n draft: true'],
    ['title: A\n\tdraft: true'],
    ['title: A\ndraft:true'],
    ['title: A\ndraft = true'],
    ['title: A: b\ndraft true'],
    ['title: A\ndraft: true\ndraft: false'],
    ['title: "A\ndraft: true'],
  ])('finds the draft flag despite a typo: %j', (source) => {
    const read = readFrontMatter(`---\n${source}\n---\nText`)
    const draft = read.kind === 'metadata' ? read.metadata.get('draft') : undefined
    expect([draft].flat()).toContain('true')
  })

  test.each([
    ['blank lines', '\n \n---\ntitle: A\n---\nText'],
    ['a leading comment', '<!-- for the linter -->\n---\ntitle: A\n---\nText'],
    ['invisible characters', '\u200B\uFEFF---\ntitle: A\n---\nText'],
    ['more dashes', '-----\ntitle: A\n-----\nText'],
    ['em dashes', '\u2014-\ntitle: A\n\u2014-\nText'],
    ['a language name', '---yaml\ntitle: A\n---\nText'],
    ['TOML between dashes', '---toml\ntitle = "A"\n---\nText'],
    ['JSON between dashes', '---json\n{ "title": "A" }\n---\nText'],
    ["Hexo's JSON delimiters", ';;;\n"title": "A"\n;;;\nText'],
    ["Hugo's JSON after a blank line", '\n{\n  "title": "A"\n}\n\nText'],
    ['only a closing delimiter', 'title: A\n---\nText'],
    ['no delimiters', 'Title: A\n\nText'],
    ['an enclosing comment', '<!--\n.. title: A\n-->\n\nText'],
    ['indented keys in a comment', '<!--\n    .. title: A\n    .. slug:\n-->\n\nText'],
    ['reST comment prefixes', '.. title: A\n\nText'],
  ])('recognises front matter with %s', (_what, text) => {
    expect(readFrontMatter(text)).toMatchObject({ kind: 'metadata', body: 'Text' })
    expect(parse(text)).toEqual({ title: 'A' })
  })

  test('reads undelimited values literally and joins indented lines', () => {
    const text = 'Title: "A": b\nSummary: One\n    and two\nTags: a, b\nTags: c\n\nText: more\n'
    expect(parse(text)).toEqual({ title: '"A": b', summary: 'One and two', tags: ['a, b', 'c'] })
  })

  test.each([
    'Note: this is a text.\n\nMore',
    'Title: of a chapter\n====\nMore',
    'Warning: hot\nDate: today\n\nMore',
    '\u2014 said she\n\nMore',
  ])('treats prose with a colon as body: %j', (text) => {
    expect(readFrontMatter(text)).toEqual({ kind: 'none', body: text })
  })

  test('accepts empty front matter', () => {
    expect(parse('---\n---\nText')).toEqual({})
  })
})
