/** `/admin/kinds`: manages content types, which are post types with custom fields, such as recipes. */

import type { Child } from 'hono/jsx'

import {
  type ContentType,
  type ContentTypeChange,
  contentTypeSchema,
  type ContentTypeField,
  type ContentTypeSchema,
} from '../../../../buckets/sites/content-types.ts'
import { slugify } from '../../../../buckets/names.ts'
import { useAdminWords, counted, useSpeech } from '../../words/speech.ts'
import { fill, fillWith, type AdminWords } from '../../words/words.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { Button, Area, Field, Options, whyRefused, ButtonForm, Hidden } from '../common/field.tsx'
import { Notice } from '../common/parts.tsx'
import { startersIn } from './starters.ts'
import { limits } from '../../../kernel/limits.ts'
import { getInputType, type FieldInputType } from '../../../store/blog/custom-fields.ts'
import { tryParseJson } from '../../../kernel/json.ts'
import { isDeepStrictEqual } from 'node:util'
import { upperFirst } from '../../../kernel/text.ts'

export const path = '/admin/kinds'
/** The number of empty rows for new fields. */
const rowsToAdd = 3

/** @param was - the content type as the form first showed it, as JSON. */
export async function show(
  visit: AdminContext,
  refusal?: string,
  typed?: ContentType,
  was?: string,
): Promise<Response> {
  const { web, c, locale: speech } = visit
  const { menu, kinds: words } = speech.admin
  const done: Readonly<Record<string, string>> = { saved: words.saved, removed: words.removed }
  const { kinds } = await web.blog.settings()
  const kind = typed ?? kinds.find(({ name }) => name === c.req.query('kind'))
  return adminPage(visit, {
    title: kind === undefined ? menu.kinds.label : kind.schema.title,
    status: refusal === undefined ? 200 : 422,
    children: (
      <>
        <Notice isBad={refusal !== undefined}>{refusal ?? done[c.req.query('done') ?? '']}</Notice>
        {kind === undefined ? (
          <AllKinds kinds={kinds} />
        ) : (
          <KindForm kind={kind} was={typed && was} />
        )}
      </>
    ),
  })
}

function AllKinds({ kinds }: { kinds: readonly ContentType[] }): Child {
  const { kinds: words, starters } = useAdminWords()
  const others = startersIn(starters).filter(
    ({ name }) => !kinds.some((kind) => kind.name === name),
  )
  return (
    <>
      <p>{words.what}</p>
      {kinds.length === 0 ? null : (
        <ul class="sessions">
          {kinds.map(({ name, schema: { title, properties } }) => (
            <li>
              <p>
                <strong>
                  <a href={`${path}?kind=${encodeURIComponent(name)}`}>{title}</a>
                </strong>{' '}
                <small>
                  {Object.entries(properties)
                    .map(([field, { title: label = field }]) => label)
                    .join(', ')}
                </small>
              </p>
              <ButtonForm
                action={path}
                fields={{ kind: name }}
                name="do"
                value="remove"
                aria-label={fill(words.removeWhich, { kind: title })}
                label={words.remove}
              />
            </li>
          ))}
        </ul>
      )}
      {others.length === 0 ? null : (
        <form method="post" action={path}>
          <h2>{words.ready}</h2>
          <input type="hidden" name="do" value="begin" />
          <p class="acts">
            {others.map(({ name, schema }) => (
              <Button name="kind" value={name} label={schema.title} />
            ))}
          </p>
        </form>
      )}
      <form method="post" action={path} class="narrow">
        <h2>{words.own}</h2>
        <Field name="title" label={words.name} hint={words.nameHint} isRequired />
        <p>
          <Button name="do" value="make" label={words.create} />
        </p>
      </form>
    </>
  )
}

function KindForm({
  kind,
  was = JSON.stringify(kind.schema),
}: {
  kind: ContentType
  was: string | undefined
}): Child {
  const words = useAdminWords().kinds
  const empty: Row = { name: '', title: '', use: 'line' }
  const rows = [...rowsOf(kind), ...Array.from({ length: rowsToAdd }, () => empty)]
  return (
    <form method="post" action={path} class="narrow">
      <Hidden kind={kind.name} was={was} />
      <Field name="title" label={words.name} value={kind.schema.title} isRequired />
      <fieldset class="kind-fields">
        <legend>{words.fields}</legend>
        <p class="hint">{words.fieldsHint}</p>
        {rows.map((row, index) => (
          <FieldRow row={row} index={index} />
        ))}
      </fieldset>
      <Template kind={kind} />
      <p>
        <Button class="strong" name="do" value="save" label={words.save} />{' '}
        <a href={path}>{words.all}</a>
      </p>
    </form>
  )
}

function Template({ kind: { schema } }: { kind: ContentType }): Child {
  const words = useAdminWords().kinds
  return (
    <>
      <Area
        name="template"
        label={words.template}
        hint={words.templateHint}
        value={schema['x-template'] ?? ''}
        rows={6}
      />
      <details>
        <summary>{words.templateHelp}</summary>
        <p>{fillWith(words.templateWhat, { example: <code>- {'{{field}}'}</code> })}</p>
        <ul>
          {[...Object.entries(schema.properties), ['text', { title: words.text }] as const].map(
            ([name, { title = name }]) => (
              <li>
                <code>{`{{${name}}}`}</code> {title}
              </li>
            ),
          )}
        </ul>
      </details>
    </>
  )
}

function FieldRow({ row, index }: { row: Row; index: number }): Child {
  const speech = useSpeech()
  const words = useAdminWords().kinds
  return (
    <p>
      <input type="hidden" name={`field-${index}`} value={row.name} />
      <input
        type="text"
        name={`title-${index}`}
        value={row.title}
        aria-label={counted(speech, words.nameOfField, index + 1)}
        autocomplete="off"
      />{' '}
      <select name={`use-${index}`} aria-label={counted(speech, words.useOfField, index + 1)}>
        {row.use === 'choice' ? (
          <option value="choice" selected>
            {words.uses.choice}
          </option>
        ) : null}
        <Options of={uses.map((use) => [use, words.uses[use]])} chosen={row.use} />
      </select>
    </p>
  )
}

/** Derives the content type's identifier. It is empty for a title without Latin letters. */
function nameFromTitle(title: string): string {
  const letters = slugify(title).replace(/[^a-z0-9-]/g, '')
  return letters.replace(/^[^a-z]+/, '').slice(0, 40)
}

function numberedName(kinds: readonly ContentType[]): string {
  let number = 1
  while (kinds.some(({ name }) => name === `kind-${number}`)) number += 1
  return `kind-${number}`
}

/** @returns the requested change, or undefined if the content type no longer exists. */
function changeOf(
  { form, locale: speech }: AdminFormContext,
  kinds: readonly ContentType[],
): ContentTypeChange | undefined {
  const { starters } = speech.admin
  const name = form.get('kind') ?? ''
  const deed = form.get('do')
  if (deed === 'begin') return startersIn(starters).find((kind) => kind.name === name)
  if (deed === 'make') {
    const title = (form.get('title') ?? '').trim()
    const name = nameFromTitle(title) || numberedName(kinds)
    const known = kinds.find((kind) => kind.name === name)
    return known ?? { name, schema: { type: 'object', title, properties: {} } }
  }
  const before = kinds.find((kind) => kind.name === name)
  if (before === undefined) return undefined
  return { name, schema: deed === 'remove' ? null : kindTyped(form, before.schema, starters) }
}

export async function act(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = visit
  const change = changeOf(visit, (await web.blog.settings()).kinds)
  if (change === undefined) return show(visit, visit.locale.admin.kinds.gone)
  const { name, schema } = change
  try {
    await web.blog.changeSettings({ kinds: [change] }, signedIn.name)
  } catch (error) {
    const isForm = form.get('do') === 'save' && schema !== null
    const typed = isForm ? { name, schema } : undefined
    return show(visit, whyRefused(error, visit.locale), typed, form.get('was') ?? undefined)
  }
  if (schema === null) return c.redirect(`${path}?done=removed`, 303)
  return c.redirect(`${path}?kind=${encodeURIComponent(name)}&done=saved`, 303)
}

/* Conversion between a content type and its form rows: `title-0`, `use-0`, `field-0`, then `title-1`, and so on. */

/** The input types that the form offers. Enumerations can be defined only in JSON Schema, through the API. */
const uses = ['line', 'lines', 'number', 'tick', 'date', 'time', 'address'] as const

/** @param perLine - the hint that the editor shows for list fields. */
const schemasOf = (perLine: string): Readonly<Record<(typeof uses)[number], ContentTypeField>> => ({
  line: { type: 'string' },
  lines: { type: 'array', description: perLine },
  number: { type: 'number' },
  tick: { type: 'boolean' },
  date: { type: 'string', format: 'date' },
  time: { type: 'string', format: 'date-time' },
  address: { type: 'string', format: 'uri' },
})

interface Row {
  /** The stored field name, or empty for a new field. */
  readonly name: string
  readonly title: string
  readonly use: FieldInputType
}

function rowsOf({ schema }: ContentType): readonly Row[] {
  return Object.entries(schema.properties).map(([name, field]) => ({
    name,
    title: field.title ?? name,
    use: getInputType(field),
  }))
}

/** Applies only the form's changes, preserving concurrent changes by others. */
function kindTyped(
  form: URLSearchParams,
  now: ContentTypeSchema,
  words: Pick<AdminWords['starters'], 'perLine'>,
): ContentTypeSchema {
  // `was` holds the schema that the form was rendered from.
  const shown = contentTypeSchema.safeParse(tryParseJson(form.get('was') ?? '')).data ?? now
  const typed = allTyped(form, shown, words)
  const chosen = <T,>(ofNow: T, ofShown: T, ofTyped: T): T =>
    isDeepStrictEqual(ofShown, ofTyped) ? ofNow : ofTyped
  const names = new Set([...Object.keys(typed.properties), ...Object.keys(now.properties)])
  const properties = [...names].flatMap((name) => {
    const [ofNow, ofShown, ofTyped] = [now, shown, typed].map((each) => each.properties[name])
    const field = chosen(ofNow, ofShown, ofTyped)
    return field === undefined ? [] : [[name, field] as const]
  })
  const templateIn = (schema: ContentTypeSchema): string => schema['x-template'] ?? ''
  return {
    ...now,
    title: chosen(now.title, shown.title, typed.title),
    properties: Object.fromEntries(properties),
    'x-template': chosen(templateIn(now), templateIn(shown), templateIn(typed)),
  }
}

/** @param before - supplies the properties that the form has no inputs for. */
function allTyped(
  form: URLSearchParams,
  before: ContentTypeSchema,
  { perLine }: Pick<AdminWords['starters'], 'perLine'>,
): ContentTypeSchema {
  const schemaOf = schemasOf(perLine)
  const properties: Record<string, ContentTypeField> = {}
  for (let row = 0; row < limits.contentTypeFieldsMax * 2 && form.has(`title-${row}`); row += 1) {
    const title = (form.get(`title-${row}`) ?? '').trim()
    // An emptied row is a removed field.
    if (title === '') continue
    const known = form.get(`field-${row}`) ?? ''
    const old = before.properties[known]
    const asked = form.get(`use-${row}`) ?? ''
    const use = uses.find((each) => each === asked) ?? 'line'
    const isSame = old !== undefined && getInputType(old) === asked
    const name =
      old === undefined ? freeName(title, { ...before.properties, ...properties }) : known
    properties[name] = { ...(isSame ? old : schemaOf[use]), title }
  }
  const template = form.get('template') ?? before['x-template']
  return {
    ...before,
    title: (form.get('title') ?? '').trim(),
    properties,
    ...(template === undefined ? {} : { 'x-template': template }),
  }
}

/** `Cooking time` → `cookingTime`; a name that is taken gets a number. */
function freeName(title: string, taken: Readonly<Record<string, ContentTypeField>>): string {
  const words = title.normalize('NFKD').match(/[a-z0-9]+/gi) ?? []
  const joined = words
    .map((word, index) => (index === 0 ? word.toLowerCase() : upperFirst(word.toLowerCase())))
    .join('')
  const name = /^[a-z]/.test(joined) ? joined.slice(0, 50) : `field${joined}`.slice(0, 50)
  let free = name
  for (let number = 2; Object.hasOwn(taken, free); number += 1) free = `${name}${number}`
  return free
}
