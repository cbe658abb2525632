/**
 * The `<head>` of a page, also for search engines, feed readers and other sites.
 *
 * Written as text, not as JSX: Hono's `<head>` element uses an AsyncLocalStorage, and its first use slows down every
 * promise of the process on Node 20 and 22.
 */

import { ownAddress } from '../../kernel/text.ts'
import { appLinks, webmentionPath } from '../common/links.ts'
import type { LookStyle } from '../common/looks.ts'
import { escapeHtml } from '../markdown/html-cuts.ts'
import type { Web } from '../common/web.ts'
import type { Frame } from '../common/frame.ts'

export interface FeedLink {
  readonly title: string
  readonly path: string
  /** Default: Atom. */
  readonly type?: 'atom+xml' | 'rss+xml' | 'feed+json'
}

export interface Head {
  /** Absent on the front page, whose title is the site's. */
  readonly title?: string
  readonly description?: string
  /** Path and query under which search engines list the page; absent on error pages. */
  readonly canonical?: string
  /** Address of the text at another site, where it is at home: search engines list that one. */
  readonly home?: string | undefined
  readonly prev?: string | undefined
  readonly next?: string | undefined
  /** The same text in several languages, itself among them. */
  readonly translations?: readonly { readonly language: string; readonly path: string }[]
  readonly article?: {
    readonly publishedAt: string | null
    readonly updatedAt: string
    readonly tags: readonly string[]
  }
  /** A picture of the post, absolute. */
  readonly image?: string | undefined
  /** schema.org data, as a JSON value. */
  readonly jsonLd?: unknown
  /** Feeds beside the site's own. */
  readonly feeds?: readonly FeedLink[] | undefined
  readonly isUnlisted?: boolean
  /** Path of the page's script. */
  readonly script?: string | undefined
}

/** JSON inside a script element: no text in it can end the element. */
export function scriptJson(value: unknown): string {
  // defence: json-in-html
  return JSON.stringify(value).replace(/[<>&\u2028\u2029]/g, escapeInScript)
}

function escapeInScript(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
}

/** A void element. */
function tag(name: 'meta' | 'link', attributes: Readonly<Record<string, string>>): string {
  let text = `<${name}`
  // defence: attributes-of-head
  for (const key in attributes) text += ` ${key}="${escapeHtml(attributes[key] ?? '')}"`
  return `${text}>`
}

const named = (name: string, content: string): string => tag('meta', { name, content })
const property = (name: string, content: string): string => tag('meta', { property: name, content })
/** Browsers and feed readers list the feeds of a page by their titles. */
const feedMarks = { 'atom+xml': '', 'rss+xml': ' (RSS)', 'feed+json': ' (JSON Feed)' }
const feed = ({ type = 'atom+xml', title: name, path }: FeedLink): string => {
  const title = name + feedMarks[type]
  return tag('link', { rel: 'alternate', type: `application/${type}`, title, href: path })
}

/** The same on every page. */
const beginning =
  '<head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">'

function colours({ papers }: LookStyle): string {
  const themeColours = (['light', 'dark'] as const).map((scheme) => {
    const media = `(prefers-color-scheme: ${scheme})`
    return tag('meta', { name: 'theme-color', media, content: papers[scheme] })
  })
  return named('color-scheme', 'light dark') + themeColours.join('')
}

/** The blog's own icon, or the program's. */
function iconLink(web: Web, frame: Frame): string {
  const own = ownAddress(frame.settings.look.icon ?? '')
  if (own === undefined) {
    return tag('link', { rel: 'icon', href: web.assets.icon.path, type: 'image/svg+xml' })
  }
  return (
    tag('link', { rel: 'icon', href: own }) + tag('link', { rel: 'apple-touch-icon', href: own })
  )
}

function links(web: Web, frame: Frame, head: Head): readonly string[] {
  const { canonical, prev, next } = head
  const site = frame.settings.title
  return [
    iconLink(web, frame),
    canonical === undefined
      ? ''
      : tag('link', { rel: 'canonical', href: head.home ?? web.links.absolute(canonical) }),
    prev === undefined ? '' : tag('link', { rel: 'prev', href: prev }),
    next === undefined ? '' : tag('link', { rel: 'next', href: next }),
    ...(head.translations ?? []).map(({ language, path }) =>
      tag('link', { rel: 'alternate', hreflang: language, href: web.links.absolute(path) }),
    ),
    tag('link', {
      rel: 'search',
      type: 'application/opensearchdescription+xml',
      title: site,
      href: '/opensearch.xml',
    }),
    head.article && web.downloads ? tag('link', { rel: 'webmention', href: webmentionPath }) : '',
    ...(canonical === '/' ? appLinks(web.links).map((link) => tag('link', link)) : []),
    feed({ title: site, path: '/feed.atom' }),
    feed({ title: site, path: '/feed.rss', type: 'rss+xml' }),
    feed({ title: site, path: '/feed.json', type: 'feed+json' }),
    ...(head.feeds ?? []).map(feed),
  ]
}

/** Open Graph and Twitter cards: how other sites show a link to the page. */
function cards(web: Web, frame: Frame, head: Head, description: string): readonly string[] {
  const { article, canonical } = head
  const { title: site, language, look } = frame.settings
  const card = ownAddress(look.card ?? '')
  const image = head.image ?? (card === undefined ? undefined : web.links.absolute(card))
  return [
    property('og:site_name', site),
    property('og:title', head.title ?? site),
    property('og:type', article ? 'article' : 'website'),
    // Open Graph knows no language without its country.
    /^[a-z]{2,3}-[A-Z]{2}$/.test(language) ? property('og:locale', language.replace('-', '_')) : '',
    description === '' ? '' : property('og:description', description),
    canonical === undefined ? '' : property('og:url', head.home ?? web.links.absolute(canonical)),
    image === undefined ? '' : property('og:image', image),
    article?.publishedAt == null ? '' : property('article:published_time', article.publishedAt),
    article ? property('article:modified_time', article.updatedAt) : '',
    ...(article?.tags ?? []).map((each) => property('article:tag', each)),
    named('twitter:card', image === undefined ? 'summary' : 'summary_large_image'),
  ]
}

/** @param jsonLd - of the page, as it stands in the script element. */
export function headTags(
  web: Web,
  frame: Frame,
  head: Head,
  style: LookStyle,
  jsonLd: string | undefined,
): string {
  const site = frame.settings.title
  const title = head.title === undefined ? site : `${head.title} : ${site}`
  const description = head.description ?? frame.settings.tagline
  return [
    beginning,
    `<title>${escapeHtml(title)}</title>`,
    description === '' ? '' : named('description', description),
    colours(style),
    head.isUnlisted === true ? named('robots', 'noindex') : '',
    ...links(web, frame, head),
    ...cards(web, frame, head, description),
    // Their paths are ours.
    ...style.fonts.map(
      (path) => `<link rel="preload" as="font" type="font/woff2" href="${path}" crossorigin>`,
    ),
    style.element,
    jsonLd === undefined ? '' : `<script type="application/ld+json">${jsonLd}</script>`,
    head.script === undefined ? '' : `<script src="${escapeHtml(head.script)}" defer></script>`,
    '</head>',
  ].join('')
}
