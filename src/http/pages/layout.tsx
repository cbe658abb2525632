/** The frame of every HTML page: head (`head.ts`), masthead, main, sidebar, foot. */

import { isValidElement, type Child } from 'hono/jsx'
import { raw } from 'hono/html'
import type { StringBufferWithCallbacks } from 'hono/utils/html'

import { ordered } from '../../../buckets/sites/look.ts'
import { assert } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import { noticeSlot, visitorSlot, type Page } from '../cache/cached-page.ts'
import { ownAddress, webOrOwnAddress } from '../../kernel/text.ts'
import { framesIn, playedFrom } from '../markdown/players.ts'
import { withPunctuation } from '../markdown/punctuation.ts'
import { contentHash, contentSecurityPolicy } from '../request/security.ts'
import type { Web } from '../common/web.ts'
import type { Frame } from '../common/frame.ts'
import { styleOf, type LookStyle } from '../common/looks.ts'
import type { SiteSettings } from '../../store/blog/blog.ts'
import { headTags, scriptJson, type Head } from './head.ts'
import { isRightToLeft } from '../words/languages.ts'
import { englishIn, spoken, useWords, type Speech } from '../words/speech.ts'

import { english, type Words } from '../words/words.ts'
import { Sidebar } from './sidebar.tsx'

/** The parts of the site that its navigation names. */
const sections = ['archive', 'tags', 'about', 'subscribe', 'search'] as const

export interface NavigationEntry extends Link {
  readonly isHidden: boolean
}

interface Link {
  readonly url: string
  readonly name: string
}

/** Whether the blog's own entry stands for a section: it leads there, or to a page of the same address or name. */
function isInPlaceOf({ url, name }: Link, section: Link): boolean {
  if (url === section.url || url === `/pages${section.url}`) return true
  return url.startsWith('/pages/') && name.toLowerCase() === section.name.toLowerCase()
}

/** All entries that the navigation can have, in the order of the theme. */
export function navigationOf(
  { menu, look }: Pick<SiteSettings, 'menu' | 'look'>,
  { frame, search }: Pick<Words, 'frame' | 'search'> = english,
): readonly NavigationEntry[] {
  const named = look.menu ?? []
  const names = { ...frame, search: search.title }
  const own = sections.map((section) => ({ url: `/${section}`, name: names[section] }))
  const all = [...own.slice(0, 3), ...menu, ...own.slice(3)].filter(
    (entry) => !own.includes(entry) || !menu.some((link) => isInPlaceOf(link, entry)),
  )
  const urls = named.map(({ url }) => url)
  return ordered(all, ({ url }) => url, urls).map(({ url, name }) => ({
    url,
    name,
    isHidden: named.some((each) => each.url === url && each.isHidden === true),
  }))
}

interface MastheadProps {
  readonly frame: Frame
  /** The path of the page. */
  readonly path: string
  /** The front page: the site's title is its heading. */
  readonly isFront: boolean
}

/** So many letters of a menu, with the gaps between its entries, are one line on a phone. */
const menuLineCharsMax = 42

function Masthead({ frame, path, isFront }: MastheadProps): Child {
  const { title, tagline, look } = frame.settings
  const logo = ownAddress(look.logo ?? '')
  const picture = <img class="logo" src={logo} alt={title} {...frame.logoSize} />
  const name = <a href="/">{logo === undefined ? title : picture}</a>
  const isInMenu = frame.menu.some(({ url }) => url === path)
  const section = isInMenu ? path : /^\/[a-z]+/.exec(path)?.[0]
  const { words, admin } = frame.speech
  // The page of all tags has none beside it.
  const hasTags = frame.tags.length > 0 || path === '/tags'
  const entries = navigationOf({ look, menu: frame.menu }, words).filter(
    ({ url, isHidden }) => !isHidden && (url !== '/tags' || hasTags),
  )
  const isLong = entries.map((each) => each.name).join('  ').length > menuLineCharsMax
  return (
    <header class={isLong ? 'masthead folded' : 'masthead'}>
      <div class="brand">
        {isFront ? <h1 class="site-title">{name}</h1> : <p class="site-title">{name}</p>}
        {tagline === '' ? null : <p class="tagline">{tagline}</p>}
      </div>
      <nav aria-label={words.frame.menu}>
        {/* The list follows it, so that wide windows show it whether this is open or not. */}
        {isLong ? (
          <details class="fold">
            <summary>{admin.appearance.menu}</summary>
          </details>
        ) : null}
        <ul>
          {entries.map(({ url, name: label }) => (
            <li>
              {url === section ? (
                <a href={url} aria-current={section === path ? 'page' : 'true'}>
                  {label}
                </a>
              ) : (
                <a href={webOrOwnAddress(url)}>{label}</a>
              )}
            </li>
          ))}
        </ul>
      </nav>
    </header>
  )
}

/**
 * JSX as text. Not by its `toString`, which supports async components by an AsyncLocalStorage: its first use slows down
 * every promise of the process on Node 20 and 22. Our components are synchronous.
 *
 * @param speech - of a blog, or the time zone of an English text; undefined: as the page that is being rendered.
 */
export function renderToText(node: Child, speech?: Speech | string): string {
  assert(isValidElement(node), 'a page is made of elements')
  const buffer: StringBufferWithCallbacks = Object.assign([''], { callbacks: [] })
  const own = typeof speech === 'string' ? englishIn(speech) : speech
  spoken(own, () => node.toStringToBuffer(buffer))
  const [text] = buffer
  const isWhole = buffer.length === 1 && buffer.callbacks.length === 0 && typeof text === 'string'
  assert(isWhole, 'a component is async: read before rendering')
  // Hono's JSX writes `<br/>`; `<br>` is shorter. No text holds an unescaped `/>`.
  return text.replaceAll('/>', '>')
}

function Foot({ frame }: { frame: Frame }): Child {
  const { archive, subscribe } = useWords().frame
  return (
    <footer class="foot">
      <p>
        <a href="/">{frame.settings.title}</a> · <a href="/archive">{archive}</a> ·{' '}
        <a href="/subscribe">{subscribe}</a>
      </p>
    </footer>
  )
}

interface RenderedFrame {
  readonly sidebar: string
  readonly style: LookStyle
}

/** Rendered once for all pages: sidebar and stylesheet are most of the HTML around a text. */
const renderedFrames = new WeakMap<Frame, RenderedFrame>()

function renderFrame(web: Web, frame: Frame): RenderedFrame {
  const rendered = renderedFrames.get(frame) ?? {
    sidebar: renderToText(<Sidebar frame={frame} />, frame.speech),
    style: styleOf(web.assets, frame.settings.look),
  }
  renderedFrames.set(frame, rendered)
  return rendered
}

export function documentLanguage(language: string): {
  readonly lang: string
  readonly dir?: 'rtl'
} {
  return isRightToLeft(language) ? { lang: language, dir: 'rtl' } : { lang: language }
}

/** Phrases for `assets/words.js`; undefined: it has the English ones. */
function scriptWords({ isEnglish, words }: Speech): string | undefined {
  return isEnglish ? undefined : JSON.stringify(words.scripts)
}

/** @returns the whole document. Void elements are written the HTML way. */
function renderDocument(
  web: Web,
  frame: Frame,
  head: Head,
  children: Child,
  around: {
    readonly isFront: boolean
    readonly jsonLd: string | undefined
    readonly aside: Child
  },
): string {
  const { sidebar, style } = renderFrame(web, frame)
  const document = (
    <html {...documentLanguage(frame.settings.language)}>
      {raw(headTags(web, frame, head, style, around.jsonLd))}
      <body data-words={head.script === undefined ? undefined : scriptWords(frame.speech)}>
        <a class="skip" href="#main">
          {frame.speech.words.frame.skip}
        </a>
        {raw(visitorSlot)}
        <Masthead frame={frame} path={head.canonical ?? ''} isFront={around.isFront} />
        {raw(noticeSlot)}
        <div class={around.aside === null ? 'columns' : 'columns with-toc'}>
          <main id="main" tabindex={-1}>
            {children}
          </main>
          {around.aside}
          {raw(sidebar)}
        </div>
        <Foot frame={frame} />
      </body>
    </html>
  )
  return `<!DOCTYPE html>${renderToText(document, frame.speech)}`
}

/** @param isBrief - a part is missing: no cache keeps the page. @param staleSeconds - how long caches may show it. */
function cacheControl(isShared: boolean, isBrief: boolean, staleSeconds: number): string {
  if (!isShared) return 'private, no-store'
  // Caches keep it no longer, because what is missing now may only be unreadable.
  if (isBrief) return 'public, max-age=1, must-revalidate'
  return `public, max-age=0, stale-while-revalidate=${staleSeconds}, stale-if-error=86400`
}

/** Renders a page in the site's layout. */
export function htmlPage(
  web: Web,
  frame: Frame,
  head: Head,
  children: Child,
  options: Omit<Partial<Page>, 'body' | 'headers'> & {
    readonly dependsOn: readonly string[]
    readonly isFront?: boolean
    /** What stands beside the text. */
    readonly aside?: Child
  },
): Page {
  const { isFront = false, aside = null, status = 200, ...rest } = options
  const nowMs = web.clock.nowMs()
  // Each publication changes the tags beside every page. A 404 uses the frame that was read last, whose next publication
  // may be in the past.
  const isBehind = options.isMissing === true && (frame.nextPublicationMs ?? Infinity) <= nowMs
  const expiresAtMs = Math.min(
    options.expiresAtMs ?? Infinity,
    isBehind ? Infinity : (frame.nextPublicationMs ?? Infinity),
  )
  const jsonLd = head.jsonLd === undefined ? undefined : scriptJson(head.jsonLd)
  const freshMs = options.freshMs ?? (frame.isWhole ? undefined : limits.missingPageFreshMs)
  const around = { isFront, jsonLd, aside }
  const body = withPunctuation(renderDocument(web, frame, head, children, around), frame.settings)
  // Other caches must not show the old page after a scheduled publication.
  const staleSeconds = expiresAtMs - nowMs < 120_000 ? 0 : 30
  const isBrief = options.isMissing === true || freshMs !== undefined
  const headers = {
    'content-type': 'text/html; charset=utf-8',
    'cache-control': cacheControl(options.isKept !== false, isBrief, staleSeconds),
    'content-security-policy': contentSecurityPolicy({
      scripts: jsonLd === undefined ? [] : [contentHash(jsonLd)],
      style: renderFrame(web, frame).style.hash,
      hasOwnScript: head.script !== undefined,
      frames: framesIn(body),
      played: playedFrom(body),
    }),
  }
  return { ...rest, expiresAtMs, freshMs, status, headers, body }
}
