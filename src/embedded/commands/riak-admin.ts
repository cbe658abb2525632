/**
 * `riak-admin …`: sends a command to the embedded node running on the data folder, and prints the response.
 *
 *     riak-admin ──node.json──▶ control listener of the node ──▶ console
 *
 * The node formats the output. This file only reports when no node responds.
 */

import { randomBytes } from 'node:crypto'
import { connect } from 'node:net'
import { resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { ConsoleResult } from '../console/result.ts'
import { limits } from '../../common/limits.ts'
import { proveSecret, secretNonceBytes } from '../../riak/protocol/node-secret.ts'
import { adminUsage } from '../console/usage.ts'
import { parseBackupCommand } from './backup.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { NodeEnvironment } from './host.ts'
import { readNodeFileAt, readNodeFiles, type NodeFile, parseNodeName } from './node-file.ts'
import { tryParseJson, isJsonObject } from '../../common/encoding/json.ts'

/** A node never sends a larger response. */
const responseBytesMax = 16_777_216

export interface AdminStreams {
  out(text: string): void
  err(text: string): void
}

const processStreams: AdminStreams = {
  out: (text) => process.stdout.write(text),
  err: (text) => process.stderr.write(text),
}

/**
 * @param argv - the arguments after the script name.
 * @returns the exit code: 1 if the command failed or no node is running, 2 if the environment is invalid.
 */
export async function riakAdmin(
  argv: readonly string[],
  resolveEnvironment: (argv: readonly string[]) => NodeEnvironment | Promise<NodeEnvironment>,
  streams: AdminStreams = processStreams,
): Promise<number> {
  const [first] = argv
  if (first === undefined || first === 'help' || first === '--help' || first === '-h') {
    streams.out(adminUsage)
    return first === undefined ? 1 : 0
  }
  try {
    const environment = await resolveEnvironment(argv)
    if (environment.riakNodes !== undefined) {
      streams.err(`${externalClusterMessage(environment)}\n`)
      return 1
    }
    const print = (text: string): void => streams.out(text)
    const result = await dispatchCommand(environment.dataFolder, argv, print)
    print(result?.stdout ?? 'Node is not running!\n')
    return result?.exitCode ?? 1
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    streams.err(`riak-admin: ${error.message}\n`)
    return error.exitCode
  }
}

function externalClusterMessage({ riakAdmin: adminCommand }: NodeEnvironment): string {
  const alternative =
    adminCommand === undefined ? 'the riak-admin of one of its nodes' : `\`${adminCommand}\``
  return (
    'riak-admin: RIAK_NODES is set, so the store is an external Riak cluster. ' +
    `This riak-admin manages embedded nodes only: use ${alternative}.`
  )
}

/** Riak installs one riak-admin per node. This one can target any node: `riak-admin --node dev2 …`. */
async function dispatchCommand(
  dataFolder: string,
  argv: readonly string[],
  print: (text: string) => void,
): Promise<ConsoleResult | undefined> {
  const backup = parseBackupCommand(argv, resolve, randomBytes(12).toString('hex'))
  if (backup !== undefined) {
    return sendNodeCommand(dataFolder, backup.request, print, parseNodeName(backup.node))
  }
  const [flag, flagValue, ...args] = argv
  if (flag === '--ready-file' && flagValue !== undefined) {
    const file = await readNodeFileAt(resolve(flagValue))
    return file && sendControlRequest(file, args)
  }
  if (flag !== '--node') return sendNodeCommand(dataFolder, argv, print)
  if (flagValue === undefined) throw new CommandError('--node requires a name, such as dev2', 2)
  return sendNodeCommand(dataFolder, args, print, parseNodeName(flagValue))
}

/**
 * Sends a command to a node of this data folder, and polls until it completes.
 *
 * @param print - prints progress messages.
 * @param node - defaults to the first running node.
 * @returns undefined if no node responds.
 */
export async function sendNodeCommand(
  dataFolder: string,
  argv: readonly string[],
  print: (text: string) => void = () => undefined,
  node?: string,
  timeoutMs?: number,
): Promise<ConsoleResult | undefined> {
  for (;;) {
    const files = await readNodeFiles(dataFolder)
    const file = node === undefined ? files[0] : files.find(({ name }) => name === node)
    const result = file === undefined ? undefined : await sendControlRequest(file, argv, timeoutMs)
    if (result?.retryAfterMs === undefined) return result
    print(result.stdout)
    await setTimeout(result.retryAfterMs)
  }
}

/**
 * @param timeoutMs - by default a little longer than the node's own timeout, so that its message arrives.
 * @returns undefined if no node responds at this address with this secret.
 */
export async function sendControlRequest(
  { control, requiresSecret = false }: NodeFile,
  argv: readonly string[],
  timeoutMs: number = limits.controlMsMax + 5_000,
): Promise<ConsoleResult | undefined> {
  // defence: node-control-proof
  if (requiresSecret && !(await knowsSecret(control, timeoutMs))) return undefined
  return exchange(control, { secret: control.secret, argv }, timeoutMs)
}

/** The port may belong to another process if the file is stale, or was written in a container. */
async function knowsSecret(control: NodeFile['control'], timeoutMs: number): Promise<boolean> {
  const nonce = randomBytes(secretNonceBytes).toString('hex')
  const proof = await exchange(control, { nonce }, timeoutMs)
  return proof?.stdout === proveSecret(control.secret, 'control', nonce).toString('hex')
}

function exchange(
  control: NodeFile['control'],
  request: object,
  timeoutMs: number,
): Promise<ConsoleResult | undefined> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = []
    let bytes = 0
    const socket = connect({ host: control.host, port: control.port })
    socket.setTimeout(timeoutMs, () => socket.destroy())
    socket.on('connect', () => {
      socket.write(`${JSON.stringify(request)}\n`)
    })
    socket.on('data', (chunk: Buffer) => {
      chunks.push(chunk)
      bytes += chunk.length
      if (bytes > responseBytesMax) socket.destroy()
    })
    // `close` follows every error.
    socket.on('error', () => undefined)
    socket.on('close', () => resolve(parseResponse(Buffer.concat(chunks).toString('utf8'))))
  })
}

function parseResponse(line: string): ConsoleResult | undefined {
  const parsed = tryParseJson(line)
  if (!isJsonObject(parsed)) return undefined
  const { stdout, exitCode, retryAfterMs } = parsed
  if (typeof stdout !== 'string' || typeof exitCode !== 'number') return undefined
  return { stdout, exitCode, ...(typeof retryAfterMs === 'number' && { retryAfterMs }) }
}
