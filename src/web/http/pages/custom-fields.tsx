/**
 * Renders a post's custom fields with the content type's template. By default, scalars go above the body and lists
 * below.
 */

import { raw } from 'hono/html'
import type { Child } from 'hono/jsx'

import type { DataValue } from '../../../../buckets/posts/fields/post-fields.ts'
import {
  type ContentType,
  type ContentTypeField,
  bodyPlaceholderPattern,
} from '../../../../buckets/sites/content-types.ts'
import { normaliseWebUrl } from '../../../common/encoding/text.ts'
import type { PostView, SiteSettings } from '../../../store/blog/blog.ts'
import {
  fitsField,
  getInputType,
  type FieldInputType,
} from '../../../store/blog/input/custom-fields.ts'
import { localiseHtml } from '../rendering/localize-html.ts'
import { renderPostMarkdown } from '../../../content/markdown/markdown.ts'
import { removeHiddenParts } from '../../../content/syntax/hidden-parts.ts'
import { type Locale, useLocale } from '../i18n/locale.ts'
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
  formatValues: (field: string) => readonly string[],
): AroundText {
  // Omitting a line could otherwise break up a comment.
  const [above = '', ...below] = removeHiddenParts(template).split(bodyPlaceholderPattern)
  const render = (part: string, prefix: string): string => {
    const source = part.split('\n').flatMap((line) => fillLine(line, formatValues))
    // Prefix the ids, because the body may have the same headings.
    return renderPostMarkdown(source.join('\n')).replace(/( id="| href="#)/g, `$1${prefix}-`)
  }
  return { above: render(above, 'above'), below: render(below.join('\n'), 'below') }
}

function fillLine(
  line: string,
  formatValues: (field: string) => readonly string[],
): readonly string[] {
  const lists = [...line.matchAll(slot)].map(([, name = '']) => formatValues(name))
  if (lists.length === 0) return [line]
  if (lists.some((values) => values.length === 0)) return []
  const times = Math.max(...lists.map((values) => values.length))
  return Array.from({ length: times }, (_, entry) => {
    const values = lists.map((list) => list[entry] ?? list.at(-1) ?? '')
    return line.replace(slot, (_match, _name, at: number) => {
      const text = (values.shift() ?? '').trim()
      return webPage.test(text) && line[at - 1] !== '(' ? `<${text}>` : escapeMarkdown(text)
    })
  })
}

function escapeMarkdown(text: string): string {
  return text.replace(/\s+/g, ' ').replace(/[!-/:-@[-`{-~]/g, String.raw`\$&`)
}

/** Returns the post body with its custom fields, for feeds. */
export function withCustomFields(
  html: string,
  post: FieldSource['post'],
  { kinds }: Pick<SiteSettings, 'kinds'>,
  locale: Locale,
): string {
  const localised = localiseHtml(locale, html)
  if (post.data === undefined) return localised
  return renderToText(
    <WithCustomFields post={post} kinds={kinds}>
      {raw(localised)}
    </WithCustomFields>,
    locale,
  )
}

interface FieldValue {
  readonly name: string
  readonly title: string
  readonly field: ContentTypeField
  readonly value: DataValue
}

interface FieldSource {
  readonly post: Pick<PostView, 'type' | 'data' | 'home'>
  readonly kinds: readonly ContentType[]
}

export const findContentType = ({ post, kinds }: FieldSource): ContentType | undefined =>
  kinds.find(({ name }) => name === post.type) ?? post.home?.kind

/** Returns the non-empty fields in schema order. Fields outside the schema have no display format and are omitted. */
function listFilledFields(source: FieldSource): readonly FieldValue[] {
  const { data = {} } = source.post
  const contentType = findContentType(source)
  return Object.entries(contentType?.schema.properties ?? {}).flatMap(([name, field]) => {
    const value = data[name]
    const isFilled = value !== undefined && value !== false && value !== ''
    return isFilled ? [{ name, title: field.title ?? name, field, value }] : []
  })
}

const isList = ({ field }: FieldValue): boolean => getInputType(field) === 'lines'

/** @returns undefined if the content type has no template. */
function renderTemplate(source: FieldSource): AroundText | undefined {
  const template = findContentType(source)?.schema['x-template']
  if (template === undefined) return undefined
  const valuesByField = new Map(
    listFilledFields(source).map((each) => [each.name, formatValues(each)]),
  )
  return fillTemplate(template, (name) => valuesByField.get(name) ?? [])
}

/** Wraps the post body in its custom fields. */
export function WithCustomFields({
  children,
  ...source
}: FieldSource & { readonly children: Child }): Child {
  const around = renderTemplate(source)
  return (
    <>
      {around === undefined ? <ScalarFields {...source} /> : <Prose html={around.above} />}
      {children}
      {around === undefined ? <ListFields {...source} /> : <Prose html={around.below} />}
    </>
  )
}

function ScalarFields(source: FieldSource): Child {
  const facts = listFilledFields(source).filter((fact) => !isList(fact))
  if (facts.length === 0) return null
  return (
    <dl class="facts">
      {facts.map((fact) => (
        <div>
          <dt>{fact.title}</dt>
          <dd dir="auto">
            <Value {...fact} />
          </dd>
        </div>
      ))}
    </dl>
  )
}

function ListFields(source: FieldSource): Child {
  return listFilledFields(source)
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

/** A value that predates its field's type is shown as it was stored, and so is a date that is only a year or a month. */
function chooseFormat({ field, value }: FieldValue): FieldInputType {
  const inputType = fitsField(field, value) ? getInputType(field) : 'line'
  return inputType === 'date' && !/-\d\d-/.test(String(value)) ? 'line' : inputType
}

/** The value as plain text, one for each entry of a list. */
function formatValues(fieldValue: FieldValue): readonly string[] {
  const { value } = fieldValue
  if (typeof value === 'object') return value
  const text = String(value)
  const inputType = chooseFormat(fieldValue)
  const { messages, dates } = useLocale()
  if (inputType === 'tick') return [messages.post.yes]
  if (inputType === 'date') return [dates.calendarDate(text)]
  return [inputType === 'time' ? dates.commentDate(text) : text]
}

function Value(fieldValue: FieldValue): Child {
  const text = formatValues(fieldValue).join(useLocale().comma)
  const inputType = chooseFormat(fieldValue)
  if (inputType === 'address') {
    const url = normaliseWebUrl(text)
    return url === undefined ? text : <a href={url}>{url.replace(/^https?:\/\/|\/$/g, '')}</a>
  }
  return inputType === 'date' || inputType === 'time' ? (
    <time datetime={String(fieldValue.value)}>{text}</time>
  ) : (
    text
  )
}
