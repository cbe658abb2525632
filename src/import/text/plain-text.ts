/** Brings texts, titles, authors and tags of other programs into the form that the store accepts. */

import { limits } from '../../kernel/limits.ts'
import { counted, isBlank, oneLine, withPlainLineEnds, decodedUri } from '../../kernel/text.ts'
import type { Note } from './notes.ts'
import { taggedWith, tagKey, firstCharacters, type Tagged } from '../../../buckets/names.ts'

/** Control characters, which the store refuses; tab and line feed are allowed. */
const unprintable = /[\u0000-\u0008\u000c\u000e-\u001f\u007f]|\p{Surrogate}/gu

/** Patterns that look for something behind blanks take quadratic time on such runs. */
const endlessBlanks = /\s{1000,}/g

/** LF line ends, NFC, no control characters. @param notes - receives what was removed. */
export function printable(text: string, notes: Note[]): string {
  let taken = 0
  const bounded = text.replace(endlessBlanks, (run) => (run.includes('\n') ? '\n\n' : ' '))
  const clean = withPlainLineEnds(bounded).replace(unprintable, () => {
    taken += 1
    return ''
  })
  if (taken > 0) {
    notes.push({
      kind: 'texts with control characters, which were left out',
      text: `${counted(taken, 'control character')} left out`,
    })
  }
  if (clean.includes('\uFFFD')) {
    const at = clean.indexOf('\uFFFD')
    const around = clean.slice(Math.max(0, at - 20), at + 20).replace(/\s+/g, ' ')
    notes.push({ kind: 'texts with letters that were damaged before', text: `"${around}"` })
  }
  return clean.normalize('NFC')
}

/** A title in one line, shortened if need be; `""` where nothing is visible. @param notes - receives that it was shortened. */
export function titleLine(text: string, notes: Note[]): string {
  const line = oneLine(text)
  if (isBlank(line)) return ''
  const title = cut(line, limits.titleCharsMax)
  if (title !== line) {
    const text = `the title had ${Array.from(line).length} characters`
    notes.push({ kind: 'titles shortened', text })
  }
  return title
}

const firstWordsMax = 60

/** The title of a post, or its first words, so that lists can name it. @param words - its text without marks. */
export function postTitle(text: string, notes: Note[], words: () => string): string {
  const title = titleLine(printable(text, notes), notes)
  if (title !== '') return title
  const beginning = words()
    .slice(0, 2_000)
    .replace(/https?:\/\/\S+/g, ' ')
  const first = cut(titleLine(printable(beginning, []), []), firstWordsMax) || 'Untitled'
  notes.push({ kind: 'posts without a title', text: `it is called "${first}"` })
  return first
}

const mailAddress =
  /\s*[<(][^\s<>()@]+@[^\s<>()@]+[>)]|(?<=^|[\s,])([^\s,<>()@]+)@[^\s,<>()@]+\.[^\s,<>()@]+/g

/** Authors in one line, as readers may see them: `Ann <ann@a.example>` is Ann, and `bob@a.example` is bob. */
export function bylineOf(text: string): string {
  const names = oneLine(text).replace(mailAddress, (_, name: string | undefined) => name ?? '')
  return cut(names.trim(), limits.authorCharsMax)
}

/** Shortens to `charsMax` characters, between words, with an ellipsis. */
export function cut(text: string, charsMax: number): string {
  if (text.length <= charsMax) return text
  const characters = Array.from(text)
  if (characters.length <= charsMax) return text
  const kept = characters.slice(0, charsMax - 1).join('')
  return `${kept.replace(/\s+\S*$/, '')}…`
}

/** What WordPress calls the category of posts that have none, also where a blog has moved on since. */
const noCategory =
  /^(?:uncategori[sz]ed|non class[ée]|sin categor[ií]a|sem categoria|senza categoria|geen categorie|bez kategorii|okategoriserade|без рубрики|без категорії|χωρίς κατηγορία|chưa phân loại|ไม่มีหมวดหมู่|غير مصنف|دسته‌بندی نشده|未分類|未分类|미분류|미지정)$/i

/** @param names - as readers saw them. @param notes - receives what was shortened or left out. */
export function importTags(names: readonly string[], notes: Note[]): Tagged {
  const found = new Map<string, string>()
  for (const name of names) {
    const line = oneLine(name)
    if (isBlank(line) || noCategory.test(line)) continue
    const fitting = firstCharacters(line, limits.tagCharsMax).trim()
    if (fitting !== line) {
      notes.push({ kind: 'tags that were too long and are cut', text: `it is "${fitting}" now` })
    }
    if (!found.has(tagKey(fitting))) found.set(tagKey(fitting), fitting)
  }
  const fitting = [...found.values()]
  if (fitting.length > limits.tagsMax) {
    const text = `${fitting.length} tags: the first ${limits.tagsMax} were taken`
    notes.push({ kind: 'posts with too many tags', text })
  }
  return taggedWith(fitting.slice(0, limits.tagsMax))
}

/** The last part of the old addresses of tags: `/category/novosti/` is that of "Новости", which no rule would tell. */
export class TagAddresses {
  /** The last part of the address → the tag. Only those that the blog would not find by itself. */
  readonly found: Map<string, string> = new Map()

  /** @param name - as readers saw it. */
  add(written: string, name: string): void {
    const slug = (decodedUri(written) ?? written).normalize('NFC').toLowerCase()
    const [tag] = importTags([name], []).tags
    if (slug === '' || tag === undefined || tagKey(slug) === tag || this.found.has(slug)) return
    this.found.set(slug, tag)
  }
}
