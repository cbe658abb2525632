/** `ringpost site`: the further sites of a server. */

import { systemActors } from '../kernel/reserved-names.ts'
import { CommandError } from '../terminal/command-error.ts'
import type { BlogCommand } from './store/open-store.ts'

export async function addSite(
  { blog, terminal, environment }: BlogCommand,
  name: string,
  flags: { readonly url: string },
): Promise<void> {
  const { url: firstUrl, site: first } = environment
  const site = await blog.otherSites.add({ name, url: flags.url }, systemActors.operator, firstUrl)
  terminal.print(`${site.name} is shown at ${site.url}, by a running server within seconds.`)
  terminal.tell(
    `To make an account there: ringpost author add YOU --role admin --site ${site.name}`,
  )
  if (firstUrl !== undefined) return
  terminal.tell(
    `From now on a server without RINGPOST_URL shows "${first}" only at loopback and bare IP addresses: ` +
      'set it there to the address of that site.',
  )
}

export async function listSites({ blog, terminal, environment }: BlogCommand): Promise<void> {
  const { url = 'the RINGPOST_URL of the server', site } = environment
  const all = [{ name: site, url: `${url} (the first)` }, ...(await blog.otherSites.list())]
  const width = Math.max(...all.map(({ name }) => name.length))
  for (const each of all) terminal.print(`${each.name.padEnd(width)}  ${each.url}`)
}

/** Says what becomes of it before it is done. */
export async function removeSite({ blog, terminal }: BlogCommand, name: string): Promise<void> {
  const listed = await blog.otherSites.list()
  const url = listed.find((each) => each.name === name)?.url
  if (url === undefined) {
    const names = listed.map((each) => each.name).join(', ') || 'none'
    throw new CommandError(`there is no site "${name}" beside the first; those are: ${names}`)
  }
  terminal.tell(
    `${url} is not shown any more. Nothing that ${name} holds is deleted; this brings it back:\n` +
      `ringpost site add ${name} --url ${url}`,
  )
  await blog.otherSites.remove(name, systemActors.operator)
  terminal.print(`${name} is removed.`)
}
