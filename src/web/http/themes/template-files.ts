/** Reads the folder of templates: the Liquid sources, their scripts, `origins.txt` and `theme.json`. */

import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { Tokenizer, TypeGuards } from 'liquidjs'
import { z } from 'zod'

import { errorMessage } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import { contentHash, type ContentHash } from '../request/security.ts'
import { readTemplateAssets, type TemplateAssets } from './template-assets.ts'

interface TemplateFiles {
  /** By path in the folder. */
  readonly sources: Readonly<Record<string, string>>
  readonly origins: readonly string[]
  /** Undefined without `theme.json`. */
  readonly options: ThemeOptions | undefined
  readonly assets: TemplateAssets
}

export interface ThemeOptions {
  /** For the home page, tags, authors and months. */
  readonly postsPerPage?: number
  readonly builtInStyles?: boolean
}

const optionsSchema = z.strictObject({
  postsPerPage: z.int().min(1).max(limits.apiLimitMax).exactOptional(),
  builtInStyles: z.boolean().exactOptional(),
})

function parseOptions(text: string): ThemeOptions {
  try {
    return optionsSchema.parse(JSON.parse(text))
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : errorMessage(error)
    const example = '{ "postsPerPage": 12, "builtInStyles": false }'
    throw new Error(`theme.json must be like ${example}, or {}: ${reason}`, { cause: error })
  }
}

export function listFolder(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    // Editors and Kubernetes leave hidden copies.
    .filter((name) => !/(?:^|\/)\./.test(name))
    .sort()
}

/** @throws an error that names the invalid file. */
export function readTemplateFiles(folder: string): TemplateFiles {
  const names = listFolder(folder)
  const read = (name: string): string => {
    const text = new TextDecoder().decode(readFileSync(join(folder, name)))
    if (text.includes('\ufffd')) throw new Error(`${name} is not UTF-8. Save it in that encoding.`)
    // Browsers hash a script after normalising its line breaks.
    return text.replace(/\r\n?/g, '\n')
  }
  const { templates = [], others = [] } = Object.groupBy(names, (name) =>
    name.endsWith('.liquid') ? 'templates' : 'others',
  )
  const sources = Object.fromEntries(templates.map((name) => [name, read(name)]))
  const options = names.includes('theme.json') ? parseOptions(read('theme.json')) : undefined
  // A folder that is merely named `assets` is not published.
  const hasAssets = Object.values(sources).some((source) => source.includes('asset_url'))
  return {
    sources,
    origins: names.includes('origins.txt') ? parseOrigins(read('origins.txt')) : [],
    options,
    assets: readTemplateAssets(folder, hasAssets ? others : []),
  }
}

const originPattern = /^(?:http|ws)s?:\/\/(?:\*\.)?[\w.-]+(?::\d+)?$/i

function parseOrigins(text: string): readonly string[] {
  return text.split('\n').flatMap((line, index) => {
    const origin = line.replace(/#.*/, '').trim().replace(/\/$/, '')
    if (origin === '') return []
    // defence: template-origins
    if (!originPattern.test(origin)) {
      throw new Error(
        `origins.txt, line ${index + 1}: "${origin}" must be one origin without a path, such as https://stats.example.com`,
      )
    }
    return origin
  })
}

const commentOrScript = /<!--[^]*?-->|<script((?:"[^"]*"|'[^']*'|[^"'>])*)>([^]*?)<\/script/gi

/**
 * The hashes come from the source, so nothing that a template prints can run.
 *
 * @throws if a script contains Liquid, which would change its hash.
 */
export function hashInlineScripts(name: string, source: string): readonly ContentHash[] {
  const html = new Tokenizer(source)
    .readTopLevelTokens()
    .map((token) =>
      TypeGuards.isHTMLToken(token) ? token.getText() : token.getText().replace(/./g, '\0'),
    )
    .join('')
  return [...html.matchAll(commentOrScript)].flatMap(({ 1: attributes = '', 2: code, index }) => {
    if (!code || /\stype=\S*json/i.test(attributes)) return []
    if (!code.includes('\0')) return contentHash(code)
    const line = html.slice(0, index).split('\n').length
    throw new Error(
      `${name}, line ${line}: an inline script cannot contain Liquid. Pass values in data- attributes.`,
    )
  })
}
