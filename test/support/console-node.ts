/** A mock node with scripted membership responses, for admin console tests. */

import type { ConsoleNode } from '../../src/embedded/console/console.ts'
import type { Membership } from '../../src/embedded/console/cluster-changes.ts'
import type { EntropyReport } from '../../src/embedded/entropy/entropy-manager.ts'
import type { HandoffReport } from '../../src/embedded/handoff/handoff-manager.ts'
import type { ClaimantResponse } from '../../src/embedded/ring/staged-changes.ts'
import { freshState, type RingState } from '../../src/embedded/ring/ring-state.ts'
import type { RingSurvey } from '../../src/embedded/ring/membership.ts'
import { ClusterMetadata } from '../../src/embedded/ring/cluster-metadata.ts'
import { Security } from '../../src/embedded/security/security.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { fakeRiakNode } from './fake-riak-node.ts'
import { memberAddress } from './ring-states.ts'

export interface MockResponses {
  readonly survey?: Partial<RingSurvey>
  readonly join?: Awaited<ReturnType<Membership['join']>>
  readonly down?: Awaited<ReturnType<Membership['down']>>
  readonly ask?: ClaimantResponse
  readonly transfers?: ReadonlyMap<string, HandoffReport | undefined>
  /** The nodes that report handoff settings. */
  readonly limits?: readonly string[]
  readonly entropy?: readonly EntropyReport[]
}

export function singleNodeRing(name: string): RingState {
  return freshState(name, memberAddress(1), 'lab', 64)
}

/** @param responses - overrides the default successful responses. */
export function consoleNode(
  self: string,
  ring: RingState = singleNodeRing(self),
  responses: MockResponses = {},
): ConsoleNode {
  return {
    ...fakeRiakNode(),
    name: self,
    bucketTypes: undefined as never,
    security: new Security(new ClusterMetadata(new MemoryDisk(), seededRandom(1), self), {
      random: seededRandom(2),
    }),
    membership: {
      self,
      state: () => ring,
      survey: async () => ({ down: [], isReady: true, differing: undefined, ...responses.survey }),
      join: async () => responses.join ?? 'done',
      down: async () => responses.down ?? 'done',
      callClaimant: async () => responses.ask ?? { kind: 'done' },
    },
    healing: {
      nowMs: () => Date.parse('2026-11-23T08:25:00Z'),
      transfers: async () => responses.transfers ?? new Map([[self, { active: [], waiting: [] }]]),
      handoffSettings: async (change) => {
        const settings = { limit: 2, outbound: true, inbound: true, port: 18_099, ...change }
        return new Map((responses.limits ?? [self]).map((name) => [name, settings]))
      },
      entropyReport: () => responses.entropy ?? [],
      vnodeIdentities: () => new Map(),
    },
  }
}
