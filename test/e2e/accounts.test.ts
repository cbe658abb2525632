/** Account creation by setup link and by CLI, and the absence of secrets from the log. */
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { FormBrowser } from '../support/form-browser.ts'
import { type RunningServer, run, runToEnd, serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

const password = 'a few good words'

function findSetupLink(server: RunningServer): string {
  const path = /\/admin\/setup\?token=([\w-]{22})$/m.exec(server.stdout())
  if (path === null) throw new Error(`no link was printed:\n${server.output()}`)
  return path[0]
}

describe('accounts', () => {
  const { env, remember, forget } = stage('accounts')

  test('the setup link works once, expires on restart and is not printed with RIAK_NODES, and no secret appears in the debug log', async () => {
    const first = remember(await serve({ ...env(), LOG_LEVEL: 'debug' }))
    const older = findSetupLink(first)
    expect((await fetch(`${first.url}${older}`)).status).toBe(200)
    const onCluster = remember(
      run(['serve'], {
        ...env(),
        RIAK_NODES: `127.0.0.1:${first.pbPort}`,
        SESSION_SECRET: 'x'.repeat(32),
        PORT: '0',
      }),
    )
    await until('the server has started', 60_000, () => /^Pages/m.test(onCluster.stdout()))
    await onCluster.kill()
    expect(onCluster.output()).not.toContain('setup?token')
    await first.kill('SIGTERM')
    forget(first)

    const server = remember(await serve({ ...env(), LOG_LEVEL: 'debug' }))
    const link = findSetupLink(server)
    const token = link.split('=')[1] ?? ''
    expect((await fetch(`${server.url}${older}`)).status).toBe(403)
    const rusty = new FormBrowser(server.url)
    const fields = { token, title: 'Ring', name: 'Rusty', password, again: password }
    expect((await rusty.post('/admin/setup', fields)).headers.get('location')).toBe(
      '/admin/posts/new?first',
    )
    expect(await (await rusty.get('/admin')).text()).toContain('Hello, Rusty')
    expect((await rusty.post('/admin/setup', fields)).status).toBe(410)

    const other = new FormBrowser(server.url)
    const wrong = { name: 'rusty', password: 'mistyped secret' }
    expect((await other.post('/admin/login', wrong)).status).toBe(401)
    expect((await other.post('/admin/login', { name: 'rusty', password })).status).toBe(303)
    expect((await other.get('/admin')).status).toBe(200)
    const cookies = [...rusty.cookies(), ...other.cookies()]
    await other.post('/admin/logout', {})
    expect((await other.get('/admin')).status).toBe(303)
    await server.kill('SIGTERM')
    forget(server)

    const lines = [first, server].flatMap((each) => each.output().split('\n'))
    const log = lines.filter((line) => line.startsWith('{')).join('\n')
    expect(log).toContain('"user signed in"')
    expect(log).toContain('/admin/login')
    expect(cookies.length).toBeGreaterThan(2)
    const secrets = [password, 'mistyped secret', token, older.split('=')[1] ?? '', ...cookies]
    for (const secret of secrets.filter((each) => each !== '')) {
      expect(log).not.toContain(secret)
    }
    // No setup link is printed once an account exists.
    const again = remember(await serve(env()))
    expect(again.output()).not.toContain('setup?token')
  }, 240_000)

  test('`ringpost author` adds, lists, updates and closes an account while the server runs, and the administrator can download two exports at once', async () => {
    const server = remember(await serve(env()))
    const author = (args: readonly string[], input = ''): ReturnType<typeof runToEnd> =>
      runInProcess(['author', ...args], env(), { input })

    const added = await runToEnd(
      ['author', 'add', 'Ana', '--role', 'author', '--display-name', 'Ana Lind'],
      env(),
      { input: `${password}\n` },
    )
    expect([added.code, added.stdout]).toEqual([0, 'Added ana with the role author.\n'])
    expect(added.output).not.toContain(password)
    // Creating an account invalidates the setup link.
    expect((await fetch(`${server.url}${findSetupLink(server)}`)).status).toBe(410)

    const ana = new FormBrowser(server.url)
    expect((await ana.post('/admin/login', { name: 'ana', password })).status).toBe(303)
    expect((await ana.get('/admin/settings')).status).toBe(403)
    expect((await author(['role', 'ana', '--role', 'admin'])).code).toBe(0)
    // Sessions are cached for 5 s.
    await until('the session is revoked', 60_000, async () => {
      return (await ana.get('/admin')).status === 303
    })
    await ana.post('/admin/login', { name: 'ana', password })
    expect((await ana.get('/admin/settings')).status).toBe(200)

    const download = async (): Promise<readonly [number, string]> => {
      const response = await ana.post('/admin/export', {})
      const bytes = Buffer.from(await response.arrayBuffer())
      // A complete zip ends with the end-of-central-directory record.
      return [response.status, bytes.subarray(-22, -18).toString('latin1')]
    }
    const completeZip = [200, 'PK\u0005\u0006']
    expect(await Promise.all([download(), download()])).toEqual([completeZip, completeZip])

    await ana.post('/admin/tokens', { do: 'create', name: 'deploy', scope: 'read' })
    expect((await author(['sessions', 'ana'])).stdout.trim().split('\n')).toHaveLength(1)
    expect((await author(['sessions', 'ana', '--end'])).code).toBe(0)
    const changed = await author(['password', 'ana'], 'other good words\n')
    expect([changed.code, changed.stdout]).toEqual([
      0,
      'Changed the password of ana and revoked all sessions and passkeys.\n',
    ])
    expect(changed.output).toMatch(/^\w{12}\tread\t.*\tdeploy\tstopped with the access of ana$/m)
    expect((await ana.post('/admin/login', { name: 'ana', password })).status).toBe(401)
    expect(
      (await ana.post('/admin/login', { name: 'ana', password: 'other good words' })).status,
    ).toBe(303)

    const { output } = await author(['close', 'ana'])
    expect(output).toContain('deploy\tstopped with the access of ana')
    expect(output).toContain('No administrator is left')
    expect(output).not.toMatch(/may (not )?be (visible|missing)/)
    expect((await author(['list'])).stdout).toMatch(/^ana\tclosed\t\d{4}-\d\d-\d\d\tAna Lind\n$/)
    expect((await ana.post('/admin/login', { name: 'ana', password })).status).toBe(401)

    const add = (...flags: string[]) =>
      author(['add', 'ana', '--role', 'author', ...flags], `${password}\n`)
    expect((await add()).output).toContain('belonged to a former user')
    expect((await add('--reactivate')).stdout).toBe('Reactivated ana with the role author.\n')
    const assigned = await author(['assign', 'ana', '--byline', 'Ana Lind', '--dry-run'])
    expect([assigned.code, assigned.output]).toEqual([
      0,
      expect.stringContaining('Would hand over 0 posts.'),
    ])
  }, 240_000)

  test('`ringpost author` reports invalid input with a message and an exit code', async () => {
    const author = (args: readonly string[], input = ''): ReturnType<typeof runToEnd> =>
      runInProcess(['author', ...args], env(), { input })
    const runAuthor = async (
      args: readonly string[],
      input?: string,
    ): Promise<readonly [number | string, string]> => {
      const { code, output } = await author(args, input)
      return [code, output]
    }
    expect(await runAuthor(['add', 'ana', '--role', 'author'])).toEqual([
      2,
      expect.stringContaining('no password on standard input'),
    ])
    expect(await runAuthor(['add', 'ana', '--role', 'author'], 'short\n')).toEqual([
      2,
      expect.stringContaining('password: use at least 10 characters'),
    ])
    expect(await runAuthor(['add', 'ana'])).toEqual([2, expect.stringContaining('--role')])
    expect((await author(['add', 'ana', '--role', 'author'], `${password}\r\n`)).code).toBe(0)
    expect(await runAuthor(['add', 'ANA', '--role', 'admin'], `${password}\n`)).toEqual([
      2,
      expect.stringContaining('name: "ana" is already taken'),
    ])
    expect(await runAuthor(['close', 'ben'])).toEqual([
      1,
      expect.stringContaining('there is no account "ben"'),
    ])
  }, 240_000)

  test('after a restore, author add warns about a name that owns posts', async () => {
    const exported = fileURLToPath(new URL('../golden/blog/closed-account.zip', import.meta.url))
    expect((await runInProcess(['import', exported], env())).output).toContain('closed accounts:')
    const add = ['author', 'add', 'ann', '--role', 'admin']
    const { code, output } = await runInProcess(add, env(), { input: `${password}\n` })
    expect([code, output]).toEqual([0, expect.stringMatching(/ann owns \d+ posts from before/)])
  }, 240_000)
})
