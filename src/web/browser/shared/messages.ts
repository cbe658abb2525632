/** Interface messages. The English ones for public pages are bundled; the server sends all others in `data-words`. */

import { scripts, type admin, type markdownLabels } from '../../../../locales/en.json'

export type PluralForms = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string }

/** Each of these groups is present only on the admin pages that request it. */
type AdminMessages = Pick<
  typeof admin,
  'imagePicker' | 'importScript' | 'mediaScript' | 'uploading'
> & {
  markdownLabels: typeof markdownLabels
  // The server groups plural forms under their common key.
  editorScript: typeof admin.editorScript & Record<'words' | 'othersEditing', PluralForms>
}

export const messages = {
  ...scripts,
  ...(JSON.parse(document.body.dataset['words'] ?? '{}') as AdminMessages),
}
