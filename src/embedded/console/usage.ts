/**
 * Help for `riak-admin`. `help-texts.json` is copied from Riak, so it also lists unsupported commands.
 * Source: basho/riak rel/files/riak-admin.
 */

import { failed, ok, joinLines, type ConsoleResult } from './result.ts'
import helpTexts from './help-texts.json' with { type: 'json' }

export const adminUsage: string = joinLines(helpTexts.admin)

/** The ring size is fixed. */
export const resizeAdvice: readonly string[] = [
  'An embedded ring cannot be resized.',
  "For another size start a new cluster, then 'ringpost export' here and 'ringpost import' there.",
]

/** The legacy commands changed the ring immediately, without a plan. */
export function legacyCommandAdvice(command: string): readonly string[] {
  return [
    `'${command} -f' is not supported: stage the change with 'riak-admin cluster ${command}',`,
    "review 'riak-admin cluster plan', then run 'riak-admin cluster commit'.",
  ]
}

/** Riak's message for the commands that `cluster` replaced. */
export function deprecatedUsage(command: string): readonly string[] {
  return [
    `The '${command}' command has been deprecated in favor of the new `,
    "clustering commands provided by 'riak-admin cluster'. To continue ",
    `using the deprecated '${command}' command, use '${command} -f'`,
  ]
}

/** The argument count and syntax of each `security` subcommand. */
export const securityCommands: ReadonlyMap<
  string,
  readonly [minArgs: number, maxArgs: number, syntax?: string]
> = new Map([
  ['status', [0, 0]],
  ['enable', [0, 0]],
  ['disable', [0, 0]],
  ['add-user', [1, Infinity, '<user> [<option>=<value> [...]]']],
  ['add-group', [1, Infinity, '<group> [<option>=<value> [...]]']],
  ['alter-user', [2, Infinity, '<user> <option> [<option>=<value> [...]]']],
  ['alter-group', [2, Infinity, '<group> <option> [<option>=<value> [...]]']],
  ['del-user', [1, 1, '<user>']],
  ['del-group', [1, 1, '<user>']],
  ['add-source', [3, Infinity, 'all|<users> <CIDR> <source> [<option>=<value> [...]]']],
  ['del-source', [2, 2, 'all|<users> <CIDR>']],
  ['grant', [5, 6, '<permissions> on any|<type> [bucket] to <users>']],
  ['revoke', [5, 6, '<permissions> on any|<type> [bucket] from <users>']],
  ['print-users', [0, 0]],
  ['print-groups', [0, 0]],
  ['print-user', [1, 1, '<user>']],
  ['print-group', [1, 1, '<group>']],
  ['print-grants', [1, 1, '<user>']],
  ['print-sources', [0, 0]],
  ['ciphers', [0, 1]],
])

/** Returns the usage of a `security` subcommand, or the general help if it has no syntax entry. */
export function getSecurityUsage(subcommand: string): readonly string[] {
  const [, , syntax] = securityCommands.get(subcommand) ?? []
  if (syntax === undefined) return helpTexts.security
  return [`Usage: riak-admin security ${subcommand} ${syntax}`]
}

// Riak commands that an embedded node does not support. Each fails and suggests an alternative.

const unsupportedMessages: Readonly<Record<string, readonly string[]>> = helpTexts.missing

/** @returns `undefined` for a command that Riak does not have. */
export function missingCommand(
  command: string,
  args: readonly string[],
): ConsoleResult | undefined {
  const name = command === 'reip_manual' ? 'reip' : command.replaceAll('_', '-')
  // Matches the output of a real node when no repair is running.
  if (name === 'repair-2i' && args.join() === 'status') return ok('2i repair is not running')
  const message = unsupportedMessages[name]
  return message && failed(message)
}
