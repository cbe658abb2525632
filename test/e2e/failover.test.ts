/**
 * One of three node processes fails and recovers in each way while `ringpost serve` is under load. No write may be
 * rejected, no acknowledged write may be lost, and a false "not found" must never become a 404.
 *
 * `simulator/failover.test.ts` has the variations, and `npm run test:live` covers real clusters.
 */
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Traffic, findMissingWrites } from '../support/blog-traffic.ts'
import { Laboratory } from '../support/laboratory.ts'
import { createToken, serve, stage, until } from '../support/program.ts'
import { rounds } from '../support/rounds.ts'

const { path, remember } = stage('failover')
const writesPerPhase = rounds(4, 40)

test('a stopped, killed, wiped, hung or slow node causes no 404s and no rejected or lost writes', async () => {
  const lab = await Laboratory.start(join(path(), 'lab'), remember, { nodes: 3 })
  onTestFinished(() => lab.killAll())
  const env = {
    RIAK_NODES: (await lab.addresses()).slice(0, 2).join(),
    RINGPOST_DATA: join(path(), 'blog'),
    RINGPOST_TEST_SETTLE_SECONDS: '10',
    SESSION_SECRET: 'a secret of thirty-two characters!!',
  }
  const { url, child } = remember(await serve(env))
  const token = await createToken(env)
  const phases: string[] = []
  const traffic = new Traffic({
    url,
    token,
    readers: rounds(1, 4),
    readPauseMs: rounds(100, 0),
    writePauseMs: rounds(250, 60),
  })
  const runPhase = async (phase: string, change: () => Promise<unknown>): Promise<void> => {
    phases.push(phase)
    traffic.phase(phase)
    await change()
    const wanted = traffic.writesOf(phase).taken + writesPerPhase
    await until(`${phase}: writes succeed`, 120_000, () => traffic.writesOf(phase).taken >= wanted)
  }
  const andSettle = (change: () => Promise<unknown>) => () => change().then(() => lab.settled())

  await traffic.prepare()
  traffic.start()
  try {
    await runPhase('healthy', () => Promise.resolve())
    await runPhase('stopped, outside RIAK_NODES', () => lab.riak('stop', '3'))
    await runPhase(
      'back from a stop',
      andSettle(() => lab.riak('start', '3')),
    )
    await runPhase('killed', () => lab.kill(2))
    await lab.riak('wipe', '2')
    await runPhase(
      'back without its data',
      andSettle(() => lab.riak('start', '2')),
    )
    await runPhase('hung', () => lab.signal(1, 'SIGSTOP'))
    await runPhase('back from a hang', () => lab.signal(1, 'SIGCONT'))
    await runPhase('slow', () => lab.riak('delay-responses', '2', '150'))
    await runPhase('healthy again', () => lab.heal())
  } finally {
    await traffic.stop()
    console.log(traffic.report())
  }

  expect(traffic.broken).toEqual([])
  expect(child.exitCode).toBe(null)
  expect(phases.filter((phase) => traffic.writesOf(phase).refused > 0)).toEqual([])
  await until('every acknowledged write is readable and listed once', 240_000, async () => {
    const missing = await findMissingWrites(url, traffic.acknowledged)
    if (missing.length > 0) throw new Error(missing.slice(0, 20).join('\n'))
    return true
  })
})
