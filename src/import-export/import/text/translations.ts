/** Reads the languages of imported posts, and links translations to their original. */

import { translationOf, type Relation } from '../../../../buckets/posts/fields/relations.ts'
import { isLanguage, languageTag } from '../../../common/validation/languages.ts'

/** Returns the first value that names a language, as a canonical tag: `pt_br` → `pt-BR`. */
export function pickLanguage(...values: readonly unknown[]): { readonly language?: string } {
  const tags = values.flatMap((value) =>
    typeof value === 'string' && value.length <= 35 ? value.replaceAll('_', '-') : [],
  )
  const language = languageTag(tags.find(isLanguage) ?? '')
  return language === undefined ? {} : { language }
}

interface Version {
  readonly slug: string
  readonly language?: string | undefined
}

/** Groups the language versions of each post. The first one that is added is the original. */
export class Translations {
  readonly #originals = new Map<string, Version>()
  readonly #relations = new Map<string, Relation>()

  /** @param keys - versions of one post share at least one key. */
  add({ slug, language }: Version, keys: readonly string[]): void {
    const original = keys
      .map((key) => this.#originals.get(key))
      .find((other) => other !== undefined && other.language !== language)
    if (original !== undefined && language !== undefined) {
      const to = `post:${original.slug}`
      this.#relations.set(slug, { type: translationOf, to, properties: { language } })
    }
    for (const key of keys) this.#originals.getOrInsert(key, original ?? { slug, language })
  }

  getFields(slug: string): { readonly relations?: readonly Relation[] } {
    const relation = this.#relations.get(slug)
    return relation === undefined ? {} : { relations: [relation] }
  }
}
