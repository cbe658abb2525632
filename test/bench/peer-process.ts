/** Process helpers for WordPress, Ghost and their databases. */

import { type ChildProcess, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import { setTimeout as rest } from 'node:timers/promises'

/** Ghost creates its tables on the first start. */
const startMsMax = 180_000

export function run(command: string, args: readonly string[], input = ''): string {
  const { status, stdout, stderr, error } = spawnSync(command, args, {
    input,
    encoding: 'utf8',
    maxBuffer: 64 * 1_048_576,
  })
  if (status === 0) return stdout
  throw new Error(`${command} exited with ${status}: ${error?.message ?? ''}${stderr}${stdout}`)
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await new Promise((closed) => server.close(closed))
  return port
}

export async function untilStarted(
  name: string,
  condition: () => boolean | Promise<boolean>,
): Promise<void> {
  const endMs = performance.now() + startMsMax
  while (!(await condition())) {
    if (performance.now() > endMs)
      throw new Error(`${name} did not start within ${startMsMax / 1_000} s`)
    await rest(100)
  }
}

/** Each server stops its own child processes. */
export async function stopProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const ended = once(child, 'exit')
  child.kill('SIGTERM')
  await ended
}
