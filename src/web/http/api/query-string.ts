/** Parses a query string. A parameter whose schema is a record is sent as `name.key=value` or `name[key]=value`. */

import { z } from 'zod'

import { issuesMax } from '../../../common/errors.ts'
import { describeUnknownName, shortenName } from '../../../common/validation/strict-input.ts'
import { WebError } from '../request/problem.ts'

/** jQuery and others add this parameter to bypass caches. */
const cacheBuster = '_'
const memberPattern = /^(\w+)(?:\.(.+)|\[(.+)\])$/

interface QueryString<Query> {
  readonly query: Query
  /** The parameters as they were sent, without the cache buster. */
  readonly parameters: [name: string, value: string][]
}

/** @returns a parser that throws WebError BLOG_BAD_PARAMETER for an unknown, repeated or invalid parameter. */
export function createQueryParser<Query>(
  schema: z.ZodType<Query>,
): (url: string) => QueryString<Query> {
  const fields = Object.entries(schema instanceof z.ZodObject ? schema.shape : {})
  const recordNames = fields
    .filter(
      ([, each]) => each instanceof z.ZodExactOptional && each.unwrap() instanceof z.ZodRecord,
    )
    .map(([name]) => name)
  const known = fields.map(([name]) => (recordNames.includes(name) ? `${name}.NAME` : name))
  return (url) => {
    const at = url.indexOf('?')
    const all = at === -1 ? [] : [...new URLSearchParams(url.slice(at + 1))]
    const parameters = all.filter(([name]) => name !== cacheBuster)
    const texts: Record<string, string> = {}
    const records: Record<string, Record<string, string>> = {}
    const problems: string[] = []
    for (const [sent, value] of parameters) {
      if (problems.length === issuesMax) break
      const [, name = '', dotted, key = dotted ?? sent] = memberPattern.exec(sent) ?? []
      const isMember = recordNames.includes(name) && key !== '__proto__'
      const [values, id] = isMember ? [(records[name] ??= {}), key] : [texts, sent]
      if (!isMember && !known.includes(sent))
        problems.push(`${shortenName(sent)} ${describeUnknownName(sent, known)}`)
      else if (Object.hasOwn(values, id))
        problems.push(`${shortenName(sent)} is repeated; send it once`)
      else values[id] = value
    }
    if (problems.length > 0) throw toError(problems.map((each) => each.replace(/(?<!\?)$/, '.')))
    const parsed = schema.safeParse({ ...texts, ...records })
    if (!parsed.success) throw toError(parsed.error.issues.map(({ message }) => message))
    return { query: parsed.data, parameters }
  }
}

const toError = (sentences: readonly string[]): WebError =>
  new WebError('BLOG_BAD_PARAMETER', [...new Set(sentences)].slice(0, issuesMax).join(' '))
