/** Stops and starts cluster nodes with the configured shell commands. */

import { spawn } from 'node:child_process'
import type { GetOptions } from '../../src/riak/riak-kv.ts'
import { until } from '../support/program.ts'
import type { LiveCluster } from './cluster.ts'
import { connectTo } from './connection.ts'

/** Longer than a slow node takes to flush its data. */
const commandMsMax = 180_000

/**
 * Runs `sh -c COMMAND sh ARGS…` and waits for it. RIAK_NODES is unset, because the embedded riak-admin would otherwise
 * treat the cluster as external.
 */
export function shell(
  command: string,
  args: readonly string[] = [],
  options: { readonly env?: Readonly<Record<string, string>>; readonly input?: string } = {},
): Promise<{ readonly code: number | null; readonly output: string }> {
  const env = { ...process.env }
  delete env['RIAK_NODES']
  const child = spawn('sh', ['-c', command, 'sh', ...args], {
    env: { ...env, ...options.env },
    stdio: ['pipe', 'pipe', 'pipe'],
    timeout: commandMsMax,
  })
  // A command that ignores stdin may exit before the write.
  child.stdin.on('error', () => undefined)
  child.stdin.end(options.input ?? '')
  let output = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text
    })
  }
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    // Do not wait for `close`, because a node started by the command may hold the pipes open.
    child.on('exit', (code) => {
      child.stdout.destroy()
      child.stderr.destroy()
      resolve({ code, output })
    })
  })
}

export interface NodeControl {
  /** Resolves when the command exits. The node may have stopped earlier. */
  stop(node: number): Promise<void>
  start(node: number): Promise<void>
  /** Resolves when the node serves a read. Real Riak does so through other nodes before its own vnodes start. */
  isUp(node: number, withinMs: number): Promise<void>
  /**
   * Resolves when all primaries of 12 keys respond, so the node's vnodes are running and another node can be stopped.
   */
  isServing(node: number, withinMs: number): Promise<void>
}

/** The methods number nodes from 0, whereas the shell commands number them from 1. */
export function createNodeControl({ nodes, power }: LiveCluster): NodeControl {
  if (typeof power === 'string') throw new Error(power)
  const run = async (command: string, node: number): Promise<void> => {
    const { code, output } = await shell(command, [String(node + 1), nodes[node] ?? ''])
    if (code !== 0) throw new Error(`${command} exited with ${code}: ${output}`)
  }
  const waitForReads = async (
    node: number,
    withinMs: number,
    keys: number,
    options: GetOptions,
  ) => {
    await until(`${nodes[node] ?? ''} responds`, withinMs, async () => {
      const riak = await connectTo(nodes.slice(node, node + 1))
      try {
        for (let n = 0; n < keys; n++) {
          const at = { type: 'posts', bucket: 'nosuch', key: `nosuch${n}` }
          await riak.get(at, { ...options, timeoutMs: 2_000 })
        }
      } finally {
        await riak.stop()
      }
      return true
    })
  }
  return {
    stop: (node) => run(power.stop, node),
    start: (node) => run(power.start, node),
    isUp: (node, withinMs) => waitForReads(node, withinMs, 1, {}),
    isServing: (node, withinMs) => waitForReads(node, withinMs, 12, { pr: 'all' }),
  }
}
