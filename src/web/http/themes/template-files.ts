/** Reads the folder of templates: the Liquid sources, their scripts, and `origins.txt`. */

import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { Tokenizer, TypeGuards } from 'liquidjs'

import { contentHash, type ContentHash } from '../request/security.ts'

interface TemplateFiles {
  /** By path in the folder. */
  readonly sources: Readonly<Record<string, string>>
  readonly origins: readonly string[]
}

/** @throws an error that names the invalid file. */
export function readTemplateFiles(folder: string): TemplateFiles {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    // Editors and Kubernetes leave hidden copies.
    .filter((name) => !/(?:^|\/)\./.test(name))
    .sort()
  const read = (name: string): string => {
    const text = new TextDecoder().decode(readFileSync(join(folder, name)))
    if (text.includes('\ufffd')) throw new Error(`${name} is not UTF-8. Save it in that encoding.`)
    // Browsers hash a script after normalising its line breaks.
    return text.replace(/\r\n?/g, '\n')
  }
  const templates = names.filter((name) => name.endsWith('.liquid'))
  return {
    sources: Object.fromEntries(templates.map((name) => [name, read(name)])),
    origins: names.includes('origins.txt') ? parseOrigins(read('origins.txt')) : [],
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
