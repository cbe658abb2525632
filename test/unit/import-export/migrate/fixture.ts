import type { Clock } from '../../../../src/common/ports.ts'
import {
  migrate,
  type MigrationOptions,
  type MigrationReport,
} from '../../../../src/import-export/migrate/migrate.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'
import type { RiakKv } from '../../../../src/riak/riak-kv.ts'
import { fillErasable, type FilledBlog } from '../../../support/erasable-blog.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { realClock } from '../../../support/real-clock.ts'

export interface Fixture extends Omit<FilledBlog, 'riak'> {
  readonly source: RiakKv
  readonly target: RiakKv
  readonly clock: Clock
  readonly notices: readonly string[]
  readonly pass: (overrides?: Partial<MigrationOptions>) => Promise<MigrationReport>
}

export async function openFixture(): Promise<Fixture> {
  const real = realClock()
  const clock: Clock = { ...real, after: (ms, task) => real.after(ms / 500, task) }
  const random = seededRandom(3)
  const [source, target] = [memoryRiak(real, 1), memoryRiak(real, 2)]
  const notices: string[] = []
  const pass: Fixture['pass'] = (overrides) =>
    migrate({
      source,
      target,
      clock,
      random,
      sites: ['blog'],
      isSourceSettled: () => true,
      openTargetBlog: (site) => blogOn(target, { site }),
      listener: {
        onPhase: () => undefined,
        onObject: () => undefined,
        onNotice: (text) => notices.push(text),
      },
      ...overrides,
    })
  return { ...(await fillErasable(source)), source, target, clock, notices, pass }
}
