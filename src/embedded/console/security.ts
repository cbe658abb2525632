/**
 * `riak admin security …`: users, groups, sources and grants, with the same output as Riak.
 *
 * Rows are sorted by name, and sources by precedence. Riak prints both in hash table order.
 *
 * Source: basho/riak rel/files/riak-admin; basho/riak_core src/riak_core_console.erl.
 */

import { getCiphers } from 'node:tls'
import {
  type SecurityErrors,
  type SecurityAdmin,
  type SecurityError,
  securityErrorMessages,
} from '../security/security-admin.ts'
import { type Role, type Source, printCidr } from '../security/security-state.ts'
import { chars, atom, tuple, type Term } from '../terms/external-term.ts'
import { printTerm } from '../terms/print-term.ts'
import { failed, ok, usage, type ConsoleResult } from './result.ts'
import { securityCommands, getSecurityUsage } from './usage.ts'
import { compareText, unique } from '../../common/encoding/text.ts'
import { effectiveGrants, type Grant } from '../security/permissions.ts'
import { table, wrapNames, type Column } from './table.ts'

type Options = Role['options']

/** @param argv - the arguments after `security`. */
export async function security(
  admin: SecurityAdmin,
  [subcommand = '', ...args]: readonly string[],
): Promise<ConsoleResult> {
  const [name = '', second = '', third = ''] = args
  const usageError = usage(...getSecurityUsage(subcommand))
  const [minArgs, maxArgs] = securityCommands.get(subcommand) ?? [Infinity, 0]
  if (args.length < minArgs || args.length > maxArgs) return usageError
  switch (subcommand) {
    case 'status':
      return ok(formatStatus(admin))
    case 'enable':
    case 'disable': {
      const errors = await admin.enable(subcommand === 'enable')
      return errors.length > 0 ? toResult(errors) : ok('ok', formatStatus(admin))
    }
    case 'add-user':
    case 'add-group':
    case 'alter-user':
    case 'alter-group':
      return changeRole(admin, subcommand, args)
    case 'del-user':
    case 'del-group': {
      const errors = await admin.delete(getRoleKind(subcommand), name)
      return toResult(errors, `Successfully deleted ${name}`)
    }
    case 'add-source': {
      const options = readOptions(args.slice(3))
      if (typeof options === 'string') return failed([options])
      const method = third.toLowerCase()
      const errors = await admin.addSource(splitNames(name), second, method, options)
      return toResult(errors, 'Successfully added source')
    }
    case 'del-source':
      return toResult(await admin.deleteSource(splitNames(name), second), 'Deleted source')
    case 'grant':
    case 'revoke':
      return (await changeGrant(admin, subcommand, args)) ?? usageError
    case 'print-users':
    case 'print-groups': {
      const { users, groups } = admin.state
      const roles = subcommand === 'print-users' ? users : groups
      return ok(...printRoles(admin, getRoleKind(subcommand), [...roles.values()]))
    }
    case 'print-user':
    case 'print-group':
      return printRole(admin, getRoleKind(subcommand), name)
    case 'print-grants':
      return showGrants(admin, name)
    case 'print-sources':
      return ok(...printSources(admin.state.sources))
    case 'ciphers':
      return ciphers(admin, args[0])
    default:
      return usageError
  }
}

const getRoleKind = (subcommand: string): 'group' | 'user' =>
  subcommand.includes('-group') ? 'group' : 'user'

const formatStatus = ({ state }: SecurityAdmin): string =>
  state.isEnabled ? 'Enabled' : 'Disabled'

const splitNames = (names: string): readonly string[] =>
  names.split(',').filter((name) => name !== '')

function toResult(errors: SecurityErrors, ...lines: readonly string[]): ConsoleResult {
  if (errors.length === 0) return ok(...lines)
  const errorLines = formatErrors(errors)
  return failed(errorLines.slice(0, -1), errorLines.at(-1))
}

/** @returns the options, or an error message. */
function readOptions(args: readonly string[]): Options | string {
  const malformed = args.find((arg) => !arg.includes('='))
  if (malformed !== undefined) {
    return `Invalid option ${printTerm(chars(malformed))}, options are of the form key=value`
  }
  return args.map((arg) => {
    const at = arg.indexOf('=')
    return [arg.slice(0, at).toLowerCase(), arg.slice(at + 1)]
  })
}

/** Applies the change and then prints the user or group, as Riak's script does. */
async function changeRole(
  admin: SecurityAdmin,
  subcommand: string,
  [name = '', ...args]: readonly string[],
): Promise<ConsoleResult> {
  const kind = getRoleKind(subcommand)
  const options = readOptions(args)
  const change =
    typeof options !== 'string'
      ? toResult(await admin[subcommand.startsWith('add') ? 'add' : 'alter'](kind, name, options))
      : failed([options])
  const { stdout, exitCode } = printRole(admin, kind, name)
  return { stdout: change.stdout + stdout, exitCode: change.exitCode || exitCode }
}

function printRole(admin: SecurityAdmin, kind: 'group' | 'user', given: string): ConsoleResult {
  const name = given.toLowerCase()
  const { users, groups } = admin.state
  const role = (kind === 'user' ? users : groups).get(name)
  if (role === undefined) return toResult([{ reason: `unknown_${kind}`, names: [name] }])
  return ok(...printRoles(admin, kind, [role]))
}

/**
 * `<permissions> on any|<type> [bucket] to|from <users>`.
 * @returns undefined if the arguments are invalid.
 */
async function changeGrant(
  admin: SecurityAdmin,
  subcommand: 'grant' | 'revoke',
  args: readonly string[],
): Promise<ConsoleResult | undefined> {
  const [requested = '', on, type = '', ...rest] = args
  const [names = '', link, bucket] = rest.toReversed()
  if (on !== 'on' || link !== (subcommand === 'grant' ? 'to' : 'from')) return undefined
  const scope = bucket === undefined ? { type } : { type, bucket }
  const isAny = type === 'any' && bucket === undefined
  const where = isAny ? undefined : scope
  const errors = await admin.grant(subcommand, splitNames(requested), where, splitNames(names))
  return toResult(errors, `Successfully ${subcommand === 'grant' ? 'granted' : 'revoked'}`)
}

function showGrants(admin: SecurityAdmin, name: string): ConsoleResult {
  const roles = admin.rolesNamed(name)
  if (roles.length > 0) return ok(...roles.flatMap((role) => printGrants(admin, role)))
  return toResult([{ reason: 'unknown_role', names: [name.toLowerCase()] }])
}

/** Like Riak on current Erlang releases, the node stores the list but leaves the choice of cipher to TLS. */
async function ciphers(
  admin: SecurityAdmin,
  requested: string | undefined,
): Promise<ConsoleResult> {
  const known = new Set(getCiphers())
  const split = (list: string): readonly string[] => list.split(':').filter((name) => name !== '')
  const isKnown = (name: string): boolean => known.has(name.toLowerCase())
  if (requested !== undefined) {
    if (!split(requested).some(isKnown)) return failed(['No known or supported ciphers in list.'])
    await admin.setCiphers(requested)
  }
  const list = admin.state.ciphers ?? [...known].join(':').toUpperCase()
  const names = split(list)
  const valid = names.filter(isKnown)
  const others = names.filter((name) => !isKnown(name))
  const section = (title: string, content: string): readonly string[] => [title, '', content, '']
  return ok(
    ...section('Configured ciphers', list),
    ...section(`Valid ciphers(${valid.length})`, valid.join(':')),
    ...(others.length === 0
      ? []
      : section(`Unknown/Unsupported ciphers(${others.length})`, others.join(':'))),
  )
}

/*
 * Errors of `riak admin security`: a readable message, followed by Riak's error term.
 * Source: basho/riak_core src/riak_core_console.erl `security_error_xlate/1`.
 */

/** Returns one line per error, then one Erlang term for all of them. */
function formatErrors(errors: SecurityErrors): readonly string[] {
  const terms = errors.map(errorToTerm)
  const [first] = terms
  const all =
    first === undefined || terms.length > 1
      ? tuple(atom('errors'), terms)
      : tuple(atom('error'), first)
  return [...errors.map(formatError), printTerm(all)]
}

function formatError({ reason, names }: SecurityError): string {
  return securityErrorMessages[reason] + (names === undefined ? '' : `: ${names.join(', ')}`)
}

function errorToTerm({ reason, names = [] }: SecurityError): Term {
  const [name = ''] = names
  if (names.length === 0) return atom(reason)
  if (reason === 'unknown_permission' || reason === 'invalid_cidr') {
    return tuple(atom(reason), chars(name))
  }
  const binaries = names.map((each) => Buffer.from(each))
  return tuple(atom(reason), reason.endsWith('s') ? binaries : Buffer.from(name))
}

/*
 * The tables of `riak admin security print-…`.
 * Source: basho/riak_core src/riak_core_security.erl.
 */

/** Surrounds a table with blank lines. */
function framed(lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', ...lines, '']
}

function printRoles(
  admin: SecurityAdmin,
  kind: 'group' | 'user',
  roles: readonly Role[],
): readonly string[] {
  const isUser = kind === 'user'
  const columns: readonly Column[] = [
    [isUser ? 'username' : 'group', 10],
    ['member of', 15],
    ...(isUser ? [['password', 40] as const] : []),
    ['options', 30],
  ]
  const rows = roles
    .toSorted((a, b) => compareText(a.name, b.name))
    .map(({ name, password, options }) => [
      name,
      wrapNames(admin.listGroups(`${kind}/${name}`).toSorted(), 20),
      ...(isUser ? [password?.hash ?? ''] : []),
      printOptions(options),
    ])
  return framed(table(columns, rows))
}

const sourceColumns: readonly Column[] = [
  ['users', 20],
  ['cidr', 10],
  ['source', 10],
  ['options', 10],
]

/** Users with the same source share a row; `all` has its own. */
function printSources(sources: readonly Source[]): readonly string[] {
  const sourceCells = ({ cidr, method, options }: Source) => [
    printCidr(cidr),
    method,
    printOptions(options),
  ]
  const rows = Map.groupBy(sources, (source) =>
    JSON.stringify([source.user === 'all', sourceCells(source)]),
  )
  const cells = [...rows.values()].map((group) => [
    wrapNames(group.map(({ user }) => user).toSorted(), 20),
    ...group.slice(0, 1).flatMap(sourceCells),
  ])
  return framed(table(sourceColumns, cells))
}

const grantColumns: readonly Column[] = [
  ['type', 10],
  ['bucket', 10],
  ['grants', 40],
]

/** Prints three tables: inherited, direct and cumulative grants. */
function printGrants(admin: SecurityAdmin, role: string): readonly string[] {
  const grants = effectiveGrants(role, admin.state.grants, (each) => admin.listGroups(each))
  const grantCells = ({ on, permissions }: Grant): readonly string[] => [
    on?.type ?? '*',
    on?.bucket ?? '*',
    wrapNames(permissions.toSorted(), 40),
  ]
  const direct = grants.filter((grant) => grant.role === role)
  const inherited = grants.filter((grant) => grant.role !== role)
  const group: Column = ['group', 20]
  const titled = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [`${title} permissions (${role})`, ...framed(lines)]
  return [
    ...titled(
      'Inherited',
      table(
        [group, ...grantColumns],
        inherited.map((grant) => [grant.role.replace('group/', ''), ...grantCells(grant)]),
      ),
    ),
    ...titled('Dedicated', table(grantColumns, direct.map(grantCells))),
    ...titled('Cumulative', table(grantColumns, mergeGrants(grants).map(grantCells))),
  ]
}

function mergeGrants(grants: readonly Grant[]): readonly Grant[] {
  const scopes = Map.groupBy(grants, ({ on }) => JSON.stringify([on?.type, on?.bucket]))
  return [...scopes.values()].map((group) => {
    return {
      role: '',
      on: group[0]?.on,
      permissions: unique(group.flatMap((grant) => grant.permissions)),
    }
  })
}

function printOptions(options: Role['options']): string {
  return printTerm(options.map(([name, value]) => tuple(chars(name), chars(value))))
}
