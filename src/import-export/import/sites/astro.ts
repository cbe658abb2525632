/**
 * Astro sites have collections in `src/content/` or `src/data/`, and pages in `src/pages/`. A collection's route is
 * defined in JavaScript, so old URLs are assumed to follow the file paths.
 *
 * Source: docs.astro.build/en/guides (content-collections, markdown-content).
 */

import { slugFromFile } from '../front-matter/post-paths.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { findExclusion, listNegated, readListedStrings } from './patterns.ts'
import { readFirstFile, inferContentType, skipReasons, relativeTo } from './site.ts'
import type { ClassifiedFile, Site, SiteFolder, SiteFile } from './site.ts'

const configFiles = ['mjs', 'js', 'ts', 'mts', 'cjs'].map(
  (extension) => `astro.config.${extension}`,
)
const collectionFiles = ['ts', 'js', 'mjs', 'mts'].flatMap((extension) => [
  `src/content.config.${extension}`,
  `src/content/config.${extension}`,
])
const fallbackNotice = '; its content folders are empty, so all files were imported'
const defaultFolders = ['src/content', 'src/data', 'src/pages']

export async function openAstro(folder: SiteFolder): Promise<Site | undefined> {
  const found = await readFirstFile(folder, configFiles)
  if (found === undefined) return undefined
  const collections = await readFirstFile(folder, collectionFiles)
  const folders = [...new Set([...defaultFolders, ...findLoaderFolders(collections?.text ?? '')])]
  const patterns = /\bpattern\s*:\s*\[((?:[^[\]]|\[[^[\]]{0,50}\]){0,5000})\]/g
  const excluded = listNegated(readListedStrings(collections?.text ?? '', patterns))
  const hasContent = folder.files.some(({ path }) => findContentFolder(path, folders) !== undefined)
  return {
    detection: {
      origin: found.path,
      text: `detected an Astro site${hasContent ? '' : fallbackNotice}`,
    },
    classify: (text) => classifyFile(text, hasContent ? folders : [''], excluded),
  }
}

/** Finds the folders of content loaders: `glob({ base: './posts', pattern: '…' })`. */
function findLoaderFolders(collections: string): readonly string[] {
  const setting = /\b(base|pattern)\s*:\s*\[?\s*["'`]([^"'`\n]{1,300})["'`]/g
  return [...collections.matchAll(setting)].flatMap(([, name, value = '']) => {
    // The fixed part of a pattern.
    const fixed = name === 'pattern' ? value.replace(/[^/]*[*{?[(].*$/, '') : value
    const plain = fixed.replace(/^(?:\.?\/)+|\/+$/g, '')
    return plain === '' || /^(?:\.\.|!)/.test(plain) ? [] : [plain]
  })
}

/** Returns the innermost folder that contains the path. */
function findContentFolder(path: string, folders: readonly string[]): string | undefined {
  return folders
    .filter((folder) => relativeTo(folder, path) !== undefined)
    .sort((a, b) => b.length - a.length)[0]
}

function classifyFile(
  text: SiteFile,
  known: readonly string[],
  excluded: readonly string[],
): ClassifiedFile | string {
  const { path, metadata, body } = text
  const folder = findContentFolder(path, known)
  // Outside the known folders, a file without front matter is probably a README.
  if (folder === undefined || (folder === '' && metadata === undefined)) return skipReasons.outside
  const inner = folder === '' ? path : path.slice(folder.length + 1)
  const isInPages = folder === 'src/pages'
  if (/^404\.\w+$/.test(inner)) return skipReasons.errors
  if (isInPages && body.trim() === '') return skipReasons.lists
  const declared: MetadataTable = metadata ?? new Map()
  const parts = inner.split('/')
  const folders = parts.slice(0, -1)
  const isHidden = parts.some((part) => part.startsWith('_'))
  return {
    metadata: markUnpublished(
      declared,
      isHidden ? 'Astro ignores names that start with _' : findExclusion(excluded, inner),
    ),
    kind: isInPages ? inferContentType(folders, inner, declared) : 'post',
    path: parts.map((part) => part.replace(/^_+/, '')).join('/'),
    buildUrl: ({ slug }) => [...folders, slug || slugFromFile(inner)].join('/'),
  }
}
