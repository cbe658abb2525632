/**
 * Generators that simply render every file in a folder, such as MkDocs, VitePress, VuePress, Gatsby, Quarto and Quartz,
 * and custom sites, which are recognised by their `package.json`.
 *
 * Source: squidfunk.github.io/mkdocs-material/plugins/blog, vitepress.dev/guide/routing, vuepress.vuejs.org/guide/page,
 * quarto.org/docs/websites, quartz.jzhao.xyz/configuration.
 */

import { slugify } from '../../../buckets/names.ts'
import { withoutEnding } from '../source/text-names.ts'
import {
  firstOf,
  readConfig,
  plainFolder,
  isBlogFolder,
  kindOf,
  leftOut,
  scriptNames,
  pathBelow,
} from './site.ts'
import type { AddressFacts, ClassifiedText, Site, SiteFolder, SiteText, OpenSite } from './site.ts'
import { withReason } from '../front-matter/publication.ts'
import type { HeadTable } from '../front-matter/head-values.ts'
import { onlyIfChosen } from './obsidian.ts'
import { fits } from './patterns.ts'
import { tableAt, textAt, withDefaults, textsAt } from '../front-matter/names.ts'
import { dateOfPath } from '../text/dates.ts'
import { slugOfFile } from '../front-matter/addresses.ts'
import { authorNames, withAuthorNames } from '../front-matter/names.ts'

interface Program extends Pick<Site, 'isVault' | 'isPandoc' | 'dialect'> {
  readonly name: string
  readonly configs: readonly string[]
  /** The default content folder. */
  readonly folder?: string
}

const programs: readonly Program[] = [
  {
    name: 'MkDocs',
    configs: ['mkdocs.yml', 'mkdocs.yaml'],
    folder: 'docs',
    dialect: { hasWholeBlocks: true },
  },
  { name: 'VitePress', configs: scriptNames('.vitepress/config') },
  { name: 'VuePress', configs: scriptNames('.vuepress/config') },
  { name: 'Quarto', configs: ['_quarto.yml', '_quarto.yaml'], isPandoc: true },
  {
    name: 'Quartz',
    configs: ['quartz.config.ts', 'quartz.config.yaml'],
    folder: 'content',
    isVault: true,
    dialect: { hasHighlights: true },
  },
  { name: 'Gatsby', configs: scriptNames('gatsby-config') },
  { name: 'Bridgetown', configs: ['bridgetown.config.yml'], folder: 'src' },
  { name: 'mdBook', configs: ['book.toml'], folder: 'src' },
  { name: 'nanoc', configs: ['nanoc.yaml'], folder: 'content', dialect: { isKramdown: true } },
]
const ownProgram: Program = { name: 'custom', configs: ['package.json'] }

export const textFolders: readonly OpenSite[] = programs.map(
  (program) => (folder) => openProgram(program, folder),
)

/** Requires content in a subfolder, because top-level Markdown may just be a package's documentation. */
export async function openOwnProgram(folder: SiteFolder): Promise<Site | undefined> {
  const hasFolders = folder.files.some(({ path }) => path.includes('/'))
  return hasFolders ? openProgram(ownProgram, folder) : undefined
}

async function openProgram(program: Program, folder: SiteFolder): Promise<Site | undefined> {
  const found = await firstOf(folder, program.configs)
  if (found === undefined) return undefined
  const config = /\.ya?ml$/.test(found.path)
    ? (await readConfig(folder, [found.path]))?.table
    : undefined
  const root = plainFolder(textAt(config, 'docs_dir') ?? program.folder)
  const rendered = textsAt(tableAt(config, 'project'), 'render')
  const withReason = hidingTexts(found.text, config)
  // Quarto's `execute` setting controls whether code is shown.
  const execute = config?.get('execute')
  const defaults = new Map(execute === undefined ? [] : [['execute', execute]])
  const hasBlog = folder.files.some(({ path }) => isOfBlog(pathBelow(root, path) ?? ''))
  return {
    ...program,
    seen: { origin: found.path, text: `detected a ${program.name} site` },
    place: (text) => {
      const path = pathBelow(root, text.path)
      if (path === undefined || !isRendered(text.path, rendered)) return leftOut.outside
      const at = placed({ ...text, path }, hasBlog, program.name)
      return typeof at === 'string'
        ? at
        : { ...at, head: withReason(path, withDefaults(at.head, defaults)) }
    },
  }
}

/** Repository boilerplate files. */
const aboutSources =
  /^(?:readme|changelog|contribut\w*|code_of_conduct|licen[cs]e|security|support|authors|todo|roadmap|agents|claude)(?:[._-]|$)/

const isOfBlog = (path: string): boolean =>
  path.split('/').slice(0, -1).slice(0, 2).some(isBlogFolder)

/** @param patterns - Quarto's render targets, such as `posts/**` and `!drafts/`. `*.qmd` matches in every folder. */
function isRendered(path: string, patterns: readonly string[]): boolean {
  const isIn = (pattern: string): boolean => {
    const whole = pattern.endsWith('/') ? `${pattern}**` : pattern
    return fits(whole, path) || (!whole.includes('/') && fits(`**/${whole}`, path))
  }
  const wanted = patterns.filter((pattern) => !pattern.startsWith('!'))
  if (patterns.some((pattern) => pattern.startsWith('!') && isIn(pattern.slice(1)))) return false
  return wanted.length === 0 || wanted.some(isIn)
}

function placed(
  { path, head: own, body }: SiteText,
  hasBlog: boolean,
  program: string,
): ClassifiedText | string {
  const folders = path.split('/').slice(0, -1)
  const name = withoutEnding(path.slice(path.lastIndexOf('/') + 1)).toLowerCase()
  const head = own ?? new Map()
  if (name.startsWith('_')) return leftOut.parts
  const isTemplates = folders.some((each) =>
    /^_(?:layouts|components|partials|includes)$/.test(each),
  )
  if (isTemplates || (body.trim() === '' && !head.has('title'))) return leftOut.templates
  if (name === '404') return leftOut.errors
  const isAboutFolder = program === ownProgram.name && !folders.some(isBlogFolder)
  if (own === undefined && name === 'readme' && isAboutFolder) return leftOut.outside
  if (folders.length === 0) {
    if (own === undefined && aboutSources.test(name)) return leftOut.outside
    const isList = ['home', 'layout', 'listing', 'template', 'hero'].some((each) => head.has(each))
    if (/^(?:index|readme)$/.test(name) && (isList || body.trim() === '')) return leftOut.lists
  }
  // If the site has no blog folder, its notes become the posts.
  const isPost = folders.length > 0 && !hasBlog
  return {
    head,
    kind: isPost ? 'post' : kindOf(folders, path, head),
    path,
    address: (facts) =>
      (program === 'MkDocs' ? addressOfPost(path, facts) : undefined) ??
      withoutEnding(path).replace(/(?:^|\/)(?:index|readme)$/i, ''),
  }
}

/** The addresses of the blog in Material for MkDocs: `blog/2024/01/31/hello`. */
function addressOfPost(path: string, { slug, title, written }: AddressFacts): string | undefined {
  const [, blog] = /^((?:[^/]+\/)?)posts\//.exec(path) ?? []
  if (blog === undefined || written === undefined) return undefined
  return `${blog}${written.slice(0, 10).replaceAll('-', '/')}/${slug || slugify(title)}`
}

const lists = /^[ \t]*(?:srcExclude|ignorePatterns)\s*:\s*\[([^\]]*)\]/gm

/**
 * Applies the settings that exclude content from a site:
 *
 *     VitePress    srcExclude: ['drafts/**']
 *     Quartz       ignorePatterns: ['private'], Plugin.ExplicitPublish()
 *     MkDocs       exclude_docs, draft_docs: a pattern on each line
 *
 * @returns a function that adds the reason to the front matter of an excluded file.
 */
function hidingTexts(
  script: string,
  config: HeadTable | undefined,
): (path: string, head: HeadTable) => HeadTable {
  const quoted = [...script.matchAll(lists)].flatMap(([, list = '']) =>
    [...list.matchAll(/["'`]([^"'`]+)["'`]/g)].map(([, pattern = '']) => pattern),
  )
  const lines = ['exclude_docs', 'draft_docs'].flatMap((name) =>
    (textAt(config, name) ?? '').split('\n'),
  )
  const patterns = [...quoted, ...lines]
    .map((pattern) => pattern.trim().replace(/^\/+|\/+$/g, ''))
    .filter((pattern) => pattern !== '' && !/^[#!]/.test(pattern))
  const areChosen = /^[^/\n]*\bExplicitPublish\(/m.test(script)
  return (path, head) => {
    const named = patterns.find((pattern) =>
      [pattern, `**/${pattern}`, `${pattern}/**`, `**/${pattern}/**`].some((each) =>
        fits(each, path),
      ),
    )
    if (named !== undefined) return withReason(head, `the site excludes ${named}`)
    return areChosen ? onlyIfChosen(head) : head
  }
}

/*
 * Docusaurus: a blog beside documentation, with its authors in a file.
 * Source: docusaurus.io/docs/blog, docusaurus.io/docs/api/plugins/@docusaurus/plugin-content-blog.
 */

const blogPath = /^(?:(?:website|packages\/[\w-]+)\/)?blog\/(.+)$/
const translated =
  /^i18n\/([\w-]+)\/docusaurus-plugin-content-(blog|docs|pages)(?:\/current)?\/(.+)$/

export async function openDocusaurus(folder: SiteFolder): Promise<Site | undefined> {
  const found = await firstOf(
    folder,
    ['js', 'ts', 'mjs', 'cjs'].map((ending) => `docusaurus.config.${ending}`),
  )
  if (found === undefined) return undefined
  const files = ['yml', 'yaml', 'json'].map((ending) => `blog/authors.${ending}`)
  const authors = authorNames((await readConfig(folder, files))?.table)
  return {
    seen: { origin: found.path, text: 'detected a Docusaurus site' },
    place: ({ path, head }): ClassifiedText | string => {
      const [, language, type, inner = ''] = translated.exec(path) ?? []
      const postPath = type === 'blog' ? inner : blogPath.exec(path)?.[1]
      const pagePath =
        postPath === undefined ? (/^(?:docs|src\/pages)\/(.+)$/.exec(path)?.[1] ?? inner) : ''
      const own = postPath ?? pagePath
      if (own === '') return leftOut.outside
      if (own.split('/').some((part) => part.startsWith('_'))) return leftOut.parts
      return {
        head: withAuthorNames(head ?? new Map(), authors),
        kind: postPath === undefined ? 'page' : 'post',
        path: own,
        language: language?.toLowerCase(),
        address: ({ slug }) => {
          const day = dateOfPath(own)?.slice(0, 10).replaceAll('-', '/')
          const name = slug || [day ?? [], slugOfFile(own)].flat().join('/')
          return [language ?? [], postPath === undefined ? [] : 'blog', name].flat().join('/')
        },
      }
    },
  }
}
