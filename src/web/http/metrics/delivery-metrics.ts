/** Metrics of outgoing email, webmentions and webhooks. */

import { Counter, Gauge, type Registry } from 'prom-client'

import { limits } from '../../../common/limits.ts'
import type { Clock } from '../../../common/ports.ts'
import { emailResults, type EmailResult } from '../../../deliveries/mail/email-message.ts'
import { addSampled, otherSites, type Sample } from './gauges.ts'

/** Inactive sites are counted once per maintenance round. A count that is older than this is of a removed site. */
const backlogRetentionMs = 3 * limits.siteRoundMs

export interface DeliveryMetrics {
  readonly recordEmail: (result: EmailResult) => void
  /**
   * Replaces a site's counts.
   * @param counts - by queue, without the queues that could not be counted.
   */
  readonly recordBacklog: (site: string, counts: ReadonlyMap<string, number>) => void
}

export function addDeliveryMetrics(
  registry: Registry,
  clock: Clock,
  firstSite: string,
): DeliveryMetrics {
  const emails = new Counter({
    name: 'ringpost_emails_total',
    help: 'Attempts to send an email, by result: accepted, mailbox_error or failed.',
    labelNames: ['result'] as const,
    registers: [registry],
  })
  const lastAttempt = new Gauge({
    name: 'ringpost_email_last_attempt_timestamp_seconds',
    help: 'Time of the last attempt with this result; 0 if there was none since the server started.',
    labelNames: ['result'] as const,
    registers: [registry],
  })
  for (const result of emailResults) {
    emails.inc({ result }, 0)
    lastAttempt.set({ result }, 0)
  }
  const backlogs = new Map<string, { readonly samples: Sample[]; readonly atMs: number }>()
  addSampled(
    registry,
    {
      name: 'ringpost_delivery_backlog',
      help: 'Stored deliveries that are unsent or awaiting a retry. All servers count the same queues.',
      labelNames: ['site', 'queue'],
    },
    () => {
      for (const [site, { atMs }] of backlogs) {
        if (clock.monotonicMs() - atMs > backlogRetentionMs) backlogs.delete(site)
      }
      return [...backlogs.values()].flatMap(({ samples }) => samples)
    },
  )
  return {
    recordEmail(result) {
      emails.inc({ result })
      lastAttempt.set({ result }, clock.nowMs() / 1_000)
    },
    recordBacklog(name, counts) {
      const site = name === firstSite ? name : otherSites
      const samples = [...counts].map(([queue, count]): Sample => [{ site, queue }, count])
      backlogs.set(name, { samples, atMs: clock.monotonicMs() })
    },
  }
}
