/** Pages in w3m, which approximates what users of text browsers and braille displays get. */

import { spawn, spawnSync } from 'node:child_process'
import { text as wholeText } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { importedBlogUrl, serveSample, type ServedSample } from './blogs.ts'

const hasW3m = spawnSync('w3m', ['-version']).status === 0
if (!hasW3m) console.log('skipped: w3m is not installed (run .ci/install)')

/** Returns the page as w3m renders it at 80 columns. */
async function dump(url: string): Promise<string> {
  const child = spawn('w3m', ['-dump', '-cols', '80', '-O', 'UTF-8', url], {
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 30_000,
  })
  return wholeText(child.stdout)
}

describe.skipIf(!hasW3m)('pages in a text browser', () => {
  let sample: ServedSample

  beforeAll(async () => {
    sample = await serveSample()
  })
  afterAll(() => {
    sample.close()
  })

  test('a post shows its title, date, text, code, tags, comments and form, in this order', async () => {
    const output = await dump(`${sample.url}/posts/everything`)
    const expected = [
      'Everything at once & more',
      'December 26',
      '$BIGCMS',
      'export function merge(heads, base)',
      '+--------+      +--------+      +--------+',
      'consistent?',
      'riak',
      'Ada',
      'A first remark',
      'Grace',
      'is what I would not write.',
      'Name',
      'Comment',
    ]
    let from = 0
    for (const each of expected) {
      const index = output.indexOf(each, from)
      expect(index, `"${each}" after "${output.slice(Math.max(0, from - 60), from)}"`).not.toBe(-1)
      from = index
    }
    expect(output).toContain('<script>alert(1)</script>')
    expect(output).not.toContain('held text')
  })

  test('the home page shows post titles and pagination', async () => {
    const output = await dump(sample.url)
    expect(output).toContain('Everything at once & more')
    expect(output).toContain('A short note')
    expect(output).toMatch(/Older/i)
  })

  test('the 404 page shows an explanation and navigation links', async () => {
    const output = await dump(`${sample.url}/posts/nothing`)
    expect(output).toMatch(/nothing here|not found|no longer|no such/i)
    expect(output).toContain('Archive')
  })

  test('a long post of the imported blog renders completely', async () => {
    const baseUrl = importedBlogUrl()
    const output = await dump(`${baseUrl}/posts/v8.0.0`)
    expect(output).toContain('Node.js 8')
    expect(output.trimEnd().split('\n').length).toBeGreaterThan(500)
  })
})
