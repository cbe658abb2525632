/** `ringpost author …`: accounts. Works while a server runs. */

import { systemActors } from '../kernel/reserved-names.ts'
import type { AuthorView, Role } from '../store/blog/blog.ts'
import { CommandError } from '../terminal/command-error.ts'
import { withBlog, type StoreRequest, type BlogCommand } from './store/open-store.ts'
import { readPassword } from '../terminal/read-password.ts'

/** The name that the history of an account shows for these changes. */
const { operator } = systemActors

export async function addAuthor(
  request: StoreRequest,
  name: string,
  { role, displayName }: { readonly role: Role; readonly displayName?: string },
): Promise<void> {
  const password = await readPassword(`Password for ${name}`, request.terminal)
  await withBlog(request, async (blog, terminal) => {
    const { isSettled } = await blog.health()
    const profile = displayName === undefined ? {} : { displayName }
    const made = await blog.authors.add({ name, role, ...profile, password }, operator)
    terminal.print(`${made.name} may sign in, with the role ${made.role}.`)
    if (!isSettled) {
      terminal.tell(
        'A node is away or has just returned: should there be an account of this name already, ' +
          'that one stands and this one is set aside. See: ringpost author list',
      )
    }
  })
}

export async function listAuthors({ blog, terminal, environment }: BlogCommand): Promise<void> {
  const { isSettled } = await blog.health()
  const accounts = await blog.authors.list()
  for (const account of accounts) terminal.print(lineOf(account))
  if (!isSettled) terminal.tell('A node is away or has just returned: accounts may be missing.')
  if (accounts.length === 0) {
    const { site } = environment
    terminal.tell(`No accounts yet: ringpost author add NAME --role admin --site ${site}`)
  }
  for (const { name, setAside } of accounts.filter((each) => each.setAside.length > 0)) {
    const times = setAside.map(({ createdAt }) => createdAt).join(', ')
    terminal.tell(
      `${name} was added more than once while servers could not see each other. The first one ` +
        `stands; set aside were those of ${times}: give these people another name.`,
    )
  }
}

function lineOf({ name, role, displayName, createdAt }: AuthorView): string {
  return [name, role === 'none' ? 'closed' : role, createdAt.slice(0, 10), displayName].join('\t')
}

export async function setAuthorPassword(request: StoreRequest, name: string): Promise<void> {
  const password = await readPassword(`New password for ${name}`, request.terminal)
  await withBlog(request, async (blog, terminal) => {
    const account = assertThere(name, await blog.authors.setPassword(name, password, operator))
    terminal.print(`${account.name} has a new password; every session has ended.`)
    if (account.role === 'none') {
      terminal.tell('The account is closed: ringpost author add NAME --role R opens it again.')
    }
  })
}

export async function setAuthorRole(
  { blog, terminal }: BlogCommand,
  name: string,
  { role }: { readonly role: Role },
): Promise<void> {
  if (assertThere(name, await blog.authors.read(name)).role === 'none') {
    throw new CommandError(`"${name}" is closed: ringpost author add opens it again`)
  }
  const account = assertThere(name, await blog.authors.setRole(name, role, operator))
  terminal.print(`${account.name} has the role ${account.role} now; every session has ended.`)
}

export async function closeAuthor({ blog, terminal }: BlogCommand, name: string): Promise<void> {
  const account = assertThere(name, await blog.authors.close(name, operator))
  terminal.print(`${account.name} is closed: nobody can sign in, and every session has ended.`)
  const others = await blog.authors.list()
  if (!others.some(({ role }) => role === 'admin')) {
    terminal.tell('No administrator is left: ringpost author add NAME --role admin')
  }
}

export async function authorSessions(
  { blog, terminal }: BlogCommand,
  name: string,
  { end = false }: { readonly end?: boolean },
): Promise<void> {
  const account = assertThere(name, await blog.authors.read(name))
  const sessions = await blog.sessions.list(account)
  for (const { startedAt, seenAt, agent } of sessions) {
    terminal.print([startedAt, seenAt, printable(agent)].join('\t'))
  }
  if (sessions.length === 0) terminal.tell(`${account.name} is signed in nowhere.`)
  if (!end) return
  await blog.sessions.revokeAll(name, operator)
  terminal.tell(
    `Every session of ${account.name} has ended: at once on this store, within 5 s on every server.`,
  )
}

/** A browser's name may contain control characters for the terminal. */
function printable(text: string): string {
  return text.replace(/\p{C}/gu, ' ')
}

function assertThere(name: string, account: AuthorView | undefined): AuthorView {
  if (account !== undefined) return account
  throw new CommandError(`there is no account "${name}": ringpost author list shows all`)
}
