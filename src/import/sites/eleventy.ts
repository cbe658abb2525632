/**
 * Reads an Eleventy site's input folder and its data cascade:
 *
 *     blog/blog.json < blog/2020/2020.json < blog/2020/hello.json < the front matter of blog/2020/hello.md
 *
 * Configuration and data in JavaScript are not run, only searched for the content folder and for drafts.
 *
 * Source: 11ty.dev/docs (data-cascade, data-template-dir, permalinks, dates, ignores).
 */

import { counted } from '../../kernel/text.ts'
import { slugOfFile } from '../front-matter/addresses.ts'
import { isTable, readHead, type HeadTable } from '../front-matter/head-values.ts'
import { namesOf, textAt, listAt } from '../front-matter/names.ts'
import { slugOfName } from '../../../buckets/names.ts'
import { firstOf, plainFolder, isTemplate, kindOf, leftOut } from './site.ts'
import type { AddressFacts, ClassifiedText, Site, SiteFolder, SiteText } from './site.ts'
import { replaceWhole, strftime } from './patterns.ts'

const configFiles = [
  ...['eleventy.config.js', 'eleventy.config.mjs', 'eleventy.config.cjs', 'eleventy.config.ts'],
  '.eleventy.js',
]
const dataEndings = ['.json', '.11tydata.json', '.11tydata.js', '.11tydata.mjs', '.11tydata.cjs']
/** Tags that only define collections for templates. */
const collections = /^(?:all|nav|posts?|pages?)$/i
/** Template folders. Other folders starting with `_`, such as `_posts`, hold ordinary content. */
const templates = /^_(?:includes?|layouts?|data|site|components?|partials?|templates?|tests?)$/i
const postTag = /^(?:posts?|blog|articles?)$/i

interface Eleventy {
  /** The input folder: empty, or with a trailing slash. */
  readonly input: string
  readonly data: ReadonlyMap<string, HeadTable>
  readonly ignored: readonly string[]
  readonly hasFolders: boolean
}

export async function openEleventy(folder: SiteFolder): Promise<Site | undefined> {
  const found = await firstOf(folder, configFiles)
  if (found === undefined) return undefined
  const { path: origin, text: config } = found
  const setting = /\b(?:input\s*:|setInputDirectory\()\s*["'`]([\w./-]+)["'`]/
  // If the configuration computes the input folder, assume it is the one that contains `_includes`.
  const layout = folder.files.find(({ path }) => /(?:^|\/)_includes\//.test(path))?.path
  const guessed = /\binput\s*:/.test(config) ? layout?.replace(/_includes\/.*/, '') : undefined
  const input = plainFolder(setting.exec(config)?.[1] ?? guessed)
  const data = await readDataFiles(folder)
  const ignored = (await folder.readData('.eleventyignore')) ?? ''
  const eleventy: Eleventy = {
    input: input === '' ? '' : `${input}/`,
    data,
    ignored: ignored.split('\n').map((line) => line.trim().replace(/^\.?\/+|\/?\**$/g, '')),
    hasFolders: folder.files.some(({ path }) => path.slice(input.length + 1).includes('/')),
  }
  return {
    seen: {
      origin,
      text: `detected an Eleventy site with ${counted(data.size, 'data file')}; JavaScript is not evaluated`,
    },
    isLiquid: true,
    place: (text) => placeText(eleventy, text),
  }
}

/** Reads the data files that apply to existing content, skipping invalid ones. */
async function readDataFiles(folder: SiteFolder): Promise<ReadonlyMap<string, HeadTable>> {
  const data = new Map<string, HeadTable>()
  const wanted = new Set(folder.files.flatMap(({ path }) => dataPathsOf(path)))
  for (const path of wanted) {
    if (!folder.dataFiles.has(path)) continue
    const text = (await folder.readData(path)) ?? ''
    const read = path.endsWith('.json') ? readHead(text, 'JSON') : undefined
    if (read === undefined || read.kind === 'head') data.set(path, read?.head ?? literalsIn(text))
  }
  return data
}

/** Extracts the literal visibility settings from a JavaScript data file. */
function literalsIn(program: string): HeadTable {
  const setting =
    /\b(draft|published|permalink|eleventyExcludeFromCollections)["']?\s*:\s*["']?(true|false)\b/g
  return new Map(
    [...program.matchAll(setting)].map(([, name = '', value = '']) => [name.toLowerCase(), value]),
  )
}

/** Lists a post's data files, outermost first. Later ones override earlier ones. */
function dataPathsOf(path: string): readonly string[] {
  const parts = path.split('/').slice(0, -1)
  const stems = parts.map((name, depth) => `${parts.slice(0, depth + 1).join('/')}/${name}`)
  return [...stems, path.replace(/\.\w+$/, '')].flatMap((stem) =>
    dataEndings.map((ending) => stem + ending),
  )
}

function placeText(eleventy: Eleventy, text: SiteText): ClassifiedText | string {
  const { input, data, ignored, hasFolders } = eleventy
  const path = text.path.slice(input.length)
  const folders = path.split('/').slice(0, -1)
  const isOutside =
    !text.path.startsWith(input) ||
    folders.some((folder) => templates.test(folder)) ||
    ignored.some((each) => each !== '' && (text.path === each || text.path.startsWith(`${each}/`)))
  // A top-level file without front matter is probably a README.
  if (isOutside || (folders.length === 0 && text.head === undefined)) return leftOut.outside
  if (/^404\.\w+$/.test(path)) return leftOut.errors
  const own: HeadTable = text.head ?? new Map()
  const cascade = [...dataPathsOf(text.path).flatMap((each) => data.get(each) ?? []), own]
  const all = cascade.reduce((below, above) => merged(below, above))
  const tags = namesOf(all.get('tags')).flatMap((tag) => tag.split(','))
  const head = new Map([...all, ['tags', tags.filter((tag) => !collections.test(tag.trim()))]])
  if (isTemplate(path, text.body)) return leftOut.templates
  const isList = /\{%-?\s*for\s+\w+\s+in\s+(?:collections|pagination)\b/.test(text.body)
  if (isList || text.body.trim() === '') return leftOut.lists
  const isOfPosts = tags.some((tag) => postTag.test(tag.trim()))
  return {
    head,
    kind: isOfPosts ? 'post' : kindOf(folders, path, head, { hasFolders }),
    path,
    address: (facts) => addressOf(path, head, facts),
  }
}

/** Concatenates lists and merges tables recursively. */
function merged(below: HeadTable, above: HeadTable): HeadTable {
  const all = new Map(below)
  for (const [name, value] of above) {
    const old = below.get(name)
    if (isTable(old) && isTable(value)) all.set(name, merged(old, value))
    else
      all.set(
        name,
        Array.isArray(old) && Array.isArray(value)
          ? [...listAt(below, name), ...listAt(above, name)]
          : value,
      )
  }
  return all
}

/** `permalink` is a template; only the usual expressions are evaluated. */
function addressOf(path: string, head: HeadTable, facts: AddressFacts): string | undefined {
  const stated = textAt(head, 'permalink')
  const stem = path.replace(/\.\w+$/, '').replace(/(?:^|\/)index$/, '')
  const fileSlug = slugOfFile(path)
  if (stated === undefined) return `${stem.split('/').slice(0, -1).join('/')}/${fileSlug}/`
  if (/^false$/i.test(stated) || stated.includes('{%')) return undefined
  const texts = new Map(
    Object.entries({ 'page.fileSlug': fileSlug, 'page.filePathStem': stem, title: facts.title }),
  )
  return replaceWhole(stated, /\{\{([^{}]{1,200})\}\}/g, ([, expression = '']) => {
    const [name = '', filter = ''] = expression.split('|').map((part) => part.trim())
    const [, format] = /^date\s*:?\s*\(?["']([^"']+)["']\)?$/.exec(filter) ?? []
    if (format !== undefined) return strftime(format, facts.written)
    const text = texts.get(name) ?? textAt(head, name.toLowerCase())
    if (text === undefined || filter === '') return text
    return /^(?:slug|slugify|slugify\(\))$/.test(filter) ? slugOfName(text) : undefined
  })
}
