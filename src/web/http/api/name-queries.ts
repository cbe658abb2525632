/** A template's queries of tags and authors, as `list=tags&order=count&limit=5`. They use the data of the layout. */

import { z } from 'zod'

import { shortHash } from '../../../common/encoding/ids.ts'
import { limits } from '../../../common/limits.ts'
import { withProfile, type Site } from '../pages/template-values.ts'
import type { QueryResult } from '../themes/page-queries.ts'
import { authorPath, tagPath } from '../urls/links.ts'
import { integerParam } from './endpoint.ts'
import { createQueryParser } from './query-string.ts'

const parseQueryString = createQueryParser(
  z.object({
    list: z.enum(['tags', 'authors'], { error: 'list must be tags or authors.' }),
    order: z.enum(['name', 'count'], { error: 'order must be name or count.' }).default('name'),
    limit: integerParam('limit', limits.countedBylinesMax).exactOptional(),
  }),
)

/** @throws WebError that names the invalid parameter. */
export function checkNameQuery(text: string): void {
  parseQueryString(`?${text}`)
}

export async function runNameQuery(
  site: Site,
  text: string,
): Promise<QueryResult & { readonly size: number }> {
  const { list, order, limit } = parseQueryString(`?${text}`).query
  const { web, layout } = site
  const all = list === 'tags' ? layout.tags : await web.layoutCache.authors()
  const shown = [...all]
    .sort(
      (a, b) => (order === 'count' && b.count - a.count) || layout.locale.compare(a.name, b.name),
    )
    .slice(0, limit)
  const items = shown.map((each) =>
    'tag' in each
      ? withProfile(site, `tag/${each.tag}`, {
          ...each,
          url: web.links.absolute(tagPath(each.tag)),
        })
      : withProfile(site, `author/${each.slug}`, {
          ...each,
          url: web.links.absolute(authorPath(each.slug)),
        }),
  )
  const json = JSON.stringify([shown, all.length])
  return {
    value: layout.isComplete ? { [list]: items, total: all.length } : undefined,
    tag: shortHash(json),
    dependsOn: [],
    expiresAtMs: layout.nextPublicationMs ?? Infinity,
    isComplete: layout.isComplete,
    size: json.length,
  }
}
