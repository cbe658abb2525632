/** Reads the redirect rules that a site gives to its host, such as Netlify's `_redirects`. */

import { getList, getString, getTable } from '../front-matter/accessors.ts'
import { isTable, parseMetadata } from '../front-matter/parse-metadata.ts'
import {
  parseRegexRule,
  parseRule,
  unreadableRules,
  type RedirectRule,
} from '../source/redirect-rule.ts'
import { scriptNames, type SiteFolder } from './site.ts'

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
