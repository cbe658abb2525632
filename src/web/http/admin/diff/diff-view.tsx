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
import { getInputType, isDate, storedTime } from '../../../../store/blog/input/custom-fields.ts'
import { isSameJson } from '../../../../../buckets/canonical-json.ts'
import {
  isFlag,
  postFieldNames,
  type DataValue,
} from '../../../../../buckets/posts/fields/post-fields.ts'
import type { PostFieldName, PostFields } from '../../../../../buckets/posts/schema.ts'
import { formatRelation } from '../../../../../buckets/posts/fields/relations.ts'
import { tagDisplayNames, unquoteByline } from '../../../../../buckets/names.ts'
import type { ConflictField } from '../../../../../buckets/posts/changed-fields.ts'
import { customFieldName, getFieldName } from '../../../../../buckets/posts/field-parts.ts'
import type { ContentType, ContentTypeField } from '../../../../../buckets/sites/content-types.ts'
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
const listFields: readonly (readonly [
  Exclude<ChangedName, 'data'>,
  (fields: PostFields) => readonly string[],
])[] = [
  ['tags', tagDisplayNames],
  ['aliases', ({ aliases }) => aliases],
  ['relations', ({ relations = [] }) => relations.map(formatRelation)],
]

function fieldText(fields: PostFields, name: PostFieldName): string {
  if (name === 'status') return useAdminMessages().diff.status[fields.status]
  if (name === 'author') return unquoteByline(fields.author)
  if (name === 'kind') return useAdminMessages().editor[fields.kind]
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

/** As in the editor, a time is in the site's zone even if its field has changed or is gone. */
function customFieldText(
  value: DataValue | undefined,
  field: ContentTypeField | undefined,
): string {
  const { yes, no } = useAdminMessages().editor
  const inputType = field && getInputType(field)
  if (value === undefined) return inputType === 'tick' ? no : ''
  if (typeof value === 'boolean') return value ? yes : no
  const text = [value].flat().join('\n')
  if (storedTime.test(text) && !Number.isNaN(Date.parse(text))) return useDates().exactDate(text)
  return inputType === 'date' && /-\d\d-/.test(text) && isDate(text)
    ? useDates().calendarDate(text)
    : text
}

export interface ComparedFields extends Readonly<Record<'before' | 'after', PostFields>> {
  /** The blog's content types. */
  readonly kinds: readonly ContentType[]
}

/** A field's label, and both of its values as text or as the elements of a set. */
interface FieldChange {
  readonly label: string
  readonly old: string | readonly string[]
  readonly now: string | readonly string[]
}

/** In the editor's order. */
function listCustomChanges({ before, after, kinds }: ComparedFields): FieldChange[] {
  const read = ({ type, data = {} }: PostFields) => ({
    values: new Map(Object.entries(data)),
    fields: new Map(
      Object.entries(kinds.find(({ name }) => name === type)?.schema.properties ?? {}),
    ),
  })
  const [old, now] = [read(before), read(after)]
  const names = [now.fields, old.fields, now.values, old.values].flatMap((map) => [...map.keys()])
  return [...new Set(names)]
    .filter((name) => !isSameJson(old.values.get(name), now.values.get(name)))
    .map((name) => ({
      label: (now.fields.get(name) ?? old.fields.get(name))?.title ?? name,
      old: customFieldText(old.values.get(name), old.fields.get(name)),
      now: customFieldText(now.values.get(name), now.fields.get(name)),
    }))
}

/** The fields that differ, other than the body. Must be called during rendering. */
export function listFieldChanges(compared: ComparedFields): readonly FieldChange[] {
  const { before, after, kinds } = compared
  const { titles } = useAdminMessages().diff
  const isRetyped = before.type !== after.type
  const format = (fields: PostFields, name: PostFieldName): string =>
    name === 'kind' && isRetyped && fields.type !== undefined
      ? (kinds.find((kind) => kind.name === fields.type)?.schema.title ?? fields.type)
      : fieldText(fields, name)
  return [
    ...scalarFields
      .filter((name) => before[name] !== after[name] || (name === 'kind' && isRetyped))
      .map((name) => ({
        label: titles[name],
        old: format(before, name),
        now: format(after, name),
      })),
    ...listFields
      .map(([name, read]) => ({ label: titles[name], old: read(before), now: read(after) }))
      .filter(({ old, now }) => old.join('\n') !== now.join('\n')),
    ...listCustomChanges(compared),
  ]
}

function ValueDifference({ old, now }: FieldChange): Child {
  if (typeof old === 'string' && typeof now === 'string')
    return <bdi>{raw(diffPlainText(old, now).inline)}</bdi>
  return [...new Set([old, now].flat())].sort().map((each) => {
    const Tag = !now.includes(each) ? 'del' : old.includes(each) ? 'span' : 'ins'
    return (
      <>
        <Tag class="tag">{each}</Tag>{' '}
      </>
    )
  })
}

/** @param props.ifSame - the message to show if no field differs. */
export function FieldDifferences({
  ifSame,
  ...compared
}: ComparedFields & { readonly ifSame?: string | undefined }): Child {
  const changes = listFieldChanges(compared)
  if (changes.length === 0) return ifSame === undefined ? null : <p class="empty">{ifSame}</p>
  return (
    <dl class="fields">
      {changes.map((change) => (
        <div>
          <dt>{change.label}</dt>
          <dd>
            <ValueDifference {...change} />
          </dd>
        </div>
      ))}
    </dl>
  )
}

/** All comparable fields, including optional ones. */
type ChangedName = PostFieldName | 'relations' | 'data'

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
