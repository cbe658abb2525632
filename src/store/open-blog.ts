/** The store's composition root: assembles a `Blog` from its modules. */

import { InvalidInputError, ignoreStoreError, ignoreUnsettled } from '../kernel/errors.ts'
import { createLruCache } from '../kernel/promise-cache.ts'
import { limits } from '../kernel/limits.ts'
import { KeyedQueue } from '../kernel/async.ts'
import type { Clock, Random, CheckPasswordStrength, Log, Passwords } from '../kernel/ports.ts'
import { siteNamePattern } from '../kernel/site-names.ts'
import { parseUrl } from '../kernel/text.ts'
import { createJobRunner } from '../kernel/job-runner.ts'
import { freshId } from '../kernel/ids.ts'
import type { RiakKv } from '../riak/riak-kv.ts'
import { AccountSource } from './accounts/account-source.ts'
import { openApps } from './accounts/apps.ts'
import { openAuthors } from './accounts/authors.ts'
import type { Blog } from './blog/blog.ts'
import { openModeratorEmails } from './comments/moderator-emails.ts'
import { openReplyNotifications } from './comments/reply-notifications.ts'
import { CommentDeriver } from './comments/comment-deriver.ts'
import { openCommentQueue } from './comments/comment-queue.ts'
import { CommentSource } from './comments/comment-source.ts'
import { openThreads } from './comments/comment-threads.ts'
import { openBackups } from './backups/backups.ts'
import { openChangeLog } from './changes/change-log.ts'
import { openComments } from './comments/comments.ts'
import { PostDeriver } from './posts/deriver.ts'
import { openPostQueries } from './queries/post-queries.ts'
import { openAdminPostList } from './posts/admin-post-list.ts'
import { openDrafts } from './posts/drafts.ts'
import { openErasures } from './erasing/erasures.ts'
import { Watcher } from './follower/change-watcher.ts'
import { openFollower } from './follower/follower.ts'
import { EmptyThreads } from './posts/empty-threads.ts'
import { ErasedPosts } from './posts/erased-posts.ts'
import { History } from './posts/history.ts'
import { openImportLog } from './listings/import-log.ts'
import { openImportRuns } from './backups/import-runs.ts'
import { openListings } from './listings/listings.ts'
import { openLists } from './listings/lists.ts'
import { openMedia } from './media/media.ts'
import { openRelations } from './listings/relations.ts'
import { PostAbsence } from './posts/post-absence.ts'
import { PostSource } from './posts/post-source.ts'
import { PostWriter } from './posts/post-writer.ts'
import { openPostScan } from './posts/post-scan.ts'
import { openPosts } from './posts/posts.ts'
import { EventStream } from './objects/event-stream.ts'
import { Lease } from './objects/lease.ts'
import { Objects } from './objects/read-merge-write.ts'
import { ClockMonitor } from './ring/clock-monitor.ts'
import { ClusterState } from './objects/cluster-state.ts'
import { openPasskeys } from './accounts/passkeys.ts'
import { Revocations } from './accounts/revocations.ts'
import { openSessions } from './accounts/sessions.ts'
import { openLocalState } from './site/local-state.ts'
import { openOtherSites } from './site/other-sites.ts'
import { openSentMentions } from './webmentions/sent-mentions.ts'
import { openSite } from './site/sites.ts'
import { Slugs } from './posts/slugs.ts'
import { SpamCounter } from './comments/spam-counter.ts'
import { openSpamReports } from './comments/spam-reports.ts'
import { openDeliveryRecords } from './subscribers/delivery-records.ts'
import { openNewsletter } from './subscribers/newsletter.ts'
import { openSubscribers } from './subscribers/subscribers.ts'
import { openTokens } from './accounts/tokens.ts'
import { sharedRing, openRing, type OpenedRing } from './ring/ring-monitor.ts'
import { openCollaboration } from './legacy/collaboration.ts'
import { ContentBackfill } from './legacy/content-backfill.ts'
import { includeUnsavedDrafts } from './legacy/unsaved-drafts.ts'
import { backfillIndexes } from './legacy/index-backfill.ts'
import { openWorkingCopies } from './working-copies/working-copies.ts'
import { openMaintenance } from './maintenance/maintenance.ts'
import { openMonitoring } from './maintenance/monitoring.ts'
import { openViews } from './views/views.ts'
import { openWebhooks } from './webhooks/webhooks.ts'
import type { EraseFromSearch } from './blog/erasure-operations.ts'
import type { StoreCore } from './objects/core.ts'

export interface BlogOptions {
  readonly riak: RiakKv
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly passwords: Passwords
  /** Rejects weak passwords. If omitted, only the length is checked. */
  readonly judgePassword?: CheckPasswordStrength
  /** Name of the blog, used as the Riak bucket of every object: several blogs can share a cluster. */
  readonly site: string
  /** The unique name of this data centre, if its cluster replicates with others. */
  readonly centre?: string | undefined
  /** The embedded store, whose only node has all replicas: see `objects/cluster-state.ts`. */
  readonly isSingleNode?: boolean
  /** The blog's URL, used to recognise internal links. If omitted, only relative links count. */
  readonly url?: string | undefined
  /** No other process can write to this store at the same time. */
  readonly isAlone?: boolean
  /** A longer-lived blog on the same `riak` client. This blog then shares its ring monitor and uses a smaller cache. */
  readonly firstBlog?: Blog | undefined
  /** The size of the cache of parsed objects, by their stored size. Defaults to 32 MiB. */
  readonly cacheBytes?: number | undefined
  readonly eraseFromSearch?: EraseFromSearch | undefined
}

/** Cluster state shared by the blogs in one process. */
const sharedClusterState = new WeakMap<
  Blog,
  OpenedRing & { readonly cluster: ClusterState; readonly clockCheck: ClockMonitor }
>()

/** Reads and writes nothing: the store may be unreachable when the program starts. */
export function openBlog(options: BlogOptions): Promise<Blog> {
  if (!siteNamePattern.test(options.site)) {
    const message = 'must be at most 63 letters, digits, dots, hyphens or underscores'
    return Promise.reject(new InvalidInputError([{ field: 'site', message }]))
  }
  return Promise.resolve(assembleBlog(options))
}

function parseHost(url: string | undefined): string | undefined {
  return url === undefined ? undefined : parseUrl(url)?.host
}

/** Like {@link openBlog}, for a site name that is already validated. */
export function assembleBlog(options: BlogOptions): Blog {
  const { riak, random, log, site, centre, isSingleNode = false, isAlone = false } = options
  const { firstBlog } = options
  const shared = firstBlog && sharedClusterState.get(firstBlog)
  const clockCheck = shared?.clockCheck ?? new ClockMonitor({ riak, clock: options.clock, log })
  const { clock } = clockCheck
  const cluster = shared?.cluster ?? new ClusterState({ riak, clock, isSingleNode })
  const parsedBytes = isAlone || firstBlog ? limits.smallParseCacheBytesMax : options.cacheBytes
  const objects = new Objects({ riak, site, clock, log, cluster, parsedBytes })
  const queue = new KeyedQueue(() => clockCheck.verify())
  const holder = freshId(clock, random)
  const jobRunner = createJobRunner({
    clock,
    clockCheck,
    random,
    log,
    openLease: ({ key, per, takeoverMs }): Lease =>
      new Lease({
        objects,
        clock,
        random,
        holder,
        takeoverMs,
        key: per === 'site' ? key : centres.localKey(key),
      }),
  })
  const events = new EventStream()
  const core: StoreCore = {
    riak,
    site,
    clock,
    clockCheck,
    random,
    log,
    cluster,
    objects,
    queue,
    jobRunner,
    events,
  }

  const monitoring = shared ?? openRing(core, { centre, isSingleNode })
  const { centres, noteChange } = monitoring
  // An embedded node has the same clock, and additional sites share the first site's result.
  const clockJob = isSingleNode || shared ? undefined : clockCheck.schedule(jobRunner)
  const ring = shared === undefined ? monitoring.ring : sharedRing(shared.ring)
  for (const kind of ['post', 'comment', 'settings'] as const) events.on(kind, noteChange)
  const derived = createLruCache<number>(limits.sweepRemembered)

  const follower = openFollower({ ...core, centres })
  const lists = openLists(core)
  const { catalogs, listings, threads } = lists

  const history = new History(objects, log, cluster)
  const source = new PostSource({ objects, history, log, ownHost: parseHost(options.url) })
  const erased = new ErasedPosts(core, history)
  const writer = new PostWriter({ source, history, queue, clock, erased, events })
  const slugs = new Slugs(objects, queue, clock)
  const absence = new PostAbsence(core)
  const emptyThreads = new EmptyThreads(objects)
  const deriver = new PostDeriver({
    slugs,
    writer,
    source,
    listings: listings.writer,
    threads: emptyThreads,
    cluster,
    events,
    log,
    derived,
  })

  const commentSource = new CommentSource(core)
  const commentDeriver = new CommentDeriver({
    ...core,
    source: commentSource,
    threads: threads.writer,
    derived,
    erasedPosts: erased,
  })
  const commentQueue = openCommentQueue({ ...core, source: commentSource, posts: source })
  const counter = new SpamCounter(core)
  const reports = openSpamReports(core, commentSource, () => changes.peekVersion())

  const revocations = new Revocations(core)
  const accounts = new AccountSource({ ...core, revocations })
  const media = openMedia(core)
  const subscribers = openSubscribers(core)
  const settings = openSite({ ...core, isSingleNode })
  const views = openViews(core, settings.settings)

  const flushListings = async (): Promise<void> => {
    await deriver.flush()
    await catalogs.writer.flush()
  }
  const settle = async (): Promise<void> => {
    await queue.idle()
    await deriver.idle()
    await source.idle()
    await Promise.all([listings.writer.idle(), threads.writer.idle()])
    await catalogs.writer.idle()
    await counter.idle()
  }

  const erasures = openErasures({
    ...core,
    ...lists,
    source,
    writer,
    commentSource,
    erasedPosts: erased,
    accountSource: accounts,
    revocations,
    settle,
    settingsText: async () => JSON.stringify(await settings.settings()),
    async eraseWriters(isErased) {
      await together.eraseWriters(isErased)
      await workingCopies.eraseWriters(isErased)
    },
    eraseFromSearch: options.eraseFromSearch,
    isReplicationBehind: () =>
      centres.lateSinceMs() !== undefined || centres.others().some(({ isSilent }) => isSilent),
  })

  const { jobs, backgroundJobs, sweeper, indexScheduler } = openMaintenance({
    ...core,
    ...lists,
    source,
    commentSource,
    slugs,
    derivers: { posts: deriver, comments: commentDeriver },
    derived,
    centres,
    follower,
    isSingleNode,
    settle,
    backfill: (rederiver, pace, shouldStop) =>
      backfillIndexes({ ...core, ...lists, source, rederiver }, pace, shouldStop),
    eraseAgain: (pace) => erasures.reapply(pace),
    reconcileSubscribers: (pace) => subscribers.reconcile(pace),
  })

  const changes = new Watcher({
    ...core,
    centres,
    isSingleNode,
    source,
    readRevocations: () => revocations.refresh(),
    readSettings: () => settings.settings().catch(ignoreUnsettled),
  })

  const changeLog = openChangeLog({
    ...core,
    posts: source,
    history,
    comments: commentSource,
    centres,
    follower,
    readVersion: () => changes.readVersion(),
  })

  const answers = openReplyNotifications({
    ...core,
    posts: source,
    source: commentSource,
    absence,
    work: jobRunner.lease('email-replies'),
  })
  const posts = openPosts({
    ...core,
    source,
    writer,
    history,
    slugs,
    deriver,
    absence,
    flushListings,
    skipAnnouncement: (post) => newsletter.skipAnnouncement(post),
  })
  const pages = openListings({ reader: listings.reader, catalogs: catalogs.reader, clock })
  const backfill = new ContentBackfill({ ...core, writer, follower })
  const queries = openPostQueries({
    ...core,
    ...listings,
    source,
    history,
    slugs,
    waitForContentIndex: () => backfill.waitUntilUsable(),
    tagSources: { tags: () => pages.tags(), redirects: settings.cachedTagRedirects },
  })
  const newsletter = openNewsletter({
    ...core,
    listings: pages,
    follower,
    deriver,
    source,
    history,
    subscribers,
  })
  const drafts = openDrafts({ ...core, source })
  const editing = { ...core, source, history }
  const together = openCollaboration({ ...editing, drafts, absence })
  const workingCopies = openWorkingCopies({
    ...editing,
    recoverLegacyText: together.recoverLegacyText,
  })
  const adminPosts = openAdminPostList({
    ...core,
    source,
    readChangedCopy: (postId) => workingCopies.readChanged(postId, 'UTC'),
  })
  const mentions = openSentMentions(core, source)
  const others = openOtherSites(core)
  const blog: Blog = {
    site,
    posts,
    adminPosts: includeUnsavedDrafts(adminPosts, workingCopies),
    drafts,
    listings: { ...pages, ...queries },
    relations: openRelations({ reader: listings.reader, clock, posts }),
    comments: openComments({
      ...core,
      posts: source,
      source: commentSource,
      threads: openThreads(threads.reader),
      moderation: commentQueue,
      deriver: commentDeriver,
      newThreads: emptyThreads,
      absence,
      counter,
      onReportDue: () => reports.announce(),
      onPublished: () => answers.announce(),
    }),
    reports,
    tokens: openTokens({ ...core, accounts, revocations }),
    apps: openApps({ ...core, accounts, revocations }),
    authors: openAuthors({
      ...core,
      source: accounts,
      revocations,
      passwords: options.passwords,
      judgePassword: options.judgePassword,
      siteTitle: async () => (await settings.settings().catch(ignoreUnsettled))?.title ?? site,
    }),
    sessions: openSessions({ ...core, accounts, revocations }),
    passkeys: openPasskeys(accounts, clock),
    workingCopies,
    collaboration: together,
    views,
    media,
    postScan: openPostScan({ ...core, source }),
    backups: openBackups({
      ...core,
      history,
      source,
      writer,
      deriver,
      commentSource,
      commentDeriver,
      media,
      settings,
      counter,
      erasures,
      async skipAnnouncement(post) {
        await newsletter.skipAnnouncement(post)
        await mentions.skipAnnouncement(post)
      },
    }),
    erasures,
    importLog: openImportLog(core, catalogs),
    importRuns: openImportRuns({ ...core, deriver, flushListings, isAlone }),
    jobs,
    backgroundJobs,
    jobRunner,
    sweeper: {
      ...sweeper,
      startRepairs() {
        sweeper.start()
        clockJob?.start()
      },
      start() {
        blog.sweeper.startRepairs()
        changes.sharing.start()
        backfill.job.start()
        erasures.scheduler.start()
      },
      async stop() {
        await Promise.all([
          sweeper.stop(),
          changes.sharing.stop(),
          backfill.job.stop(),
          erasures.scheduler.stop(),
          clockJob?.stop(),
        ])
      },
    },
    indexScheduler,
    moderationEmailJob: jobRunner.lease('email-moderators'),
    moderatorEmails: openModeratorEmails({
      ...core,
      follower,
      posts: source,
      source: commentSource,
    }),
    replyNotifications: answers,
    subscribers,
    newsletter,
    deliveries: openDeliveryRecords(core, newsletter, subscribers),
    ring,
    monitoring: openMonitoring(core, ring, clockCheck),
    mentions,
    otherSites: others,
    events,
    changes,
    changeLog,
    follower,
    webhooks: openWebhooks(core, centres, changeLog),
    localState: openLocalState({ ...core, settings, others, revocations }),
    siblings: () => objects.siblings(),
    spamReport: () => counter.read(),
    settings: settings.settings,
    settingsVersion: settings.settingsVersion,
    changeSettings: settings.changeSettings,
    hasConfiguredOrigins: settings.hasConfiguredOrigins,
    tagRedirects: settings.tagRedirects,
    addTagRedirects: settings.addTagRedirects,
    onChange: (listener, { poll = true } = {}) =>
      poll
        ? changes.watch(listener)
        : events.subscribe({
            post: listener,
            comment: listener,
            settings: listener,
            erased: null,
            many: null,
            crosspost: null,
          }),
    async health() {
      const ping = riak.ping().then(() => true)
      const answers = (await ping.catch(ignoreStoreError)) === true
      const { refusal } = riak.health()
      return { answers, isSettled: answers && cluster.isSettled(), refusal }
    },
    settle,
    async stop() {
      ring.stop()
      changeLog.stop()
      await Promise.all([
        changes.stop(),
        blog.sweeper.stop(),
        indexScheduler.stop(),
        backgroundJobs.stop(),
        views.stop(),
      ])
      await together.stop()
      await workingCopies.stop()
      await settle()
    },
  }
  sharedClusterState.set(blog, { ...monitoring, cluster, clockCheck })
  return blog
}
