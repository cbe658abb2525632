/**
 * Detects a site's generator from its configuration, or failing that, its folder layout.
 *
 * A site may be in a subfolder (`docs/`, `blog/`, an unpacked zip). Its rules then apply only to the files in that
 * subfolder.
 */

import { openAstro } from './astro.ts'
import { openEleventy } from './eleventy/eleventy.ts'
import { openHugo } from './hugo.ts'
import { openJekyll } from './jekyll.ts'
import { openVault, openPartOfVault } from './obsidian.ts'
import { openLogseq } from './logseq.ts'
import { openMedium } from './medium.ts'
import { openMetadataTable } from './metadata-table.ts'
import { openSubstack } from './substack.ts'
import { openNotion } from './notion.ts'
import { openNikola, openPelican } from './pelican.ts'
import { readFirstFile, skipReasons, type Site, type SiteFolder, type OpenSite } from './site.ts'
import { openDocusaurus, openCustomSite, simpleGenerators } from './simple-generators.ts'
import { openZola, inferLanguages, sectionSite } from './sections.ts'
import { openBludit, openLektor, openGrav, openKirby } from './page-folders.ts'

/** @returns undefined for a plain folder of files. */
export async function openSite(folder: SiteFolder): Promise<Site | undefined> {
  const site =
    (await openConfigured(folder)) ??
    (await openInSubfolders(folder)) ??
    (await openJekyll(folder)) ??
    openContentFolder(folder) ??
    (await openCustomSite(folder)) ??
    (await openPartOfVault(folder)) ??
    (await openMetadataTable(folder))
  // The names of all generators' wiki link plugins match this pattern.
  const hasWikiLinks = /wiki-?link/i.test((await folder.readData('package.json')) ?? '')
  return site && (hasWikiLinks ? { ...site, hasWikiLinks } : site)
}

/** The names and syntaxes with which generators set the language, in YAML, TOML, Python and JavaScript. */
const languageSetting =
  /^[ \t]*["']?(?:default_?(?:content)?)?(?:lang|language(?:_?code)?|locale)["']?[ \t]*[:=][ \t]*(?:\[|\n[ \t]*- )?(?:u?["'])?([a-z]{2,3}(?:[-_][a-z]{2,4})?)\b/im

/** @returns undefined if the site's configuration names no language. */
export async function readSiteLanguage(
  folder: SiteFolder,
  site: Site,
): Promise<string | undefined> {
  return (
    site.language ?? languageSetting.exec((await folder.readData(site.detection.origin)) ?? '')?.[1]
  )
}

/** The setting of Astro, MkDocs, Gatsby and Quarto, or a top-level `url`. Nested ones belong to authors and menus. */
const urlSetting =
  /(?:\bsite(?:[-_]?url)?|^(?: {0,2}|\t)["']?url)["']?[ \t]*[:=][ \t]*["'`]?(https?:\/\/[^\s"'`]+)/im
/** The base path in Docusaurus, VitePress, VuePress and Bridgetown. */
const pathSetting = /^(?: {0,2}|\t)(?:baseUrl|base|base_path):[ \t]*["'`]?(\/[\w./~-]+)/m
const urlFiles = ['_data/', 'src/_data/'].flatMap((data) =>
  ['metadata.json', 'metadata.js', 'site.json', 'site.js'].map((name) => data + name),
)

/** The URLs at which the site was served, most likely first: the configured one, and a GitHub Pages domain. */
export async function readSiteUrls(
  folder: SiteFolder,
  site: Site | undefined,
): Promise<readonly string[]> {
  const urls = [site?.url]
  if (site !== undefined && !('url' in site))
    for (const path of [site.detection.origin, ...urlFiles].filter((name) =>
      /\.(?:[cm]?[jt]s|ya?ml)$|_data\//.test(name),
    )) {
      const text = (await folder.readData(path)) ?? ''
      urls.push(urlSetting.exec(text)?.[1], pathSetting.exec(text)?.[1])
    }
  const domain = await readFirstFile(
    folder,
    ['', 'static/', 'public/', 'source/', 'docs/'].map((root) => `${root}CNAME`),
  )
  return [...urls, domain && `https://${domain.text.trim()}`].flatMap((url) => url || [])
}

/** The first match wins. */
const generators: readonly OpenSite[] = [
  ...[openAstro, openEleventy, openZola, openHugo, openPelican, openNikola, openDocusaurus],
  ...[openGrav, openKirby, openLektor, openBludit, openLogseq],
  (folder) => openJekyll(folder, 'with its configuration'),
  ...[openVault, ...simpleGenerators, openNotion, openMedium, openSubstack],
]

async function openConfigured(folder: SiteFolder): Promise<Site | undefined> {
  for (const open of generators) {
    const site = await open(folder)
    if (site !== undefined) return site
  }
  return undefined
}

/** Subfolders are searched only if there are at most this many. */
const foldersMax = 30

async function openInSubfolders(folder: SiteFolder): Promise<Site | undefined> {
  const names = new Set(folder.files.flatMap(({ path }) => /^[^/]+(?=\/)/.exec(path)?.[0] ?? []))
  if (names.size > foldersMax) return undefined
  const sites = new Map<string, Site>()
  for (const name of names) {
    const site = await openConfigured(subfolder(folder, `${name}/`))
    if (site !== undefined) sites.set(name, site)
  }
  const [first] = sites
  if (first === undefined) return undefined
  const [name, { detection, ...site }] = first
  return {
    ...site,
    staticFolders: (site.staticFolders ?? []).map(([from, to]) => [`${name}/${from}`, to]),
    templateFolders: [...sites].flatMap(([top, { templateFolders = [] }]) =>
      templateFolders.map((inner) => `${top}/${inner}`),
    ),
    feeds: [...sites].flatMap(([top, subsite]) =>
      (subsite.feeds ?? []).map((feed) => ({
        ...feed,
        origin: `${top}/${feed.origin ?? subsite.detection.origin}`,
      })),
    ),
    detection: { origin: `${name}/${detection.origin}`, text: detection.text },
    classify: (text) => {
      const [, top = '', path = ''] = /^([^/]+)\/(.+)$/.exec(text.path) ?? []
      const subsite = sites.get(top)
      if (subsite !== undefined) return subsite.classify({ ...text, path })
      const { metadata } = text
      // A README beside the site's folder.
      if (metadata === undefined && top === '') return skipReasons.outside
      return { metadata: metadata ?? new Map(), kind: 'post', path: text.path }
    },
  }
}

function subfolder(folder: SiteFolder, start: string): SiteFolder {
  const inner = (path: string): readonly string[] =>
    path.startsWith(start) ? [path.slice(start.length)] : []
  return {
    paths: folder.paths.flatMap(inner),
    files: folder.files.flatMap((file) => inner(file.path).map((path) => ({ ...file, path }))),
    dataFiles: new Set([...folder.dataFiles].flatMap(inner)),
    readData: (path) => folder.readData(start + path),
    find: (path) => folder.find(start + path),
    isLink: (path) => folder.isLink?.(start + path) === true,
  }
}

/** A content folder without the rest of its site, recognised by its files: `_index.md`, or `hello.de.md` beside `hello.md`. */
function openContentFolder({ files }: SiteFolder): Site | undefined {
  const paths = files.map(({ path }) => path)
  const section = paths.find((path) => /(?:^|\/)_index(?:\.[\w-]+)?\.md$/i.test(path))
  const known = inferLanguages(paths)
  if (section === undefined && known.size === 0) return undefined
  return sectionSite(files, {
    detection: {
      origin: section ?? 'file names',
      text:
        section === undefined
          ? `detected translations: ${[...known].sort().join(', ')}`
          : 'detected Hugo or Zola content; import the parent folder to also redirect the old URLs',
    },
    roots: [{ folder: '', language: undefined }],
    languages: { known, first: '' },
    // The folder's own name, which would distinguish posts from pages, is unknown.
    areAllPosts: true,
  })
}
