/**
 * Changes to users, groups, sources and grants, as `riak admin security` makes them.
 * Source: basho/riak_core src/riak_core_security.erl.
 */

import type { BucketPropsMap, PropValue } from '../ring/bucket-props.ts'
import {
  parseCidr,
  printCidr,
  type Role,
  type SecurityState,
  hashPassword,
} from './security-state.ts'
import { permissions, type Scope } from './permissions.ts'
import type { Security } from './security.ts'

/** The message for each error reason. */
export const securityErrorMessages = {
  duplicate_roles: "Ambiguous names need to be prefixed with 'user/' or 'group/'",
  illegal_name_char: 'Illegal character(s) in name',
  invalid_cidr:
    'Expected a network in CIDR notation, such as 10.0.0.0/8, 127.0.0.1/32 or ::1/128, not',
  no_certificate:
    "This node has no TLS certificate, so clients could not authenticate. To use security, run 'ringpost riak start --bare' or '--in-memory'.",
  pam: 'The pam source is not supported. An embedded node supports password, certificate and trust.',
  reserved_name: 'This name is reserved for system use',
  role_exists: 'This name is already in use',
  unknown_group: 'Group not recognized',
  unknown_groups: 'Group(s) not recognized',
  unknown_permission: 'Permission not recognized',
  unknown_role: 'Name not recognized',
  unknown_roles: 'Name(s) not recognized',
  unknown_user: 'User not recognized',
  unknown_users: 'User(s) not recognized',
} as const

/** The reason a command was rejected, and the names involved. */
export interface SecurityError {
  readonly reason: keyof typeof securityErrorMessages
  readonly names?: readonly string[]
}

/** Empty on success. */
export type SecurityErrors = readonly SecurityError[]

type Kind = 'group' | 'user'
type Options = Role['options']

const done: SecurityErrors = []
const reserved = new Set(['all', 'on', 'to', 'from', 'any'])
/** The characters Riak forbids, plus `/`, the separator in `user/ann`. */
const illegal = /[\u0000-,/:-?\u007f-\u00bf]/

export class SecurityAdmin {
  readonly #security: Security

  constructor(security: Security) {
    this.#security = security
  }

  get state(): SecurityState {
    return this.#security.state
  }

  listGroups(role: string): readonly string[] {
    return this.#security.listGroups(role)
  }

  async enable(isEnabled: boolean): Promise<SecurityErrors> {
    const { tls } = this.#security
    // Without a certificate no client could authenticate.
    if (isEnabled && tls === undefined) return reject('no_certificate')
    if (isEnabled) await tls?.()
    await this.#security.store(['enabled'], new Map([['value', isEnabled]]))
    return done
  }

  async setCiphers(list: string): Promise<void> {
    await this.#security.store(['ciphers'], new Map([['value', list]]))
  }

  async add(kind: Kind, input: string, options: Options): Promise<SecurityErrors> {
    const name = input.toLowerCase()
    if (reserved.has(name)) return reject('reserved_name')
    if (illegal.test(name)) return reject('illegal_name_char')
    if (this.#roles(kind).has(name)) return reject('role_exists')
    return this.#store(kind, { name, groups: [], options: [] }, options)
  }

  async alter(kind: Kind, input: string, options: Options): Promise<SecurityErrors> {
    if (input === 'all') return reject('reserved_name')
    const role = this.#roles(kind).get(input.toLowerCase())
    if (role === undefined) return reject(`unknown_${kind}`, input.toLowerCase())
    return this.#store(kind, role, options)
  }

  async #store(kind: Kind, role: Role, changes: Options): Promise<SecurityErrors> {
    const input = new Map(changes)
    const requested = input
      .get('groups')
      ?.split(',')
      .filter((name) => name !== '' && name !== 'all')
    const groups = requested?.map((name) => name.toLowerCase()) ?? role.groups
    const unknown = groups.filter((name) => !this.state.groups.has(name))
    if (requested !== undefined && unknown.length > 0) return reject('unknown_groups', ...unknown)
    const password = input.get('password')
    const hashed = kind === 'user' && password !== undefined
    const hash = hashed ? await hashPassword(password, this.#security.random) : role.password
    input.delete('groups')
    if (hashed) input.delete('password')
    const props: [string, PropValue][] = [
      ['groups', groups],
      ['options', [...new Map([...role.options, ...input])]],
      ...(hash === undefined ? [] : Object.entries<string | number>({ ...hash })),
    ]
    await this.#security.store([kind, role.name], new Map(props))
    return done
  }

  /** Also deletes the role's grants and sources, so that a later role with the same name does not inherit them. */
  async delete(kind: Kind, input: string): Promise<SecurityErrors> {
    if (input === 'all') return reject('reserved_name')
    const name = input.toLowerCase()
    if (!this.#roles(kind).has(name)) return reject(`unknown_${kind}`, name)
    const { grants, sources, users, groups } = this.state
    for (const { role, on } of grants) {
      if (role === `${kind}/${name}`) await this.#security.store(grantRecord(role, on), undefined)
    }
    if (kind === 'user') {
      for (const { user, cidr } of sources) {
        if (user !== name) continue
        await this.#security.store(['source', name, printCidr(cidr)], undefined)
      }
    } else {
      for (const roleKind of ['user', 'group'] as const) {
        for (const role of (roleKind === 'user' ? users : groups).values()) {
          if (!role.groups.includes(name)) continue
          const remaining = role.groups.filter((group) => group !== name)
          await this.#store(roleKind, { ...role, groups: remaining }, [])
        }
      }
    }
    await this.#security.store([kind, name], undefined)
    return done
  }

  /** @param names - users, or `all`. */
  async addSource(
    names: readonly string[],
    network: string,
    method: string,
    options: Options,
  ): Promise<SecurityErrors> {
    const cidr = parseCidr(network)
    if (cidr === undefined) return reject('invalid_cidr', network)
    if (method === 'pam') return reject('pam')
    const users = names.map((name) => name.toLowerCase())
    const unknown = isAll(users) ? [] : users.filter((name) => !this.state.users.has(name))
    if (unknown.length > 0) return reject('unknown_users', ...unknown)
    const props: BucketPropsMap = new Map<string, PropValue>([
      ['method', method],
      ['options', options],
    ])
    for (const user of users) await this.#security.store(['source', user, printCidr(cidr)], props)
    return done
  }

  /** As in Riak, deleting a nonexistent source succeeds. */
  async deleteSource(names: readonly string[], network: string): Promise<SecurityErrors> {
    const cidr = parseCidr(network)
    if (cidr === undefined) return reject('invalid_cidr', network)
    for (const name of names) {
      const user = name.toLowerCase()
      const exists = this.state.sources.some(
        (source) => source.user === user && printCidr(source.cidr) === printCidr(cidr),
      )
      if (exists) await this.#security.store(['source', user, printCidr(cidr)], undefined)
    }
    return done
  }

  /** @param names - users and groups; `user/ann` where a group has the same name. */
  async grant(
    change: 'grant' | 'revoke',
    requested: readonly string[],
    on: Scope | undefined,
    names: readonly string[],
  ): Promise<SecurityErrors> {
    const found = isAll(names) ? [['group/all']] : names.map((name) => this.rolesNamed(name))
    const namesWith = (count: number): readonly string[] =>
      names
        .filter((_, at) => found[at]?.length === count)
        .map((name) => name.toLowerCase().replace(/^(?:user|group)\//, ''))
    const unknown = namesWith(0)
    const ambiguous = namesWith(2)
    const unknownPermission = requested.find((permission) => !permissions.includes(permission))
    const errors = [
      ...(unknown.length > 0 ? reject('unknown_roles', ...unknown) : []),
      ...(ambiguous.length > 0 ? reject('duplicate_roles', ...ambiguous) : []),
      ...(unknownPermission === undefined ? [] : reject('unknown_permission', unknownPermission)),
    ]
    if (errors.length > 0) return errors
    for (const role of found.flat()) {
      const before = this.state.grants.find(
        (grant) =>
          grant.role === role &&
          String(grantRecord(role, grant.on)) === String(grantRecord(role, on)),
      )
      const unaffected =
        before?.permissions.filter((permission) => !requested.includes(permission)) ?? []
      const after = change === 'grant' ? [...unaffected, ...requested].toSorted() : unaffected
      if (before === undefined && after.length === 0) continue
      const props = after.length === 0 ? undefined : new Map([['permissions', after]])
      await this.#security.store(grantRecord(role, on), props)
    }
    return done
  }

  /** @returns whichever of `user/NAME` and `group/NAME` exist. */
  rolesNamed(input: string): readonly string[] {
    const [, prefix, name = ''] = /^(?:(user|group)\/)?(.*)$/s.exec(input.toLowerCase()) ?? []
    const kinds = (['user', 'group'] as const).filter((kind) => (prefix ?? kind) === kind)
    return kinds.filter((kind) => this.#roles(kind).has(name)).map((kind) => `${kind}/${name}`)
  }

  #roles(kind: Kind): ReadonlyMap<string, Role> {
    return kind === 'user' ? this.state.users : this.state.groups
  }
}

function reject(reason: SecurityError['reason'], ...names: readonly string[]): SecurityErrors {
  return [{ reason, ...(names.length > 0 && { names }) }]
}

function isAll(names: readonly string[]): boolean {
  return names.length === 1 && names[0] === 'all'
}

function grantRecord(role: string, on: Scope | undefined): readonly string[] {
  const [kind = '', name = ''] = role.split('/', 2)
  return ['grant', kind, name, ...(on === undefined ? [] : [on.type, on.bucket ?? []].flat())]
}
