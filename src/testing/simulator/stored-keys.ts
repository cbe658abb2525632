/** Export, migration, erasure and `doctor` know a record only through its kind in the registry. */

import { matchKinds } from '../../../buckets/registry/lookup.ts'
import type { Report } from './model/report.ts'

/** @param keys - by bucket type. */
export function checkStoredKeys(
  keys: ReadonlyMap<string, ReadonlySet<string>>,
  report: Report,
): void {
  for (const [type, names] of keys) {
    for (const key of names) {
      const kinds = matchKinds({ type, key }).map(({ kind }) => kind.name)
      const detail = `${type}/${key} matches ${kinds.join(' and ') || 'nothing'} in buckets/registry/kinds.ts`
      report.require(kinds.length === 1, 'durability', 'every stored key has one kind', detail)
    }
  }
}
