/** The post list: uploads the edits that closed tabs have left in this browser. */

import { reloadElement } from '../admin/fetch-page.ts'
import { requireElement } from '../shared/dom.ts'
import { readBackups, uploadBackups } from '../working-copy/backups.ts'

const { writer = '' } = requireElement('[data-writer]', HTMLElement).dataset
if (await uploadBackups(writer, readBackups(writer))) await reloadElement('main')
