/** `ringpost export` and restoring into an empty store, including corrupt exports and crashes. */
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createToken, freePort, run, runToEnd, serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { isFullRun } from '../support/rounds.ts'

describe('ringpost export', { timeout: 150_000 }, () => {
  const { path, env, remember } = stage('export')
  const other = (): Record<string, string> => ({ RINGPOST_DATA: join(path(), 'other') })

  function writePosts(count: number): string {
    const source = join(path(), 'posts')
    mkdirSync(source)
    for (let n = 0; n < count; n++) {
      const month = String(1 + (n % 12)).padStart(2, '0')
      writeFileSync(
        join(source, `post-${n}.md`),
        `---\ntitle: Post ${n}\ndate: 2019-${month}-05\ntags: [t${n % 7}]\naliases: [/old/${n}]\n---\n\n${`Words of *${n}*. `.repeat(60)}\n`,
      )
    }
    return source
  }

  const pages = [
    '/',
    '/archive',
    '/archive/2019/05',
    '/tags',
    '/tags/t3',
    '/posts/post-3',
    '/posts/written-here',
    '/feed.atom',
    '/feed.rss',
    '/feed.json',
    '/posts/written-here/comments.atom',
    '/sitemap.xml',
    '/about',
    '/old/7',
  ]

  /** Returns the public pages by path, without their server-specific form tickets. */
  async function read(url: string): Promise<Record<string, string>> {
    const pagesByPath: Record<string, string> = {}
    for (const page of pages) {
      const response = await fetch(url + page, { redirect: 'manual' })
      const text = (await response.text()).replace(/(name="ticket" value=")[^"]*/g, '$1')
      pagesByPath[page] = `${response.status} ${response.headers.get('location') ?? ''}\n${text}`
    }
    return pagesByPath
  }

  // `export-round-trip.test.ts` compares the pages in both formats, and `webhooks.test.ts` exports a running blog.
  test.runIf(isFullRun).each([
    ['a folder of JSON', 'json', 'copy'],
    ['a zip of Markdown', 'markdown', 'copy.zip'],
  ])(
    'exports a running blog as %s that restores to identical pages',
    async (_what, format, name) => {
      // Both servers need the same public URL, because links are built from it.
      const urlEnv = { RINGPOST_URL: 'http://blog.example' }
      await runToEnd(['import', writePosts(12)], env())
      const server = remember(await serve({ ...env(), ...urlEnv }))
      const token = await createToken(server.env)
      const send = async (target: string, body: object): Promise<{ id: string }> => {
        const response = await fetch(server.url + target, {
          method: 'POST',
          headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
          body: JSON.stringify(body),
        })
        expect(response.status).toBe(201)
        return (await response.json()) as { id: string }
      }
      const post = await send('/api/posts', {
        title: 'Written here',
        body: 'A **text**.',
        status: 'published',
      })
      const first = await send(`/api/posts/${post.id}/comments`, { author: 'Ada', body: 'First' })
      await send(`/api/posts/${post.id}/comments`, {
        author: 'Bob',
        body: '> First\n\nindeed',
        parent: first.id,
      })
      const exportPath = join(path(), name)
      const exported = await runToEnd(['export', exportPath, '--format', format], server.env)
      expect(exported.code, exported.output).toBe(0)
      const before = await read(server.url)
      await server.kill('SIGTERM')

      const importResult = await runToEnd(['import', exportPath], other())
      expect([importResult.code, importResult.stdout], importResult.output).toEqual([
        0,
        'created 13, updated 0, unchanged 0, failed 0\n',
      ])
      const again = await runToEnd(['import', exportPath], other())
      expect(again.stdout).toBe('created 0, updated 0, unchanged 13, failed 0\n')
      const restored = remember(
        await serve({ ...other(), ...urlEnv, PORT: String(await freePort()) }),
      )
      expect(await read(restored.url)).toEqual(before)
    },
  )

  test('restoring a corrupt export imports the readable posts, reports the rest and exits with 1', async () => {
    await runInProcess(['import', writePosts(12)], env())
    const exportPath = join(path(), 'copy')
    expect((await runInProcess(['export', exportPath], env())).code).toBe(0)
    const file = join(exportPath, 'blog.ndjson')
    const lines = readFileSync(file, 'utf8').split('\n')
    writeFileSync(
      file,
      lines.map((line, index) => (index === 4 ? line.slice(0, 60) : line)).join('\n'),
    )
    const importResult = await runToEnd(['import', exportPath], other())
    expect(importResult.code, importResult.output).toBe(1)
    expect(importResult.stdout).toMatch(/^created 11, updated 0, unchanged 0, failed \d+\n$/)
    expect(importResult.output).toContain('an undamaged copy can be imported over it')
    const whole = join(path(), 'whole.zip')
    expect((await runInProcess(['export', whole, '--format', 'markdown'], env())).code).toBe(0)
    expect(readFileSync(whole).includes('post-3/index.md')).toBe(true)
    const repaired = await runInProcess(['import', whole], other())
    expect(repaired.stdout).toBe('created 1, updated 0, unchanged 11, failed 0\n')
  })

  test('exits with 2 for a non-empty target, as import does for a missing source', async () => {
    await runInProcess(['import', writePosts(3)], env())
    const occupied = join(path(), 'taken')
    mkdirSync(occupied)
    writeFileSync(join(occupied, 'mine.txt'), 'mine')
    const rejected = await runInProcess(['export', occupied], env())
    expect(rejected.code, rejected.output).toBe(2)
    expect(readdirSync(occupied)).toEqual(['mine.txt'])
    const missing = await runInProcess(['import', join(occupied, 'x.zip')], env())
    expect([missing.code, missing.output]).toEqual([
      2,
      expect.stringContaining('there is no such file or folder'),
    ])
  })

  // `unit/import-export/export/damage.test.ts` covers an interrupted export.
  test.runIf(isFullRun)(
    'leaves no partial export at the target after SIGKILL, and the next run cleans up',
    async () => {
      await runToEnd(['import', writePosts(300)], env())
      const exportPath = join(path(), 'copy')
      const exporting = remember(run(['export', exportPath], env()))
      await until('the export starts writing', 60_000, () =>
        readdirSync(path()).some((name) => name.startsWith('copy.')),
      )
      await exporting.kill('SIGKILL')
      expect(existsSync(exportPath)).toBe(false)
      const next = await runToEnd(['export', exportPath], env())
      expect(next.code, next.output).toBe(0)
      expect(readdirSync(path()).filter((name) => name.startsWith('copy'))).toEqual(['copy'])
      const importResult = await runToEnd(['import', exportPath], other())
      expect(importResult.stdout).toBe('created 300, updated 0, unchanged 0, failed 0\n')
    },
  )

  // The default run covers a killed WordPress import.
  test.runIf(isFullRun)(
    'a killed restore can be rerun without missing or duplicate posts',
    async () => {
      await runToEnd(['import', writePosts(300)], env())
      const exportPath = join(path(), 'copy.zip')
      expect((await runToEnd(['export', exportPath], env())).code).toBe(0)
      const importing = remember(run(['import', exportPath, '--storage-sync', 'off'], other()))
      await until('the import starts writing', 60_000, () =>
        existsSync(join(path(), 'other/riak/node.json')),
      )
      await importing.kill('SIGKILL')
      const importResult = await runToEnd(['import', exportPath], other())
      expect(importResult.code, importResult.output).toBe(0)
      const counts = /^created (\d+), updated 0, unchanged (\d+), failed 0\n$/.exec(
        importResult.stdout,
      )
      expect(Number(counts?.[1]) + Number(counts?.[2])).toBe(300)
      const verify = await runToEnd(['index', 'verify'], other())
      expect(verify.stdout, verify.output).toBe('no differences\n')
    },
  )
})
