/** Reads a query string. A parameter whose schema is a record is sent as `name.key=value` or `name[key]=value`. */

import { z } from 'zod'

import { isJsonObject } from '../../../common/encoding/json.ts'

interface Parameter {
  readonly name: string
  /** Set for a member of a record. */
  readonly key: string | undefined
  /** The name and value as they were sent. */
  readonly sent: [string, string]
}

export interface QueryString {
  /** The first value of each known parameter. */
  readonly values: Readonly<Record<string, unknown>>
  /** The names of unknown and repeated parameters. */
  readonly ignored: readonly string[]
  /** The parameters that validation has kept, as they were sent. */
  readonly selectAccepted: (query: unknown) => [string, string][]
}

const memberPattern = /^(\w+)(?:\.(.+)|\[(.+)\])$/

/** @param records - the known parameters that are records. */
export function readQueryString(
  url: string,
  known: readonly string[],
  records: readonly string[],
): QueryString {
  const at = url.indexOf('?')
  const parameters = new Map<string, Parameter>()
  const ignored: string[] = []
  for (const sent of at === -1 ? [] : new URLSearchParams(url.slice(at + 1))) {
    const [, name = sent[0], dotted, key = dotted] = memberPattern.exec(sent[0]) ?? []
    const id = `${name}.${key ?? ''}`
    const isKnown = records.includes(name)
      ? key !== undefined && key !== '__proto__'
      : key === undefined && known.includes(name)
    if (isKnown && !parameters.has(id)) parameters.set(id, { name, key, sent })
    else ignored.push(sent[0])
  }
  const used = [...parameters.values()]
  return {
    values: collectValues(used),
    ignored,
    selectAccepted: (query) =>
      used.filter((each) => isAccepted(each, query)).map(({ sent }) => sent),
  }
}

function collectValues(parameters: readonly Parameter[]): QueryString['values'] {
  const texts: Record<string, string> = {}
  const records: Record<string, Record<string, string>> = {}
  for (const { name, key, sent } of parameters) {
    if (key === undefined) texts[name] = sent[1]
    else (records[name] ??= {})[key] = sent[1]
  }
  return { ...texts, ...records }
}

function isAccepted({ name, key }: Parameter, query: unknown): boolean {
  if (!isJsonObject(query) || !Object.hasOwn(query, name)) return false
  const value = query[name]
  return key === undefined || (isJsonObject(value) && Object.hasOwn(value, key))
}

/** The names of the optional records in an object schema. */
export function listRecordNames(schema: z.ZodType): readonly string[] {
  return Object.entries(schema instanceof z.ZodObject ? schema.shape : {})
    .filter(
      ([, field]) => field instanceof z.ZodExactOptional && field.unwrap() instanceof z.ZodRecord,
    )
    .map(([name]) => name)
}
