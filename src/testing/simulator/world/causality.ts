/**
 * Vector clocks over client requests. Every network message carries its sender's clock, so a host's clock covers exactly
 * the requests that can have influenced it. The model uses this to prove that one write cannot have seen another.
 */

/** For each blog server, how many of its requests are covered. */
export type CausalClock = readonly number[]

/** One request: its server's index, and its sequence number there. */
export interface RequestId {
  readonly server: number
  readonly sequence: number
}

/** @returns `clock` itself if `other` adds nothing. */
export function mergeClocks(clock: CausalClock, other: CausalClock): CausalClock {
  if (other.every((count, server) => count <= (clock[server] ?? 0))) return clock
  return other.map((count, server) => Math.max(count, clock[server] ?? 0))
}

export function covers(clock: CausalClock, { server, sequence }: RequestId): boolean {
  return (clock[server] ?? 0) >= sequence
}
