/** Renders diffs of post bodies and other fields with `<del>` and `<ins>`, and provides the fields' labels. */

import { raw } from 'hono/html'
import type { Child } from 'hono/jsx'

import {
  useAdminMessages,
  formatPlural,
  useLocale,
  type AdminLocale,
  useDates,
} from '../../i18n/locale.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import { isFlag, postFieldNames } from '../../../../../buckets/posts/fields/post-fields.ts'
import type { PostFieldName, PostFields } from '../../../../../buckets/posts/schema.ts'
import { formatRelation } from '../../../../../buckets/posts/fields/relations.ts'
import { tagDisplayNames } from '../../../../../buckets/names.ts'
import type { ConflictField } from '../../../../../buckets/posts/changed-fields.ts'
import { customFieldName, getFieldName } from '../../../../../buckets/posts/field-parts.ts'
import type { ContentType } from '../../../../../buckets/sites/content-types.ts'
import { type AdminMessages, fill } from '../../i18n/messages.ts'
import type { ComparisonRow } from './compare-bodies.ts'
import { diffPlainText, type DiffView } from './text-diff.ts'

/** @param html - a passage's Markdown, escaped and with its changes marked. */
export function MarkdownSource({ html }: { html: string }): Child {
  return (
    <>
      <p class="source-label">Markdown</p> <div class="source">{raw(html)}</div>
    </>
  )
}

function Row({ row, view }: { row: ComparisonRow; view: DiffView }): Child {
  if (row.type === 'omitted') {
    const { unchangedLines } = useAdminMessages().diff
    return <p class="skipped">{formatPlural(useLocale(), unchangedLines, row.lines)}</p>
  }
  const [html, source] =
    row.type === 'context' ? [row.html] : [row.formatted?.[view], row.source?.[view]]
  return (
    <div class={`passage ${row.type}`} dir="auto">
      {raw(html ?? '')}
      {source ? <MarkdownSource html={source} /> : null}
    </div>
  )
}

interface BodyProps {
  /** The result of `compareBodies`. */
  readonly rows: readonly ComparisonRow[]
}

export function InlineComparison({ rows }: BodyProps): Child {
  if (rows.length === 0) return null
  return (
    <div class="compared">
      {rows.map((row) => (
        <Row row={row} view="inline" />
      ))}
    </div>
  )
}

export function SideBySideComparison({ rows }: BodyProps): Child {
  const { from, to } = useAdminMessages().compare
  return (
    <table class="compared">
      <thead>
        <tr>
          <th scope="col">{from}</th>
          <th scope="col">{to}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            {row.type === 'changed' ? (
              (['before', 'after'] as const).map((view) => (
                <td>
                  <Row row={row} view={view} />
                </td>
              ))
            ) : (
              <td colspan={2}>
                <Row row={row} view="inline" />
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** The notice shown while a post's replicas disagree or some are unreachable. */
export function SyncNotice({ post }: { post: Pick<PostView, 'isPending' | 'isSpreading'> }): Child {
  const { syncing, pending } = useAdminMessages().diff
  if (post.isSpreading !== true && !post.isPending) return null
  return (
    <p class="notice ask" role="status">
      {post.isSpreading === true ? syncing : pending}
    </p>
  )
}

/** Fields that are diffed inline. Lists are compared by element, and the body has its own view. */
const scalarFields = postFieldNames.filter((name) => !['body', 'tags', 'aliases'].includes(name))
const listFields: readonly (readonly [ChangedName, (fields: PostFields) => readonly string[]])[] = [
  ['tags', tagDisplayNames],
  ['aliases', ({ aliases }) => aliases],
  ['relations', ({ relations = [] }) => relations.map(formatRelation)],
  [
    'data',
    ({ data = {} }) =>
      Object.entries(data).flatMap(([name, value]) =>
        [value].flat().map((each) => `${name}: ${String(each)}`),
      ),
  ],
]

function fieldText(fields: PostFields, name: PostFieldName): string {
  if (name === 'status') return useAdminMessages().diff.status[fields.status]
  if (name === 'commentsClosed') {
    return useAdminMessages().settingsPage[fields.commentsClosed === true ? 'closed' : 'open']
  }
  if (isFlag(name)) return useAdminMessages().editor[fields[name] === true ? 'yes' : 'no']
  if (name === 'publishedAt') {
    return fields.publishedAt === null ? '' : useDates().exactDate(fields.publishedAt)
  }
  // A field that the post lacks is empty.
  return [fields[name]].join()
}

function Field(props: { name: ChangedName; children: Child }): Child {
  return (
    <div>
      <dt>{fieldTitle(props.name, useAdminMessages())}</dt>
      <dd>{props.children}</dd>
    </div>
  )
}

export function FieldDifferences({ before, after }: Record<'before' | 'after', PostFields>): Child {
  const changed = scalarFields.filter((name) => before[name] !== after[name])
  const changedSets = listFields
    .map(([name, read]) => ({ name, old: read(before), now: read(after) }))
    .filter(({ old, now }) => old.join('\n') !== now.join('\n'))
  if (changed.length + changedSets.length === 0) return null
  return (
    <dl class="fields">
      {changed.map((name) => (
        <Field name={name}>
          <bdi>{raw(diffPlainText(fieldText(before, name), fieldText(after, name)).inline)}</bdi>
        </Field>
      ))}
      {changedSets.map(({ name, old, now }) => (
        <Field name={name}>
          {[...new Set([...old, ...now])].sort().map((each) => {
            const Tag = !now.includes(each) ? 'del' : old.includes(each) ? 'span' : 'ins'
            return (
              <>
                <Tag class="tag">{each}</Tag>{' '}
              </>
            )
          })}
        </Field>
      ))}
    </dl>
  )
}

/** All comparable fields, including optional ones. */
type ChangedName = PostFieldName | 'relations' | 'data'

/** The field's name as a heading. */
function fieldTitle(name: ChangedName, { diff }: AdminMessages): string {
  return diff.titles[name]
}

/**
 * The field's name for use in a sentence, such as "the title".
 * @param kind - the post's content type, if defined.
 */
export function conflictName(
  { field, part }: ConflictField,
  kind: ContentType | undefined,
  { diff }: AdminMessages,
): string {
  const fieldName = getFieldName(part ?? field)
  if (fieldName === 'relations') return diff.fields.relations
  if (fieldName === 'tagNames') return diff.fields.tags
  const name = customFieldName(part)
  if (name === undefined) return diff.fields[postFieldNames.find((each) => each === part) ?? field]
  return fill(diff.field, { name: kind?.schema.properties[name]?.title ?? name })
}

/** Joins field names for use in a sentence, such as "the title and the tags". */
export function formatFieldList(
  { list, admin }: Pick<AdminLocale, 'list' | 'admin'>,
  fields: readonly ChangedName[],
): string {
  return list(fields.map((field) => admin.diff.fields[field]))
}
