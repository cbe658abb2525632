/** The embedded node's HTTP listener when started from the CLI. */

import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { describe, expect, test } from 'vitest'
import { exchange } from '../../support/http-exchange.ts'
import { freeBasePort, run, openNode, serve, stage, until } from '../../support/program.ts'
import { connect } from '../../support/riak-client.ts'

const { env, remember } = stage('http-program')
const bytes = (text: string): Uint8Array => Buffer.from(text)

describe('ringpost serve', () => {
  test('prints its HTTP address and shares objects and vector clocks between both protocols', async () => {
    const server = remember(await serve(env(), openNode))
    const httpPort = Number(server.env['RINGPOST_RIAK_HTTP_PORT'])
    expect(server.stdout()).toContain(`http://127.0.0.1:${httpPort} (HTTP)`)
    const riak = await connect([`127.0.0.1:${server.pbPort}`])
    const target = '/types/posts/buckets/blog/keys/both'
    const plain = ['Content-Type', 'text/plain'] as const
    const put = await exchange(httpPort, { method: 'PUT', target, headers: [plain], body: 'one' })
    expect(put.status).toBe(204)
    const at = { type: 'posts', bucket: 'blog', key: 'both' }
    const read = await riak.get(at)
    const httpRead = await exchange(httpPort, { target })
    expect(read?.siblings.map(({ value }) => Buffer.from(value).toString())).toEqual(['one'])
    const clock = httpRead.header('X-Riak-Vclock')!
    expect(Buffer.from(read!.context).toString('base64')).toBe(clock)
    await riak.put(
      at,
      { value: bytes('two'), contentType: 'text/plain' },
      { context: read!.context },
    )
    expect((await exchange(httpPort, { target })).body).toBe('two')
    const foreign = await exchange(httpPort, { target, headers: [['Host', 'evil.example']] })
    expect(foreign.status).toBe(403)
    expect(await server.kill('SIGTERM'), server.output()).toBe(0)
  })
})

describe('ringpost riak start', () => {
  const job = (phase: object): string =>
    JSON.stringify({
      inputs: [['b', 'k', '', 'posts']],
      query: [{ map: phase }],
    })
  const registered = { language: 'erlang', module: 'ringpost_mapreduce', function: 'map_posts' }
  const javascript = { language: 'javascript', source: 'function () { return [[1, 2, 3]] }' }

  const post = async (port: number, phase: object) => {
    const sent = {
      method: 'POST',
      target: '/mapred',
      headers: [['Content-Type', 'application/json'] as const],
      body: job(phase),
    }
    return exchange(port, sent)
  }

  test.each([
    ['on', 200, '[[1,2,3]]'],
    ['off', 400, 'The PhaseSpec part'],
  ])(
    "with --riak-javascript %s, a JavaScript phase returns %i and the blog's module runs",
    async (setting, status, expected) => {
      const base = await freeBasePort()
      const args = [
        'riak',
        'start',
        '--riak-open',
        '--base-port',
        String(base),
        '--riak-javascript',
        setting,
      ]
      const node = remember(run(args, env()))
      await until('the node is up', 60_000, () => node.stdout().includes('Start a blog'))
      const target = '/types/posts/buckets/b/keys/k'
      const headers = [['Content-Type', 'text/plain']] as const
      await exchange(base + 18, { method: 'PUT', target, headers, body: 'no post' })
      const response = await post(base + 18, javascript)
      expect(`${response.status} ${response.body}`).toContain(`${status} `)
      expect(response.body).toContain(expected)
      const rows = await post(base + 18, registered)
      expect(`${rows.status} ${rows.body}`).toBe('200 [["unresolved","posts","b","k"]]')
      expect(await node.kill('SIGINT'), node.output()).toBe(0)
    },
  )

  test('prints a working command for starting a blog', async () => {
    const base = await freeBasePort()
    const node = remember(run(['riak', 'start', '--base-port', String(base)], env()))
    await until('the node is up', 60_000, () => node.stdout().includes('Start a blog'))
    const printed = /Start a blog: (.* )\S+ serve/.exec(node.stdout())?.[1] ?? ''
    const shell = spawnSync('sh', ['-c', `${printed} node -p "JSON.stringify(process.env)"`])
    const { RINGPOST_DATA, RIAK_NODES, SESSION_SECRET } = JSON.parse(
      String(shell.stdout),
    ) as NodeJS.ProcessEnv
    const blog = remember(
      await serve({
        RINGPOST_DATA: RINGPOST_DATA!,
        RIAK_NODES: RIAK_NODES!,
        SESSION_SECRET: SESSION_SECRET!,
      }),
    )
    expect(await blog.kill('SIGINT'), blog.output()).toBe(0)
  })

  test('names the responsible option when a port is in use', async () => {
    const base = await freeBasePort()
    const other = createServer().listen(base + 18, '127.0.0.1')
    await once(other, 'listening')
    const args = ['riak', 'start', '--base-port', String(base)]
    const ended = remember(run(args, env()))
    expect(await ended.ended).toBe(1)
    expect(ended.output()).toContain(`port ${base + 18} (of --base-port ${base}) on 127.0.0.1`)
    other.close()
  })

  test('exits with 2 and names an option with an invalid value', async () => {
    const ended = run(['riak', 'start', '--riak-javascript', 'maybe'], env())
    expect(await remember(ended).ended).toBe(2)
    expect(ended.output()).toContain('--riak-javascript')
  })
})
