import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { png } from '../../../../support/files.ts'
import {
  anyPostAt,
  emptyForEach,
  importInto,
  postAt,
  writeInto,
} from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const page = (title: string, rows: string, body: string): string =>
  `<html><head><title>${title}</title><style>p {}</style></head><body><article id="0f1e" class="page sans"><header>
  <h1 class="page-title">${title}</h1><p class="page-description"></p><table class="properties"><tbody>${rows}</tbody></table></header>
  <div class="page-body">${body}</div></article></body></html>`
const row = (type: string, name: string, value: string): string =>
  `<tr class="property-row property-row-${type}"><th><span class="icon property-icon"><svg></svg></span>${name}</th><td>${value}</td></tr>`

test('imports properties, images and links from a Notion HTML export', async () => {
  const ids = ['0f1e2d3c4b5a69788796a5b4c3d2e1f0', '1a2b3c4d5e6f708192a3b4c5d6e7f809']
  const item = (text: string): string => `<ul class="bulleted-list"><li>${text}</li></ul>`
  writeInto(root, {
    [`Blog ${ids[0]}/Summer in Porto ${ids[1]}.html`]: page(
      'Summer in Porto',
      row('created_time', 'Erstellt', '<time>@June 18, 2024 12:29 PM</time>') +
        row(
          'multi_select',
          'Themen',
          '<span class="selected-value">slow trains</span><span class="selected-value">food</span>',
        ),
      `<p>See <a href="Bread%20${ids[0]}.html">bread</a>.</p>${item('One')}${item('Two')}
       <figure class="image"><a href="Summer%20in%20Porto%20${ids[1]}/Untitled.png"><img style="width:1px" src="Summer%20in%20Porto%20${ids[1]}/Untitled.png"/></a></figure>`,
    ),
    [`Blog ${ids[0]}/Summer in Porto ${ids[1]}/Untitled.png`]: png,
    [`Blog ${ids[0]}/Bread ${ids[0]}.html`]: page(
      'Bread',
      row('status', 'Status', '<span>Not started</span>'),
      '<p>Rye</p>',
    ),
  })
  expect(await importInto(blog, root)).toBe('created 2, updated 0, unchanged 0, failed 0')
  const post = await postAt(blog, 'summer-in-porto')
  expect(post).toMatchObject({
    title: 'Summer in Porto',
    tags: ['food', 'slow-trains'],
    publishedAt: '2024-06-18T12:29:00.000Z',
  })
  expect(post.body).toMatch(
    /^See \[bread\]\(\/posts\/bread\)\.\n\n- One\n- Two\n\n!\[\]\(\/media\/untitled-\w+\.png\)$/,
  )
  expect((await anyPostAt(blog, 'bread')).status).toBe('draft')
})
