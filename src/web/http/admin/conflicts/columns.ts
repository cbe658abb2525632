/** Gives each author the same column in all conflicts on a page. */

import { compareText } from '../../../../common/text.ts'

interface Conflict {
  readonly versions: readonly { readonly title: string }[]
}

/** One author can have several versions of a passage. */
const listKeys = ({ versions }: Conflict): string[] =>
  versions.map(({ title }, at) => {
    const earlier = versions.slice(0, at).filter((each) => each.title === title)
    return `${title}\n${earlier.length}`
  })

/**
 * Authors are sorted by name, and share a column if they are never in the same conflict.
 *
 * @returns for each conflict and column, the index of its version, or -1 if the column is empty.
 */
export function assignColumns(conflicts: readonly Conflict[]): readonly (readonly number[])[] {
  const rows = conflicts.map(listKeys)
  const columns: string[][] = []
  for (const key of new Set(rows.flat().sort(compareText))) {
    const neighbours = new Set(rows.filter((row) => row.includes(key)).flat())
    const free = columns.find((column) => !column.some((each) => neighbours.has(each)))
    if (free) free.push(key)
    else columns.push([key])
  }
  return rows.map((row) => columns.map((column) => row.findIndex((key) => column.includes(key))))
}
