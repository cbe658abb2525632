/** The conditions of `../index/indexed-fields.ts` as queries. A field is indexed as `TYPE.NAME`. */

import type { DeclaredFields } from '../../../buckets/posts/fields/declared-fields.ts'
import { toTypeFacet } from '../index/facets.ts'

export const qualifyFields = (type: string, names: readonly string[]): readonly string[] =>
  names.map((name) => `${type}.${name}`)

const listQualified = (declared: DeclaredFields): readonly string[] =>
  Object.entries(declared).flatMap(([type, names]) => qualifyFields(type, names))

/** A script, because one clause for each field could exceed the limit on clauses. */
export function matchHiddenFields(declared: DeclaredFields | undefined): object {
  if (declared === undefined) return { exists: { field: 'includedFields' } }
  const types = Object.keys(declared)
  if (types.length === 0) return { match_none: {} }
  const script = {
    source:
      "for (def name : doc['includedFields']) if (!params.declared.containsKey(name)) return true; return false;",
    params: { declared: Object.fromEntries(listQualified(declared).map((name) => [name, true])) },
  }
  return {
    bool: { filter: [{ terms: { facets: types.map(toTypeFacet) } }, { script: { script } }] },
  }
}

export function matchOutdatedFields(declared: DeclaredFields | undefined): readonly object[] {
  if (declared === undefined) return []
  return [matchHiddenFields(declared), { terms: { omittedFields: listQualified(declared) } }]
}
