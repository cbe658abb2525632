import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createPost, createToken, freePort, runToEnd, serve, stage } from '../support/program.ts'

describe('ringpost erase again --compact', { timeout: 150_000 }, () => {
  const { path, env, remember, forget } = stage('compaction')
  const compact = ['erase', 'again', '--compact']
  const findFiles = (text: string): readonly string[] =>
    readdirSync(path(), { recursive: true, encoding: 'utf8' }).filter((name) => {
      const file = join(path(), name)
      return statSync(file).isFile() && readFileSync(file).includes(text)
    })

  async function eraseAndCompact({ id, body }: { readonly id: string; readonly body: string }) {
    const erased = await runToEnd(['erase', 'post', id, '--yes'], env())
    expect(erased.output).toContain(`ringpost ${compact.join(' ')}`)
    expect(findFiles(body)).not.toEqual([])
    const { code, output } = await runToEnd(compact, env())
    expect([code, output]).toEqual([0, expect.stringMatching(/Compacted .* MB to [\d.]+ MB/)])
    expect(findFiles(body)).toEqual([])
  }

  test('removes erased text from the data folder, with and without a running server', async () => {
    const server = remember(await serve(env()))
    const token = await createToken(server.env)
    // Bodies without repetition stay readable in compressed files.
    const first = await createPost(server.url, token, { title: 'First', body: 'zqxwvkjhgf' })
    const second = await createPost(server.url, token, { title: 'Second', body: 'jxqzkwfvbp' })
    await eraseAndCompact(first)
    expect(await (await fetch(`${server.url}/posts/second`)).text()).toContain(second.body)
    await server.kill('SIGTERM')
    forget(server)
    await eraseAndCompact(second)
  })

  test('refers to the procedure for a cluster if RIAK_NODES is set', async () => {
    const cluster = { ...env(), RIAK_NODES: `127.0.0.1:${await freePort()}` }
    const { code, output } = await runToEnd(compact, cluster)
    expect([code, output]).toEqual([2, expect.stringContaining('#force-compaction-on-a-cluster')])
  })
})
