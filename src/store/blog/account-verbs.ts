/** API tokens, accounts, sessions, apps and passkeys: a part of `Blog` (`blog.ts`). */

import type { Passkey } from '../../../buckets/authors/passkeys.ts'
import type { RevisionAccess } from '../../../buckets/tokens/accesses.ts'

export type Scope = 'read' | 'write' | 'admin'

export interface TokenInput {
  /** Revisions and moderation that are made with the token carry this name. */
  readonly name: string
  readonly scope: Scope
  /** ISO 8601; null or absent: it never expires. */
  readonly expiresAt?: string | null
  /** 256 random bits in base64url: a repeated request makes the same token. Absent: the store draws them. */
  readonly secret?: string
}

/** What is shown of a token later; never the token itself. */
export interface TokenView {
  /** SHA-256 of the token. */
  readonly id: string
  readonly name: string
  readonly scope: Scope
  /** Times in ISO 8601 UTC. */
  readonly createdAt: string
  readonly expiresAt: string | null
  /** Exact to the hour; null: never, as far as is known. */
  readonly usedAt: string | null
  /** The address or name of the app that the account `name` has let in. Absent: a token of the JSON API. */
  readonly app?: string
}

export interface Tokens {
  /**
   * @returns the token itself, once; only its hash is stored.
   * @throws InvalidInputError; OperationError `BLOG_KEY_REUSED` where the secret belongs to another token.
   */
  create(input: TokenInput): Promise<TokenView & { readonly token: string }>
  /** Valid tokens, newest first. */
  list(): Promise<readonly TokenView[]>
  /** `admin` includes `write`, which includes `read`. */
  authenticate(token: string): Promise<{ readonly name: string; readonly scope: Scope } | undefined>
  /** Revokes it; other servers notice within seconds. @returns false where there is no such token. */
  end(id: string): Promise<boolean>
}

export type Role = 'admin' | 'editor' | 'author'

/** An account, without its password. */
export interface AuthorView {
  /** The name to sign in with: lower case, unique. */
  readonly name: string
  /** Id of the account: a name can be given to a new account later. */
  readonly account: string
  /** `none`: closed. */
  readonly role: Role | 'none'
  /** False: invited, and has not chosen one yet. */
  readonly hasPassword: boolean
  readonly displayName: string
  readonly email: string
  readonly url: string
  /** ISO 8601 UTC. */
  readonly createdAt: string
  /** A new one ends every session that carries the old one. */
  readonly generation: string
  /** Accounts of this name from another server, made at the same time: disabled (`buckets/authors/bucket.ts`). */
  readonly setAside: readonly { readonly account: string; readonly createdAt: string }[]
}

/** What people may change of their own account without typing the password. */
export type AuthorProfile = Pick<AuthorView, 'displayName' | 'email' | 'url'>

export interface Authors {
  /**
   * Creates an account, or reopens a closed one with this password and role.
   *
   * @throws InvalidInputError; for a name that is taken it names the field `name`.
   */
  add(
    input: {
      readonly name: string
      readonly role: Role
      /** Absent: nobody can sign in until one is set. */
      readonly password?: string
    } & Partial<AuthorProfile>,
    by: string,
  ): Promise<AuthorView>
  /** Closed ones too. */
  read(name: string): Promise<AuthorView | undefined>
  /** Sorted by name; closed ones too. */
  list(): Promise<readonly AuthorView[]>
  /** Those of these other sites where an account of this name has a role. */
  sitesOf(name: string, sites: readonly string[]): Promise<readonly string[]>
  /**
   * @returns the account where the password is right and it is not closed. A wrong name takes as long as a
   *   wrong password.
   * @throws OperationError `BLOG_OVERLOADED` where too many wait to be checked.
   */
  verify(name: string, password: string): Promise<AuthorView | undefined>
  /** @returns undefined where there is no such account; so do the methods below. */
  change(name: string, profile: Partial<AuthorProfile>, by: string): Promise<AuthorView | undefined>
  /** Ends every session of the account, as `setRole` and `close` do. @throws InvalidInputError */
  setPassword(name: string, password: string, by: string): Promise<AuthorView | undefined>
  /** Reopens a closed account. With `reopen: false`, a closed account is returned unchanged. */
  setRole(
    name: string,
    role: Role,
    by: string,
    options?: { readonly reopen?: boolean },
  ): Promise<AuthorView | undefined>
  close(name: string, by: string): Promise<AuthorView | undefined>
}

/** A session as its owner sees it. */
export interface SessionView {
  /** SHA-256 of the cookie's value. */
  readonly id: string
  /** Times in ISO 8601 UTC. */
  readonly startedAt: string
  /** Exact to the hour. */
  readonly seenAt: string
  /** The browser's User-Agent. */
  readonly agent: string
}

export interface Sessions {
  /** @returns the cookie's value, once: only its hash is stored. */
  start(
    account: AuthorView,
    about: { readonly agent: string },
  ): Promise<{ readonly token: string; readonly id: string }>
  /**
   * The account of a session, as it is now.
   *
   * @throws StoreError where the store does not answer. A session that was valid on this server within the
   *   last hour stays valid meanwhile.
   */
  authenticate(
    token: string,
  ): Promise<{ readonly id: string; readonly account: AuthorView } | undefined>
  /** On this server at once, on others within 5 s. @returns false where the session is not this account's. */
  end(name: string, id: string): Promise<boolean>
  /** Ends all sessions of an account. @returns undefined where there is no such account. */
  endAll(name: string, by: string): Promise<AuthorView | undefined>
  /** Newest first. */
  list(account: AuthorView): Promise<readonly SessionView[]>
}

/* Apps that write posts, by Micropub or MetaWeblog. */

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
  /** Its recent reads and saves, oldest first. */
  readonly accesses?: readonly RevisionAccess[]
  /** Nodes are down or recovering, so `accesses` may lack what other servers have recorded. */
  readonly mayMissAccesses?: boolean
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
  /** Remembers what the holder has of these posts, for the 500 latest posts, and adds to its `accesses`. */
  remember(
    holder: TokenHolder,
    revisions: ReadonlyMap<string, string>,
    accesses?: readonly RevisionAccess[],
  ): Promise<void>
}

/** Passkeys of accounts. Signatures are checked by the caller. */
export type { Passkey }

export interface Passkeys {
  /** The oldest first; none of a closed or unknown account. */
  of(name: string): Promise<readonly Passkey[]>
  /** @returns false where the account has too many, or has removed this one before. */
  add(name: string, passkey: Omit<Passkey, 'addedAtMs' | 'usedAtMs'>): Promise<boolean>
  remove(name: string, id: string): Promise<void>
  /**
   * Records a sign-in.
   *
   * @returns the account; undefined where the passkey is gone, or has signed this challenge or a later one before.
   */
  use(
    name: string,
    use: Pick<Passkey, 'id' | 'usedAtMs' | 'counter'>,
  ): Promise<AuthorView | undefined>
}
