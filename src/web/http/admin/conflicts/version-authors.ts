/** Finds who wrote a version of an overlap. */

import { ignoreStoreError } from '../../../../common/errors.ts'
import { systemActors } from '../../../../common/blog/reserved-names.ts'
import type { Overlap, OverlapVersion } from '../../../../store/blog/blog.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { loadDisplayNames } from '../common/display-names.ts'

const generationsMax = 5

const hasLines = (text: string, lines: string): boolean =>
  lines.trim() !== '' && `\n${text}\n`.includes(`\n${lines.trim()}\n`)

/** A version's revisions may have inherited its text, for example in a merge, so their ancestors are searched too. */
async function findSavers(
  { web }: AdminContext,
  postId: string,
  { field, base = '' }: Overlap,
  { text, revisions }: OverlapVersion,
): Promise<readonly string[]> {
  const read = async (ids: readonly string[]) => {
    const reads = ids.map((id) => web.blog.posts.revisionAt(postId, id).catch(ignoreStoreError))
    return (await Promise.all(reads)).filter((revision) => revision !== undefined)
  }
  // What a deletion has left is also in the revisions before it.
  const hasVersion = (whole: string): boolean =>
    hasLines(whole, text) && (hasLines(text, base) || !hasLines(whole, base))
  let saves = await read(revisions)
  for (let generation = 0; generation < generationsMax; generation++) {
    const parents = await read(saves.flatMap((save) => save.parents))
    const source = parents.find(({ fields }) => hasVersion(fields[field]))
    if (source !== undefined) saves = [source]
    else if (saves.length === 1 && saves[0]?.by === systemActors.merge) saves = parents
    else break
  }
  return saves.map(({ by }) => by)
}

/** @returns the display names as a localised list. */
export async function readAuthorNames(
  context: AdminContext,
  postId: string,
  overlap: Overlap,
  version: OverlapVersion,
): Promise<string> {
  const { writers } = version
  const accounts =
    writers.length > 0 ? writers : await findSavers(context, postId, overlap, version)
  const displayNameOf = await loadDisplayNames(context, [{ by: '', with: accounts }])
  return context.locale.list([...new Set(accounts)].map(displayNameOf).sort()) || displayNameOf('')
}
