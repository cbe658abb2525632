/** The revision history page: who changed what, when, and based on which revision. */

import type { Child } from 'hono/jsx'

import { isNumberedSlug } from '../../../../../buckets/slugs/bucket.ts'
import { systemActors } from '../../../../common/blog/reserved-names.ts'
import type { PostView, RevisionSummary } from '../../../../store/blog/blog.ts'
import {
  useDates,
  useAdminMessages,
  formatPlural,
  formatElementList,
  useLocale,
} from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { comparePath, conflictsPath, editorPath, historyPath, withQuery } from '../common/paths.ts'
import { Pagination, SavedAt, Svg } from '../common/components.tsx'
import type { DisplayNames } from '../common/display-names.ts'
import { SyncNotice, formatFieldList } from '../diff/diff-view.tsx'

/*
 * Lays out the revision graph: one revision per row, newest first, with an edge down to each parent.
 *
 *     ●        merge           rail 0
 *     ├─╮
 *     ● │      Ana             rail 0
 *     │ ●      Ben             rail 1
 *     ├─╯
 *     ●        common ancestor
 *
 * Pure. Invariant: a line changes its column (rail) only between two rows, so that a row may have any height.
 */

/** Additional edges share the last rail, so that many concurrent saves do not widen the graph. */
const railsMax = 8

interface GraphRow {
  readonly rail: number
  /** Lines from the row above down to the dot's height: [rail above, rail here]. */
  readonly above: readonly (readonly [number, number])[]
  /** The rails that continue below the dot. */
  readonly below: readonly number[]
}

export interface Graph {
  readonly rows: readonly GraphRow[]
  /** The number of rails in use. */
  readonly rails: number
}

/**
 * @param revisions - in topological order, newest first.
 * @param isContinued - whether edges enter from a previous page.
 */
export function layOutGraph(
  revisions: readonly { readonly id: string; readonly parents: readonly string[] }[],
  isContinued: boolean,
): Graph {
  /** The open edges, each with its target revision and rail. */
  let lines: readonly { readonly to: string; readonly rail: number }[] = []
  const railByRevision = new Map<string, number>()
  const freeRail = (): number => {
    const taken = new Set(railByRevision.values())
    let rail = 0
    while (taken.has(rail) && rail < railsMax - 1) rail++
    return rail
  }
  let rails = 1
  const rows = revisions.map(({ id, parents }): GraphRow => {
    const hasChild = railByRevision.has(id)
    const rail = railByRevision.get(id) ?? freeRail()
    const here = lines.map((line) => ({ ...line, rail: railByRevision.get(line.to) ?? rail }))
    const above = lines.map((line, at) => [line.rail, here[at]?.rail ?? rail] as const)
    railByRevision.delete(id)
    for (const parent of parents) {
      const known = railByRevision.get(parent)
      const isFree = ![...railByRevision.values()].includes(rail)
      if (known === undefined) railByRevision.set(parent, isFree ? rail : freeRail())
      // Edges that join use the leftmost free rail.
      else if (isFree && rail < known) railByRevision.set(parent, rail)
    }
    lines = [...here.filter(({ to }) => to !== id), ...parents.map((to) => ({ to, rail }))]
    rails = Math.max(rails, rail + 1, ...[...railByRevision.values()].map((each) => each + 1))
    return {
      rail,
      above: uniquePairs(hasChild || !isContinued ? above : [...above, [rail, rail]]),
      below: [...new Set(lines.map((line) => line.rail))].sort((a, b) => a - b),
    }
  })
  return { rows, rails }
}

const uniquePairs = (pairs: GraphRow['above']): GraphRow['above'] => [
  ...new Map(pairs.map((pair) => [pair.join(), pair])).values(),
]

const railPx = 16
/** Distance of the dot from the top of its row. */
const dotPx = 22

/** Taller than any row; the row clips the line. */
const endPx = 20_000

const railX = (rail: number): number => rail * railPx + railPx / 2

function GraphRail({
  row,
  rails,
  isMerge,
}: {
  row: GraphRow
  rails: number
  isMerge: boolean
}): Child {
  return (
    <Svg class="rail" width={rails * railPx} height={1} aria-hidden="true" focusable="false">
      {row.above.map(([from, to]) => (
        <path
          d={`M${railX(from)} 0C${railX(from)} ${dotPx / 2} ${railX(to)} ${dotPx / 2} ${railX(to)} ${dotPx}`}
        />
      ))}
      {row.below.map((rail) => (
        <line x1={railX(rail)} y1={dotPx} x2={railX(rail)} y2={endPx} />
      ))}
      <circle
        class={isMerge ? 'merge' : undefined}
        cx={railX(row.rail)}
        cy={dotPx}
        r={isMerge ? 4 : 5}
      />
    </Svg>
  )
}

interface HistoryPageProps {
  readonly post: PostView
  readonly revisions: readonly RevisionSummary[]
  /** The ids of the revisions that make up the current content. */
  readonly heads: readonly string[]
  /** Cursor of the next page; null: this is the last one. */
  readonly next: string | null
  /** Whether this is not the first page. */
  readonly isContinued: boolean
  readonly displayNameOf: DisplayNames
}

const revisionAnchor = (revision: string): string => `r-${revision.slice(0, 12)}`

/** A short label such as "Ana’s revision from 14:05". */
function revisionLabel({ by, savedAt }: RevisionSummary, displayNameOf: DisplayNames): string {
  const { revisionLabel: save, mergeLabel } = useAdminMessages().history
  const time = useDates().timeOfDay(Date.parse(savedAt))
  return by === systemActors.merge
    ? fill(mergeLabel, { time })
    : fill(save, { name: displayNameOf(by), time })
}

const isMerge = ({ parents }: RevisionSummary): boolean => parents.length > 1

function ChangeSummary({ revision, known }: Pick<RowProps, 'revision' | 'known'>): Child {
  const { by, parents, changed, opened, settled, slug } = revision
  const locale = useLocale()
  const admin = useAdminMessages()
  const messages = admin.history
  const conflictNote = opened === 0 ? '' : formatPlural(locale, messages.conflict, opened)
  if (by === systemActors.merge) return <p>{sentences(messages.merged, conflictNote)}</p>
  if (by === systemActors.slugs) {
    const before = known.get(parents[0] ?? '')?.slug
    if (before !== undefined && isNumberedSlug(before, slug))
      return <p>{fill(messages.slugAvailable, { slug })}</p>
    return (
      <p>
        {before === undefined
          ? fill(messages.slugChanged, { address: slug })
          : fill(messages.slugChangedFrom, { wanted: before, address: slug })}
      </p>
    )
  }
  if (parents.length === 0) return <p>{messages.first}</p>
  const resolvedNote = settled === 0 ? '' : formatPlural(locale, messages.resolved, settled)
  const fields = formatFieldList({ list: locale.list, admin }, [
    ...changed,
    ...(revision.isRelated ? (['relations'] as const) : []),
    ...(revision.hasNewData ? (['data'] as const) : []),
  ])
  if (fields === '') return <p>{resolvedNote === '' ? messages.unchanged : resolvedNote}</p>
  return <p>{sentences(fill(messages.changed, { fields }), resolvedNote, conflictNote)}</p>
}

const sentences = (...texts: readonly string[]): string =>
  texts.filter((each) => each !== '').join(' ')

interface RowProps extends HistoryPageProps {
  readonly revision: RevisionSummary
  /** The index in `revisions`. */
  readonly at: number
  readonly graph: Graph
  readonly known: ReadonlyMap<string, RevisionSummary>
}

/** Links to the parent revisions. Visually hidden if the only parent is the next row. */
function BasedOn({ revision, revisions, at, known, displayNameOf }: RowProps): Child {
  const { parents } = revision
  if (parents.length === 0) return null
  const isLinear = parents.length === 1 && parents[0] === revisions[at + 1]?.id
  const locale = useLocale()
  const messages = useAdminMessages().history
  const bases = parents.map((id) => {
    const parent = known.get(id)
    if (parent === undefined) return messages.olderRevision
    return (
      <a href={`#${revisionAnchor(id)}`} tabindex={isLinear ? -1 : undefined}>
        {revisionLabel(parent, displayNameOf)}
      </a>
    )
  })
  return (
    <p class={isLinear ? 'unseen' : 'based'}>
      {fillWith(messages.basedOn, { saves: <>{formatElementList(locale, bases)}</> })}
    </p>
  )
}

/** Radio buttons that select two revisions to compare. The newest two are preselected. */
function Choices({ revision, displayNameOf, at }: RowProps): Child {
  const { compare, history } = useAdminMessages()
  const radio = (name: string, label: string, message: string, checked: boolean): Child => (
    <label>
      <input
        type="radio"
        form="compare"
        name={name}
        value={revision.id}
        checked={checked}
        aria-label={fill(message, { save: revisionLabel(revision, displayNameOf) })}
      />
      {label}
    </label>
  )
  return (
    <>
      {[
        radio('a', compare.from, history.from, at === 1),
        radio('b', compare.to, history.to, at === 0),
      ]}
    </>
  )
}

function Row(props: RowProps): Child {
  const { post, revision, revisions, graph, displayNameOf } = props
  const isHead = props.heads.includes(revision.id)
  const row = graph.rows[props.at]
  const save = revisionLabel(revision, displayNameOf)
  const { id, by, savedAt, parents } = revision
  const [parent] = parents
  const messages = useAdminMessages().history
  return (
    <li id={revisionAnchor(id)}>
      {row && <GraphRail row={row} rails={graph.rails} isMerge={isMerge(revision)} />}
      <div class="choices">{revisions.length < 2 ? null : <Choices {...props} />}</div>
      <div class="what">
        <h2>
          {by === systemActors.merge
            ? messages.merge
            : useLocale().list([by, ...(revision.with ?? [])].map(displayNameOf))}
          {isHead ? (
            <>
              {' '}
              <span class="count">{messages.current}</span>
            </>
          ) : null}
        </h2>
        <p class="when">
          <SavedAt at={savedAt} />
        </p>
        <ChangeSummary {...props} />
        <BasedOn {...props} />
        <p class="links">
          {parent === undefined || isMerge(revision) ? null : (
            <a href={comparePath(post.id, parent, id)}>
              {messages.viewChanges}
              <span class="unseen"> {fill(messages.viewChangesIn, { save })}</span>
            </a>
          )}
          {isHead ? null : (
            <a href={comparePath(post.id, 'now', id)}>
              {messages.restore}
              <span class="unseen"> {fill(messages.restoreHint, { save })}</span>
            </a>
          )}
        </p>
      </div>
    </li>
  )
}

export function HistoryPage(props: HistoryPageProps): Child {
  const { post, revisions, next, isContinued } = props
  const graph = layOutGraph(revisions, isContinued)
  const known = new Map(revisions.map((revision) => [revision.id, revision]))

  const locale = useLocale()
  const messages = useAdminMessages().history
  const compare = <button type="submit">{messages.compare}</button>
  return (
    <>
      <p>
        <a href={editorPath(post.id)}>{messages.back}</a>
        {post.conflicts.length === 0 ? null : (
          <>
            {' · '}
            <a href={conflictsPath(post.id)}>
              {formatPlural(locale, messages.conflictsToResolve, post.conflicts.length)}
            </a>
          </>
        )}
      </p>
      <SyncNotice post={post} />
      {revisions.length < 2 ? null : (
        <form id="compare" class="compare" action={comparePath(post.id, '', '').split('?')[0]}>
          <p>{fillWith(messages.choose, { compare })}</p>
        </form>
      )}
      <ol class="history">
        {revisions.map((revision, at) => (
          <Row {...props} {...{ revision, at, graph, known }} />
        ))}
      </ol>
      <Pagination
        first={isContinued ? [historyPath(post.id), messages.newest] : undefined}
        next={next && [withQuery(historyPath(post.id), { cursor: next }), messages.older]}
      />
    </>
  )
}
