/** Parses pasted redirects: one `from to [status]` per line, from a spreadsheet or a `_redirects` file. */

import type { Redirect } from '../../../../../buckets/sites/redirects.ts'

function parseRule(line: string): Redirect | undefined {
  // URLs may contain commas, so these separate nothing if a space separates the first two.
  const cell = /^\S*[^\s,]\s+(?:\/|https?:)/.test(line) ? /"[^"]*"|\S+/g : /"[^"]*"|[^\s,]+/g
  const cells = line.replace(/,\s*(?=30\d$)/, ' ').match(cell) ?? []
  const [from = '', to = '', status = '301', ...rest] = cells.map((each) =>
    each.replace(/^"(.*)"$/, '$1'),
  )
  const rule = { from, to: to.replace(/\/:splat$/, '/*') }
  const hasPlaceholder = /\/:[a-z]/i.test(`${from} ${rule.to}`)
  if (to === '' || rest.length > 0 || hasPlaceholder || !/^30[1278]!?$/.test(status))
    return undefined
  return { ...rule, status: /^30[18]/.test(status) ? 301 : 302 }
}

/** @returns the rule of each line by its number, or undefined if it has none. Blank lines and comments are omitted. */
export function parseRules(text: string): ReadonlyMap<number, Redirect | undefined> {
  const lines = text.split(/\r\n?|\n/).map((line) => line.replace(/(?:^|\s)#.*/, '').trim())
  return new Map(lines.flatMap((line, at) => (line === '' ? [] : [[at + 1, parseRule(line)]])))
}
