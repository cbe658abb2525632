/** For commands and jobs that rely on index queries, which omit records while a Riak node has lost data. */

import type { Blog } from '../blog.ts'

/** Whether an index query finds every record: the cluster is settled, and no node has lost data. */
export async function hasFullCoverage(blog: Pick<Blog, 'health' | 'ring'>): Promise<boolean> {
  return (await blog.health()).isSettled && blog.ring.isSteady()
}

/**
 * Checks the disks now.
 * @returns undefined unless a node is known to have lost data.
 */
export async function findIncompleteNodes({
  ring,
}: Pick<Blog, 'ring'>): Promise<readonly string[] | undefined> {
  await ring.checkDisks()
  return ring.state().incompleteNodes
}

export function formatRefillCommand(nodes: readonly string[]): string {
  // Without preflists, the canaries report "a node" instead of a name.
  return nodes
    .map((node) => `cluster/refill-node.sh --apply ${node.includes(' ') ? 'NODE' : node}`)
    .join(' && ')
}

/** Names the nodes and the remedy, without a final full stop. */
export function describeDataLoss(nodes: readonly string[]): string {
  const verb = nodes.length === 1 ? 'has' : 'have'
  return `${nodes.join(', ')} ${verb} lost data, so index queries can omit records. Run \`${formatRefillCommand(nodes)}\` (see cluster/README.md), then try again`
}
