/**
 * Authentication and authorisation. The state is stored in cluster metadata, so all nodes share it.
 *
 *     authenticate ──▶ first source matching user and IP address ──▶ trust │ password │ certificate
 *     authorise ──▶ grants of the user and its groups ──▶ allowed │ permission denied
 *
 * See `security-admin.ts` for the admin commands and `src/common/adapters/` for TLS.
 *
 * Source: basho/riak_core src/riak_core_security.erl.
 */

import type { Random, TlsIdentity } from '../../common/ports.ts'
import { metaKeys } from '../objects/meta-keys.ts'
import { RiakError } from '../objects/requests.ts'
import type { BucketPropsMap } from '../ring/bucket-props.ts'
import type { ClusterMetadata } from '../ring/cluster-metadata.ts'
import {
  cidrContains,
  readSecurityState,
  type SecurityState,
  verifyPassword,
} from './security-state.ts'
import {
  effectiveGrants,
  isGranted,
  permissionDeniedMessage,
  type Permission,
} from './permissions.ts'

export interface Credentials {
  readonly user: string
  readonly password: Uint8Array
  readonly address: string
  /** The common name in the client's certificate. */
  readonly commonName: string | undefined
}

interface SecurityOptions {
  readonly random: Random
  /** Provides the node's TLS identity on first use. Without it, TLS is unavailable. */
  readonly tls?: (() => Promise<TlsIdentity>) | undefined
}

export class Security {
  readonly random: Random
  readonly tls: SecurityOptions['tls']
  readonly #metadata: ClusterMetadata
  #state: SecurityState | undefined

  /** @param metadata - already loaded. */
  constructor(metadata: ClusterMetadata, { random, tls }: SecurityOptions) {
    this.#metadata = metadata
    this.tls = tls
    this.random = random
    metadata.onChange(() => {
      this.#state = undefined
    })
  }

  get state(): SecurityState {
    this.#state ??= readSecurityState(this.#metadata)
    return this.#state
  }

  get isEnabled(): boolean {
    return this.state.isEnabled
  }

  async authenticate({ user, password, address, commonName }: Credentials): Promise<boolean> {
    const { users, sources } = this.state
    const record = users.get(user)
    const source = sources.find(
      (candidate) =>
        (candidate.user === 'all' || candidate.user === user) &&
        cidrContains(candidate.cidr, address),
    )
    if (record === undefined) return false
    switch (source?.method ?? 'none') {
      case 'trust':
        return true
      case 'password':
        return record.password !== undefined && (await verifyPassword(password, record.password))
      case 'certificate':
        return commonName?.toLowerCase() === user
      default:
        return false
    }
  }

  /** @throws RiakError if the user lacks a permission. */
  authorise(user: string, ...needed: readonly Permission[]): void {
    const grants = effectiveGrants(`user/${user}`, this.state.grants, (role) =>
      this.listGroups(role),
    )
    const missing = needed.find((permission) => !isGranted(permission, grants))
    if (missing === undefined) return
    const text = Buffer.from(permissionDeniedMessage(user, missing)).toString('latin1')
    throw new PermissionError(text)
  }

  /** @param role - `user/ann` or `group/writers`. */
  listGroups(role: string): readonly string[] {
    const { users, groups } = this.state
    const [kind, name = ''] = role.split('/', 2)
    const record = (kind === 'user' ? users : groups).get(name)
    return record?.groups.filter((group) => groups.has(group)) ?? []
  }

  /**
   * @param record - its kind and names.
   * @param props - undefined removes it.
   */
  async store(record: readonly string[], props: BucketPropsMap | undefined): Promise<void> {
    await this.#metadata.put(metaKeys.security(record), props)
  }
}

export class PermissionError extends RiakError {
  override readonly name = 'PermissionError'
}
