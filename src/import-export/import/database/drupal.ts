/**
 * Reads the nodes of a Drupal database. The table names changed in version 8.
 *
 *     node, field_data_body, url_alias          7
 *     node_field_data, node__body, path_alias   8 to 11
 *
 * Source: git.drupalcode.org/project/drupal (modules/node/node.install, core/modules/migrate_drupal/tests/fixtures).
 */

import { isZone } from '../../../common/time/time-zone.ts'
import { escapeText, leadImageHtml } from '../html/escape-html.ts'
import {
  fromUnixTime,
  escapeBrackets,
  withWordPressBreaks,
  type OldPost,
  type OldRecord,
} from '../old-blog/old-post.ts'
import { Tables, toTerms, type CmsAdapter } from './cms-adapter.ts'
import type { Row } from '../text/csv.ts'

/** The Drupal 7 schema. */
const schema = {
  node: 'nid type title uid status created changed langcode default_langcode',
  field_data_body: 'entity_type entity_id langcode body_value body_summary body_format',
  field_data_field_image:
    'entity_type entity_id field_image_fid field_image_target_id field_image_alt',
  file_managed: 'fid uri',
  taxonomy_index: 'nid tid',
  taxonomy_term_data: 'tid name',
  users: 'uid name',
  url_alias: 'source alias',
  path_alias: 'path alias',
  comment: 'cid pid nid entity_id uid name mail homepage created status',
  field_data_comment_body: 'entity_id comment_body_value',
  filter: 'format name status',
  node_access: 'nid gid realm grant_view',
  role_permission: 'rid permission',
  variable: 'name value data',
} as const

/** The equivalent table names in Drupal 8 and later. */
const drupal8Names: Readonly<Record<string, string>> = {
  node: 'node_field_data',
  field_data_body: 'node__body',
  field_data_field_image: 'node__field_image',
  taxonomy_term_data: 'taxonomy_term_field_data',
  users: 'users_field_data',
  comment: 'comment_field_data',
  field_data_comment_body: 'comment__comment_body',
  variable: 'config',
}

export const drupal: readonly CmsAdapter[] = [false, true].map((isDrupal8) => {
  const tableName = (table: string): string => (isDrupal8 ? (drupal8Names[table] ?? table) : table)
  return {
    name: 'Drupal',
    signature: [tableName('node'), 'title'],
    schema: Object.fromEntries(
      Object.entries(schema).map(([table, columns]) => [tableName(table), columns]),
    ),
    isNeeded: (table, row) =>
      table !== tableName('variable') ||
      (table === 'config' && !row.has('data')) ||
      /^(?:date_default_timezone|system\.date|user\.role\.anonymous)$/.test(row.get('name') ?? ''),
    records: (rows) =>
      readRecords(new Tables(schema, (table) => rows(tableName(table))), isDrupal8),
  }
})

function* readRecords(tables: Tables<typeof schema>, isDrupal8: boolean): Iterable<OldRecord> {
  const isNode = (row: Row<'entity_type'>): boolean => /^(?:node)?$/.test(row.entity_type)
  const bodies = tables.groupBy('field_data_body', 'entity_id', isNode)
  const images = tables.indexBy('field_data_field_image', 'entity_id', isNode)
  const files = tables.indexBy('file_managed', 'fid')
  const terms = tables.indexBy('taxonomy_term_data', 'tid')
  const users = tables.indexBy('users', 'uid')
  const tags = tables.groupBy('taxonomy_index', 'nid')
  const comments = tables.groupBy('comment', isDrupal8 ? 'entity_id' : 'nid')
  const commentBodies = tables.indexBy('field_data_comment_body', 'entity_id')
  const aliases = new Map([
    ...tables.rows('url_alias').map((row) => [row.source.replace(/^\//, ''), row.alias] as const),
    ...tables.rows('path_alias').map((row) => [row.path.replace(/^\//, ''), row.alias] as const),
  ])
  const zone = findTimeZone(tables.rows('variable'))
  const breaks = tables.groupBy(
    'filter',
    'format',
    (row) => row.name === 'filter_autop' && row.status === '1',
  )
  const isPublic = createAccessCheck(tables)
  for (const node of tables.rows('node')) {
    const { nid: id, langcode: language, created } = node
    const body = bodies(id).find((row) => row.langcode === language) ?? bodies(id)[0]
    const image = images(id)
    if (body === undefined && image.entity_id === '') continue
    const {
      body_value: text = '',
      body_format: format = '',
      body_summary: excerpt = '',
    } = body ?? {}
    const isTranslation = node.default_langcode === '0'
    const file = files(isDrupal8 ? image.field_image_target_id : image.field_image_fid).uri
    const post: OldPost = {
      guid: `drupal-${id}-${created}${isTranslation ? `-${language}` : ''}`,
      feedId: isTranslation ? '' : `${id} at {site}`,
      link: `/${(aliases.get(`node/${id}`) ?? `node/${id}`).replace(/^\//, '')}`,
      alternateUrl: isTranslation ? '' : `/node/${id}`,
      slug: (aliases.get(`node/${id}`) ?? '').split('/').at(-1) ?? '',
      type: node.type === 'page' ? 'page' : 'post',
      status: node.status !== '1' ? 'draft' : isPublic(id) ? 'published' : 'private',
      title: escapeText(node.title),
      text:
        renderLeadImage(file, image.field_image_alt) +
        renderBody(text, format, breaks(format).length > 0),
      excerpt,
      author: users(node.uid).name,
      published: fromUnixTime(created, zone),
      changed: fromUnixTime(node.changed, zone),
      terms: toTerms(tags(id).map((row) => terms(row.tid).name)),
      comments: (isTranslation ? [] : comments(id)).map((row) => ({
        id: row.cid,
        parent: row.pid,
        author: escapeText(row.name || users(row.uid).name),
        email: row.mail,
        website: row.homepage,
        date: fromUnixTime(row.created, zone),
        text: commentBodies(row.cid).comment_body_value,
        status: row.status === '1' ? 'approved' : 'pending',
      })),
    }
    yield { kind: 'post', post }
  }
}

/**
 * Returns a predicate for whether anonymous visitors could read a node. Access can be restricted site-wide or per node.
 */
function createAccessCheck(tables: Tables<typeof schema>): (node: string) => boolean {
  const [role] = tables.groupBy('variable', 'name')('user.role.anonymous')
  // Role 1 is the anonymous role.
  const permissions = tables
    .groupBy(
      'role_permission',
      'rid',
    )('1')
    .map((row) => row.permission)
  const isKnown = role !== undefined || tables.rows('role_permission').length > 0
  const mayRead = [role?.data ?? '', ...permissions].some((item) =>
    /(?:^|")access content(?:$|")/.test(item),
  )
  if (isKnown && !mayRead) return () => false
  if (tables.rows('node_access').length === 0) return () => true
  const grants = tables.groupBy(
    'node_access',
    'nid',
    (row) => row.realm === 'all' && row.gid === '0' && row.grant_view === '1',
  )
  return (node) => grants('0').length > 0 || grants(node).length > 0
}

/** Finds the time zone in PHP-serialised settings: `s:13:"Europe/Berlin";`. */
function findTimeZone(settings: readonly Row<'value data'>[]): string {
  const text = settings.map((row) => row.value + row.data).join()
  const [, zone] = /"([A-Z][a-z]+\/[\w+/-]+)"/.exec(text) ?? []
  return isZone(zone) ? zone : 'UTC'
}

/**
 * @param hasBreaks - whether the text format has the filter that converts newlines to line breaks. Drupal 8 stores that
 *   elsewhere, so the format's name is checked too.
 */
function renderBody(text: string, format: string, hasBreaks: boolean): string {
  const html =
    format === 'plain_text' ? escapeText(text) : text.replace('<!--break-->', '<!--more-->')
  const keepsNewlines = hasBreaks || /^(?:plain_text|restricted_html)$/.test(format)
  return escapeBrackets(keepsNewlines ? html : withWordPressBreaks(html))
}

/** @param uri - such as `public://2020-01/see.jpg`. Private files have no URL. */
function renderLeadImage(uri: string, alt: string): string {
  const [, path] = /^public:\/\/(.+)$/.exec(uri) ?? []
  return path === undefined ? '' : leadImageHtml(`/sites/default/files/${path}`, alt)
}
