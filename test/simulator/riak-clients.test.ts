/** `startCluster` and `--scenario` with the user's own Riak code. */

import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, onTestFinished, test } from 'vitest'

import { startCluster, type ClusterOptions } from '../../src/testing/index.ts'
import { createTemporaryFolder, ringpost, simulate } from './cli.ts'

const cart = { type: 'carts', bucket: 'shop', key: 'ana' }
const content = (text: string) => ({ value: Buffer.from(text), contentType: 'text/plain' })

async function start(options: ClusterOptions = {}) {
  const cluster = await startCluster({
    servers: 0,
    bucketTypes: { carts: { allow_mult: true } },
    ...options,
  })
  onTestFinished(() => cluster.stop())
  return cluster
}

describe('startCluster with Riak clients', () => {
  test.each([
    [{}, ['bread', 'milk']],
    [{ lastWriteWins: true }, ['milk']],
    [
      { bucketTypes: { carts: { allow_mult: false, last_write_wins: true, dvv_enabled: false } } },
      ['milk'],
    ],
  ])('with %j, writes on both sides of a partition leave %j', async (options, expected) => {
    const cluster = await start(options)
    const [a, b] = [await cluster.connect(), await cluster.connect()]
    await cluster.partition(['c0', 'n0'])
    await expect(a.put(cart, content('tea'), { pw: 3 })).rejects.toMatchObject({
      code: 'BLOG_QUORUM_UNMET',
    })
    await a.put(cart, content('bread'))
    expect(await b.get(cart)).toBeUndefined()
    await b.put(cart, content('milk'))
    await cluster.heal()
    await cluster.assertInvariants()
    const { siblings } = (await a.get(cart))!
    expect(siblings.map(({ value }) => Buffer.from(value).toString()).toSorted()).toEqual(expected)
  })

  test('settles only after a wiped replica of a custom type is restored', async () => {
    const cluster = await start({ bucketTypes: { carts: { n_val: 2 } } })
    const riak = await cluster.connect()
    await riak.put(cart, content('tea'), { w: 'all' })
    for (const node of cluster.nodes) {
      await cluster.wipe(node)
      await cluster.settle()
    }
    expect((await riak.get(cart))?.siblings).toHaveLength(1)
  })

  test('rejects the calls of a killed client, and accepts them after its restart', async () => {
    const cluster = await start({ nodes: 1, servers: 1 })
    const riak = await cluster.connect()
    await cluster.kill('c0')
    await expect(riak.get(cart)).rejects.toThrow('c0 is down')
    await cluster.restart('c0')
    expect(await riak.get(cart)).toBeUndefined()
  })

  test('explains a string value, a missing bucket type and a client passed as a host', async () => {
    const cluster = await start({ nodes: 1 })
    const riak = await cluster.connect()
    await expect(riak.put(cart, { ...content(''), value: 'milk' as never })).rejects.toThrow(
      'Buffer.from(text)',
    )
    expect(await riak.get(cart)).toBeUndefined()
    await expect(riak.get({ bucket: 'shop', key: 'ana' } as never)).rejects.toThrow(
      'the bucket type must be a string',
    )
    await expect(cluster.kill(riak as never)).rejects.toThrow('Refer to a client by its name')
  })

  test.each([
    [{ bucketTypes: { carts: { allowMult: false } } }, 'Riak calls this property "allow_mult"'],
    [{ servers: 1, bucketTypes: { posts: {} } }, 'the blog uses the bucket type "posts"'],
    [{ bucketTypes: { carts: { n_val: 'many' } } }, /bucket type carts.*n_val/],
  ])('rejects the options %j', async (options, message) => {
    await expect(start({ nodes: 1, ...options })).rejects.toThrow(message)
  })
})

describe('ringpost simulate --scenario with servers: 0', () => {
  const example = 'examples/shopping-cart.scenario.mjs'
  const options = [
    '--seed',
    '5',
    '--nodes',
    '3',
    '--faults',
    'partition,crash',
    '--shrink-runs',
    '0',
  ]

  test('keeps every item of the documented shopping cart by merging siblings', async () => {
    expect(readFileSync('docs/testing-failures.md', 'utf8')).toContain(
      readFileSync(example, 'utf8'),
    )
    const { code, acknowledged, faults } = await simulate('--scenario', example, ...options)
    expect(code).toBe(0)
    expect(Math.min(acknowledged, faults)).toBeGreaterThan(1)
  })

  test('loses an item with --last-write-wins, reports it at the time of the trace, and replays the plan', async () => {
    const file = `${createTemporaryFolder()}/run`
    const { stdout } = await ringpost([
      'simulate',
      '--scenario',
      example,
      ...options,
      '--last-write-wins',
      '--html',
      `${file}.html`,
      '--save-plan',
      `${file}.json`,
    ])
    expect(stdout).not.toContain('lost 0')
    expect(stdout).toMatch(/is lost\n.* replaced that change with the version from #\d+ /)
    const step = /w(\d+)x is lost/.exec(stdout)![1]!
    const time = new RegExp(`([\\d.]+) +#${step} .*put\\(carts/shop/ana\\) → ok`).exec(stdout)![1]!
    const html = readFileSync(`${file}.html`, 'utf8')
    for (const part of [
      `✖ #${step} at ${time} s`,
      'client c1',
      '<h3>carts/shop/ana',
      `Replaced without w${step}x`,
    ])
      expect(html).toContain(part)
    const { failure } = await simulate('--plan', `${file}.json`, '--shrink-runs', '0')
    expect(stdout).toContain(`trace ${failure.trace}`)
  })

  test('fails a scenario whose requests can never succeed', async () => {
    const file = `${createTemporaryFolder()}/scenario.mjs`
    writeFileSync(
      file,
      `export default { servers: 0, operations: {
        quorum: ({ riak }) => riak.get({ type: 'default', bucket: 'b', key: 'k' }, { r: 5 }),
        type: ({ riak }) => riak.get({ type: 'typo', bucket: 'b', key: 'k' }),
      } }`,
    )
    const { code, failure } = await simulate('--scenario', file, ...options)
    expect(code).toBe(1)
    const cases = failure.violations.flatMap((violation) => violation.cases).join()
    expect(cases).toContain('the quorum exceeds the number of replicas')
    expect(cases).toContain(`add it to the scenario's "bucketTypes"`)
  })

  test('explains that there is no blog server to use', async () => {
    const file = `${createTemporaryFolder()}/scenario.mjs`
    writeFileSync(
      file,
      "export default { setUp: ({ server }) => server.fetch('/'), operations: { none() {} } }",
    )
    const { failure } = await simulate('--scenario', file, '--servers', '0', ...options)
    expect(failure.violations[0]!.cases[0]).toContain('this run has no blog server')
  })
})
