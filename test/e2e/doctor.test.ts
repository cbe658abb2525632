/** The terminal output of `ringpost doctor` and of the startup checks of `ringpost serve`. */
import { chmodSync, mkdirSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { openClusterNode } from '../support/listening-node.ts'
import { blogOn } from '../support/open-blog.ts'
import { createToken, freePort, runToEnd, serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { connect } from '../support/riak-client.ts'
import { openRiak342, openRiakLike } from '../support/stub-riak-versions.ts'

const { env, remember } = stage('doctor')
const secret = { SESSION_SECRET: 'thirty-two characters of a secret' }

/** Accepts connections but never responds, like a hung process. */
async function startHungServer(): Promise<string> {
  const server = createServer((socket) => onTestFinished(() => void socket.destroy()))
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening))
  onTestFinished(() => void server.close())
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

interface Report {
  readonly findings: readonly { readonly check: string; readonly state: string }[]
  readonly wrong: number
}

test('index rebuild says once that it reads the objects if Riak blocks MapReduce', async () => {
  const { address } = await openRiakLike(openRiak342)
  const riak = await connect([address])
  const blog = await blogOn(riak, { clock: systemClock() })
  await blog.posts.create({ title: 'One', body: 'Text.', status: 'published' }, { by: 'ana' })
  await blog.stop()
  const cluster = { ...env(), ...secret, RIAK_NODES: address, LOG_LEVEL: '' }
  const { code, output } = await runToEnd(['index', 'rebuild'], cluster)
  expect([code, output]).toEqual([0, expect.stringContaining('1 post looked at')])
  expect(output.match(/^.*(?:MapReduce|job).*$/gim)).toEqual([
    'MapReduce is blocked by Riak (api_block_list), so the objects were read instead',
  ])
})

describe('ringpost doctor', () => {
  test('--json --all reports no problems for a new blog', async () => {
    await createToken(env())
    const result = await runToEnd(['doctor', '--json', '--all'], env())
    expect(result.code, result.output).toBe(0)
    const report = JSON.parse(result.stdout) as Report
    expect(report.wrong).toBe(0)
    expect(report.findings.map(({ check }) => check)).toEqual(
      expect.arrayContaining(['runtime', 'nodes', 'bucket-types', 'jobs', 'siblings', 'listings']),
    )
  })

  test('reports each unreachable or hung node within 30 s and exits with 1', async () => {
    const [closed, hung] = [`127.0.0.1:${await freePort()}`, await startHungServer()]
    const startedMs = performance.now()
    const result = await runToEnd(['doctor'], {
      ...env(),
      ...secret,
      RIAK_NODES: `${closed},${hung},nowhere.invalid:8087`,
      // Use the default log level.
      LOG_LEVEL: '',
    })
    expect(performance.now() - startedMs).toBeLessThan(30_000)
    expect(result.code).toBe(1)
    expect(result.stdout).toMatch(new RegExp(`^wrong {2}node ${closed} .*ECONNREFUSED`, 'm'))
    expect(result.stdout).toMatch(
      new RegExp(`^wrong {2}node ${hung} is unreachable: ping timed out`, 'm'),
    )
    expect(result.stdout).toMatch(/^wrong {2}node nowhere\.invalid:8087 .*(ENOTFOUND|EAI_AGAIN)/m)
    expect(result.output).toContain('ringpost: 3 findings need attention')
    // Findings must not be repeated as JSON log lines.
    expect(result.output).not.toContain('"level"')
  })

  test('uses RIAK_ADMIN in suggested commands', async () => {
    const node = await openClusterNode({ props: { posts: { allow_mult: false } } })
    const result = await runInProcess(['doctor'], {
      ...env(),
      ...secret,
      RIAK_NODES: node,
      RIAK_ADMIN: 'docker exec riak1 riak admin',
    })
    expect(result.code).toBe(1)
    expect(result.stdout).toContain(
      `docker exec riak1 riak admin bucket-type update posts '{"props":{"allow_mult":true}}'`,
    )
  })
})

describe('ringpost serve', () => {
  test('reports cluster problems at startup and still serves pages', async () => {
    const node = await openClusterNode({ without: ['drafts'] })
    const server = remember(await serve({ ...env(), ...secret, RIAK_NODES: node }))
    expect((await fetch(server.url)).status).toBe(200)
    await until('the missing bucket type is reported', 60_000, () =>
      server.output().includes('wrong  bucket type drafts does not exist, or is not active'),
    )
    expect(server.output()).toContain('cluster/bucket-types.sh')
    expect(await server.kill('SIGTERM')).toBe(0)
  })

  test('warns when other users can read the data folder', async () => {
    const folder = env()['RINGPOST_DATA'] ?? ''
    mkdirSync(folder)
    chmodSync(folder, 0o755)
    const server = remember(await serve(env()))
    await until('the warning is printed', 60_000, () =>
      server.output().includes(`chmod 700 ${folder}`),
    )
    expect(await server.kill('SIGTERM')).toBe(0)
  })
})
