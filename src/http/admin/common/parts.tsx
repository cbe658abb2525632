/** Small parts that several pages of `/admin` show. */

import type { Child } from 'hono/jsx'

import { isoSeconds, useDates } from '../../common/dates.ts'
import { useSpeech, useAdminWords } from '../../words/speech.ts'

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

/** A secret or a link to be copied; the script `copy` adds a button. @param children - what it is, and what to do with it. */
export function ToCopy(props: {
  readonly id: string
  readonly value: string
  readonly children: Child
}): Child {
  const { id, value, children } = props
  return (
    <>
      <p>
        <label for={id}>{children}</label>
      </p>
      <input type="text" id={id} class="copied" value={value} readonly={true} autocomplete="off" />
    </>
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
