/**
 * Astro sites have collections in `src/content/` or `src/data/`, and pages in `src/pages/`. A collection's route is
 * defined in JavaScript, so old URLs are assumed to follow the file paths.
 *
 * Source: docs.astro.build/en/guides (content-collections, markdown-content).
 */

import { slugOfFile } from '../front-matter/addresses.ts'
import type { HeadTable } from '../front-matter/head-values.ts'
import { firstOf, kindOf, leftOut, pathBelow } from './site.ts'
import type { ClassifiedText, Site, SiteFolder, SiteText } from './site.ts'

const configFiles = ['mjs', 'js', 'ts', 'mts', 'cjs'].map((ending) => `astro.config.${ending}`)
const collectionFiles = ['ts', 'js', 'mjs', 'mts'].flatMap((ending) => [
  `src/content.config.${ending}`,
  `src/content/config.${ending}`,
])
const allTaken = '; its content folders are empty, so all files were imported'
const usual = ['src/content', 'src/data', 'src/pages']

export async function openAstro(folder: SiteFolder): Promise<Site | undefined> {
  const found = await firstOf(folder, configFiles)
  if (found === undefined) return undefined
  const collections = await firstOf(folder, collectionFiles)
  const folders = [...new Set([...usual, ...foldersNamed(collections?.text ?? '')])]
  const hasTexts = folder.files.some(({ path }) => folderOf(path, folders) !== undefined)
  return {
    seen: { origin: found.path, text: `detected an Astro site${hasTexts ? '' : allTaken}` },
    place: (text) => placeText(text, hasTexts ? folders : ['']),
  }
}

/** Finds the folders of content loaders: `glob({ base: './posts', pattern: '…' })`. */
function foldersNamed(collections: string): readonly string[] {
  const setting = /\b(base|pattern)\s*:\s*\[?\s*["'`]([^"'`\n]{1,300})["'`]/g
  return [...collections.matchAll(setting)].flatMap(([, name, value = '']) => {
    // The fixed part of a pattern.
    const fixed = name === 'pattern' ? value.replace(/[^/]*[*{?[(].*$/, '') : value
    const plain = fixed.replace(/^(?:\.?\/)+|\/+$/g, '')
    return plain === '' || plain.startsWith('..') ? [] : [plain]
  })
}

/** Returns the innermost folder that contains the path. */
function folderOf(path: string, folders: readonly string[]): string | undefined {
  return folders
    .filter((folder) => pathBelow(folder, path) !== undefined)
    .sort((a, b) => b.length - a.length)[0]
}

function placeText(text: SiteText, known: readonly string[]): ClassifiedText | string {
  const { path, head, body } = text
  const folder = folderOf(path, known)
  // Outside the known folders, a file without front matter is probably a README.
  if (folder === undefined || (folder === '' && head === undefined)) return leftOut.outside
  const inner = folder === '' ? path : path.slice(folder.length + 1)
  const isOfPages = folder === 'src/pages'
  if (/^404\.\w+$/.test(inner)) return leftOut.errors
  if (isOfPages && body.trim() === '') return leftOut.lists
  const own: HeadTable = head ?? new Map()
  const parts = inner.split('/')
  const folders = parts.slice(0, -1)
  // Astro does not build pages whose path has a part with `_`.
  const isHidden = parts.some((part) => part.startsWith('_'))
  return {
    head: isHidden ? new Map([...own, ['draft', 'true']]) : own,
    kind: isOfPages ? kindOf(folders, inner, own) : 'post',
    path: parts.map((part) => part.replace(/^_+/, '')).join('/'),
    address: ({ slug }) => [...folders, slug || slugOfFile(inner)].join('/'),
  }
}
