/** Turns a kind into the rows of its form, and back: `title-0`, `use-0`, `field-0`, then `title-1`, and so on. */

import { isDeepStrictEqual } from 'node:util'

import {
  kindSchema,
  type Kind,
  type KindField,
  type KindSchema,
} from '../../../../buckets/sites/kinds.ts'
import { limits } from '../../../kernel/limits.ts'
import { useOf, type FieldUse } from '../../../store/blog/kind-data.ts'
import type { AdminWords } from '../../words/words.ts'
import { parsedJson } from '../../../kernel/json.ts'
import { upperFirst } from '../../../kernel/text.ts'

/** What people choose from. A choice of words is made in its JSON Schema, by the API. */
export const uses = ['line', 'lines', 'number', 'tick', 'date', 'time', 'address'] as const

/** @param perLine - what the editor says below a list. */
const schemasOf = (perLine: string): Readonly<Record<(typeof uses)[number], KindField>> => ({
  line: { type: 'string' },
  lines: { type: 'array', description: perLine },
  number: { type: 'number' },
  tick: { type: 'boolean' },
  date: { type: 'string', format: 'date' },
  time: { type: 'string', format: 'date-time' },
  address: { type: 'string', format: 'uri' },
})

export interface Row {
  /** Its name in the store; empty: it is new. */
  readonly name: string
  readonly title: string
  readonly use: FieldUse
}

export function rowsOf({ schema }: Kind): readonly Row[] {
  return Object.entries(schema.properties).map(([name, field]) => ({
    name,
    title: field.title ?? name,
    use: useOf(field),
  }))
}

/** The kind with what was changed in the form: what others have changed since it was shown stays. */
export function kindTyped(
  form: URLSearchParams,
  now: KindSchema,
  words: Pick<AdminWords['starters'], 'perLine'>,
): KindSchema {
  // `was` holds the kind as the form was shown with it.
  const shown = kindSchema.safeParse(parsedJson(form.get('was') ?? '')).data ?? now
  const typed = allTyped(form, shown, words)
  const chosen = <T>(ofNow: T, ofShown: T, ofTyped: T): T =>
    isDeepStrictEqual(ofShown, ofTyped) ? ofNow : ofTyped
  const names = new Set([...Object.keys(typed.properties), ...Object.keys(now.properties)])
  const properties = [...names].flatMap((name) => {
    const [ofNow, ofShown, ofTyped] = [now, shown, typed].map((each) => each.properties[name])
    const field = chosen(ofNow, ofShown, ofTyped)
    return field === undefined ? [] : [[name, field] as const]
  })
  const templateIn = (schema: KindSchema): string => schema['x-template'] ?? ''
  return {
    ...now,
    title: chosen(now.title, shown.title, typed.title),
    properties: Object.fromEntries(properties),
    'x-template': chosen(templateIn(now), templateIn(shown), templateIn(typed)),
  }
}

/** @param before - what the form does not ask for stays. */
function allTyped(
  form: URLSearchParams,
  before: KindSchema,
  { perLine }: Pick<AdminWords['starters'], 'perLine'>,
): KindSchema {
  const schemaOf = schemasOf(perLine)
  const properties: Record<string, KindField> = {}
  for (let row = 0; row < limits.kindFieldsMax * 2 && form.has(`title-${row}`); row += 1) {
    const title = (form.get(`title-${row}`) ?? '').trim()
    // An emptied row is a removed field.
    if (title === '') continue
    const known = form.get(`field-${row}`) ?? ''
    const old = before.properties[known]
    const asked = form.get(`use-${row}`) ?? ''
    const use = uses.find((each) => each === asked) ?? 'line'
    const isSame = old !== undefined && useOf(old) === asked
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
function freeName(title: string, taken: Readonly<Record<string, KindField>>): string {
  const words = title.normalize('NFKD').match(/[a-z0-9]+/gi) ?? []
  const joined = words
    .map((word, index) => (index === 0 ? word.toLowerCase() : upperFirst(word.toLowerCase())))
    .join('')
  const name = /^[a-z]/.test(joined) ? joined.slice(0, 50) : `field${joined}`.slice(0, 50)
  let free = name
  for (let number = 2; Object.hasOwn(taken, free); number += 1) free = `${name}${number}`
  return free
}
