/**
 * Starts an embedded node process, with free ports and a temporary folder, for runs without RIAK_NODES. Like an
 * external cluster, it is controlled by shell commands. Its writes survive SIGKILL; power failures are not tested.
 */

import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { freeBasePort, freshFolder, until } from '../support/program.ts'
import { connectTo } from './connection.ts'
import { shell } from './node-control.ts'

export interface LocalNode {
  readonly address: string
  readonly riakAdmin: string
  /** Shell commands. `stop` sends SIGKILL. */
  readonly stop: string
  readonly start: string
  end(): Promise<void>
}

/** Makes commands use the current Node.js binary. Their paths are relative to the project root. */
export const commandEnv: Readonly<Record<string, string>> = {
  PATH: `${dirname(process.execPath)}:${process.env['PATH'] ?? ''}`,
}

export async function startLocalNode(): Promise<LocalNode> {
  const folder = freshFolder('live')
  const data = join(folder.path, 'data')
  const pidFile = join(folder.path, 'pid')
  const basePort = await freeBasePort()
  const address = `127.0.0.1:${basePort + 17}`
  const log = join(folder.path, 'log')
  const start =
    `node bin/ringpost.js riak start --riak-open --data ${data} --base-port ${basePort} ` +
    `</dev/null >>${log} 2>&1 & echo $! >${pidFile}`
  const stop = `kill -KILL "$(cat ${pidFile})"`
  const end = async (): Promise<void> => {
    await shell(stop, [], { env: commandEnv })
    folder.remove()
  }
  try {
    await shell(start, [], { env: commandEnv })
    await until(`the embedded node responds at ${address}`, 60_000, async () => {
      const riak = await connectTo([address])
      await riak.stop()
      return true
    })
  } catch (error) {
    const output = readFileSync(log, 'utf8')
    await end()
    throw new Error(`the embedded node did not start: ${output}`, { cause: error })
  }
  const riakAdmin = `env RINGPOST_DATA=${data} node bin/riak-admin.js`
  return { address, riakAdmin, stop, start, end }
}
