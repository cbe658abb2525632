/**
 * Turns a URL of an external video, track, map, post or code sample, alone on its line, into an embed card. The browser
 * contacts the provider only after a click (`src/web/browser/blog/embeds.ts`).
 *
 *     https://youtu.be/ID?t=90  ──▶  Video on YouTube, in https://www.youtube-nocookie.com/embed/ID?start=90
 *     ![Boats](https://youtu.be/ID)  ──▶  the same, with the title "Boats"
 */

import type { MarkedExtension } from 'marked'

import { parseUrl, escapeHtml } from '../../common/encoding/text.ts'
import { lineStart } from './extensions.ts'

export interface EmbedCard {
  /** The card's label. */
  readonly name: string
  /** Determines the card's icon and the shape of the card and iframe. */
  readonly kind: 'film' | 'sound' | 'map' | 'post' | 'code'
  /** The iframe URL. If undefined, the card links to the provider. */
  readonly iframeUrl: string | undefined
}

const providers = [
  ...[youTube, vimeo, spotify, soundCloud, streetMap, googleMap],
  ...[mastodon, bluesky, twitter, instagram, gist, codePen],
]

/** @returns undefined if no provider matches the URL. */
export function findEmbedCard(href: string): EmbedCard | undefined {
  const url = parseUrl(href.replace(/^\/\//, 'https://'))
  if (url === undefined || !/^https?:$/.test(url.protocol) || url.port !== '') return undefined
  return providers.map((provider) => provider(url)).find((card) => card !== undefined)
}

function youTube({ hostname, pathname, searchParams }: URL): EmbedCard | undefined {
  const isShort = hostname === 'youtu.be'
  if (!isShort && !/^(?:www\.|m\.)?youtube(?:-nocookie)?\.com$/.test(hostname)) return undefined
  const [, inPath] =
    (isShort ? /^\/([\w-]+)$/ : /^\/(?:embed|shorts|live)\/([\w-]+)$/).exec(pathname) ?? []
  const id = inPath ?? (pathname === '/watch' ? (searchParams.get('v') ?? '') : '')
  if (!/^[\w-]{11}$/.test(id)) return undefined
  const from = searchParams.get('t') ?? searchParams.get('start') ?? ''
  const [, hours = 0, minutes = 0, seconds = 0] =
    /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s?)?$/.exec(from) ?? []
  const start = Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)
  const query = start > 0 ? `&start=${start}` : ''
  return {
    name: 'Video on YouTube',
    kind: 'film',
    iframeUrl: `https://www.youtube-nocookie.com/embed/${id}?autoplay=1${query}`,
  }
}

function vimeo({ hostname, pathname, searchParams }: URL): EmbedCard | undefined {
  if (!/^(?:www\.|player\.)?vimeo\.com$/.test(hostname)) return undefined
  const [, id, inPath] = /^\/(?:video\/)?(\d+)(?:\/([0-9a-f]+))?$/.exec(pathname) ?? []
  if (id === undefined) return undefined
  // Only unlisted videos have a key.
  const key = inPath ?? /^[0-9a-f]+$/.exec(searchParams.get('h') ?? '')?.[0]
  const query = key === undefined ? '' : `&h=${key}`
  return {
    name: 'Video on Vimeo',
    kind: 'film',
    iframeUrl: `https://player.vimeo.com/video/${id}?autoplay=1&dnt=1${query}`,
  }
}

function spotify({ hostname, pathname }: URL): EmbedCard | undefined {
  const [, path] =
    /^(?:\/intl-[a-z-]+|\/embed)?\/((?:track|album|playlist|artist|episode|show)\/\w{22})$/.exec(
      pathname,
    ) ?? []
  if (hostname !== 'open.spotify.com' || path === undefined) return undefined
  return { name: 'Spotify', kind: 'sound', iframeUrl: `https://open.spotify.com/embed/${path}` }
}

/** Profile tabs and SoundCloud's own pages, whose URLs look like track URLs. */
const noTrack =
  /^\/(?:pages|discover|you|search|tags|charts)\/|\/(?:tracks|albums|sets|reposts|likes|followers|following|comments|popular-tracks)$/

function soundCloud({ hostname, pathname }: URL): EmbedCard | undefined {
  if (!/^(?:www\.|m\.)?soundcloud\.com$/.test(hostname)) return undefined
  if (!/^\/[\w-]+\/(?:sets\/)?[\w-]+$/.test(pathname) || noTrack.test(pathname)) return undefined
  const query = new URLSearchParams({ url: `https://soundcloud.com${pathname}`, auto_play: 'true' })
  return {
    name: 'SoundCloud',
    kind: 'sound',
    iframeUrl: `https://w.soundcloud.com/player/?${query.toString()}`,
  }
}

function streetMap({ hostname, pathname, searchParams, hash }: URL): EmbedCard | undefined {
  if (!/^(?:www\.)?openstreetmap\.org$/.test(hostname) || pathname !== '/') return undefined
  const [, zoom = 15, ...centre] = /map=(\d+)\/(-?[\d.]+)\/(-?[\d.]+)/.exec(hash) ?? []
  const marker = [searchParams.get('mlat'), searchParams.get('mlon')]
  const [lat, lon] = (centre.length > 0 ? centre : marker).map((value) =>
    Number(value ?? Number.NaN),
  )
  if (lat === undefined || lon === undefined || Number.isNaN(lat + lon)) return undefined
  // The bounding box for a 512 by 384 pixel iframe.
  const width = (360 * 512) / (256 * 2 ** Number(zoom))
  const height = (width * 0.75 * Math.cos((lat * Math.PI) / 180)) / 2
  const box = [lon - width / 2, lat - height, lon + width / 2, lat + height]
  const query = new URLSearchParams({
    bbox: box.map((value) => value.toFixed(5)).join(),
    layer: 'mapnik',
  })
  if (marker.every((value) => /^-?[\d.]+$/.test(value ?? ''))) query.set('marker', marker.join())
  return {
    name: 'Map on OpenStreetMap',
    kind: 'map',
    iframeUrl: `https://www.openstreetmap.org/export/embed.html?${query.toString()}`,
  }
}

function googleMap({ hostname, pathname, searchParams }: URL): EmbedCard | undefined {
  const isMap =
    /^maps\.google\.[a-z.]+$/.test(hostname) ||
    (/^(?:www\.)?google\.[a-z.]+$/.test(hostname) && /^\/maps(?:\/|$)/.test(pathname))
  if (!isMap) return undefined
  const [, lat, lon, zoom] = /@(-?[\d.]+),(-?[\d.]+),(\d+)/.exec(pathname) ?? []
  const [, place] = /\/(?:place|search)\/([^/@]+)/.exec(pathname) ?? []
  const centre = lat === undefined || lon === undefined ? undefined : `${lat},${lon}`
  const searchTerm =
    (place === undefined ? undefined : new URLSearchParams(`q=${place}`).get('q')) ??
    searchParams.get('q') ??
    centre
  if (searchTerm === undefined) return undefined
  const query = new URLSearchParams({ q: searchTerm, output: 'embed' })
  if (centre !== undefined) query.set('ll', centre)
  if (zoom !== undefined) query.set('z', zoom)
  return {
    name: 'Map on Google Maps',
    kind: 'map',
    iframeUrl: `https://www.google.com/maps?${query.toString()}`,
  }
}

/** Mastodon runs on any host, so it is recognised by the path alone. */
function mastodon({ hostname, pathname, protocol }: URL): EmbedCard | undefined {
  const [, user, id] = /^\/@(\w{1,60})\/(\d{15,20})$/.exec(pathname) ?? []
  if (user === undefined || id === undefined || protocol !== 'https:') return undefined
  return {
    name: `Post by @${user}@${hostname}`,
    kind: 'post',
    iframeUrl: `https://${hostname}/@${user}/${id}/embed`,
  }
}

function bluesky({ hostname, pathname }: URL): EmbedCard | undefined {
  const [, account, id] = /^\/profile\/([\w.:-]+)\/post\/(\w+)$/.exec(pathname) ?? []
  if (hostname !== 'bsky.app' || account === undefined || id === undefined) return undefined
  // Embeds require the account's DID, and only Bluesky can resolve a handle to one.
  if (!account.startsWith('did:'))
    return { name: `Post by @${account}`, kind: 'post', iframeUrl: undefined }
  const iframeUrl = `https://embed.bsky.app/embed/${account}/app.bsky.feed.post/${id}`
  return { name: 'Bluesky', kind: 'post', iframeUrl }
}

function twitter({ hostname, pathname }: URL): EmbedCard | undefined {
  if (!/^(?:www\.|mobile\.)?(?:twitter|x)\.com$/.test(hostname)) return undefined
  const [, user, id] = /^\/(\w{1,15})\/status(?:es)?\/(\d{1,20})$/.exec(pathname) ?? []
  if (user === undefined || id === undefined) return undefined
  return {
    // `/i/status/ID` has no username.
    name: user === 'i' ? 'X' : `Post by @${user}`,
    kind: 'post',
    iframeUrl: `https://platform.twitter.com/embed/Tweet.html?id=${id}&dnt=true`,
  }
}

function instagram({ hostname, pathname }: URL): EmbedCard | undefined {
  const [, path] = /^(?:\/[\w.]+)?\/((?:p|reel)\/[\w-]+)\/?$/.exec(pathname) ?? []
  if (!/^(?:www\.)?instagram\.com$/.test(hostname) || path === undefined) return undefined
  return { name: 'Instagram', kind: 'post', iframeUrl: `https://www.instagram.com/${path}/embed/` }
}

function gist({ hostname, pathname }: URL): EmbedCard | undefined {
  const [path] = /^(?:\/[\w-]+)?\/(?:\d{4,}|[0-9a-f]{20,32})$/.exec(pathname) ?? []
  if (hostname !== 'gist.github.com' || path === undefined) return undefined
  return { name: 'GitHub Gist', kind: 'code', iframeUrl: `https://gist.github.com${path}.pibb` }
}

function codePen({ hostname, pathname }: URL): EmbedCard | undefined {
  const [, user, id] = /^\/([\w-]+)\/(?:pen|embed|full)\/(\w+)\/?$/.exec(pathname) ?? []
  if (hostname !== 'codepen.io' || user === undefined || id === undefined) return undefined
  return {
    name: 'CodePen',
    kind: 'code',
    iframeUrl: `https://codepen.io/${user}/embed/${id}?default-tab=result`,
  }
}

const aloneOnLine =
  /^ {0,3}(?:<?(https?:\/\/[^\s<>]+)>?|!\[([^\]\n]{0,300})\]\((https?:\/\/[^\s<>()]+)\))[ \t]*(?:\n+|$)/

/** Used only for posts. In comments, a URL remains a link. */
export const embedLines: MarkedExtension = {
  extensions: [
    {
      name: 'playerLine',
      level: 'block',
      start: (source) => lineStart(source, /\n {0,3}(?:<?|!\[[^\]\n]{0,300}\]\()https?:\/\//),
      tokenizer(source) {
        const [raw, bare, title = '', titled = ''] = aloneOnLine.exec(source) ?? []
        const address = bare ?? titled
        const card = raw === undefined ? undefined : findEmbedCard(address)
        return card && raw !== undefined
          ? { type: 'playerLine', raw, address, title, name: card.name }
          : undefined
      },
      // `sanitize.ts` adds the iframe URL, so authors cannot supply their own.
      renderer({ address, title, name }) {
        const titled = title === '' ? '' : ` title="${escapeHtml(String(title))}"`
        return `<p><a class="embed" href="${escapeHtml(String(address))}"${titled}>${escapeHtml(String(name))}</a></p>\n`
      },
    },
  ],
}
