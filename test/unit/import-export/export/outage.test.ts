/** An export by a process that starts while Riak nodes are down. */

import { afterAll, expect, onTestFinished, test } from 'vitest'

import { outageGap } from '../../../../src/import-export/export/export-to.ts'
import { spamCounterKey } from '../../../../src/store/comments/spam-counter.ts'
import { fakeRing, onRing } from '../../../support/fake-ring.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { exportsFolder, runTestExport } from '../../../support/round-trip.ts'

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
