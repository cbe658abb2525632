/**
 * Reads a WordPress database, producing the same posts as a WXR export.
 *
 * Source: github.com/WordPress/wordpress-develop (src/wp-admin/includes/export.php, schema.php, link-template.php).
 */

import { tryParseJson } from '../../../common/encoding/json.ts'
import { asObject, asString } from '../text/json-values.ts'
import { Tables, type CmsAdapter } from './cms-adapter.ts'
import {
  isWantedMeta,
  postColumns,
  commentColumns,
  convertWordPressPost,
  type WordPressPost,
} from '../wordpress/wordpress-post.ts'
import { parseRegexRule, parseRule } from '../source/redirect-rule.ts'
import type { OldRecord } from '../old-blog/old-post.ts'

const schema = {
  posts: `${postColumns} post_author`,
  postmeta: 'post_id meta_key meta_value',
  comments: `${commentColumns} comment_post_ID`,
  users: 'ID user_login display_name user_email user_url',
  usermeta: 'user_id meta_key meta_value',
  redirection_items: 'url regex position status action_code action_data match_type',
  options: 'option_name option_value',
  terms: 'term_id name slug',
  term_taxonomy: 'term_taxonomy_id term_id taxonomy description',
  term_relationships: 'object_id term_taxonomy_id',
} as const
const settings =
  /^(?:home|siteurl|blogname|blogdescription|permalink_structure|tablepress_tables|sticky_posts)$/

export const wordpress: CmsAdapter = {
  name: 'WordPress',
  signature: ['posts', 'post_type'],
  schema,
  isNeeded: (table, row) =>
    (table !== 'posts' || !/^(?:revision|oembed_cache)$/.test(row.get('post_type') ?? '')) &&
    // Skip spam, as WXR exports do. It can outweigh all other data.
    (table !== 'comments' || !/spam|trash/.test(row.get('comment_approved') ?? '')) &&
    (table !== 'usermeta' || row.get('meta_key') === 'description') &&
    settings.test(row.get('option_name') ?? 'home'),
  // The report needs only the names of other meta, and whether they are empty.
  shorten: (table, row) =>
    table === 'postmeta' && row.get('meta_value') && !isWantedMeta(row.get('meta_key') ?? '')
      ? new Map([...row, ['meta_value', '?']])
      : row,
  records: (rows) => readRecords(new Tables(schema, rows)),
}

function* readRecords(tables: Tables<typeof schema>): Iterable<OldRecord> {
  const options = tables.groupBy('options', 'option_name')
  const option = (name: string): string => options(name)[0]?.option_value ?? ''
  const home = option('home') || option('siteurl')
  yield { kind: 'site', link: home, title: option('blogname'), tagline: option('blogdescription') }
  const users = tables.indexBy('users', 'ID')
  const bios = tables.indexBy('usermeta', 'user_id')
  for (const { ID, user_login: login, display_name: name, ...user } of tables.rows('users')) {
    const profile = {
      email: user.user_email,
      website: user.user_url,
      description: bios(ID).meta_value,
    }
    yield { kind: 'author', login: login.trim(), name: name.trim(), ...profile }
  }
  const posts = new Map(tables.rows('posts').map((row) => [row.ID, row]))
  const metas = tables.groupBy('postmeta', 'post_id')
  const comments = tables.groupBy('comments', 'comment_post_ID')
  const relationships = tables.groupBy('term_relationships', 'object_id')
  const taxonomies = tables.indexBy('term_taxonomy', 'term_taxonomy_id')
  const names = tables.indexBy('terms', 'term_id')
  for (const { term_id: id, taxonomy, description } of tables.rows('term_taxonomy'))
    if (/^(?:category|post_tag)$/.test(taxonomy))
      yield { kind: 'term', id, name: names(id).name, description }
  // The table of the Redirection plugin.
  for (const rule of tables
    .rows('redirection_items')
    .toSorted((a, b) => +a.position - +b.position)) {
    const isConditional = rule.match_type !== 'url'
    const parse = rule.regex === '1' && !isConditional ? parseRegexRule : parseRule
    if (rule.status !== 'disabled')
      yield {
        kind: 'rule',
        rule: parse('redirection_items', [
          rule.url,
          rule.action_data,
          rule.action_code,
          isConditional,
        ]),
      }
  }
  const { table_post: tablePosts } = asObject(tryParseJson(option('tablepress_tables')))
  const tableIds = new Map(
    Object.entries(asObject(tablePosts)).map(([id, post]) => [asString(post), id]),
  )
  // A PHP-serialised array: `a:1:{i:0;i:42;}`.
  const sticky = Array.from(
    option('sticky_posts').matchAll(/i:\d+;(?:i:|s:\d+:")(\d+)/g),
    ([, id]) => id,
  )
  for (const [id, row] of posts) {
    const author = users(row.post_author).user_login
    const terms = relationships(id)
      .map((item) => taxonomies(item.term_taxonomy_id))
      .map(({ term_id, taxonomy }) => ({ ...names(term_id), taxonomy }))
      .filter(({ term_id }) => term_id !== '')
    const meta = metas(id).map((item): [string, string] => [item.meta_key, item.meta_value.trim()])
    const tableId = tableIds.get(id)
    // WXR exports store the table id under this key.
    if (tableId !== undefined) meta.push(['_tablepress_export_table_id', tableId])
    const file = meta.find(([key]) => key === '_wp_attached_file')?.[1]
    const category = terms.find(({ taxonomy }) => taxonomy === 'category')?.slug ?? ''
    const path = buildPermalink(row, posts, option('permalink_structure'), { author, category })
    yield* convertWordPressPost({
      row,
      link: `${home}/${path}`.trim(),
      author: author.trim(),
      isSticky: sticky.includes(id),
      fileUrl: file === undefined ? '' : `${home}/wp-content/uploads/${file}`.trim(),
      terms,
      meta,
      comments: comments(id),
    })
  }
}

/** Builds a post's path from the site's permalink structure. */
function buildPermalink(
  post: WordPressPost['row'],
  posts: ReadonlyMap<string, WordPressPost['row']>,
  structure: string,
  names: { readonly author: string; readonly category: string },
): string {
  const { ID: id, post_type: type, post_name: name } = post
  if (structure === '' || name === '') return `?p=${id}`
  if (type === 'page') {
    const parts = [name]
    let parent = posts.get(post.post_parent)
    for (; parent !== undefined && parts.length < 20; parent = posts.get(parent.post_parent))
      parts.unshift(parent.post_name)
    return `${parts.join('/')}/`
  }
  if (type !== 'post') return `${type}/${name}/`
  const [year, monthnum, day, hour, minute, second] = post.post_date.split(/\D+/)
  const time = { year, monthnum, day, hour, minute, second }
  const values = new Map(Object.entries({ ...time, ...names, post_id: id, postname: name }))
  return structure
    .replace(/^\//, '')
    .replace(/%(\w+)%/g, (_match, part: string) => values.get(part) ?? '')
}
