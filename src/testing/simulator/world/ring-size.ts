/** The smallest ring, a power of two from 8, that has at least 1.5 partitions per node. */
export function smallestRingSize(nodes: number): number {
  return Math.max(8, 2 ** Math.ceil(Math.log2(1.5 * nodes)))
}
