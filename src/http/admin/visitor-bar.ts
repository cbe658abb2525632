/** The admin bar that signed-in users see on public pages, with links to edit, write and moderate. */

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
 * The bar uses the user's language, like the admin pages that it links to.
 *
 * @param pageLanguage - the language of the surrounding page.
 * @returns a function that renders the bar for a page.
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
