import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createPost, createToken, freePort, runToEnd, serve, stage } from '../support/program.ts'

describe('erasing on the embedded store', { timeout: 150_000 }, () => {
  const { path, env, remember, forget } = stage('compaction')
  const compact = ['erase', 'again', '--compact']
  const findFiles = (text: string): readonly string[] =>
    readdirSync(path(), { recursive: true, encoding: 'utf8' }).filter((name) => {
      const file = join(path(), name)
      return statSync(file).isFile() && readFileSync(file).includes(text)
    })

  async function erase({ id }: { readonly id: string }): Promise<string> {
    const { code, output } = await runToEnd(['erase', 'post', id, '--yes'], env())
    expect(code).toBe(0)
    return output
  }

  test('removes erased text with --compact, after a crash, and without a server', async () => {
    const server = remember(await serve(env()))
    const token = await createToken(server.env)
    // Bodies without repetition stay readable in compressed files.
    const first = await createPost(server.url, token, { title: 'First', body: 'zqxwvkjhgf' })
    const second = await createPost(server.url, token, { title: 'Second', body: 'jxqzkwfvbp' })
    const third = await createPost(server.url, token, {
      title: 'Third',
      body: 'wkzjqgxpvh',
      slug: 'vqhzxkwjpg',
    })
    expect(findFiles(first.body)).not.toEqual([])
    expect(await erase(first)).toContain('A running server starts to compact it')
    const { code, output } = await runToEnd(compact, env())
    expect([code, output]).toEqual([0, expect.stringMatching(/Compacted .* MB to [\d.]+ MB/)])
    expect(findFiles(first.body)).toEqual([])
    expect(await (await fetch(`${server.url}/posts/second`)).text()).toContain(second.body)

    await erase(second)
    await server.kill('SIGKILL')
    forget(server)
    expect(findFiles(second.body)).not.toEqual([])
    await runToEnd(['erase', 'list'], env())
    expect(findFiles(second.body)).toEqual([])

    expect(findFiles(third.body)).not.toEqual([])
    expect(await erase(third)).toContain('has been compacted')
    expect(findFiles(third.body)).toEqual([])
    // The slug is a key, which LevelDB's own records may name.
    expect(findFiles('vqhzxkwjpg').filter((name) => !/MANIFEST|LOG/.test(name))).toEqual([])
  })

  test('refers to the procedure for a cluster if RIAK_NODES is set', async () => {
    const cluster = { ...env(), RIAK_NODES: `127.0.0.1:${await freePort()}` }
    const { code, output } = await runToEnd(compact, cluster)
    expect([code, output]).toEqual([2, expect.stringContaining('#force-compaction-on-a-cluster')])
  })
})
