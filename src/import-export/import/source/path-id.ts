/** The id of a file's post. */

import { derivedId } from '../../../common/encoding/ids.ts'

/** Hashes a path into a ULID, so that a repeated import finds the post. NFC and NFD paths give the same id. */
export function idFromPath(path: string): string {
  return derivedId('import', 'markdown', path.normalize('NFC'))
}
