/** Small parts that several pages of `/admin` show. */

import type { Child } from 'hono/jsx'

import { isoSeconds, useDates, useSpeech, useAdminWords } from '../../words/speech.ts'
import type { BoundedCount } from '../../../store/blog/blog.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { type Forms, fillWith } from '../../words/words.ts'

/** A line above a page or a form, green for what has succeeded. */
export function Notice(props: {
  /** undefined: nothing is shown. */
  readonly children?: Child
  /** Something went wrong. */
  readonly isBad?: boolean
  /** It says how things are: neither a success nor a failure. */
  readonly isNeutral?: boolean
}): Child {
  const { children, isBad = false, isNeutral = false } = props
  if (children === undefined) return null
  const usual = isNeutral ? 'notice ask' : 'notice'
  return (
    <div class={isBad ? 'notice bad' : usual} role={isBad ? 'alert' : 'status'}>
      <p>{children}</p>
    </div>
  )
}

/** The time of a save, exactly. @param at - ISO 8601. */
export function SavedAt({ at }: { at: string }): Child {
  return <time datetime={isoSeconds(at)}>{useDates().exactDate(at)}</time>
}

/** Words that the program has in English only, such as what a command said. Other pages say so, for screen readers. */
export function InEnglish({ children }: { children: Child }): Child {
  if (useSpeech().isEnglish) return <>{children}</>
  return (
    <span lang="en" dir="ltr">
      {children}
    </span>
  )
}

/** A notice with a secret or a link to be copied; the script `copy` adds a button. @param label - what it is, and what to do with it. */
export function ToCopy(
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

export interface Figure {
  readonly name: string
  readonly value: string | number
  readonly path?: string
}

/** Figures side by side, each with its name, and with a link to what it counts. */
export function Figures({ figures }: { figures: readonly Figure[] }): Child {
  return (
    <dl class="numbers">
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
 * `<svg>` without the context that Hono puts around what is in it: that starts an AsyncLocalStorage (`renderToText` says
 * why not), and hides the page's language. Within, attributes are written as in SVG (`stroke-width`), and there is no
 * `<title>`, which Hono would take for that of the page.
 */
export function Svg(attributes: Readonly<Record<string, Child>>): Child {
  return Object.assign(<g {...attributes} />, { tag: 'svg' })
}

export interface Tab {
  readonly path: string
  readonly words: string
  readonly isHere: boolean
  /** How much is there; undefined: not said. */
  readonly count?: string | undefined
}

export function Tabs({ label, tabs }: { label: string; tabs: readonly Tab[] }): Child {
  return (
    <nav class="tabs" aria-label={label}>
      <ul>
        {tabs.map(({ path, words, isHere, count }) => (
          <li>
            <a href={path} aria-current={isHere ? 'page' : undefined}>
              {words} {count === undefined ? null : <span class="number">{count}</span>}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}

/** Where a link leads, and its words. */
type Way = readonly [path: string, words: string]
/** What `cursor && way` gives where there is no cursor. */
type None = '' | null | undefined

export function Pages({ first, next }: { first?: Way | None; next: Way | None }): Child {
  const { isRightToLeft } = useSpeech()
  const [back, on] = isRightToLeft ? ['→', '←'] : ['←', '→']
  if (!first && !next) return null
  return (
    <nav class="pages" aria-label={useAdminWords().frame.pages}>
      {first ? (
        <a href={first[0]}>
          {back} {first[1]}
        </a>
      ) : null}
      {next ? (
        <a href={next[0]} rel="next">
          {next[1]} {on}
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
 * The lists to choose from: those that hold something, and the one that is shown.
 *
 * @param found.isSettled - false: the store cannot prove that a list is empty, and all of them are there.
 */
export function listsWithin<T>(
  lists: readonly T[],
  shown: T,
  found: { readonly counts: ReadonlyMap<T, BoundedCount>; readonly isSettled: boolean },
): readonly T[] {
  const { counts, isSettled } = found
  return lists.filter((list) => list === shown || !isSettled || counts.get(list)?.count !== 0)
}

/** Up to so many entries are seen at a glance: a list of them needs no search. */
export const glance = 8

/** `12`, or `50+` where there are more. */
export function atLeast({ count, isMore }: BoundedCount): string {
  return isMore ? `${count}+` : String(count)
}

/** A notice that is one paragraph. @param children - undefined: nothing is shown. */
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

/** For a gap of a phrase whose words are a link. */
export function linkTo(path: string): (words: string) => Child {
  return (words) => <a href={path}>{words}</a>
}

/** Names the first few objects of a list that could not be read. @param gap - for their ids, in the phrase. */
export function Unread({
  ids,
  phrase,
  gap,
}: {
  ids: readonly string[]
  phrase: Forms
  gap: string
}): Child {
  if (ids.length === 0) return null
  const { form, number } = useSpeech()
  const command = <code>ringpost doctor</code>
  const gaps = { count: number(ids.length), [gap]: ids.slice(0, 5).join(', '), command }
  return <Notice isBad>{fillWith(form(phrase, ids.length), gaps)}</Notice>
}
