/** The registry of additional sites, stored in the primary site's bucket (`buckets/sites/bucket.ts`). */

import { nextClock } from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import {
  isListed,
  mergeOtherSites,
  othersKey as key,
  otherSites,
  type OtherSitesValue,
  type OtherSiteValue,
} from '../../../buckets/sites/bucket.ts'
import { reversesUnseen, toRegistersVersion } from '../../../buckets/displayed-version.ts'
import { reason } from '../../common/validation/faults.ts'
import { Issues } from '../../common/validation/input-issues.ts'
import { parseHostName, isBareHost, siteNamePattern } from '../../common/blog/site-names.ts'
import { parseUrl } from '../../common/encoding/text.ts'
import { UnseenRetractionError } from '../../common/errors.ts'
import type { OtherSite, OtherSites } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { requireKnown } from '../objects/replica-reader.ts'

/** Bounded because the registry is a single object. */
const sitesMax = 2_000

export function openOtherSites(
  options: Pick<StoreCore, 'site' | 'objects' | 'queue' | 'clock' | 'random'>,
): OtherSites & { forget(): void } {
  const { site: primarySite, objects, queue, clock } = options
  const nonce = (): string => options.random.uint32().toString(36)
  let last: OtherSitesValue = { schema: 1, sites: [] }
  let activeSites: readonly OtherSite[] = []
  /** The last value read. An unchanged object keeps its identity across reads. */
  let lastRead: OtherSitesValue | undefined

  const mergeIntoCache = (value: OtherSitesValue | undefined): readonly OtherSite[] => {
    if (value === undefined || value === lastRead) return activeSites
    lastRead = value
    last = mergeOtherSites(last, value)
    activeSites = last.sites.filter(isListed).map(({ name, url }) => ({ name, url: url.value }))
    return activeSites
  }

  /** Reads the registry and writes the delta that `change` returns. */
  const write = <T>(
    change: (listed: readonly OtherSite[]) => {
      readonly delta?: OtherSitesValue
      readonly result: T
    },
  ): Promise<T> =>
    queue.run(`${otherSites.type}/${key}`, async () => {
      const found = await objects.readSource(otherSites, key, 'edit')
      const { delta, result } = change(mergeIntoCache(found?.value))
      if (delta !== undefined) {
        // Not merged with `last`: the store may have been restored from a backup.
        const next = mergeOtherSites(found?.value ?? delta, delta)
        mergeIntoCache((await objects.putUnion(otherSites, key, next, found)).value)
      }
      return result
    })

  return {
    forget() {
      last = { schema: 1, sites: [] }
      activeSites = []
      lastRead = undefined
    },

    hasRemovedSites: () => last.sites.length > activeSites.length,

    async list() {
      let found = lastRead && (await objects.read(otherSites, key, 'expectAbsent'))
      // Until a value is known, or after a reset, a false miss would route every host to the primary site.
      if (lastRead === undefined)
        found = requireKnown(await objects.lookUp(otherSites, key, 'latest'), 'the list of sites')
      return mergeIntoCache(found?.value)
    },

    async version() {
      mergeIntoCache((await objects.read(otherSites, key, 'expectAbsent'))?.value)
      return toRegistersVersion(last.sites.map(({ url }) => url))
    },

    add: async (input, by, firstUrl, form) =>
      write((listed) => {
        const site = checkSite(input, primarySite, firstUrl, listed)
        const { name, url } = site
        if (listed.some((entry) => entry.name === name && entry.url === url))
          return { result: site }
        const before = last.sites.find((entry) => entry.name === name)
        if (reversesUnseen(before?.url, form?.seen, ({ isRemoval }) => isRemoval === true))
          throw new UnseenRetractionError(['name'])
        const knownClocks = [before?.url.clock ?? 0, before?.removed ?? 0]
        const added = { value: url, clock: nextClock(clock.nowMs(), knownClocks), by }
        const register = writeRetractable(before?.url, added, nonce())
        return { delta: { schema: 1, sites: [{ name, url: register }] }, result: site }
      }),

    remove: async (name, by) =>
      write((listed) => {
        const before = last.sites.find((entry) => entry.name === name)
        if (before === undefined || !listed.some((entry) => entry.name === name)) {
          return { result: false }
        }
        const removal = {
          value: before.url.value,
          clock: clock.nowMs(),
          by,
          isRemoval: true,
        } as const
        const url = writeRetractable<OtherSiteValue['url']>(before.url, removal, nonce())
        const removed = { ...before, url, removed: url.clock }
        return { delta: { schema: 1, sites: [removed] }, result: true }
      }),
  }
}

/** @throws InvalidInputError */
function checkSite(
  { name: rawName, url: rawUrl }: OtherSite,
  primarySite: string,
  firstUrl: string | undefined,
  listed: readonly OtherSite[],
): OtherSite {
  const issues = new Issues()
  const name = rawName.normalize('NFC').trim()
  const others = listed.filter((entry) => entry.name !== name)
  if (!siteNamePattern.test(name)) {
    issues.add('name', reason('siteName', { count: 63 }))
  } else if (name === primarySite) {
    issues.add('name', reason('firstSite', { name }))
  } else if (others.length >= sitesMax) {
    issues.add('name', reason('sitesMost', { count: sitesMax }))
  }
  const url = parseUrl(rawUrl.trim())
  const host = parseHostName(rawUrl.trim())
  const isOrigin =
    url !== undefined &&
    /^https?:$/.test(url.protocol) &&
    `${url.pathname}${url.search}${url.hash}${url.username}` === '/'
  if (!isOrigin || host === undefined) {
    issues.add('url', reason('siteAddress', { example: 'https://blog.example' }))
  } else if (isBareHost(host)) {
    issues.add('url', reason('hostWithoutName', { host }))
  } else if (firstUrl !== undefined && parseHostName(firstUrl) === host) {
    issues.add('url', reason('firstSiteAt', { host }))
  } else {
    const taken = others.find((entry) => parseHostName(entry.url) === host)
    if (taken !== undefined) issues.add('url', reason('siteTaken', { name: taken.name, host }))
  }
  issues.throwIfAny()
  return { name, url: url?.origin ?? '' }
}
