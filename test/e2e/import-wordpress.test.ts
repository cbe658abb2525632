/** Runs `ringpost import` on a WordPress export: exit codes, crash recovery and idempotence. */
import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { run, serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { rounds, variants } from '../support/rounds.ts'

const posts = rounds(120, 300)

function buildExport(count: number): string {
  const items = Array.from({ length: count }, (_, n) => {
    const comment = (id: number, parent: number): string =>
      `<wp:comment><wp:comment_id>${id}</wp:comment_id><wp:comment_author>Ann</wp:comment_author>` +
      `<wp:comment_date_gmt>2020-01-02 00:00:00</wp:comment_date_gmt><wp:comment_approved>1</wp:comment_approved>` +
      `<wp:comment_content>Comment ${id}</wp:comment_content><wp:comment_parent>${parent}</wp:comment_parent></wp:comment>`
    return (
      `<item><title>Post ${n}</title><guid>https://old.example/?p=${n + 1}</guid><wp:post_id>${n + 1}</wp:post_id>` +
      `<wp:post_name>post-${n}</wp:post_name><wp:post_date_gmt>2020-01-01 00:00:00</wp:post_date_gmt>` +
      `<wp:status>publish</wp:status><wp:post_type>post</wp:post_type><content:encoded>Text ${n}</content:encoded>` +
      `${comment(n * 2 + 1, 0)}${comment(n * 2 + 2, n * 2 + 1)}</item>`
    )
  })
  return `<?xml version="1.0"?><rss xmlns:wp="http://wordpress.org/export/1.2/"><channel>${items.join('')}</channel></rss>`
}

describe('WordPress import', () => {
  const { path, env, remember, forget } = stage('wxr')
  const source = (): string => join(path(), 'export.xml')
  /** Lists the embedded node's LevelDB log files. Each start creates a new one. */
  const logs = (): readonly { readonly name: string; readonly size: number }[] => {
    const folder = join(path(), 'data/riak/dev1/leveldb')
    const names = existsSync(folder) ? readdirSync(folder) : []
    return names
      .filter((name) => name.endsWith('.log'))
      .sort()
      .map((name) => ({ name, size: statSync(join(folder, name)).size }))
  }

  test('completes without duplicate posts or comments after being killed repeatedly', async () => {
    writeFileSync(source(), buildExport(posts))
    // Kill each run after it has written more than the previous one.
    for (const bytes of variants(2, [20_000, 300_000, 500_000, 900_000])) {
      const before = logs().at(-1)?.name ?? ''
      const importing = remember(run(['import', source()], env()))
      await until(`${bytes} bytes are written`, 60_000, () =>
        logs().some(({ name, size }) => name > before && size > bytes),
      )
      expect(await importing.kill()).toBe('SIGKILL')
      forget(importing)
    }
    const last = await runInProcess(['import', source()], env())
    expect(last.code, last.output).toBe(0)
    expect(last.stdout, 'the killed runs stored some posts').not.toContain(`created ${posts},`)
    const [, created, updated, unchanged, failed] = (
      /created (\d+), updated (\d+), unchanged (\d+), failed (\d+)\n$/.exec(last.stdout) ?? []
    ).map(Number)
    expect([(created ?? 0) + (unchanged ?? 0), updated, failed]).toEqual([posts, 0, 0])

    const verified = await runInProcess(['index', 'verify'], env())
    expect(verified.stdout, verified.output).toBe('no differences\n')
    const server = remember(await serve(env()))
    const titles = async (): Promise<readonly string[]> => {
      const found: string[] = []
      for (let cursor: string | null = ''; cursor !== null;) {
        const query: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`
        const response = await fetch(`${server.url}/api/posts?limit=100${query}`)
        const page = (await response.json()) as { posts: { title: string }[]; next: string | null }
        found.push(...page.posts.map(({ title }) => title))
        cursor = page.next
      }
      return found
    }
    // Do not wait here: the import itself must index the posts that the killed runs left unlisted.
    const listed = await titles()
    expect([listed.length, new Set(listed).size]).toEqual([posts, posts])
    const page = await (await fetch(`${server.url}/posts/post-7`)).text()
    const times = ['Comment 15', 'Comment 16'].map((words) => page.split(words).length - 1)
    expect(times, 'a post shows its two comments, each once').toEqual([1, 1])
  }, 200_000)

  test('exits with 1 for a truncated export and with 2 for a file that is not an export', async () => {
    const xml = buildExport(3)
    writeFileSync(source(), xml.slice(0, xml.indexOf('Post 2') + 100))
    const truncated = await runInProcess(['import', source()], env())
    expect([truncated.code, truncated.stdout]).toEqual([
      1,
      'created 2, updated 0, unchanged 0, failed 1\n',
    ])
    expect(truncated.output).toContain('failed: "Post 2": the file ends in the middle of it')
    expect(truncated.output).toContain('the export is truncated')
    writeFileSync(source(), '<html><body>Are you sure you want to do this?</body></html>')
    const notAnExport = await runInProcess(['import', '--format', 'wxr', source()], env())
    expect([notAnExport.code, notAnExport.stdout]).toEqual([2, ''])
    expect(notAnExport.output).toContain('is not a WordPress or Blogger export')
  }, 60_000)

  test('--dry-run reports the same counts and writes nothing', async () => {
    writeFileSync(source(), buildExport(3))
    const dry = await runInProcess(['import', '--dry-run', source()], env())
    expect([dry.code, dry.stdout]).toEqual([0, 'created 3, updated 0, unchanged 0, failed 0\n'])
    const real = await runInProcess(['import', source()], env())
    expect([real.code, real.stdout]).toEqual([0, 'created 3, updated 0, unchanged 0, failed 0\n'])
  }, 60_000)
})
