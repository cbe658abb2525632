/**
 * The URLs that Eleventy gives to pages. LiquidJS evaluates permalinks, including those in Nunjucks syntax.
 * Source: 11ty/eleventy src/TemplateFileSlug.js, src/TemplatePermalink.js, src/Filters.
 */

import { posix } from 'node:path'
import { Liquid } from 'liquidjs'
import { slugFromImportedName, slugify } from '../../../../../buckets/names.ts'
import { limits } from '../../../../common/limits.ts'
import { unique } from '../../../../common/encoding/text.ts'
import { getString, getTable } from '../../front-matter/accessors.ts'
import {
  isTable,
  type MetadataTable,
  type MetadataValue,
} from '../../front-matter/parse-metadata.ts'
import { replaceAllOrFail, strftime } from '../patterns.ts'
import type { Script } from '../scripts/script-modules.ts'
import { findCalls, getSource } from '../scripts/script-settings.ts'
import { getName } from '../scripts/script-syntax.ts'

export interface EleventyPage {
  /** Relative to the input folder. */
  readonly path: string
  /** The result of the data cascade. */
  readonly data: MetadataTable
  readonly localTime?: string | undefined
}

/** @returns the possible URLs, most likely first; none if the permalink cannot be evaluated. */
export type ListUrls = (page: EleventyPage) => readonly string[]

const getPermalink = (data: MetadataTable): string | undefined =>
  getString(getTable(data, 'eleventycomputed'), 'permalink') ?? getString(data, 'permalink')

/** @param script - the configuration, which may define filters. */
export function createUrlBuilder(script: Script): ListUrls {
  const isStrict = /\bstrict\s*:\s*true/.test(script.text)
  // Sites often replace the slug filters, so the usual alternatives are listed too.
  const engines = [
    createEngine(script, isStrict ? strictSlug : looseSlug, defaultSlug),
    ...[strictSlug, defaultSlug, slugFromImportedName].map((slug) =>
      createEngine(script, slug, slug),
    ),
  ]
  return (page) => {
    const permalink = getPermalink(page.data)
    const { dir, name } = posix.parse(page.path.replace(/\.11ty(?=\.\w+$)/, ''))
    if (permalink === undefined)
      return [name === 'index' || name === posix.basename(dir) ? `${dir}/` : `${dir}/${name}/`]
    if (/^false$/i.test(permalink)) return []
    if (!permalink.includes('{')) return [posix.join('/', permalink)]
    if (permalink.length > limits.urlCharsMax || unsupportedSyntax.test(permalink)) return []
    const variables = {
      ...pickVariables(page.data, unique(permalink.match(/\w+/g) ?? [])),
      // A template cannot refer to itself.
      ...(getString(page.data, 'permalink') === permalink && { permalink: undefined }),
      date: page.localTime?.replace(/T00:00:00.*/, ''),
      page: {
        date: page.localTime,
        ...derivePageNames(page.path),
        outputFileExtension: 'html',
      },
    }
    try {
      const urls = engines.map((engine) =>
        String(engine.parseAndRenderSync(fromNunjucks(permalink), variables)).trim(),
      )
      // Data can itself be a template.
      return unique(
        urls
          .filter((url) => !/^$|[{}]|^false$/.test(url))
          .map((url) => posix.join('/', url).replace(/\/index\/$/, '/')),
      )
    } catch {
      // A variable or filter is unknown.
      return []
    }
  }
}

/** @param path - relative to the input folder. */
export function derivePageNames(
  path: string,
): Readonly<Record<'fileSlug' | 'filePathStem', string>> {
  const { dir, name } = posix.parse(path.replace(/\.11ty(?=\.\w+$)/, ''))
  const stem = stripDate(name)
  return {
    fileSlug: stem === 'index' ? stripDate(posix.basename(dir)) : stem,
    filePathStem: posix.join('/', dir, stem),
  }
}

const stripDate = (name: string): string => name.replace(/^.*?\d{4}-\d\d-\d\d-/, '')

/** Anything that can loop or read a file. */
const unsupportedSyntax =
  /\{%(?!-?\s*(?:(?:end)?(?:if|unless)|else|els?if|assign|set)\b)|_exp\b|\.\./

const fromNunjucks = (template: string): string =>
  template
    .replace(/(\|\s*\w+)\(([^()]*)\)/g, (_, filter: string, args: string) =>
      args ? `${filter}: ${args}` : filter,
    )
    .replace(/(\{\{\s*)\(?([\w.]+) or ([\w.]+)\)?/g, '$1$2 | default: $3')
    .replace(/\.get(?:UTC)?FullYear\(\)/g, ' | date: "%Y"')
    .replace(/(\{%-?\s*)elif\b/g, '$1elsif')
    .replace(/(\{%-?\s*)set\b/g, '$1assign')

/** Restores the template's spelling of the keys, which were lower-cased when they were parsed. */
function pickVariables(data: MetadataTable, names: readonly string[]): Record<string, unknown> {
  const convert = (value: MetadataValue | undefined): unknown =>
    isTable(value) ? pickVariables(value, names) : value !== 'false' && value
  const spellings = new Map(names.map((name) => [name.toLowerCase(), name]))
  return Object.fromEntries([...spellings].map(([key, name]) => [name, convert(data.get(key))]))
}

type Slugger = (text: string) => string

function createEngine(script: Script, slug: Slugger, slugifyFilter: Slugger): Liquid {
  const engine = new Liquid({
    templates: {},
    strictVariables: true,
    strictFilters: true,
    lenientIf: true,
    memoryLimit: limits.importTextCharsMax,
  })
  const register = (
    name: string,
    filter: (text: string, argument?: string) => string | undefined,
  ): void =>
    engine.registerFilter(name, (value: unknown, argument?: string) => {
      const result = typeof value === 'string' ? filter(value, argument) : undefined
      if (result === undefined) throw new RangeError(`the filter ${name} cannot be evaluated`)
      return result
    })
  register('date', formatDate)
  // A custom filter is understood if it formats a date or creates a slug.
  for (const call of findCalls(script, /\badd\w{0,12}Filter$/)) {
    const name = getName(call.arguments[0])
    const format = /[fF]ormat\([^"'()]{0,30}["']([^"']+)["']/.exec(getSource(script, call))?.[1]
    if (/slug/i.test(name)) register(name, slug)
    else if (!(name in engine.filters))
      register(name, (time, given) => formatDate(time, given ?? format))
  }
  for (const [name, filter] of Object.entries({ slug, slugify: slugifyFilter }))
    register(name, (text) => (otherScript.test(text) ? undefined : filter(text)))
  register('lower', (text) => text.toLowerCase())
  for (const name of ['safe', 'url', 'trim']) register(name, (text) => text.trim())
  return engine
}

/** The tokens of Luxon, Moment and date-fns. */
const dateTokens = new Map(
  Object.entries({
    yyyy: '%Y',
    YYYY: '%Y',
    y: '%Y',
    Y: '%Y',
    MM: '%m',
    LL: '%m',
    dd: '%d',
    DD: '%d',
  }),
)

function formatDate(localTime: string, format = ''): string | undefined {
  const directives = format.includes('%')
    ? format
    : replaceAllOrFail(format, /([a-z])\1*/gi, ([text]) => dateTokens.get(text))
  return directives ? strftime(directives, `${localTime.slice(0, 10)}T00:00:00`) : undefined
}

const letters: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
  '’': "'",
  '‘': "'",
}

/** Both packages also transliterate other scripts, each in its own way. */
const otherScript = /(?!\p{sc=Latin})\p{L}/u

const toAscii = (text: string): string =>
  text
    .toLowerCase()
    .normalize('NFKD')
    .replace(/\p{Mn}/gu, '')
    .replace(/[^ -~]/g, (char) => letters[char] ?? char)

/** The `slugify` filter, from `@sindresorhus/slugify`. */
const defaultSlug: Slugger = (text) =>
  slugify(
    toAscii(text.replace(/[äöü]/gi, '$&e').replace(/[‘’]/g, ' '))
      .replaceAll('&', ' and ')
      .replace(/'(?![st]\b)/g, '-'),
  )

/** The `slug` filter, from the `slugify` package, which keeps some punctuation. */
const looseSlug = (text: string, removed = /[^\p{L}\w\s$*+~.()'"!:@-]/gu): string =>
  toAscii(text)
    .replaceAll('&', 'and')
    .replaceAll('%', 'percent')
    .replaceAll('$', 'dollar')
    .replace(removed, '')
    .replaceAll('-', ' ')
    .trim()
    .replace(/\s+/g, '-')

const strictSlug: Slugger = (text) => looseSlug(text, /[^\p{L}\d\s-]/gu)
