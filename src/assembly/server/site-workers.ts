/** A site's background workers for Akismet reports, email, webmentions, webhooks and OpenSearch. */

import {
  type Metrics,
  type RenderedPosts,
  createSubscriberEmails,
  outwardLinks,
  postPath,
} from '../../web/http/app.tsx'
import { createReplyEmails } from '../../web/http/comments/reply-emails.ts'
import { sleep } from '../../common/concurrency/async.ts'
import type { Clock, WebhookClient } from '../../common/ports.ts'
import { emailBacklogCounters } from '../../deliveries/mail/backlog.ts'
import { observeMailer } from '../../deliveries/mail/email-results.ts'
import { createReplyMail } from '../../deliveries/mail/reply-mail.ts'
import { createCommentMail } from '../../deliveries/mail/comment-mail.ts'
import {
  EmailRejected,
  openBulkMailer,
  openMailer,
  type BulkMailer,
  type MailAccount,
  type Mailer,
} from '../../deliveries/mail/mailer.ts'
import { combineJobs, type JobGroup } from '../../common/jobs/job-runner.ts'
import { createPostMail } from '../../deliveries/mail/subscribers/post-mail.ts'
import { createConfirmationMail } from '../../deliveries/mail/subscribers/confirmation-mail.ts'
import type { Blog } from '../../store/blog/blog.ts'
import type { Environment } from '../startup/environment.ts'
import type { Machine } from '../startup/machine.ts'
import { findSearchCluster } from '../startup/search-cluster.ts'
import { OpenSearchFeeder } from '../../search/opensearch/feeder.ts'
import { isIP } from 'node:net'
import { isPublic } from '../../../buckets/posts/fields/post-fields.ts'
import { createMentionSender } from '../../deliveries/mail/mentions/sender.ts'
import { isPublicAddress } from '../../common/adapters/public-downloads.ts'
import { createWebhookClient } from '../../common/adapters/webhook-client.ts'
import { createWebhookDispatcher } from '../../deliveries/webhooks/dispatcher.ts'
import { createAkismetCheck } from '../../web/spam/akismet-check.ts'
import { openAkismetCalls } from '../../web/spam/akismet-calls.ts'
import { createReportWorker } from '../../web/spam/report-worker.ts'
import { unsetCheck, type SpamCheck } from '../../web/spam/spam-check.ts'
import { createBacklogSampler } from './backlog-sampler.ts'

interface WorkerSite {
  readonly blog: Blog
  /** The blog's public URL. */
  readonly url: string
  /** Signs the links in emails. */
  readonly secret: string
  readonly rendered: RenderedPosts
  /** It is stopped with the workers. */
  readonly spamCheck: SpamCheck
  readonly metrics: Pick<Metrics, 'isScraped' | 'recordBacklog' | 'recordEmail'>
}

/** The services that the workers call. The simulator supplies its own. */
interface WorkerPorts extends Pick<Machine, 'clock' | 'log' | 'downloads'> {
  /** Whether this data centre sends email, webmentions and webhooks. */
  readonly isSender: boolean
  readonly mail: MailPorts | undefined
  readonly webhookClient: WebhookClient
  readonly searchCluster: ReturnType<typeof findSearchCluster>
  /** How often each webhook reads the feed. */
  readonly feedPollMs?: number
}

interface MailPorts {
  readonly rate?: MailAccount['rate'] | undefined
  readonly mailer: Mailer
  readonly openBulkMailer: () => BulkMailer
}

type MailWorkerName = 'moderators' | 'replies' | 'confirmations' | 'newsletter'
type WorkerName = MailWorkerName | 'spam' | 'mentions' | 'webhooks' | 'openSearch' | 'backlog'

/** `site-jobs.ts` starts those of an active site. Maintenance of an inactive site calls `once`. */
export interface Workers extends JobGroup {
  /** Undefined if the configuration disables the worker. */
  readonly byName: Readonly<Record<WorkerName, JobGroup | undefined>>
}

export function openWorkers(environment: Environment, machine: Machine, site: WorkerSite): Workers {
  const { mail, centre, sendingCentre = centre } = environment
  const ports: WorkerPorts = {
    ...machine,
    // A lease cannot exclude a data centre to which it has not replicated yet.
    isSender: centre === sendingCentre,
    mail: mail && {
      mailer: openMailer(mail),
      openBulkMailer: () => openBulkMailer(mail),
      rate: mail.rate,
    },
    webhookClient: createWebhookClient(environment.webhookHosts),
    searchCluster: findSearchCluster(environment, machine.clock),
  }
  return createWorkers(ports, site)
}

export function createWorkers(ports: WorkerPorts, site: WorkerSite): Workers {
  const { clock, log, isSender, mail, searchCluster, webhookClient: client } = ports
  const { blog, metrics, spamCheck: check } = site
  const { jobRunner } = blog
  const mentions = openMentions(ports, site)
  // Every data centre counts, so that the backlog stays visible if the sending one is down.
  const counters = {
    ...(mail && emailBacklogCounters(blog, clock)),
    ...(mentions && { webmention: () => countMentions(blog) }),
    webhook: () => blog.webhooks.backlog(),
  }
  const email = isSender && mail !== undefined ? openMail(mail, ports, site) : undefined
  const byName: Workers['byName'] = {
    spam: createReportWorker({ reports: blog.reports, check, clock, jobRunner, log }),
    moderators: email?.moderators,
    replies: email?.replies,
    confirmations: email?.confirmations,
    newsletter: email?.newsletter,
    mentions: isSender ? mentions : undefined,
    webhooks: isSender
      ? createWebhookDispatcher({
          ...ports,
          blog,
          client,
          postUrl: (post) => site.url + postPath(post),
        })
      : undefined,
    openSearch: searchCluster && new OpenSearchFeeder({ blog, clock, log, ...searchCluster }),
    backlog: createBacklogSampler({ jobRunner, log, site: blog.site, counters, metrics }),
  }
  const jobs = combineJobs(Object.values(byName).filter((worker) => worker !== undefined))
  return {
    byName,
    ...jobs,
    stop() {
      check.stop()
      return jobs.stop()
    },
  }
}

async function countMentions({ mentions, monitoring }: Blog): Promise<number> {
  const isEnabled = (await mentions.sinceMs()) !== undefined
  return isEnabled ? monitoring.webmentionBacklog() : 0
}

function openMail(
  mail: MailPorts,
  { clock, log }: WorkerPorts,
  site: WorkerSite,
): Record<MailWorkerName, JobGroup> {
  const { blog, url } = site
  const { replyNotifications } = blog
  const { recordEmail } = site.metrics
  const shared = { mailer: observeMailer(mail.mailer, recordEmail), clock, log }
  const templates = createSubscriberEmails(site)
  const bulk = {
    blog,
    templates,
    openMailer: () => observeMailer(mail.openBulkMailer(), recordEmail),
    clock,
    log,
  }
  return {
    moderators: createCommentMail({ ...shared, blog, url }),
    replies: createReplyMail({
      ...shared,
      jobRunner: blog.jobRunner,
      notifications: replyNotifications,
      templates: createReplyEmails(site),
    }),
    confirmations: createConfirmationMail(bulk),
    newsletter: createPostMail({ ...bulk, rate: mail.rate }),
  }
}

/** Retry delays for transactional email. Greylisting commonly requires five minutes. */
const retryDelaysMs = [60_000, 300_000]

/** Sends short-lived emails such as password reset links. Retries are not persisted. */
export function createTransactionalSender(
  account: MailAccount,
  clock: Clock,
  recordEmail: Metrics['recordEmail'],
): { readonly send: Mailer['send']; stop(): void } {
  const mailer = observeMailer(openMailer(account), recordEmail)
  const controller = new AbortController()
  return {
    async send(email, to) {
      for (const pauseMs of [...retryDelaysMs, undefined]) {
        try {
          await mailer.send(email, to, controller.signal)
          return
        } catch (error) {
          if (pauseMs === undefined || error instanceof EmailRejected) throw error
          await sleep(clock, pauseMs)
          controller.signal.throwIfAborted()
        }
      }
    },
    stop: () => controller.abort(),
  }
}

/** Names without a dot, and those that are reserved for private use and tests (RFC 6761, RFC 6762, RFC 8375). */
const privateName = /^[^.]*$|\.(?:localhost|local|internal|lan|home\.arpa|test|example|invalid)$/

/** @returns undefined if the blog is not publicly reachable, because receivers could not verify its mentions. */
export function openMentions(
  machine: Pick<Machine, 'clock' | 'log' | 'downloads'>,
  { blog, url, rendered }: Pick<WorkerSite, 'blog' | 'url' | 'rendered'>,
): JobGroup | undefined {
  const host = new URL(url).hostname.replace(/^\[|[\].]$/g, '')
  if (isIP(host) === 0 ? privateName.test(host) : !isPublicAddress(host)) return undefined
  const { clock, log, downloads: web } = machine
  return createMentionSender({
    blog,
    web,
    isPublic,
    findLinks: (post) => outwardLinks(rendered, url, post),
    clock,
    log,
  })
}

/** @param url - the blog's public URL. */
export function openSpamCheck(
  { akismetKey: key, akismetUrl }: Environment,
  { clock, log }: Pick<Machine, 'clock' | 'log'>,
  url: string,
): SpamCheck {
  if (key === undefined) return unsetCheck
  const calls = openAkismetCalls({ key, blog: `${url}/`, url: akismetUrl, clock })
  return createAkismetCheck({ calls, clock, log })
}
