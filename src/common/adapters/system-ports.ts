/** The real implementations of the ports that a Riak node needs. */

import { totalmem } from 'node:os'

import { chooseDefaultMemoryMb, planMemory, type MemoryBudget } from '../memory-budget.ts'
import type { Clock, Random, HttpNetwork, Log, LogLevel, PeerNetwork, Threads } from '../ports.ts'
import { cryptoRandom } from './crypto-random.ts'
import { httpNetwork } from './http-network.ts'
import { openLevelDisk, type CompactableDisk } from './level-disk.ts'
import { openLog } from './log.ts'
import { systemClock } from './system-clock.ts'
import { tcpNetwork } from './tcp-network.ts'
import { workerThreads } from './worker-threads.ts'

export interface SystemPorts {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly network: PeerNetwork
  readonly httpNetwork: HttpNetwork
  readonly threads: Threads
  readonly memory: MemoryBudget
  /** @throws OperationError if another process has it open, or it cannot be read. */
  openDisk(folder: string, lifetime: 'server' | 'command'): Promise<CompactableDisk>
}

/** `info` for a server whose log is redirected, and `warn` on a terminal or for CLI commands. */
export function defaultLogLevel(isServer: boolean): LogLevel {
  return isServer && !process.stderr.isTTY ? 'info' : 'warn'
}

/** The container's limit if there is one, and otherwise the machine's memory. */
function readAvailableBytes(): number {
  // Without a memory limit, `constrainedMemory` returns 0 or a huge number.
  return Math.min(totalmem(), process.constrainedMemory() || Infinity)
}

/** @param memoryMb - RINGPOST_MEMORY_MB. */
export function systemPorts(level: LogLevel, memoryMb?: number): SystemPorts {
  const memory = planMemory(memoryMb ?? chooseDefaultMemoryMb(readAvailableBytes()))
  const log = openLog({ level })
  return {
    clock: systemClock(),
    random: cryptoRandom(),
    log,
    network: tcpNetwork(),
    httpNetwork: httpNetwork({ log }),
    threads: workerThreads(memory.threadYoungHeapMb),
    memory,
    openDisk: (folder, lifetime) => openLevelDisk({ folder, lifetime, log, memory }),
  }
}
