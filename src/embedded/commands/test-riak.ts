/**
 * `ringpost riak start --in-memory` or `--bare`: a Riak server for testing applications in any language.
 *
 * Once ready, it writes its ports to the node file, which `ringpost riak reset` also uses to find it.
 */

import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { plain } from '../console/answer.ts'
import { startControlListener } from '../console/control-listener.ts'
import type { TlsIdentity } from '../../kernel/ports.ts'
import { openTestRiak, type RiakOptions } from '../testing/start-riak.ts'
import type { UserOptions } from '../testing/test-security.ts'
import { isLoopback } from '../../kernel/text.ts'
import type { Laboratory, NodeEnvironment } from './host.ts'
import { explainFolderError } from '../../terminal/folder-errors.ts'
import { readNodeFileAt, removeNodeFileAt, riakFolder, writeWhole } from './node-file.ts'
import { askAt } from './riak-admin.ts'
import { CommandError } from '../../terminal/command-error.ts'
import { listenForShutdown } from '../../terminal/shutdown.ts'
import type { Terminal } from '../../terminal/terminal.ts'

export interface TestRiakOptions extends Laboratory {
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
  const place = readyFilePath(environment, readyFile)
  const other = await readNodeFileAt(place)
  if (other !== undefined) {
    const who = `${other.program} (process ${other.pid})`
    throw new CommandError(`${place} is in use by ${who}: choose another --ready-file`)
  }
  const ending = listenForShutdown(terminal)
  const ca = `${place.replace(/\.json$/, '')}.ca.pem`
  const writeCa = async ({ ca: text }: TlsIdentity): Promise<void> => {
    await mkdir(dirname(ca), { recursive: true, mode: 0o700 })
    await writeFile(ca, text)
  }
  const settings = { ...settingsOf(options), ...(await securityOf(options)) }
  const { riak, node } = await openTestRiak(settings, writeCa).catch((error: unknown) => {
    throw explainFolderError(environment.dataFolder, error)
  })
  const secret = Buffer.from(machine.random.bytes(24)).toString('base64url')
  const reset = async () => {
    await riak.reset()
    return plain('all stored data was deleted')
  }
  const own = new Map([['reset', reset]])
  const { network, clock, log } = machine
  const control = await startControlListener({ node, network, clock, log, secret, own })
  try {
    const { host, nodes } = riak
    const [first] = nodes
    await writeWhole(place, {
      pid: process.pid,
      name: first?.name ?? '',
      lifetime: 'server',
      program: 'ringpost riak start',
      pb: { host, port: riak.pbPort },
      http: { host, port: riak.httpPort },
      control: { host: control.host, port: control.port, secret },
      ca,
    })
    for (const { name, pbPort, httpPort } of nodes) {
      const http = `http://${host}:${httpPort}`
      terminal.print(`${name} is up: Protocol Buffers on ${host}:${pbPort}, HTTP on ${http}`)
    }
    if (node.security.isEnabled) terminal.print(`Users sign in over TLS: trust ${ca}`)
    else if (!isLoopback(host)) {
      terminal.tell(
        `Warning: no password is set. Anyone who can reach ${host} can read and change all data.`,
      )
    }
    await ending.requested
  } finally {
    await removeNodeFileAt(place, process.pid)
    await rm(ca, { force: true })
    await control.close()
    await riak.stop()
    ending.dispose()
  }
}

function settingsOf(options: TestRiakOptions): RiakOptions {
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

async function securityOf(options: TestRiakOptions): Promise<Pick<RiakOptions, 'security'>> {
  const { user = [], tlsCert, tlsKey, tlsCa } = options
  const given = [tlsCert, tlsKey, tlsCa].filter((file) => file !== undefined)
  if (given.length % 3 !== 0) {
    throw new CommandError('--tls-cert, --tls-key and --tls-ca must be used together', 2)
  }
  const [cert, key, ca] = await Promise.all(given.map((file) => readFile(file, 'utf8')))
  const isGiven = cert !== undefined && key !== undefined && ca !== undefined
  const users = user.map((text): [string, UserOptions] => {
    const at = text.indexOf(':')
    if (at < 1) throw new CommandError(`--user requires NAME:PASSWORD, not ${text}`, 2)
    return [text.slice(0, at), { password: text.slice(at + 1) }]
  })
  if (users.length === 0 && !isGiven) return {}
  return {
    security: { users: Object.fromEntries(users), ...(isGiven && { tls: { cert, key, ca } }) },
  }
}

/** `ringpost riak reset`: empties the Riak that was started with this ready file. */
export async function resetTestRiak(
  environment: NodeEnvironment,
  readyFile: string | undefined,
  terminal: Terminal,
): Promise<void> {
  const place = readyFilePath(environment, readyFile)
  const file = await readNodeFileAt(place)
  const answer = file && (await askAt(file, ['reset']))
  if (answer === undefined) throw new CommandError(`no running Riak node found for ${place}`)
  if (answer.exitCode !== 0) {
    throw new CommandError(
      'only a node started with --in-memory or --bare can be reset: no data was deleted',
    )
  }
  terminal.print(answer.stdout.trimEnd())
}
