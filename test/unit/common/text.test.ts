import { describe, expect, test } from 'vitest'

import {
  isBlank,
  oneLine,
  normaliseWebUrl,
  normaliseUrlOrPath,
} from '../../../src/common/encoding/text.ts'

describe('normaliseWebUrl', () => {
  test.each([
    ['mara.example.org', 'https://mara.example.org'],
    [' www.mara.example:8080/a?b=c#d ', 'https://www.mara.example:8080/a?b=c#d'],
    ['müller.example', 'https://müller.example'],
    ['//cdn.example/x', 'https://cdn.example/x'],
    ['https://mara.example', 'https://mara.example'],
    ['HTTP://mara.example/', 'HTTP://mara.example/'],
    ['http://localhost:3000', 'http://localhost:3000'],
    ['http:mara.example', 'http://mara.example/'],
    ['https://mara.example/a b', 'https://mara.example/a%20b'],
  ])('converts %j to %j', (input, url) => {
    expect(normaliseWebUrl(input)).toBe(url)
    expect(normaliseWebUrl(url)).toBe(url)
  })

  test.each([
    ...[
      'javascript:alert(1)',
      'java\nscript:alert(1)',
      ' javascript:alert(1)//a.example',
      'data:,x',
    ],
    ...['vbscript.example:alert(1)', 'mara@mara.example', 'mailto:mara@mara.example', '', 'none'],
    ...[
      'n/a',
      'my site',
      'e.g.',
      '1.5',
      'ftp://a.example',
      'https://',
      'file:///etc/passwd',
      '/about',
    ],
  ])('rejects %j', (input) => {
    expect(normaliseWebUrl(input)).toBeUndefined()
  })

  test('still accepts a non-ASCII host after 30,000 calls', () => {
    for (let calls = 0; calls < 30_000; calls++) {
      if (normaliseWebUrl('https://müller.example') === undefined) expect.fail(`call ${calls}`)
    }
  })

  test('normaliseUrlOrPath accepts local paths but not protocol-relative URLs', () => {
    expect(normaliseUrlOrPath('/about')).toBe('/about')
    expect(normaliseUrlOrPath('/\\evil.example')).toBeUndefined()
    expect(normaliseUrlOrPath('//other.example/x')).toBeUndefined()
  })
})

describe('text normalisation', () => {
  test.each([
    [' two\r\nlines\u2028and\u0085more ', 'two lines and more'],
    ['bell\u0007 and \u0000nothing', 'bell and nothing'],
    ['half \ud83d a letter', 'half a letter'],
    ['whole \u{1f600}', 'whole \u{1f600}'],
    ['e\u0301', 'é'],
    ['&amp; stays as it was typed', '&amp; stays as it was typed'],
  ])('oneLine converts %j to %j', (input, line) => {
    expect(oneLine(input)).toBe(line)
    expect(oneLine(line)).toBe(line)
  })

  test('isBlank is true only for text without visible characters', () => {
    for (const text of ['', ' \n', '\u200b\u2060', '\u00ad', '\u3164'])
      expect(isBlank(text)).toBe(true)
    for (const text of ['.', '👩‍💻', '0', 'ـ']) expect(isBlank(text)).toBe(false)
  })
})
