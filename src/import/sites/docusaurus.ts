/**
 * Docusaurus: a blog beside documentation, with its authors in a file.
 * Source: docusaurus.io/docs/blog, docusaurus.io/docs/api/plugins/@docusaurus/plugin-content-blog.
 */

import { dateOfPath } from '../text/dates.ts'
import { slugOfFile } from '../front-matter/addresses.ts'
import { authorNames, withAuthorNames } from '../front-matter/names.ts'
import { firstOf, readConfig, leftOut } from './site.ts'
import type { ClassifiedText, Site, SiteFolder } from './site.ts'

const configFiles = ['js', 'ts', 'mjs', 'cjs'].map((ending) => `docusaurus.config.${ending}`)
const blogPath = /^(?:(?:website|packages\/[\w-]+)\/)?blog\/(.+)$/
const translated =
  /^i18n\/([\w-]+)\/docusaurus-plugin-content-(blog|docs|pages)(?:\/current)?\/(.+)$/

export async function openDocusaurus(folder: SiteFolder): Promise<Site | undefined> {
  const found = await firstOf(folder, configFiles)
  if (found === undefined) return undefined
  const authors = authorNames(
    (await readConfig(folder, ['blog/authors.yml', 'blog/authors.yaml', 'blog/authors.json']))
      ?.table,
  )
  return {
    seen: { origin: found.path, text: 'it looks like a site of Docusaurus' },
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
