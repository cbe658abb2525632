/**
 * Reads a Hugo configuration as a production build does: the root file, then `config/_default`, then
 * `config/production`.
 * Source: gohugoio/hugo config/configLoader.go.
 */

import { posix } from 'node:path'
import { getString, getStrings } from '../front-matter/accessors.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { mergeConfig, readConfig, type SiteConfig, type SiteFolder } from './site.ts'

const rootFiles = ['hugo', 'config'].flatMap((name) =>
  ['toml', 'yaml', 'yml', 'json'].map((extension) => `${name}.${extension}`),
)
const splitFile = /^config\/(?:_default|production)\/.+\.(?:toml|ya?ml|json)$/

export async function readHugoConfig(folder: SiteFolder): Promise<SiteConfig | undefined> {
  const paths = folder.paths.filter((path) => splitFile.test(path)).sort()
  const files: SiteConfig[] = []
  for (const names of [rootFiles, ...paths.map((path) => [path])]) {
    const file = await readConfig(folder, names)
    if (file !== undefined) files.push(file)
  }
  const main = files.find(({ path }) => rootFiles.includes(posix.basename(path)))
  const table = files.map(nestByFileName).reduce(mergeConfig, new Map())
  return (
    main && {
      path: main.path,
      hiddenReason: files.find(
        ({ path, hiddenReason }) => hiddenReason && !/\/(?:menus?|params)\./.test(path),
      )?.hiddenReason,
      table: mergeConfig(await readThemeFormats(folder, table), table),
      problem: files
        .filter((file) => file === main || file.isProse !== true)
        .map(({ path, problem }) =>
          problem === '' || path === main.path ? problem : `${problem} in ${path}`,
        )
        .join(''),
    }
  )
}

/** A site inherits the output formats of its themes, of which the first takes precedence. */
async function readThemeFormats(folder: SiteFolder, site: MetadataTable): Promise<MetadataTable> {
  let merged: MetadataTable = new Map()
  for (const theme of getStrings(site, 'theme')) {
    const root = posix.join(getString(site, 'themesdir') ?? 'themes', theme)
    const config = await readConfig(
      folder,
      rootFiles.map((name) => `${root}/${name}`),
    )
    merged = mergeConfig(config?.table ?? new Map(), merged)
  }
  return new Map([...merged].filter(([key]) => key === 'outputformats' || key === 'mediatypes'))
}

/** `permalinks.toml` holds that table, `languages.de.toml` a language, and `params.de.toml` its parameters. */
function nestByFileName({ path, table }: SiteConfig): MetadataTable {
  const [name = '', language] = posix.parse(path.toLowerCase()).name.split('.')
  // A file may repeat its name as its only key.
  const isRoot = name === 'hugo' || name === 'config' || (table.size === 1 && table.has(name))
  const keys = isRoot || (language !== undefined && !/^(?:menus?|params)$/.test(name)) ? [] : [name]
  if (language !== undefined) keys.unshift('languages', language)
  return keys.reduceRight<MetadataTable>((inner, key) => new Map([[key, inner]]), table)
}
