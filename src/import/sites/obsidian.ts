/**
 * An Obsidian vault: private notes, of which some are marked `publish: true`. All others become drafts.
 *
 * Where no note is marked, all are imported as posts.
 *
 * Source: help.obsidian.md/publish, github.com/oleeskild/obsidian-digital-garden.
 */

import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { HeadTable } from '../front-matter/head-values.ts'
import { plainNames, withReason } from '../front-matter/publication.ts'
import { matchesOutsideCode } from '../text/fences.ts'
import { withoutEnding } from '../source/text-names.ts'
import { firstOf, leftOut } from './site.ts'
import type { Site, SiteFolder, DataFile, OpenSite } from './site.ts'
import { isYes } from '../front-matter/names.ts'

const configFiles = ['app', 'appearance', 'core-plugins', 'workspace'].map(
  (name) => `.obsidian/${name}.json`,
)

/** Notes that are read to tell a folder of a vault. */
const notesSeenMax = 200

export const openVault: OpenSite = async (folder) =>
  vaultOf(folder, await firstOf(folder, configFiles))

/** A folder of a vault has no configuration: its notes link to each other by name. */
export const openPartOfVault: OpenSite = async (folder) =>
  vaultOf(folder, await linkingNote(folder))

/** @param found - the file by which it was recognised. */
async function vaultOf(folder: SiteFolder, found: DataFile | undefined): Promise<Site | undefined> {
  if (found === undefined) return undefined
  const isChosen = await hasPublicNotes(folder)
  const forms = await formFolders(folder)
  return {
    seen: {
      origin: found.path,
      text: isChosen
        ? 'it is a vault of Obsidian: notes that do not say "publish: true" are drafts'
        : 'it is a vault of Obsidian; no note says "publish: true", and all were taken',
    },
    isVault: true,
    dialect: {
      hasHardBreaks: !/"strictLineBreaks"\s*:\s*true/.test(found.text),
      hasHighlights: true,
    },
    place: ({ path, head = new Map() }) =>
      forms.some((each) => path.startsWith(`${each}/`)) || isForm(head)
        ? leftOut.forms
        : { head: isChosen ? onlyIfChosen(head) : head, kind: 'post', path },
  }
}

/** A new note has a date where its template has `{{date}}` or `<% tp.date.now() %>`. */
const isForm = (head: HeadTable): boolean =>
  [...head.values()].some(
    (value) => typeof value === 'string' && /^(?:\{\{[^{}]*\}\}|<%.*%>)$/.test(value.trim()),
  )

/** Folders of templates, as the program's own plugin and Templater name them. */
async function formFolders({ readData }: SiteFolder): Promise<readonly string[]> {
  const files = ['templates.json', 'plugins/templater-obsidian/data.json']
  const texts = await Promise.all(files.map((file) => readData(`.obsidian/${file}`)))
  const named = texts.flatMap(
    (text) => /"(?:folder|templates_folder)"\s*:\s*"([^"]+)"/.exec(text ?? '')?.[1] ?? [],
  )
  return ['Templates', 'templates', '_templates', ...named.map((each) => each.replace(/\/+$/, ''))]
}

async function linkingNote({ files, readData }: SiteFolder): Promise<DataFile | undefined> {
  const names = new Set(files.map(({ path }) => withoutEnding(path.replace(/^.*\//, ''))))
  for (const { path } of files.slice(0, notesSeenMax)) {
    const text = (await readData(path)) ?? ''
    const links = matchesOutsideCode(text, /(!?)\[\[([^[\]|#\n]+)(?=[\]|#])/g)
    if (links.some(([, sign, name = '']) => sign === '!' || names.has(name.trim())))
      return { path, text: '' }
  }
  return undefined
}

/** Hides a note unless it is marked as public, in vaults and sites whose author chooses them. */
export function onlyIfChosen(head: HeadTable): HeadTable {
  return withReason(head, isPublicNote(head) ? undefined : 'it does not say "publish: true"')
}

function isPublicNote(head: HeadTable): boolean {
  const plain = plainNames(head)
  return ['publish', 'dgpublish', 'share'].some((name) => isYes(plain.get(name)))
}

async function hasPublicNotes({ files, readData }: SiteFolder): Promise<boolean> {
  for (const { path } of files) {
    const read = readFrontMatter((await readData(path)) ?? '')
    if (read.kind === 'head' && isPublicNote(read.head)) return true
  }
  return false
}
