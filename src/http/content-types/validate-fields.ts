/** Checks what is saved in the fields of a kind. The store takes any, as it may know fewer kinds than another server. */

import type { PostData } from '../../../buckets/post-fields.ts'
import type { ContentType } from '../../../buckets/sites/content-types.ts'
import { Issues } from '../../kernel/input-issues.ts'
import { checkData } from '../../store/blog/custom-fields.ts'

/**
 * @param type - name of the kind; one that this blog does not have takes all data.
 * @param place - how faults name the fields.
 * @returns the data as they are stored.
 * @throws InvalidInputError
 */
export function checkKind(
  kinds: readonly ContentType[],
  type: string,
  data: PostData,
  place = 'data',
): PostData {
  const issues = new Issues()
  const kind = kinds.find(({ name }) => name === type)
  const checked = checkData(issues, data, kind, place)
  if (type === '' && Object.keys(checked).length > 0) {
    issues.add('type', 'the kind whose fields are in `data`, such as recipe')
  }
  issues.throwIfAny()
  return checked
}
