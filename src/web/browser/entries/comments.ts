/** Post pages: everything in `code.ts`, plus the share link and the comment form. */

import './code.ts'
import { initCommentForm } from '../blog/comment-form.ts'
import { initShareLink } from '../blog/share-link.ts'

initShareLink()
initCommentForm()
