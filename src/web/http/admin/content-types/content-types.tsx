/** `/admin/kinds`: manages content types, which are post types with custom fields, such as recipes. */

import type { Child } from 'hono/jsx'

import {
  type ContentType,
  type ContentTypeChange,
  contentTypeSchema,
  type ContentTypeField,
  type ContentTypeSchema,
  type RemovedField,
} from '../../../../../buckets/sites/content-types.ts'
import { canonicalJson, hashId } from '../../../../../buckets/canonical-json.ts'
import type { DeclaredFields } from '../../../../../buckets/posts/fields/declared-fields.ts'
import { slugify } from '../../../../../buckets/names.ts'
import { useAdminMessages, formatPlural, useLocale } from '../../i18n/locale.ts'
import { fill, fillWith, type AdminMessages } from '../../i18n/messages.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import {
  Button,
  Checkbox,
  TextArea,
  Field,
  Options,
  formatValidationError,
  ButtonForm,
  Hidden,
} from '../common/field.tsx'
import {
  findChanges,
  hashFields,
  SkippedFields,
  type FieldTexts,
} from '../common/changed-fields.tsx'
import { Notice } from '../common/components.tsx'
import { confirmationPage } from '../common/confirmation-page.tsx'
import { countItems } from './count-items.ts'
import { chooseFieldName, foldTitle } from './field-names.ts'
import { buildStarterTypes } from './starters.ts'
import { limits } from '../../../../common/limits.ts'
import { getInputType, type FieldInputType } from '../../../../store/blog/input/custom-fields.ts'
import { tryParseJson } from '../../../../common/encoding/json.ts'
import { Form } from '../../pages/form.tsx'
import { readDisplayedVersion } from '../common/displayed-version.ts'

export const path = '/admin/kinds'
/** The number of empty rows for new fields. */
const rowsToAdd = 3

interface FormState {
  readonly errorMessage?: string
  readonly edited?: ContentType | undefined
  /** The content type as the form first showed it, as JSON. */
  readonly was?: string | undefined
  readonly skipped?: FieldTexts<string>
}

export async function show(
  context: AdminContext,
  { errorMessage, edited, was, skipped = [] }: FormState = {},
): Promise<Response> {
  const { web, c, locale } = context
  const { menu, contentTypes: messages } = locale.admin
  const done: Readonly<Record<string, string>> = {
    saved: messages.saved,
    removed: messages.removed,
  }
  const displayedVersion = await web.blog.settingsVersion()
  const { kinds } = await web.blog.settings()
  const kind = edited ?? kinds.find(({ name }) => name === c.req.query('kind'))
  return adminPage(context, {
    title: kind === undefined ? menu.kinds.label : kind.schema.title,
    script: kind && web.assets.unsavedTextScript.path,
    status: errorMessage === undefined ? (skipped.length > 0 ? 409 : 200) : 422,
    children: (
      <>
        <Notice isBad={errorMessage !== undefined}>
          {errorMessage ?? done[c.req.query('done') ?? '']}
        </Notice>
        <SkippedFields fields={skipped} />
        {kind === undefined ? (
          <ContentTypeList kinds={kinds} displayedVersion={displayedVersion} />
        ) : (
          <ContentTypeForm kind={kind} was={edited && was} />
        )}
      </>
    ),
  })
}

function ContentTypeList({
  kinds,
  displayedVersion,
}: {
  kinds: readonly ContentType[]
  displayedVersion: string
}): Child {
  const { contentTypes: messages, presets } = useAdminMessages()
  const others = buildStarterTypes(presets).filter(
    ({ name }) => !kinds.some((kind) => kind.name === name),
  )
  return (
    <>
      <p>{messages.intro}</p>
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
                fields={{ kind: name, review: 'on' }}
                name="do"
                value="remove"
                aria-label={fill(messages.removeAriaLabel, { kind: title })}
                label={messages.remove}
              />
            </li>
          ))}
        </ul>
      )}
      {others.length === 0 ? null : (
        <Form action={path}>
          <h2>{messages.presets}</h2>
          <Hidden do="begin" seen={displayedVersion} />
          <p class="acts">
            {others.map(({ name, schema }) => (
              <Button name="kind" value={name} label={schema.title} />
            ))}
          </p>
        </Form>
      )}
      <Form action={path} class="narrow">
        <h2>{messages.custom}</h2>
        <Hidden seen={displayedVersion} />
        <Field name="title" label={messages.name} hint={messages.nameHint} isRequired />
        <p>
          <Button name="do" value="make" label={messages.create} />
        </p>
      </Form>
    </>
  )
}

function ContentTypeForm({
  kind,
  was = JSON.stringify(kind.schema),
}: {
  kind: ContentType
  was: string | undefined
}): Child {
  const messages = useAdminMessages().contentTypes
  const empty: Row = { name: '', title: '', use: 'line' }
  const rows = [...toRows(kind), ...Array.from({ length: rowsToAdd }, () => empty)]
  return (
    <Form action={path} class="narrow">
      <Hidden kind={kind.name} was={was} />
      <Field name="title" label={messages.name} value={kind.schema.title} isRequired />
      <fieldset class="kind-fields">
        <legend>{messages.fields}</legend>
        <p class="hint">{messages.fieldsHint}</p>
        {rows.map((row, index) => (
          <FieldRow row={row} index={index} />
        ))}
      </fieldset>
      <Checkbox
        name="items"
        value="page"
        label={messages.asPages}
        hint={messages.asPagesHint}
        isOn={kind.schema['x-kind'] === 'page'}
      />
      <Template kind={kind} />
      <p>
        <Button class="strong" name="do" value="save" label={messages.save} />{' '}
        <a href={path}>{messages.all}</a>
      </p>
    </Form>
  )
}

function Template({ kind: { schema } }: { kind: ContentType }): Child {
  const messages = useAdminMessages().contentTypes
  return (
    <>
      <TextArea
        name="template"
        label={messages.template}
        hint={messages.templateHint}
        value={schema['x-template'] ?? ''}
        rows={6}
      />
      <details>
        <summary>{messages.templateHelp}</summary>
        <p>{fillWith(messages.templateSyntax, { example: <code>- {'{{field}}'}</code> })}</p>
        <ul>
          {[
            ...Object.entries(schema.properties),
            ['text', { title: messages.postContent }] as const,
          ].map(([name, { title = name }]) => (
            <li>
              <code>{`{{${name}}}`}</code> {title}
            </li>
          ))}
        </ul>
      </details>
    </>
  )
}

function FieldRow({ row, index }: { row: Row; index: number }): Child {
  const locale = useLocale()
  const messages = useAdminMessages().contentTypes
  return (
    <p>
      <input type="hidden" name={`field-${index}`} value={row.name} />
      <input
        type="text"
        name={`title-${index}`}
        value={row.title}
        aria-label={formatPlural(locale, messages.fieldName, index + 1)}
        autocomplete="off"
      />{' '}
      <select
        name={`use-${index}`}
        aria-label={formatPlural(locale, messages.fieldType, index + 1)}
      >
        {row.use === 'choice' ? (
          <option value="choice" selected>
            {messages.fieldTypes.choice}
          </option>
        ) : null}
        <Options of={inputTypes.map((use) => [use, messages.fieldTypes[use]])} chosen={row.use} />
      </select>
    </p>
  )
}

/** Derives the content type's identifier. It is empty for a title without Latin letters. */
function nameFromTitle(title: string): string {
  const letters = slugify(title).replace(/[^a-z0-9-]/g, '')
  return letters.replace(/^[^a-z]+/, '').slice(0, 40)
}

/**
 * Chooses a name that no current type has. The fallback is a hash of the title, which keeps apart types that two servers
 * create concurrently.
 * @param declared - includes removed types, whose items return with their title.
 */
function chooseTypeName(
  title: string,
  kinds: readonly ContentType[],
  declared: DeclaredFields = {},
): string {
  const hashed = `kind-${hashId(title).slice(0, 6)}`
  const isTaken = (name: string): boolean => kinds.some((kind) => kind.name === name)
  const derived = nameFromTitle(title)
  if (derived !== '' && !isTaken(derived) && !Object.hasOwn(declared, hashed)) return derived
  let free = hashed
  for (let number = 2; isTaken(free); number += 1) free = `${hashed}-${number}`
  return free
}

type FormChange = ContentTypeChange & Pick<FormState, 'skipped'>

/** @returns the requested change, or undefined if the content type no longer exists. */
function readChange(
  { web, form, locale }: AdminFormContext,
  kinds: readonly ContentType[],
): FormChange | undefined {
  const { presets } = locale.admin
  const name = form.get('kind') ?? ''
  const action = form.get('do')
  if (action === 'begin')
    return [...kinds, ...buildStarterTypes(presets)].find((kind) => kind.name === name)
  if (action === 'make') {
    const title = (form.get('title') ?? '').trim()
    // A repeated request opens the type that it has created.
    const known = kinds.find(({ schema }) => foldTitle(schema.title) === foldTitle(title))
    const name = chooseTypeName(title, kinds, web.blog.declaredFields())
    return known ?? { name, schema: { type: 'object', title, properties: {} } }
  }
  const before = kinds.find((kind) => kind.name === name)
  if (before === undefined) return undefined
  if (action === 'remove') return { name, schema: null }
  return {
    name,
    ...mergeFormChanges(form, before.schema, web.blog.removedFields(name), locale.admin),
  }
}

async function confirmRemoval(
  context: AdminContext,
  { name, schema }: ContentType,
): Promise<Response> {
  const { web, locale } = context
  const messages = locale.admin.contentTypes
  const { count, isMore } = await countItems(web.blog, name)
  return confirmationPage(context, {
    label: fill(messages.removeAriaLabel, { kind: schema.title }),
    action: path,
    back: path,
    fields: { kind: name, do: 'remove' },
    children: (
      <>
        <p>{formatPlural(locale, isMore ? messages.itemsAtLeast : messages.items, count)}</p>
        <p>{messages.removeHint}</p>
      </>
    ),
  })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = context
  // The edit form names no version. It must not reverse a removal that follows the read below.
  const displayedVersion =
    form.get('do') === 'save' ? await web.blog.settingsVersion() : readDisplayedVersion(form)
  const { kinds } = await web.blog.settings()
  const reviewed = form.has('review') && kinds.find(({ name }) => name === form.get('kind'))
  if (reviewed) return confirmRemoval(context, reviewed)
  const change = readChange(context, kinds)
  if (change === undefined)
    return show(context, { errorMessage: context.locale.admin.contentTypes.notFound })
  const { name, schema, skipped = [] } = change
  try {
    await web.blog.changeSettings({ kinds: [{ name, schema }] }, signedIn.name, {
      seen: displayedVersion,
    })
  } catch (error) {
    const isForm = form.get('do') === 'save' && schema !== null
    const edited = isForm ? { name, schema } : undefined
    const errorMessage = formatValidationError(error, context.locale)
    return show(context, { errorMessage, edited, was: form.get('was') ?? undefined })
  }
  if (schema === null) return c.redirect(`${path}?done=removed`, 303)
  if (skipped.length > 0) return show(context, { edited: { name, schema }, skipped })
  return c.redirect(`${path}?kind=${encodeURIComponent(name)}&done=saved`, 303)
}

/* Conversion between a content type and its form rows: `title-0`, `use-0`, `field-0`, then `title-1`, and so on. */

/** The input types that the form offers. Enumerations can be defined only in JSON Schema, through the API. */
const inputTypes = ['line', 'lines', 'number', 'tick', 'date', 'time', 'address'] as const

/** @param perLine - the hint that the editor shows for list fields. */
const schemasByInputType = (
  perLine: string,
): Readonly<Record<(typeof inputTypes)[number], ContentTypeField>> => ({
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

function toRows({ schema }: ContentType): readonly Row[] {
  return Object.entries(schema.properties).map(([name, field]) => ({
    name,
    title: field.title ?? name,
    use: getInputType(field),
  }))
}

/** The parts of a schema that change independently, as text. Fields are prefixed with a dot. */
function toParts(schema: ContentTypeSchema): ReadonlyMap<string, string> {
  return new Map([
    ['title', schema.title],
    ['template', schema['x-template'] ?? ''],
    ['items', schema['x-kind'] === 'page' ? 'page' : ''],
    ...Object.entries(schema.properties).map(
      ([name, field]) => [`.${name}`, canonicalJson(field)] as const,
    ),
  ])
}

/** Applies only the form's changes, preserving concurrent changes by others. */
function mergeFormChanges(
  form: URLSearchParams,
  now: ContentTypeSchema,
  removed: readonly RemovedField[],
  { presets, contentTypes: messages }: AdminMessages,
): { readonly schema: ContentTypeSchema; readonly skipped: FieldTexts<string> } {
  // `was` holds the schema that the form was rendered from.
  const shown = contentTypeSchema.safeParse(tryParseJson(form.get('was') ?? '')).data ?? now
  const edited = readSchemaForm(form, shown, removed, presets)
  const current = toParts(now)
  const base = toParts(shown)
  const submitted = toParts(edited)
  const parts = [...new Set([...submitted.keys(), ...base.keys()])]
  const { accepted, skipped } = findChanges(
    parts.map((part) => [part, submitted.get(part) ?? '']),
    hashFields(parts.map((part) => [part, base.get(part) ?? ''])),
    (part) => current.get(part) ?? '',
  )
  const pick = (part: string): ContentTypeSchema =>
    accepted.some(([each]) => each === part) ? edited : now
  const names = Object.keys({ ...edited.properties, ...now.properties })
  const properties = names.flatMap((name) => {
    const field = pick(`.${name}`).properties[name]
    return field === undefined ? [] : [[name, field] as const]
  })
  const { 'x-kind': _kind, ...others } = now
  return {
    schema: {
      ...others,
      // The stored schema omits this keyword if it has its default value.
      ...(pick('items')['x-kind'] === 'page' && { 'x-kind': 'page' }),
      title: pick('title').title,
      properties: Object.fromEntries(properties),
      'x-template': pick('template')['x-template'] ?? '',
    },
    skipped: skipped.map(([part, text]) => {
      if (part.startsWith('.')) return [edited.properties[part.slice(1)]?.title ?? '', '']
      return [part === 'title' ? messages.name : messages.template, text]
    }),
  }
}

/** @param before - supplies the properties that the form has no inputs for. */
function readSchemaForm(
  form: URLSearchParams,
  before: ContentTypeSchema,
  removed: readonly RemovedField[],
  { perLine }: Pick<AdminMessages['presets'], 'perLine'>,
): ContentTypeSchema {
  const schemas = schemasByInputType(perLine)
  const properties: Record<string, ContentTypeField> = {}
  for (let row = 0; row < limits.contentTypeFieldsMax * 2 && form.has(`title-${row}`); row += 1) {
    const title = (form.get(`title-${row}`) ?? '').trim()
    // An emptied row is a removed field.
    if (title === '') continue
    const known = form.get(`field-${row}`) ?? ''
    const old = before.properties[known]
    const requested = form.get(`use-${row}`) ?? ''
    const use = inputTypes.find((each) => each === requested) ?? 'line'
    const isSame = old !== undefined && getInputType(old) === requested
    const taken = Object.keys({ ...before.properties, ...properties })
    const name = old === undefined ? chooseFieldName(title, taken, removed) : known
    properties[name] = { ...(isSame ? old : schemas[use]), title }
  }
  const template = form.get('template') ?? before['x-template']
  return {
    ...before,
    title: (form.get('title') ?? '').trim(),
    properties,
    'x-kind': form.has('items') ? 'page' : 'post',
    ...(template === undefined ? {} : { 'x-template': template }),
  }
}
