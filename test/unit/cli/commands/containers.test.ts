/** Checks `docker-compose.yml` and `Dockerfile` against the repository and the environment schema. */

import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { readEnvironment } from '../../../../src/assembly/startup/environment.ts'

interface BindMount {
  readonly source: string
  readonly target: string
}

interface Service {
  readonly build?: string
  readonly command?: readonly string[]
  readonly hostname?: string
  readonly network_mode?: string
  readonly networks?: readonly string[] | Readonly<Record<string, unknown>>
  readonly depends_on?: readonly string[] | Readonly<Record<string, unknown>>
  readonly environment?: Readonly<Record<string, string>>
  readonly ports?: readonly string[]
  readonly volumes?: readonly (string | BindMount)[]
}

interface Compose {
  readonly services: Readonly<Record<string, Service>>
  readonly networks: Readonly<Record<string, unknown>>
  readonly volumes: Readonly<Record<string, unknown>>
}

const projectPath = (path: string): string =>
  fileURLToPath(new URL(`../../../../${path}`, import.meta.url))
const read = (path: string): string => readFileSync(projectPath(path), 'utf8')

const dockerfile = read('Dockerfile')
const { services, networks, volumes } = parse(read('docker-compose.yml'), {
  merge: true,
}) as Compose
const blog = services['blog']!
const riakServices = Object.keys(services).filter((name) => /^riak\d$/.test(name))

/** Stands in for the `blog` volume after the `prepare` service has run. */
const blogVolume = mkdtempSync(join(tmpdir(), 'ringpost-compose-'))
const generatedSecret = 'a generated secret of 32 characters or more'
writeFileSync(join(blogVolume, 'session-secret'), `${generatedSecret}\n`)
afterAll(() => {
  rmSync(blogVolume, { recursive: true })
})

/** Interpolates `${NAME:-default}` and `${NAME:+replacement}` as Compose does. */
function interpolate(text: string, variables: Readonly<Record<string, string>>): string {
  return text.replaceAll(
    /\$\{(\w+):([-+])([^}]*)\}/g,
    (_, name: string, operator: string, other: string) => {
      const value = variables[name] ?? ''
      if (operator === '+') return value === '' ? '' : other
      return value === '' ? other : value
    },
  )
}

const listNames = (
  names: readonly string[] | Readonly<Record<string, unknown>>,
): readonly string[] => (Array.isArray(names) ? (names as readonly string[]) : Object.keys(names))

function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'ringpost-compose-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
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

test('Compose passes every variable of docs/configuration.md, apart from the listed exceptions', () => {
  const fixed = ['HOST', 'RINGPOST_DATA', 'RIAK_NODES', 'RIAK_ADMIN', 'SESSION_SECRET_FILE']
  const omitted = [
    // The published port depends on the default.
    'PORT',
    // These are for embedded nodes.
    'RINGPOST_PB_PORT',
    'RINGPOST_RIAK_HTTP_PORT',
    'RINGPOST_TEST_SETTLE_SECONDS',
    // The nodes' HTTP port is detected, and the blog's container cannot run `riak admin`.
    'RIAK_HTTP_PORTS',
    'RIAK_TRANSFERS_COMMAND',
    // The blog reaches every node under its own name.
    'RIAK_FOLLOW_RING',
    // The nodes have no users or TLS.
    'RIAK_USER',
    'RIAK_PASSWORD',
    'RIAK_TLS',
    'RIAK_TLS_CA',
    'RIAK_TLS_CERT',
    'RIAK_TLS_KEY',
  ]
  const documented = read('docs/configuration.md').match(/(?<=^\| `)[A-Z][A-Z_]+(?=` )/gm)!
  for (const service of [blog, services['blog2']!]) {
    const passed = Object.entries(service.environment!)
      .filter(([name, text]) => text.startsWith(`\${${name}:`))
      .map(([name]) => name)
    expect([...passed, ...fixed, ...omitted].sort()).toEqual(documented.toSorted())
  }
  expect(Object.keys(blogEnvironment({}))).toEqual(expect.arrayContaining(fixed))
})

test('the empty variables that Compose passes count as unset', () => {
  const variables = blogEnvironment({})
  const nonEmpty = Object.fromEntries(Object.entries(variables).filter(([, text]) => text !== ''))
  expect(readEnvironment(variables)).toEqual(readEnvironment(nonEmpty))
})

test.each(['blog', 'blog2'])(
  'Compose mounts RINGPOST_TEMPLATES in %s, and creates no folder',
  (name) => {
    const mount = services[name]!.volumes!.find((volume) => typeof volume !== 'string')!
    const variables = { RINGPOST_TEMPLATES: 'my-theme' }
    expect(mount).toMatchObject({ read_only: true, bind: { create_host_path: false } })
    expect(interpolate(mount.source, variables)).toBe('my-theme')
    expect(readEnvironment(blogEnvironment(variables)).templateFolder).toBe(mount.target)
    expect(readEnvironment(blogEnvironment({})).templateFolder).toBeUndefined()
  },
)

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
    for (const other of listNames(service.depends_on ?? [])) {
      expect(Object.keys(services)).toContain(other)
    }
    for (const volume of service.volumes ?? []) {
      const [from = '', to] =
        typeof volume === 'string'
          ? volume.split(':')
          : [interpolate(volume.source, {}), volume.target]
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

describe('the Compose networks', () => {
  const gatewayMode = 'com.docker.network.bridge.gateway_mode_ipv4'

  test('let only the blog servers and setup reach the nodes, and only the blog servers the outside', () => {
    const listMembers = (network: string) =>
      Object.entries(services)
        .filter(([, service]) => service.network_mode !== 'none')
        .filter(([, service]) => listNames(service.networks ?? ['default']).includes(network))
        .map(([name]) => name)
    expect(listMembers('riak')).toEqual([...riakServices, 'setup', 'blog', 'blog2'])
    expect(listMembers('search')).toEqual(['blog', 'blog2', 'opensearch'])
    expect(listMembers('default')).toEqual(['blog', 'blog2'])
    const isolated = { internal: true, driver_opts: { [gatewayMode]: 'isolated' } }
    expect(networks).toEqual({ riak: isolated, search: isolated })
    expect(Object.keys(services).filter((name) => services[name]!.ports)).toEqual(['blog', 'blog2'])
  })

  test('are opened by cluster/compose-ports.yml, on the ports of the chaos example', () => {
    const override = parse(read('cluster/compose-ports.yml')) as Compose
    expect(override.networks).toEqual({
      riak: { internal: false, driver_opts: { [gatewayMode]: 'nat' } },
    })
    expect(Object.keys(override.services)).toEqual(riakServices)
    const ports = Object.values(override.services).flatMap((service) => service.ports!)
    for (const port of ports) expect(port).toMatch(/^127\.0\.0\.1:\d+:\d+$/)
    const addresses = ports
      .filter((port) => port.endsWith(':8087'))
      .join()
      .replaceAll(':8087', '')
    expect(read('docs/testing-failures.md')).toContain(`--riak ${addresses} `)
  })
})

describe('the Compose cookie', () => {
  const manual = read('docs/compose.md')

  test('is required, and the error has the manual’s command, which keeps the last line of .env intact', async () => {
    const text = services['riak1']!.environment!['RIAK_DISTRIBUTED_COOKIE']!
    const command = /^\$\{RIAK_COOKIE:\?.* run: (.+)\}$/.exec(text)![1]!.replaceAll('$$', '$')
    expect(manual).toContain(`\n${command}\n`)
    const cwd = createFolder()
    writeFileSync(join(cwd, '.env'), 'TRUST_PROXY=1')
    await promisify(execFile)('sh', ['-euc', `openssl() { echo random; }; ${command}`], { cwd })
    expect(readFileSync(join(cwd, '.env'), 'utf8')).toBe('TRUST_PROXY=1\nRIAK_COOKIE=random\n')
  })

  /** Runs the manual's offline procedure with a stub for `docker`, and a folder for each volume. */
  async function changeCookie(cwd: string, nodes: string): Promise<string> {
    const script = /^ {3}\(\n[^]*?^ {3}\)$/m
      .exec(manual)![0]
      .replace('/etc/riak/', '')
      .replace('/var/lib/openriak-cluster-control/', '../')
    const stub = `docker() {
      case "$*" in
        'compose config --services') printf '%s\\n' blog ${nodes} setup ;;
        'compose run '*) shift 7; echo "$1"; (cd "$1" && sh "$2" "$3") ;;
        *) echo "$*" ;;
      esac
    }`
    const env = { ...process.env, RIAK_DISTRIBUTED_COOKIE: 'new' }
    const { stdout } = await promisify(execFile)('sh', ['-c', `${stub}\n${script}\nexit 0`], {
      cwd,
      env,
    })
    return stdout
  }

  test('the upgrade replaces the cookie on every node and in the control volume while all nodes are stopped', async () => {
    const cwd = createFolder()
    const config = (cookie: string) =>
      `## Default: riak\ndistributed_cookie = ${cookie}\nring_size = 64\n`
    for (const node of ['riak1', 'riak6']) {
      mkdirSync(join(cwd, node))
      writeFileSync(join(cwd, node, 'riak.conf'), config('ringpost'))
    }
    writeFileSync(join(cwd, 'riak1-coordinator'), 'cookie=ringpost\n')
    expect(await changeCookie(cwd, 'riak1 riak6')).toMatch(
      /^compose --profile \* down\nriak1\nriak6\ncompose up -d\n/,
    )
    for (const node of ['riak1', 'riak6'])
      expect(readFileSync(join(cwd, node, 'riak.conf'), 'utf8')).toBe(config('new'))
    expect(existsSync(join(cwd, 'riak1-coordinator'))).toBe(false)
  })

  test('leaves the nodes stopped if it cannot be replaced on one', async () => {
    const cwd = createFolder()
    mkdirSync(join(cwd, 'riak1'))
    expect(await changeCookie(cwd, 'riak1 riak2')).toBe('compose --profile * down\nriak1\n')
  })
})

test('each Compose Riak node has a resolvable host name with a dot, as Erlang requires', () => {
  expect(riakServices).toHaveLength(5)
  for (const name of riakServices) {
    const node = services[name]!
    const host = node.environment?.['RIAK_NODE_HOST']
    expect([name, host]).toEqual([name, expect.stringMatching(/^\w+\.\w+$/)])
    expect([name, node.hostname]).toEqual([name, host])
    expect([name, node.networks]).toEqual([name, { riak: { aliases: [host] } }])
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
test('the Compose Riak nodes are defined as in 0.7.0, so that an upgrade does not recreate them', () => {
  const definitions = JSON.stringify(riakServices.map((name) => services[name]))
  expect(createHash('sha256').update(definitions).digest('hex')).toBe(
    '53ed65fb768c08ce840e58a84f8294f0c9d8e0e3c11e6e0c43f2d016ae18ce17',
  )
})

test.each([
  [5, 5, {}],
  [5, 5, { RIAK_NODES: '127.0.0.1:10017' }],
  [4, 4, { RINGPOST_RIAK_NODES: 'riak1:8087,riak2:8087, riak4:8087,riak6:8087' }],
  [5, 6, { RIAK_NODE_COUNT: '6' }],
])(
  'the Compose blog has %i seeds and setup waits for %i nodes with %j',
  async (seedCount, count, variables) => {
    expect(readEnvironment(blogEnvironment(variables)).riakNodes).toHaveLength(seedCount)
    const script = serviceScript('setup').replaceAll(/^(?:trap|rm|\.\/(?!compose-join)).*$/gm, '')
    const setup = Object.entries(services['setup']!.environment!).map(
      ([name, value]) => [name, interpolate(value, variables)] as const,
    )
    const { stdout } = await promisify(execFile)('sh', ['-euc', script.replace('./', 'echo ')], {
      env: { ...process.env, ...Object.fromEntries(setup) },
    })
    expect(stdout).toBe(`compose-join.sh ${count}\n`)
  },
)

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
    const folder = createFolder()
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
