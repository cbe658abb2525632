/**
 * What surrounds every page: settings, tags, the newest posts, the spam report. Read once every few seconds for all
 * pages. While the store is away, what was read last is shown.
 */

import { isDeepStrictEqual } from 'node:util'

import { parseMediaId } from '../../../buckets/media/urls.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import { tryDecodeUri } from '../../kernel/text.ts'
import { emptySettings, defaultColophon, defaultTagline } from '../../store/blog/blog.ts'
import type { Blog, ListingPage, PostEntry, SiteSettings, TagCount } from '../../store/blog/blog.ts'
import { sizeOfPicture, type PictureSize } from '../markdown/picture-sizes.ts'
import { englishIn, speechFor, type Speech } from '../words/speech.ts'
import { postPath } from '../urls/links.ts'

export interface Frame {
  readonly settings: SiteSettings
  /** In the language and time zone of the settings. */
  readonly speech: Speech
  /** Links of the menu that readers can follow. */
  readonly menu: SiteSettings['menu']
  /** The page reserves this space, so that it does not move while the logo loads; undefined: not known. */
  readonly logoSize: PictureSize | undefined
  readonly tags: readonly TagCount[]
  /** The newest posts, for pages that say no. */
  readonly newest: readonly PostEntry[]
  /** Epoch ms of the next scheduled publication: from then on tags, months and all pages say something else. */
  readonly nextPublicationMs: number | undefined
  /** Comment spams killed, those before this store among them; undefined: never known. */
  readonly spamKilled: number | undefined
  readonly hasSpamCheck: boolean
  /** False: settings or tags have not been read yet. */
  readonly isWhole: boolean
}

export interface Frames {
  /** Never throws: where the store cannot be read, what was read last is returned. */
  load(): Promise<Frame>
  /** As `load`, for pages that show nothing else. @throws what the store throws, where it was never read. */
  demand(): Promise<Frame>
  /** The settings alone, for a request that should not wait for the sidebar. Never throws. */
  settings(): Promise<SiteSettings>
  /** False until the settings have been read once: frames hold placeholders until then. */
  hasSettings(): boolean
  /** As `hasSettings`, after another attempt to read them. */
  ensureSettings(): Promise<boolean>
  /** What was read last, without asking the store. */
  known(): Frame
  /** Whether a tag or a menu link has disappeared since the last call. Every cached page may still show it. */
  takeRemoval(): boolean
  /** Months in which something was published, `yyyy-mm`, newest first. @throws what the store throws. */
  months(): Promise<readonly string[]>
  /** Forgets what was read, so that it is read again. @param postId - a changed post: it leaves `newest` at once. */
  drop(postId?: string): void
}

/** Puts texts that no author wrote into the language of the blog. */
export function inItsWords(settings: SiteSettings, { words, isEnglish }: Speech): SiteSettings {
  if (isEnglish) return settings
  const { tagline, colophon } = settings
  return {
    ...settings,
    tagline: tagline === defaultTagline ? words.unnamed.tagline : tagline,
    colophon: colophon === defaultColophon ? words.unnamed.colophon : colophon,
  }
}

export function createFrames(deps: {
  readonly blog: Blog
  readonly clock: Clock
  readonly log: Log
  readonly hasSpamCheck: boolean
}): Frames {
  const { blog, clock, log, hasSpamCheck } = deps
  /** Shown until the settings could be read. */
  const first: Frame = {
    settings: { ...emptySettings, title: blog.site },
    speech: englishIn('UTC'),
    menu: [],
    logoSize: undefined,
    tags: [],
    newest: [],
    nextPublicationMs: undefined,
    spamKilled: undefined,
    hasSpamCheck,
    isWhole: false,
  }
  let last = first
  let lastSettings = first.settings
  const hasSettings = (): boolean => last.settings !== first.settings
  let freshUntilMs = -Infinity
  let drops = 0
  let hasRemoval = false
  let underway: Promise<Frame> | undefined
  let spamHere: number | undefined
  /** Read when a page asks for them, and let go with the frame. */
  let months: Promise<readonly string[]> | undefined
  let logo: { readonly address: string; readonly size: PictureSize | undefined } | undefined

  async function sizeOfLogo(address: string): Promise<PictureSize | undefined> {
    const mark = parseMediaId(address)
    if (mark === undefined) return undefined
    if (logo?.address === address) return logo.size
    try {
      const bytes = await blog.media.beginning(mark)
      if (bytes === undefined) return undefined
      logo = { address, size: sizeOfPicture(bytes) }
      return logo.size
    } catch (error) {
      log.write('debug', 'the size of the logo could not be read', { error: String(error) })
      return undefined
    }
  }

  /** Made again only where language or time zone are others: it is a part of every frame. */
  function speechOf({ language, timeZone }: SiteSettings): Speech | Promise<Speech> {
    const { settings, speech } = last
    const isSame = settings.language === language && settings.timeZone === timeZone
    return isSame ? speech : speechFor(language, timeZone)
  }

  async function readOr<T>(reading: Promise<T>, before: () => T): Promise<T> {
    try {
      return await reading
    } catch (error) {
      log.write('warn', 'the sidebar could not be read', { error: String(error) })
      return before()
    }
  }

  async function readSettings(): Promise<SiteSettings> {
    lastSettings = await readOr(blog.settings(), () => lastSettings)
    return lastSettings
  }

  async function read(): Promise<Frame> {
    const begunAt = drops
    months = undefined
    const [settings, tags, listing, spam] = await Promise.all([
      readSettings(),
      readOr(blog.listings.tags(), () => last.tags),
      readOr<Pick<ListingPage, 'entries' | 'nextPublicationMs'>>(
        blog.listings.page({ kind: 'all' }, { limit: limits.homePosts }),
        () => ({ entries: last.newest, nextPublicationMs: last.nextPublicationMs }),
      ),
      readOr(blog.spamReport(), () => undefined),
    ])
    // The counter only grows: a smaller answer comes from a replica that is behind.
    if (spam !== undefined) spamHere = Math.max(spamHere ?? 0, spam.killed)
    const [speech, menu, logoSize] = await Promise.all([
      speechOf(settings),
      shownMenu(blog, settings.menu),
      sizeOfLogo(settings.look.logo ?? ''),
    ])
    const read: Frame = {
      settings: inItsWords(settings, speech),
      speech,
      menu,
      logoSize,
      tags,
      newest: listing.entries,
      nextPublicationMs: listing.nextPublicationMs,
      spamKilled: spamHere === undefined ? undefined : spamHere + settings.spamBefore,
      hasSpamCheck,
      isWhole: settings !== first.settings && tags !== first.tags,
    }
    hasRemoval ||= hasLostLink(last, read)
    // The same object where nothing differs: what was rendered for it is good.
    if (!hasSettings() || !isDeepStrictEqual(read, last)) last = read
    const freshMs = last.isWhole ? limits.pageFreshMs : limits.missingPageFreshMs
    if (drops === begunAt) freshUntilMs = clock.monotonicMs() + freshMs
    return last
  }

  function load(): Promise<Frame> {
    const isPast = clock.nowMs() >= (last.nextPublicationMs ?? Infinity)
    if (clock.monotonicMs() < freshUntilMs && !isPast) return Promise.resolve(last)
    const reading = (underway ??= read().finally(() => {
      if (underway === reading) underway = undefined
    }))
    return reading
  }

  return {
    load,
    async demand() {
      const frame = await load()
      if (!frame.isWhole) await blog.settings()
      return frame
    },
    async settings() {
      if (!hasSettings()) return (await load()).settings
      if (clock.monotonicMs() < freshUntilMs) return last.settings
      return readSettings()
    },
    hasSettings,
    async ensureSettings() {
      if (!hasSettings()) {
        freshUntilMs = -Infinity
        await load()
      }
      return hasSettings()
    },
    async months() {
      await load()
      months ??= blog.listings.months().then(
        (all) => all.map(({ month }) => month),
        (error: unknown) => {
          months = undefined
          throw error
        },
      )
      return months
    },
    known: () => last,
    takeRemoval() {
      const hadRemoval = hasRemoval
      hasRemoval = false
      return hadRemoval
    },
    drop(postId) {
      drops += 1
      if (postId !== undefined) {
        last = { ...last, newest: last.newest.filter(({ id }) => id !== postId) }
      }
      months = undefined
      freshUntilMs = -Infinity
      underway = undefined
    },
  }
}

function hasLostLink(before: Frame, after: Frame): boolean {
  const listLinks = ({ tags, menu }: Frame) => [
    ...tags.map(({ tag }) => tag),
    ...menu.map(({ url }) => url),
  ]
  const remaining = new Set(listLinks(after))
  return listLinks(before).some((link) => !remaining.has(link))
}

// The blog's own entries of the menu, as readers see them.

type Menu = SiteSettings['menu']

/** @returns undefined for an address that is none of a page. */
export function pageSlug(url: string): string | undefined {
  const [, slug] = /^\/pages\/([^/?#]+)$/.exec(url) ?? []
  return slug && tryDecodeUri(slug)
}

/** Without pages that readers cannot see; one that was renamed has its new address. */
async function shownMenu({ posts }: Pick<Blog, 'posts'>, menu: Menu): Promise<Menu> {
  const shown = await Promise.all(
    menu.map(async (link) => {
      const slug = pageSlug(link.url)
      if (slug === undefined) return [link]
      // A link stays if its page cannot be read just now.
      const answer = await posts.bySlug(slug).catch(() => undefined)
      if (answer?.kind === 'gone' || answer?.kind === 'hidden') return []
      if (answer?.kind !== 'moved') return [link]
      return [{ ...link, url: postPath({ slug: answer.slug, kind: answer.kindOfPost }) }]
    }),
  )
  return shown.flat()
}
