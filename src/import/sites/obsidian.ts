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

/** How many notes are sampled to recognise a subfolder of a vault. */
const notesSeenMax = 200

export const openVault: OpenSite = async (folder) =>
  vaultOf(folder, await firstOf(folder, configFiles))

/** A subfolder of a vault has no configuration, so it is recognised by its wiki links. */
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
        ? 'detected an Obsidian vault: notes without "publish: true" become drafts'
        : 'detected an Obsidian vault: no note has "publish: true", so all were imported',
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

/** Templates contain placeholders such as `{{date}}` or `<% tp.date.now() %>`. */
const isForm = (head: HeadTable): boolean =>
  [...head.values()].some(
    (value) => typeof value === 'string' && /^(?:\{\{[^{}]*\}\}|<%.*%>)$/.test(value.trim()),
  )

/** Lists the template folders configured for the core Templates plugin and for Templater. */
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

/** Makes a note a draft unless it is marked as public. */
export function onlyIfChosen(head: HeadTable): HeadTable {
  return withReason(head, isPublicNote(head) ? undefined : 'it is not marked "publish: true"')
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
