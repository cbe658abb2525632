/**
 * Tables of plugins, which a post shows by a shortcode:
 *
 *     [table id=3 /]                 the table 3 of TablePress, which is an item of its own in the export
 *     [table]Day,Hours⏎…[/table]     cells with commas between them
 */

import { parsedJson } from '../../kernel/json.ts'
import { csvRows, separatorOf } from '../text/csv.ts'
import { replaceEnclosed } from '../text/enclosed.ts'
import { listOf, objectOf, stringOf } from '../text/json-values.ts'
import type { SharedTexts } from './blocks.ts'
import { field, metaOf, type WxrItem } from './wxr-reader.ts'
import { tableHtml } from '../html/escape-html.ts'

export const isTable = (item: WxrItem): boolean =>
  field(item, 'wp:post_type') === 'tablepress_table'

/** What texts call a table. */
export const tableKey = (id: string): string => `table ${id}`

export const keyOfTable = (item: WxrItem): string =>
  tableKey(metaOf(item, '_tablepress_export_table_id')[0] ?? field(item, 'wp:post_id'))

/** Its rows are JSON: `[["Day","Hours"],["Monday","9 to 12"]]`. */
export function tableOf(item: WxrItem): string {
  const options = objectOf(parsedJson(metaOf(item, '_tablepress_table_options')[0] ?? ''))
  const rows = listOf(parsedJson(item.fields.get('content:encoded') ?? ''))
  return cellsHtml(
    rows.map((row) => listOf(row).map(stringOf)),
    options['table_head'] !== false && options['table_head'] !== 0,
  )
}

const shown = /\[table\s{1,9}id=["']?([\w-]{1,80})["']?(?:\s[^[\]]{0,2000})?\/?\]/g

export const tablesIn = (text: string): readonly string[] =>
  Array.from(text.matchAll(shown), ([, id = '']) => tableKey(id))

/** @param shared - by `keyOfTable`. */
export function withTables(text: string, shared: SharedTexts): string {
  if (!/\[(?:easy)?table\b/.test(text)) return text
  const whole = text.replace(shown, (tag, id: string) => {
    const table = shared.get(tableKey(id))
    return table === undefined ? tag : `\n\n${table}\n\n`
  })
  return replaceEnclosed(whole, /\[((?:easy)?table)(?:\s[^[\]]{0,2000})?\]/g, '[/$1]', (inner) => {
    const cells = inner.replace(/<br\s*\/?>|<\/?p>/gi, '\n')
    // Tables of other plugins have shortcodes or elements for their rows.
    if (/\[\w|<t[dr]/i.test(cells) || !cells.includes('\n')) return undefined
    return `\n\n${cellsHtml(csvRows(cells, separatorOf(cells.trim())), true)}\n\n`
  })
}

/** Cells hold HTML. `#colspan#` and `#rowspan#` belong to the cell before or above. */
function cellsHtml(rows: readonly (readonly string[])[], hasHead: boolean): string {
  const html = (cell: string): string =>
    /^#(?:col|row)span#$/.test(cell) ? '' : cell.trim().replace(/\n/g, '<br />')
  return tableHtml(
    rows.map((row) => row.map(html)),
    hasHead ? 1 : 0,
  )
}
