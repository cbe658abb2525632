/**
 * Reads the old URLs of a Ghost site from `routes.yaml` and `redirects.yaml` or `.json`.
 *
 * Source: TryGhost/Ghost services/custom-redirects, web/shared/dynamic-redirect-manager.js, services/route-settings.
 */

import { parse } from 'yaml'
import { resolveLegacyPath } from '../../../../buckets/sites/listing-paths.ts'
import { tryParseJson, type JsonObject } from '../../../common/encoding/json.ts'
import {
  parseRegexRule,
  parseRule,
  unreadableRules,
  type RedirectRule,
} from '../source/redirect-rule.ts'
import { asArray, asObject, asString, stringFields } from '../text/json-values.ts'
import { stripLinkPrefix, toLinkPrefix, type OldSiteUrl } from '../text/old-site.ts'
import { extractPath } from '../text/slugs.ts'
import type { GhostFiles } from './ghost-export.ts'

export const defaultPermalink = '/{slug}/'

/** Ghost's paths are relative to the site's. */
export const locate = (url: string, { basePath }: OldSiteUrl): string =>
  /^(?:[a-z]+:|\/\/)/i.test(url)
    ? url
    : toLinkPrefix(basePath) + stripLinkPrefix(url.replace(/^\/?/, '/'), basePath)

/** @param oldSetting - the permalink of Ghost 1: `/:year/:slug/`. */
export async function readRoutes(
  { readConfig }: GhostFiles,
  oldSetting: string | undefined,
  site: OldSiteUrl,
): Promise<{ readonly permalinks: readonly string[]; readonly rules: readonly RedirectRule[] }> {
  const unreadable: RedirectRule[] = []
  const read = async (name: string): Promise<unknown> => {
    const text = await readConfig(name)
    if (text === undefined) return undefined
    const value = text === null ? undefined : (tryParseJson(text) ?? tryParseYaml(text))
    const isList = name.endsWith('.json')
    if (typeof value !== 'object' || (value !== null && Array.isArray(value) !== isList))
      unreadable.push(unreadableRules(name))
    return value
  }
  const routes = asObject(await read('routes.yaml'))
  // Ghost tries the temporary rules first.
  const sections = Object.entries(asObject(await read('redirects.yaml'))).toReversed()
  const rules = [
    ...sections.flatMap(([status, table]) =>
      Object.entries(asObject(table)).map(([from, to]) =>
        parseRegexRule('redirects.yaml', [from, asString(to), status]),
      ),
    ),
    ...asArray(await read('redirects.json')).map((row) => {
      const [text, status] = [stringFields(row), asObject(row)['permanent'] ? '301' : '302']
      return parseRegexRule('redirects.json', [text('from'), text('to'), status])
    }),
    ...listRouteRules(routes),
  ]
  const permalinks = [
    ...Object.values(asObject(routes['collections'])).map((item) =>
      stringFields(item)('permalink'),
    ),
    (oldSetting ?? '').replace(/:(\w+)/g, '{$1}'),
    defaultPermalink,
  ].filter((pattern) => pattern.includes('{slug}') || pattern.includes('{id}'))
  return {
    permalinks: [...new Set(permalinks)],
    rules: [
      ...unreadable,
      ...rules.map((rule) => ({
        ...rule,
        from: locate(rule.from, site),
        to: locate(rule.to, site),
      })),
    ],
  }
}

/** Leads custom paths of tags, authors and pages to Ghost's default ones, which this blog knows. */
function listRouteRules({ taxonomies, routes, collections }: JsonObject): readonly RedirectRule[] {
  const origin = 'routes.yaml'
  const listings = Object.entries(asObject(taxonomies)).flatMap(([name, pattern]) => {
    const from = asString(pattern).replace(/\{slug\}\/?$/, '*')
    const isKnown = resolveLegacyPath(extractPath(from).replace('*', 'x')) === `/${name}s/x`
    return isKnown ? [] : [parseRule(origin, [from, `/${name}/*`])]
  })
  const pages = Object.entries({ ...asObject(collections), ...asObject(routes) }).flatMap(
    ([from, route]) => {
      const [, type, slug] = /^(page|post|tag|author)\.(.+)/.exec(stringFields(route)('data')) ?? []
      if (type === 'tag' || type === 'author')
        return ['', '/rss'].map((feed) =>
          parseRule(origin, [from + feed, `/${type}/${slug}${feed}`]),
        )
      if (type !== undefined) return [parseRule(origin, [from, `/${slug}/`])]
      if (from === '/' || resolveLegacyPath(extractPath(from)) !== undefined) return []
      return [
        { ...parseRule(origin, [from, '/']), text: from, problem: 'this page came from the theme' },
      ]
    },
  )
  return [...listings, ...pages]
}

function tryParseYaml(text: string): unknown {
  try {
    return parse(text, { maxAliasCount: 100 })
  } catch {
    return undefined
  }
}
