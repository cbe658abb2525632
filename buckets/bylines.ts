/** Converts between a stored byline and the list of names that people see and edit. The editor's script uses it too. */

import { limits } from '../src/common/limits.ts'
import { authorKey, escapeName, joinByline, namesInByline, separatorsInByline } from './names.ts'

/** Such input is not split, which takes quadratic time. No working copy accepts it. */
const isFarTooLong = (text: string): boolean => text.length > 10 * limits.authorCharsMax

/** Unlike `splitByline`, this omits nothing: a suffix such as `Jr.` stays with its name. */
export function listBylineNames(byline: string): readonly string[] {
  const separators = ['', ...separatorsInByline(byline)]
  const names: string[] = []
  for (const [at, part] of namesInByline(byline).entries()) {
    const isSuffix = at > 0 && authorKey(part) === ''
    names.push(isSuffix ? `${names.pop() ?? ''}${separators[at] ?? ''}${part}` : part)
  }
  return byline === '' ? [] : names
}

/**
 * An unchanged list keeps its byline, and each remaining name its author page, which escaping `Al, Jr.` would move.
 *
 * @returns undefined if no byline is read as these names, or if they are far too long for one.
 */
export function editByline(before: string, names: readonly string[]): string | undefined {
  if (isFarTooLong(before) || isFarTooLong(names.join())) return undefined
  const isReadAsNames = (byline: string): boolean =>
    listBylineNames(byline).join('\n') === names.join('\n')
  if (isReadAsNames(before)) return before
  const old = namesInByline(before).length > 1 ? listBylineNames(before) : []
  const kept = new Set(old.filter((name) => before.includes(name)))
  const isKept = (name: string): boolean => kept.has(name)
  const parts = names.map((name) => (isKept(name) ? name : escapeName(name))).join(', ')
  const joined = joinByline(names)
  return [...(joined === undefined || names.some(isKept) ? [parts] : []), joined].find(
    (byline) => byline !== undefined && isReadAsNames(byline),
  )
}

/** The byline of an account's new posts, which has one author even if the display name has a comma or "and". */
export function toOwnByline(displayName: string): string {
  const byline = listBylineNames(displayName).length > 1 ? joinByline([displayName]) : undefined
  return byline !== undefined && Array.from(byline).length <= limits.authorCharsMax
    ? byline
    : displayName
}

// A working copy also holds input that cannot be saved. Its `author` is a byline, or else one name per line.

export const readAuthorField = (value: string): readonly string[] =>
  value.includes('\n') || isFarTooLong(value)
    ? value.split('\n').filter(Boolean)
    : listBylineNames(value)

export const editAuthorField = (before: string, names: readonly string[]): string =>
  editByline(before.includes('\n') ? '' : before, names) ?? `${names.join('\n')}\n`
