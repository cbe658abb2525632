/** Starts a cluster with the built `ringpost riak start --nodes N` and queries its nodes. */

import { createServer } from 'node:net'
import { once } from 'node:events'
import { setTimeout as rest } from 'node:timers/promises'
import { importBuilt } from './built.ts'
import { type Program, startProgram } from './program.ts'
import type * as reportModule from '../../src/embedded/commands/node-report.ts'
import type * as filesModule from '../../src/embedded/commands/node-file.ts'
import type * as adminModule from '../../src/embedded/commands/riak-admin.ts'

export interface Laboratory extends Program {
  /** The time from launch until the cluster has settled. */
  readonly startSeconds: number
  readonly nodes: () => Promise<readonly filesModule.NodeFile[]>
  /** Adds a node and waits until its transfers finish. */
  readonly join: (name: string) => Promise<void>
}

const settleMsMax = 300_000
const pollMs = 100

/** @param dataFolder - must be unused. */
export async function startLaboratory(
  dataFolder: string,
  nodes: number,
  options: { readonly profileFolder?: string | undefined } = {},
): Promise<Laboratory> {
  const fastFlags = ['--timers', 'laboratory', '--storage-sync', 'off', '--riak-javascript', 'off']
  const args = ['--nodes', String(nodes), '--base-port', String(await freeBase()), ...fastFlags]
  const env = { RINGPOST_DATA: dataFolder }
  const beganMs = performance.now()
  const started = startProgram({ args: ['riak', 'start', ...args], env, ...options })
  await started.waitForOutput(/form one cluster/)
  const startSeconds = (performance.now() - beganMs) / 1_000
  const { readNodeFiles } = await importBuilt<typeof filesModule>('src/embedded/commands/node-file')
  return {
    ...started,
    startSeconds,
    nodes: () => readNodeFiles(dataFolder),
    join: async (name) => {
      const [first] = await readNodeFiles(dataFolder)
      await startProgram({ args: ['riak', 'start', name], env }).done()
      await runCommand(dataFolder, name, 'join', first?.name ?? '')
      // The commit is rejected until the ring has converged.
      await until(async () => (await tryCommand(dataFolder, undefined, 'commit'))?.exitCode === 0)
      await until(() => isSettled(dataFolder, name))
    },
  }
}

async function tryCommand(
  dataFolder: string,
  node: string | undefined,
  ...args: readonly string[]
) {
  const { sendNodeCommand } = await importBuilt<typeof adminModule>(
    'src/embedded/commands/riak-admin',
  )
  const name = node === undefined ? undefined : `${node}@127.0.0.1`
  return sendNodeCommand(dataFolder, ['laboratory', ...args], undefined, name)
}

async function runCommand(
  dataFolder: string,
  node: string,
  ...args: readonly string[]
): Promise<void> {
  const result = await tryCommand(dataFolder, node, ...args)
  if (result?.exitCode !== 0) throw new Error(`${node}: ${args.join(' ')}: ${result?.stdout}`)
}

async function until(condition: () => Promise<boolean>): Promise<void> {
  for (let waitedMs = 0; !(await condition()); waitedMs += pollMs) {
    if (waitedMs > settleMsMax) throw new Error('the cluster did not settle')
    await rest(pollMs)
  }
}

/** Whether every node has the latest ring and no pending handoff. */
async function isSettled(dataFolder: string, joined: string): Promise<boolean> {
  const { fetchNodeReport } = await importBuilt<typeof reportModule>(
    'src/embedded/commands/node-report',
  )
  const { readNodeFiles, shortName } = await importBuilt<typeof filesModule>(
    'src/embedded/commands/node-file',
  )
  const files = await readNodeFiles(dataFolder)
  const reports = await Promise.all(files.map(({ name }) => fetchNodeReport(dataFolder, name)))
  return reports.every((report) => {
    if (report?.isReady !== true) return false
    const member = report.members.find(({ name }) => shortName(name) === joined)
    return member?.status === 'valid' && member.partitions > 0 && isIdle(report)
  })
}

function isIdle({ transfers, hints, active }: reportModule.NodeReport): boolean {
  return transfers + hints + active.length === 0
}

const portsPerCluster = 100

/** Finds a base port below the ephemeral range. */
async function freeBase(): Promise<number> {
  for (let base = 12_000 + (process.pid % 100) * portsPerCluster; ; base += portsPerCluster) {
    const server = createServer()
    const listening = once(server, 'listening').then(
      () => true,
      () => false,
    )
    server.listen(base + 17, '127.0.0.1')
    if (!(await listening)) continue
    await new Promise((closed) => server.close(closed))
    return base
  }
}
