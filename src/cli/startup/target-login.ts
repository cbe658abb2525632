/** The credentials for the target of `ringpost migrate`. */

import type { RiakLogin } from '../../riak/riak-kv.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { readEnvironment, type Environment } from '../../assembly/startup/environment.ts'

const loginVariables = [
  'RIAK_USER',
  'RIAK_PASSWORD',
  'RIAK_TLS',
  'RIAK_TLS_CA',
  'RIAK_TLS_CERT',
  'RIAK_TLS_KEY',
]

/**
 * Reads TARGET_RIAK_USER and its companions. Without them, RIAK_USER applies unless it belongs to a source cluster.
 *
 * @throws CommandError (2) that names each invalid variable.
 */
export function readTargetLogin(
  { riakNodes, riakLogin }: Environment,
  from: Readonly<Record<string, string | undefined>> = process.env,
): RiakLogin | undefined {
  const variables = Object.fromEntries(loginVariables.map((name) => [name, from[`TARGET_${name}`]]))
  try {
    return readEnvironment(variables).riakLogin ?? (riakNodes === undefined ? riakLogin : undefined)
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    throw new CommandError(error.message.replaceAll(/\bRIAK_/g, 'TARGET_RIAK_'), 2, {
      cause: error,
    })
  }
}
