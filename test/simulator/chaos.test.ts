/** Runs the built `ringpost chaos`. Its "own cluster" is one in this process, with fault commands that only write a log. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { describe, expect, onTestFinished, test } from 'vitest'

import { bucketTypes } from '../../src/testing/bucket-types.ts'
import { startRiak } from '../../src/embedded/testing/index.ts'
import { rounds } from '../support/rounds.ts'
import { createTemporaryFolder, ringpost } from './cli.ts'

async function prepareCluster() {
  const riak = await startRiak({
    nodes: 2,
    ringSize: 8,
    bucketTypes,
  })
  onTestFinished(() => riak.stop())
  const log = `${createTemporaryFolder()}/log`
  const nodes = riak.nodes.map(({ host, pbPort }) => `${host}:${pbPort}`).join()
  const run = (beforePartition: string, ...args: string[]) =>
    ringpost([
      'chaos',
      '--seconds',
      '20',
      '--riak',
      nodes,
      '--partition',
      `${beforePartition}; echo partition {node} >> ${log}`,
      '--heal',
      `echo heal {node} >> ${log}`,
      ...args,
    ])
  return { riak, log, run }
}

describe('ringpost chaos', () => {
  // The run can be short, because `examples/test_failover.py` also partitions and kills the nodes of two servers.
  test('passes on a temporary cluster, ignores RINGPOST_DATA and leaves no files', async () => {
    const folder = createTemporaryFolder()
    const { code, stdout, stderr } = await ringpost(
      ['chaos', '--seed', '1', '--seconds', String(rounds(10, 25)), '--json'],
      { TMPDIR: folder, RINGPOST_DATA: folder, NODE_DISABLE_COMPILE_CACHE: '1' },
    )
    expect(code, stdout + stderr).toBe(0)
    expect((JSON.parse(stdout) as { acknowledged: number }).acknowledged).toBeGreaterThan(
      rounds(10, 30),
    )
    expect(stderr).toMatch(/n\d is partitioned.*s\d is down.*n\d is down/s)
    expect(stderr).toMatch(/After \d+ s, every check passes/)
    expect(readdirSync(folder)).toEqual([])
  })

  test('only prints the fault commands without --yes', async () => {
    const { log, run } = await prepareCluster()
    expect(await run('true')).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/echo partition \d.*echo heal \d.*--yes/s),
    })
    expect(existsSync(log)).toBe(false)
  })

  test('heals and reports its results after two Ctrl-C during the partition command, and has written only to its own site', async () => {
    const { riak, log, run } = await prepareCluster()
    const { code, stdout, stderr } = await run(
      'kill -INT $PPID; sleep 1.2; kill -INT $PPID',
      '--yes',
      '--html',
      `${log}.html`,
    )
    expect(stdout).toMatch(/^acknowledged \d+.* faults 1\nincomplete: [^\n]*\n$/)
    expect(readFileSync(`${log}.html`, 'utf8')).toMatch(/>Interrupted<.*<g class="network"/s)
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining('interrupted; every fault has been healed'),
    ])
    expect(readFileSync(log, 'utf8')).toMatch(/^partition (\d)\nheal \1\n$/)
    const sites = new Set<string>()
    for (const type of Object.keys(bucketTypes)) {
      const response = await fetch(
        `http://${riak.host}:${riak.httpPort}/types/${type}/buckets?buckets=true`,
      )
      for (const site of ((await response.json()) as { buckets: string[] }).buckets) sites.add(site)
    }
    expect([...sites]).toEqual([/chaos-\w+/.exec(stderr)![0]])
  })

  test('heals after the partition command fails', async () => {
    const { log, run } = await prepareCluster()
    expect(await run('exit 7', '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/--partition command .* \(exit code 7\)/),
    })
    expect(readFileSync(log, 'utf8')).toMatch(/^heal \d\n$/)
  })

  test.each([
    ['--stop true', '--stop needs --riak'],
    ['--riak 127.0.0.1:1 --stop true', '--stop and --start must be given together'],
    ['--riak 127.0.0.1:1 --stop true --start true', 'at least two nodes'],
  ])('rejects "%s" with exit code 2', async (args, message) => {
    expect(await ringpost(['chaos', ...args.split(' ')])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(message),
    })
  })
})
