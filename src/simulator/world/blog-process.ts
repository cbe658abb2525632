/** Assembles a blog server from the production modules, as `ringpost serve` does, on simulated ports. */

// The server imports these lazily. Loading a module is real I/O, so it has to happen before the run.
import '../../http/apps/micropub/micropub.ts'
import '../../mail/mentions/send-webmention.ts'
import '../../store/legacy/erase-writers.ts'
import '../../store/legacy/shared-document.ts'
import '../../store/working-copies/replica.ts'

import { openMentions } from '../../server/site-workers.ts'
import { getClusterRequirements } from '../../commands/store/open-store.ts'
import { createApp, createSubscriberEmails, type AppWithParts } from '../../http/app.tsx'
import { postPath } from '../../http/urls/links.ts'
import { createReplyEmails } from '../../http/comments/reply-emails.ts'
import type { PeerNetwork, AtomicFile } from '../../kernel/ports.ts'
import { createReplyMail } from '../../mail/reply-mail.ts'
import { createCommentMail } from '../../mail/comment-mail.ts'
import { createPostMail } from '../../mail/subscribers/post-mail.ts'
import { createConfirmationMail } from '../../mail/subscribers/confirmation-mail.ts'
import { connectRiak } from '../../riak/client/connect-riak.ts'
import { openSearch } from '../../search/search.ts'
import { createReportWorker } from '../../spam/report-worker.ts'
import type { Blog } from '../../store/blog/blog.ts'
import { openBlog } from '../../store/open-blog.ts'
import { createWebhookDispatcher } from '../../webhooks/dispatcher.ts'
import { openAdditionalSites, type RequestHandler } from './additional-sites.ts'
import { cheapPasswords } from './cheap-passwords.ts'
import type { ExternalServices } from './external-services.ts'
import type { Process } from './host.ts'
import { forceQuorums, type Quorums } from './quorums.ts'
import { riakConnections } from './riak-connection.ts'
import { searchThreads } from './search-threads.ts'
import { blogUrl, sessionSecret } from './system.ts'

const site = 'blog'

export interface BlogProcess {
  readonly blog: Blog
  readonly app: AppWithParts
  /** Handles a request for any site. */
  readonly fetch: RequestHandler
}

export interface BlogPorts extends Pick<Process, 'clock' | 'random' | 'log'> {
  readonly network: PeerNetwork
  /** `RIAK_NODES`. */
  readonly nodes: readonly string[]
  readonly quorums: Quorums | undefined
  readonly services: ExternalServices
  readonly runsWorkers: boolean
  readonly servesAdditionalSites: boolean
  readonly file: (name: string) => AtomicFile
  /** Called before anything uses the store. */
  readonly onOpen: (blog: Blog) => void
}

export async function startBlogProcess(ports: BlogPorts): Promise<BlogProcess> {
  const { clock, random, log, nodes, services, file } = ports
  const machine = { clock, random, log }
  const riak = await connectRiak({
    ...machine,
    nodes,
    home: getClusterRequirements(site),
    mayStartDown: true,
    makeConnection: riakConnections(ports.network),
  })
  if (ports.quorums !== undefined) forceQuorums(riak, ports.quorums)
  const store = { ...machine, riak, passwords: cheapPasswords() }
  const blog = await openBlog({ ...store, site, url: blogUrl })
  ports.onOpen(blog)
  await blog.ring.start()
  const search = openSearch({
    ...machine,
    blog,
    threads: searchThreads(clock),
    file: file('search'),
    program: new URL('about:blank'),
  })
  search.start()
  const sites = ports.servesAdditionalSites
    ? await openAdditionalSites({
        ...ports,
        firstBlog: blog,
        async openBlog({ name, url }) {
          const opened = await openBlog({ ...store, site: name, url, firstBlog: blog })
          await opened.ring.start()
          return opened
        },
      })
    : undefined
  const app = createApp({
    ...machine,
    blog,
    search,
    ...(sites && { library: sites.library }),
    config: { publicUrl: blogUrl, trustProxy: 1, secret: sessionSecret, sendsMail: true },
    spam: { check: services.spamCheck, mode: 'act' },
    copies: { file: file('pages'), version: 'simulator' },
    stateFile: file('state'),
    webhookClient: services.webhookClient(clock),
  })
  await app.start()
  if (ports.runsWorkers) startWorkers(ports, { blog, app })
  return { blog, app, fetch: sites ? await sites.start(app) : (request) => app.fetch(request) }
}

function startWorkers(
  { clock, log, services }: BlogPorts,
  { blog, app }: Pick<BlogProcess, 'blog' | 'app'>,
): void {
  const source = { blog, url: blogUrl, secret: sessionSecret, rendered: app.parts.web.rendered }
  const mailer = services.mailer(clock)
  const shared = { clock, log, blog, mailer, jobRunner: blog.jobRunner }
  const bulk = { ...shared, templates: createSubscriberEmails(source), openMailer: () => mailer }
  const workers = [
    blog.sweeper,
    blog.indexScheduler,
    createReportWorker({ ...shared, reports: blog.reports, check: services.spamCheck }),
    createCommentMail({ ...shared, url: blogUrl }),
    createReplyMail({
      ...shared,
      notifications: blog.replyNotifications,
      templates: createReplyEmails(source),
    }),
    createConfirmationMail(bulk),
    createPostMail(bulk),
    openMentions({ ...shared, downloads: services.web(clock) }, source),
    // Polling the feed each second would dominate the CPU time of a run.
    createWebhookDispatcher({
      ...shared,
      client: services.webhookClient(clock),
      postUrl: (post) => blogUrl + postPath(post),
      feedPollMs: 5_000,
    }),
  ]
  for (const worker of workers) worker?.start()
}
