/** Finds an export's settings, which follow its posts. */

import { ArchiveError } from '../../export/archive.ts'
import { readRecord, recordsName } from '../../export/format.ts'
import { decodeLines } from '../../export/lines.ts'
import { isSettings } from '../../../store/blog/backup-operations.ts'
import type { ExportRecord } from '../../../store/blog/blog.ts'
import type { ExportArchive } from './export-archive.ts'

/** Stands for a blog that has never changed a setting. */
export const noSettings: ExportRecord = { type: 'sites', key: 'settings', json: '{"schema":1}' }

/** @returns undefined if the settings are unknown. The restore reports the damage. */
export async function findSettings(archive: ExportArchive): Promise<ExportRecord | undefined> {
  try {
    const chunks = archive.records.includes(recordsName) && (await archive.read(recordsName))
    for await (const { text } of chunks ? decodeLines(chunks) : []) {
      const record = text.includes('"settings"') ? readRecord(text) : ''
      if (typeof record !== 'string' && isSettings(record)) return record
    }
  } catch (error) {
    if (error instanceof ArchiveError) return undefined
    throw error
  }
  return archive.manifest.complete && archive.damage.length === 0 ? noSettings : undefined
}
