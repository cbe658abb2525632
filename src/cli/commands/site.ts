/** `ringpost site`: manages a server's additional sites. */

import { systemActors } from '../../common/blog/reserved-names.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { BlogCommand } from '../../assembly/store/open-store.ts'

export async function addSite(
  { blog, terminal, environment }: BlogCommand,
  name: string,
  flags: { readonly url: string },
): Promise<void> {
  const { url: firstUrl, site: first } = environment
  const site = await blog.otherSites.add({ name, url: flags.url }, systemActors.operator, firstUrl)
  terminal.print(`${site.name} will be served at ${site.url} within seconds.`)
  terminal.printStderr(
    `To create its first account: ringpost author add YOU --role admin --site ${site.name}`,
  )
  if (firstUrl !== undefined) return
  terminal.printStderr(
    `A server without RINGPOST_URL now serves "${first}" only on localhost and IP addresses: ` +
      'set RINGPOST_URL to that site’s public URL.',
  )
}

export async function listSites({ blog, terminal, environment }: BlogCommand): Promise<void> {
  const { url = 'the RINGPOST_URL of the server', site } = environment
  const all = [{ name: site, url: `${url} (the first)` }, ...(await blog.otherSites.list())]
  const width = Math.max(...all.map(({ name }) => name.length))
  for (const entry of all) terminal.print(`${entry.name.padEnd(width)}  ${entry.url}`)
}

export async function removeSite({ blog, terminal }: BlogCommand, name: string): Promise<void> {
  const listed = await blog.otherSites.list()
  const url = listed.find((entry) => entry.name === name)?.url
  if (url === undefined) {
    const names = listed.map((entry) => entry.name).join(', ') || 'none'
    throw new CommandError(`there is no additional site "${name}"; additional sites: ${names}`)
  }
  terminal.printStderr(
    `${url} is no longer served. The data of ${name} is not deleted. To serve it again:\n` +
      `ringpost site add ${name} --url ${url}`,
  )
  await blog.otherSites.remove(name, systemActors.operator)
  terminal.print(`Removed ${name}.`)
}
