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
import type { ConsoleAnswer } from '../console/answer.ts'
import { limits } from '../../kernel/limits.ts'
import { adminUsage } from '../console/usage.ts'
import { backupQuestion } from './backup.ts'
import { CommandError } from '../../terminal/command-error.ts'
import type { NodeEnvironment } from './host.ts'
import { readNodeFileAt, readNodeFiles, type NodeFile, nodeNamed } from './node-file.ts'
import { tryParseJson, isJsonObject } from '../../kernel/json.ts'

/** A node never sends a larger response. */
const answerBytesMax = 16_777_216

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
  environmentOf: (argv: readonly string[]) => NodeEnvironment | Promise<NodeEnvironment>,
  streams: AdminStreams = processStreams,
): Promise<number> {
  const [first] = argv
  if (first === undefined || first === 'help' || first === '--help' || first === '-h') {
    streams.out(adminUsage)
    return first === undefined ? 1 : 0
  }
  try {
    const environment = await environmentOf(argv)
    if (environment.riakNodes !== undefined) {
      streams.err(`${notOurs(environment)}\n`)
      return 1
    }
    const tell = (text: string): void => streams.out(text)
    const answer = await answerTo(environment.dataFolder, argv, tell)
    tell(answer?.stdout ?? 'Node is not running!\n')
    return answer?.exitCode ?? 1
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    streams.err(`riak-admin: ${error.message}\n`)
    return error.exitCode
  }
}

function notOurs({ riakAdmin: own }: NodeEnvironment): string {
  const theirs = own === undefined ? 'the riak-admin of one of its nodes' : `\`${own}\``
  return (
    'riak-admin: RIAK_NODES is set, so the store is an external Riak cluster. ' +
    `This riak-admin manages embedded nodes only: use ${theirs}.`
  )
}

/** Riak installs one riak-admin per node. This one can target any node: `riak-admin --node dev2 …`. */
async function answerTo(
  dataFolder: string,
  argv: readonly string[],
  tell: (text: string) => void,
): Promise<ConsoleAnswer | undefined> {
  const backup = backupQuestion(argv, resolve, randomBytes(12).toString('hex'))
  if (backup !== undefined) {
    return askNode(dataFolder, backup.question, tell, nodeNamed(backup.node))
  }
  const [flag, named, ...words] = argv
  if (flag === '--ready-file' && named !== undefined) {
    const file = await readNodeFileAt(resolve(named))
    return file && askAt(file, words)
  }
  if (flag !== '--node') return askNode(dataFolder, argv, tell)
  if (named === undefined) throw new CommandError('--node requires a name, such as dev2', 2)
  return askNode(dataFolder, words, tell, nodeNamed(named))
}

/**
 * Sends a command to a node of this data folder, and polls until it completes.
 *
 * @param print - prints progress messages.
 * @param node - defaults to the first running node.
 * @returns undefined if no node responds.
 */
export async function askNode(
  dataFolder: string,
  argv: readonly string[],
  tell: (text: string) => void = () => undefined,
  node?: string,
): Promise<ConsoleAnswer | undefined> {
  for (;;) {
    const files = await readNodeFiles(dataFolder)
    const file = node === undefined ? files[0] : files.find(({ name }) => name === node)
    const answer = file === undefined ? undefined : await askAt(file, argv)
    if (answer?.retryAfterMs === undefined) return answer
    tell(answer.stdout)
    await setTimeout(answer.retryAfterMs)
  }
}

/** @returns undefined if no node responds at this address with this secret. */
export function askAt(
  { control }: NodeFile,
  argv: readonly string[],
): Promise<ConsoleAnswer | undefined> {
  return new Promise((resolve) => {
    const pieces: Buffer[] = []
    let bytes = 0
    const socket = connect({ host: control.host, port: control.port })
    // A little longer than the node's own timeout, so that its message arrives.
    socket.setTimeout(limits.controlMsMax + 5_000, () => socket.destroy())
    socket.on('connect', () => {
      socket.write(`${JSON.stringify({ secret: control.secret, argv })}\n`)
    })
    socket.on('data', (piece: Buffer) => {
      pieces.push(piece)
      bytes += piece.length
      if (bytes > answerBytesMax) socket.destroy()
    })
    // `close` follows every error.
    socket.on('error', () => undefined)
    socket.on('close', () => resolve(parseAnswer(Buffer.concat(pieces).toString('utf8'))))
  })
}

function parseAnswer(line: string): ConsoleAnswer | undefined {
  const parsed = tryParseJson(line)
  if (!isJsonObject(parsed)) return undefined
  const { stdout, exitCode, retryAfterMs } = parsed
  if (typeof stdout !== 'string' || typeof exitCode !== 'number') return undefined
  return { stdout, exitCode, ...(typeof retryAfterMs === 'number' && { retryAfterMs }) }
}
