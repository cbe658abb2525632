/** Finds or starts the embedded node of a data folder, and does so again if its process stops. See ../README.md. */

import { existsSync } from 'node:fs'

import { limitConcurrency } from '../../common/concurrency/async.ts'
import { StoreError } from '../../common/errors.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import {
  levelFolder,
  readNodeFile,
  respondsToSecret,
  startNode,
  whenFolderIsFree,
  type NodeFile,
  type RunningNode,
} from '../../embedded/index.ts'
import type { Endpoint } from '../../riak/client/connect-riak.ts'
import type { Environment } from '../startup/environment.ts'
import type { Machine } from '../startup/machine.ts'
import { connectTo, formatNodeAddress, toEndpoint } from './connect.ts'
import { blogTenant } from './tenant.ts'

/** The `program` in the node file of an open store. */
export const libraryProgram = 'a program that called openStore'

/** Ends the `program` of a server or command that has taken over a store's node. */
const takeoverSuffix = ' in place of a store'

/** How long to wait for an unresponsive server that has locked the folder. It may be starting or busy. */
const serverWaitMs = 10_000

/**
 * Nodes start and stop one at a time. LevelDB uses a POSIX lock, which a second attempt in the same process would
 * release, or bypass if its path is spelt differently.
 */
const serialise = limitConcurrency(1)

interface FolderRequest {
  readonly environment: Pick<Environment, 'dataFolder'>
  readonly machine: Machine
  readonly terminal: Pick<Terminal, 'printStderr'>
  readonly commandWaitMs?: number
  /** Fails if `serve` or `riak start` opened the folder first, instead of using its node. */
  readonly rejectsServer?: boolean
  /** The options of the node, if this process starts it. */
  readonly ownNode: Omit<Parameters<typeof startNode>[0], 'machine' | 'tenant' | 'dataFolder'>
}

export interface FolderNode {
  /** The node at the time of opening: one that was started for this request, or the file of somebody else's. */
  readonly initial: RunningNode | NodeFile
  /** The node's `host:port`, updated in place by `findEndpoint`. */
  readonly addresses: readonly string[]
  /** The node's current port and secret. If a transferable node has stopped, this process takes over. */
  readonly findEndpoint: () => Promise<Endpoint>
  /** Carries out a requested compaction if this process runs the node. Never throws. */
  compactIfDue(): Promise<void>
  /** Stops the node if it was started for this request. Idempotent. */
  close(): Promise<void>
}

export const isOwnNode = (node: RunningNode | NodeFile): node is RunningNode => 'stop' in node

/** A node that a store started passes from user to user. One that a server started has clients that rely on its ports. */
const isTransferable = ({ program }: NodeFile): boolean =>
  program === libraryProgram || program.endsWith(takeoverSuffix)

/** Whether `serve` or `riak start` runs the node. Only they open an HTTP port. */
export const isServerNode = (node: RunningNode | NodeFile): boolean =>
  !isOwnNode(node) && node.http !== undefined

/** The node's other users need it shared, even by a command. */
function toTakeover(request: FolderRequest): FolderRequest {
  const { ownNode } = request
  if (ownNode.program === libraryProgram) return request
  return {
    ...request,
    rejectsServer: false,
    ownNode: { ...ownNode, lifetime: 'server', program: ownNode.program + takeoverSuffix },
  }
}

/** @throws CommandError if the folder is in use by a process that does not share its node. */
export async function openFolderNode(request: FolderRequest): Promise<FolderNode> {
  const { dataFolder } = request.environment
  let node = await findOrStartNode(request)
  const addresses = [formatNodeAddress(node)]
  let finding: Promise<Endpoint> | undefined
  let isClosed = false
  /** Stays true if a restarted server gets the lock before this process does. */
  let mayTakeOver = false

  async function findAgain(): Promise<Endpoint> {
    if (isOwnNode(node)) return toEndpoint(node)
    mayTakeOver ||= isTransferable(node)
    // A busy server would fail the probe, and be reported as stopped.
    const isUnchanged = (await readNodeFile(dataFolder))?.control.secret === node.control.secret
    if (isUnchanged && !mayTakeOver) return toEndpoint(node)
    const owner = `${node.program} (process ${node.pid})`
    node = await findOrStartNode(toTakeover(request), () => {
      if (isClosed) throw new CommandError('the store is closed')
      if (!mayTakeOver)
        throw new CommandError(
          `${owner} no longer serves the data folder ${dataFolder}: start it again`,
        )
      if (!existsSync(levelFolder(dataFolder)))
        throw new CommandError(`the data folder ${dataFolder} was moved or deleted`)
    })
    addresses[0] = formatNodeAddress(node)
    if (isOwnNode(node))
      request.terminal.printStderr(
        `Took over the embedded node from ${owner}. It now listens on ${addresses[0]}.`,
      )
    return toEndpoint(node)
  }

  return {
    initial: node,
    addresses,
    findEndpoint: () => (finding ??= findAgain().finally(() => (finding = undefined))),
    async compactIfDue() {
      if (isOwnNode(node)) await node.compactIfDue()
    },
    async close() {
      isClosed = true
      await Promise.allSettled([finding])
      const last = node
      if (isOwnNode(last)) await serialise(() => last.stop())
    },
  }
}

async function findOrStartNode(
  request: FolderRequest,
  assertMayStart?: () => void,
): Promise<RunningNode | NodeFile> {
  const { machine, ownNode, rejectsServer = false } = request
  const { dataFolder } = request.environment
  const isRejected = (file: NodeFile | undefined): boolean =>
    rejectsServer && file !== undefined && isServerNode(file) && !isTransferable(file)
  const attempt = async (): Promise<RunningNode | NodeFile> => {
    const file = await readNodeFile(dataFolder)
    if (file?.lifetime === 'server' && !isRejected(file) && (await isRunning(file, machine)))
      return file
    assertMayStart?.()
    const options = { ...ownNode, machine, tenant: blogTenant, dataFolder }
    return startNode(options).catch((error: unknown) => {
      if (!ownNode.program.endsWith(takeoverSuffix) || !isPortInUse(error)) throw error
      // The server is already serving pages, and the folder's other users find any port.
      request.terminal.printStderr(`${error.message}. Until then, the node uses free ports.`)
      return startNode({ ...options, pbPort: 0, httpPort: 0 })
    })
  }
  const waitMs = isRejected(await readNodeFile(dataFolder)) ? 0 : serverWaitMs
  return whenFolderIsFree(request, () => serialise(attempt), waitMs)
}

const isPortInUse = (error: unknown): error is CommandError =>
  error instanceof CommandError &&
  error.cause instanceof StoreError &&
  error.cause.code === 'BLOG_UNAVAILABLE'

async function isRunning(file: NodeFile, machine: Machine): Promise<boolean> {
  // A file with our own PID is that of another store, or was left by a previous container.
  if (file.pid === process.pid) return respondsToSecret(file)
  const probe = await connectTo(file, { ...machine, log: { write: () => undefined } })
  await probe?.stop()
  return probe !== undefined
}
