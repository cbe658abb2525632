/** Reads the redirect rules that a site gives to its host, such as Netlify's `_redirects`. */

import { getList, getString, getTable } from '../front-matter/accessors.ts'
import { isTable, parseMetadata } from '../front-matter/parse-metadata.ts'
import { scriptNames, type SiteFolder } from './site.ts'

export interface RedirectRule {
  /** The file that contains the rule. */
  readonly origin: string
  readonly from: string
  readonly to: string
  /** Why the rule cannot become a permanent redirect from one path. */
  readonly problem: string | undefined
}

type ParsedRule = readonly [
  from: string,
  to: string,
  status?: string | undefined,
  isComplex?: boolean,
]

const splitLines = (text: string): readonly string[][] =>
  text
    .split('\n')
    .map((line) => line.replace(/(?:^|\s)#.*/, '').trim())
    .filter((line) => line !== '')
    .map((line) => line.split(/\s+/))

const parseRedirects = (text: string): readonly ParsedRule[] =>
  splitLines(text).map(([from = '', to = '', status, condition]) => [
    from,
    to,
    status,
    condition !== undefined || !to.includes('/'),
  ])

function parseHtaccess(text: string): readonly ParsedRule[] {
  return splitLines(text.replaceAll('"', '')).flatMap(
    ([directive = '', ...values]): ParsedRule[] => {
      if (!/^(?:Redirect|RewriteRule)/i.test(directive)) return []
      const status = /^(?:\d+|permanent|temp|seeother|gone)$/i.test(values[0] ?? '')
        ? values.shift()
        : directive
      return [[values[0] ?? '', values[1] ?? '', status, /Match|Rule/i.test(directive)]]
    },
  )
}

function parseHostConfig(
  text: string,
  language: 'TOML' | 'JSON',
): readonly ParsedRule[] | undefined {
  const read = parseMetadata(text, language)
  if (read.kind !== 'metadata') return text.includes('redirects') ? undefined : []
  return getList(getTable(read.metadata, 'hosting') ?? read.metadata, 'redirects')
    .filter(isTable)
    .map((rule) => {
      const pick = (...names: string[]): string | undefined =>
        names.map((name) => getString(rule, name)).find(Boolean)
      return [
        pick('from', 'source', 'regex') ?? '',
        pick('to', 'destination') ?? '',
        pick('permanent') === 'false' ? '307' : pick('status', 'statuscode', 'type'),
        ['conditions', 'query', 'has', 'missing', 'regex'].some((name) => rule.has(name)),
      ]
    })
}

/** A parser returns undefined if the file has rules that it cannot read. */
const parsers: Readonly<Record<string, (text: string) => readonly ParsedRule[] | undefined>> = {
  _redirects: parseRedirects,
  '.htaccess': parseHtaccess,
  'netlify.toml': (text) => parseHostConfig(text, 'TOML'),
  'vercel.json': (text) => parseHostConfig(text, 'JSON'),
  'firebase.json': (text) => parseHostConfig(text, 'JSON'),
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
      const parsed = text === undefined ? [] : parse(text.replace(/^---[^]*?\n---/, ''))
      if (parsed === undefined)
        rules.push({ origin, from: '', to: '', problem: 'the rules in this file cannot be read' })
      for (const rule of parsed ?? [])
        rules.push({ origin, from: rule[0], to: rule[1], problem: findProblem(rule) })
    }
  }
  return rules
}

function findProblem([from, , status = '301', isComplex = false]: ParsedRule): string | undefined {
  if (isComplex || /[*?{(]|\/:/.test(from)) return 'patterns and conditions are not supported'
  return /^30[18]!?$|permanent$/i.test(status) ? undefined : 'it is not a permanent redirect'
}
