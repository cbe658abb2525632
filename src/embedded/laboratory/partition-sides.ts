/** Parses the lists of nodes that faults take. */

import { CommandError } from '../../common/terminal/command-error.ts'
import { parseNodeName, shortName } from '../commands/node-file.ts'

type Sides = readonly [left: readonly string[], right: readonly string[]]

/**
 * @param all - the names of the running nodes.
 * @param text - the comma-separated nodes on one side. `others` defaults to all remaining nodes.
 */
export function parseSides(
  all: readonly string[],
  text: string,
  others: string | undefined,
): Sides {
  const left = parseNodes(text)
  const right =
    others === undefined ? all.filter((name) => !left.includes(name)) : parseNodes(others)
  const unknown = [...left, ...right].find((name) => !all.includes(name))
  if (unknown !== undefined) throw new CommandError(`${shortName(unknown)} is not running`)
  const repeated = left.find((name) => right.includes(name))
  if (repeated !== undefined)
    throw new CommandError(`${shortName(repeated)} is on both sides; name each node once`, 2)
  if (left.length === 0 || right.length === 0) {
    throw new CommandError('a partition has two sides: partition 1,2 -- 3,4,5', 2)
  }
  return [left, right]
}

export function parseNodes(text: string): readonly string[] {
  return text
    .split(',')
    .filter((name) => name !== '')
    .map(parseNodeName)
}
