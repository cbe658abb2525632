/**
 * Compares the editor's form with the working copy, which can change while the publish step is open. Text that was
 * removed from the title or body, or a change to another field, needs a new confirmation. Added text stays unpublished.
 *
 * Invariant: text that the working copy has never had, or that has not reached this server, does not count as removed.
 */

import { normaliseText } from '../../../../../buckets/posts/fields/post-fields.ts'
import type { Range } from '../../../../../buckets/text/hunks.ts'
import { wordPatches } from '../../../../../buckets/text/patches.ts'
import { shortHash } from '../../../../common/encoding/ids.ts'
import { getHeads, isSameHeads } from '../../../../common/blog/heads.ts'
import type { PostView, WorkingCopyView } from '../../../../store/blog/blog.ts'
import {
  collectFieldNames,
  isQualifier,
  toFormValues,
  type PostFormValues,
} from '../../../../store/blog/input/form-values.ts'
import type { AdminContext } from '../common/admin-page.tsx'

const textNames = ['title', 'body'] as const
/** The default of `math` follows the body. */
const unhashedNames = new Set<string>([...textNames, 'math'])

interface Comparison {
  /** The parts of the form's text that only the form has. */
  readonly own: Readonly<Record<(typeof textNames)[number], readonly Range[]>>
  /** A hash of each other stored field. */
  readonly hashes: Readonly<Record<string, string>>
}

/** The stored content when the step was shown, relative to the form. */
export interface Baseline extends Comparison {
  readonly revision: string | undefined
  /** The version of the working copy, if there was one. */
  readonly version: string | undefined
}

interface EditorForm {
  readonly copy: WorkingCopyView | undefined
  readonly post: PostView | undefined
  readonly values: PostFormValues
  /** The version of the working copy that equals `values`, if there is one. */
  readonly version: string | undefined
}

export interface LaterEdits {
  /** The form fields to replace. */
  readonly changes: Readonly<Record<string, string>>
  /** The working copy has all of the form's input. */
  readonly isInCopy: boolean
}

const hashField = (value = ''): string => shortHash(normaliseText(value)).slice(0, 11)

const listHashedNames = (...forms: readonly PostFormValues[]) =>
  collectFieldNames(...forms).filter((name) => !unhashedNames.has(name) && !isQualifier(name))

function compare(form: PostFormValues, stored: PostFormValues): Comparison {
  const findOwn = (name: keyof Comparison['own']): readonly Range[] =>
    wordPatches(form[name], normaliseText(stored[name])).flatMap(([from, to]) =>
      from < to ? [[from, to] as const] : [],
    )
  const hashes = listHashedNames(stored).map((name) => [name, hashField(stored[name])] as const)
  return {
    own: { title: findOwn('title'), body: findOwn('body') },
    hashes: Object.fromEntries(hashes),
  }
}

/** Applies the deletions and replacements that lead from `text` to `stored`, except within the `own` ranges. */
function applyRemovals(text: string, stored: string, own: readonly Range[]): string {
  const isOwn = new Uint8Array(text.length)
  for (const [from, to] of own) isOwn.fill(1, from, to)
  let result = ''
  let end = 0
  for (const [from, to, replacement] of wordPatches(text, normaliseText(stored))) {
    const units = text.slice(from, to).split('')
    if (units.every((unit, at) => isOwn[from + at] === 1 || unit.trim() === '')) continue
    const preserved = units.filter((_, at) => isOwn[from + at] === 1).join('')
    result += text.slice(end, from) + (preserved || replacement)
    end = to
  }
  return result + text.slice(end)
}

export function toBaseline({ post, copy, values }: EditorForm): Baseline | undefined {
  const stored = copy?.values ?? (post && toFormValues(post, values.zone))
  return stored && { ...compare(values, stored), revision: post?.revision, version: copy?.version }
}

/** @returns undefined if the form can be published as it is. */
export async function findLaterEdits(
  context: AdminContext,
  form: EditorForm,
  baseline: Baseline | undefined,
): Promise<LaterEdits | undefined> {
  const { workingCopies } = context.web.blog
  const { post, copy, values } = form
  const saved = post && toFormValues(post, values.zone)
  const stored = copy?.values ?? saved
  if (stored === undefined) return undefined
  const includesPost =
    copy === undefined || (post !== undefined && isSameHeads(copy.basedOn, getHeads(post)))
  const includesVersion = async (version: string | undefined): Promise<boolean> =>
    copy !== undefined && version !== undefined && workingCopies.includes(copy.version, version)
  const includesBaseline = async ({ version, revision }: Baseline): Promise<boolean> =>
    version === undefined ? includesPost && post?.revision === revision : includesVersion(version)

  const isInCopy = await includesVersion(form.version)
  const hasBaseline = baseline !== undefined && (await includesBaseline(baseline))
  // Without the baseline, compare with the latest content that the working copy is known to have had.
  const earlier = isInCopy ? values : includesPost && saved ? saved : stored
  const { own, hashes } = hasBaseline ? baseline : compare(values, earlier)
  const changes: Record<string, string> = {}
  for (const name of textNames) {
    const text = applyRemovals(values[name], stored[name], isInCopy ? [] : own[name])
    if (text !== values[name]) changes[name] = text
  }
  for (const name of listHashedNames(values, stored)) {
    const before = hashes[name] ?? hashField()
    const submitted = hashField(values[name])
    const isChanged = ![before, submitted].includes(hashField(stored[name]))
    if (isChanged && (hasBaseline || before === submitted)) changes[name] = stored[name] ?? ''
  }
  if ('at' in changes) changes['zone'] = stored.zone
  return Object.keys(changes).length === 0 ? undefined : { changes, isInCopy }
}
