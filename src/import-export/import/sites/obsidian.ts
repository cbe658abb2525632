/**
 * An Obsidian vault: private notes, of which some are marked `publish: true`. All others become drafts.
 *
 * Where no note is marked, all are imported as posts.
 *
 * Source: help.obsidian.md/publish, github.com/oleeskild/obsidian-digital-garden.
 */

import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { normalizeKeys, markUnpublished } from '../front-matter/publication.ts'
import { matchesOutsideCode } from '../../../content/syntax/fences.ts'
import { stripExtension } from '../source/file-names.ts'
import {
  isInFolders,
  readConfigFile,
  skipReasons,
  type Site,
  type SiteFolder,
  type DataFile,
  type OpenSite,
} from './site.ts'
import { isTrue } from '../front-matter/accessors.ts'

const configFiles = ['app', 'appearance', 'core-plugins', 'workspace'].map(
  (name) => `.obsidian/${name}.json`,
)

/** How many notes are sampled to recognise a subfolder of a vault. */
const sampledNotesMax = 200

export const openVault: OpenSite = async (folder) =>
  createVaultSite(folder, await readConfigFile(folder, configFiles))

/** A subfolder of a vault has no configuration, so it is recognised by its wiki links. */
export const openPartOfVault: OpenSite = async (folder) =>
  createVaultSite(folder, await findNoteWithWikiLinks(folder))

/** @param found - the file by which it was recognised. */
async function createVaultSite(
  folder: SiteFolder,
  found: DataFile | undefined,
): Promise<Site | undefined> {
  if (found === undefined) return undefined
  const isOptIn = await hasPublicNotes(folder)
  const templateFolders = await findTemplateFolders(folder)
  return {
    detection: {
      origin: found.path,
      text: isOptIn
        ? 'detected an Obsidian vault: notes without "publish: true" become drafts'
        : 'detected an Obsidian vault: no note has "publish: true", so all were imported',
    },
    isVault: true,
    dialect: {
      hasHardBreaks: !/"strictLineBreaks"\s*:\s*true/.test(found.text),
      hasHighlights: true,
    },
    classify: ({ path, metadata = new Map() }) =>
      isInFolders(templateFolders, path) || isNoteTemplate(metadata)
        ? skipReasons.forms
        : {
            metadata: isOptIn ? markUnpublished(metadata, checkPublishFlag(metadata)) : metadata,
            kind: 'post',
            path,
          },
  }
}

/** Templates contain placeholders such as `{{date}}` or `<% tp.date.now() %>`. */
const isNoteTemplate = (metadata: MetadataTable): boolean =>
  [...metadata.values()].some(
    (value) => typeof value === 'string' && /^(?:\{\{[^{}]*\}\}|<%.*%>)$/.test(value.trim()),
  )

/** Lists the template folders configured for the core Templates plugin and for Templater. */
async function findTemplateFolders({ readData }: SiteFolder): Promise<readonly string[]> {
  const files = ['templates.json', 'plugins/templater-obsidian/data.json']
  const texts = await Promise.all(files.map((file) => readData(`.obsidian/${file}`)))
  const named = texts.flatMap(
    (text) => /"(?:folder|templates_folder)"\s*:\s*"([^"]+)"/.exec(text ?? '')?.[1] ?? [],
  )
  return ['Templates', 'templates', '_templates', ...named.map((item) => item.replace(/\/+$/, ''))]
}

async function findNoteWithWikiLinks({
  files,
  readData,
}: SiteFolder): Promise<DataFile | undefined> {
  const names = new Set(files.map(({ path }) => stripExtension(path.replace(/^.*\//, ''))))
  for (const { path } of files.slice(0, sampledNotesMax)) {
    const text = (await readData(path)) ?? ''
    const links = matchesOutsideCode(text, /(!?)\[\[([^[\]|#\n]+)(?=[\]|#])/g, 'template')
    if (links.some(([, char, name = '']) => char === '!' || names.has(name.trim())))
      return { path, text: '' }
  }
  return undefined
}

/** @returns the reason for a draft, unless the note is marked as public. */
export const checkPublishFlag = (metadata: MetadataTable): string | undefined =>
  isPublicNote(metadata) ? undefined : 'it is not marked "publish: true"'

function isPublicNote(metadata: MetadataTable): boolean {
  const plain = normalizeKeys(metadata)
  return ['publish', 'dgpublish', 'share'].some((name) => isTrue(plain.get(name)))
}

async function hasPublicNotes({ files, readData }: SiteFolder): Promise<boolean> {
  for (const { path } of files) {
    const read = readFrontMatter((await readData(path)) ?? '')
    if (read.kind === 'metadata' && isPublicNote(read.metadata)) return true
  }
  return false
}
