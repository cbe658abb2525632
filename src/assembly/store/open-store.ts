/**
 * How every command finds its store:
 *
 *     RIAK_NODES set ─────────────────────────────▶ those nodes
 *     a server's node runs on this data folder ───▶ that node
 *     another command's node runs there ──────────▶ wait until it has ended
 *     none ───────────────────────────────────────▶ a node of our own, on a free port, until we end
 *
 * Only one process can open the data folder. A command does not use the node of another command, because that one ends
 * with its command.
 */

import { bucketTypes } from '../../../buckets/bucket-types.ts'
import { InvalidInputError, StoreError, ignoreStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import {
  connectRiak,
  type ConnectOptions,
  type ClusterRequirements,
} from '../../riak/client/connect-riak.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import type { Blog } from '../../store/blog/blog.ts'
import { openBlog, type BlogOptions } from '../../store/open-blog.ts'
import { readNodeFile, startNode, whenFolderIsFree, type NodeFile } from '../../embedded/index.ts'
import { blogTenant } from './tenant.ts'
import { publicUrl, type Environment } from '../startup/environment.ts'
import { createSearchEraser } from '../startup/search-cluster.ts'
import type { Machine } from '../startup/machine.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import { runTransfersCommand, showsHandoffToReachableNode } from './transfers-command.ts'

export interface StoreRequest {
  readonly environment: Environment
  readonly machine: Machine
  /** The primary site (RINGPOST_SITE). Set when `--site` is given. */
  readonly firstSite?: string | undefined
  /** For example `ringpost import`; shown by other commands that wait for this one. */
  readonly program: string
  /** `storage.sync`, if this command starts a node. */
  readonly sync?: boolean
  readonly terminal: Terminal
  /** How long to wait for another command to release the data folder. */
  readonly commandWaitMs?: number
  /** For diagnostics: continues if no node in RIAK_NODES is reachable, and does not wait for a slow embedded node. */
  readonly mayStartDown?: boolean
}

/** The context of a command that runs with an open blog. */
export interface BlogCommand extends StoreRequest {
  readonly blog: Blog
}

export interface OpenRiak {
  readonly riak: RiakKv
  /** The `host:port` of each Riak node in use. */
  readonly addresses: readonly string[]
  /** A description for messages, such as `the data folder /srv/blog/data`. */
  readonly where: string
  /** Whether other processes may use the store concurrently: a local server, or other clients of RIAK_NODES. */
  readonly isShared: boolean
  /** Idempotent. */
  close(): Promise<void>
}

export interface CommandStore extends OpenRiak {
  readonly blog: Blog
}

/** How long to wait for an unresponsive server that has locked the folder. It may be starting or busy. */
const serverWaitMs = 10_000

/** @throws CommandError, or StoreError if the store is unreachable. */
export async function openCommandStore(request: StoreRequest): Promise<CommandStore> {
  const open = await openRiak(request)
  try {
    const { environment, machine } = request
    const firstBlog = await openFirstSite(request, open.riak)
    const blog = await openBlogOn(open.riak, environment, machine, {
      isAlone: !open.isShared,
      firstBlog,
    })
    const close = async (): Promise<void> => {
      await blog.stop()
      await firstBlog?.stop()
      await open.close()
    }
    return { ...open, blog, close }
  } catch (error) {
    await open.close()
    throw error
  }
}

/**
 * Servers store what they know about the cluster in their first site, so a command for an additional site needs its ring
 * monitor. An unlisted site has servers of its own, or is a typo in `--site`.
 */
async function openFirstSite(request: StoreRequest, riak: RiakKv): Promise<Blog | undefined> {
  const { environment, machine, terminal, firstSite = environment.site } = request
  const { site } = environment
  if (site === firstSite) return undefined
  const first = await openBlogOn(riak, { ...environment, site: firstSite }, machine)
  try {
    const names = (await first.otherSites.list()).map(({ name }) => name)
    if (names.includes(site)) return first
    terminal.printStderr(
      `The site "${site}" is not served yet (ringpost site add ${site} --url URL); ` +
        `available sites: ${[firstSite, ...names].join(', ')}`,
    )
  } catch (error) {
    // The command itself reports an unreachable store.
    if (!(error instanceof StoreError)) throw error
  }
  await first.stop()
  return undefined
}

/** Resolves after the first ring poll, which determines whether "not found" is reliable. */
export async function openBlogOn(
  riak: RiakKv,
  environment: Environment,
  { clock, random, log, passwords, judgePassword, memory }: Machine,
  options: Pick<BlogOptions, 'isAlone' | 'firstBlog'> = {},
): Promise<Blog> {
  const isSingleNode = environment.riakNodes === undefined
  const { riakTransfersCommand: command } = environment
  const blog = await openBlog({
    riak,
    clock,
    random,
    log,
    passwords,
    judgePassword,
    site: environment.site,
    url: publicUrl(environment),
    // The embedded node does not replicate.
    centre: isSingleNode ? undefined : environment.centre,
    isSingleNode,
    cacheBytes: memory.parsedValues,
    eraseFromSearch: createSearchEraser(environment, { clock, log }),
    isHandoffPending:
      command === undefined
        ? undefined
        : () => runTransfersCommand(command, clock).then(showsHandoffToReachableNode),
    ...options,
  })
  await blog.ring.start()
  return blog
}

export async function openRiak(request: StoreRequest): Promise<OpenRiak> {
  const { environment, machine, mayStartDown = false } = request
  const { riakNodes: addresses, riakLogin: login, site } = environment
  if (addresses === undefined)
    return whenFolderIsFree(request, () => openFolder(request), serverWaitMs)
  const riak = await connect(machine, addresses, {
    mayStartDown,
    home: getClusterRequirements(site),
    login,
  })
  const where = `the Riak nodes ${addresses.join(', ')}`
  return { riak, addresses, where, isShared: true, close: () => riak.stop() }
}

export function connect(
  { clock, random, log }: Machine,
  nodes: readonly string[],
  options: Pick<
    ConnectOptions,
    'mayStartDown' | 'home' | 'login' | 'isInProcess' | 'minTimeoutMs'
  > = {},
): Promise<RiakKv> {
  return connectRiak({ nodes, clock, random, log, ...options })
}

/** The bucket and bucket types that identify this blog's cluster. */
export function getClusterRequirements(site: string): ClusterRequirements {
  return { bucket: site, types: bucketTypes.map(({ type }) => type) }
}

export const formatNodeAddress = ({ pb }: Pick<NodeFile, 'pb'>): string => `${pb.host}:${pb.port}`

async function openFolder(request: StoreRequest): Promise<OpenRiak> {
  const { machine, program, sync = true, terminal } = request
  const { dataFolder } = request.environment
  const where = `the data folder ${dataFolder}`
  const minTimeoutMs = request.mayStartDown === true ? 0 : limits.embeddedTimeoutMs
  const nodeFile = await readNodeFile(dataFolder)
  // A file with our own PID was left by a previous container.
  if (nodeFile?.lifetime === 'server' && nodeFile.pid !== process.pid) {
    // The probe uses the normal timeouts, because the file may be stale.
    const probe = await connectTo(nodeFile, machine)
    await probe?.stop()
    const addresses = [formatNodeAddress(nodeFile)]
    const riak =
      probe && (await connect(machine, addresses, { minTimeoutMs }).catch(ignoreStoreError))
    if (riak) return { riak, addresses, where, isShared: true, close: () => riak.stop() }
  }
  const node = await startNode({
    machine,
    tenant: blogTenant,
    dataFolder,
    pbPort: 0,
    sync,
    javascript: false,
    lifetime: 'command',
    program,
  })
  if (node.isNew) terminal.printStderr(formatNewBlogNotice(dataFolder))
  const addresses = [formatNodeAddress(node)]
  const riak = await connect(machine, addresses, { isInProcess: true, minTimeoutMs }).catch(
    async (error: unknown) => {
      await node.stop()
      throw error
    },
  )
  return {
    riak,
    addresses,
    where,
    isShared: false,
    close: () => riak.stop().then(() => node.stop()),
  }
}

/** Printed for a new data folder, in case the user expected an existing one. */
function formatNewBlogNotice(dataFolder: string): string {
  return (
    `Created a new blog in ${dataFolder}. ` +
    'To use an existing blog, run this command next to its data folder or set RINGPOST_DATA.'
  )
}

/** @returns undefined if the node has stopped, or another node now uses its port. */
export async function connectTo(file: NodeFile, machine: Machine): Promise<RiakKv | undefined> {
  const riak = await connect(machine, [formatNodeAddress(file)]).catch(ignoreStoreError)
  if (riak === undefined) return undefined
  const info = await riak.serverInfo().catch(() => undefined)
  if (info?.node === file.name) return riak
  await riak.stop()
  return undefined
}

/** Runs a command on the store, and reports invalid input as a `CommandError`. */
export async function withBlog<T>(
  request: StoreRequest,
  work: (blog: Blog, terminal: Terminal) => Promise<T>,
): Promise<T> {
  const store = await openCommandStore(request)
  try {
    return await work(store.blog, request.terminal)
  } catch (error) {
    if (!(error instanceof InvalidInputError)) throw error
    const problems = error.issues.map(({ field, message }) => `${field}: ${message}`)
    throw new CommandError(problems.join('\n'), 2, { cause: error })
  } finally {
    await store.close()
  }
}
