/**
 * The secret that signs forms and sessions: SESSION_SECRET, or a file generated in the data folder on first startup.
 */

import { createHmac } from 'node:crypto'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Random } from '../../common/ports.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { Environment } from './environment.ts'
import { explainFolderError } from '../../common/terminal/folder-errors.ts'
import { systemCode } from '../../common/errors.ts'

/**
 * @throws CommandError (2) with RIAK_NODES but no SESSION_SECRET, which all servers must share; (1) if the data folder
 *   cannot be written.
 */
export async function loadSessionSecret(
  environment: Pick<Environment, 'sessionSecret' | 'riakNodes' | 'dataFolder'>,
  random: Random,
): Promise<string> {
  if (environment.sessionSecret !== undefined) return environment.sessionSecret
  if (environment.riakNodes !== undefined) {
    throw new CommandError(
      'SESSION_SECRET is not set: it is required with RIAK_NODES, and must be the same on every server ' +
        '(32 characters or more, for example from: openssl rand -hex 32)',
      2,
    )
  }
  const generated = Buffer.from(random.bytes(32)).toString('hex')
  return readOrCreateSecret(environment.dataFolder, generated).catch((error: unknown) => {
    throw explainFolderError(environment.dataFolder, error)
  })
}

/**
 * Derives a per-site secret, so that one site's signatures are invalid on another. The primary site uses the server's
 * secret.
 */
export function siteSecret(secret: string, site: string): string {
  // defence: per-site-secrets
  return createHmac('sha256', secret).update(`site ${site}`).digest('hex')
}

async function readOrCreateSecret(dataFolder: string, generated: string): Promise<string> {
  const file = join(dataFolder, 'session-secret')
  await mkdir(dataFolder, { recursive: true, mode: 0o700 })
  try {
    // `wx`: if two servers start at the same time, one creates the file, and both read it.
    await writeFile(file, `${generated}\n`, { mode: 0o600, flag: 'wx' })
    return generated
  } catch (error) {
    if (systemCode(error) !== 'EEXIST') throw error
  }
  const stored = (await readFile(file, 'utf8')).trim()
  if (stored.length >= 32) return stored
  // A crash left the file incomplete: nothing was signed with it.
  await writeFile(file, `${generated}\n`, { mode: 0o600 })
  return generated
}
