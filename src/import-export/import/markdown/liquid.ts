/**
 * Evaluates the Liquid of Jekyll and Eleventy posts with LiquidJS: variables, filters, assignments, conditions and loops.
 *
 * LiquidJS runs only the control tags. Everything else is an opaque fragment, so no `include` reads a file, and tags of
 * plugins reach `template-tags.ts`. A block is also passed through if it exceeds a limit or needs data that only the
 * generator has. Code stays as written.
 */

import {
  Context,
  defaultOptions,
  Drop,
  Liquid,
  Tokenizer,
  TypeGuards,
  toValueSync,
  type Template,
} from 'liquidjs'

import { limits } from '../../../common/limits.ts'
import { isTable, type MetadataTable, type MetadataValue } from '../front-matter/parse-metadata.ts'
import { isInside } from '../../../content/syntax/markdown-code.ts'
import { codeKinds, literalRanges, mathKinds } from '../text/literals.ts'
import { toLinkPrefix } from '../text/old-site.ts'
import { getString } from '../front-matter/accessors.ts'
import { quoteFloats, useRubyArithmetic, YamlKeyword } from './ruby-liquid.ts'

export interface LiquidValues {
  readonly page: MetadataTable
  readonly site: MetadataTable
  /** See `Site.globals`. */
  readonly globals?: MetadataTable | undefined
  /** See `Site.isRubyLiquid`. */
  readonly isRuby?: boolean | undefined
  /** See `OldSiteUrl`. */
  readonly basePath?: string | undefined
}

const tagCharsMax = 2_000
/** Per-post limits on parsed tags and rendered fragments. */
const tagsMax = 5_000
const stepsMax = 50_000

const controlTag =
  /^(?:(?:end)?(?:if|unless|case|for|capture)|else|elsif|when|assign|cycle|break|continue)$/
const codeTag = /^(?:raw|highlight|codeblock)$/
/** Liquid features that are non-deterministic, or that can loop without counting towards the step limit. */
const unsupported = /["'](?:now|today)["']|\|\s*(?:sample|\w+_exp)\b/
/** Properties that the generator computes. They are unknown here, whereas other missing ones are nil. */
const computed =
  /^(?:data|posts|pages|html_pages|html_files|tags|categories|collections|documents|static_files|related_posts|time|github|url|id|date|slug|fileslug|path|content|excerpt|next|previous)$/

/** Front matter as a Liquid object. Its names were lower-cased when it was parsed. */
class Fields extends Drop {
  readonly #table: MetadataTable
  readonly #isRuby: boolean
  readonly #isUnknown: (name: string) => boolean

  /** @param isUnknown - whether the generator may have had a value for a missing name. */
  constructor(
    table: MetadataTable,
    isRuby: boolean,
    isUnknown = (name: string) => computed.test(name),
  ) {
    super()
    this.#table = table
    this.#isRuby = isRuby
    this.#isUnknown = isUnknown
  }

  override liquidMethodMissing(key: string | number): unknown {
    const name = String(key).toLowerCase()
    const value = this.#table.get(name)
    // Not every file in `_data` is read.
    if (name === 'data' && isTable(value)) return new Fields(value, this.#isRuby, () => true)
    if (value === '' && /^(?:base)?url$/.test(name)) return value
    if (value !== undefined) return toLiquid(value, this.#isRuby)
    return this.#isUnknown(name) ? undefined : null
  }

  *[Symbol.iterator](): Generator<readonly [string, unknown]> {
    for (const [name, value] of this.#table) yield [name, toLiquid(value, this.#isRuby)]
  }
}

/** Data that a script may extend, so a missing name is unknown instead of nil. */
class PartialFields extends Drop {
  readonly #table: MetadataTable

  constructor(table: MetadataTable) {
    super()
    this.#table = table
  }

  override liquidMethodMissing(key: string | number): unknown {
    return toPartialLiquid(this.#table.get(String(key).toLowerCase()))
  }

  [Symbol.iterator](): never {
    throw new RangeError('a loop over partial data may miss entries')
  }
}

const toPartialLiquid = (value: MetadataValue | undefined): unknown =>
  isTable(value)
    ? new PartialFields(value)
    : typeof value === 'string'
      ? toLiquid(value, false)
      : undefined

function toLiquid(value: MetadataValue, isRuby: boolean): unknown {
  if (isTable(value)) return new Fields(value, isRuby, () => false)
  if (typeof value !== 'string') return value.map((item) => toLiquid(item, isRuby))
  if (/^(?:true|false)$/.test(value)) return value === 'true'
  if (/^(?:0|[1-9]\d{0,8})$/.test(value)) return Number(value)
  return (isRuby ? YamlKeyword.parse(value) : undefined) ?? value
}

const stringify = (value: unknown): string =>
  value instanceof YamlKeyword ? value.text : String(value)

interface Fragment {
  readonly kind: 'text' | 'output' | 'control' | 'tag'
  readonly source: string
}

/** Whether a link ends with the site's URL, which is empty for a site at the root. */
const isHomeLink = (fragments: readonly Fragment[], at: number): boolean =>
  /^\{\{\s*site\.(?:base)?url\s*\}\}$/.test(fragments[at]?.source ?? '') &&
  /^[)"']/.test(fragments[at + 1]?.source ?? '')

/** The Liquid state of one post. */
export class LiquidScope {
  readonly #engine = new Liquid({
    templates: {},
    strictVariables: true,
    preserveTimezones: true,
    timezoneOffset: 0,
    locale: 'en-US',
    memoryLimit: limits.importTextCharsMax,
  })
  readonly #context: Context
  readonly #isRuby: boolean
  #steps = 0

  constructor(
    { page, site, globals, isRuby = false, basePath }: LiquidValues = {
      page: new Map(),
      site: new Map(),
    },
  ) {
    const engine = this.#engine
    this.#isRuby = isRuby
    if (isRuby) useRubyArithmetic(engine)
    const collections = site.get('collections') ?? []
    const isCollection = (name: string): boolean =>
      isTable(collections) ? collections.has(name) : collections.includes(name)
    const prefix = toLinkPrefix(basePath)
    for (const name of ['relative_url', 'absolute_url'])
      engine.registerFilter(name, (url: unknown) =>
        stringify(url).replace(/^(?![a-z]+:|\/\/)\/?/i, () => `${prefix}/`),
      )
    engine.registerFilter('url', (url: unknown) =>
      stringify(url).replace(/^\/(?!\/)/, () => `${prefix}/`),
    )
    // The Markdown renderer escapes ampersands.
    engine.registerFilter('escape', (text: unknown) =>
      stringify(text).replace(/["<>]/g, (char) => `&#${char.charCodeAt(0)};`),
    )
    const variables = {
      ...Object.fromEntries(
        [...(globals ?? [])].map(([name, value]) => [name, toPartialLiquid(value)]),
      ),
      ...Object.fromEntries([...page].map(([name, value]) => [name, toLiquid(value, isRuby)])),
      page: new Fields(page, isRuby),
      // Readers saw the production build.
      jekyll: { environment: 'production' },
      eleventy: { env: { runMode: 'build' } },
      site: new Fields(
        new Map([...site, ...splitSiteUrl(site, prefix)]),
        isRuby,
        (name) => computed.test(name) || isCollection(name),
      ),
    }
    this.#context = new Context(variables, engine.options, { sync: true }, { liquid: engine })
  }

  /**
   * @param expression - such as `page.title | upcase`.
   * @returns undefined if it is invalid or has no printable value.
   */
  evaluate(expression: string): string | undefined {
    if (unsupported.test(expression) || ++this.#steps > stepsMax) return undefined
    return attempt(() => {
      const value: unknown = this.#engine.evalValueSync(this.#adapt(expression), this.#context)
      if (value instanceof YamlKeyword) return value.text
      if (typeof value === 'number' || typeof value === 'boolean') return String(value)
      if (typeof value !== 'string') return undefined
      this.#context.memoryLimit.use(value.length)
      return value
    })
  }

  render(text: string): string {
    const fragments = splitFragments(text)
    const step = (number: number): string => {
      if (++this.#steps > stepsMax) throw new RangeError('too many Liquid steps')
      const expanded = this.#expand(fragments[number]) || (isHomeLink(fragments, number) ? '/' : '')
      this.#context.memoryLimit.use(expanded.length)
      return expanded
    }
    this.#engine.registerFilter('fragment', step)
    const offsets = new Map<number, number>()
    let template = ''
    for (const [at, { kind, source }] of fragments.entries()) {
      offsets.set(template.length, at)
      template += kind === 'control' ? this.#adapt(source) : `{{ ${at} | fragment }}`
    }
    const unevaluated = (from?: number, to?: number): string =>
      fragments
        .slice(from, to)
        .map((fragment) => this.#expand(fragment))
        .join('')
    const blocks = attempt(() => this.#engine.parse(template))
    if (blocks === undefined) return unevaluated()
    const starts = blocks.map(({ token }) => offsets.get(token.begin))
    return blocks
      .map((block, at) => this.#run(block) ?? unevaluated(starts[at], starts[at + 1]))
      .join('')
  }

  /** Comparisons need their numbers unquoted. */
  #adapt(source: string): string {
    return this.#isRuby && !/^\{%-?\s*(?!assign|\s|-)/.test(source) ? quoteFloats(source) : source
  }

  #run(block: Template): string | undefined {
    return attempt(() =>
      String(toValueSync(this.#engine.renderer.renderTemplates([block], this.#context))),
    )
  }

  #expand({ kind, source }: Fragment = { kind: 'text', source: '' }): string {
    if (kind === 'output') return this.evaluate(source.replace(/^\{\{-?|-?\}\}$/g, '')) ?? source
    if (kind !== 'tag') return source
    const filled = source.replace(
      /\{\{([^{}]*)\}\}/g,
      (fullMatch, inner: string) => this.evaluate(inner) ?? fullMatch,
    )
    if (!/^\{%-?\s*include/.test(filled)) return filled
    return filled.replace(
      /"[^"]*"|'[^']*'|(?<==)([a-z_][\w.-]*)/gi,
      (fullMatch, variable?: string) => {
        const value = variable && this.evaluate(variable)
        return value === undefined ? fullMatch : `"${value.replaceAll('"', '&quot;')}"`
      },
    )
  }
}

/**
 * The values of `site.url` and `site.baseurl`, without the origin.
 * @param prefix - the base path, which `baseurl` has unless the configuration puts it in `url`.
 */
function splitSiteUrl(site: MetadataTable, prefix: string): readonly [string, string][] {
  const [url = '', baseurl = ''] = ['url', 'baseurl'].map((name) =>
    getString(site, name)?.replace(/^(?:https?:)?\/\/[^/]*/i, ''),
  )
  const isInUrl = prefix !== '' && /^\/./.test(url)
  const slash = prefix !== '' && baseurl.endsWith('/') ? '/' : ''
  return [
    ['url', isInUrl ? url : ''],
    ['baseurl', isInUrl ? baseurl : prefix + slash],
  ]
}

/** LiquidJS throws for invalid syntax, unknown variables and exceeded limits; the caller then keeps the source. */
function attempt<T>(run: () => T): T | undefined {
  try {
    return run()
  } catch {
    return undefined
  }
}

/** Alternates text and tags, so that every loop body has a fragment and counts against the limit. */
function splitFragments(text: string): readonly Fragment[] {
  const code = literalRanges(text, codeKinds, 'template')
  const math = literalRanges(text, mathKinds, 'template')
  const fragments: Fragment[] = []
  const opening = /\{%|\{\{(?![<%{])/g
  let end = 0
  for (let count = 0; count < tagsMax; count++) {
    const start = opening.exec(text)?.index
    if (start === undefined) break
    const token = attempt(() =>
      new Tokenizer(text.slice(start, start + tagCharsMax)).readTopLevelToken(defaultOptions),
    )
    if (token === undefined || !TypeGuards.isDelimitedToken(token)) continue
    const name = TypeGuards.isTagToken(token) ? token.name : undefined
    if (name !== 'raw' && isInside(code, start)) continue
    if (codeTag.test(name ?? '')) {
      opening.lastIndex = text.indexOf(`end${name}`, start)
      if (opening.lastIndex < 0) break
      continue
    }
    const source = token.getText()
    // `10^{{-3}}` is TeX, but a formula may also insert a variable.
    if (/^\{\{(?!-?\s*[a-z_])/i.test(source) && isInside(math, start)) continue
    const isControl = controlTag.test(name ?? '') && !unsupported.test(source)
    const before = text.slice(end, start)
    fragments.push(
      { kind: 'text', source: isControl && token.trimLeft ? before.trimEnd() : before },
      { kind: name === undefined ? 'output' : isControl ? 'control' : 'tag', source },
    )
    end = start + source.length
    if (isControl && token.trimRight) while (/\s/.test(text.charAt(end))) end++
    opening.lastIndex = end
  }
  return [...fragments, { kind: 'text', source: text.slice(end) }]
}
