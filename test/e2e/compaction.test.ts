import { describe, expect, test } from 'vitest'
import {
  createPost,
  createToken,
  findFilesContaining,
  freePort,
  runToEnd,
  serve,
  stage,
} from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

describe('erasing on the embedded store', { timeout: 150_000 }, () => {
  const { path, env, remember, forget } = stage('compaction')
  const compact = ['erase', 'again', '--compact']
  const findFiles = (text: string) => findFilesContaining(path(), text)

  async function erase({ id }: { readonly id: string }): Promise<string> {
    const { code, output } = await runInProcess(['erase', 'post', id, '--yes'], env())
    expect(code).toBe(0)
    return output
  }

  test('removes erased text from the data folder with --compact, and at the next command after a crash', async () => {
    const server = remember(await serve(env()))
    const token = await createToken(server.env)
    // Bodies without repetition stay readable in compressed files.
    const first = await createPost(server.url, token, { title: 'First', body: 'zqxwvkjhgf' })
    const second = await createPost(server.url, token, { title: 'Second', body: 'jxqzkwfvbp' })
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
    await runInProcess(['erase', 'list'], env())
    expect(findFiles(second.body)).toEqual([])
  })

  test('refers to the procedure for a cluster if RIAK_NODES is set', async () => {
    const cluster = { ...env(), RIAK_NODES: `127.0.0.1:${await freePort()}` }
    const { code, output } = await runInProcess(compact, cluster)
    expect([code, output]).toEqual([2, expect.stringContaining('#force-compaction-on-a-cluster')])
  })
})
