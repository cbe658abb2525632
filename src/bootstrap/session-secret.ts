/**
 * The secret that signs forms and sessions: SESSION_SECRET, or a file generated in the data folder on first startup.
 */

import { createHmac } from 'node:crypto'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Random } from '../kernel/ports.ts'
import { CommandError } from '../terminal/command-error.ts'
import type { Environment } from './environment.ts'
import { folderTrouble } from '../terminal/folder-trouble.ts'
import { systemCode } from '../kernel/errors.ts'

/**
 * @throws CommandError (2) with RIAK_NODES but no SESSION_SECRET, which all servers must share; (1) if the data folder
 *   cannot be written.
 */
export async function sessionSecret(
  environment: Pick<Environment, 'sessionSecret' | 'riakNodes' | 'dataFolder'>,
  random: Random,
): Promise<string> {
  if (environment.sessionSecret !== undefined) return environment.sessionSecret
  if (environment.riakNodes !== undefined) {
    throw new CommandError(
      'SESSION_SECRET is not set: it is required with RIAK_NODES, and must be the same on every server\x20' +
        '(32 characters or more, for example from: openssl rand -hex 32)',
      2,
    )
  }
  const made = Buffer.from(random.bytes(32)).toString('hex')
  return ownSecret(environment.dataFolder, made).catch((error: unknown) => {
    throw folderTrouble(environment.dataFolder, error)
  })
}

/**
 * Derives a per-site secret, so that one site's signatures are invalid on another. The primary site uses the server's
 * secret.
 */
export function siteSecret(secret: string, site: string): string {
  // defence: secrets-of-sites
  return createHmac('sha256', secret).update(`site ${site}`).digest('hex')
}

async function ownSecret(dataFolder: string, made: string): Promise<string> {
  const file = join(dataFolder, 'session-secret')
  await mkdir(dataFolder, { recursive: true, mode: 0o700 })
  try {
    // `wx`: if two servers start at the same time, one creates the file, and both read it.
    await writeFile(file, `${made}\n`, { mode: 0o600, flag: 'wx' })
    return made
  } catch (error) {
    if (systemCode(error) !== 'EEXIST') throw error
  }
  const kept = (await readFile(file, 'utf8')).trim()
  if (kept.length >= 32) return kept
  // A crash left the file incomplete: nothing was signed with it.
  await writeFile(file, `${made}\n`, { mode: 0o600 })
  return made
}
