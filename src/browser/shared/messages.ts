/** Interface messages. The English ones for public pages are bundled; the server sends all others in `data-words`. */

import { scripts, type admin } from '../../http/locales/en.json'

/** Each of these groups is present only on the admin pages that request it. */
type AdminMessages = Pick<typeof admin, 'choosing' | 'importScript' | 'mediaScript' | 'uploading'>

export const messages = {
  ...scripts,
  ...(JSON.parse(document.body.dataset['words'] ?? '{}') as AdminMessages),
}
