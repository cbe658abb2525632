/** Finds the tables, columns and settings of a Ghost export that the import does not use. Only names are reported. */

import type { JsonObject } from '../../../common/encoding/json.ts'
import { SourceFields } from '../text/source-fields.ts'

const bookkeeping = new RegExp(
  [
    // Keys, timestamps, and copies of the text.
    /(?:^|[._])(?:id|uuid)$|(?:created|updated|published)_(?:at|by)$|^(?:plaintext|auto_excerpt|reading_time)$/,
    // Secrets, access rights and staff preferences.
    /_(?:secret|key|hash)$|\.password$|^tables\.(?:(?:role|permission|migration|client|app|action|api_key|brute|invite|session|integration)|.*tokens$)/,
    /^users\.(?:status|visibility|locale|language|accessibility|tour|last_\w+|\w+_notifications?)$/,
    // How Ghost's own editor, email, payments and integrations are set up.
    /^(?:email_(?:recipient_filter|only)|send_email_when_published)$/,
    /^settings\.(?:portal|members|stripe|mailgun|email|editor|donations|machine|explore|slack|unsplash|pintura|transistor|labs|amp|llms|social_web|web_analytics|outbound|require|shared_views|default_content|force_i18n|announcement_(?:background|visibility)|\w*(?:notifications|update_check|_apps)$)/,
  ]
    .map(({ source }) => source)
    .join('|'),
)

/** @param used - the names that the import always reads, separated by spaces. */
export function listFields(prefix: string, row: JsonObject, used: string): SourceFields {
  const entries = Object.entries(row).map(([name, value]) => {
    const text = typeof value === 'string' ? value : JSON.stringify(value ?? null)
    return [prefix + name, /^(?:null|false|0|\[\]|\{\})$/.test(text) ? '' : text] as const
  })
  const fields = new SourceFields(entries, bookkeeping)
  for (const name of used.split(' ')) fields.use(prefix + name)
  return fields
}
