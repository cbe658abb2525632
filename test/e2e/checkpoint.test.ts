/** `ringpost riak checkpoint` and the documented restore procedure. */
import { existsSync, mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs'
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

describe('ringpost riak checkpoint', { timeout: 150_000 }, () => {
  const { path, env, remember, forget } = stage('checkpoint')
  const data = (): string => join(path(), 'data')

  const writer = (server: RunningServer, token: string) => (slug: string) =>
    createPost(server.url, token, { title: slug, slug })
  const statuses = (server: RunningServer, slugs: readonly string[]): Promise<number[]> =>
    Promise.all(slugs.map(async (slug) => (await fetch(`${server.url}/posts/${slug}`)).status))

  test('captures all earlier writes while the server is busy, and can be restored', async () => {
    const server = remember(await serve(env()))
    const token = await createToken(server.env)
    const write = writer(server, token)
    const before = Array.from({ length: 30 }, (_, n) => `before-${n}`)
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

    // Restore as documented.
    await server.kill('SIGTERM')
    forget(server)
    renameSync(data(), join(path(), 'gone'))
    renameSync(target, data())
    const restored = remember(await serve(env()))
    expect(new Set(await statuses(restored, before))).toEqual(new Set([200]))
    expect(await statuses(restored, ['after'])).toEqual([404])
    // The old token still works, because the checkpoint includes accounts and tokens.
    await writer(restored, token)('again')
    expect(await statuses(restored, ['again'])).toEqual([200])
    const rebuilt = await runToEnd(['index', 'rebuild'], env())
    expect(rebuilt.code, rebuilt.output).toBe(0)
    expect(rebuilt.stdout).toMatch(/^\d+ posts looked at, \d+ repairs?\n$/)
    const verify = await runToEnd(['index', 'verify'], env())
    expect(verify.stdout, verify.output).toBe('no differences\n')
  })

  test('expires feed cursors once, even if the first start from the checkpoint fails', async () => {
    let server = remember(await serve(env()))
    const token = await createToken(server.env)
    const readCursor = async () =>
      ((await (await fetch(`${server.url}/api/changes`)).json()) as { next: string }).next
    const follow = async (since: string) =>
      (await fetch(`${server.url}/api/changes?since=${since}`)).status
    const copy = { RINGPOST_DATA: join(path(), 'copy') }
    const restartFromCopy = async () => {
      await server.kill('SIGTERM')
      forget(server)
      server = remember(await serve(copy))
    }
    await writer(server, token)('before')
    expect((await runToEnd(['riak', 'checkpoint', copy.RINGPOST_DATA], env())).code).toBe(0)
    await writer(server, token)('lost')
    const old = await readCursor()
    const failed = await runToEnd(['serve'], {
      ...server.env,
      ...copy,
      PORT: `${await freePort()}`,
    })
    expect(failed.output).toMatch(/RINGPOST_PB_PORT .* is in use/)
    expect(await follow(old)).toBe(200)

    await restartFromCopy()
    const fresh = await readCursor()
    expect(await follow(old)).toBe(410)
    await restartFromCopy()
    expect([await follow(old), await follow(fresh)]).toEqual([410, 200])
  })

  test('works without a running server and removes abandoned partial checkpoints', async () => {
    const source = join(path(), 'posts')
    mkdirSync(source)
    writeFileSync(join(source, 'one.md'), '---\ntitle: One\ndate: 2019-05-01\n---\n\nText\n')
    expect((await runToEnd(['import', source], env())).code).toBe(0)
    const target = join(path(), 'deep/copy')
    const result = await runToEnd(['riak', 'checkpoint', target], env())
    expect(result.code, result.output).toBe(2)
    expect(result.output).toMatch(/the parent folder .* does not exist/)
    mkdirSync(join(path(), 'deep'))
    // Simulate the leftovers of a killed run. No process has this PID.
    mkdirSync(`${target}.partial-4194999`)
    expect((await runToEnd(['riak', 'checkpoint', target], env())).code).toBe(0)
    expect(readdirSync(join(path(), 'deep'))).toEqual(['copy'])
    const again = await runToEnd(['import', source], { RINGPOST_DATA: target })
    expect(again.stdout).toBe('created 0, updated 0, unchanged 1, failed 0\n')
  })

  test('fails with advice for an existing or unwritable target, a missing store or a cluster', async () => {
    const server = remember(await serve(env()))
    const target = join(path(), 'mine')
    mkdirSync(target)
    writeFileSync(join(target, 'x'), 'x')
    const rejected = await runToEnd(['riak', 'checkpoint', target], env())
    expect([rejected.code, rejected.output]).toEqual([2, expect.stringContaining('already exists')])
    expect(readdirSync(target)).toEqual(['x'])
    const unwritable = await runToEnd(['riak', 'checkpoint', '/proc/copy'], env())
    expect(unwritable.code, unwritable.output).toBe(1)
    expect(unwritable.output).toContain('the partial copy was removed')
    const noStore = await runToEnd(['riak', 'checkpoint', join(path(), 'copy')], {
      RINGPOST_DATA: join(path(), 'nowhere'),
    })
    expect([noStore.code, noStore.output]).toEqual([
      2,
      expect.stringContaining('no embedded store'),
    ])
    const cluster = await runToEnd(['riak', 'checkpoint', join(path(), 'copy')], {
      RIAK_NODES: '127.0.0.1:8087',
      SESSION_SECRET: 'x'.repeat(32),
    })
    expect([cluster.code, cluster.output]).toEqual([2, expect.stringContaining('ringpost export')])
    expect(existsSync(join(path(), 'copy'))).toBe(false)
    expect((await fetch(server.url)).status).toBe(200)
  })
})
