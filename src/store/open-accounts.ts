/** Opens the `Blog` operations on accounts and their credentials. */

import { ignoreUnsettled } from '../common/errors.ts'
import type { Blog } from './blog/blog.ts'
import type { StoreCore } from './objects/core.ts'
import type { BlogOptions } from './open-core.ts'
import type { StoredSite } from './site/sites.ts'
import type { AccountSource } from './accounts/account-source.ts'
import type { Revocations } from './accounts/revocations.ts'
import { openApps } from './accounts/apps.ts'
import { openAuthors } from './accounts/authors.ts'
import { openPasskeys } from './accounts/passkeys.ts'
import { openSessions } from './accounts/sessions.ts'
import { createTokenCache } from './accounts/token-access.ts'
import { openTokens } from './accounts/tokens.ts'

interface Parts {
  readonly core: StoreCore
  readonly options: BlogOptions
  readonly accounts: AccountSource
  readonly revocations: Revocations
  readonly settings: StoredSite
}

export function assembleAccounts({
  core,
  options,
  accounts,
  revocations,
  settings,
}: Parts): Pick<Blog, 'tokens' | 'apps' | 'authors' | 'sessions' | 'passkeys'> {
  const { site } = core
  const credentials = { ...core, accounts, revocations }
  const tokenOptions = { ...credentials, verified: createTokenCache(credentials) }
  return {
    tokens: openTokens(tokenOptions, settings.timeZone),
    apps: openApps(tokenOptions),
    authors: openAuthors({
      ...core,
      source: accounts,
      revocations,
      passwords: options.passwords,
      checkPasswordStrength: options.checkPasswordStrength,
      siteTitle: async () => (await settings.settings().catch(ignoreUnsettled))?.title ?? site,
    }),
    sessions: openSessions(credentials),
    passkeys: openPasskeys(accounts, core),
  }
}
