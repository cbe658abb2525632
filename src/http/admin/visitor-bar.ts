/** The bar above public pages for somebody who is signed in: change this post, write, moderate; their name leads to the rest. */

import { escapeHtml } from '../../kernel/text.ts'
import type { PostView } from '../../store/blog/blog.ts'
import { documentLanguage } from '../pages/layout.tsx'
import { likedLanguages } from '../request/headers.ts'
import { speechTo } from '../words/speech.ts'
import { editorPath, newPostPath } from './common/addresses.ts'
import { mayWrite, reaches, type SignedIn } from './common/signed-in.ts'

interface PageSubject {
  /** The post that the page shows. */
  readonly post?: Pick<PostView, 'id' | 'author' | 'startedBy'>
}

/**
 * It speaks the language of whoever is signed in, as the pages that it leads to.
 *
 * @param around - language of the page around it.
 * @returns HTML for each page.
 */
export async function visitorBar(
  signedIn: SignedIn,
  headers: Headers,
  around: string,
): Promise<(page: PageSubject) => string> {
  const speech = await speechTo(likedLanguages(headers.get('accept-language')), 'UTC')
  const words = speech.admin.visitorBar
  const { lang, dir = 'ltr' } = documentLanguage(speech.language)
  const isSame = around === lang || around.startsWith(`${lang}-`)
  const language = isSame ? '' : ` lang="${lang}" dir="${dir}"`
  const link = (path: string, text: string): string => `<a href="${path}">${escapeHtml(text)}</a>`
  const moderate = reaches(signedIn.role, 'editor') ? link('/admin/comments', words.comments) : ''
  return ({ post }) => {
    const edit =
      post !== undefined && mayWrite(signedIn, post) ? link(editorPath(post.id), words.edit) : ''
    // defence: name-of-the-visitor
    return (
      `<div class="visitor"${language}><nav aria-label="${escapeHtml(words.label)}">` +
      `${edit}${link(newPostPath, words.newPost)}${moderate}` +
      `${link('/admin', signedIn.displayName)}</nav></div>`
    )
  }
}
