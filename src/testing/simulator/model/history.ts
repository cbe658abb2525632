/**
 * The writes that clients attempted on one entity, and which of them can have seen each other.
 *
 * The model never computes a merged value. It derives only what must hold however the product merges. A write that was
 * not acknowledged may or may not have taken effect: it creates no obligation, but it can excuse one.
 */

import { covers, mergeClocks, type CausalClock, type RequestId } from '../world/causality.ts'

/** `Aspect` names what can be retracted, such as a post being public. */
export interface Effect<Aspect extends string> {
  readonly retracts?: readonly Aspect[]
  readonly restores?: readonly Aspect[]
  /** What the client had seen, for requests that name a base. Other requests see whatever their server has seen. */
  readonly base?: CausalClock
}

export class Write<Aspect extends string = string> {
  /** The step that sent it, such as `#12`. */
  readonly label: string
  readonly effect: Effect<Aspect>
  /** The first attempt, retries and duplicates. */
  readonly requests: RequestId[] = []
  /** The causal clocks of the servers that handled it, when they responded. */
  serverClock: CausalClock = []
  /** What those servers' wall clocks showed before and after each request. */
  readonly wallClocksMs: number[] = []
  isAcknowledged = false

  constructor(label: string, effect: Effect<Aspect> = {}) {
    this.label = label
    this.effect = effect
  }

  isCoveredBy(clock: CausalClock): boolean {
    return this.requests.some((request) => covers(clock, request))
  }

  mayHaveSeen(other: Write): boolean {
    return other.isCoveredBy(this.effect.base ?? this.serverClock)
  }
}

export class History<Aspect extends string> {
  readonly writes: Write<Aspect>[] = []

  add(label: string, effect?: Effect<Aspect>): Write<Aspect> {
    const write = new Write(label, effect)
    this.writes.push(write)
    return write
  }

  retract(label: string, ...retracts: Aspect[]): Write<Aspect> {
    return this.add(label, { retracts })
  }

  /** Adds a write that restores the aspect if it `holds`, and otherwise retracts it. */
  set(label: string, aspect: Aspect, holds: boolean): Write<Aspect> {
    return this.add(label, { [holds ? 'restores' : 'retracts']: [aspect] })
  }

  /**
   * Extends a server's clock with the base revisions of the writes that it covers, which clients may have carried
   * across a partition.
   */
  withBases(clock: CausalClock): CausalClock {
    const extended = this.writes
      .filter((write) => write.isCoveredBy(clock))
      .reduce((all, { effect }) => mergeClocks(all, effect.base ?? []), clock)
    return extended === clock ? clock : this.withBases(extended)
  }

  retractions(aspect: Aspect): readonly Write<Aspect>[] {
    return this.writes.filter(({ effect }) => effect.retracts?.includes(aspect))
  }

  mayBeRetracted(aspect: Aspect): boolean {
    return this.retractions(aspect).length > 0
  }

  mayBeReversed(retraction: Write<Aspect>, aspect: Aspect): boolean {
    return this.writes.some(
      (write) => write.effect.restores?.includes(aspect) === true && write.mayHaveSeen(retraction),
    )
  }

  /** @returns an acknowledged retraction that no reversal can have seen, and that therefore must still apply. */
  bindingRetraction(aspect: Aspect): Write<Aspect> | undefined {
    return this.retractions(aspect).find(
      (write) => write.isAcknowledged && !this.mayBeReversed(write, aspect),
    )
  }
}
