/** `/archive`, `/archive/YYYY`, `/archive/YYYY/MM`. */

import type { Child } from 'hono/jsx'

import type { ListingPage } from '../../../store/blog/blog.ts'
import type { Page } from '../cache/cached-page.ts'
import { monthPath } from '../urls/links.ts'
import type { AppContext } from '../context/app-context.ts'
import { formatPlural, useLocale } from '../i18n/locale.ts'
import { fill } from '../i18n/messages.ts'
import { differInAuthor, EntryList } from './entry.tsx'
import { missingPage } from './error-pages.tsx'
import { htmlPage } from './layout.tsx'
import { listingPage } from './listings.tsx'
import { upperFirst } from '../../../common/encoding/text.ts'

interface Month {
  readonly month: string
  readonly count: number
}

/** Newest year first; within it newest month first. */
function byYear(months: readonly Month[]): readonly (readonly [string, readonly Month[]])[] {
  const years = Map.groupBy(months, ({ month }) => month.slice(0, 4))
  return [...years].sort(([a], [b]) => (a < b ? 1 : -1))
}

const sum = (months: readonly Month[]): number =>
  months.reduce((total, { count }) => total + count, 0)

/** All twelve months of a year, including those without posts. */
function YearRow({ year, months }: { year: string; months: readonly Month[] }): Child {
  const counts = new Map(months.map(({ month, count }) => [month, count]))
  const locale = useLocale()
  const numbers = Array.from({ length: 12 }, (_, index) => String(index + 1).padStart(2, '0'))
  return (
    <ol class="year">
      {numbers.map((number) => {
        const count = counts.get(`${year}-${number}`)
        const name = locale.dates.shortMonth(number)
        return (
          <li>
            {count === undefined ? (
              <span class="empty">{name}</span>
            ) : (
              <a
                href={`/archive/${year}/${number}`}
                title={formatPlural(locale, locale.messages.list.posts, count)}
              >
                {name} <span class="meta">{locale.number(count)}</span>
              </a>
            )}
          </li>
        )
      })}
    </ol>
  )
}

/**
 * Returns a month page's cache dependencies. Listings use UTC, so other time zones also depend on the adjacent months.
 */
export function monthDependencies(month: string, timeZone: string): readonly string[] {
  if (timeZone === 'UTC') return [`listing:month/${month}`]
  return [-1, 0, 1].map((offset) => {
    const near = new Date(`${month}-01T00:00:00Z`)
    near.setUTCMonth(near.getUTCMonth() + offset)
    return `listing:month/${near.toISOString().slice(0, 7)}`
  })
}

async function readMonths(web: AppContext) {
  const layout = await web.layoutCache.load()
  return { layout, months: await web.blog.listings.months(layout.settings.timeZone) }
}

export async function archivePage(web: AppContext): Promise<Page> {
  const read = await readMonths(web)
  const { layout, months } = read
  const years = byYear(months)
  const { locale } = layout
  const { messages } = locale
  const [newest] = years
  if (newest !== undefined && years.length === 1) return renderYear(web, newest[0], read)
  return htmlPage(
    web,
    layout,
    {
      title: messages.layout.archive,
      description: messages.archive.description,
      canonical: '/archive',
    },
    <>
      <h1 class="listing-title">{messages.layout.archive}</h1>
      <p class="meta">
        {months.length === 0
          ? messages.archive.empty
          : formatPlural(locale, messages.list.posts, sum(months))}
      </p>
      {years.map(([year, yearMonths]) => (
        <section>
          <h2>
            <a href={`/archive/${year}`}>{locale.dates.year(year)}</a>
            <span class="meta"> {formatPlural(locale, messages.list.posts, sum(yearMonths))}</span>
          </h2>
          <YearRow year={year} months={yearMonths} />
        </section>
      ))}
    </>,
    {
      subject: { kind: 'archive' },
      dependsOn: ['months', 'settings'],
      isMissing: months.length === 0,
    },
  )
}

/** The maximum number of posts per month on a year page. */
const yearPageMonthPosts = 12

export async function yearPage(web: AppContext, year: string): Promise<Page> {
  return renderYear(web, year, await readMonths(web))
}

async function renderYear(
  web: AppContext,
  year: string,
  { layout, months }: Awaited<ReturnType<typeof readMonths>>,
): Promise<Page> {
  const { timeZone } = layout.settings
  const { locale } = layout
  const { messages, dates } = locale
  const time = dates.year(year)
  const yearMonths = months.filter(({ month }) => month.startsWith(`${year}-`))
  if (yearMonths.length === 0) return missingPage(web, ['months', 'settings'])
  const listings = await Promise.all(
    yearMonths.map(({ month }) =>
      web.blog.listings.page({ kind: 'month', month, timeZone }, { limit: yearPageMonthPosts }),
    ),
  )
  const sections = yearMonths.map((each, index) => ({ ...each, listing: listings[index] }))
  const hasBylines = differInAuthor(listings.flatMap(({ entries }) => entries))
  const years = byYear(months).map(([name]) => name)
  const [newerYear, olderYear] = neighbours(years, year)
  return htmlPage(
    web,
    layout,
    {
      title: fill(messages.archive.year, { year: time }),
      description: formatPlural(locale, messages.archive.from, sum(yearMonths), { time }),
      canonical: `/archive/${year}`,
      prev: newerYear === undefined ? undefined : `/archive/${newerYear}`,
      next: olderYear === undefined ? undefined : `/archive/${olderYear}`,
    },
    <>
      <h1 class="listing-title">{time}</h1>
      <p class="meta">
        {formatPlural(locale, messages.list.posts, sum(yearMonths))}
        {years.length === 1 ? null : (
          <>
            {' · '}
            <a href="/archive">{messages.archive.allYears}</a>
          </>
        )}
      </p>
      {sections.map(({ month, count, listing }) => (
        <section>
          <h2>
            <a href={monthPath(month)}>{upperFirst(dates.monthOfYear(month.slice(5)))}</a>
            <span class="meta"> {formatPlural(locale, messages.list.posts, count)}</span>
          </h2>
          <EntryList entries={listing?.entries ?? []} show="day" hasBylines={hasBylines} />
          {listing?.next == null ? null : (
            <p class="more">
              <a href={monthPath(month)}>
                {fill(messages.archive.allOf, { month: dates.month(month) })}
              </a>
            </p>
          )}
        </section>
      ))}
    </>,
    {
      dependsOn: [
        'months',
        'settings',
        ...new Set(yearMonths.flatMap(({ month }) => monthDependencies(month, timeZone))),
      ],
      expiresAtMs: earliest(listings),
      subject: { kind: 'archive' },
    },
  )
}

/** The names before and after `name` in a list. */
function neighbours(
  names: readonly string[],
  name: string,
): readonly [string | undefined, string | undefined] {
  const at = names.indexOf(name)
  return [at > 0 ? names[at - 1] : undefined, at === -1 ? undefined : names[at + 1]]
}

function earliest(listings: readonly ListingPage[]): number | undefined {
  const times = listings.flatMap(({ nextPublicationMs }) => nextPublicationMs ?? [])
  return times.length === 0 ? undefined : Math.min(...times)
}

export async function monthPage(web: AppContext, month: string, page: number): Promise<Page> {
  const { settings, locale } = await web.layoutCache.load()
  const { timeZone } = settings
  const { messages, dates } = locale
  const time = dates.month(month)
  const year = month.slice(0, 4)
  return listingPage(
    web,
    { name: { kind: 'month', month, timeZone }, page },
    {
      title: upperFirst(time),
      path: monthPath(month),
      dependsOn: monthDependencies(month, timeZone),
      about: [messages.archive.from, { time }],
      links: (
        <>
          <a href={`/archive/${year}`}>{dates.year(year)}</a> ·{' '}
          <a href="/archive">{messages.archive.allYears}</a>
        </>
      ),
    },
  )
}
