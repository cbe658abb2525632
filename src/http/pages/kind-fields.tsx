/**
 * Renders a post's custom fields with the content type's template. By default, scalars go above the body and lists
 * below.
 */

import { raw } from 'hono/html'
import type { Child } from 'hono/jsx'

import type { DataValue } from '../../../buckets/post-fields.ts'
import {
  type ContentType,
  type ContentTypeField,
  bodyPlaceholderPattern,
} from '../../../buckets/sites/content-types.ts'
import { normaliseWebUrl } from '../../kernel/text.ts'
import type { PostView, SiteSettings } from '../../store/blog/blog.ts'
import { getInputType } from '../../store/blog/custom-fields.ts'
import { inWordsOf } from '../markdown/localize-html.ts'
import { renderPostMarkdown } from '../markdown/markdown.ts'
import { type Speech, useSpeech } from '../words/speech.ts'
import { Prose } from './entry.tsx'
import { renderToText } from './layout.tsx'

const slot = /\{\{\s*(\w+)\s*\}\}/g
const webPage = /^https?:\/\/[^\s<>]+$/

export interface AroundText {
  /** Sanitised HTML, possibly empty. */
  readonly above: string
  readonly below: string
}

/**
 * Fills in a content type's template.
 *
 *     Makes **{{recipeYield}}**      ─▶ the field's value
 *     - {{recipeIngredient}}         ─▶ one line per list item; omitted if the field is empty
 *     {{text}}                       ─▶ the post body
 *
 * @param formatValues - returns a field's values as plain text.
 */
export function fillTemplate(
  template: string,
  wordsOf: (field: string) => readonly string[],
): AroundText {
  const [above = '', ...below] = template.split(bodyPlaceholderPattern)
  const render = (part: string, place: string): string => {
    const source = part.split('\n').flatMap((line) => fillLine(line, wordsOf))
    // Prefix the ids, because the body may have the same headings.
    return renderPostMarkdown(source.join('\n')).replace(/( id="| href="#)/g, `$1${place}-`)
  }
  return { above: render(above, 'above'), below: render(below.join('\n'), 'below') }
}

function fillLine(line: string, wordsOf: (field: string) => readonly string[]): readonly string[] {
  const lists = [...line.matchAll(slot)].map(([, name = '']) => wordsOf(name))
  if (lists.length === 0) return [line]
  if (lists.some((words) => words.length === 0)) return []
  const times = Math.max(...lists.map((words) => words.length))
  return Array.from({ length: times }, (_, entry) => {
    const words = lists.map((list) => list[entry] ?? list.at(-1) ?? '')
    return line.replace(slot, (_match, _name, at: number) => {
      const text = (words.shift() ?? '').trim()
      return webPage.test(text) && line[at - 1] !== '(' ? `<${text}>` : literal(text)
    })
  })
}

/** Escapes Markdown punctuation. */
function literal(text: string): string {
  return text.replace(/\s+/g, ' ').replace(/[!-/:-@[-`{-~]/g, String.raw`\$&`)
}

/** Returns the post body with its custom fields, for feeds. */
export function withKindFields(
  html: string,
  post: KindFieldsSource['post'],
  { kinds }: Pick<SiteSettings, 'kinds'>,
  speech: Speech,
): string {
  const said = inWordsOf(speech, html)
  if (post.data === undefined) return said
  return renderToText(
    <WithKind post={post} kinds={kinds}>
      {raw(said)}
    </WithKind>,
    speech,
  )
}

interface FieldValue {
  readonly name: string
  readonly title: string
  readonly field: ContentTypeField
  readonly value: DataValue
}

interface KindFieldsSource {
  readonly post: Pick<PostView, 'type' | 'data' | 'home'>
  readonly kinds: readonly ContentType[]
}

export const kindOf = ({ post, kinds }: KindFieldsSource): ContentType | undefined =>
  kinds.find(({ name }) => name === post.type) ?? post.home?.kind

/** Returns the non-empty fields in schema order. Fields outside the schema have no display format and are omitted. */
function saidIn(of: KindFieldsSource): readonly FieldValue[] {
  const { data = {} } = of.post
  const kind = kindOf(of)
  return Object.entries(kind?.schema.properties ?? {}).flatMap(([name, field]) => {
    const value = data[name]
    const isSaid = value !== undefined && value !== false && value !== ''
    return isSaid ? [{ name, title: field.title ?? name, field, value }] : []
  })
}

const isList = ({ field }: FieldValue): boolean => getInputType(field) === 'lines'

/** @returns undefined if the content type has no template. */
function templated(of: KindFieldsSource): AroundText | undefined {
  const template = kindOf(of)?.schema['x-template']
  if (template === undefined) return undefined
  const said = new Map(saidIn(of).map((each) => [each.name, wordsOf(each)]))
  return fillTemplate(template, (name) => said.get(name) ?? [])
}

/** Wraps the post body in its custom fields. */
export function WithKind({
  children,
  ...of
}: KindFieldsSource & { readonly children: Child }): Child {
  const around = templated(of)
  return (
    <>
      {around === undefined ? <KindFacts {...of} /> : <Prose html={around.above} />}
      {children}
      {around === undefined ? <KindLists {...of} /> : <Prose html={around.below} />}
    </>
  )
}

function KindFacts(of: KindFieldsSource): Child {
  const facts = saidIn(of).filter((said) => !isList(said))
  if (facts.length === 0) return null
  return (
    <dl class="facts">
      {facts.map((said) => (
        <div>
          <dt>{said.title}</dt>
          <dd dir="auto">
            <Value {...said} />
          </dd>
        </div>
      ))}
    </dl>
  )
}

function KindLists(of: KindFieldsSource): Child {
  return saidIn(of)
    .filter(isList)
    .map(({ name, title, value }) => {
      const lines = typeof value === 'object' ? value : [String(value)]
      const items = lines.map((line) => <li dir="auto">{line}</li>)
      return (
        <section class="prose" aria-labelledby={`field-${name}`}>
          <h2 id={`field-${name}`}>{title}</h2>
          {ordered.has(name) ? <ol>{items}</ol> : <ul>{items}</ul>}
        </section>
      )
    })
}

/** The schema.org properties that are rendered as numbered lists. */
const ordered: ReadonlySet<string> = new Set(['recipeInstructions', 'step'])

/** The value as plain text, one for each entry of a list. */
function wordsOf({ field, value }: FieldValue): readonly string[] {
  if (typeof value === 'object') return value
  const text = String(value)
  const use = getInputType(field)
  const { words, dates } = useSpeech()
  if (use === 'tick') return [words.post.yes]
  if (use === 'date') return [dates.wholeDay(text)]
  return [use === 'time' ? dates.commentDate(text) : text]
}

function Value(said: FieldValue): Child {
  const text = wordsOf(said).join(useSpeech().comma)
  const use = getInputType(said.field)
  if (use === 'address') {
    const url = normaliseWebUrl(text)
    return url === undefined ? text : <a href={url}>{url.replace(/^https?:\/\/|\/$/g, '')}</a>
  }
  return use === 'date' || use === 'time' ? <time datetime={String(said.value)}>{text}</time> : text
}
