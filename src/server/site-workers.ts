/** A site's background workers for Akismet reports, email, webmentions, webhooks and OpenSearch. */

import {
  type Metrics,
  type RenderedPosts,
  createSubscriberEmails,
  outwardLinks,
  postPath,
} from '../http/app.tsx'
import { createReplyEmails } from '../http/comments/reply-emails.ts'
import { sleep } from '../kernel/async.ts'
import type { Clock } from '../kernel/ports.ts'
import { emailBacklogCounters } from '../mail/backlog.ts'
import { observeMailer } from '../mail/email-results.ts'
import { createReplyMail } from '../mail/reply-mail.ts'
import { createCommentMail } from '../mail/comment-mail.ts'
import {
  EmailRejected,
  openBulkMailer,
  openMailer,
  type MailAccount,
  type Mailer,
} from '../mail/mailer.ts'
import { combineJobs, type JobGroup } from '../kernel/job-runner.ts'
import { createPostMail } from '../mail/subscribers/post-mail.ts'
import { createConfirmationMail } from '../mail/subscribers/confirmation-mail.ts'
import type { Blog } from '../store/blog/blog.ts'
import type { Environment } from '../bootstrap/environment.ts'
import type { Machine } from '../bootstrap/machine.ts'
import { findSearchCluster } from '../bootstrap/search-cluster.ts'
import { OpenSearchFeeder } from '../search/opensearch/feeder.ts'
import { isIP } from 'node:net'
import { isPublic } from '../../buckets/post-fields.ts'
import { createMentionSender } from '../mail/mentions/sender.ts'
import { isPublicAddress } from '../runtime/public-downloads.ts'
import { createWebhookClient } from '../runtime/webhook-client.ts'
import { createWebhookDispatcher } from '../webhooks/dispatcher.ts'
import { createAkismetCheck } from '../spam/akismet-check.ts'
import { openAkismetCalls } from '../spam/akismet-calls.ts'
import { createReportWorker } from '../spam/report-worker.ts'
import { unsetCheck, type SpamCheck } from '../spam/spam-check.ts'
import { createBacklogSampler } from './backlog-sampler.ts'

export interface WorkerSite {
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

/** An active site calls `start`. Maintenance of an inactive site calls `once`. */
export function openWorkers(
  environment: Environment,
  machine: Machine,
  site: WorkerSite,
): JobGroup {
  const { clock, log } = machine
  const { blog, spamCheck: check } = site
  const { jobRunner } = blog
  const { mail, centre, sendingCentre = centre } = environment
  // A lease cannot exclude a data centre to which it has not replicated yet.
  const isSender = centre === sendingCentre
  const mentions = openMentions(machine, site)
  const client = createWebhookClient(environment.webhookHosts)
  // Every data centre counts, so that the backlog stays visible if the sending one is down.
  const counters = {
    ...(mail && emailBacklogCounters(blog, clock)),
    ...(mentions && { webmention: () => countMentions(blog) }),
    webhook: () => blog.webhooks.backlog(),
  }
  const cluster = findSearchCluster(environment, clock)
  const workers = [
    createReportWorker({ reports: blog.reports, check, clock, jobRunner, log }),
    ...(isSender && mail !== undefined ? openMail(mail, machine, site) : []),
    isSender ? mentions : undefined,
    isSender
      ? createWebhookDispatcher({
          blog,
          client,
          postUrl: (post) => site.url + postPath(post),
          clock,
          log,
        })
      : undefined,
    cluster && new OpenSearchFeeder({ blog, clock, log, ...cluster }),
    createBacklogSampler({ jobRunner, log, site: blog.site, counters, metrics: site.metrics }),
  ].filter((worker) => worker !== undefined)
  const jobs = combineJobs(workers)
  return {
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

function openMail(mail: MailAccount, { clock, log }: Machine, site: WorkerSite): JobGroup[] {
  const { blog, url } = site
  const { replyNotifications } = blog
  const { recordEmail } = site.metrics
  const shared = { mailer: observeMailer(openMailer(mail), recordEmail), clock, log }
  const templates = createSubscriberEmails(site)
  const bulk = {
    blog,
    templates,
    openMailer: () => observeMailer(openBulkMailer(mail), recordEmail),
    clock,
    log,
  }
  return [
    createCommentMail({ ...shared, blog, url }),
    createReplyMail({
      ...shared,
      jobRunner: blog.jobRunner,
      notifications: replyNotifications,
      templates: createReplyEmails(site),
    }),
    createConfirmationMail(bulk),
    createPostMail({ ...bulk, rate: mail.rate }),
  ]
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
