/** Converts one template tag to the Markdown for what it displayed, judging by its name and arguments. */

import { markdownLink, playerTag, videoUrlPrefixes, isImagePath } from '../text/links.ts'
import { figureMarkdown } from '../html/figure-markdown.ts'
import { convertHexoTag, convertInclude, argumentValues } from './theme-tags.ts'

/** @returns undefined for an unknown tag. */
export function knownTagText(name: string, rest: string, canBeBlock: boolean): string | undefined {
  const link = name === 'link' ? convertLinkShortcode(rest) : undefined
  if (link !== undefined) return link
  const card = findEmbedUrl(name, rest)
  if (card !== undefined) return `<${card}>`
  const hexo = convertHexoTag(name, rest)
  if (hexo !== undefined) return hexo
  const { first, named } = parseArguments(rest)
  const id = named.get('id') ?? first
  const isId = id !== undefined && /^[\w-]{1,40}$/.test(id)
  switch (name) {
    case 'figure':
      return figure(named) ?? convertImageArguments(named) ?? convertPositionalImage(rest)
    case 'youtube':
    case 'vimeo':
      return isId ? `<${videoUrlPrefixes[name] ?? ''}${id}>` : undefined
    case 'instagram':
      return isId ? `<https://www.instagram.com/p/${id}/>` : undefined
    case 'gist': {
      // `ann 12ab file.rb`, `ann/12ab`, `12ab file.rb`
      const [user = '', number = ''] = rest.replace(/["']/g, '').split(/[\s/]+/)
      const isNumber = /^[\da-f]{5,40}$/.test(user) && !/^[\da-f]{5,40}$/.test(number)
      const path = isNumber ? user : `${user}/${number}`
      return /^[\w/-]{5,100}$/.test(path) ? `<https://gist.github.com/${path}>` : undefined
    }
    case 'tweet':
    case 'twitter':
    case 'x': {
      const status = /\b\d{5,20}\b/.exec(rest)?.[0]
      return status === undefined ? undefined : `<https://twitter.com/i/status/${status}>`
    }
    case 'include':
    case 'include_cached':
      return (
        convertImageArguments(named) ?? convertInclude(first ?? '', named) ?? convertMediaTag(named)
      )
    case 'ref':
    case 'relref':
    case 'link':
    case 'post_url':
      return fileTarget(name, named.get('path') ?? first)
    case 'endraw':
      return ''
    default:
      return canBeBlock
        ? undefined
        : (convertImageArguments(named) ??
            convertMediaTag(named, first) ??
            convertPositionalImage(rest))
  }
}

/** Hugo themes write `link href="…" content="…"`, or the same without names. Jekyll's `link` tag has no quotes. */
function convertLinkShortcode(rest: string): string | undefined {
  const [, first, second] = /^"((?:https?|mailto):[^"]+)"(?:\s+"([^"]*)")?/.exec(rest) ?? []
  const [url = first] = pickArguments(rest, 'href', 'url')
  const [label = second] = pickArguments(rest, 'content', 'text', 'title')
  return url && markdownLink(label || url, url)
}

/** On dev.to: `embed https://a.example/b`, `github ann/oven`, `post ann/my-oven`. */
function findEmbedUrl(name: string, rest: string): string | undefined {
  if (/^https?:\/\/[^\s<>"']+$/.test(rest)) return isImagePath(rest) ? undefined : rest
  const [, url] = /\b(?:url|src)=["']?(https?:\/\/[^\s<>"']+)/.exec(rest) ?? []
  if (url !== undefined && /^(?:media|o?embed)$/.test(name)) return url
  const host = { github: 'github.com', post: 'dev.to' }[name]
  return host !== undefined && /^[\w.-]+\/[\w.-]+$/.test(rest)
    ? `https://${host}/${rest}`
    : undefined
}

/** `"a.png", "A map"`, and `a.png --alt A map` of Jekyll Picture Tag. */
export function convertPositionalImage(rest: string): string | undefined {
  const values = argumentValues(rest, /"([^"]*)"|'([^']*)'|([^\s"',]+)/g)
  const at = values.findIndex(isImagePath)
  const next = values[at + 1] ?? ''
  const [, explicitAlt] =
    / --alt (.+?)(?= --\w|$)/.exec(rest) ?? /\balt=["']?([^,"']+)/.exec(rest) ?? []
  const alt = explicitAlt ?? (/^--|^\d+(?:px|%|em)?$/.test(next) ? '' : next)
  return at < 0 ? undefined : `!${markdownLink(alt, values[at] ?? '')}`
}

/** Converts any tag that refers to YouTube, Vimeo, or an audio or video file. */
function convertMediaTag(named: ReadonlyMap<string, string>, first = ''): string | undefined {
  const url = named.get('url') ?? named.get('src') ?? first
  const player = [url, ...named.values()].map(playerTag).find((tag) => tag !== undefined)
  if (player !== undefined) return player
  const [, id] = /^https:\/\/www\.youtube(?:-nocookie)?\.com\/embed\/([\w-]{1,40})/.exec(url) ?? []
  if (id !== undefined) return `<https://www.youtube.com/watch?v=${id}>`
  const isVideo =
    /^https:\/\/(?:www\.youtube\.com\/watch|youtu\.be\/|(?:player\.)?vimeo\.com\/)[^\s<>]+$/
  return isVideo.test(url) ? `<${url}>` : undefined
}

/** Returns the file that a link tag refers to. Jekyll's paths are relative to the site root. */
function fileTarget(name: string, path: string | undefined): string | undefined {
  if (path === undefined) return undefined
  const [file = '', fragment] = path.split('#', 2)
  const full = file === '' || /\.(?:mdx?|markdown)$/i.test(file) ? file : `${file}.md`
  const rooted = name === 'link' || name === 'post_url' ? `/${full.replace(/^\//, '')}` : full
  return (fragment === undefined ? rooted : `${rooted}#${fragment}`).replaceAll(' ', '%20')
}

/** Parameters whose image only stands in for the tag's real content. */
const previewName = /poster|preview|thumb|placeholder|icon|^link$|^href$|^alt$|^title$|^caption$/

/** Returns the image argument that has a conventional name, or all image arguments if there is none. */
function convertImageArguments(named: ReadonlyMap<string, string>): string | undefined {
  const images = [...named].filter(
    ([name, value]) => isImagePath(value.replace(/[?#].*/s, '')) && !previewName.test(name),
  )
  const main = ['src', 'image_path', 'image', 'url', 'file', 'path', 'filename'].flatMap((usual) =>
    images.filter(([name]) => name === usual),
  )[0]
  const figures = (main === undefined ? images : [main]).map(([, source], at, { length }) =>
    figure(new Map([...(at === length - 1 ? named : []), ['src', source]])),
  )
  return figures.join('\n\n') || undefined
}

function figure(named: ReadonlyMap<string, string>): string | undefined {
  const source = named.get('src')
  if (source === undefined) return undefined
  const lines = ['title', 'caption', 'description', 'credits', 'credit', 'attr'].map((name) => {
    const text = named.get(name)?.replace(/\s+/g, ' ').trim()
    const url = named.get(`${name}link`)
    return text && url ? markdownLink(text, url) : text
  })
  const caption = [...new Set(lines)].filter(Boolean).join(' – ')
  const alt =
    named.get('alt') ??
    (named.get('caption') ?? named.get('title') ?? '').replace(
      /\[([^[\]]*)\]\([^()\s]*\)|[*_`]/g,
      '$1',
    )
  return figureMarkdown({ source, alt, caption, link: named.get('link') })
}

/** Returns the values of those named arguments that are present. */
export function pickArguments(rest: string, ...names: readonly string[]): readonly string[] {
  const { named } = parseArguments(rest)
  return names.flatMap((name) => named.get(name) ?? [])
}

/** Reads `"a b" id=x title='y'`: the first argument without a name, and all named ones. */
export function parseArguments(rest: string): {
  first: string | undefined
  named: Map<string, string>
} {
  const named = new Map<string, string>()
  let first: string | undefined
  const inner = rest.replace(/^\w*\s?\((.*)\)$/s, '$1')
  for (const found of inner.matchAll(
    /(?:\b([\w-]{1,40})(?:\s{0,9}=\s{0,9}|:[ \t]{1,9}|:(?=["'])))?(?:"([^"]*)"|'([^']*)'|`([^`]*)`|([^\s"'`,=|][^\s"'`,|]*))/g,
  )) {
    const value = found[2] ?? found[3] ?? found[4] ?? found[5] ?? ''
    if (found[1] === undefined) first ??= value
    else named.set(found[1].toLowerCase(), value)
  }
  return { first, named }
}
