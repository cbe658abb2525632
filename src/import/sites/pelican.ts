/**
 * Pelican and Nikola. Their configurations are Python programs, of which only `NAME = 'value'` is read.
 * Source: docs.getpelican.com/en/latest (settings, content), getnikola.com/handbook.
 */

import { slugOfFile } from '../front-matter/addresses.ts'
import { slugOfName } from '../../../buckets/names.ts'
import { dateOfPath } from '../text/dates.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { HeadTable } from '../front-matter/head-values.ts'
import { withReason } from '../front-matter/publication.ts'
import { statedDate } from '../front-matter/text-date.ts'
import { withoutEnding } from '../source/text-names.ts'
import { withDestinations } from '../text/links.ts'
import { firstOf, plainFolder, leftOut, pathBelow } from './site.ts'
import type { AddressFacts, ClassifiedText, Site, SiteFolder, SiteText } from './site.ts'
import { parseUrl } from '../../kernel/text.ts'
import { replaceWhole, strftime, feedIdsBelow } from './patterns.ts'
import { withDefaults } from '../front-matter/names.ts'

export async function openPelican(folder: SiteFolder): Promise<Site | undefined> {
  const found = await firstOf(folder, ['pelicanconf.py'])
  if (found === undefined) return undefined
  const { path: origin, text: config } = found
  const named = plainFolder(settingOf(config, 'PATH'))
  const roots = [named, 'content'].filter((each) => each !== '')
  const root = roots.find((each) => folder.files.some(({ path }) => path.startsWith(`${each}/`)))
  const site = settingOf((await folder.readData('publishconf.py')) ?? '', 'SITEURL')
  const { feedIdAt } = feedIdsBelow(site || settingOf(config, 'SITEURL'))
  return {
    seen: { origin, text: 'detected a Pelican site' },
    feedIdAt: (address, day) => {
      const url = parseUrl(feedIdAt?.(address, day) ?? '')
      return url && `tag:${url.hostname},${day}:${url.pathname}`
    },
    zone: settingOf(config, 'TIMEZONE'),
    author: settingOf(config, 'AUTHOR'),
    dialect: { hasWholeBlocks: true },
    readHead: (text) => {
      const read = readFrontMatter(text)
      return { ...read, body: withoutMarks(read.body) }
    },
    place: (text) => placeText(config, root ?? '', text),
  }
}

/**
 * Resolves internal links. In Pelican, `{static}/a.png` and `|filename|b.md` are files, and `{tag}oven`, `{category}`,
 * `{author}` and `{index}` are listings. Nikola uses `link://filename/b.md`, `link://slug/b` and `link://tag/oven`.
 */
function withoutMarks(body: string): string {
  return withDestinations(body, (target) => {
    const [, mark = '', rest = ''] = /^(?:[{|]|link:\/\/)(\w+)[}|/]?(.*)$/.exec(target) ?? []
    if (mark === 'slug') return `${rest}.md`
    if (/^(?:static|filename|attach)$/.test(mark)) return rest
    if (/^(?:tag|category)$/.test(mark)) return `/tags/${rest}`
    return /^(?:author|index|archive|rss|root)$/.test(mark) ? '/' : undefined
  })
}

/** @returns undefined if the setting is missing or computed. */
function settingOf(config: string, name: string): string | undefined {
  return new RegExp(`^${name}[ \\t]*=[ \\t]*u?r?(["'])(.{0,300}?)\\1`, 'm').exec(config)?.[2]
}

function placeText(config: string, root: string, text: SiteText): ClassifiedText | string {
  const path = pathBelow(root, text.path)
  if (path === undefined || (root === '' && text.head === undefined)) return leftOut.outside
  const folders = path.split('/').slice(0, -1)
  const isPage = folders[0]?.toLowerCase() === 'pages'
  const status = /["']status["']\s*:\s*["']([\w-]+)["']/.exec(config)?.[1]
  const defaults = new Map([
    ...(status === undefined ? [] : [['status', status] as const]),
    ...(isPage || folders.length === 0 ? [] : [['category', folders.at(-1) ?? ''] as const]),
  ])
  const head = withDefaults(text.head ?? new Map(), defaults)
  const isDated =
    isPage ||
    statedDate(head) !== undefined ||
    dateOfPath(path) !== undefined ||
    /^DEFAULT_DATE\s*=/m.test(config)
  const reason = 'Pelican ignores articles without a date'
  return {
    head: withReason(head, isDated ? undefined : reason),
    kind: isPage ? 'page' : 'post',
    path,
    address: (facts) => addressOf(config, isPage ? 'PAGE_URL' : 'ARTICLE_URL', head, facts),
  }
}

/** `posts/{date:%Y}/{slug}/` */
function addressOf(
  config: string,
  name: string,
  head: HeadTable,
  { slug, title, written }: AddressFacts,
): string | undefined {
  const pattern =
    settingOf(config, name) ?? (name === 'PAGE_URL' ? 'pages/{slug}.html' : '{slug}.html')
  const category = head.get('category')
  return replaceWhole(pattern, /\{(\w+)(?::([^{}]*))?\}/g, ([, part = '', format]) => {
    if (part === 'slug') return slug || slugOfName(title)
    if (part === 'date' && format !== undefined) return strftime(format, written)
    return part === 'category' && typeof category === 'string' ? slugOfName(category) : undefined
  })
}

export async function openNikola(folder: SiteFolder): Promise<Site | undefined> {
  const found = await firstOf(folder, ['conf.py'])
  if (found === undefined || !/^(?:POSTS|BLOG_TITLE)\s*=/m.test(found.text)) return undefined
  const { path: origin, text: config } = found
  const metaFiles = new Map<string, HeadTable>()
  for (const { path } of folder.files) {
    const text = await folder.readData(`${withoutEnding(path)}.meta`)
    const read = text === undefined ? undefined : readFrontMatter(text)
    if (read?.kind === 'head') metaFiles.set(path, read.head)
  }
  const ending = /^PRETTY_URLS\s*=\s*False/m.test(config) ? '.html' : ''
  return {
    seen: { origin, text: 'detected a Nikola site' },
    ...feedIdsBelow(settingOf(config, 'SITE_URL')),
    zone: settingOf(config, 'TIMEZONE'),
    dialect: { hasWholeBlocks: true },
    readHead: (text, path) => {
      const own = readFrontMatter(text)
      const body = withoutMarks(own.body)
      const isBare = own.kind === 'none' && metaFiles.has(path)
      return isBare ? { kind: 'head', head: new Map(), body } : { ...own, body }
    },
    place: ({ path, head = new Map(), body }) => {
      const folders = path.split('/').slice(0, -1)
      const isOutside = !/^(?:posts|pages|stories)$/.test(folders[0] ?? '')
      if (isOutside) return leftOut.outside
      const own = withDefaults(head, metaFiles.get(path) ?? new Map())
      const isPost = folders[0] === 'posts'
      if (!isPost && body.trim() === '') return leftOut.lists
      return {
        head: own,
        kind: isPost ? 'post' : 'page',
        path,
        address: ({ slug }) => [...folders, slug || slugOfFile(path)].join('/') + ending,
      }
    },
  }
}
