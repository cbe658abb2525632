/** Deprecated aliases for the names of earlier releases. */

import type { BlogApp } from '../../web/http/app.tsx'
import type { Random } from '../../common/ports.ts'
import type { Blog as CurrentBlog } from '../../store/blog/blog.ts'

/** @deprecated Use `Random`. */
export type Dice = Random

export interface DeprecatedConnectOptions {
  /** @deprecated Use `random`. */
  readonly dice?: Random
  /** @deprecated It has no effect. */
  readonly callOwn?: (at: { readonly host: string; readonly port: number }) => unknown
}

export interface DeprecatedBlogOptions {
  /** @deprecated Use `random`. */
  readonly dice?: Random
  /** @deprecated Use `firstBlog`. */
  readonly beside?: CurrentBlog
}

export interface DeprecatedAppOptions {
  /** @deprecated Use `firstApp`. */
  readonly beside?: BlogApp
}

/** Maps an old name to the current one, or a member to the aliases inside it. */
interface Aliases {
  readonly [name: string]: string | Aliases
}

const blogAliases = {
  /** @deprecated Use `adminPosts`. */
  desk: 'adminPosts',
  /** @deprecated Use `collaboration`. */
  together: 'collaboration',
  /** @deprecated Use `backups`. */
  copies: 'backups',
  /** @deprecated Use `indexScheduler`. */
  keeper: 'indexScheduler',
  /** @deprecated Use `replyNotifications`. */
  answers: 'replyNotifications',
  /** @deprecated Use `postScan`. */
  walk: 'postScan',
  /** @deprecated Use `otherSites`. */
  others: 'otherSites',
  /** @deprecated Use `moderationEmailJob`. */
  mailing: 'moderationEmailJob',
  /** @deprecated Use `addTagRedirects`. */
  leadToTags: 'addTagRedirects',
  /** @deprecated Use `tagRedirects`. */
  tagAddresses: 'tagRedirects',
  posts: {
    /** @deprecated Use `flushListings`. */
    listMany: 'flushListings',
    /** @deprecated Use `findOwnerId`. */
    holder: 'findOwnerId',
  },
  postScan: {
    /** @deprecated Use `readMany`. */
    look: 'readMany',
  },
  tokens: {
    /** @deprecated Use `revoke`. */
    end: 'revoke',
  },
  sessions: {
    /** @deprecated Use `revoke`. */
    end: 'revoke',
    /** @deprecated Use `revokeAll`. */
    endAll: 'revokeAll',
  },
  passkeys: {
    /** @deprecated Use `list`. */
    of: 'list',
  },
  drafts: {
    /** @deprecated Use `listByAuthor`. */
    of: 'listByAuthor',
    /** @deprecated Use `archive`. */
    putAside: 'archive',
  },
  backups: {
    /** @deprecated Use `restore`. */
    bring: 'restore',
    /** @deprecated Use `undoRestore`. */
    takeBack: 'undoRestore',
    /** @deprecated Use `restoreMedia`. */
    bringMedia: 'restoreMedia',
  },
  collaboration: {
    /** @deprecated Use `sync`. */
    meet: 'sync',
    /** @deprecated Use `prepareSave`. */
    aboutSave: 'prepareSave',
  },
  comments: {
    /** @deprecated Use `importMany`. */
    bring: 'importMany',
  },
  moderationEmailJob: {
    /** @deprecated Use `acquire`. */
    take: 'acquire',
  },
  replyNotifications: {
    /** @deprecated Use `markSent`. */
    told: 'markSent',
    work: {
      /** @deprecated Use `acquire`. */
      take: 'acquire',
    },
  },
  mentions: {
    work: {
      /** @deprecated Use `acquire`. */
      take: 'acquire',
    },
  },
  erasures: {
    /** @deprecated Use `preview`. */
    look: 'preview',
    /** @deprecated Use `reapply`. */
    again: 'reapply',
  },
  media: {
    /** @deprecated Use `addRedirects`. */
    lead: 'addRedirects',
    /** @deprecated Use `findByFormerPath`. */
    formerlyAt: 'findByFormerPath',
    /** @deprecated Use `readResized`. */
    smaller: 'readResized',
    /** @deprecated Use `storeResized`. */
    keepSmaller: 'storeResized',
  },
  views: {
    /** @deprecated Use `useJournals`. */
    keepIn: 'useJournals',
  },
  subscribers: {
    /** @deprecated Use `requestConfirmation`. */
    ask: 'requestConfirmation',
    /** @deprecated Use `importOne`. */
    bring: 'importOne',
    /** @deprecated Use `recordProgress`. */
    note: 'recordProgress',
  },
  newsletter: {
    /** @deprecated Use `setEnabled`. */
    turn: 'setEnabled',
    postWork: {
      /** @deprecated Use `acquire`. */
      take: 'acquire',
    },
    questionWork: {
      /** @deprecated Use `acquire`. */
      take: 'acquire',
    },
  },
} as const

type Member<T, A, Name> = Name extends keyof T
  ? Name extends keyof A
    ? WithAliases<T[Name], A[Name]>
    : T[Name]
  : never

type WithAliases<T, A> = Omit<T, keyof A> & {
  readonly [Name in keyof A]: Member<T, A, A[Name] extends string ? A[Name] : Name>
}

/** The store's interface (`store/blog/blog.ts`), with its deprecated member names. */
export interface Blog extends WithAliases<CurrentBlog, typeof blogAliases> {
  readonly site: string
}

function defineAliases(target: object, aliases: Aliases): void {
  for (const [name, alias] of Object.entries(aliases)) {
    if (typeof alias === 'string') Reflect.set(target, name, Reflect.get(target, alias))
    else defineAliases(Reflect.get(target, name) as object, alias)
  }
}

export function addDeprecatedNames(blog: CurrentBlog): Blog {
  defineAliases(blog, blogAliases)
  return blog as Blog
}
