import { expect, test } from 'vitest'

import { fillTemplate, type AroundText } from '../../../../src/web/http/pages/custom-fields.tsx'

const filled = (template: string, data: Record<string, readonly string[]>): AroundText =>
  fillTemplate(template, (name) => data[name] ?? [])

test('a URL field in a template works as an autolink and as a link target', () => {
  const { above } = filled('[Tickets]({{at}}) at {{at}}', {
    at: ['https://a.example/_b_(c)?d=e&f'],
  })
  const links = [...above.matchAll(/href="([^"]*)"/g)].map(([, address]) => address)
  expect(links).toEqual(Array.from({ length: 2 }, () => 'https://a.example/_b_(c)?d=e&amp;f'))
})

test.each([
  'javascript:alert(1)',
  'x) <img src=x onerror=alert(1)> [y](z',
  '"onmouseover="alert(1)',
])('templates escape a malicious field value: %s', (text) => {
  const { above } = filled('[Buy]({{line}}) ![{{line}}](a.png "{{line}}") {{line}}', {
    line: [text],
  })
  const tags = above
    .match(/<[^>]+>/g)
    ?.join(' ')
    .replace(/"[^"]*"/g, '""')
  expect(tags).not.toMatch(/\son\w+=|<script/)
  expect(above).not.toMatch(/(?:href|src)="javascript/)
})

test('a template line repeats per list item and is omitted for an empty field', () => {
  const data = { step: ['One', 'Two'], time: ['5'] }
  const { above, below } = filled('1. {{step}}\n\n{{text}}\n\nFor {{who}}\n\nIn {{time}} min', data)
  expect(above.match(/<li>\w+/g)).toEqual(['<li>One', '<li>Two'])
  expect(below.trim()).toBe('<p>In 5 min</p>')
})
