/** BCP 47 language tags and their display names. */

import { reason } from './faults.ts'
import type { Issues } from './input-issues.ts'
import { limits } from '../limits.ts'

/** Canonicalises a tag: `pt-br` → `pt-BR`. Returns undefined for an invalid one such as `german`. */
export function languageTag(input: string): string | undefined {
  try {
    const [tag] = Intl.getCanonicalLocales(input.trim())
    return tag !== undefined && /^[a-z]{2,3}\b/.test(tag) ? tag : undefined
  } catch {
    return undefined
  }
}

/** @returns the tag in its canonical form, e.g. `en-GB`. */
export function checkLanguage(issues: Issues, value: unknown): string {
  const tag = issues.line('language', value, {
    charsMax: limits.languageCharsMax,
    isRequired: true,
  })
  const known = languageTag(tag)
  if (known === undefined && tag !== '') {
    issues.add('language', reason('language'))
  }
  return known ?? tag
}

/** The language's native name: `de` → `Deutsch`. */
export function languageName(tag: string): string {
  const name = new Intl.DisplayNames([tag], { type: 'language' }).of(tag) ?? tag
  // Georgian does not capitalise initial letters.
  return tag === 'ka' ? name : name.charAt(0).toLocaleUpperCase(tag) + name.slice(1)
}

const commonTags =
  'af am ar az be bg bn bs ca cs cy da de el en eo es et eu fa fi fr ga gl he hi hr hu hy id is it ja ka kk km ko la ' +
  'lb lo lt lv mk ml mn mr ms mt my nb ne nl nn pa pl pt pt-BR ro ru si sk sl sq sr sv sw ta te th tr uk ur uz vi ' +
  'zh-CN zh-TW'

type LanguageList = readonly (readonly [tag: string, name: string])[]
/** Computed lazily, because it takes longer than rendering a page. */
let cachedLanguages: LanguageList | undefined

/** The languages offered in the settings, sorted by name. Any other valid tag is also accepted. */
export function commonLanguages(): LanguageList {
  cachedLanguages ??= commonTags
    .split(' ')
    .map((tag) => [tag, languageName(tag)] as const)
    .sort(([, a], [, b]) => a.localeCompare(b, 'en'))
  return cachedLanguages
}

/** The common languages plus the current one, if any, because the CLI and the API accept any language. */
export function languageOptions(tag: string): LanguageList {
  const common = commonLanguages()
  if (tag === '' || common.some(([each]) => each === tag)) return common
  return [[tag, languageTag(tag) === undefined ? tag : languageName(tag)], ...common]
}

let englishNames: Intl.DisplayNames | undefined

/** Whether a tag names a real language, unlike the well-formed `js` or `php`. */
export function isLanguage(tag: string): boolean {
  englishNames ??= new Intl.DisplayNames(['en'], { type: 'language', fallback: 'none' })
  return languageTag(tag) !== undefined && englishNames.of(tag.trim()) !== undefined
}
