/**
 * Converts the executable code cells of Quarto, R Markdown and notebooks. Hidden cells and cell options are dropped.
 *
 *     ```{r, echo=FALSE}     ──▶  (nothing)
 *     ```{python}            ──▶  ```python
 *     #| label: fig-a             (nothing)
 *     ```{=html}             ──▶  the HTML itself
 *
 * Source: quarto.org/docs/reference/cells, bookdown.org/yihui/rmarkdown-cookbook (chunk options).
 */

import { isTable, type MetadataTable } from '../front-matter/parse-metadata.ts'
import { codeBlock } from '../../../content/syntax/escape-markdown.ts'
import { applyEdits, type Edit } from '../../../content/syntax/fences.ts'
import { blockRanges } from '../../../content/syntax/markdown-code.ts'
import { readPrefix, reindent } from '../text/literals.ts'
import type { Note } from '../text/notes.ts'
import { tryParseJson, type JsonObject } from '../../../common/encoding/json.ts'
import { htmlToMarkdown } from '../html/html-to-markdown.ts'
import { asArray, asNumber, asObject, asString } from '../text/json-values.ts'
import { pluralise } from '../../../common/encoding/text.ts'

const options = /^(?:#|\/\/|--|%%)\|.*\n?/gm
const cell = /^[`~]{3,}[ \t]*\{(=?)\s*(\.?)([\w+#-]+)(?![\w+#-])([^{}\n]*)\}[^\n]*\n/
const diagram = /^(?:mermaid|dot)$/

/**
 * @param info - the options after the language.
 * @param isShown - whether code is shown by default.
 * @returns the code without its options (empty if hidden), and whether its output was shown.
 */
function parseCell(
  source: string,
  info = '',
  isShown = true,
): { code: string; hasOutput: boolean } {
  const hasOption = (names: string, value: 'true' | 'false'): boolean =>
    new RegExp(`^\\W{1,2}\\s*\\|\\s*(?:${names}):\\s*${value}\\b`, 'm').test(source) ||
    new RegExp(`\\b(?:${names})\\s*=\\s*${value.charAt(0)}`, 'i').test(info)
  const isMarked = (mark: string): boolean =>
    new RegExp(`^#\\s*\\|?\\s*${mark}\\s*$`, 'm').test(source)
  const isHidden = hasOption('include', 'false') || isMarked('hide')
  const hasCode = isShown ? !hasOption('echo', 'false') : hasOption('echo', 'true')
  const code = source.replace(options, '').trimEnd()
  return {
    code: isHidden || !hasCode || isMarked('hide_input') ? '' : code,
    hasOutput: !isHidden && !hasOption('output|eval', 'false') && !isMarked('hide_output'),
  }
}

/** @param notes - receives a note if cell output is missing, because the code is not executed. */
export function convertCodeCells(text: string, metadata: MetadataTable, notes: Note[]): string {
  const execute = metadata.get('execute')
  const areHidden =
    (isTable(execute) && execute.get('echo') === 'false') ||
    /opts_chunk\$set\([^)]*\becho\s*=\s*F/.test(text)
  const edits: Edit[] = []
  let computed = 0
  for (const [start, end] of blockRanges(text, 'fenced', 'template')) {
    const prefix = readPrefix(text.slice(text.lastIndexOf('\n', start) + 1, start))
    const fenced = reindent(text.slice(start, end), prefix, '')
    const [found, raw, plain, language = '', info = ''] = cell.exec(fenced) ?? []
    if (found === undefined) continue
    const source = fenced.slice(found.length, fenced.lastIndexOf('\n'))
    const isRun = raw === '' && plain === '' && !diagram.test(language)
    const { code, hasOutput } = parseCell(source, info, !isRun || !areHidden)
    if (isRun && hasOutput) computed += 1
    const block = code && codeBlock(code, language.toLowerCase())
    const rendered = raw === '' ? block : language === 'html' ? source : ''
    edits.push([start, end, reindent(rendered, '', prefix)])
  }
  if (computed > 0) {
    const text = `the output of ${pluralise(computed, 'code cell')} is not in this file`
    notes.push({ kind: 'posts with missing code output', text })
  }
  return applyEdits(text, edits)
}

/*
 * Converts a Jupyter notebook's text, code and output to Markdown.
 *
 *     {"cells": [{"cell_type": "code", "source": ["1 + 1"], "outputs": [{"data": {"text/plain": ["2"]}}]}]}
 *
 * Cells hidden by Quarto, nbdev or fastpages (`#| include: false`, `#hide`) are dropped.
 *
 * Source: nbformat.readthedocs.io (format_description), quarto.org/docs/reference/cells/cells-jupyter.html
 */

export const isNotebook = (path: string): boolean => /\.ipynb$/i.test(path)

/** ANSI colour codes. */
const colour = /\x1b\[[\d;]*m/g

/**
 * @param range - the cells to include, as for `slice`.
 * @returns undefined if the file is not a notebook.
 */
export function notebookToMarkdown(
  json: string,
  range: readonly [from?: number, to?: number | undefined] = [],
): string | undefined {
  const { cells, worksheets, metadata } = asObject(tryParseJson(json))
  // Before version 4, cells were nested in worksheets.
  const all = Array.isArray(cells)
    ? cells
    : asArray(worksheets).flatMap((sheet) => asArray(asObject(sheet)['cells']))
  if (all.length === 0) return undefined
  const { language_info: info, kernelspec } = asObject(metadata)
  const language = asString(asObject(info)['name']) || asString(asObject(kernelspec)['language'])
  const rendered = all
    .slice(...range)
    .map((cell, at) => cellText(asObject(cell), language || 'python', at === 0))
  return `${rendered.filter((text) => text !== '').join('\n\n')}\n`
}

/** Notebooks store text as a string or as a list of lines. */
const joinLines = (value: unknown): string =>
  Array.isArray(value) ? value.map(asString).join('') : asString(value)

function cellText(cell: JsonObject, language: string, isFirst: boolean): string {
  const source = joinLines(cell['source'] ?? cell['input'])
  switch (asString(cell['cell_type'])) {
    case 'markdown':
      return withAttachments(source, asObject(cell['attachments']))
    case 'heading':
      return `${'#'.repeat(Math.min(6, asNumber(cell['level']) || 1))} ${source}`
    case 'raw': {
      // A leading raw cell is front matter. Others may target a format other than the web.
      const { format, raw_mimetype: type = format } = asObject(cell['metadata'])
      return isFirst || /^$|html|markdown/i.test(asString(type)) ? source : ''
    }
    case 'code': {
      const { code, hasOutput } = parseCell(source)
      const outputs = hasOutput ? asArray(cell['outputs']) : []
      const results = outputs.map((output) => outputText(asObject(output)))
      return [code && codeBlock(code, language), ...results]
        .filter((part) => part !== '')
        .join('\n\n')
    }
    default:
      return source
  }
}

const withAttachments = (text: string, files: JsonObject): string =>
  text.replace(/\]\(attachment:([^()\s]+)\)/g, (fullMatch, name: string) => {
    const [found] = Object.entries(asObject(files[name]))
    return found === undefined
      ? fullMatch
      : `](data:${found[0]};base64,${joinLines(found[1]).trim()})`
  })

const imageTypes = ['image/png', 'image/jpeg', 'image/gif', 'png', 'jpeg']

/** Picks the best representation of an output: image, HTML, Markdown or plain text. */
function outputText(output: JsonObject): string {
  const data = output['data'] === undefined ? output : asObject(output['data'])
  const imageType = imageTypes.find((type) => data[type] !== undefined)
  if (imageType !== undefined) {
    const type = imageType.includes('/') ? imageType : `image/${imageType}`
    return `![](data:${type};base64,${joinLines(data[imageType]).replace(/\s+/g, '')})`
  }
  const html = joinLines(data['text/html'] ?? data['html'])
  if (html !== '') return htmlToMarkdown(html)?.trim() ?? ''
  const markdown = joinLines(data['text/markdown'])
  if (markdown !== '') return markdown
  const text = joinLines(data['text/plain'] ?? data['text'] ?? output['traceback'])
  const plain = text.replace(colour, '').trimEnd()
  return plain === '' ? '' : codeBlock(plain, '')
}
