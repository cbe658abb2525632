/** The built CLI: startup, signals, crashes and usage errors. */
import { spawn } from 'node:child_process'
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createServer, connect } from 'node:net'
import { once } from 'node:events'
import { getPriority } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { isAlive } from '../../src/common/terminal/processes.ts'
import { forServerVariable } from '../../src/common/terminal/terminal.ts'
import { openStore } from '../../src/library/open-store.ts'
import {
  createPost,
  createToken,
  freeBasePort,
  freePort,
  freshFolder,
  riakAdmin,
  ringpost,
  run,
  runToEnd,
  serve,
  stage,
  until,
  type RunningServer,
} from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

const freePorts = async (): Promise<Record<string, string>> => ({
  PORT: String(await freePort()),
  RINGPOST_PB_PORT: String(await freePort()),
  RINGPOST_RIAK_HTTP_PORT: String(await freePort()),
})

describe('ringpost with a running server', () => {
  let folder: ReturnType<typeof freshFolder>
  let server: RunningServer
  const data = (): string => join(folder.path, 'data')
  const env = () => ({ RINGPOST_DATA: data() })
  beforeAll(async () => {
    folder = freshFolder('commands')
    server = await serve(env())
  })
  afterAll(async () => {
    await server.kill()
    folder.remove()
  })

  test('serve prints its addresses, serves pages and restricts the data folder to its owner', async () => {
    expect(server.stdout()).toContain(server.url)
    expect(server.stdout()).toContain(`127.0.0.1:${server.pbPort}`)
    const page = await fetch(server.url)
    expect(page.status).toBe(200)
    expect(await page.text()).toContain('<h1')
    expect((await fetch(`${server.url}/healthz`)).status).toBe(200)
    for (const [path, mode] of [
      ['session-secret', 0o600],
      ['riak/node.json', 0o600],
      ['.', 0o700],
      ['riak', 0o700],
    ] as const) {
      expect(statSync(join(data(), path)).mode & 0o777, path).toBe(mode)
    }
    const status = await runToEnd(['riak', 'status'], env())
    expect(status.stdout).toMatch(
      /^dev1@127\.0\.0\.1 {2}up {2}pb 127\.0\.0\.1:\d+ {2}http 127\.0\.0\.1:\d+ {2}Riak 3\.2/,
    )
    const ring = await runToEnd(['ringready'], env(), { script: riakAdmin })
    expect(ring.output).toContain("TRUE All nodes agree on the ring ['dev1@127.0.0.1']")
    const rejected = await runInProcess(['riak', 'admin', 'down', 'dev1@127.0.0.1'], env())
    expect([rejected.code, rejected.output]).toEqual([1, 'Failed: dev1@127.0.0.1 is up\nerror\n'])
  })

  test('token create prints only the token, which a running server accepts', async () => {
    const created = await runToEnd(['token', 'create', '--name', 'me', '--scope', 'write'], env())
    expect(created.code, created.output).toBe(0)
    expect(created.stdout).toMatch(/^\S{20,}\n$/)
    await createPost(server.url, created.stdout.trim(), { title: 'Hello' })
    const listed = await runInProcess(['token', 'list'], env())
    const [id = '', scope] = listed.stdout.split('\t')
    expect([scope, listed.stdout.includes(created.stdout.trim())]).toEqual(['write', false])
    const result = await runInProcess(['token', 'end', id], env())
    expect([result.code, result.stdout], result.output).toEqual([
      0,
      'Revoked the token for "me". This takes effect on every server within seconds.\n',
    ])
    const again = await runInProcess(['token', 'end', id], env())
    expect([again.code, again.output.includes('See: ringpost token list')]).toEqual([1, true])
  })

  test('a second serve on one data folder reports the owning process and does not disturb it', async () => {
    const second = await runToEnd(['serve'], { ...(await freePorts()), ...env() })
    expect(second.code).toBe(1)
    expect(second.output).toContain(`is in use by ringpost serve (process ${server.child.pid!})`)
    expect(second.output).not.toMatch(/^\s+at /m)
    expect((await fetch(`${server.url}/readyz`)).status).toBe(200)
    expect((await runInProcess(['riak', 'status'], env())).code).toBe(0)
  })
})

describe('ringpost', () => {
  const { path, env, remember } = stage('commands')
  const data = (): string => join(path(), 'data')
  const writePosts = (count: number): string => {
    const source = join(path(), 'posts')
    mkdirSync(source, { recursive: true })
    for (let n = 0; n < count; n++) {
      const day = String(1 + (n % 28)).padStart(2, '0')
      writeFileSync(
        join(source, `post-${n}.md`),
        `---\ntitle: Post ${n}\ndate: 2019-05-${day}\ntags: [t${n % 3}]\n---\n\nBody ${n}\n`,
      )
    }
    return source
  }

  test('serve exits with 0 on SIGINT and SIGTERM, also after rendering in a worker thread, removes node.json and can restart', async () => {
    const secrets = new Set<string>()
    const expectCleanExit = async (server: RunningServer, signal: NodeJS.Signals) => {
      secrets.add(readFileSync(join(data(), 'session-secret'), 'utf8'))
      const signalledAt = performance.now()
      expect(await server.kill(signal), server.output()).toBe(0)
      expect(performance.now() - signalledAt).toBeLessThan(20_000)
      expect(server.output()).not.toContain('left open')
      expect(existsSync(join(data(), 'riak/node.json')), signal).toBe(false)
    }
    const first = remember(await serve(env()))
    const body = 'One *more* line.\n\n'.repeat(12_000)
    await createPost(first.url, await createToken(env()), { title: 'Long', body })
    expect(await (await fetch(`${first.url}/posts/long`)).text()).toContain('<em>more</em>')
    await expectCleanExit(first, 'SIGINT')
    await expectCleanExit(remember(await serve(env())), 'SIGTERM')
    expect(secrets.size).toBe(1)
  })

  test('serve keeps running and exits cleanly after its output pipes close', async () => {
    const ports = await freePorts()
    const server = remember(run(['serve'], { ...env(), ...ports, LOG_LEVEL: 'info' }))
    // The first log line precedes the startup banner.
    await once(server.child.stderr!, 'data')
    server.child.stdout!.destroy()
    server.child.stderr!.destroy()
    const page = await until('the server responds', 30_000, () =>
      fetch(`http://127.0.0.1:${ports['PORT']}`),
    )
    expect(page.status).toBe(200)
    const token = await runInProcess(['token', 'create', '--name', 'me', '--scope', 'read'], env())
    expect(token.code).toBe(0)
    expect(await server.kill('SIGTERM')).toBe(0)
  })

  test.skipIf(!existsSync('/dev/full'))(
    'serve keeps running when its output goes to a full disk',
    async () => {
      const ports = await freePorts()
      const full = openSync('/dev/full', 'w')
      const server = spawn(process.execPath, [ringpost, 'serve'], {
        env: { PATH: process.env['PATH'], ...env(), ...ports, LOG_LEVEL: 'info' },
        stdio: ['ignore', full, full],
      })
      const result = once(server, 'exit')
      closeSync(full)
      try {
        await until('the server responds', 30_000, () => fetch(`http://127.0.0.1:${ports['PORT']}`))
      } finally {
        server.kill('SIGTERM')
      }
      expect(await result).toEqual([0, null])
    },
  )

  test.each([
    ['npm', 'start'],
    ['npx', 'ringpost', 'serve'],
  ])('SIGTERM to `%s %s` also stops the server', async (npm, ...args) => {
    const ports = await freePorts()
    const started = spawn(npm, args, {
      cwd: fileURLToPath(new URL('../..', import.meta.url)),
      env: { ...process.env, ...env(), ...ports },
      stdio: 'ignore',
    })
    const health = `http://127.0.0.1:${ports['PORT']}/healthz`
    await until('the server is healthy', 60_000, async () => (await fetch(health)).ok)
    const { pid } = JSON.parse(readFileSync(join(data(), 'riak/node.json'), 'utf8')) as {
      pid: number
    }
    try {
      started.kill('SIGTERM')
      await until('the server exits', 20_000, () => !isAlive(pid))
    } finally {
      if (isAlive(pid)) process.kill(pid, 'SIGKILL')
    }
  })

  test('a second SIGINT aborts a graceful shutdown', async () => {
    const server = remember(await serve(env()))
    // An unfinished request blocks the graceful shutdown.
    const socket = connect(Number(new URL(server.url).port), '127.0.0.1')
    await once(socket, 'connect')
    socket.on('error', () => undefined)
    const headers = 'Host: x\r\nContent-Length: 1000\r\nExpect: 100-continue'
    socket.write(`POST /posts/any/comments HTTP/1.1\r\n${headers}\r\n\r\n`)
    await once(socket, 'data')
    server.child.kill('SIGINT')
    await until('the shutdown starts', 20_000, () => server.output().includes('stopping'))
    // Repeat the signal, because one that closely follows the first is ignored. The last may arrive while the process
    // exits.
    await until('the server exits', 20_000, () => !server.child.kill('SIGINT'))
    expect([130, 'SIGINT']).toContain(await server.ended)
    await until('the forced exit is reported', 20_000, () =>
      server.output().includes('Forced exit.'),
    )
    socket.destroy()
  })

  test('import is idempotent with or without a server, prints the data folder and exits with 1 if a file fails', async () => {
    const source = writePosts(6)
    writeFileSync(join(source, 'empty.md'), '\n')
    const first = await runToEnd(['import', source], env())
    expect(first.code, first.output).toBe(1)
    expect(first.stdout).toBe('created 6, updated 0, unchanged 0, failed 1\n')
    expect(first.output).toMatch(/failed: empty\.md: the file is empty/)
    expect(first.output).toContain(`Created a new blog in ${data()}`)
    const second = await runInProcess(['import', source], env())
    expect(second.output).not.toContain('Created a new blog')
    for (const { output } of [first, second])
      expect(output).toContain(`in the data folder ${data()}:`)
    expect(second.stdout).toBe('created 0, updated 0, unchanged 6, failed 1\n')
    const server = remember(await serve(env()))
    const third = await runInProcess(['import', source], env())
    expect(third.stdout).toBe('created 0, updated 0, unchanged 6, failed 1\n')
    const tag = await (await fetch(`${server.url}/tags/t0`)).text()
    expect(tag).toContain('Post 0')
    const verify = await runInProcess(['index', 'verify'], env())
    expect([verify.code, verify.stdout], verify.output).toEqual([0, 'no differences\n'])
    const doctor = await runInProcess(['doctor'], env())
    expect(doctor.code, doctor.output).toBe(0)
  })

  test('imports undo --yes reverts only the last import', async () => {
    const source = writePosts(1)
    await runInProcess(['import', source], env())
    const file = join(source, 'post-0.md')
    writeFileSync(file, `${readFileSync(file, 'utf8')}\nMore.\n`)
    await runInProcess(['import', source], env())
    expect((await runInProcess(['imports', 'undo'], env())).output).toContain('add --yes')
    const inAdmin = await runToEnd(['imports', 'undo'], { ...env(), [forServerVariable]: '1' })
    expect(inAdmin.stdout).toBe('deleted 0, restored 1, kept 0\n')
    expect(inAdmin.output).not.toContain('--yes')
    const undone = await runInProcess(['imports', 'undo', '--yes'], env())
    expect([undone.code, undone.stdout], undone.output).toEqual([
      0,
      'deleted 0, restored 1, kept 0\n',
    ])
    const store = await openStore({ data: data() })
    const { posts } = await store.posts.list().finally(() => store.close())
    expect(posts).toMatchObject([{ body: 'Body 0\n' }])
  })

  test('import lowers its CPU priority', async () => {
    const started = run(['import', writePosts(40)], env())
    await until('the priority is lowered', 20_000, () => {
      return Promise.resolve(getPriority(started.child.pid) > getPriority())
    })
    expect(await started.ended, started.output()).toBe(0)
  })

  test('commands print the data folder when they create a blog or cannot write to it', async () => {
    const source = writePosts(1)
    const other = join(path(), 'other')
    const token = await runInProcess(['token', 'create', '--name', 'me'], { RINGPOST_DATA: other })
    expect(token.output).toContain(`Created a new blog in ${other}`)
    expect(token.stdout).toMatch(/^\S{20,}\n$/)
    writeFileSync(join(path(), 'file'), '')
    const unwritable = await runInProcess(['import', source], {
      RINGPOST_DATA: join(path(), 'file'),
    })
    expect([unwritable.code, unwritable.stdout]).toEqual([1, ''])
    expect(unwritable.output).toContain(`the data folder ${join(path(), 'file')} cannot be written`)
  })

  test('concurrent commands on one data folder all succeed', async () => {
    const source = writePosts(20)
    const [one, two, token] = await Promise.all([
      runToEnd(['import', source], env()),
      runToEnd(['import', source], env()),
      runToEnd(['token', 'create', '--name', 'me'], env()),
    ])
    expect([one.code, two.code, token.code], one.output + two.output + token.output).toEqual([
      0, 0, 0,
    ])
    expect([one.stdout, two.stdout].sort()).toEqual([
      'created 0, updated 0, unchanged 20, failed 0\n',
      'created 20, updated 0, unchanged 0, failed 0\n',
    ])
  })

  test('serve reports which of its ports is in use', async () => {
    for (const variable of ['PORT', 'RINGPOST_PB_PORT', 'RINGPOST_RIAK_HTTP_PORT']) {
      const other = createServer()
      other.listen(0, '127.0.0.1')
      await once(other, 'listening')
      const { port } = other.address() as { port: number }
      const result = await runToEnd(['serve'], {
        ...(await freePorts()),
        ...env(),
        [variable]: String(port),
      })
      other.close()
      expect(result.code).toBe(1)
      expect(result.output).toContain(`${variable} ${port} on 127.0.0.1 is in use`)
      expect(result.output.trim().split('\n')).toHaveLength(1)
    }
    // The failed starts must not leave anything that blocks the next one.
    const server = remember(await serve(env()))
    expect((await fetch(server.url)).status).toBe(200)
  })

  test.each([
    [['serve'], { PORT: 'http' }, 'PORT is "http": expected a port number'],
    [['import', 'x'], { LOG_LEVEL: 'loud' }, 'LOG_LEVEL is "loud": expected'],
    [['serve'], { RIAK_NODES: '127.0.0.1:1' }, 'SESSION_SECRET is not set'],
    [['serve'], { RINGPOST_TEMPLATES: 'nowhere' }, 'cannot load RINGPOST_TEMPLATES (nowhere)'],
    [['serve', '--watch'], {}, 'set RINGPOST_TEMPLATES'],
    [['import', 'nowhere'], {}, 'cannot import nowhere: there is no such file or folder'],
    [['import', 'package.json'], {}, 'package.json has an unknown format'],
    [['import'], {}, "missing required argument 'path'"],
    [['import', 'x', '--format', 'word'], {}, 'Allowed choices are markdown'],
    [['token', 'create'], {}, "required option '--name <name>' not specified"],
    [['token', 'create', '--name', 'merge'], {}, 'this name is reserved'],
    [['token', 'create', '--name', ' Author'], {}, 'this name is reserved'],
    [['token', 'create', '--name', 'x', '--scope', 'root'], {}, 'Allowed choices are read'],
    [['riak', 'start', '--base-port', 'x'], {}, 'a number from 1 to'],
    [['frobnicate'], {}, "unknown command 'frobnicate'"],
    [['serve', '--nope'], {}, "unknown option '--nope'\n(see ringpost serve --help)"],
  ])('%j with %o exits with 2 and a usage error', async (args, extra, message) => {
    const runCommand = args[0] === 'serve' ? runToEnd : runInProcess
    const result = await runCommand(args, { ...env(), ...(extra as Record<string, string>) })
    expect(result.code, result.output).toBe(2)
    expect(result.output).toContain(message)
    expect(result.output).not.toMatch(/^\s+at /m)
    expect(result.stdout).toBe('')
  })

  test('reports the required version on an older Node.js', async () => {
    const older = 'Object.defineProperty(process,"versions",{value:{node:"24.11.0"}})'
    const result = await runToEnd(['serve'], {
      ...env(),
      NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(older)}`,
    })
    const { engines } = JSON.parse(readFileSync('package.json', 'utf8')) as {
      engines: { node: string }
    }
    const needed = engines.node.replace('>=', '')
    expect([result.code, result.output]).toEqual([
      2,
      expect.stringContaining(`Node.js ${needed} or later is required, but this is 24.11.0`),
    ])
  })

  test('exits with 1 and prints the address when no Riak node is reachable', async () => {
    const port = await freePort()
    const result = await runToEnd(['token', 'create', '--name', 'x'], {
      RIAK_NODES: `127.0.0.1:${port}`,
    })
    expect(result.code).toBe(1)
    expect(result.output).toContain(`127.0.0.1:${port}`)
    expect(result.output).toContain('for advice, run ringpost doctor')
    expect(result.output).not.toMatch(/^\s+at /m)
  })

  test('help lists the commands', async () => {
    const help = await runToEnd(['--help'])
    expect(help.code).toBe(0)
    for (const name of ['serve', 'import', 'index', 'token', 'riak', 'doctor']) {
      expect(help.stdout).toMatch(new RegExp(`^ {2}${name}\\b`, 'm'))
    }
    expect((await runInProcess(['help'])).stdout).toBe(help.stdout)
    expect((await runInProcess(['help', 'serve'])).stdout).toContain('--storage-sync')
    expect((await runToEnd(['--version'])).stdout).toMatch(/^\d+\.\d+\.\d+\n$/)
  })

  test('riak start runs a standalone node that a blog can use through RIAK_NODES', async () => {
    const base = await freeBasePort()
    const node = remember(run(['riak', 'start', '--base-port', String(base)], env()))
    await until('the node is up', 60_000, () => node.stdout().includes(`127.0.0.1:${base + 17}`))
    const riak = `http://127.0.0.1:${base + 18}`
    await until('the HTTP URL is printed', 60_000, () => node.stdout().includes(riak))
    expect(await (await fetch(`${riak}/ping`)).text()).toBe('OK')
    const server = remember(
      await serve({
        RIAK_NODES: `127.0.0.1:${base + 17}`,
        SESSION_SECRET: 'thirty-two characters of a secret',
        RINGPOST_DATA: join(path(), 'data/blog'),
      }),
    )
    expect((await fetch(server.url)).status).toBe(200)
    expect(await server.kill('SIGTERM')).toBe(0)
    expect(await node.kill('SIGINT')).toBe(0)
  })
})
