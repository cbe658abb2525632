/**
 * `{% query events = 'type=event&data.starts[gte]=now', limit: 3 %}…{% endquery %}`
 *
 * In an outage, the page cache cuts out a block whose posts have changed. That hides them only if the template shows
 * them nowhere else, so the tag also records when a result leaves its block.
 */

import { type CaptureTag, evalToken, Tag, toValue, TypeGuards } from 'liquidjs'
import type { Context, Emitter, Liquid, Parser, TagToken, Template, TopLevelToken } from 'liquidjs'

import type { PageQueries, RenderedBlock } from './page-queries.ts'
import { toText } from './template-escaping.ts'

/**
 * @param computed - the names of further parameters, whose values are not known yet.
 * @throws an error that names the invalid parameter.
 */
export type CheckQuery = (query: string, computed: readonly string[]) => void

type Token = NonNullable<Parameters<typeof evalToken>[0]>
type Rendering = Generator<unknown, void, unknown>

const usage = `write a query as {% query news = 'tag=news', limit: 3 %}`

/** A tag can contain a comma, so each item of a list of tags becomes a `tag[]`. */
function setParameter(query: URLSearchParams, name: string, value: unknown): void {
  const items = [value].flat().map((item) => [toValue(toText(item))].join())
  const tags =
    ['tag', 'excludeTag'].includes(name) && Array.isArray(value) ? items.filter(Boolean) : []
  const excludesNone = name === 'excludeTag' && !items.some(Boolean)
  if (tags.length === 0 && !excludesNone) return query.set(name, items.join(','))
  query.delete(name)
  for (const tag of tags) query.append(`${name}[]`, tag)
}

/** Marks the block as leaked when a variable that it has set is read. */
function watchVariables(scope: object, before: PropertyDescriptorMap, block: RenderedBlock): void {
  for (const [name, now] of Object.entries(Object.getOwnPropertyDescriptors(scope))) {
    const old = Object.hasOwn(before, name) ? before[name] : undefined
    if (old !== undefined && now.value === old.value && now.get === old.get) continue
    Object.defineProperty(scope, name, {
      get(): unknown {
        block.hasLeaked = true
        return now.get ? now.get() : now.value
      },
      set(value: unknown) {
        Object.defineProperty(scope, name, { value, writable: true })
      },
    })
  }
}

export function registerQueries(
  liquid: Liquid,
  check: CheckQuery,
  getQueries: (context: Context) => PageQueries,
): void {
  /** Markers would change the text that filters and comparisons see. */
  let captures = 0

  class MarkedCapture extends (liquid.tags['capture'] as typeof CaptureTag) {
    override *render(context: Context): Generator<unknown, void, string> {
      captures += 1
      try {
        yield* super.render(context)
      } finally {
        captures -= 1
      }
    }
  }

  class QueryTag extends Tag {
    readonly #variable: string
    readonly #query: Token
    readonly #parameters = new Map<string, Token>()
    readonly #body: Template[] = []

    constructor(token: TagToken, rest: TopLevelToken[], engine: Liquid, parser: Parser) {
      super(token, rest, engine)
      this.#variable = this.tokenizer.readIdentifier().content
      this.#query = this.#readValueAfter('=')
      if (this.#variable === '') throw new Error(usage)
      while (this.tokenizer.remaining().trim() !== '') {
        this.tokenizer.skipBlank()
        if (this.tokenizer.peek() === ',') this.tokenizer.advance()
        const name = this.tokenizer.readQuoted() ?? this.tokenizer.readIdentifier()
        this.#parameters.set(name.content, this.#readValueAfter(':'))
      }
      this.#checkLiterals()
      for (let next = rest.shift(); next !== undefined; next = rest.shift()) {
        if (TypeGuards.isTagToken(next) && next.name === 'endquery') return
        this.#body.push(parser.parseToken(next, rest))
      }
      throw new Error(`tag ${token.getText()} not closed`)
    }

    #readValueAfter(separator: string): Token {
      this.tokenizer.skipBlank()
      const value = this.tokenizer.read() === separator ? this.tokenizer.readValue() : undefined
      if (value === undefined) throw new Error(usage)
      return value
    }

    #checkLiterals(): void {
      if (!TypeGuards.isQuotedToken(this.#query)) return
      if (this.#query.content.includes('{{'))
        throw new Error(
          `pass a value after the string, as {% query same = 'limit=3', tag: post.tags %}`,
        )
      const query = new URLSearchParams(this.#query.content)
      const computed: string[] = []
      for (const [name, value] of this.#parameters) {
        if (TypeGuards.isQuotedToken(value) || TypeGuards.isNumberToken(value))
          query.set(name, String(value.content))
        else computed.push(name)
      }
      check(query.toString(), computed)
    }

    *render(context: Context, emitter: Emitter): Rendering {
      const text = toText(yield evalToken(this.#query, context))
      if (typeof text !== 'string') throw new Error('a query must be a string')
      const query = new URLSearchParams(text)
      for (const [name, value] of this.#parameters)
        setParameter(query, name, yield evalToken(value, context))
      // Leaving out an empty filter, such as the tags of a post without any, would select every post.
      if (query.values().some((value) => value === ''))
        return yield* this.#renderBody(context, emitter, { posts: [], total: 0 })
      const block = getQueries(context).open(query.toString())
      if (block === undefined) return
      const [start, end] = captures > 0 ? ['', ''] : block.markers
      const before = Object.getOwnPropertyDescriptors(context.bottom())
      emitter.write(start)
      yield* this.#renderBody(context, emitter, block.result.value)
      emitter.write(end)
      watchVariables(context.bottom(), before, block)
    }

    *#renderBody(context: Context, emitter: Emitter, result: object | undefined): Rendering {
      context.push({ __proto__: null, [this.#variable]: result })
      yield this.liquid.renderer.renderTemplates(this.#body, context, emitter)
      context.pop()
    }

    // oxlint-disable-next-line require-yield -- Liquid expects a generator.
    *children(): Generator<unknown, Template[]> {
      return this.#body
    }
  }

  liquid.registerTag('capture', MarkedCapture)
  liquid.registerTag('query', QueryTag)
}
