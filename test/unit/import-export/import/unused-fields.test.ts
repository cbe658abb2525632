import { join } from 'node:path'
import { expect, test } from 'vitest'

import { formatNotes } from '../../../../src/import-export/import/import-report.ts'
import { openImport } from '../../../../src/import-export/import/open-import.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { emptyForEach, recordingListener, writeInto } from '../../../support/import-into.ts'
import { realClock } from '../../../support/real-clock.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

/** @returns the lines about unused fields in the admin's report: that of the summary, and that of the details. */
async function report(
  files: Record<string, string>,
  path = '',
  isDryRun = true,
): Promise<string[]> {
  writeInto(root, files)
  const opened = await openImport(join(root, path), {
    format: undefined,
    html: 'markdown',
    media: undefined,
  })
  const result = await opened.run({
    blog,
    clock: realClock(),
    listener: recordingListener(),
    isDryRun,
  })
  await opened.close()
  return formatNotes(result, false, result.noted).flatMap(
    (line) => /^unused fields: (.*)/.exec(line)?.[1] ?? [],
  )
}

const post = (fields: string): string => `---\ntitle: Pond\n${fields}\n---\nWet.\n`

test.each([
  ['mood: calm', 'mood (1)'],
  ['twitter: {card: summary, site: ""}', 'twitter.card (1)'],
  ['gallery:\n  - file: a.jpg\n  - file: b.jpg', 'gallery.file (1)'],
  ['author: {name: Ann, shoe: 38}', 'author.shoe (1)'],
  ['summary: One\nabstract: Two', 'abstract (1)'],
  // Read, but rejected.
  ['type: recipe', 'type (1)'],
  ['status: evergreen', 'status (1)'],
  ['lang: not a language', 'lang (1)'],
  ['date: 2020-01-02\nlastmod: soon', 'lastmod (1)'],
  ['date: 2020-01-02\npublishDate: 2020-01-02\ncreated: 2019-01-01', 'created (1)'],
  ['date: 2020-01-02\npublishDate: 2099-01-01', 'date (1)'],
  ['date: Last Modified\ncreated: 2019-01-01', 'created (1)'],
  ['cover: {image: missing.png, alt: Newt}', 'cover.alt (1), cover.image (1)'],
  ['audio: https://a.example/a.mp3\nvideo: https://a.example/b.mp4', 'video (1)'],
])('the report names what is unused of %j', async (fields, line) => {
  expect((await report({ 'a.md': post(fields) }))[0]).toBe(line)
})

test.each([
  ['a.md', {}],
  ['content/posts/a.md', { 'hugo.toml': 'title = "A"' }],
  ['_posts/2020-01-02-a.md', { '_config.yml': 'title: A' }],
  ['posts/a.md', { '.eleventy.js': 'module.exports = () => ({})' }],
])('the fields that %s uses, and bookkeeping, are not reported', async (path, site) => {
  const fields = `mood: calm
layout: post
type: post
date: 2020-01-02
last_modified_at: 2020-02-03
draft: false
comments: true
lang: pt_br
translationKey: pond
slug: pond
aliases: [/old/]
tags: [frogs]
author: {name: Ann}
description: About it
canonical_url: https://a.example/pond
link: https://a.example/other
cover: {image: "https://a.example/a.png", alt: Newt, caption: At dusk, credit: Bo}`
  expect((await report({ ...site, [path]: post(fields) }))[0]).toBe('mood (1)')
})

test.each(['content/a.md', 'content/posts/a.md'])(
  '%s reports the dates that lose',
  async (path) => {
    const dates =
      'date: 2020-01-02\npublishDate: 2020-01-03\nlastmod: 2020-01-04\nupdated: 2020-01-05'
    const [line] = await report({ 'hugo.toml': 'title = "A"', [path]: post(dates) })
    expect(line).toBe('lastmod (1), publishdate (1)')
  },
)

test('a repeated import counts the posts of each field, and the summary omits rare names', async () => {
  const many = Array.from({ length: 300 }, (_, n) => `field${n}: x`).join('\n')
  const files = { 'a.md': post(`${many}\nzone: x`), 'b.md': post('zone: y') }
  await report(files, '', false)
  const [summary, details] = await report({}, '', false)
  expect(summary).toMatch(/^zone \(2\), field0 \(1\), .{0,700} and 261 more$/)
  expect(details?.split(', ')).toHaveLength(301)
})

test('WordPress meta is reported, whether it is a custom field or plugin data', async () => {
  const meta = Object.entries({
    source: 'Ann',
    _price: '5',
    _edit_lock: '1:1',
    _wp_old_slug: 'lake',
    blank: '',
  }).map(
    ([key, value]) =>
      `<wp:postmeta><wp:meta_key>${key}</wp:meta_key><wp:meta_value>${value}</wp:meta_value></wp:postmeta>`,
  )
  const wxr = `<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><item><title>Pond</title>${meta.join('')}</item></channel></rss>`
  expect((await report({ 'a.xml': wxr }, 'a.xml'))[0]).toBe('_price (1), source (1)')
})
