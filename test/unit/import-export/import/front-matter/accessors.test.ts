import { describe, expect, test } from 'vitest'

import { normaliseTags } from '../../../../../buckets/names.ts'
import { readFrontMatter } from '../../../../../src/import-export/import/front-matter/front-matter.ts'
import {
  findAuthors,
  toByline,
  readTags,
} from '../../../../../src/import-export/import/front-matter/accessors.ts'

const parse = (yaml: string) => {
  const read = readFrontMatter(`---\n${yaml}\n---\n`)
  if (read.kind !== 'metadata') throw new Error('no front matter found')
  return read.metadata
}

describe('toByline', () => {
  test.each([
    ['author: Isaac Z. Schlueter', 'Isaac Z. Schlueter'],
    ["author: 'Rod Vagg (@rvagg)'", 'Rod Vagg (@rvagg)'],
    ['authors: [Ann, Ben]', 'Ann, Ben'],
    ['authors:\n  - name: Ann\n    url: https://a.example\n  - Ben', 'Ann, Ben'],
    ['author: {name: Ann, email: a@b.example}', 'Ann'],
    ['author: Ann\nauthors: [Ben]', 'Ann'],
    ['authors: [Ann, Ann]', 'Ann'],
    ['author: Ana and Ben', 'Ana and Ben'],
    ['author: {name: Parks & Gardens}', '"Parks & Gardens"'],
    ['authors: [Ann, "Mia Roy, MPH"]', 'Ann, Mia Roy,\\ MPH'],
    ['authors: [Ann, "Ben Lee, Jr."]', 'Ann, Ben Lee, Jr.'],
    ['authors: ["Ann <a@b.example>", ben@b.example]', 'Ann, ben'],
    ['taxonomies: {authors: [Ann, Ben]}', 'Ann, Ben'],
    ['author: true\nextra: {author: {name: Ann}}', 'Ann'],
    ['author: Ben\nparams: {author: Ann}', 'Ben'],
    ['author: []', ''],
    ['title: x', ''],
  ])('reads the authors in %s', (yaml, author) => {
    expect(toByline(findAuthors(parse(yaml)), [])).toBe(author)
  })
})

describe('readTags', () => {
  test.each([
    ['category: release', ['release']],
    ['tags: [Node, "Event Loop"]\ncategory: Node', ['event-loop', 'node']],
    ['tags: a, b ,c', ['a', 'b', 'c']],
    ['tags: شعر، حزن', ['حزن', 'شعر']],
    ['tags: [料理、パン]', ['パン', '料理']],
    ['tags: slow trains; Q&amp;A', ['q&a', 'slow-trains']],
    ['tags: recipes|bread', ['bread', 'recipes']],
    ['tags: Event Loop', ['event-loop']],
    ['tags: "#one #two"', ['one', 'two']],
    ['tags: "#one"', ['one']],
    ['categories:\n  - name: News\n  - Old', ['news', 'old']],
    ['taxonomies:\n  tags: [a]\n  categories: [b]', ['a', 'b']],
    ['tags: [2020, 1.10, true]', ['1.10', '2020', 'true']],
    ['tags: [C/C++, ""]', ['c/c++']],
    ['tags: [Ünï, ünï]', ['ünï']],
    ['tags:', []],
  ])('reads the tags in %s', (yaml, tags) => {
    expect(normaliseTags(readTags(parse(yaml))).tags).toEqual(tags)
  })
})
