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

import { isTable, type HeadTable } from '../front-matter/head-values.ts'
import { codeBlock } from '../html/escape-markdown.ts'
import { fencedRanges, edited, type Edit } from '../text/fences.ts'
import type { Note } from '../text/notes.ts'
import { parsedJson, type JsonObject } from '../../kernel/json.ts'
import { htmlToMarkdown } from '../html/html-to-markdown.ts'
import { listOf, numberOf, objectOf, stringOf } from '../text/json-values.ts'
import { counted } from '../../kernel/text.ts'

const options = /^(?:#|\/\/|--|%%)\|.*\n?/gm
const cell = /^([ \t]*)[`~]{3,}\s*\{(=?)\s*(\.?)([\w+#-]+)([^{}\n]*)\}[^\n]*\n/
const diagram = /^(?:mermaid|dot)$/

/**
 * @param info - the options after the language.
 * @param isShown - whether code is shown by default.
 * @returns the code without its options (empty if hidden), and whether its output was shown.
 */
function cellOf(source: string, info = '', isShown = true): { code: string; hasOutput: boolean } {
  const says = (names: string, value: 'true' | 'false'): boolean =>
    new RegExp(`^\\W{1,2}\\s*\\|\\s*(?:${names}):\\s*${value}\\b`, 'm').test(source) ||
    new RegExp(`\\b(?:${names})\\s*=\\s*${value.charAt(0)}`, 'i').test(info)
  const isMarked = (mark: string): boolean =>
    new RegExp(`^#\\s*\\|?\\s*${mark}\\s*$`, 'm').test(source)
  const isHidden = says('include', 'false') || isMarked('hide')
  const hasCode = isShown ? !says('echo', 'false') : says('echo', 'true')
  const code = source.replace(options, '').trimEnd()
  return {
    code: isHidden || !hasCode || isMarked('hide_input') ? '' : code,
    hasOutput: !isHidden && !says('output|eval', 'false') && !isMarked('hide_output'),
  }
}

/** @param notes - receives a note if cell output is missing, because the code is not executed. */
export function withoutCells(text: string, head: HeadTable, notes: Note[]): string {
  const execute = head.get('execute')
  const areHidden =
    (isTable(execute) && execute.get('echo') === 'false') ||
    /opts_chunk\$set\([^)]*\becho\s*=\s*F/.test(text)
  const edits: Edit[] = []
  let computed = 0
  for (const [start, end] of fencedRanges(text, 'indented')) {
    const [found, indent = '', raw, plain, language = '', info = ''] =
      cell.exec(text.slice(start, end)) ?? []
    if (found === undefined) continue
    const source = text.slice(start + found.length, text.lastIndexOf('\n', end - 1))
    const isRun = raw === '' && plain === '' && !diagram.test(language)
    const { code, hasOutput } = cellOf(source, info, !isRun || !areHidden)
    if (isRun && hasOutput) computed += 1
    const block = code && codeBlock(code, language.toLowerCase())
    const shown = raw === '' ? block : language === 'html' ? source : ''
    edits.push([start, end, shown.replace(/^(?=.)/gm, indent)])
  }
  if (computed > 0) {
    const text = `the output of ${counted(computed, 'code cell')} is not in this file`
    notes.push({ kind: 'posts with missing code output', text })
  }
  return edited(text, edits)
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

/** @param range - the cells to include, as for `slice`. @returns undefined if the file is not a notebook. */
export function markdownOfNotebook(
  json: string,
  range: readonly [from?: number, to?: number | undefined] = [],
): string | undefined {
  const { cells, worksheets, metadata } = objectOf(parsedJson(json))
  // Before version 4, cells were nested in worksheets.
  const all = Array.isArray(cells)
    ? cells
    : listOf(worksheets).flatMap((sheet) => listOf(objectOf(sheet)['cells']))
  if (all.length === 0) return undefined
  const { language_info: info, kernelspec } = objectOf(metadata)
  const language = stringOf(objectOf(info)['name']) || stringOf(objectOf(kernelspec)['language'])
  const shown = all
    .slice(...range)
    .map((cell, at) => cellText(objectOf(cell), language || 'python', at === 0))
  return `${shown.filter((text) => text !== '').join('\n\n')}\n`
}

/** Notebooks store text as a string or as a list of lines. */
const linesOf = (value: unknown): string =>
  Array.isArray(value) ? value.map(stringOf).join('') : stringOf(value)

function cellText(cell: JsonObject, language: string, isFirst: boolean): string {
  const source = linesOf(cell['source'] ?? cell['input'])
  switch (stringOf(cell['cell_type'])) {
    case 'markdown':
      return withAttachments(source, objectOf(cell['attachments']))
    case 'heading':
      return `${'#'.repeat(Math.min(6, numberOf(cell['level']) || 1))} ${source}`
    case 'raw':
      // A leading raw cell is front matter. Others target a single output format.
      return isFirst ? source : ''
    case 'code': {
      const { code, hasOutput } = cellOf(source)
      const outputs = hasOutput ? listOf(cell['outputs']) : []
      const results = outputs.map((output) => outputText(objectOf(output)))
      return [code && codeBlock(code, language), ...results]
        .filter((part) => part !== '')
        .join('\n\n')
    }
    default:
      return ''
  }
}

const withAttachments = (text: string, files: JsonObject): string =>
  text.replace(/\]\(attachment:([^()\s]+)\)/g, (whole, name: string) => {
    const [found] = Object.entries(objectOf(files[name]))
    return found === undefined ? whole : `](data:${found[0]};base64,${linesOf(found[1]).trim()})`
  })

const pictures = ['image/png', 'image/jpeg', 'image/gif', 'png', 'jpeg']

/** Picks the best representation of an output: image, HTML, Markdown or plain text. */
function outputText(output: JsonObject): string {
  const data = output['data'] === undefined ? output : objectOf(output['data'])
  const picture = pictures.find((type) => data[type] !== undefined)
  if (picture !== undefined) {
    const type = picture.includes('/') ? picture : `image/${picture}`
    return `![](data:${type};base64,${linesOf(data[picture]).replace(/\s+/g, '')})`
  }
  const html = linesOf(data['text/html'] ?? data['html'])
  if (html !== '') return htmlToMarkdown(html)?.trim() ?? ''
  const markdown = linesOf(data['text/markdown'])
  if (markdown !== '') return markdown
  const words = linesOf(data['text/plain'] ?? data['text'] ?? output['traceback'])
  const plain = words.replace(colour, '').trimEnd()
  return plain === '' ? '' : codeBlock(plain, '')
}
