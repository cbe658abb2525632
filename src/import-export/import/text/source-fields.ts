/** Records which fields of a source the importer used, so that the report can name the others. */

import { unique } from '../../../common/encoding/text.ts'
import { unusedFields, type Note } from './notes.ts'

/** A front matter or custom field. Nested names are joined with dots, and each item of a list has an entry. */
export type SourceField = readonly [name: string, value: string]

/** `publish_date`, `publish-date` and `publishDate` are equivalent, and so are the values `en_US` and `en-us`. */
const toKey = (text: string): string => text.toLowerCase().replace(/[-_\s]/g, '')

export class SourceFields {
  readonly #unused: Map<string, SourceField[]>
  #accepts: ((value: string) => boolean) | undefined

  /** @param bookkeeping - matches the names whose loss means nothing to the blog's owner. */
  constructor(fields: readonly SourceField[], bookkeeping?: RegExp) {
    const reported = fields.filter(([name, value]) => value.trim() && !bookkeeping?.test(name))
    this.#unused = Map.groupBy(reported, ([name]) => toKey(name))
  }

  /** Records that a field was read. */
  use(name: string): void {
    this.#remove(toKey(name), this.#accepts ?? (() => true))
  }

  /** Runs a reader that may reject values. What it reads counts as used only if `accepts` agrees. */
  useIf<T>(accepts: (value: string) => boolean, read: () => T): T {
    this.#accepts = accepts
    try {
      return read()
    } finally {
      this.#accepts = undefined
    }
  }

  /** Runs a reader without recording its reads. */
  peek<T>(read: () => T): T {
    return this.useIf(() => false, read)
  }

  /** Records values that the post has, whichever fields they are in. */
  keep(...values: readonly (string | undefined)[]): void {
    const kept = new Set(values.map((value) => toKey(value ?? '')))
    for (const key of this.#unused.keys()) this.#remove(key, (value) => kept.has(toKey(value)))
  }

  /** One note that names the unused fields, or none. */
  listNotes(): readonly Note[] {
    const names = unique([...this.#unused.values()].flat().map(([name]) => name))
    return names.length === 0 ? [] : [{ kind: unusedFields, text: names.join(', '), names }]
  }

  #remove(key: string, isUsed: (value: string) => boolean): void {
    const rest = this.#unused.get(key)?.filter(([, value]) => !isUsed(value)) ?? []
    if (rest.length === 0) this.#unused.delete(key)
    else this.#unused.set(key, rest)
  }
}
