/** Checks of the blog itself: its accounts, waiting comments, last export, and further sites. */

import { pluralise } from '../../kernel/text.ts'
import { reservedNames } from '../../kernel/reserved-names.ts'
import type { AuthorView, BoundedCount, OtherSite } from '../../store/blog/blog.ts'
import type { Subject } from './check.ts'
import { limits } from '../../kernel/limits.ts'
import { parseHostName } from '../../kernel/site-names.ts'
import { note, ok, wrong, type Finding, ago, type Findings } from './finding.ts'

/** Changes of an account with a reserved name look like those of the program. */
export async function checkAccounts({ blog }: Subject): Promise<Findings> {
  const found = await Promise.all(reservedNames.map((name) => blog.authors.read(name)))
  return judgeAccounts(found.filter((account) => account !== undefined))
}

/** @param reserved - accounts with such names; closed ones do not matter. */
export function judgeAccounts(reserved: readonly Pick<AuthorView, 'name' | 'role'>[]): Findings {
  const open = reserved.filter(({ role }) => role !== 'none')
  if (open.length === 0) return [ok('no account has a name that the program uses for itself')]
  return open.map(({ name, role }) =>
    wrong(
      `the account "${name}" has a name that the program uses for itself: its decisions look like those of the program`,
      `ringpost author add ANOTHER-NAME --role ${role}, then ringpost author close ${name}`,
    ),
  )
}

/** With RIAK_NODES no server offers a link for the first account. */
export async function checkAdministrators({ blog, isEmbedded }: Subject): Promise<Findings> {
  const accounts = await blog.authors.list()
  // While nodes are away, accounts may not be found.
  if (accounts.length === 0 && !(await blog.health()).isSettled) return []
  return [judgeAdministrators(accounts, isEmbedded)]
}

/** @param isEmbedded - then the server prints a link for the first account. */
export function judgeAdministrators(
  accounts: readonly Pick<AuthorView, 'role'>[],
  isEmbedded: boolean,
): Finding {
  const open = accounts.filter(({ role }) => role !== 'none')
  const admins = open.filter(({ role }) => role === 'admin')
  const add = 'ringpost author add NAME --role admin'
  if (open.length === 0) {
    const link = isEmbedded ? 'the link that npm start prints makes the first account; or ' : ''
    return note('nobody can sign in yet, so that nobody can approve comments', link + add)
  }
  if (admins.length === 0) {
    const what = `${pluralise(open.length, 'account')}, none of them an administrator: nobody can change settings`
    return note(what, add)
  }
  const others = open.length - admins.length
  const more = others === 0 ? '' : ` and ${pluralise(others, 'other account')}`
  return ok(`${pluralise(admins.length, 'administrator')}${more} may sign in`)
}

export async function checkWaiting({ blog }: Subject): Promise<Findings> {
  const [held, reports] = await Promise.all([
    blog.comments.queueCount('pending'),
    blog.reports.waiting(),
  ])
  return judgeWaiting({ held, reports })
}

export function judgeWaiting({
  held,
  reports,
}: Record<'held' | 'reports', BoundedCount>): Findings {
  const waiting =
    held.count === 0
      ? ok('no comment waits for a moderator')
      : ok(`${some(held, 'comment waits', 'comments wait')} for a moderator`)
  if (reports.count === 0) return [waiting]
  const what = `${some(reports, 'decision waits', 'decisions wait')} to be reported to Akismet`
  const advice = 'a server with AKISMET_KEY reports them, and repeats reports that fail'
  return [waiting, note(what, advice)]
}

function some({ count: number, isMore }: BoundedCount, one: string, many: string): string {
  return isMore ? `more than ${number} ${many}` : pluralise(number, one, many)
}

export interface ExportFacts {
  readonly nowMs: number
  /** When it began, epoch ms, on any machine; undefined if there is none. */
  readonly exportedAtMs: number | undefined
  /** Number of posts: a blog without posts needs no export. */
  readonly posts: number
}

/** Replicas do not protect from mistakes, or from the loss of all machines. */
export async function checkExports({ blog, clock }: Subject): Promise<Findings> {
  const [exportedAtMs, { total: posts }] = await Promise.all([
    blog.backups.exportedAtMs(),
    blog.listings.page({ kind: 'all' }, { limit: 1, page: 1 }),
  ])
  return judgeExports({ nowMs: clock.nowMs(), exportedAtMs, posts })
}

export function judgeExports({ nowMs, exportedAtMs, posts }: ExportFacts): Findings {
  const advice = 'ringpost export FILE.zip, to a disk of another machine'
  if (exportedAtMs === undefined) {
    const what = 'there is no complete export of the blog yet'
    return [posts === 0 ? ok(what) : note(what, advice)]
  }
  const ageMs = Math.max(0, nowMs - exportedAtMs)
  const what = `the last complete export was made ${ago(ageMs)}`
  return [ageMs > limits.exportAgeNoteMs ? note(what, advice) : ok(what)]
}

export async function checkSites({ blog }: Subject): Promise<Findings> {
  // Without a list it would not be known whether there is none.
  return blog.ring.state().isSettled ? judgeSites(await blog.otherSites.list()) : []
}

/** Two servers that cannot see each other may give one address to two sites: the first by name is shown. */
export function judgeSites(others: readonly OtherSite[]): Findings {
  if (others.length === 0) return []
  const byHost = new Map<string, string>()
  const hidden = others.flatMap(({ name, url }) => {
    const host = parseHostName(url) ?? url
    const shown = byHost.get(host)
    if (shown === undefined) byHost.set(host, name)
    return shown === undefined ? [] : [{ name, host, shown }]
  })
  if (hidden.length === 0) {
    return [ok(`${pluralise(others.length, 'further site')}, each at a name of its own`)]
  }
  return hidden.map(({ name, host, shown }) =>
    wrong(
      `the site "${name}" is not shown: ${host} is the address of "${shown}", too`,
      `ringpost site add ${name} --url ANOTHER-ADDRESS`,
    ),
  )
}
