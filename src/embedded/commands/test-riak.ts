/**
 * `ringpost riak start --in-memory` or `--bare`: a Riak server for testing applications in any language.
 *
 * Once ready, it writes its ports to the node file, which the other commands use to find it.
 */

import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { startControlListener } from '../console/control-listener.ts'
import type { TlsIdentity } from '../../common/ports.ts'
import { openTestRiak, type RiakOptions } from '../testing/start-riak.ts'
import type { UserOptions } from '../testing/test-security.ts'
import { isLoopback } from '../../common/encoding/text.ts'
import type { NodeCommandContext, NodeEnvironment } from './host.ts'
import { explainFolderError } from '../../common/terminal/folder-errors.ts'
import { readNodeFileAt, removeNodeFileAt, riakFolder, writeJsonAtomically } from './node-file.ts'
import { sendControlRequest } from './riak-admin.ts'
import { createTestCommands } from './test-faults.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { listenForShutdown } from '../../common/terminal/shutdown.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'

export interface TestRiakOptions extends NodeCommandContext {
  /** Default: one. */
  readonly nodes?: number
  readonly inMemory?: boolean
  readonly javascript: boolean
  readonly timers?: 'riak' | 'laboratory'
  /** Defaults to the ports in the environment. Use 0 for any free ports. */
  readonly port?: number
  readonly host?: string
  readonly readyFile?: string
  /** `NAME:PASSWORD` pairs. Specifying a user enables security. */
  readonly user?: readonly string[]
  /** Paths of PEM files. By default, a certificate is generated. */
  readonly tlsCert?: string
  readonly tlsKey?: string
  readonly tlsCa?: string
}

/** Returns the `--ready-file` path, or else the default node file. */
function readyFilePath({ dataFolder }: NodeEnvironment, readyFile: string | undefined): string {
  return readyFile === undefined ? join(riakFolder(dataFolder), 'node.json') : resolve(readyFile)
}

/** Resolves after a signal has stopped the nodes. */
export async function runTestRiak(options: TestRiakOptions): Promise<void> {
  const { environment, machine, terminal, readyFile } = options
  const path = readyFilePath(environment, readyFile)
  const other = await readNodeFileAt(path)
  if (other !== undefined) {
    const holderName = `${other.program} (process ${other.pid})`
    throw new CommandError(`${path} is in use by ${holderName}: choose another --ready-file`)
  }
  const shutdown = listenForShutdown(terminal)
  const ca = `${path.replace(/\.json$/, '')}.ca.pem`
  const writeCa = async ({ ca: text }: TlsIdentity): Promise<void> => {
    await mkdir(dirname(ca), { recursive: true, mode: 0o700 })
    await writeFile(ca, text)
  }
  const settings = { ...toRiakOptions(options), ...(await loadSecurityOptions(options)) }
  const { riak, findConsoleNode, members } = await openTestRiak(
    settings,
    writeCa,
    options.tenant,
  ).catch((error: unknown) => {
    throw explainFolderError(environment.dataFolder, error)
  })
  const secret = Buffer.from(machine.random.bytes(24)).toString('base64url')
  const { network, clock, log } = machine
  const control = await startControlListener({
    get node() {
      return findConsoleNode()
    },
    network,
    clock,
    log,
    secret,
    extraCommands: createTestCommands(members, path, () => riak.reset()),
  })
  try {
    const { host, nodes } = riak
    const [first] = nodes
    await writeJsonAtomically(path, {
      pid: process.pid,
      name: first?.name ?? '',
      lifetime: 'server',
      program: 'ringpost riak start',
      pb: { host, port: riak.pbPort },
      http: { host, port: riak.httpPort },
      control: { host: control.host, port: control.port, secret },
      ca,
      nodes: nodes.map(({ name, pbPort, httpPort }) => ({
        name,
        pb: { host, port: pbPort },
        http: { host, port: httpPort },
      })),
    })
    for (const { name, pbPort, httpPort } of nodes) {
      const http = `http://${host}:${httpPort}`
      terminal.print(`${name} is up: Protocol Buffers on ${host}:${pbPort}, HTTP on ${http}`)
    }
    if (findConsoleNode().security.isEnabled) terminal.print(`Users sign in over TLS: trust ${ca}`)
    else if (!isLoopback(host)) {
      terminal.printStderr(
        `Warning: no password is set. Anyone who can reach ${host} can read and change all data.`,
      )
    }
    await shutdown.requested
  } finally {
    await removeNodeFileAt(path, process.pid)
    await rm(ca, { force: true })
    await control.close()
    await riak.stop()
    shutdown.dispose()
  }
}

function toRiakOptions(options: TestRiakOptions): RiakOptions {
  const { environment, machine, port, inMemory, nodes, javascript, timers, host } = options
  const { dataFolder, pbPort, riakHttpPort } = environment
  return {
    nodes: nodes ?? 1,
    javascript,
    log: machine.log,
    pbPort: port ?? pbPort,
    httpPort: port === undefined ? riakHttpPort : port === 0 ? 0 : port + 1,
    ...(inMemory !== true && { folder: join(riakFolder(dataFolder), 'bare') }),
    ...(timers !== undefined && { timers }),
    ...(host !== undefined && { host }),
  }
}

async function loadSecurityOptions(
  options: TestRiakOptions,
): Promise<Pick<RiakOptions, 'security'>> {
  const { user = [], tlsCert, tlsKey, tlsCa } = options
  const tlsFiles = [tlsCert, tlsKey, tlsCa].filter((file) => file !== undefined)
  if (tlsFiles.length % 3 !== 0) {
    throw new CommandError('--tls-cert, --tls-key and --tls-ca must be used together', 2)
  }
  const [cert, key, ca] = await Promise.all(tlsFiles.map((file) => readFile(file, 'utf8')))
  const hasTls = cert !== undefined && key !== undefined && ca !== undefined
  const users = user.map((text): [string, UserOptions] => {
    const colon = text.indexOf(':')
    if (colon < 1) throw new CommandError(`--user requires NAME:PASSWORD, not ${text}`, 2)
    return [text.slice(0, colon), { password: text.slice(colon + 1) }]
  })
  if (users.length === 0 && !hasTls) return {}
  return {
    security: { users: Object.fromEntries(users), ...(hasTls && { tls: { cert, key, ca } }) },
  }
}

/** `ringpost riak reset`: empties the Riak that was started with this ready file. */
export async function resetTestRiak(
  environment: NodeEnvironment,
  readyFile: string | undefined,
  terminal: Terminal,
): Promise<void> {
  const path = readyFilePath(environment, readyFile)
  const file = await readNodeFileAt(path)
  const result = file && (await sendControlRequest(file, ['reset']))
  if (result === undefined) throw new CommandError(`no running Riak node found for ${path}`)
  if (result.exitCode !== 0) {
    throw new CommandError(
      'only a node started with --in-memory or --bare can be reset: no data was deleted',
    )
  }
  terminal.print(result.stdout.trimEnd())
}
