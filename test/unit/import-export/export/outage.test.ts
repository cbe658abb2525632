/** An export while Riak nodes are down. */

import { afterAll, describe, expect, onTestFinished, test } from 'vitest'

import { othersKey } from '../../../../buckets/sites/bucket.ts'
import { ignoreUnsettled } from '../../../../src/common/errors.ts'
import { limits } from '../../../../src/common/limits.ts'
import { lacksOnlyDownNode, outageGap } from '../../../../src/import-export/export/export-to.ts'
import { spamCounterKey } from '../../../../src/store/comments/spam-counter.ts'
import { fakeClock } from '../../../support/fake-clock.ts'
import { fakeRing, onRing, type FakeRing } from '../../../support/fake-ring.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import {
  exportsFolder,
  newBlog,
  runTestExport,
  runTestRestore,
} from '../../../support/round-trip.ts'

const folder = exportsFolder()
afterAll(() => {
  folder.remove()
})

test.each([
  { down: 1, spam: 0, gaps: [] },
  { down: 1, spam: 3, gaps: [] },
  { down: 2, spam: 0, gaps: [expect.stringContaining(spamCounterKey)] },
])(
  'an export needs a primary quorum for the spam counter (primaries down: $down, count: $spam)',
  async ({ down, spam, gaps }) => {
    const riak = memoryRiak()
    await (await blogOn(riak)).changeSettings({ title: 'Boats' }, 'ann')
    if (spam > 0)
      await riak.updateCounter({ type: 'counters', bucket: 'blog', key: spamCounterKey }, spam)
    const ring = fakeRing(64, ['n1', 'n2', 'n3', 'n4', 'n5'])
    for (const { node } of ring.preflist(spamCounterKey).slice(0, down)) ring.down.add(node)
    const blog = await blogOn(onRing(riak, ring), { isSingleNode: false })
    onTestFinished(() => blog.ring.stop())
    await blog.ring.start()
    const { manifest } = await runTestExport(blog, folder.at(`${down}-${spam}`))
    expect(manifest).toMatchObject({ complete: false, gaps: [...gaps, outageGap] })
  },
)

describe('an export with allowNodeDown', () => {
  let exportCount = 0

  /** @param down - these nodes have been down for over five minutes. */
  async function setUp(
    down: readonly string[],
    ring = fakeRing(8, ['n1', 'n2', 'n3', 'n4', 'n5']),
  ) {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const blog = await blogOn(onRing(riak, ring), { clock, isSingleNode: false })
    onTestFinished(() => blog.ring.stop())
    await blog.ring.start()
    await blog.changeSettings({ title: 'Boats' }, 'ann')
    const { post } = await blog.posts.create({ title: 'Sailing' }, { by: 'ann' })
    for (const node of down) ring.down.add(node)
    const advance = async (ms: number): Promise<void> => {
      clock.advance(ms)
      for (let turn = 0; turn < 30; turn++) await new Promise(setImmediate)
    }
    for (let ms = 0; ms < limits.unsettledMs + 15_000; ms += limits.ringPollMs)
      await advance(limits.ringPollMs)
    const path = folder.at(`allowed-${++exportCount}`)
    const run = async ({ allowNodeDown = true, during = (): unknown => undefined } = {}) => {
      const done = (): void => {
        during()
        clock.advance(1)
      }
      // The export's own waits advance the time.
      const after: typeof clock.after = (ms, callback) => {
        queueMicrotask(() => clock.advance(ms))
        return clock.after(ms, callback)
      }
      clock.advance(1)
      const listener = {
        found: () => undefined,
        done,
        missing: () => undefined,
        kept: () => undefined,
      }
      return (
        await runTestExport(blog, path, { clock: { ...clock, after }, allowNodeDown, listener })
      ).manifest
    }
    return { riak, ring, post, path, run }
  }

  test('is complete while all nodes are up', async () => {
    const manifest = await (await setUp([])).run()
    expect(manifest.complete).toBe(true)
    expect(manifest).not.toHaveProperty('downNode')
  })

  test('names the node that is down, stays incomplete and can be restored', async () => {
    const { run, path, post } = await setUp(['n2'])
    const manifest = await run()
    expect(manifest).toMatchObject({
      complete: false,
      downNode: 'n2',
      gaps: [expect.stringContaining('n2')],
    })
    expect(lacksOnlyDownNode(manifest)).toBe(true)
    const { blog } = await newBlog()
    expect((await runTestRestore(blog, path)).failed).toEqual([])
    expect(await blog.posts.read(post.id)).toMatchObject({ title: 'Sailing' })
  })

  test('succeeds if an unused key has two primaries on the node that is down', async () => {
    const ring = fakeRing(8, ['n1', 'n2', 'n3'])
    for (const [index, { partition }] of ring.preflist(othersKey).entries())
      ring.owners[partition] = index < 2 ? 'n2' : 'n1'
    expect(lacksOnlyDownNode(await (await setUp(['n2'], ring)).run())).toBe(true)
  })

  test('set to false fails with one node down', async () => {
    const manifest = await (await setUp(['n2'])).run({ allowNodeDown: false })
    expect(manifest.gaps).toEqual([outageGap])
    expect(lacksOnlyDownNode(manifest)).toBe(false)
  })

  test('fails if a record is unreadable', async () => {
    const { run, riak, post } = await setUp(['n2'])
    const content = { value: Buffer.from('not JSON'), contentType: 'application/json' }
    await riak.put({ type: 'posts', bucket: 'blog', key: post.id }, content)
    expect(lacksOnlyDownNode(await run())).toBe(false)
  })

  describe.each(['before', 'during'])('fails if, %s the export,', (when) => {
    test.each<[string, string[], (ring: FakeRing) => unknown]>([
      ['a node fails', [], (ring) => ring.down.add('n2')],
      ['a second node fails', ['n2'], (ring) => ring.down.add('n4')],
      ['two nodes are down', ['n2', 'n4'], () => undefined],
      ['the node returns', ['n2'], (ring) => ring.down.delete('n2')],
      ['partitions move', ['n2'], (ring) => ring.owners.fill('n6', 2, 5)],
    ])('%s', async (_name, down, change) => {
      const { run, ring } = await setUp(down)
      if (when === 'before') change(ring)
      const outcome = await run({ during: () => change(ring) }).catch(ignoreUnsettled)
      expect(outcome !== undefined && (outcome.complete || lacksOnlyDownNode(outcome))).toBe(false)
    })
  })
})
