/** Reads a Ghost site's title, tagline, logo and menu, and reports its other settings and tables. */

import { tryParseJson } from '../../../common/encoding/json.ts'
import { normaliseUrlOrPath } from '../../../common/encoding/text.ts'
import { limits } from '../../../common/limits.ts'
import type { ResolvedImage, SourceListener, SourceSettings } from '../source/import-source.ts'
import { asArray, stringFields } from '../text/json-values.ts'
import type { GhostExport } from './ghost-export.ts'
import { listFields } from './unused-fields.ts'

const injections = ['codeinjection_head', 'codeinjection_foot', 'ghost_head', 'ghost_foot']
const usedSettings = `locale lang default_locale timezone active_timezone permalinks is_private ${injections.join(' ')}`
const usedTables = 'posts posts_meta posts_tags posts_authors tags users settings'

/** @param moveLink - returns undefined for a link that would not work here. */
export function readSettings(
  { settings, tables, isPasswordProtected }: GhostExport,
  moveLink: (url: string) => string | undefined,
  resolve: (url: string) => Promise<ResolvedImage>,
  listener: SourceListener,
): SourceSettings {
  const adopted = isPasswordProtected ? [] : ['title', 'description', 'logo', 'navigation']
  const read = (name: string): string => (adopted.includes(name) && settings.get(name)) || ''
  const used = [usedSettings, ...adopted].join(' ')
  const notes = [
    ...listFields('settings.', Object.fromEntries(settings), used).listNotes(),
    ...listFields('tables.', tables, usedTables).listNotes(),
  ]
  for (const name of injections.filter((each) => settings.get(each)?.trim()))
    notes.push({
      kind: 'skipped: code injection',
      text: `the site's ${name}: add it to a template`,
    })
  const menu = asArray(tryParseJson(read('navigation'))).flatMap((item, index) => {
    const text = stringFields(item)
    const url = moveLink(text('url'))
    if (
      url !== undefined &&
      text('label') !== '' &&
      normaliseUrlOrPath(url) &&
      index < limits.menuLinksMax
    )
      return [{ name: text('label'), url }]
    notes.push({
      kind: 'skipped: menu links',
      text: `${text('label')} (${text('url')})`.slice(0, 200),
    })
    return []
  })
  for (const note of notes) listener.noted('settings', note)
  const [title, tagline] = [read('title'), read('description')]
  return {
    values: { ...(title && { title }), ...(tagline && { tagline }), ...(menu[0] && { menu }) },
    resolveLogo: () => resolve(read('logo')),
  }
}
