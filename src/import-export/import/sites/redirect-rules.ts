/** Reads the redirect rules that a site gives to its host, such as Netlify's `_redirects`. */

import type { Redirect } from '../../../../buckets/sites/redirects.ts'
import { getList, getString, getTable } from '../front-matter/accessors.ts'
import { isTable, parseMetadata } from '../front-matter/parse-metadata.ts'
import { scriptNames, type SiteFolder } from './site.ts'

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

/** Returns undefined if the file has rules that it cannot read. */
type Parser = (text: string, origin: string) => readonly RedirectRule[] | undefined

const splitLines = (text: string): readonly string[][] =>
  text
    .split('\n')
    .map((line) => line.replace(/(?:^|\s)#.*/, '').trim())
    .filter((line) => line !== '')
    .map((line) => line.split(/\s+/))

const parseRedirects: Parser = (text, origin) =>
  splitLines(text).map(([from = '', to = '', status, condition]) =>
    parseRule(origin, [from, to, status, condition !== undefined || !to.includes('/')]),
  )

const parseHtaccess: Parser = (text, origin) =>
  splitLines(text.replaceAll('"', '')).flatMap(([directive = '', ...values]) => {
    if (!/^(?:Redirect|RewriteRule)/i.test(directive)) return []
    const hasStatus = /^(?:\d+|permanent|temp|seeother|gone)$/i.test(values[0] ?? '')
    const status = hasStatus ? values.shift() : directive.replace(/^Redirect(?:Match)?$/i, '302')
    const [from = '', to = ''] = values
    // Without anchors, an expression matches within other paths.
    if (/Match/i.test(directive) && /^\^.*(?:\$|\*\)?)$/.test(from))
      return parseRegexRule(origin, [from, to, status])
    const isComplex = /Match|Rule/i.test(directive)
    return { ...parseRule(origin, [from, to, status, isComplex]), includesChildren: true }
  })

const parseHostConfig: Parser = (text, origin) => {
  const read = parseMetadata(text, origin.endsWith('.toml') ? 'TOML' : 'JSON')
  if (read.kind !== 'metadata') return text.includes('redirects') ? undefined : []
  const config = getTable(read.metadata, 'hosting') ?? read.metadata
  return ['redirects', 'rewrites'].flatMap((list) =>
    getList(config, list)
      .filter(isTable)
      .map((rule) => {
        const pick = (...names: string[]): string | undefined =>
          names.map((name) => getString(rule, name)).find(Boolean)
        const status = pick('permanent') === 'false' ? '307' : pick('status', 'statuscode', 'type')
        return parseRule(origin, [
          pick('from', 'source', 'regex') ?? '',
          pick('to', 'destination') ?? '',
          list === 'rewrites' ? '200' : status,
          ['conditions', 'query', 'has', 'missing', 'regex'].some((name) => rule.has(name)),
        ])
      }),
  )
}

const parsers: Readonly<Record<string, Parser>> = {
  _redirects: parseRedirects,
  '.htaccess': parseHtaccess,
  'netlify.toml': parseHostConfig,
  'vercel.json': parseHostConfig,
  'firebase.json': parseHostConfig,
  'layouts/index.redirects': () => undefined,
  ...Object.fromEntries(
    [
      'nginx.conf',
      'Caddyfile',
      'web.config',
      'staticwebapp.config.json',
      's3_website.yml',
      'mkdocs.yml',
      ...['astro', 'docusaurus', 'next'].flatMap((name) => scriptNames(`${name}.config`)),
    ].map((name) => [
      name,
      (text: string) => (/\b(?:redir|rewrite\b|return 30)/i.test(text) ? undefined : []),
    ]),
  ),
}

/** @param roots - the folders to search; each is empty or ends with a slash. */
export async function readRedirectRules(
  folder: SiteFolder,
  roots: readonly string[],
): Promise<readonly RedirectRule[]> {
  const rules: RedirectRule[] = []
  for (const [name, parse] of Object.entries(parsers)) {
    for (const origin of new Set(roots.map((root) => root + name))) {
      const text = await folder.readData(origin)
      // Jekyll processes a file that has front matter.
      const parsed = text === undefined ? [] : parse(text.replace(/^---[^]*?\n---/, ''), origin)
      for (const rule of parsed ?? [unreadableRules(origin)]) rules.push(rule)
    }
  }
  return rules
}
