/** Checks `docker-compose.yml` and `Dockerfile` against the repository and the environment schema. */

import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { readEnvironment } from '../../../../src/assembly/startup/environment.ts'

interface Service {
  readonly build?: string
  readonly command?: readonly string[]
  readonly hostname?: string
  readonly networks?: Readonly<Record<string, { readonly aliases: readonly string[] }>>
  readonly depends_on?: readonly string[] | Readonly<Record<string, unknown>>
  readonly environment?: Readonly<Record<string, string>>
  readonly ports?: readonly string[]
  readonly volumes?: readonly string[]
}

interface Compose {
  readonly services: Readonly<Record<string, Service>>
  readonly volumes: Readonly<Record<string, unknown>>
}

const projectPath = (path: string): string =>
  fileURLToPath(new URL(`../../../../${path}`, import.meta.url))
const read = (path: string): string => readFileSync(projectPath(path), 'utf8')

const dockerfile = read('Dockerfile')
const { services, volumes } = parse(read('docker-compose.yml'), { merge: true }) as Compose
const blog = services['blog']!
const riakServices = Object.keys(services).filter((name) => /^riak\d$/.test(name))

/** Stands in for the `blog` volume after the `prepare` service has run. */
const blogVolume = mkdtempSync(join(tmpdir(), 'ringpost-compose-'))
const generatedSecret = 'a generated secret of 32 characters or more'
writeFileSync(join(blogVolume, 'session-secret'), `${generatedSecret}\n`)
afterAll(() => {
  rmSync(blogVolume, { recursive: true })
})

/** Interpolates `${NAME:-default}` as Compose does. */
function interpolate(text: string, variables: Readonly<Record<string, string>>): string {
  return text.replaceAll(/\$\{(\w+):-([^}]*)\}/g, (_, name: string, otherwise: string) =>
    variables[name] === undefined || variables[name] === '' ? otherwise : variables[name],
  )
}

/** A service's shell script, after Compose has unescaped `$$`. */
function serviceScript(name: string): string {
  return services[name]!.command!.join('').replaceAll('$$', '$')
}

function blogEnvironment(variables: Readonly<Record<string, string>>): Record<string, string> {
  const entries = Object.entries(blog.environment ?? {}).map(([name, text]) => [
    name,
    interpolate(text, variables).replace(/^\/data\b/, blogVolume),
  ])
  return { ...dockerfileEnvironment(), ...(Object.fromEntries(entries) as Record<string, string>) }
}

function dockerfileEnvironment(): Record<string, string> {
  const pairs = [...dockerfile.matchAll(/^ENV (.+)$/gm)].flatMap(([, text = '']) => text.split(' '))
  return Object.fromEntries(pairs.map((pair) => pair.split('=') as [string, string]))
}

/** The names of all environment variables that Ringpost reads. */
function namesRead(): ReadonlySet<string> {
  const names = new Set<string>()
  const recording = new Proxy<Record<string, string>>(
    {},
    {
      get: (_, name) => {
        names.add(String(name))
        return undefined
      },
    },
  )
  readEnvironment(recording)
  return names
}

test('Compose sets only variables that Ringpost reads', () => {
  const known = new Set([...namesRead(), 'NODE_ENV'])
  const variables = Object.keys(blogEnvironment({}))
  expect(variables.length).toBeGreaterThan(8)
  expect(variables.filter((name) => !known.has(name))).toEqual([])
})

test('the Compose defaults are valid when only SESSION_SECRET is set', () => {
  const secret = 'a secret of thirty-two characters!!'
  const read = readEnvironment(blogEnvironment({ SESSION_SECRET: secret }))
  expect(read).toMatchObject({
    host: '0.0.0.0',
    dataFolder: '/data',
    riakNodes: riakServices.map((name) => `${name}:8087`),
    sessionSecret: secret,
    akismetKey: undefined,
    akismetMode: 'act',
    trustProxy: undefined,
    url: 'http://127.0.0.1:3000',
  })
})

test('commands under `compose exec` get the generated session secret', () => {
  expect(readEnvironment(blogEnvironment({})).sessionSecret).toBe(generatedSecret)
})

test('SESSION_SECRET_FILE must name a readable file with a long enough secret', () => {
  writeFileSync(join(blogVolume, 'short'), 'secret')
  for (const name of ['short', 'missing']) {
    expect(() => readEnvironment({ SESSION_SECRET_FILE: join(blogVolume, name) })).toThrow(
      'at least 32 characters',
    )
  }
})

test('the Compose setup service has its own network, which survives a restart of riak1', () => {
  expect(services['setup']).toHaveProperty('volumes_from', ['riak1'])
  expect(services['setup']).not.toHaveProperty('network_mode')
})

test('Compose passes configuration variables from the host to the blog', () => {
  const variables = {
    AKISMET_KEY: 'k',
    AKISMET_MODE: 'log',
    SMTP_URL: 'smtp://mail.example',
    MAIL_FROM: 'me@blog.example',
    TRUST_PROXY: '1',
    RINGPOST_SITE: 'mine',
    RINGPOST_URL: 'https://blog.example',
    LOG_LEVEL: 'debug',
  }
  expect(readEnvironment(blogEnvironment(variables))).toMatchObject({
    akismetKey: 'k',
    akismetMode: 'log',
    mail: { url: 'smtp://mail.example', from: 'me@blog.example' },
    trustProxy: 1,
    site: 'mine',
    url: 'https://blog.example',
    logLevel: 'debug',
  })
})

test('Compose references only existing services, volumes and ports, and uses every volume', () => {
  const used = new Set<string>()
  for (const [name, service] of Object.entries(services)) {
    const others = service.depends_on ?? []
    for (const other of Array.isArray(others) ? others : Object.keys(others)) {
      expect(Object.keys(services)).toContain(other)
    }
    for (const volume of service.volumes ?? []) {
      const [from = '', to] = volume.split(':')
      expect([name, to?.startsWith('/')]).toEqual([name, true])
      if (from.startsWith('./')) expect([from, existsSync(projectPath(from))]).toEqual([from, true])
      else used.add(from)
    }
    // Ports bind to loopback only, because they must not be exposed to the internet.
    for (const port of service.ports ?? []) expect(port).toMatch(/^127\.0\.0\.1:\d+:\d+$/)
  }
  expect([...used].sort()).toEqual(Object.keys(volumes).sort())
  expect(blog.volumes).toContain(`blog:${dockerfileEnvironment()['RINGPOST_DATA']}`)
  const port = readEnvironment({}).port
  expect(dockerfile).toContain(`EXPOSE ${port}\n`)
  expect(blog.ports).toEqual([`127.0.0.1:${port}:${port}`])
})

test('each Compose Riak node has a resolvable host name with a dot, as Erlang requires', () => {
  expect(riakServices).toHaveLength(5)
  for (const name of riakServices) {
    const node = services[name]!
    const host = node.environment?.['RIAK_NODE_HOST']
    expect([name, host]).toEqual([name, expect.stringMatching(/^\w+\.\w+$/)])
    expect([name, node.hostname]).toEqual([name, host])
    expect([name, node.networks?.['default']?.aliases]).toEqual([name, [host]])
  }
})

test('each Compose Riak node has a data volume and an initially empty configuration volume', () => {
  for (const name of riakServices) {
    expect(services[name]?.volumes).toEqual(
      expect.arrayContaining([`${name}:/var/lib/riak`, `${name}-etc:/etc/riak:nocopy`]),
    )
  }
})

// If this must change, docs/compose.md has to tell operators to recreate the nodes one at a time before they upgrade.
test('the Compose Riak nodes are defined as in 0.5.0, so that an upgrade does not recreate them', () => {
  const definitions = JSON.stringify(riakServices.map((name) => services[name]))
  expect(createHash('sha256').update(definitions).digest('hex')).toBe(
    '3c2f396a1c687e07d26e7932e9116b4dcfc8ec33a0b1c3b98390d9fa88136f31',
  )
})

test.each([
  [5, {}],
  [5, { RIAK_NODES: '127.0.0.1:10017' }],
  [4, { RINGPOST_RIAK_NODES: 'riak1:8087,riak2:8087, riak4:8087,riak6:8087' }],
])('the Compose blog and setup service both use %i nodes with %j', async (count, variables) => {
  expect(readEnvironment(blogEnvironment(variables)).riakNodes).toHaveLength(count)
  const script = serviceScript('setup').replaceAll(/^(?:trap|rm|\.\/(?!compose-join)).*$/gm, '')
  const RIAK_NODES = interpolate(services['setup']!.environment!['RIAK_NODES']!, variables)
  const { stdout } = await promisify(execFile)('sh', ['-euc', script.replace('./', 'echo ')], {
    env: { ...process.env, RIAK_NODES },
  })
  expect(stdout).toBe(`compose-join.sh ${count}\n`)
})

test('the Compose setup service runs existing scripts', () => {
  const lines = serviceScript('setup')
  const scripts = [...lines.matchAll(/^\.\/(\S+\.sh)/gm)].map(([, script = '']) => script)
  expect(scripts).toEqual(expect.arrayContaining(['bucket-types.sh', 'install-module.sh']))
  for (const script of scripts)
    expect([script, existsSync(projectPath(`cluster/${script}`))]).toEqual([script, true])
})

describe('the Compose blog’s wait for setup', () => {
  /** Runs the services' commands on a new volume. `node` and the scripts of `cluster/` are stubs. */
  function createProject() {
    const folder = mkdtempSync(join(tmpdir(), 'ringpost-compose-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    return (service: string, scriptCommand = 'true') => {
      const script = serviceScript(service)
        .replaceAll('/data/', `${folder}/`)
        .replaceAll(/^\.\/\S+/gm, scriptCommand)
      const stubs =
        'RIAK_NODES=riak1; node() { echo output; }; sleep() { echo waiting >&2; exit 1; }'
      return promisify(execFile)('sh', ['-euc', `${stubs}\n${script}`]).then(
        () => 'succeeded',
        (error: unknown) => (error as { stderr: string }).stderr.trim() || 'failed',
      )
    }
  }

  test('lasts from the first `up` until setup has succeeded, and reports a failure', async () => {
    const run = createProject()
    await run('prepare')
    expect(await run('wait-for-setup')).toBe('waiting')
    expect(await run('setup', 'false')).toBe('failed')
    expect(await run('wait-for-setup')).toBe('setup failed: see docker compose logs setup')
    await run('prepare')
    expect(await run('wait-for-setup')).toBe('waiting')
    expect(await run('setup')).toBe('succeeded')
    expect(await run('wait-for-setup')).toBe('succeeded')
  })

  test('is skipped on an existing cluster, even after setup has failed', async () => {
    const run = createProject()
    for (const service of ['prepare', 'setup', 'prepare']) await run(service)
    expect(await run('wait-for-setup')).toBe('succeeded')
    expect(await run('setup', 'false')).toBe('failed')
    await run('prepare')
    expect(await run('wait-for-setup')).toBe('succeeded')
  })

  test('does not depend on the health of a Riak node', () => {
    expect(Object.keys(blog.depends_on!)).toEqual(['wait-for-setup'])
    expect(Object.keys(services['wait-for-setup']!.depends_on!)).toEqual(['prepare'])
    // A failed condition of any service aborts `up`.
    expect(JSON.stringify(services)).not.toContain('service_healthy')
  })
})

test('the Dockerfile copies existing paths and has a valid entry point and Node.js version', () => {
  const generated = ['dist', 'node_modules']
  const copied = [...dockerfile.matchAll(/^COPY --from=build \/srv\/ringpost\/(\S+) /gm)].map(
    ([, path = '']) => path,
  )
  expect(copied).toEqual(expect.arrayContaining([...generated, 'bin', 'package.json']))
  for (const path of copied.filter((each) => !generated.includes(each))) {
    expect([path, existsSync(projectPath(path))]).toEqual([path, true])
  }
  const started = /^ENTRYPOINT \["node", "\/srv\/ringpost\/(\S+)"\]$/m.exec(dockerfile)?.[1] ?? ''
  expect(existsSync(projectPath(started))).toBe(true)
  const engines = (JSON.parse(read('package.json')) as { engines: { node: string } }).engines.node
  const oldest = Number(/\d+/.exec(engines)?.[0])
  for (const [, major] of dockerfile.matchAll(/^FROM node:(\d+)/gm)) {
    expect(Number(major)).toBeGreaterThanOrEqual(oldest)
  }
})
