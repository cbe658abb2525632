/** Public pages without a comment form. */

import { addCodeCopyButtons } from '../blog/code-blocks.ts'
import { initEmbeds } from '../blog/embeds.ts'
import { initLightbox } from '../blog/lightbox.ts'

addCodeCopyButtons()
initEmbeds()
initLightbox()
