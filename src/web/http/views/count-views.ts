/**
 * Counts page views by people. Only the post and the referrer's host are recorded. This runs on every cache hit, so it
 * avoids URL parsing and caches bot detection.
 */

import { isbot } from 'isbot'

import type { Views } from '../../../store/blog/blog.ts'
import type { PageServerOptions } from '../cache/serve-page.ts'
import type { LayoutCache } from '../page-data/layout-data.ts'

/** No real browser has a longer user agent. */
const agentCharsMax = 400
/** The number of user agents whose classification is cached. */
const agentsMax = 1_000

/** The host without `www.`. An IP address or a name without a dot may be that of a visitor's own machine. */
const siteOfReferrer = /^[a-z-]+:\/\/(?:www\.)?([a-z0-9.-]{1,80}\.[a-z][a-z0-9-]{1,20})(?:[:/]|$)/

const robots = new Map<string, boolean>()

function isRobot(agent: string | undefined): boolean {
  if (agent === undefined || agent === '' || agent.length > agentCharsMax) return true
  let verdict = robots.get(agent)
  if (verdict === undefined) {
    if (robots.size >= agentsMax) robots.clear()
    verdict = isbot(agent)
    robots.set(agent, verdict)
  }
  return verdict
}

export function viewCounter(
  views: Views,
  frames: LayoutCache,
  publicUrl: string,
): PageServerOptions['onDocument'] {
  const ownSite = siteOfReferrer.exec(publicUrl)?.[1]
  return (postId, header) => {
    const { settings } = frames.cached()
    if (settings.views === 'off' || isRobot(header('user-agent'))) return
    // Prefetches, frames, and what scripts fetch.
    if ((header('sec-purpose') ?? header('purpose')) !== undefined) return
    if ((header('sec-fetch-dest') ?? 'document') !== 'document') return
    if (header('cookie')?.includes('ringpost_session=') === true) return
    const referrer = header('referer')
    const site = referrer === undefined ? undefined : siteOfReferrer.exec(referrer)?.[1]
    views.count(settings.timeZone, postId, site === ownSite ? undefined : site)
  }
}
