/** `ringpost riak checkpoint` and the documented restore procedure. */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import {
  createPost,
  createToken,
  freePort,
  runToEnd,
  serve,
  stage,
  type RunningServer,
} from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

describe('ringpost riak checkpoint', { timeout: 150_000 }, () => {
  const { path, env, remember, forget } = stage('checkpoint')
  const data = (): string => join(path(), 'data')

  const writer = (server: RunningServer, token: string) => (slug: string) =>
    createPost(server.url, token, { title: slug, slug })
  const statuses = (server: RunningServer, slugs: readonly string[]): Promise<number[]> =>
    Promise.all(slugs.map(async (slug) => (await fetch(`${server.url}/posts/${slug}`)).status))

  test('captures all earlier writes while the server is busy, can be restored, and expires feed cursors once, even if its first start fails', async () => {
    const server = remember(await serve(env()))
    const token = await createToken(server.env)
    const write = writer(server, token)
    const before = Array.from({ length: 10 }, (_, n) => `before-${n}`)
    for (const slug of before) await write(slug)
    const target = join(path(), 'copy')
    const done = new AbortController()
    const pending = runToEnd(['riak', 'checkpoint', target], env()).finally(() => done.abort())
    for (let n = 0; !done.signal.aborted; n++) await write(`during-${n}`)
    const result = await pending
    expect(result.code, result.output).toBe(0)
    expect(result.stdout).toMatch(/^checkpoint of \d{4}-.* in .*\/copy \([\d,]+ records, .* MB\)/)
    await write('after')
    expect(readdirSync(path()).sort()).toEqual(['copy', 'data'])
    expect(readdirSync(target).sort()).toEqual(['no-account-yet', 'riak', 'session-secret'])
    expect(statSync(join(target, 'session-secret')).mode & 0o777).toBe(0o600)
    expect(statSync(target).mode & 0o777).toBe(0o700)

    const readCursor = async ({ url }: RunningServer) =>
      ((await (await fetch(`${url}/api/changes`)).json()) as { next: string }).next
    const follow = async ({ url }: RunningServer, since: string) =>
      (await fetch(`${url}/api/changes?since=${since}`)).status
    const old = await readCursor(server)
    const failed = await runToEnd(['serve'], {
      ...server.env,
      RINGPOST_DATA: target,
      PORT: `${await freePort()}`,
    })
    expect(failed.output).toMatch(/RINGPOST_PB_PORT .* is in use/)
    expect(await follow(server, old)).toBe(200)

    // Restore as documented.
    await server.kill('SIGTERM')
    forget(server)
    renameSync(data(), join(path(), 'gone'))
    renameSync(target, data())
    const restored = remember(await serve(env()))
    const fresh = await readCursor(restored)
    expect(await follow(restored, old)).toBe(410)
    expect(new Set(await statuses(restored, before))).toEqual(new Set([200]))
    expect(await statuses(restored, ['after'])).toEqual([404])
    // The old token still works, because the checkpoint includes accounts and tokens.
    await writer(restored, token)('again')
    expect(await statuses(restored, ['again'])).toEqual([200])
    const rebuilt = await runInProcess(['index', 'rebuild'], env())
    expect(rebuilt.code, rebuilt.output).toBe(0)
    expect(rebuilt.stdout).toMatch(/^\d+ posts looked at, \d+ repairs?\n$/)
    const verify = await runInProcess(['index', 'verify'], env())
    expect(verify.stdout, verify.output).toBe('no differences\n')

    await restored.kill('SIGTERM')
    forget(restored)
    const restarted = remember(await serve(env()))
    expect([await follow(restarted, old), await follow(restarted, fresh)]).toEqual([410, 200])
  })

  test('works without a running server and removes abandoned partial checkpoints', async () => {
    const source = join(path(), 'posts')
    mkdirSync(source)
    writeFileSync(join(source, 'one.md'), '---\ntitle: One\ndate: 2019-05-01\n---\n\nText\n')
    expect((await runInProcess(['import', source], env())).code).toBe(0)
    const target = join(path(), 'deep/copy')
    const result = await runInProcess(['riak', 'checkpoint', target], env())
    expect(result.code, result.output).toBe(2)
    expect(result.output).toMatch(/the parent folder .* does not exist/)
    mkdirSync(join(path(), 'deep'))
    // Simulate the leftovers of a killed run. No process has this PID.
    mkdirSync(`${target}.partial-4194999`)
    expect((await runInProcess(['riak', 'checkpoint', target], env())).code).toBe(0)
    expect(readdirSync(join(path(), 'deep'))).toEqual(['copy'])
    const again = await runInProcess(['import', source], { RINGPOST_DATA: target })
    expect(again.stdout).toBe('created 0, updated 0, unchanged 1, failed 0\n')
  })

  test('fails with advice for an existing target, a failed copy, a missing store or a cluster', async () => {
    const server = remember(await serve(env()))
    const target = join(path(), 'mine')
    mkdirSync(target)
    writeFileSync(join(target, 'x'), 'x')
    const rejected = await runInProcess(['riak', 'checkpoint', target], env())
    expect([rejected.code, rejected.output]).toEqual([2, expect.stringContaining('already exists')])
    expect(readdirSync(target)).toEqual(['x'])
    rmSync(join(data(), 'session-secret'))
    mkdirSync(join(data(), 'session-secret'))
    const failed = await runInProcess(['riak', 'checkpoint', join(path(), 'copy')], env())
    expect(failed.code, failed.output).toBe(1)
    expect(failed.output).toContain('the partial copy was removed')
    expect(readdirSync(path()).sort()).toEqual(['data', 'mine'])
    const noStore = await runInProcess(['riak', 'checkpoint', join(path(), 'copy')], {
      RINGPOST_DATA: join(path(), 'nowhere'),
    })
    expect([noStore.code, noStore.output]).toEqual([
      2,
      expect.stringContaining('no embedded store'),
    ])
    const cluster = await runInProcess(['riak', 'checkpoint', join(path(), 'copy')], {
      RIAK_NODES: `127.0.0.1:${await freePort()}`,
      SESSION_SECRET: 'x'.repeat(32),
    })
    expect([cluster.code, cluster.output]).toEqual([2, expect.stringContaining('ringpost export')])
    expect(existsSync(join(path(), 'copy'))).toBe(false)
    expect((await fetch(server.url)).status).toBe(200)
  })
})
