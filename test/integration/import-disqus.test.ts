/** Runs `ringpost import` on a Disqus export, with format detection, and checks the served page. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { runToEnd, serve, stage } from '../support/program.ts'
import { variants } from '../support/rounds.ts'

const comment = (id: number, thread: number, body: string, parent = ''): string =>
  `<post dsq:id="${id}"><id/><message><![CDATA[<p>${body}</p>]]></message><createdAt>2012-02-03T04:05:0${id}Z</createdAt>
<isDeleted>false</isDeleted><isSpam>false</isSpam><author><name>Ann Bee</name></author><thread dsq:id="${thread}"/>${parent}</post>`
const source = `<?xml version="1.0" encoding="utf-8"?>
<disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals">
<thread dsq:id="1"><id/><link>http://old.example/2012/01/hello.html</link><title>Hello</title></thread>
<thread dsq:id="2"><id/><link>http://old.example/elsewhere/</link><title>Elsewhere</title></thread>
${comment(3, 1, 'The first words')}${comment(4, 1, 'An answer', '<parent dsq:id="3"/>')}${comment(5, 2, 'Lost')}
</disqus>`

describe('Disqus import', () => {
  const { path, env, remember } = stage('disqus')

  test('adds comments to existing posts and reports threads without a matching post', async () => {
    const posts = join(path(), 'posts')
    mkdirSync(posts)
    writeFileSync(join(posts, 'hello.md'), '---\ntitle: Hello\ndate: 2012-01-02\n---\nText\n')
    const file = join(path(), 'old-all.xml.gz')
    writeFileSync(file, gzipSync(source))
    expect((await runToEnd(['import', posts], env())).code).toBe(0)
    // `unit/import-export/import/disqus/disqus-import.test.ts` covers the repeated import in CI.
    for (const summary of variants(1, [
      'created 2, updated 0, unchanged 0',
      'created 0, updated 0, unchanged 2',
    ])) {
      const { code, stdout, output } = await runToEnd(['import', file], env())
      expect([code, stdout], output).toEqual([1, `${summary}, failed 1\n`])
      expect(output).toContain('"Elsewhere" (http://old.example/elsewhere/): 1 comment skipped')
    }
    const server = remember(await serve(env()))
    const page = await (await fetch(`${server.url}/posts/hello`)).text()
    expect(page.split('The first words')).toHaveLength(2)
    expect(page.indexOf('An answer')).toBeGreaterThan(page.indexOf('The first words'))
  }, 120_000)

  test('exits with 2 if the file is not a Disqus export', async () => {
    const file = join(path(), 'page.xml')
    writeFileSync(file, '<html><body>Please sign in</body></html>')
    const result = await runToEnd(['import', file, '--format', 'disqus'], env())
    expect(result.code).toBe(2)
    expect(result.output).toContain('is not a Disqus export')
  }, 60_000)
})
