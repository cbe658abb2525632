/** Small components shared by admin pages. */

import type { Child } from 'hono/jsx'

import { isoSeconds, useDates, useLocale, useAdminMessages } from '../../i18n/locale.ts'
import type { BoundedCount } from '../../../../store/blog/blog.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { type PluralForms, fillWith } from '../../i18n/messages.ts'
import { postsPath, withQuery } from './paths.ts'

/** A banner above a page or form. It is styled as a success by default. */
export function Notice(props: {
  /** If undefined, nothing is rendered. */
  readonly children?: Child
  /** Styles the notice as an error. */
  readonly isBad?: boolean
  /** Styles the notice as information. */
  readonly isNeutral?: boolean
}): Child {
  const { children, isBad = false, isNeutral = false } = props
  if (children === undefined) return null
  const className = isNeutral ? 'notice ask' : 'notice'
  return (
    <div class={isBad ? 'notice bad' : className} role={isBad ? 'alert' : 'status'}>
      <p>{children}</p>
    </div>
  )
}

/**
 * An exact date and time.
 * @param at - ISO 8601.
 */
export function SavedAt({ at }: { at: string }): Child {
  return <time datetime={isoSeconds(at)}>{useDates().exactDate(at)}</time>
}

/** Marks untranslated text, such as command output, as English for screen readers. */
export function InEnglish({ children }: { children: Child }): Child {
  if (useLocale().isEnglish) return <>{children}</>
  return (
    <span lang="en" dir="ltr">
      {children}
    </span>
  )
}

/**
 * A notice with a secret or a link to be copied; the script `copy` adds a button.
 * @param label - what it is, and what to do with it.
 */
export function CopyableValue(
  props: Record<'id' | 'value' | 'label', string> & { children?: Child },
): Child {
  const { id, value, label, children } = props
  return (
    <div class="notice" role="status">
      <p>
        <label for={id}>{label}</label>
      </p>
      <input type="text" id={id} class="copied" value={value} readonly={true} autocomplete="off" />
      {children}
    </div>
  )
}

export interface Stat {
  readonly name: string
  readonly value: string | number
  readonly path?: string
}

/** A row of labelled statistics, each optionally linked to the list that it counts. */
export function Stats({ figures }: { figures: readonly Stat[] }): Child {
  return (
    <dl class="numbers panel">
      {figures.map(({ name, value, path }) => (
        <div>
          <dt>{name}</dt>
          <dd>{path === undefined ? value : <a href={path}>{value}</a>}</dd>
        </div>
      ))}
    </dl>
  )
}

/**
 * Renders `<svg>` without Hono's namespace context, which would hide the page's locale.
 * Children must use SVG attribute names (`stroke-width`) and `SvgTitle`.
 */
export function Svg(attributes: Readonly<Record<string, Child>>): Child {
  return Object.assign(<g {...attributes} />, { tag: 'svg' })
}

/** Hono would treat `<title>` as the page title. */
export function SvgTitle({ children }: { readonly children: string }): Child {
  return Object.assign(<g>{children}</g>, { tag: 'title' })
}

export interface Tab {
  readonly path: string
  readonly label: string
  readonly isCurrent: boolean
  /** The number of items, if it should be displayed. */
  readonly count?: string | undefined
}

export function Tabs({ label, tabs }: { label: string; tabs: readonly Tab[] }): Child {
  return (
    <nav class="tabs" aria-label={label}>
      <ul>
        {tabs.map(({ path, label, isCurrent, count }) => (
          <li>
            <a href={path} aria-current={isCurrent ? 'page' : undefined}>
              {label} {count === undefined ? null : <span class="number">{count}</span>}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}

type PageLink = readonly [path: string, words: string]
/** The result of `cursor && link` when there is no cursor. */
type NoLink = '' | null | undefined

export function Pagination({
  first,
  next,
}: {
  first?: PageLink | NoLink
  next: PageLink | NoLink
}): Child {
  const { isRightToLeft } = useLocale()
  const [back, forward] = isRightToLeft ? ['→', '←'] : ['←', '→']
  if (!first && !next) return null
  return (
    <nav class="pages" aria-label={useAdminMessages().layout.pages}>
      {first ? (
        <a href={first[0]}>
          {back} {first[1]}
        </a>
      ) : null}
      {next ? (
        <a href={next[0]} rel="next">
          {next[1]} {forward}
        </a>
      ) : null}
    </nav>
  )
}

/** Counts several lists. Those that cannot be counted now are left out. */
export async function countAll<T>(
  lists: readonly T[],
  count: (list: T) => Promise<BoundedCount>,
): Promise<ReadonlyMap<T, BoundedCount>> {
  const counts = new Map<T, BoundedCount>()
  await Promise.all(
    lists.map(async (list) => {
      const found = await count(list).catch(ignoreStoreError)
      if (found !== undefined) counts.set(list, found)
    }),
  )
  return counts
}

/**
 * Selects the lists that get a tab: the current one and all that are not empty.
 *
 * @param found.isSteady - if false, the store cannot prove that a list is empty, so all lists are returned.
 */
export function selectVisibleLists<T>(
  lists: readonly T[],
  shown: T,
  found: { readonly counts: ReadonlyMap<T, BoundedCount>; readonly isSteady: boolean },
): readonly T[] {
  const { counts, isSteady } = found
  return lists.filter((list) => list === shown || !isSteady || counts.get(list)?.count !== 0)
}

/** Lists of up to this many entries have no search form. */
export const shortListMax = 8

/** Formats a count as `12`, or as `50+` if it reached its limit. */
export function formatCount({ count, isMore }: BoundedCount): string {
  return isMore ? `${count}+` : String(count)
}

/** A single-paragraph notice. Renders nothing without children. */
export function NoticeLine({
  children,
  isBad = false,
}: {
  children?: Child
  isBad?: boolean
}): Child {
  if (children === undefined) return null
  return (
    <p class={isBad ? 'notice bad' : 'notice'} role={isBad ? 'alert' : 'status'}>
      {children}
    </p>
  )
}

/** Returns a renderer that turns a message placeholder into a link. */
export function linkTo(path: string): (text: string) => Child {
  return (text) => <a href={path}>{text}</a>
}

/** Opens a new tab, because it is on the response to a form, which the Back button cannot show again. */
export function OwnedPostsLink({ name, children }: { name: string; children: Child }): Child {
  return (
    <a href={withQuery(postsPath, { owner: name })} target="_blank">
      {children}
    </a>
  )
}

/**
 * Lists the first few objects that could not be read.
 *
 * @param placeholder - the name of the message's placeholder for their ids.
 */
export function UnreadableNotice({
  ids,
  message,
  placeholder,
}: {
  ids: readonly string[]
  message: PluralForms
  placeholder: string
}): Child {
  if (ids.length === 0) return null
  const { pluralForm, number } = useLocale()
  const command = <code>ringpost doctor</code>
  const values = { count: number(ids.length), [placeholder]: ids.slice(0, 5).join(', '), command }
  return <Notice isBad>{fillWith(pluralForm(message, ids.length), values)}</Notice>
}

/** Names the records that a list omits because they cannot be parsed. */
export function UnreadableRecords({ ids }: { ids: readonly string[] }): Child {
  const { admin, number } = useLocale()
  if (ids.length === 0) return null
  const values = {
    total: number(ids.length),
    ids: <bdi>{ids.slice(0, 5).join(', ')}</bdi>,
    command: <code>ringpost doctor --all</code>,
  }
  return <Notice isBad>{fillWith(admin.lists.unreadable, values)}</Notice>
}
