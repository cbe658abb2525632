/** Account roles. Each has all permissions of those with a lower rank. */

export type Role = 'admin' | 'editor' | 'author' | 'contributor'

/** `none` is a closed account. Forms contain these numbers (`role-version.ts`), so they must not change. */
export const roleRanks: Readonly<Record<Role | 'none', number>> = {
  admin: 4,
  editor: 3,
  author: 2,
  contributor: 1,
  none: 0,
}

/** Highest first. */
export const roles: readonly Role[] = Object.keys(roleRanks).filter(
  (name): name is Role => name !== 'none',
)

export function hasRole(role: Role | 'none', needed: Role | 'none'): boolean {
  return roleRanks[role] >= roleRanks[needed]
}
