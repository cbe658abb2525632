/** Reads and updates the site settings, applying defaults for unset fields. */

import { canonicalJson, isSameJson } from '../../../buckets/canonical-json.ts'
import { clockAheadMsMax } from '../../../buckets/displayed-version.ts'
import {
  effectiveClock,
  rebaseImportedWrite,
  nextClock,
  type Register,
} from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import {
  isRetractable,
  mergeSites,
  sites,
  storedSettings,
  type SiteValue,
  type StoredSetting,
} from '../../../buckets/sites/bucket.ts'
import {
  buildOriginsField,
  findOrigin,
  listAllowedOrigins,
  type StoredOrigin,
} from '../../../buckets/sites/comment-origins.ts'
import { limitToKeys } from '../../../buckets/sites/theme-register.ts'
import type { SettingsStep } from '../../../buckets/imports/bucket.ts'
import { markPartial } from '../../../buckets/partial.ts'
import {
  activeContentTypes,
  listDeclaredFields,
  listRemovedFields,
  readSchema,
  recordRemovals,
  toStoredSchema,
  type ContentTypeChange,
  type StoredContentType,
} from '../../../buckets/sites/content-types.ts'
import { isSameData } from '../../common/encoding/json.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { defaultSiteName } from '../../common/blog/site-names.ts'
import { foundObject } from '../../common/cluster/lookup.ts'
import {
  emptySettings,
  defaultColophon,
  defaultTagline,
  defaultSiteTitle,
  type Blog,
  type ReadTuning,
  type RecordImportSteps,
  type SettingsChange,
  type SettingsOptions,
  type SiteSettings,
  type WriteTuning,
} from '../blog/blog.ts'
import { planOriginWrites } from './comment-origins.ts'
import { isProvisional, isUnset } from './provisional-settings.ts'
import {
  assertRetractionsSeen,
  checkBase,
  listClocks,
  toSettingsVersion,
} from './settings-version.ts'
import { checkSettings, rejectNewThemeKeys } from './site-input.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { isAlreadyStored, type MergedObject } from '../objects/merged-object.ts'
import { hasWriteQuorum } from '../objects/quorums.ts'
import { isConfirmed } from '../objects/replica-reader.ts'
import { findFeedRedirect, isFeedKey } from '../../../buckets/sites/feed-redirects.ts'

export const settingsKey = 'settings'

/** A named site uses its name as the default title. */
export const defaultSettings = (site: string): SiteSettings => ({
  ...emptySettings,
  ...(site === defaultSiteName
    ? { title: defaultSiteTitle, tagline: defaultTagline }
    : { title: site }),
  colophon: defaultColophon,
})

export interface StoredSite extends Pick<
  Blog,
  | 'settings'
  | 'settingsVersion'
  | 'settingsClocks'
  | 'changeSettings'
  | 'declaredFields'
  | 'timeZone'
  | 'removedFields'
  | 'hasConfiguredOrigins'
  | 'tagRedirects'
  | 'findFeedRedirect'
  | 'addTagRedirects'
> {
  /** Everything that this server has read or written. */
  lastSeen(): SiteValue
  /** Adds what this server saw before a restart. */
  remember(value: SiteValue): void
  /** Discards what this server has seen. */
  forget(): void
  /**
   * Reads the settings. If the cluster provably has none, stores an empty value, so that a server that starts while a node
   * is down can distinguish defaults from unreachable settings.
   */
  initialize(): Promise<void>
  /**
   * Merges settings from an export.
   * @returns whether anything changed.
   */
  restore(value: SiteValue, recordSteps?: RecordImportSteps): Promise<boolean>
  /**
   * Undoes an import step.
   * @returns the number of settings reverted.
   */
  undo(step: SettingsStep, isDryRun: boolean): Promise<number>
  /** The tag redirects as of the last read or write of the settings. */
  readonly cachedTagRedirects: () => ReadonlyMap<string, string>
}

const unknownSettings: SiteValue = { schema: 1, isPartial: true }

/** An unreadable value counts as complete: waiting for other nodes would not help. */
const isComplete = (found: MergedObject<SiteValue> | undefined): boolean =>
  found !== undefined && found.value?.isPartial !== true

/**
 * Remembers every value that was read, so a later "not found" or an older replica is ignored. Defaults apply only once a
 * complete value was read, or its primaries had none. Until then reads fail with `BLOG_UNSETTLED`; writes are accepted.
 */
export function openSite(
  options: Pick<
    StoreCore,
    'site' | 'objects' | 'queue' | 'clock' | 'random' | 'cluster' | 'events'
  > & {
    readonly isSingleNode: boolean
  },
): StoredSite {
  const { objects, queue, clock, cluster, events } = options
  const nonce = (): string => options.random.uint32().toString(36)
  const defaults = defaultSettings(options.site)
  let last = unknownSettings
  const sources = new WeakMap<SiteSettings, SiteValue>()
  let declared = listDeclaredFields()
  const isKnown = (): boolean => last.isPartial !== true
  const cachedTagRedirects = () =>
    new Map(last.tagAddresses?.filter(({ at }) => !isFeedKey(at)).map(({ at, tag }) => [at, tag]))

  /** Merges a value into the cached settings, and emits an event if they changed. */
  const mergeIntoCache = (value: SiteValue | undefined): SiteSettings => {
    const before = last
    if (value !== undefined) last = mergeSites(last, value)
    const wasKnown = before.isPartial !== true
    if (!wasKnown || !isSameData(before, last)) {
      const next = listDeclaredFields(last.kinds)
      const changesFields = !isSameData(declared, next)
      if (changesFields) declared = next
      if (wasKnown) events.emit({ kind: 'settings', ...(changesFields && { changesFields }) })
    }
    const settings = { ...defaults, ...toSettings(last) }
    sources.set(settings, last)
    return settings
  }

  /** Whether the primaries confirm that they have no complete value. */
  const isAbsenceProven = async (): Promise<boolean> => {
    const lookup = await objects.lookUp(sites, settingsKey, 'latest')
    return isConfirmed(lookup) && !isComplete(foundObject(lookup))
  }

  const cacheReadResult = async (
    found: MergedObject<SiteValue> | undefined,
  ): Promise<SiteSettings> => {
    const isPartial = !isKnown() && !isComplete(found) && !(await isAbsenceProven())
    return mergeIntoCache(markPartial(found?.value ?? unknownSettings, isPartial))
  }

  const read = async (tuning?: ReadTuning): Promise<SiteSettings> => {
    if (isKnown()) {
      const stored = await objects.read(sites, settingsKey, 'expectAbsent', tuning)
      // The cache may have been reset meanwhile.
      if (isKnown()) return mergeIntoCache(stored?.value)
    }
    const lookup = await objects.lookUp(sites, settingsKey, 'latest', tuning)
    const found = foundObject(lookup)
    const isPartial = !isComplete(found) && !isConfirmed(lookup)
    const settings = mergeIntoCache(markPartial(found?.value ?? unknownSettings, isPartial))
    if (!isKnown()) throw unsettled('the settings object')
    return settings
  }

  /** Writes `delta` only, never what is remembered: the store may have been restored from a backup. */
  const store = async (
    delta: SiteValue,
    found: MergedObject<SiteValue> | undefined,
    tuning?: WriteTuning,
  ): Promise<SiteSettings> => {
    const isPartial = !isComplete(found) && !(await isAbsenceProven())
    const next = markPartial(mergeSites(found?.value ?? unknownSettings, delta), isPartial)
    return mergeIntoCache((await objects.putUnion(sites, settingsKey, next, found, tuning)).value)
  }

  const change = async (
    requested: SettingsChange,
    by: string,
    { isGuess = false, seenOrigins, lookKeys, seen, base, ...tuning }: SettingsOptions,
  ): Promise<SiteSettings> => {
    const found = await objects.readSource(sites, settingsKey, 'edit')
    const before = await cacheReadResult(found)
    const wanted = isGuess ? onlyReplaceable(requested, last, by) : requested
    const isUnchanged = !base || isSameData(before, base.values)
    const displayedVersion = base ? checkBase(last, wanted, base.clocks, isUnchanged) : seen
    const replacedKeys = Object.entries(before.look).filter(
      ([key]) => lookKeys?.includes(key) ?? true,
    )
    const replaced = { ...before, look: Object.fromEntries(replacedKeys) }
    const mustWrite = (name: StoredSetting): boolean =>
      !isKnown() ||
      !isUnchanged ||
      found?.value?.[name]?.clock !== last[name]?.clock ||
      // An explicit time zone is stored even if it is the default, so that no import infers a different one.
      (name === 'timeZone' && last.timeZone === undefined) ||
      // An unreachable replica may hold a different value.
      !cluster.isSettled() ||
      canonicalJson(wanted[name]) !== canonicalJson(replaced[name])
    // An inferred value must lose to any stored value that is currently unreachable.
    const mustYield = isGuess && !(isKnown() && cluster.isSettled())
    const nowMs = Math.min(
      Math.max(clock.nowMs(), ...(base?.clocks ?? [])),
      clock.nowMs() + clockAheadMsMax,
    )
    const write = { nowMs: mustYield ? 0 : nowMs, by, nonce: nonce() }
    const { commentOrigins } = wanted
    // Without the current list, the origins to remove are unknown.
    if (commentOrigins && !seenOrigins && !isKnown()) throw unsettled('the settings object')
    const origins =
      commentOrigins && planOriginWrites(commentOrigins, seenOrigins, last.commentOrigins, write)
    const delta = {
      ...buildDelta(wanted, mustWrite, last, write, lookKeys),
      ...buildOriginsField(origins),
    }
    assertRetractionsSeen(last, delta, displayedVersion)
    return registerCount(delta) > 0 || hasWriteQuorum(tuning) ? store(delta, found, tuning) : before
  }

  const restore = (imported: SiteValue, recordSteps?: RecordImportSteps): Promise<boolean> =>
    queue.run(`${sites.type}/${settingsKey}`, async () => {
      const found = await objects.read(sites, settingsKey, 'edit')
      await cacheReadResult(found)
      const merged = mergeSettings(last, imported, clock.nowMs())
      const after = mapRegisters(merged, last, (next, known) =>
        next.clock === known?.clock ? undefined : next,
      )
      const before = mapRegisters(after, last, (_next, known) => known)
      if (registerCount(after) > 0) await recordSteps?.([{ kind: 'settings', before, after }])
      if (found !== undefined && isAlreadyStored(sites, merged, found)) return false
      await store(mergeSites(imported, after), found)
      return true
    })

  return {
    settings: read,
    settingsVersion: () => read().then(() => toSettingsVersion(last)),
    timeZone: async () =>
      ((await read().catch(ignoreStoreError)) ?? mergeIntoCache(undefined)).timeZone,
    settingsClocks: (settings) => listClocks(sources.get(settings) ?? last),
    lastSeen: () => last,
    remember: (value) => void mergeIntoCache(value),
    forget() {
      last = unknownSettings
    },
    async initialize() {
      const found = await objects.read(sites, settingsKey, 'edit')
      await cacheReadResult(found)
      if (options.isSingleNode || isComplete(found) || !(await isAbsenceProven())) return
      await objects.mergeInto(sites, settingsKey, { schema: 1 })
    },
    async changeSettings(wanted, by, options = {}) {
      if (wanted.look) {
        const stored = await read().catch(ignoreStoreError)
        rejectNewThemeKeys(wanted.look, options.lookKeys ?? [], stored?.look ?? {})
      }
      const checked = checkSettings(wanted, clock.nowMs())
      return queue.run(`${sites.type}/${settingsKey}`, () => change(checked, by, options))
    },
    declaredFields: () => (isKnown() ? declared : undefined),
    removedFields: (type) => listRemovedFields(last.kinds?.find(({ name }) => name === type)),
    hasConfiguredOrigins: () => last.commentOrigins !== undefined,
    async tagRedirects() {
      await read()
      return cachedTagRedirects()
    },
    cachedTagRedirects,
    findFeedRedirect: (path) => findFeedRedirect(last.tagAddresses ?? [], path),
    async addTagRedirects(addresses, { replace = false } = {}) {
      if (replace) mergeIntoCache((await objects.read(sites, settingsKey, 'edit'))?.value)
      const known = new Map(
        last.tagAddresses?.map((redirect) => [redirect.at, redirect.clock ?? 0]),
      )
      const stamp = replace && { clock: nextClock(clock.nowMs(), [...known.values()]) }
      let remaining = limits.tagRedirectsMax - known.size
      const tagAddresses = [...addresses]
        .filter(([at]) => (known.has(at) ? replace : remaining-- > 0))
        .map(([at, tag]) => ({ at, tag, ...stamp }))
      if (tagAddresses.length > 0) await restore({ schema: 1, tagAddresses })
    },
    restore,
    async undo({ before, after }, isDryRun) {
      mergeIntoCache((await objects.readSource(sites, settingsKey, 'edit'))?.value)
      const untouched = mapRegisters(after, last, (written, known) =>
        known && effectiveClock(known) === effectiveClock(written) ? known : undefined,
      )
      const reverted = mapRegisters(untouched, before, (written, earlier, name) =>
        supersede(
          name,
          written,
          {
            value: earlier === undefined ? name && defaults[name] : earlier.value,
            clock: nextClock(clock.nowMs(), [written.clock]),
            // Setup's values remain provisional.
            by: earlier?.by === systemActors.setUp ? earlier.by : systemActors.importer,
            returnsTo: earlier === undefined ? 0 : effectiveClock(earlier),
          },
          nonce(),
        ),
      )
      if (!isDryRun) await restore(reverted)
      return registerCount(reverted)
    },
  }
}

/** Merges the settings of an export into the stored ones. */
export function mergeSettings(known: SiteValue, imported: SiteValue, nowMs: number): SiteValue {
  const reapplied = mapRegisters(imported, known, (write, stored) =>
    rebaseImportedWrite(stored, write, nowMs),
  )
  return mergeSites(known, mergeSites(imported, reapplied))
}

/** Names the settings, content types and comment origins that have another value in `current`. */
export function listChangedSettings(
  site: string,
  earlier: SiteValue,
  current: SiteValue,
): readonly string[] {
  const defaults = defaultSettings(site)
  const changed = mapRegisters(current, earlier, (now, before, name) =>
    isSameJson(now.value, before ? before.value : name && defaults[name]) ? undefined : now,
  )
  return [
    ...storedSettings.filter((name) => name in changed),
    ...(changed.kinds ?? []).map(({ name }) => `content type ${name}`),
    ...(changed.commentOrigins?.entries ?? []).map(({ origin }) => `comment origin ${origin}`),
  ]
}

type Setting = Register<unknown>

/**
 * The stored form of a write that replaces `previous`.
 * @param name - null for a content type or origin.
 */
function supersede(
  name: StoredSetting | null,
  previous: Setting | undefined,
  write: Setting,
  nonce: string,
): Setting {
  return name === null || isRetractable(name) ? writeRetractable(previous, write, nonce) : write
}

/**
 * Maps each setting, content type and comment origin in `value`, paired with its counterpart in `other`. `name` is null
 * for a content type or origin.
 */
function mapRegisters(
  value: SiteValue,
  other: SiteValue,
  map: (
    register: Setting,
    counterpart: Setting | undefined,
    name: StoredSetting | null,
  ) => Setting | undefined,
): SiteValue {
  const settings = storedSettings.flatMap((name) => {
    const mapped = value[name] && map(value[name], other[name], name)
    return mapped === undefined ? [] : [[name, mapped] as const]
  })
  const kinds = (value.kinds ?? []).flatMap(({ name, schema }) => {
    const mapped = map(schema, other.kinds?.find((kind) => kind.name === name)?.schema, null)
    return mapped === undefined ? [] : [{ name, schema: mapped as StoredContentType['schema'] }]
  })
  const origins = (value.commentOrigins?.entries ?? []).flatMap(({ origin, allowed }) => {
    const mapped = map(allowed, findOrigin(other.commentOrigins, origin), null)
    return mapped === undefined ? [] : [{ origin, allowed: mapped as StoredOrigin['allowed'] }]
  })
  return {
    schema: 1,
    ...Object.fromEntries(settings),
    ...(kinds.length === 0 ? {} : { kinds }),
    ...buildOriginsField(origins),
  }
}

const registerCount = (value: SiteValue): number =>
  storedSettings.filter((name) => name in value).length +
  (value.kinds?.length ?? 0) +
  (value.commentOrigins?.entries.length ?? 0)

/** Omits unset fields. */
function toSettings(value: SiteValue): Partial<SiteSettings> {
  const stored = storedSettings.flatMap((name) => {
    const register = value[name]
    return register === undefined ? [] : [[name, register.value] as const]
  })
  return {
    ...Object.fromEntries(stored),
    kinds: activeContentTypes(value.kinds ?? []),
    commentOrigins: listAllowedOrigins(value.commentOrigins),
  }
}

/** Setup's guesses fill only unset fields. An import's also replace provisional values. */
function onlyReplaceable(wanted: SettingsChange, value: SiteValue, by: string): SettingsChange {
  const names = namesIn(wanted).filter((name) =>
    by === systemActors.setUp ? isUnset(value[name]) : isProvisional(name, value[name]),
  )
  return Object.fromEntries(names.map((name) => [name, wanted[name]]))
}

function namesIn(wanted: SettingsChange): readonly StoredSetting[] {
  const names = Object.keys(wanted) as (keyof SettingsChange)[]
  return names.filter((name) => name !== 'kinds' && name !== 'commentOrigins')
}

interface Write {
  readonly nowMs: number
  readonly by: string
  readonly nonce: string
}

/** Builds the registers for the changed settings. */
function buildDelta(
  wanted: SettingsChange,
  mustWrite: (name: StoredSetting) => boolean,
  value: SiteValue,
  write: Write,
  lookKeys: SettingsOptions['lookKeys'],
): SiteValue {
  const names = namesIn(wanted).filter(mustWrite)
  const kinds = changedContentTypes(wanted.kinds ?? [], value.kinds ?? [], write)
  const registers = names.flatMap((name): [StoredSetting, Setting][] => {
    const clock = nextClock(write.nowMs, [value[name]?.clock ?? 0])
    const register = { value: wanted[name], clock, by: write.by }
    if (name === 'look' && lookKeys) {
      const value = wanted.look ?? {}
      return lookKeys.length === 0 ? [] : [[name, limitToKeys({ ...register, value }, lookKeys)]]
    }
    return [[name, supersede(name, value[name], register, write.nonce)]]
  })
  return {
    schema: 1,
    ...Object.fromEntries(registers),
    ...(kinds.length === 0 ? {} : { kinds }),
  }
}

function changedContentTypes(
  wanted: readonly ContentTypeChange[],
  stored: readonly StoredContentType[],
  { nowMs, by, nonce }: Write,
): readonly StoredContentType[] {
  return wanted.flatMap(({ name, schema }) => {
    const before = stored.find((kind) => kind.name === name)
    const current = readSchema(before)
    const value = schema && toStoredSchema(schema)
    if (isSameJson(value, current && toStoredSchema(current))) return []
    const clock = nextClock(nowMs, [before?.schema.clock ?? 0])
    const write = { value, clock, by, ...recordRemovals(before, schema) }
    return [{ name, schema: writeRetractable(before?.schema, write, nonce) }]
  })
}
