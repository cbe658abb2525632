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
import { failed, ok, usage, type ConsoleAnswer } from './answer.ts'
import { securityCommands, securityUsageOf } from './usage.ts'
import { compareText, unique } from '../../kernel/text.ts'
import { effectiveGrants, type Grant } from '../security/permissions.ts'
import { table, wrapNames, type Column } from './table.ts'
import { groupBy } from '../../kernel/group-by.ts'

type Options = Role['options']

/** @param argv - the arguments after `security`. */
export async function security(
  admin: SecurityAdmin,
  [verb = '', ...args]: readonly string[],
): Promise<ConsoleAnswer> {
  const [name = '', second = '', third = ''] = args
  const wrong = usage(...securityUsageOf(verb))
  const [least, most] = securityCommands.get(verb) ?? [Infinity, 0]
  if (args.length < least || args.length > most) return wrong
  switch (verb) {
    case 'status':
      return ok(statusOf(admin))
    case 'enable':
    case 'disable': {
      const refusals = await admin.enable(verb === 'enable')
      return refusals.length > 0 ? answerTo(refusals) : ok('ok', statusOf(admin))
    }
    case 'add-user':
    case 'add-group':
    case 'alter-user':
    case 'alter-group':
      return changeRole(admin, verb, args)
    case 'del-user':
    case 'del-group': {
      const refusals = await admin.delete(kindIn(verb), name)
      return answerTo(refusals, `Successfully deleted ${name}`)
    }
    case 'add-source': {
      const options = readOptions(args.slice(3))
      if (typeof options === 'string') return failed([options])
      const method = third.toLowerCase()
      const refusals = await admin.addSource(listed(name), second, method, options)
      return answerTo(refusals, 'Successfully added source')
    }
    case 'del-source':
      return answerTo(await admin.deleteSource(listed(name), second), 'Deleted source')
    case 'grant':
    case 'revoke':
      return (await changeGrant(admin, verb, args)) ?? wrong
    case 'print-users':
    case 'print-groups': {
      const { users, groups } = admin.state
      const roles = verb === 'print-users' ? users : groups
      return ok(...printRoles(admin, kindIn(verb), [...roles.values()]))
    }
    case 'print-user':
    case 'print-group':
      return printRole(admin, kindIn(verb), name)
    case 'print-grants':
      return showGrants(admin, name)
    case 'print-sources':
      return ok(...printSources(admin.state.sources))
    case 'ciphers':
      return ciphers(admin, args[0])
    default:
      return wrong
  }
}

const kindIn = (verb: string): 'group' | 'user' => (verb.includes('-group') ? 'group' : 'user')

const statusOf = ({ state }: SecurityAdmin): string => (state.isEnabled ? 'Enabled' : 'Disabled')

const listed = (names: string): readonly string[] => names.split(',').filter((name) => name !== '')

function answerTo(refusals: SecurityErrors, ...lines: readonly string[]): ConsoleAnswer {
  if (refusals.length === 0) return ok(...lines)
  const told = refusalLines(refusals)
  return failed(told.slice(0, -1), told.at(-1))
}

/** @returns the options, or an error message. */
function readOptions(words: readonly string[]): Options | string {
  const odd = words.find((word) => !word.includes('='))
  if (odd !== undefined) {
    return `Invalid option ${printTerm(chars(odd))}, options are of the form key=value`
  }
  return words.map((word) => {
    const at = word.indexOf('=')
    return [word.slice(0, at).toLowerCase(), word.slice(at + 1)]
  })
}

/** Applies the change and then prints the user or group, as Riak's script does. */
async function changeRole(
  admin: SecurityAdmin,
  verb: string,
  [name = '', ...words]: readonly string[],
): Promise<ConsoleAnswer> {
  const kind = kindIn(verb)
  const options = readOptions(words)
  const change =
    typeof options !== 'string'
      ? answerTo(await admin[verb.startsWith('add') ? 'add' : 'alter'](kind, name, options))
      : failed([options])
  const { stdout, exitCode } = printRole(admin, kind, name)
  return { stdout: change.stdout + stdout, exitCode: change.exitCode || exitCode }
}

function printRole(admin: SecurityAdmin, kind: 'group' | 'user', given: string): ConsoleAnswer {
  const name = given.toLowerCase()
  const { users, groups } = admin.state
  const role = (kind === 'user' ? users : groups).get(name)
  if (role === undefined) return answerTo([{ reason: `unknown_${kind}`, names: [name] }])
  return ok(...printRoles(admin, kind, [role]))
}

/** `<permissions> on any|<type> [bucket] to|from <users>`. @returns undefined if the arguments are invalid. */
async function changeGrant(
  admin: SecurityAdmin,
  verb: 'grant' | 'revoke',
  args: readonly string[],
): Promise<ConsoleAnswer | undefined> {
  const [wanted = '', on, type = '', ...rest] = args
  const [names = '', link, bucket] = rest.toReversed()
  if (on !== 'on' || link !== (verb === 'grant' ? 'to' : 'from')) return undefined
  const scope = bucket === undefined ? { type } : { type, bucket }
  const isAny = type === 'any' && bucket === undefined
  const where = isAny ? undefined : scope
  const refusals = await admin.grant(verb, listed(wanted), where, listed(names))
  return answerTo(refusals, `Successfully ${verb === 'grant' ? 'granted' : 'revoked'}`)
}

function showGrants(admin: SecurityAdmin, name: string): ConsoleAnswer {
  const roles = admin.rolesNamed(name)
  if (roles.length > 0) return ok(...roles.flatMap((role) => printGrants(admin, role)))
  return answerTo([{ reason: 'unknown_role', names: [name.toLowerCase()] }])
}

/** Like Riak on current Erlang releases, the node stores the list but leaves the choice of cipher to TLS. */
async function ciphers(admin: SecurityAdmin, wanted: string | undefined): Promise<ConsoleAnswer> {
  const known = new Set(getCiphers())
  const split = (list: string): readonly string[] => list.split(':').filter((name) => name !== '')
  const isKnown = (name: string): boolean => known.has(name.toLowerCase())
  if (wanted !== undefined) {
    if (!split(wanted).some(isKnown)) return failed(['No known or supported ciphers in list.'])
    await admin.setCiphers(wanted)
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
function refusalLines(refusals: SecurityErrors): readonly string[] {
  const terms = refusals.map(termOf)
  const [first] = terms
  const all =
    first === undefined || terms.length > 1
      ? tuple(atom('errors'), terms)
      : tuple(atom('error'), first)
  return [...refusals.map(sentenceOf), printTerm(all)]
}

function sentenceOf({ reason, names }: SecurityError): string {
  return securityErrorMessages[reason] + (names === undefined ? '' : `: ${names.join(', ')}`)
}

function termOf({ reason, names = [] }: SecurityError): Term {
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
      wrapNames(admin.groupsOf(`${kind}/${name}`).toSorted(), 20),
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
  const restOf = ({ cidr, method, options }: Source) => [
    printCidr(cidr),
    method,
    printOptions(options),
  ]
  const rows = groupBy(sources, (source) => JSON.stringify([source.user === 'all', restOf(source)]))
  const cells = [...rows.values()].map((same) => [
    wrapNames(same.map(({ user }) => user).toSorted(), 20),
    ...same.slice(0, 1).flatMap(restOf),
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
  const grants = effectiveGrants(role, admin.state.grants, (each) => admin.groupsOf(each))
  const placed = ({ on, permissions }: Grant): readonly string[] => [
    on?.type ?? '*',
    on?.bucket ?? '*',
    wrapNames(permissions.toSorted(), 40),
  ]
  const own = grants.filter((grant) => grant.role === role)
  const inherited = grants.filter((grant) => grant.role !== role)
  const group: Column = ['group', 20]
  const titled = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [`${title} permissions (${role})`, ...framed(lines)]
  return [
    ...titled(
      'Inherited',
      table(
        [group, ...grantColumns],
        inherited.map((grant) => [grant.role.replace('group/', ''), ...placed(grant)]),
      ),
    ),
    ...titled('Dedicated', table(grantColumns, own.map(placed))),
    ...titled('Cumulative', table(grantColumns, together(grants).map(placed))),
  ]
}

function together(grants: readonly Grant[]): readonly Grant[] {
  const scopes = groupBy(grants, ({ on }) => JSON.stringify([on?.type, on?.bucket]))
  return [...scopes.values()].map((same) => {
    return { role: '', on: same[0]?.on, permissions: unique(same.flatMap((of) => of.permissions)) }
  })
}

function printOptions(options: Role['options']): string {
  return printTerm(options.map(([name, value]) => tuple(chars(name), chars(value))))
}
