/** Runs a real OpenSearch node on 127.0.0.1. `TEST_OPENSEARCH` names its installation: see test/README.md. */

import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { freePort, freshFolder, until } from './program.ts'

const prefix = process.env['TEST_OPENSEARCH'] ?? ''
export const hasOpenSearch: boolean = prefix !== ''
export const withoutOpenSearch = 'TEST_OPENSEARCH is not set'

/** OpenSearch does not run as root. */
const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined
const startTimeoutMs = 280_000
/** The optimising compiler, a concurrent collector and class verification cost a short run more than they save. */
const shortRunOptions =
  '-XX:TieredStopAtLevel=1 -XX:-UseG1GC -XX:+UseSerialGC -XX:-AlwaysPreTouch -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'

export interface OpenSearchNode {
  readonly url: string
  /** Starts it again after `kill`, with the same data. */
  restart(): Promise<void>
  kill(): Promise<void>
  /** Kills it and deletes its data. */
  remove(): Promise<void>
  /** @returns the parsed response, whatever its status. */
  request<Body>(method: string, path: string, body?: object): Promise<Body>
}

/** @param options.settings - override those of a single node. */
export async function startOpenSearch(
  options: {
    readonly heapMb?: number
    readonly settings?: Readonly<Record<string, string | number>>
  } = {},
): Promise<OpenSearchNode> {
  const { heapMb = 384, settings } = options
  const isShortRun = options.heapMb === undefined
  const folder = freshFolder('opensearch')
  const port = await freePort()
  const config = join(folder.path, 'config')
  mkdirSync(config)
  if (user) for (const path of [folder.path, config]) chownSync(path, user.uid, user.gid)
  const all = {
    'network.host': '127.0.0.1',
    'http.port': port,
    'transport.port': port + 1,
    'path.data': join(folder.path, 'data'),
    'path.logs': join(folder.path, 'logs'),
    'cluster.routing.allocation.disk.threshold_enabled': false,
    ...(settings ?? { 'discovery.type': 'single-node' }),
  }
  writeFileSync(join(config, 'opensearch.yml'), JSON.stringify(all))
  // The default options write logs into the installation.
  const jvmOptions = readFileSync(
    join(prefix, 'libexec/opensearch/config/jvm.options'),
    'utf8',
  ).replace(/^.*(?:logs\/|HeapDump).*$/gm, '')
  writeFileSync(join(config, 'jvm.options'), jvmOptions)
  const logging = [
    'appender.console.type = Console',
    'appender.console.name = console',
    'rootLogger.level = warn',
    'rootLogger.appenderRef.console.ref = console',
  ]
  writeFileSync(join(config, 'log4j2.properties'), logging.join('\n'))

  const url = `http://127.0.0.1:${port}`
  let child: ChildProcess | undefined
  const killOnExit = (): void => void child?.kill('SIGKILL')
  const request = async <Body>(method: string, path: string, body?: object): Promise<Body> => {
    const headers = { 'content-type': 'application/json' }
    const response = await fetch(url + path, {
      method,
      headers,
      ...(body && { body: JSON.stringify(body) }),
    })
    return (await response.json()) as Body
  }

  async function kill(): Promise<void> {
    process.off('exit', killOnExit)
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return
    const exited = once(child, 'exit')
    child.kill('SIGKILL')
    await exited
  }

  async function restart(): Promise<void> {
    const started = spawn(join(prefix, 'libexec/opensearch/bin/opensearch'), {
      ...user,
      cwd: folder.path,
      env: {
        PATH: process.env['PATH'],
        OPENSEARCH_JAVA_HOME: join(prefix, 'lib/jvm'),
        OPENSEARCH_PATH_CONF: config,
        OPENSEARCH_TMPDIR: folder.path,
        OPENSEARCH_JAVA_OPTS: `-Xms${heapMb}m -Xmx${heapMb}m ${isShortRun ? shortRunOptions : ''}`,
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    child = started
    process.on('exit', killOnExit)
    let output = ''
    for (const stream of [started.stdout, started.stderr])
      stream.on('data', (chunk) => (output += String(chunk)))
    await until('OpenSearch is ready', startTimeoutMs, async () => {
      if (started.exitCode !== null) return true
      const health = await request<{ status?: string }>(
        'GET',
        '/_cluster/health?wait_for_status=yellow&timeout=1s',
      )
      return health.status === 'yellow' || health.status === 'green'
    })
    if (started.exitCode !== null)
      throw new Error(`OpenSearch exited with ${started.exitCode}:\n${output}`)
  }

  const remove = (): Promise<void> => kill().then(folder.remove)
  await restart().catch(async (error: unknown) => {
    await remove()
    throw error
  })
  return { url, restart, kill, remove, request }
}
