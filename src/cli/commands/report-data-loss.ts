/** Tells the operator that a command's index queries may have omitted records. */

import { CommandError } from '../../common/terminal/command-error.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import type { Blog } from '../../store/blog/blog.ts'
import { describeDataLoss, findIncompleteNodes } from '../../store/blog/actions/data-loss.ts'

/**
 * @param failure - begins the message.
 * @throws CommandError (1) if a Riak node has lost data.
 */
export async function failOnDataLoss(blog: Blog, failure: string): Promise<void> {
  const nodes = await findIncompleteNodes(blog)
  if (nodes !== undefined) throw new CommandError(`${failure}: ${describeDataLoss(nodes)}`)
}

export async function warnOfDataLoss(blog: Blog, terminal: Terminal): Promise<void> {
  const nodes = await findIncompleteNodes(blog)
  if (nodes !== undefined) terminal.printStderr(`${describeDataLoss(nodes)}.`)
}
