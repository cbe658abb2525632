/**
 * Reads the folders of an Eleventy site from its configuration and its build command.
 * Source: 11ty/eleventy src/Util/ProjectDirectories.js, src/EleventyFiles.js.
 */

import { posix } from 'node:path'
import { unique } from '../../../common/text.ts'
import { isHtmlName } from '../source/file-names.ts'
import {
  findExpressions,
  findString,
  findValues,
  readScript,
  resolveString,
  splitCode,
} from './script-values.ts'
import {
  normalizeFolder,
  readFirstFile,
  relativeTo,
  scriptNames,
  type Site,
  type SiteFolder,
} from './site.ts'
import { isLayout } from './theme-pages.ts'

/** Folders are relative to the site's root. */
export interface EleventyConfig extends Required<Pick<Site, 'templateFolders' | 'staticFolders'>> {
  readonly origin: string
  /** Includes the modules that it imports. */
  readonly script: string
  readonly input: string
  readonly data: string
  readonly output: string
  readonly pathPrefix: string
}

export async function readEleventyConfig(folder: SiteFolder): Promise<EleventyConfig | undefined> {
  const [scripts = ''] = findValues((await folder.readData('package.json')) ?? '', 'scripts')
  const commands = scripts.match(/(?<=[ "/])eleventy(?: [^"&|;]*|(?="[^:]))/g)?.join(' ')
  const readFlag = (name: string): string | undefined =>
    new RegExp(`--${name}[= ]'?([\\w./-]+)`).exec(commands ?? '')?.[1]
  const found = await readFirstFile(folder, [
    normalizeFolder(readFlag('config') ?? '.eleventy.js'),
    ...scriptNames('eleventy.config'),
    '.eleventy.cjs',
  ])
  if (found === undefined && commands === undefined) return undefined
  const script = found === undefined ? '' : await readScript(folder, found.path)
  // Plugins have options with the same names.
  const dir = findValues(script, 'dir').map(
    (value) => (/^\w+$/.test(value) && findValues(script, value)[0]) || value,
  )
  const scope = dir.find((value) => value.startsWith('{')) ?? (/\bdir\b/.test(script) ? script : '')
  /** @returns undefined if the setting is computed. */
  const readFolder = (setting: string, fallback: string): string | undefined => {
    const name = setting.toLowerCase()
    const [value] = [
      ...findExpressions(script, `set${setting}Directory\\(`),
      ...findValues(scope, name),
      ...(scope !== script && splitCode(scope.slice(1)).includes(name) ? [name] : []),
    ]
    return readFlag(name) ?? (value === undefined ? fallback : resolveString(script, value))
  }
  const input = normalizeFolder(
    readFolder('Input', '') ??
      folder.paths.find((path) => /(?:^|\/)_includes\//.test(path))?.replace(/_includes\/.*/, ''),
  )
  const inInput = (name: string): string => normalizeFolder(posix.join(input, name))
  const named = [readFolder('Includes', '_includes'), readFolder('Layouts', '')]
  const templateFolders = [
    ...named.map((name) => inInput(name ?? '_includes')),
    ...(named.includes(undefined) ? await findLayoutFolders(folder) : []),
  ]
  return {
    origin: found?.path ?? 'package.json',
    script,
    input,
    data: inInput(readFolder('Data', '_data') ?? '_data'),
    output: normalizeFolder(readFolder('Output', '_site')),
    pathPrefix: normalizeFolder(findString(script, 'pathPrefix')),
    templateFolders: templateFolders.filter((name) => relativeTo(name, `${input}/`) === undefined),
    staticFolders: [[input, ''], ...listPassthroughCopies(script)],
  }
}

/** Stands in for a computed setting. */
async function findLayoutFolders({ files, readData }: SiteFolder): Promise<readonly string[]> {
  const folders: string[] = []
  for (const { path } of files)
    if (isHtmlName(path) && isLayout(path, (await readData(path)) ?? ''))
      folders.push(normalizeFolder(posix.dirname(path)))
  return unique(folders)
}

/** `addPassthroughCopy({ 'src/static': '/' })` */
function listPassthroughCopies(script: string): EleventyConfig['staticFolders'] {
  return findExpressions(script, 'addPassthroughCopy\\(').flatMap((copies) =>
    Array.from(
      copies.matchAll(/[{,]\s*["']?([\w./-]+)[^"':]{0,50}["']?:\s*["']([\w./-]*)["']/g),
      ([, from, to]) => [normalizeFolder(from), normalizeFolder(to)] as const,
    ),
  )
}
