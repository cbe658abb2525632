/** Checks the blog's accounts, pending comments, last export and additional sites. */

import { ignoreUnsettled } from '../../../common/errors.ts'
import { pluralise } from '../../../common/encoding/text.ts'
import { reservedNames } from '../../../common/blog/reserved-names.ts'
import type { AuthorView, BoundedCount, OtherSite } from '../../../store/blog/blog.ts'
import type { CheckContext } from './check.ts'
import { limits } from '../../../common/limits.ts'
import { parseHostName } from '../../../common/blog/site-names.ts'
import { note, ok, wrong, type Finding, formatAge, type Findings } from './finding.ts'

/** Changes by an account with a reserved name are indistinguishable from system actions. */
export async function checkAccounts({ blog }: CheckContext): Promise<Findings> {
  try {
    const found = await Promise.all(reservedNames.map((name) => blog.authors.read(name)))
    return assessAccounts(found.filter((account) => account !== undefined))
  } catch (error) {
    ignoreUnsettled(error)
    // While a node is down, a new process cannot confirm that a name is unused, but it can list the accounts.
    const listed = await blog.authors.list()
    if (listed.length === 0) throw error
    return assessAccounts(listed.filter(({ name }) => reservedNames.includes(name)))
  }
}

/** @param reserved - accounts with reserved names. Closed accounts are ignored. */
export function assessAccounts(reserved: readonly Pick<AuthorView, 'name' | 'role'>[]): Findings {
  const open = reserved.filter(({ role }) => role !== 'none')
  if (open.length === 0) return [ok('no account uses a reserved name')]
  return open.map(({ name, role }) =>
    wrong(
      `the account "${name}" uses a reserved name: its actions look like system actions`,
      `ringpost author add ANOTHER-NAME --role ${role}, then ringpost author close ${name}`,
    ),
  )
}

/** With RIAK_NODES there is no setup link, so the first administrator must be added from the CLI. */
export async function checkAdministrators({ blog, isEmbedded }: CheckContext): Promise<Findings> {
  const accounts = await blog.authors.list()
  // Accounts may be missing from the list while nodes are down or have lost data.
  if (blog.ring.state().incompleteNodes !== undefined) return []
  if (accounts.length === 0 && !(await blog.health()).isSettled) return []
  return [assessAdministrators(accounts, isEmbedded)]
}

/** @param isEmbedded - if true, the server prints a setup link. */
export function assessAdministrators(
  accounts: readonly Pick<AuthorView, 'role'>[],
  isEmbedded: boolean,
): Finding {
  const open = accounts.filter(({ role }) => role !== 'none')
  const admins = open.filter(({ role }) => role === 'admin')
  const add = 'ringpost author add NAME --role admin'
  if (open.length === 0) {
    const link = isEmbedded
      ? 'create the first account with the link that npm start prints, or run: '
      : ''
    return note('nobody can sign in yet, so comments cannot be approved', link + add)
  }
  if (admins.length === 0) {
    const message = `${pluralise(open.length, 'account')}, none of them an administrator: nobody can change settings`
    return note(message, add)
  }
  const others = open.length - admins.length
  const more = others === 0 ? '' : ` and ${pluralise(others, 'other account')}`
  return ok(`${pluralise(admins.length, 'administrator')}${more} may sign in`)
}

export async function checkQueues({ blog }: CheckContext): Promise<Findings> {
  const [held, reports] = await Promise.all([
    blog.comments.queueCount('pending'),
    blog.reports.waiting(),
  ])
  return assessQueues({ held, reports })
}

export function assessQueues({
  held,
  reports,
}: Record<'held' | 'reports', BoundedCount>): Findings {
  const waiting =
    held.count === 0
      ? ok('no comments are awaiting moderation')
      : ok(`${formatCount(held, 'comment is', 'comments are')} awaiting moderation`)
  if (reports.count === 0) return [waiting]
  const message = `${formatCount(reports, 'decision is waiting', 'decisions are waiting')} to be reported to Akismet`
  const advice = 'a server with AKISMET_KEY sends the reports and retries failures'
  return [waiting, note(message, advice)]
}

function formatCount({ count: number, isMore }: BoundedCount, one: string, many: string): string {
  return isMore ? `more than ${number} ${many}` : pluralise(number, one, many)
}

interface ExportFacts {
  readonly nowMs: number
  /** When the last complete export started, on any machine, or undefined if there is none. */
  readonly exportedAtMs: number | undefined
  /** Number of posts: a blog without posts needs no export. */
  readonly posts: number
}

/** Replicas do not protect from mistakes, or from the loss of all machines. */
export async function checkExports({ blog, clock }: CheckContext): Promise<Findings> {
  const [exportedAtMs, { total: posts }] = await Promise.all([
    blog.backups.exportedAtMs(),
    blog.listings.page({ kind: 'all' }, { limit: 1, page: 1 }),
  ])
  return assessExports({ nowMs: clock.nowMs(), exportedAtMs, posts })
}

export function assessExports({ nowMs, exportedAtMs, posts }: ExportFacts): Findings {
  const advice = 'run ringpost export FILE.zip and store the file on another machine'
  if (exportedAtMs === undefined) {
    const message = 'there is no complete export of the blog yet'
    return [posts === 0 ? ok(message) : note(message, advice)]
  }
  const ageMs = Math.max(0, nowMs - exportedAtMs)
  const message = `the last complete export was made ${formatAge(ageMs)}`
  return [ageMs > limits.exportAgeNoteMs ? note(message, advice) : ok(message)]
}

export async function checkSites({ blog }: CheckContext): Promise<Findings> {
  // While nodes are down, an empty list of sites is not reliable.
  return blog.ring.state().isSettled ? assessSites(await blog.otherSites.list()) : []
}

/** During a partition, two sites can be given the same host name. The first in name order is served. */
export function assessSites(others: readonly OtherSite[]): Findings {
  if (others.length === 0) return []
  const byHost = new Map<string, string>()
  const hidden = others.flatMap(({ name, url }) => {
    const host = parseHostName(url) ?? url
    const shown = byHost.get(host)
    if (shown === undefined) byHost.set(host, name)
    return shown === undefined ? [] : [{ name, host, shown }]
  })
  if (hidden.length === 0) {
    return [ok(`${pluralise(others.length, 'additional site')}, with no host name conflicts`)]
  }
  return hidden.map(({ name, host, shown }) =>
    wrong(
      `the site "${name}" is not served: "${shown}" also uses ${host}`,
      `ringpost site add ${name} --url ANOTHER-URL`,
    ),
  )
}
