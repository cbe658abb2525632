/** The plugins and node views for images, links, embeds, formulas and the clipboard. */

import { keymap } from 'prosemirror-keymap'
import type { Plugin } from 'prosemirror-state'

import { clipboard } from './clipboard.ts'
import { editSelectedLeaf } from './dialogs.ts'
import { contentDecorations } from './decorations.ts'
import { formulaView, imageView, inlineSourceView } from './leaf-views.ts'
import { linkTooltip } from './link-tooltip.ts'
import { mediaEditing } from './media-editing.ts'

/** These go before the editing plugins, because they override keys beside images. */
export const contentPlugins: Plugin[] = [
  keymap({ Enter: editSelectedLeaf }),
  mediaEditing,
  clipboard,
  contentDecorations,
  linkTooltip,
]

export const contentViews = {
  image: imageView,
  figure: imageView,
  formula: formulaView,
  inlineSource: inlineSourceView,
}
