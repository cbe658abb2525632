/**
 * Authorisation: evaluates the grants of users and groups as Riak does.
 *
 *     user ──▶ its groups ──▶ their groups … ──▶ `all`      each with grants: permissions on any, a type, or a bucket
 *
 * Source: basho/riak_core src/riak_core_security.erl `accumulate_grants/4`, `match_grant/2`.
 */

/** A bucket type or a single bucket. A grant without a scope applies to everything. */
export interface Scope {
  readonly type: string
  readonly bucket?: string
}

/** A permission that a request requires. */
export interface Permission {
  /** Such as `riak_kv.get`. */
  readonly name: string
  /** If absent, the permission must be granted on `any`. */
  readonly on?: Scope
}

export interface Grant {
  /** `user/ann`, `group/writers`, `group/all`. */
  readonly role: string
  readonly on: Scope | undefined
  readonly permissions: readonly string[]
}

const kv = 'get put delete list_keys list_buckets mapreduce index get_preflist'
const core = 'get_bucket set_bucket get_bucket_type set_bucket_type'

export const permissions: readonly string[] = [
  ...kv.split(' ').map((name) => `riak_kv.${name}`),
  ...core.split(' ').map((name) => `riak_core.${name}`),
]

/**
 * Returns a role's direct and inherited grants.
 * @param getGroups - returns the existing groups that a role belongs to.
 */
export function effectiveGrants(
  role: string,
  grants: readonly Grant[],
  getGroups: (role: string) => readonly string[],
): readonly Grant[] {
  const roles = new Set(['group/all', role])
  // Iteration also visits the roles added along the way.
  for (const member of roles) for (const group of getGroups(member)) roles.add(`group/${group}`)
  return grants.filter((grant) => roles.has(grant.role))
}

export function isGranted({ name, on }: Permission, grants: readonly Grant[]): boolean {
  return grants.some((grant) => grant.permissions.includes(name) && covers(grant.on, on))
}

function covers(granted: Scope | undefined, on: Scope | undefined): boolean {
  if (granted === undefined) return true
  if (granted.type !== on?.type) return false
  return granted.bucket === undefined || granted.bucket === on.bucket
}

/** Formats Riak's error message. */
export function permissionDeniedMessage(user: string, { name, on }: Permission): string {
  const scope = on === undefined ? 'any' : [on.type, on.bucket ?? []].flat().join('/')
  return `Permission denied: User '${user}' does not have '${name}' on ${scope}`
}
