/** Runs the server as PID 1, as in a container. The kernel drops signals to PID 1 that have no handler. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ringpost, stage, until } from '../support/program.ts'

const unshareArgs = ['--pid', '--fork', '--kill-child']
const mayUnshare = (() => {
  try {
    execFileSync('unshare', [...unshareArgs, 'true'], { stdio: 'ignore' })
    return true
  } catch {
    return false
  }
})()

if (!mayUnshare) console.log('skipped: unshare cannot create PID namespaces here')

const { env } = stage('first-process')

test.skipIf(!mayUnshare)(
  'a server running as PID 1 exits on SIGTERM while it is still loading',
  async () => {
    const wrapper = spawn('unshare', [...unshareArgs, process.execPath, ringpost, 'serve'], {
      env: { PATH: process.env['PATH'] ?? '', PORT: '0', RINGPOST_PB_PORT: '0', ...env() },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let output = ''
    for (const stream of [wrapper.stdout, wrapper.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => (output += text))
    }
    const closed = once(wrapper, 'close')
    const serverPid = await until(
      'the server process exists',
      10_000,
      () =>
        Number(readFileSync(`/proc/${wrapper.pid}/task/${wrapper.pid}/children`, 'utf8')) || false,
    )
    // Repeat the signal, because Node drops those that arrive before our code runs.
    const signalTimer = setInterval(() => {
      if (output === '' && existsSync(`/proc/${serverPid}`)) process.kill(serverPid, 'SIGTERM')
    }, 20)
    wrapper.once('exit', () => clearInterval(signalTimer))
    const [code] = (await closed) as [number | null]
    // Node.js can finish loading before it dispatches the signal, which then reaches the server's handler.
    const late = 'SIGTERM: stopping. Repeat to exit immediately.\n'
    expect(output).toBeOneOf(['', late])
    expect(code).toBe(output === late ? 0 : 143)
  },
)
