/** Lists, above a new post, what this person has begun and not published. */

import type { Child } from 'hono/jsx'

import type { PostFields } from '../../../../buckets/post-fields.ts'
import { useAdminWords } from '../../words/speech.ts'
import { type AdminWords, fillWith } from '../../words/words.ts'
import type { AdminVisit } from '../common/admin-page.tsx'
import { SavedAt, linkTo } from '../common/parts.tsx'
import { editorPath, postsPath } from '../common/addresses.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { oneLine } from '../../../kernel/text.ts'

/** Unfinished texts that are offered when a new one is begun. */
const unfinishedOffered = 3

export interface Unfinished {
  readonly postId: string
  readonly title: string
  /** ISO 8601 UTC. */
  readonly at: string
}

/** What an unsaved text is called: by its title, or by its first words. */
export function draftName(
  { title, body }: Pick<PostFields, 'title' | 'body'>,
  { unsaved }: AdminWords,
): string {
  const words = oneLine(body.slice(0, 300).replace(/[#*_`>|~]+/g, ' '))
  return oneLine(title) || Array.from(words).slice(0, 60).join('') || unsaved.untitled
}

/** Unsaved texts and drafts, the last changed first. Left out where they cannot be read. */
export async function readUnfinished({ web, signedIn, speech }: AdminVisit): Promise<Unfinished[]> {
  const { drafts, desk } = web.blog
  const limit = unfinishedOffered
  const [typed, saved] = await Promise.all([
    drafts.of(signedIn.name, { limit }).catch(ignoreStoreError),
    desk.page({ shelf: 'draft', by: signedIn.name, limit }).catch(ignoreStoreError),
  ])
  const found = new Map<string, Unfinished>()
  for (const { id, title, savedAt } of saved?.posts ?? []) {
    found.set(id, { postId: id, title, at: savedAt })
  }
  for (const { postId, versions } of typed?.drafts ?? []) {
    const [newest] = versions
    if (newest === undefined) continue
    const title = draftName(newest.fields, speech.admin)
    found.set(postId, { postId, title, at: newest.savedAt })
  }
  return [...found.values()].sort((a, b) => (a.at < b.at ? 1 : -1)).slice(0, limit)
}

export function UnfinishedTexts({ texts }: { texts: readonly Unfinished[] }): Child {
  if (texts.length === 0) return <></>

  return (
    <div class="notice ask">
      <p>{fillWith(useAdminWords().unsaved.unfinished, { posts: linkTo(postsPath) })}</p>
      <ul>
        {texts.map(({ postId, title, at }) => (
          <li>
            <a href={editorPath(postId)} dir="auto">
              {title}
            </a>
            , <SavedAt at={at} />
          </li>
        ))}
      </ul>
    </div>
  )
}
