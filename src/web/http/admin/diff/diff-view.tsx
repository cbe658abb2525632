/** Renders diffs of post bodies and other fields with `<del>` and `<ins>`, and provides the fields' labels. */

import type { Child } from 'hono/jsx'

import { diffTexts, type DiffPiece, type DiffBlock } from '../../../../../buckets/text/diff.ts'
import { splitLines } from '../../../../../buckets/text/hunks.ts'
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

/** Lines shown before and after a change. */
const contextLines = 3
/** The maximum number of changed blocks to display. */
const changedBlocksMax = 400

/** Adds a visible marker to whitespace-only changes. */
function markWhitespace(text: string): Child {
  if (/[^\s]/.test(text)) return text
  const marks = text.replace(/[^\n]/g, '').length
  return (
    <>
      <span aria-hidden="true" class="mark">
        {marks === 0 ? '␣' : '¶'}
      </span>
      {text}
    </>
  )
}

/** @param side - renders only that version. By default both are shown inline, deletions first. */
export function Pieces(props: {
  readonly pieces: readonly DiffPiece[]
  readonly side?: 'before' | 'after'
}): Child {
  const hidden = props.side === undefined ? undefined : props.side === 'before' ? 'new' : 'gone'
  return (
    <>
      {props.pieces
        .filter(({ kind }) => kind !== hidden)
        .map(({ kind, text }) => {
          if (kind === 'same') return text
          return kind === 'gone' ? (
            <del>{markWhitespace(text)}</del>
          ) : (
            <ins>{markWhitespace(text)}</ins>
          )
        })}
    </>
  )
}

/** The differences of two short texts. */
function InlineDiff({ before, after }: { before: string; after: string }): Child {
  return <Pieces pieces={diffTexts(before, after).flatMap(({ pieces }) => pieces)} />
}

interface Part {
  readonly block: DiffBlock
  /** The first and last lines of an unchanged block, and the number of lines omitted between them. */
  readonly head: string
  readonly skipped: number
  readonly tail: string
}

/** Collapses long unchanged blocks to the context lines around each change. */
function collapseUnchanged(blocks: readonly DiffBlock[]): readonly Part[] {
  return blocks.map((block, at) => {
    if (block.isChanged) return { block, head: '', skipped: 0, tail: '' }
    const lines = splitLines(block.pieces.map(({ text }) => text).join(''))
    const head = at === 0 ? 0 : contextLines
    const tail = at === blocks.length - 1 ? 0 : contextLines
    const skipped = lines.length - head - tail
    // A note about two omitted lines would take as much space as the lines.
    if (skipped < 3) return { block, head: lines.join(''), skipped: 0, tail: '' }
    return {
      block,
      head: lines.slice(0, head).join(''),
      skipped,
      tail: lines.slice(lines.length - tail).join(''),
    }
  })
}

function UnchangedLines({ head, skipped, tail }: Part): Child {
  const locale = useLocale()
  const { unchangedLines } = useAdminMessages().diff
  return (
    <>
      {head === '' ? null : <div class="source">{head}</div>}
      {skipped === 0 ? null : (
        <p class="skipped">{formatPlural(locale, unchangedLines, skipped)}</p>
      )}
      {tail === '' ? null : <div class="source">{tail}</div>}
    </>
  )
}

interface TextDifferencesProps {
  readonly before: string
  readonly after: string
  /** `one` is an inline diff; `two` is side by side. */
  readonly view: 'one' | 'two'
  readonly names: readonly [before: string, after: string]
}

export function TextDifferences({ before, after, view, names }: TextDifferencesProps): Child {
  const all = collapseUnchanged(diffTexts(before, after))
  const changed = all.filter(({ block }) => block.isChanged)
  const last = changed.length > changedBlocksMax ? changed[changedBlocksMax] : undefined
  const shown = last === undefined ? all : all.slice(0, all.indexOf(last))
  const locale = useLocale()
  const { more } = useAdminMessages().diff
  const rest =
    last === undefined ? null : (
      <p class="notice ask">{formatPlural(locale, more, changed.length - changedBlocksMax)}</p>
    )
  if (view === 'one') {
    return (
      <div class="compared">
        {shown.map((part) =>
          part.block.isChanged ? (
            <div class="source changed">
              <Pieces pieces={part.block.pieces} />
            </div>
          ) : (
            <UnchangedLines {...part} />
          ),
        )}
        {rest}
      </div>
    )
  }
  return (
    <>
      <table class="compared">
        <thead>
          <tr>
            {names.map((name) => (
              <th scope="col">{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((part) =>
            part.block.isChanged ? (
              <tr class="changed">
                {(['before', 'after'] as const).map((side) => (
                  <td class="source">
                    <Pieces pieces={part.block.pieces} side={side} />
                  </td>
                ))}
              </tr>
            ) : (
              <tr>
                <td colspan={2}>
                  <UnchangedLines {...part} />
                </td>
              </tr>
            ),
          )}
        </tbody>
      </table>
      {rest}
    </>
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

/** The changed fields of a post, followed by the changes to its body in one column. */
export function PostDifferences({
  before,
  after,
  names,
}: Record<'before' | 'after', PostFields> & Pick<TextDifferencesProps, 'names'>): Child {
  return (
    <>
      <FieldDifferences before={before} after={after} />
      {before.body === after.body ? null : (
        <TextDifferences before={before.body} after={after.body} view="one" names={names} />
      )}
    </>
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
          <InlineDiff before={fieldText(before, name)} after={fieldText(after, name)} />
        </Field>
      ))}
      {changedSets.map(({ name, old, now }) => (
        <Field name={name}>
          {[...new Set([...old, ...now])].sort().map((each) => {
            if (!now.includes(each)) return <del class="tag">{each}</del>
            return old.includes(each) ? (
              <span class="tag">{each}</span>
            ) : (
              <ins class="tag">{each}</ins>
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

/** The field's name for use in a sentence, such as "the title". @param kind - the post's content type, if defined. */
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
