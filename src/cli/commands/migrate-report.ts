/** Prints the result of `ringpost migrate` and the operator's next steps. */

import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'

import type { Environment } from '../../assembly/startup/environment.ts'
import { ignoreMissing } from '../../common/errors.ts'
import { formatInteger, pluralise } from '../../common/encoding/text.ts'
import type { MigrationReport } from '../../import-export/migrate/migrate.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { quoteShellArgument } from '../../common/terminal/terminal.ts'
import type { StoreRequest } from '../../assembly/store/open-store.ts'

const formatCounts = (counts: Iterable<readonly [string, number]>): string =>
  Array.from(counts, ([name, count]) => `${name} ${formatInteger(count)}`).join(', ')

/** @throws CommandError (1) if objects differ although no server is known to be running. */
export async function printMigrationReport(
  { environment, terminal: { print } }: StoreRequest,
  { objects, changes, differences, preserved }: MigrationReport,
  {
    nodes,
    isServerRunning,
  }: { readonly nodes: readonly string[]; readonly isServerRunning: boolean },
): Promise<void> {
  print(`Source objects: ${formatCounts(objects)}`)
  print(`This pass: ${formatCounts(Object.entries(changes))}`)
  if (preserved > 0) print(`Preserved ${pluralise(preserved, 'change')} made on the target.`)
  print('')
  const changed = `${pluralise(differences, 'object')} changed during this pass`
  if (isServerRunning) {
    print(`Not final: the old server is still running${differences > 0 ? `, and ${changed}` : ''}.`)
    print(
      'Stop it (and `ringpost riak start`, if you use that), then run this command again for the final pass.',
    )
    print(
      'The new servers will need its SESSION_SECRET; the final pass explains how to carry it over.',
    )
    return
  }
  if (differences > 0) {
    print(`Not verified: ${changed}.`)
    print('Stop all servers that use the source, then run this command again.')
    throw new CommandError('', 1)
  }
  print(
    `Verified: the target has every object of the source${preserved > 0 ? ', merged with its own changes' : ''}.`,
  )
  if (environment.riakNodes !== undefined)
    print('If any server still uses the source, stop it and run this command again.')
  const steps = [
    describeSecret(environment),
    await describeDataFolder(environment.dataFolder),
    [
      `Start the new servers with RIAK_NODES=${nodes.join(',')}`,
      'Keep the other variables, especially RINGPOST_SITE and RINGPOST_URL (passkeys are bound to its host).',
    ],
    ['Run `ringpost doctor` with the same variables.'],
    ['Do not start a server on the source again: it would send emails and webhooks twice.'],
  ]
  print('\nNext steps:')
  for (const [index, lines] of steps.entries()) print(`${index + 1}. ${lines.join('\n   ')}`)
}

function describeSecret({ dataFolder, riakNodes }: Environment): readonly string[] {
  const file = join(dataFolder, 'session-secret')
  const reason =
    "Give every new server the old server's SESSION_SECRET, or unsubscribe, invitation and preview links will break."
  if (riakNodes !== undefined || !existsSync(file)) return [reason]
  return [
    reason,
    'If the old server ran without that variable, use the secret that it generated:',
    `export SESSION_SECRET="$(cat ${quoteShellArgument(file)})"`,
  ]
}

async function describeDataFolder(dataFolder: string): Promise<readonly string[]> {
  const views = join(dataFolder, 'views')
  const entries = await readdir(views, { recursive: true, withFileTypes: true }).catch(
    ignoreMissing,
  )
  const hasJournals = entries?.some((entry) => entry.isFile()) === true
  return [
    hasJournals
      ? `Copy ${views} to the data folder of one new server. It holds page views that were not stored yet.`
      : 'No other files need to be copied from the data folder.',
    'search/, pages/, state/ and sites.json are rebuilt. Upload any unfinished import again.',
  ]
}
