import { expect, test } from 'vitest'

import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { anyPostAt, emptyForEach, importInto, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

const body = '<!-- buttondown-editor-mode: plaintext -->## Frost\n\nCover the beds.'

test.each(['', 'export/'])(
  'a table in "%s" supplies titles, dates and statuses',
  async (folder) => {
    const drafts = ['undated', 'failed', 'paid', 'unlisted']
    writeInto(root, {
      [`${folder}emails.csv`]: [
        'subject,publish_date,status,email_type,slug',
        '"Frost, again",2021-03-04 06:00:00+00:00,sent,public,sent',
        'A,,,,undated',
        'B,2021-03-05,errored,public,failed',
        'C,2021-03-06,sent,premium,paid',
      ].join('\n'),
      ...Object.fromEntries(
        ['sent', ...drafts].map((name) => [`${folder}emails/${name}.md`, body]),
      ),
    })
    await importInto(blog, root)
    expect(await anyPostAt(blog, 'sent')).toMatchObject({
      title: 'Frost, again',
      publishedAt: '2021-03-04T06:00:00.000Z',
      status: 'published',
      body: expect.stringMatching(/^## Frost/),
    })
    for (const slug of drafts) expect((await anyPostAt(blog, slug)).status, slug).toBe('draft')
  },
)

test('a Buttondown email without its table is a draft, and an unread table is reported', async () => {
  writeInto(root, { 'frost.md': body, 'other.csv': 'a,b\n1,2' })
  const notes: string[] = []
  await importInto(blog, root, notes)
  expect((await anyPostAt(blog, 'frost')).status).toBe('draft')
  expect(notes).toContain('CSV files that were not read')
})
