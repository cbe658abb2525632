/** Apps that write posts, by Micropub or MetaWeblog: a part of `Blog` (`blog.ts`). */

import type { AuthorView, Scope } from './account-verbs.ts'

/** What an account lets an app do. */
export interface AppGrant {
  /** The app's address, or a name for it. */
  readonly client: string
  /** Scopes of Micropub, such as `create`. */
  readonly grants: readonly string[]
}

/** Who holds a token: an app of an account, or any program with a token of the JSON API. */
export interface TokenHolder {
  /** SHA-256 of the token. */
  readonly id: string
  readonly name: string
  readonly scope: Scope
  /** With the account as it is now. Absent: it is a token of the JSON API. */
  readonly app?: AppGrant & { readonly account: AuthorView }
  /** The revision that it last read or wrote, by the id of the post. */
  readonly known: ReadonlyMap<string, string>
}

export interface Apps {
  /** @returns undefined where the account was closed, or has ended its sessions since. */
  accountOf(
    held: Pick<AuthorView, 'name' | 'account' | 'generation'>,
  ): Promise<AuthorView | undefined>
  /**
   * Makes a token that ends with the sessions of the account. `Tokens` lists and ends it; the JSON API does not take it.
   *
   * @param secret - 256 bits in base64url, which work once: a second call with them, on any server, ends the token.
   * @returns undefined for such a second call.
   */
  grant(
    account: AuthorView,
    app: AppGrant,
    secret?: string,
  ): Promise<{ readonly id: string; readonly token: string } | undefined>
  /** @returns undefined for a token that is not valid. */
  holder(token: string): Promise<TokenHolder | undefined>
  /** Remembers what the holder has of these posts, for the 500 latest posts. */
  remember(holder: TokenHolder, revisions: ReadonlyMap<string, string>): Promise<void>
}
