/**
 * An in-memory embedded node connected directly to the blog's Riak client.
 *
 * There are no sockets and no timers, so requests cannot time out on a busy machine and tests need no cleanup.
 */

import { EventEmitter } from 'node:events'
import { blogTenant } from '../../../src/assembly/store/tenant.ts'
import { PbConnection } from '../../../src/embedded/listen/pb/pb-connection.ts'
import type { RegisteredModules } from '../../../src/embedded/mapreduce/flow.ts'
import {
  openRiakNode,
  type EmbeddedRiakNode,
  type RiakNode,
} from '../../../src/embedded/node/node.ts'
import { metaKeys } from '../../../src/embedded/objects/meta-keys.ts'
import { ensureBucketTypes } from '../../../src/embedded/ring/bucket-types.ts'
import type { Clock } from '../../../src/common/ports.ts'
import {
  ResponseDecoder,
  type Command,
  type Connection,
} from '../../../src/riak/client/connection.ts'
import { connectRiak } from '../../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import { MemoryDisk } from '../../../src/common/adapters/memory-disk.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'

export interface MemoryNodeOptions {
  /** Provides timestamps for stored objects. */
  readonly nowMs: () => number
  readonly seed: number
  readonly name?: string | undefined
  readonly modules: RegisteredModules
  readonly deleteMode: 'keep' | 'immediate'
  /** The initial disk. By default it contains only the blog's bucket types. */
  readonly disk?: Promise<MemoryDisk> | undefined
}

export interface MemoryNode {
  readonly client: RiakKv
  readonly node: EmbeddedRiakNode
  readonly disk: MemoryDisk
}

const ignore = (): void => undefined
const log = { write: ignore }
const ringSize = 8
/** Seeds the vnode IDs. Nodes that shared them would mistake each other's writes for their own. */
let openedNodes = 0

function createTimerlessClock(nowMs: () => number): Clock {
  const after = () => ({ cancel: ignore })
  return { nowMs, monotonicMs: () => 0, after, afterTurn: queueMicrotask }
}

export async function openMemoryNode(options: MemoryNodeOptions): Promise<MemoryNode> {
  const { modules, deleteMode, name = 'memory@127.0.0.1' } = options
  const ports = {
    clock: createTimerlessClock(options.nowMs),
    random: seededRandom(options.seed),
    log,
  }
  if (!templates.has(name)) templates.set(name, createTypes(name))
  const disk = await (options.disk ?? cloneDisk(await templates.get(name)!))
  const random = seededRandom(++openedNodes)
  const node = await openRiakNode({ ...ports, name, ringSize, random, disk, modules, deleteMode })
  const makeConnection = (): Connection => new DirectConnection(node, ports.clock)
  return { client: await connectRiak({ nodes: ['memory'], ...ports, makeConnection }), node, disk }
}

/** An immutable disk for each node name, because creating the types takes longer than most tests. */
const templates = new Map<string, Promise<MemoryDisk>>()

async function createTypes(name: string): Promise<MemoryDisk> {
  const disk = new MemoryDisk()
  const ports = { clock: createTimerlessClock(() => 0), random: seededRandom(1), log }
  const node = await openRiakNode({ ...ports, name, ringSize, disk })
  await ensureBucketTypes(node.bucketTypes, blogTenant.bucketTypes)
  return disk
}

/** Copies everything except the vnode IDs. */
export async function cloneDisk(disk: MemoryDisk): Promise<MemoryDisk> {
  const copy = new MemoryDisk()
  // Blocks are copy-on-write, so the disks can share them.
  copy['blocks'].push(...disk['blocks'])
  for await (const [key] of copy.scan(metaKeys.allVnodes()))
    await copy.write([{ kind: 'del', key }])
  return copy
}

/** Acts as a basho-riak-client connection for the client and as a socket for the node. */
class DirectConnection extends EventEmitter implements Connection {
  readonly #decoder = new ResponseDecoder()
  #toNode: (frame: Uint8Array) => void = ignore
  #command: Command | undefined

  constructor(node: RiakNode, clock: Clock) {
    super()
    const disconnect = (): void => queueMicrotask(() => this.emit('connectionClosed', this))
    const socket = {
      remote: 'memory',
      onData: (receive: (frame: Uint8Array) => void) => void (this.#toNode = receive),
      write: (bytes: Uint8Array) => {
        const copy = Buffer.from(bytes)
        queueMicrotask(() => this.#receive(copy))
        return true
      },
      ...{ onClose: ignore, onDrain: ignore, pause: ignore, resume: ignore },
      ...{ end: disconnect, destroy: disconnect },
    }
    new PbConnection(socket, {
      node,
      clock,
      log,
      authFailureDelayMs: 0,
      onHeld: ignore,
      onClosed: ignore,
    })
  }

  connect(): void {
    queueMicrotask(() => this.emit('connected', this))
  }

  execute(command: Command): boolean {
    const { header } = command.getRiakMessage()
    this.#command = command
    queueMicrotask(() => this.#toNode(header))
    return true
  }

  executeDone(): void {}

  close(): void {
    this.removeAllListeners()
  }

  #receive(bytes: Uint8Array): void {
    for (const { code, message } of this.#decoder.decode(bytes)) {
      this.emit('responseReceived', this, this.#command, code, message)
    }
  }
}
