/** Prints on stderr what still works after a command has changed an account. */

import { ignoreStoreError } from '../../common/errors.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import { pluralise } from '../../common/encoding/text.ts'
import type { AuthorView, Blog } from '../../store/blog/blog.ts'
import {
  findRemainingPreviews,
  findRemainingTokens,
  getLostPreviewScope,
} from '../../store/blog/actions/remaining-access.ts'
import { formatToken } from './token.ts'
import { warnOfDataLoss } from './report-data-loss.ts'

/** The change has been stored, so a failed lookup is reported without failing the command. */
export async function reportRemainingAccess(
  { blog, terminal }: { readonly blog: Blog; readonly terminal: Terminal },
  account: AuthorView,
  formerRole: AuthorView['role'] = account.role,
): Promise<void> {
  const health = await blog.health().catch(ignoreStoreError)
  const scope = getLostPreviewScope(formerRole, account.role)
  const [passkeys, found, previews] = await Promise.all([
    blog.passkeys.list(account.name).catch(ignoreStoreError),
    findRemainingTokens(blog, account).catch(ignoreStoreError),
    scope && findRemainingPreviews(blog, account, scope).catch(ignoreStoreError),
  ])
  if (passkeys !== undefined && passkeys.length > 0) {
    terminal.printStderr(
      `${account.name} can still sign in with ${pluralise(passkeys.length, 'passkey')}, which they can remove at /admin/account.`,
    )
  }
  if (found !== undefined && found.tokens.length > 0) {
    terminal.printStderr(
      `${account.name} may have these API tokens, which still work. To revoke one: ringpost token end ID`,
    )
    for (const token of found.tokens) {
      const creator =
        token.createdBy === undefined ? 'creator unknown' : `created by ${token.createdBy}`
      terminal.printStderr(`${formatToken(token)}\t${creator}`)
    }
  }
  if (previews !== undefined && (previews.postIds.length > 0 || previews.isMore)) {
    const posts = pluralise(previews.postIds.length, 'unpublished post')
    const remedy =
      account.role === 'none' ? 'with "Review remaining access" at /admin/people' : 'in the editor'
    terminal.printStderr(
      `${account.name} may have preview links to ${previews.isMore ? 'at least ' : ''}${posts}. ` +
        `They work for up to 8 days, unless you reset them ${remedy}.`,
    )
  }
  const isReliable =
    health?.isSettled === true &&
    passkeys !== undefined &&
    found?.isReliable === true &&
    (scope === undefined || previews?.isReliable === true)
  if (!isReliable) {
    await warnOfDataLoss(blog, terminal)
    terminal.printStderr(
      'A node is down or a record is unreadable: other passkeys, API tokens or preview links may still work.',
    )
  }
}
