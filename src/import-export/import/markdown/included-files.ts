/**
 * Inlines files that a post includes.
 *
 *     {{< include _part.qmd >}}                 Quarto
 *     {% include_relative part.md %}            Jekyll
 *     <!-- @include: ./part.md -->              VuePress, VitePress
 *     --8<-- "part.md"                          MkDocs
 *     {{#include part.md}}                      mdBook
 *     import Part from './_part.mdx', <Part />  Docusaurus
 */

import { limits } from '../../../common/limits.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { SourceFolder } from '../source/source-folder.ts'
import { resolveInFolder } from './images.ts'
import {
  codeBlock,
  escapeMarkdown,
  protectBrackets,
} from '../../../content/syntax/escape-markdown.ts'
import { toEdit, applyEdits, type Edit } from '../../../content/syntax/fences.ts'
import { blockRanges, isInside } from '../../../content/syntax/markdown-code.ts'
import { notebookToMarkdown } from './notebook.ts'
import { readFirstFile } from '../sites/site.ts'

const includeDirective =
  /\{\{< *include +([^\s<>]{1,300}) *>\}\}|\{%-? *include_relative +([^\s%]{1,300}) *-?%\}|<!-- *@include: *([^\s>]{1,300}) *-->|^[ \t]*--8<-- +"([^"\n]{1,300})"|\{\{#include +([^\s}]{1,300})\}\}|<([A-Z]\w{0,99})\b[^<>]{0,300}\/>/gm
const partial = /^import +(\w+) +from +['"]([^'"\n]+\.mdx?)['"]/gm

/**
 * Nested includes are not expanded.
 * @param path - the path of the including file.
 */
export async function expandIncludes(
  folder: SourceFolder,
  path: string,
  text: string,
): Promise<string> {
  return withIncludedCode(folder, await withIncludedTexts(folder, path, text))
}

async function withIncludedTexts(
  folder: SourceFolder,
  path: string,
  text: string,
): Promise<string> {
  if (!/include|--8<--|\.mdx?['"]/.test(text)) return text
  const partials = new Map(Array.from(text.matchAll(partial), ([, name, file]) => [name, file]))
  return replaceEach(text, includeDirective, (found) => {
    const [, quarto, jekyll, vue, mkdocs, mdbook, component] = found
    const target = quarto ?? jekyll ?? vue ?? mkdocs ?? mdbook ?? partials.get(component)
    return target === undefined ? undefined : includedText(folder, path, target)
  })
}

/** Stops expanding once the text exceeds the maximum post size. */
async function replaceEach(
  text: string,
  pattern: RegExp,
  read: (found: RegExpExecArray) => Promise<string | undefined> | undefined,
): Promise<string> {
  const edits: Edit[] = []
  let added = 0
  for (const found of text.matchAll(pattern)) {
    const content = found.index + added > limits.importTextCharsMax ? undefined : await read(found)
    added += content?.length ?? 0
    edits.push(toEdit(found, content))
  }
  return applyEdits(text, edits)
}

async function includedText(
  folder: SourceFolder,
  path: string,
  target: string,
): Promise<string | undefined> {
  const candidates = [path, 'text', 'docs/text'].flatMap(
    (base) => resolveInFolder(base, target) ?? [],
  )
  const found = await readFirstFile(folder, candidates)
  return found && readFrontMatter(found.text.replace(/\r\n?/g, '\n')).body.trim()
}

/*
 * Inlines code files that a post includes.
 *
 *     {% include_code Walk lang:js walk.js %}       Octopress, Hexo                *Walk*
 *     {% include_code walk.js lang:js Walk %}       Pelican                 ──▶    ```js
 *     <<< @/code/walk.js                            VuePress, VitePress            …
 *     {% notebook walks/one.ipynb cells[2:] %}      Pelican                        the notebook
 */

const includedCode =
  /\{%-?\s*(?:include_code\s+(?!\s)([^%{}\n]{1,500}?)|notebook\s+(?!\s)([^%{}\n]{1,500}?))\s*-?%\}|^<<< *@\/(\S{1,500})[ \t]*$/gm
const codeFolders = ['source/downloads/code/', 'content/downloads/code/', 'downloads/code/']
const notebookFolders = ['content/', 'content/notebooks/', 'notebooks/', '']
const sourceFolders = ['', 'docs/', 'src/']

async function withIncludedCode(folder: SourceFolder, text: string): Promise<string> {
  if (!/include_code|%\s*notebook |^<<< /m.test(text)) return text
  const code = blockRanges(text, 'fenced', 'imported')
  return replaceEach(text, includedCode, ({ 1: tag, 2: notebook, 3: path = '', index }) => {
    if (isInside(code, index)) return undefined
    if (tag !== undefined) return taggedFile(folder, tag)
    return notebook === undefined ? plainFile(folder, path) : notebookFile(folder, notebook)
  })
}

async function plainFile(folder: SourceFolder, target: string): Promise<string | undefined> {
  const path = target.replace(/(?:#[\w-]+)?(?:\{[^{}]*\})?$/, '')
  const text = await readFromFolders(folder, sourceFolders, path)
  return text === undefined ? undefined : fenced(text, detectLanguage(path))
}

async function notebookFile(folder: SourceFolder, tag: string): Promise<string | undefined> {
  const [, path = '', from = '', to = ''] =
    /^(\S+)(?:\s+cells\[(\d*):(\d*)\])?/.exec(tag.replace(/["']/g, '')) ?? []
  const json = await readFromFolders(folder, notebookFolders, path)
  const cells = [Number(from), to === '' ? undefined : Number(to)] as const
  const text = json === undefined ? undefined : notebookToMarkdown(json, cells)
  return text === undefined ? undefined : `\n\n${text}\n`
}

async function taggedFile(folder: SourceFolder, tag: string): Promise<string | undefined> {
  const options = new Map<string, string>()
  const label = tag.split(/\s+/).filter((word) => {
    const [, name, value = ''] = /^(lang|from|to):(\S+)$/.exec(word) ?? []
    if (name !== undefined) options.set(name, value)
    return name === undefined
  })
  for (const path of new Set([label.at(-1) ?? '', label[0] ?? ''])) {
    const text = await readFromFolders(folder, codeFolders, path)
    if (text === undefined) continue
    const title = label.filter((word) => word !== path).join(' ')
    const plain = title.replace(/^"(.*)"$/, '$1')
    const first = Number(options.get('from') ?? 1)
    const last = Number(options.get('to') ?? Infinity)
    const lines = text
      .split('\n')
      .slice(first - 1, last)
      .join('\n')
    const rendered = fenced(lines, options.get('lang') ?? detectLanguage(path))
    return plain === '' ? rendered : `\n\n*${protectBrackets(escapeMarkdown(plain))}*${rendered}`
  }
  return undefined
}

async function readFromFolders(
  folder: SourceFolder,
  candidates: readonly string[],
  target: string,
): Promise<string | undefined> {
  const path = resolveInFolder('', target) ?? ''
  const paths = /\.\w+$/.test(path) ? candidates.map((base) => base + path) : []
  return (await readFirstFile(folder, paths))?.text
}

const detectLanguage = (path: string): string => /\.(\w+)$/.exec(path)?.[1] ?? ''

const fenced = (code: string, language: string): string =>
  `\n\n${codeBlock(code.replace(/\r/g, '').trimEnd(), language)}\n\n`
