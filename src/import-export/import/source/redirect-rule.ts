/** A source's redirect rule, in one form for all sources. */

import type { Redirect } from '../../../../buckets/sites/redirects.ts'

/** Has the old site's URLs, with a prefix written as in the table: `/old/*`. */
export interface RedirectRule extends Redirect {
  /** The file that contains the rule. */
  readonly origin: string
  /** The rule as it was written, for the report. */
  readonly text: string
  /** Why the table cannot express it. */
  readonly problem: string | undefined
  /** Apache's `Redirect` also moves the paths below `from`. */
  readonly includesChildren?: boolean
}

type WrittenRule = readonly [
  from: string,
  to: string,
  status?: string | undefined,
  isComplex?: boolean,
]

/** The rest of a path, in Netlify's, Vercel's and Firebase's patterns, and in regular expressions. */
const restPattern = /(?:\/\*\*?|\{,\/\*\*\}|\/\(\.[*+]\)|\/:(\w+)(?:[*+]|\(\.[*+]\)))\/?$/

export function parseRule(
  origin: string,
  [source, destination, status = '301', isComplex = false]: WrittenRule,
): RedirectRule {
  const [rest, name = 'splat'] = restPattern.exec(source) ?? []
  const path = source.replace(restPattern, '')
  const captured = new RegExp(String.raw`/(?::${name}[*+]?|\$1)/?$`)
  const to = rest === undefined ? destination : destination.replace(captured, '/*')
  const isPattern = /[*?{(]|\/:/.test(path) || (rest !== undefined && /:[a-z]|\$\d/i.test(to))
  const isPermanent = /^30[18]!?$|permanent$/i.test(status)
  const isRedirect = to !== '' && (isPermanent || /^30[237]!?$|temp$|^seeother$/i.test(status))
  const problem = isComplex || isPattern ? 'patterns and conditions are not supported' : undefined
  return {
    origin,
    text: `${source.slice(0, 200)} → ${destination.slice(0, 200)}`,
    from: rest === undefined ? path : `${path}/*`,
    to,
    status: isPermanent ? 301 : 302,
    problem: problem ?? (isRedirect ? undefined : 'it is a rewrite or an error page'),
  }
}

/** Accepts a regular expression for one path or a prefix: `^/old/?$`, `^/old/(.*)`. */
export function parseRegexRule(origin: string, [regex, to, status]: WrittenRule): RedirectRule {
  const plain = regex
    .replace(/\\([/.-])/g, '$1')
    .replace(/^\^|(?:\/\?)?\$?$/g, '')
    .replace(/\/\.[*+]$|\/\(\.[*+]\?\)$|\(\/\.\*\)\?$/, '/(.*)')
  // In `^/old(/.*)?$`, the slash is part of the capture.
  const target = regex.includes('(/.*)') ? to.replace(/(?<!\/)\$1$/, '/$&') : to
  const isComplex = /[\\^$*+[\]|)}]/.test(plain.replace(/\/\(\.[*+]\)\/?$/, ''))
  const text = parseRule(origin, [regex, to]).text
  return { ...parseRule(origin, [plain, target, status, isComplex]), text }
}

export const unreadableRules = (origin: string): RedirectRule => ({
  ...parseRule(origin, ['', '']),
  text: '',
  problem: 'the rules in this file cannot be read',
})
