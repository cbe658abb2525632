/**
 * Users of a Riak in tests, and the certificates with which they and the nodes know each other.
 *
 * The authority is made when somebody asks for it: most tests have no users.
 */

import { hostname } from 'node:os'
import { permissions } from '../security/permissions.ts'
import type { Random, TlsIdentity } from '../../kernel/ports.ts'
import { createAuthority, type Authority, type Certificate } from './authority.ts'

export interface SecurityOptions {
  /** Keyed by name, in lower case. */
  readonly users: Readonly<Record<string, UserOptions>>
  /** What the nodes show to clients, in PEM; `ca` has signed it, and the users' certificates. Default: made for the test. */
  readonly tls?: TlsIdentity
}

export interface UserOptions {
  /** Without one the user signs in with `riak.certificate(name)`. */
  readonly password?: string
  /** As `riak admin` has them: `riak_kv.get,riak_kv.put on default shop`. Default: everything. */
  readonly grants?: readonly string[]
}

export class TestCertificates {
  readonly #random: Random
  readonly #nowMs: number
  readonly #hosts: readonly string[]
  readonly #given: TlsIdentity | undefined
  #authority: Authority | undefined
  #identity: Promise<TlsIdentity> | undefined

  /** @param host - where the nodes listen. @param given - instead of what is made here. */
  constructor(random: Random, nowMs: number, host: string, given: TlsIdentity | undefined) {
    this.#given = given
    this.#identity = given && Promise.resolve(given)
    this.#random = random
    this.#nowMs = nowMs
    this.#hosts = [...new Set(['localhost', '127.0.0.1', '::1', host, hostname()])]
  }

  #made(): Authority {
    this.#authority ??= createAuthority(this.#random, this.#nowMs)
    return this.#authority
  }

  get ca(): string {
    return this.#given?.ca ?? this.#made().ca
  }

  issue(user: string): Certificate {
    return this.#made().forUser(user)
  }

  /** The same for all nodes. */
  identity(): Promise<TlsIdentity> {
    this.#identity ??= this.#made()
      .forNode(this.#hosts)
      .then((certificate) => ({ ...certificate, ca: this.ca }))
    return this.#identity
  }
}

type Admin = (...words: readonly string[]) => Promise<string>

const everything = `${permissions.join(',')} on any`

/** @param admin - runs a command of `riak admin`. @param isKnown - of a user in a folder of an earlier start. */
export async function makeUsers(
  { users }: SecurityOptions,
  admin: Admin,
  isKnown: (name: string) => boolean,
): Promise<void> {
  const all = Object.entries(users)
  for (const [name, { password, grants = [everything] }] of all) {
    const option = password === undefined ? 'groups=' : `password=${password}`
    await admin('security', isKnown(name) ? 'alter-user' : 'add-user', name, option)
    const method = password === undefined ? 'certificate' : 'password'
    for (const network of ['0.0.0.0/0', '::/0']) {
      await admin('security', 'add-source', name, network, method)
    }
    for (const grant of grants) await admin('security', 'grant', ...grant.split(' '), 'to', name)
  }
  if (all.length > 0) await admin('security', 'enable')
}
