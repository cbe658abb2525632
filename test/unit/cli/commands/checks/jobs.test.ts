import { expect, test } from 'vitest'

import { ringpostModule } from '../../../../../mapreduce/ringpost-mapreduce.ts'
import type { CheckContext } from '../../../../../src/cli/commands/checks/check.ts'
import { checkJobs } from '../../../../../src/cli/commands/checks/jobs.ts'
import { JobRefusedError } from '../../../../../src/common/errors.ts'
import type { Location } from '../../../../../src/common/cluster/location.ts'
import type { RiakKv } from '../../../../../src/riak/riak-kv.ts'
import { seededRandom } from '../../../../../src/testing/simulator/world/seeded-random.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'
import { fakeRing, onRing } from '../../../../support/fake-ring.ts'
import { memoryRiak } from '../../../../support/open-blog.ts'

const ring = fakeRing(64, ['a', 'b', 'c', 'd'])

/** As in Riak, the first owner maps a stored object, and the last one a missing object. */
function connectTo(coordinator: string, lacking: string): RiakKv {
  const riak = memoryRiak()
  riak.hooks.mapReduce = async (_next, { inputs }) => {
    if (coordinator === lacking) throw new JobRefusedError('unknown-function', 'nofile')
    const rows = (inputs as readonly Location[]).map(async (at) => {
      const values = (await riak.get(at))?.siblings
      if (ring.preflist(at.key).at(values ? 0 : -1)?.node === lacking)
        throw new JobRefusedError('failed', 'undef')
      return ringpostModule.map.map_posts({ ...at, values })
    })
    return (await Promise.all(rows)).flat()
  }
  return onRing(riak, ring)
}

test.each([
  { listed: ['a', 'b', 'c', 'd'], lacking: 'd' },
  { listed: ['a', 'b', 'c'], lacking: 'd' },
  { listed: ['d', 'a'], lacking: 'd' },
  { listed: ['a', 'joining'], lacking: 'joining' },
])(
  'only $lacking is reported as lacking the MapReduce module when RIAK_NODES is $listed',
  async ({ listed, lacking }) => {
    for (const isThorough of [false, true]) {
      const reachable = listed.map((node) => ({ node, riak: connectTo(node, lacking) }))
      const context = { reachable, isThorough, clock: fakeClock(), random: seededRandom(1) }
      const findings = await checkJobs(context as unknown as CheckContext)
      expect(findings.map(({ what }) => what)).toEqual([
        expect.stringMatching(`but not on ${lacking}(?: \\(|:)`),
      ])
    }
  },
)
